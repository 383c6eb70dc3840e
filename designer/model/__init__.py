"""The project as immutable data: its designs, their elements and their settings.

A ``Project`` holds one ``Design`` for each variant. A design holds tuples of *elements*, such as sites, nodes, arrays,
volumes, VMs and links, and the cluster's settings. Elements refer to each other by id: a VM's ``node`` is ``"p1"``, and
``design.node("p1")`` looks it up. Nothing changes in place; ``node.evolve(votes=0)`` returns a validated copy.

The model refuses a broken reference, such as a VM on a node that does not exist. It allows an unwise design, such as
two nodes without a witness, which ``analysis`` then reports.

Start with ``project`` and ``design``. The elements are in modules such as ``node``, ``array``, ``link`` and
``workload`` (VMs and their groups), and the cluster's settings in ``policy``. ``set_values`` separates typed values
from automatic ones. ``labels`` has the words that users read for the fields and their values.

A design's *architecture* is one site, stretched or two clusters. A package that needs to know has a class for each in
its ``by_architecture``, and decides small differences in place. The storage is a separate choice: a site has an array
or a pool in any architecture.

Large designs are fast because equal VMs, LUNs and nodes are grouped once, in ``classes``. Designs that differ only in
their witness and votes are ``quorum_twins``, and share further results.
"""
