"""The spreadsheet-like editors of nodes, VMs, LUNs, networks, ports and connections."""
