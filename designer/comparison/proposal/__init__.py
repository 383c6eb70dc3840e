"""Propose the storage and the node counts of each architecture (docs/model/proposals.md).

``products`` lists the storage to try, and ``start`` builds a design on each from the client's facts. ``candidates``
lists the node counts that an architect would quote, ``cost_bound`` says what each costs at least, and ``search`` builds
the few that can rank first. ``propose`` chooses among the products, ``placing`` fits the result into the project, and
``considered`` records why the others lost.
"""
