"""The table in which the prices of all variants are entered."""
