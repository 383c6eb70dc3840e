"""How a volume is kept at two sites: one class for each kind of storage, and what they share."""
