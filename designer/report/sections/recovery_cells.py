"""A recovery as the cells of a table: how the VMs come back, their outage and the lost data, with one value in each."""

from designer.assessment.failure_lines import TierLine
from designer.assessment.failure_rating import with_missed_rto
from designer.assessment.recovery import Certainty, LostData, Means, Recovery
from designer.assessment.recovery_texts import loss_cell, outage_cell
from designer.assessment.targets import exceeds_rpo
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.report.content import Cell, Tone

_IN_RACE = frozenset({Certainty.WORSE_ENDING, Certainty.ONLY_IF_RACE_IS_LOST})


def recovery_cells(recovery: Recovery) -> tuple[Cell, Cell]:
    """Show the outage and the lost data of a recovery that no target covers."""
    tone = Tone.BAD if recovery.means is Means.LOST else Tone.CAUTION
    loss_tone = Tone.PLAIN if recovery.loss is LostData.NONE else tone
    return Cell(outage_cell(recovery), tone), Cell(loss_cell(recovery), loss_tone)


def worse_outage_text(recovery: Recovery) -> Message:
    """Give the outage, and say so if it is the worse ending of a race for the witness."""
    time = outage_cell(recovery)
    return msg("{time} at worst", time=time) if recovery.certainty in _IN_RACE else time


def judged_outage(design: Design, line: TierLine, time: Message) -> Cell:
    missed = with_missed_rto(design, line.worst.effects, time)
    return Cell(missed, Tone.BAD) if missed else Cell(time)


def judged_loss(design: Design, line: TierLine) -> Cell:
    loss = loss_cell(line.recovery)
    if any(exceeds_rpo(design, effect) for effect in line.worst.effects):
        return Cell(msg("{value}, target missed", value=loss), Tone.BAD)
    return Cell(loss)
