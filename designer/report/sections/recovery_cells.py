"""The outage and the lost data of a recovery, as two cells of a failure table."""

from designer.assessment.failure_lines import TierLine
from designer.assessment.failure_rating import with_missed_rto
from designer.assessment.recovery import LostData, Means, Recovery
from designer.assessment.recovery_texts import loss_cell, outage_cell
from designer.assessment.targets import exceeds_rpo
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.report.content import Cell, Tone


def recovery_cells(recovery: Recovery) -> tuple[Cell, Cell]:
    """Show a recovery that no target covers."""
    tone = Tone.BAD if recovery.means is Means.LOST else Tone.CAUTION
    loss_tone = Tone.PLAIN if recovery.loss is LostData.NONE else tone
    return Cell(outage_cell(recovery), tone), Cell(loss_cell(recovery), loss_tone)


def judged_outage(design: Design, line: TierLine, time: Message, tone: Tone = Tone.PLAIN) -> Cell:
    missed = with_missed_rto(design, line.worst.effects, time)
    return Cell(missed, Tone.BAD) if missed else Cell(time, tone)


def judged_loss(design: Design, line: TierLine, tone: Tone = Tone.PLAIN) -> Cell:
    loss = loss_cell(line.recovery)
    if any(exceeds_rpo(design, effect) for effect in line.worst.effects):
        return Cell(msg("{value}, target missed", value=loss), Tone.BAD)
    return Cell(loss, Tone.PLAIN if line.recovery.loss is LostData.NONE else tone)
