"""Which rows of an inventory count, and the tiers that one of its columns gives them.

The *scope* is a set of conditions on columns, such as "Environment is Production". ``narrowing`` applies it after any
reader has run, and is the module to read first.
"""
