"""The parts of :mod:`designer.editing.fixes`, which is the module to read first.

A *quick fix* is a command that resolves a finding, such as one that enlarges the nodes that lack memory. Each is a
function that adds commands to a ``FixBuilder``, from ``builder``, and returns the text of its button. Most other
modules hold the fixes for one subject; ``trade_offs`` says what a fix costs.
"""
