"""One event, such as a site failure or a whole patch night, played in all variants as one film.

``events.py`` says what can be played, and ``counterparts.py`` what that means in each variant. ``courses.py``, the
module to read first, gives the course of the event in each: how many VMs run when, and how it ends. ``film.py`` lays
out the frames from a card for each variant (``cards.py``) and a chart of the running VMs (``chart.py``).

The counts come from each variant's run, and the last frame of a failure from Compare's answers.
"""
