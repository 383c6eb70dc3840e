"""The failure evaluator expressed as functions of the components' states, so that all failures can be weighed at once.

A *variable* stands for components that can fail, and a *state* is the set of variables that are down. "Node P1 reaches
its array" is then a function of the state, built with "and" and "or" from the variables of the node, its paths and the
array. Such functions are combined until each VM has one that gives its *level*, the kind of downtime that it suffers in
a state. Read ``state_space`` first, and then ``structure``.

- What can fail: ``components`` and ``assumptions``. ``symmetry`` finds the nodes of which one can represent all.
- How functions are stored and weighed: ``state_space`` is the interface. ``table`` implements it for the
  ``likely_states``, and ``weighted_bdd`` for all states, with binary decision diagrams (``bdd``) and ``frequencies``.
- The design's rules as functions, from the bottom up: ``losses``, ``connectivity``, ``arbitration`` and
  ``storage_options``, ``vm_outcomes``, and ``structure``, which joins them.
- Questions to the evaluator about single states: ``states`` turns its verdicts into levels, and ``limits`` asks it
  where memory is short. ``cells`` and ``survivors`` find the states that one evaluation serves.

The key in ``survivors`` must cover whatever the evaluator reads of a failure, a vote or a witness. Failures with equal
keys share their verdicts, also between designs that differ only in their witness and votes.
"""
