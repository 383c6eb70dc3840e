"""A film as a file: an HTML page with a player, a GIF or an MP4 video.

Each takes a ``Playable``, which is the film of one variant or of all, and shows frames that ``sampling`` picks. The
page stores each distinct mark once (``parts``). Its player, in ``resources/player``, knows nothing about clusters.
"""
