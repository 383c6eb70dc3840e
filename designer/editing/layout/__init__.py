"""The geometry of edits: where symbols go when they are added, dragged or removed. It never affects a result.

``bounds`` gives each symbol's box, which the other modules use. ``slots`` finds a place for a new symbol, and
``collision`` one for a dragged symbol. When a new node makes its site grow, for example, ``spacing`` pushes the other
site aside; when the node is removed, ``shrinking`` makes the site smaller again.
"""
