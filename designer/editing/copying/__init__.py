"""Cut, copy, paste and duplicate.

Start with ``clipboard``, which writes the chosen elements as a JSON *fragment*. ``equipment`` draws its sites, nodes
and arrays as a drag would, and ``paste`` adds the rest under new ids and names. If the elements were cut from that
design, ``cut_restore`` puts them back instead, so that cut and paste acts as a move.
"""
