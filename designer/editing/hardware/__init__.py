"""How the hardware of two designs differs, for the window's notices, the commands and the documents alike.

``measures`` says what can be compared, and words each value. ``comparison`` makes one list of changes from the measures
that a caller chooses. ``change_lines`` prints that list for a dialog or a command. ``size_texts`` words a single size.
"""
