"""Sizing: hardware by Windows version, VM mixes, packing, and the volumes that hold the VMs."""
