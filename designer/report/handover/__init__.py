"""One export of everything that the client gets: its order, what is still open, and its files."""
