"""The runbook of two clusters with Hyper-V Replica."""
