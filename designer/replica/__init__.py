"""Hyper-V Replica: the two clusters of a design, and what replication between them needs."""
