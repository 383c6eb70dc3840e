"""Runs of a design with two clusters, joined by Hyper-V Replica or another replication product.

The rest of the engine knows one cluster, so each of the two has its own plan and state. ``run.py``, the module to read
first, gives each event to the cluster that it concerns, and ``joined.py`` shows both as one state on one clock.
``protection.py`` follows how far the replicas are behind, and ``failover.py`` starts them on the standby cluster.
"""
