"""Runs with Hyper-V Replica: the kernel runs each cluster, and replication and failover join the two."""
