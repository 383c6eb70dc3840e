"""The runbook of two clusters. ``setup``, ``operations`` and ``commands`` are those of Hyper-V Replica."""
