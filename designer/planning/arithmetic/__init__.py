"""Usual sizes of servers and VMs, and the arithmetic on plain values that all steps share."""
