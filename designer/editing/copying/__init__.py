"""Cut, copy, paste and duplicate.

Start with ``clipboard``, which writes the chosen elements as a JSON *fragment*. ``paste`` adds a fragment to a design
under new ids and names. If the elements were cut from that design, ``cut_restore`` puts them back instead, so that cut
and paste acts as a move.
"""
