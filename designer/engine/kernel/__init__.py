"""The values that a run is made of, and the rules for changing them. Start with ``state.py``.

- An ``Event`` (``events.py``) is something to handle at a given time: a fault, a repair, a request, or the end of a
  stage. Events wait in the queue, and are not part of the state.
- A ``Procedure`` is an activity that takes time, such as a migration, a restart or a resync. It is part of the
  ``ClusterState``, and holds its planned stages and the index of the one in progress.
- A ``Stage`` is one part of a procedure, with a duration. Its ``Act`` selects the handler that runs when it begins.
  Its ``Phase`` is the coarser heading under which it is shown; the four prechecks, for example, share one phase.
- A ``Step`` (``timeline.py``) records for the user what has happened, with a ``StepKind``, a phase and the state after
  it. Handling one event may record no step, one or many. The steps of a run form its ``Timeline``.

For example, the event ``RequestMovement`` starts a procedure of the kind ``LIVE``. Some ``Advance`` events later, it
enters a stage with the act ``SEND`` in the phase ``MEMORY``. The handler records the step "Round 1: all memory is
copied", and the next ``Advance`` is scheduled for the end of that round.

Handlers read the design through a ``Plan`` (``compile.py``), and change the state through an ``EventContext``
(``event_context.py``). ``stages.py`` plans the stages, and ``safety.py`` checks invariants such as no split brain.
"""
