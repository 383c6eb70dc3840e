"""The captions of a film, read from the changes of the run's facts. Start with ``passages.py``.

1. An *episode* is a run of states in which one fact holds, such as "VM-01 is paused" (``episodes.py``).
2. The beginning or the end of an episode may be worth a *remark* on a *topic* (``remarks.py``, ``topics.py``). A few
   steps get one too, because the state does not keep what they record, such as a refusal or a count of the votes.
3. Like remarks are gathered into a *passage*, which plays up to the last of them (``passages.py``).
4. A passage's title says what has happened by then, with counts, names and times from its episodes (``wording.py``).
   It is in everyday words, and never predicts. The second line gives the Windows or vendor term, in a recorded reason
   or in a general rule that is said once in a film.

The close-up of one migration narrates its stages too (``migration_stages.py``).
"""
