"""The state of a cluster and the facts that follow from it. Start with ``condition``.

A ``Condition`` is the settled cluster between two events, and a ``Case`` is one failure of it, such as
``node:p1+witness`` in the notation of ``fault_syntax``. The other modules answer one question each: ``votes``, who
keeps quorum; ``access``, who can use a volume; ``host_fit`` and ``admission``, whether a node can take a VM.
``failover_kind`` and ``outcome`` define the values in which the evaluator gives its answers.
"""
