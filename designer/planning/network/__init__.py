"""The networks of a design: switches, ports and VLANs, and the cables, addresses and SAN zones that follow from them.

A *network layout* says which traffic shares a node's team of two ports, and which has ports of its own. In the
converged layout, for example, management, live migration and the VMs all share the team.

- ``layouts`` puts a layout into a design and keeps it up to date after edits. Start there. It takes the networks from
  ``traffic``, the nodes' ports from ``host_ports``, and the switches and routes from ``switching``.
- ``cables``, ``addresses``, ``fabrics``, ``switch_ports``, ``qos`` and ``hosts`` derive lists from a design, for the
  bill, the documents and the runbook. These lists are not stored.
"""
