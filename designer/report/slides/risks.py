"""The slide on the risks that remain."""

from collections.abc import Sequence
from copy import replace

from designer.base.texts import as_message, msg, sentences
from designer.drawing.graphics.geometry import Rect
from designer.report.content import Cell, Text, Tone
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.risks import (
    RISK_COLUMNS,
    OfferedRisk,
    displaced_risks,
    leading_risks,
    other_risks_text,
)
from designer.report.slides.deck import BODY_BOX, Slide, SlidePart, SlideTable, SlideTopic
from designer.report.slides.fitting import READABLE_SIZE
from designer.report.slides.typesetter import SlideTypesetter, below
from designer.report.slides.wording import SlideWording

_RISKS = Rect(BODY_BOX.x, 116, BODY_BOX.width, 380)
_GAP, _ROW_HEIGHT = 16.0, 56.0
_COLUMN_SHARES, _TABLE_SHARE = (0.4, 0.18, 0.2, 0.22), 0.7
_REMARKS = ("risks/other-tiers", "risks/warnings", "risks/remarks")


def risks_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide | None:
    """Return the slide with the summary's table of risks; None if it has no title or no risks."""
    project, chosen = advice.evidence.project, advice.chosen
    reworded = [risk for risk in displaced_risks(project, chosen) if wording.is_reworded(f"risks/{risk.key}")]
    risks = (*leading_risks(project, chosen), *reworded)
    rows = [row for risk in risks if (row := _row(risk, wording, typesetter))]
    title = wording.title(SlideTopic.RISKS)
    if title is None or not rows:
        return None
    remarks = [typesetter.aside(line) for name in _REMARKS for line in wording.lines(name)]
    room = typesetter.frame.placed(_RISKS)
    table = _table(rows, room, typesetter, has_room_below=bool(remarks))
    parts: list[SlidePart] = [table]
    if remarks:
        parts.append(typesetter.area(below(table.box, room, _GAP), remarks))
    slide = typesetter.slide(SlideTopic.RISKS, title, parts, _risk_notes(advice, wording))
    is_too_small = any(cell.size < READABLE_SIZE for row in table.rows for cell in row)
    return replace(slide, is_overfull=slide.is_overfull or is_too_small)


def _row(risk: OfferedRisk, wording: SlideWording, typesetter: SlideTypesetter) -> tuple[Cell, ...]:
    """Return the risk's figures, or else its words, which span their columns. A hidden risk has no cells."""
    cells = risk.cells
    if cells and not wording.has_own_text(f"slides/risks/{risk.key}"):
        return cells
    lines = [typesetter.line(line) for line in wording.lines(f"risks/{risk.key}")]
    if not lines:
        return ()
    event = Cell(lines[0], strong=True)
    return (event, Cell(" ".join(lines[1:]))) if lines[1:] else (event,)


def _table(
    rows: Sequence[tuple[Cell, ...]], room: Rect, typesetter: SlideTypesetter, *, has_room_below: bool
) -> SlideTable:
    has_figures = any(len(row) == len(RISK_COLUMNS) for row in rows)
    columns = RISK_COLUMNS if has_figures else RISK_COLUMNS[:1]
    head = [Cell(column.title, Tone.FAINT) for column in columns]
    widths = [room.width * share for share in _COLUMN_SHARES]
    most_height = room.height * (_TABLE_SHARE if has_room_below else 1)
    box = replace(room, height=min(_ROW_HEIGHT * (1 + len(rows)), most_height))
    return typesetter.table(box, widths, (head, *rows), msg("Risks"), most_height=most_height)


def _risk_notes(advice: ClientAdvice, wording: SlideWording) -> list[Text]:
    project, chosen = advice.evidence.project, advice.chosen
    notes: list[Text] = []
    for risk in leading_risks(project, chosen):
        spoken = sentences(as_message(risk.label), as_message(risk.text))
        notes += wording.as_in_document(f"summary/risk-{risk.key}", spoken)
    is_replicated = bool(chosen.demand.links) or chosen.design.replica is not None
    if is_replicated and not chosen.attack:
        notes.append(msg("Replication is not a backup: a deletion or ransomware reaches every copy."))
    return notes + wording.as_in_document("summary/other-risks", other_risks_text(project, chosen))
