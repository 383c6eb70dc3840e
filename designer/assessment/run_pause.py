"""The I/O pause of a simulated run, in the words that Compare has for the same failure."""

from designer.assessment.outcome_words import pause_length
from designer.assessment.run_kind import told_outcome
from designer.base.texts import Message, msg, sentences
from designer.engine.kernel.timeline import RunOutcome, Timeline


def pause_ending(timeline: Timeline) -> Message | None:
    """Return the closing sentence of a run in which I/O pauses but no VM is down; None for any other run."""
    if timeline.blackout_us or not timeline.io_pause_us:
        return None
    is_path_pause = timeline.io_pause_us > timeline.arbitration_pause_us
    return msg("No restart; I/O pauses for {time}.", time=pause_length(timeline.io_pause_us, is_assumed=is_path_pause))


def paused_outcome(timeline: Timeline) -> Message | None:
    """Word an outcome whose usual words deny any interruption, if I/O has paused; None for any other run."""
    pause = pause_ending(timeline)
    if pause and timeline.outcome is RunOutcome.CANCELLED:
        return sentences(msg("The move is cancelled."), pause)
    return pause if told_outcome(timeline) is RunOutcome.UNAFFECTED else None
