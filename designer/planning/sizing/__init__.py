"""``sized`` and its parts (placement, capacity, nodes, links), with the usual hardware and the arithmetic."""
