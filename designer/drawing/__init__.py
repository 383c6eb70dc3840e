"""Diagrams and charts as plain values, which the canvas, the documents, the films and the slides all draw.

Nothing here paints. A picture is a ``Scene``: a list of *items*, each with a key, a hit area and its *marks*. A mark
is a path, a text or a group of marks. Text is already translated, measured and wrapped, and a colour is a *role* that
a palette resolves later. An output format thus needs to draw only three things, and all formats look alike.

For example, a node becomes an item whose key is the node's id. Its marks are the card, the server's front, the name
and the memory bar, and a click inside its outline selects the node.

Read ``graphics`` first for these values, then ``diagram.compose``, which makes the scene of a design from ``symbols``
and ``routes``. ``views`` adds the network and storage views, and ``overlays`` the state of a run and findings.
``charts`` and ``dependencies`` make other scenes from the same marks.
"""
