"""If this fails now: what one more failure would do, after any line of a scenario.

``trial`` plays one failure on a branch of the run. ``outlook`` does so for every part that can still fail, and compares
the results with those of the healthy design from ``healthy_trials``, which gives the protection. ``cards`` words the
worst of each kind. The window asks for one line at a time, in the background.
"""
