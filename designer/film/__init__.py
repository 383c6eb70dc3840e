"""A simulation as an animation, for the canvas, the exports and the storyboard. Start with ``film.py``.

A run may have thousands of steps, which last from microseconds to hours. A film condenses them in this order:

1. The run is split into *stretches*, one from the start of each action to the next (``stretches.py``).
2. The changes of its facts give a stretch its *passages*, each with a caption (``captions``).
3. Each passage becomes a *beat*, with its screen time (``pacing.py``). The *script* adds an opening beat, and the run's
   ending as the closing one (``script.py``).
4. A *cue* is a position in the film: a beat, a step and the progress within it (``beat.py``). ``Film.cue_at`` gives the
   cue for a screen time, and ``Film.frame`` draws it.

The frames come from ``closeup.py`` for the migration of one VM, from ``network_frames.py`` for the failure of a switch
or route, and otherwise from ``overview.py``.

An item keeps its key from frame to frame, so the canvas and the exports redraw only what has changed. A continued run
reuses the stretches that it already has. ``joint`` plays one event in all variants, and ``if_fails`` says what one more
failure would do.
"""
