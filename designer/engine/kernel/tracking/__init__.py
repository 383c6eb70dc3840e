"""Lookups that follow a run from state to state, so that an event costs what it changes, not the cluster's size.

Consecutive states share their unchanged parts, so ``differences.py`` finds what has changed by identity. An index
remembers the last state that it was asked about, and updates only those entries. If one of a thousand procedures
advances, for example, the index in ``procedures.py`` replaces that one.

A long collection of a state is a ``rope`` of chunks, so a step copies and compares only the chunk that it changes.
"""
