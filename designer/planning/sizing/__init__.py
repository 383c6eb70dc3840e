"""``sized`` and its parts: placement, capacity, nodes and links."""
