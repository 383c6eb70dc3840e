"""Which rows of an inventory count, and the tiers that one of its columns gives them."""
