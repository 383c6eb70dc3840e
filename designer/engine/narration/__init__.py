"""The explanation of each step: what happens, why, and the source. S-numbers refer to the list of sources."""
