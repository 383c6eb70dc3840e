"""The geometry of edits: where symbols go when they are added, dragged or removed. It never affects a result.

``bounds`` gives each symbol's box, which the other modules use. ``slots`` and ``spacing`` find a place for a new one.
After an edit, ``settling`` keeps the other symbols where they were. Only if a site has to grow, as for a new node,
does ``growth`` push the other site aside.
"""
