"""The discrete-event simulation of a cluster and its storage.

``run.run(design, scenario)`` plays the scenario's actions, and returns a timeline: every step that the cluster takes,
with its time and the complete state after it. A ``Simulation`` takes events from a queue in order of time, and
``step.react`` turns each into a new state, steps and further events. Read ``kernel`` first, which explains these
words, and then ``step.py``, which leads to the code for each event.

Events are ordered by their time in integer microseconds, then by priority, and then as they were scheduled. Every step
names its cause and the action from which it follows, so each outage belongs to one action even where actions overlap.
A ``Simulation`` can be continued, so an action at the end of a scenario costs only its own steps. The engine asks
``resilience`` for every decision that the failure matrix also makes, and tests require the two to agree.

``sequence`` says when each action begins, whether it is allowed, and what came of it.
``standard_scenarios`` makes the scenarios that every project has by name.
``operations`` reacts to faults and requests, ``cluster`` is the Cluster service, and ``transfer`` times what crosses
the links. ``narration`` words the steps, ``replica`` joins the runs of two clusters, and ``verify`` checks the engine.
``backup`` plays ransomware and restores on top of one cluster or two.

A live migration passes through these modules:

1. ``operations/movement.py`` starts a procedure, or queues the move until its nodes are free.
2. ``kernel/stages.py`` plans its stages in ``live``, with the pre-copy rounds from ``kernel/memory_copy.py``.
3. ``operations/procedures.py`` begins one stage after another, and calls their handlers in ``cluster/acts``.
4. ``transfer/bandwidth.py`` replans the rounds when the migration's share of the bandwidth changes.
5. ``operations/interruptions.py`` cancels it, rolls it back or lets it fail after a fault.

``migration.py`` is not among them: it offers the pre-copy arithmetic to scripts (docs/python.md).
"""
