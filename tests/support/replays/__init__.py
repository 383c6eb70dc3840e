"""Holds the results of seeded designs against the engine, and their worst cases against a search of every failure."""
