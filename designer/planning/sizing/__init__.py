"""Sizing: hardware by Windows version, VM mixes, and the arithmetic of packing."""
