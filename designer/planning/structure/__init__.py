"""Which sites, nodes, stores, volumes and witness a design has, given its shape, product and Windows version.

These modules convert an existing design. For example, a change from arrays to Storage Spaces Direct replaces the arrays
by a pool, moves the volumes there and gives the nodes drives. The final sizes come later, from ``generate``.

Start with ``storage_change``. It leaves the volumes to ``volumes``, and asks ``by_architecture`` for whatever differs
between a stretched cluster, two clusters and one site. ``era_change`` converts to another Windows version.
"""
