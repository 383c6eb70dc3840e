"""The walks through the real window that `packaging/screenshots.py` takes, and what they need."""
