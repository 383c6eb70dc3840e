"""A simulation as an animation, for the canvas, the exports and the storyboard. Start with ``film.py``.

A run may have thousands of steps, which last from microseconds to hours. A film condenses them in this order:

1. Each *step* of the engine gets a *topic*, such as ``HEARTBEATS`` or ``BOOT`` (``topics.py``).
2. Consecutive steps on one topic form a *passage*.
3. The passages from one action or event of the scenario to the next form an *episode* (``chapters.py``).
4. Within an episode, the passages of a failure belong to *chapters*, such as detection, quorum and start. The passages
   of such a chapter are joined into one, unless the film is a close-up.
5. Each passage becomes a *beat*, with a caption (``captions.py``) and screen time (``pacing.py``). An opening and a
   closing beat are added (``end_captions.py``).
6. A *cue* is a position in the film: a beat, a step and the progress within it (``beat.py``). ``Film.cue_at`` gives the
   cue for a screen time, and ``Film.frame`` draws it.

After a site failure, for example, the regroup, the race for the witness and the count of the votes are three passages.
They belong to the chapter ``QUORUM``, and the viewer sees them as one beat.

The frames come from ``closeup.py`` for the migration of one VM, from ``network_frames.py`` for the failure of a switch
or route, and otherwise from ``overview.py``.
"""
