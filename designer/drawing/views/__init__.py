"""The network and storage views of a design. Start with ``view``, which also serves the overview.

In the overview, the user places the symbols. These two views lay themselves out, with the sites side by side and one
card for equal nodes (``frame``). ``network`` shows the switches, ports and cables, and ``storage`` the paths from the
nodes to their stores and volumes.
"""
