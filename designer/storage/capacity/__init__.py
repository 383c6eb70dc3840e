"""The capacity of volumes and pools, and the write rates of volumes."""
