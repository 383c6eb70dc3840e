"""The beats of a run, for tests that need no pictures."""

from designer.film.script import script_of


def beats_of(design, timeline):
    return script_of(design, timeline).beats
