"""The least costly sound variant of each architecture (docs/proposal.md)."""
