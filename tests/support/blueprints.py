"""Designs of the wizard, built once: they are immutable, and hundreds of tests begin with the same few."""

from functools import lru_cache

from designer.planning.blueprint import build

built = lru_cache(maxsize=256)(build)
