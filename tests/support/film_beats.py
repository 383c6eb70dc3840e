"""The beats and phases of a run, for tests that need no pictures."""

from designer.film.script import script_of


def beats_of(design, timeline):
    return script_of(design, timeline).beats


def narrated_phases(design, timeline):
    """Return the phase of each step on the film's timeline."""
    return script_of(design, timeline).phases
