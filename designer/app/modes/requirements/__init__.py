"""The Requirements mode."""
