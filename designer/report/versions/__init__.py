"""Issued versions: their history, issuing one, and the changes since the last."""
