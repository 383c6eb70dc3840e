"""The spreadsheet-like editors of nodes, VMs, LUNs, networks and ports."""
