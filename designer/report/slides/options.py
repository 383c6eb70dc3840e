"""The slide on the options: each variant's miniature over its figures, and the sentence that decides."""

from collections.abc import Sequence
from math import ceil

from designer.assessment.assess import Assessment
from designer.base.replace import replace
from designer.base.texts import msg, sentences
from designer.drawing.diagram.sketch import variant_sketch
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.report.content import Cell, Text, Tone
from designer.report.sections.story.advice import ClientAdvice, step_name
from designer.report.sections.story.headlines import wins_on_cost_alone
from designer.report.sections.story.option_rows import option_rows, tier_notes
from designer.report.sections.story.storage_reason import storage_reason
from designer.report.sections.story.variant_figures import VariantFigures
from designer.report.sections.variants import alt_text
from designer.report.slides.deck import BODY_BOX, CELL_PADDING_X, Slide, SlidePicture, SlideTopic
from designer.report.slides.fitting import fitted_box
from designer.report.slides.typesetter import SlideTypesetter, below, side_by_side
from designer.report.slides.wording import SlideWording

_TITLES_WIDTH = 216.0
_TEXT_SIZE, _NOTE_SIZE = 16.0, 12.0
_GAP = 10
_MOST_RESERVED_HEIGHT = 150
"""A text of the architect's may be of any length, and must not crowd out the table."""
_MINIATURES = Rect(BODY_BOX.x + _TITLES_WIDTH, BODY_BOX.y, BODY_BOX.width - _TITLES_WIDTH, 96)
_TABLE = Rect(BODY_BOX.x, _MINIATURES.bottom + 6, BODY_BOX.width, 224)


def options_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide | None:
    headline = wording.title(SlideTopic.OPTIONS)
    if headline is None or advice.ranking is None:
        return None
    figures = VariantFigures(advice)
    project_order = [design.id for design in advice.evidence.project.designs]
    variants = sorted(figures.variants, key=lambda variant: project_order.index(variant.design.id))
    frame = replace(typesetter.frame, body=typesetter.frame.picture_room)
    body = frame.body
    table_box = frame.placed(_TABLE)
    columns = side_by_side(frame.placed(_MINIATURES), len(variants), gap=0)
    miniatures = [_miniature(variant, column, typesetter) for variant, column in zip(variants, columns, strict=True)]
    widths = (columns[0].x - body.x, *(column.width for column in columns))
    chosen_column = 1 + [variant.design.id for variant in variants].index(advice.chosen.design.id)

    # Long labels make the table taller, but it must leave room for the deciding sentence.
    reasons = (*_reasons(advice, wording), *wording.lines("options/step-up"))
    remarks = [typesetter.body(line, _TEXT_SIZE) for line in reasons]
    asides = (*wording.lines("options/caveats"), *wording.lines("options/omitted"))
    remarks += [typesetter.aside(line, _NOTE_SIZE) for line in asides]
    reserved_height = ceil(typesetter.least_height(remarks, body.width)) + _GAP
    reserved_height = min(reserved_height, _MOST_RESERVED_HEIGHT)
    table = typesetter.table(
        table_box,
        widths,
        _rows(advice, variants),
        msg("Key figures"),
        size=_TEXT_SIZE,
        tinted_column=chosen_column,
        most_height=body.bottom - table_box.y - reserved_height,
    )
    own_reasons = [typesetter.body(line, _TEXT_SIZE) for line in wording.lines("options/own-reasons")]
    texts = [typesetter.area(below(table.box, body, _GAP), own_reasons + remarks)] if own_reasons or remarks else []

    notes = wording.as_in_document("summary/reasons", sentences(*advice.reasons()))
    for step in advice.steps:
        name = f"variants/{step_name(advice.ranking, step)}"
        notes += wording.as_in_document(name, sentences(msg("{title}.", title=step.title), step.text))
    notes.append(sentences(figures.legend, *figures.notes, *tier_notes(variants)))
    notes += wording.as_in_document("variants/why-storage", storage_reason(advice.evidence))
    return typesetter.slide(SlideTopic.OPTIONS, headline, (table, *miniatures, *texts), notes)


def _reasons(advice: ClientAdvice, wording: SlideWording) -> list[Text]:
    """Leave out a deciding sentence that only repeats the title. The last slide has it in any case."""
    has_caveats = bool(advice.chosen.errors or advice.ranking_caveats)
    is_worded = wording.has_own_text("slides/options/title") or wording.has_own_text("slides/options/reasons")
    if wins_on_cost_alone(advice.evidence) and not has_caveats and not is_worded:
        return []
    return wording.lines("options/reasons")


def _rows(advice: ClientAdvice, variants: Sequence[Assessment]) -> list[list[Cell]]:
    """Return the document's main rows. Only what is doubtful or bad has a colour."""
    rows = [[Cell(msg("Variant"), Tone.FAINT), *(Cell(variant.design.label, strong=True) for variant in variants)]]
    for row in option_rows(advice.evidence, variants):
        cells = (replace(cell, tone=Tone.PLAIN) if cell.tone is Tone.GOOD else cell for cell in row.cells)
        if row.is_main:
            rows.append([Cell(row.title, Tone.FAINT), *cells])
    return rows


def _miniature(variant: Assessment, column: Rect, typesetter: SlideTypesetter) -> SlidePicture:
    """It begins where the text of its column does."""
    scene = variant_sketch(variant.design, Lettering(typesetter.ruler, typesetter.translator))
    room = replace(column, width=column.width - 2 * CELL_PADDING_X)
    box = replace(fitted_box(scene.bounds, room), x=column.x + CELL_PADDING_X)
    return SlidePicture(box, scene, typesetter.line(alt_text(variant.design)))
