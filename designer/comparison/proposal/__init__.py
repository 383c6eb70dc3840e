"""The least costly sound variant of each architecture (docs/sizing.md#proposed-variants)."""
