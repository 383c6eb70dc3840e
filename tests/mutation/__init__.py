"""Mutation testing: change one condition of the program at a time, and see whether a test fails.

``mutants`` finds the changes and builds them into the imported modules; no source file is touched. ``trial`` runs the
tests. CONTRIBUTING.md gives the commands.
"""
