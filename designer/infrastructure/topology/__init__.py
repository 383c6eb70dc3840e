"""What still reaches what in a design when some of its components are down.

A ``Down`` (``down``) lists the failed components. ``links`` works out what the remaining links connect: sites with
sites, arrays with arrays, and nodes with arrays. ``reach`` adds the *partitions*, which are the groups of nodes that
exchange heartbeats. A healthy 2+2 cluster is one partition; with all links between its sites down, it is two
partitions of two nodes. Which of them keeps quorum is decided in :mod:`designer.resilience`.

These rules are written over an ``Algebra`` instead of with ``and`` and ``or``, so that the same code serves one failure
and the availability model's many. Read ``algebra`` first, then ``links`` and ``reach``.

The other modules describe the healthy network. ``segments``, ``carriers`` and ``iscsi`` say which switches and routes
the adapters, the replication links and the iSCSI paths use. ``uplinks`` says which adapters lead from the VMs to their
clients, and ``address_plan`` lists the IP addresses.
"""
