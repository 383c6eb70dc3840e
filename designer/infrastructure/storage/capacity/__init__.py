"""The capacity of volumes and pools."""
