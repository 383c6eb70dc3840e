"""The review of a cluster that exists: its weak points, ordered by cause (docs/today.md).

A witness on one of the cluster's own VMs trips three rules, and makes the row of a lost site miss its target. The
client needs to hear it once, with one remedy. ``causes`` therefore sorts every open finding and every open row into
exactly one cause. ``quorum``, ``replication``, ``tied_vms`` and ``memory`` describe the causes that several rules
share, and the findings of any other rule are a cause of their own.
"""
