"""Runs of a design with two clusters, joined by Hyper-V Replica or another replication product.

The rest of the engine knows one cluster, so each of the two has its own plan and state. ``run.py``, the module to read
first, gives each event to the cluster that it concerns, and ``joined.py`` shows both as one state on one clock.
Each replicated VM has a copy in both clusters. One of them counts, and replicates to the other, so the way back is the
way out with the sides exchanged.

``protection.py`` follows how far the replicas are behind, ``initial_copy.py`` makes them anew after a reversal, and
``failover.py`` starts them. ``isolated_copies.py`` plays a test failover. ``situation.py`` says what one state allows,
for those modules and for ``rules.py``.
"""
