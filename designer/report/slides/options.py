"""The slide on the options: each variant's miniature over its figures, and the sentence that decides."""

from collections.abc import Sequence
from dataclasses import replace
from math import ceil

from designer.assessment.assess import Assessment
from designer.base.record import record
from designer.base.texts import Message, msg, sentences
from designer.drawing.diagram.sketch import variant_sketch
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.report.content import Cell, Tone
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.headlines import options_headline
from designer.report.sections.story.storage_reason import storage_reason
from designer.report.sections.story.variant_figures import (
    VariantFigures,
    server_failure_cell,
    site_loss_cell,
    targets_cell,
)
from designer.report.sections.variants import alt_text
from designer.report.slides.deck import (
    BODY_BOX,
    CELL_PADDING_X,
    Slide,
    SlidePicture,
    SlideText,
    SlideTextBox,
    SlideTopic,
)
from designer.report.slides.fitting import READABLE_SIZE, fitted_box, least_text_height
from designer.report.slides.typesetter import SlideTypesetter, below, side_by_side

_TITLES_WIDTH = 216.0
_TEXT_SIZE, _NOTE_SIZE = 16.0, 12.0
_GAP = 10
_MINIATURES = Rect(BODY_BOX.x + _TITLES_WIDTH, BODY_BOX.y, BODY_BOX.width - _TITLES_WIDTH, 124)
_TABLE = Rect(BODY_BOX.x, _MINIATURES.bottom + 6, BODY_BOX.width, 190)


def options_slide(advice: ClientAdvice, typesetter: SlideTypesetter) -> Slide | None:
    headline, ranking = options_headline(advice.evidence), advice.ranking
    if headline is None or ranking is None or not advice.chosen.failure_classes:
        return None
    figures = VariantFigures(advice)
    project_order = [design.id for design in advice.evidence.project.designs]
    variants = sorted(figures.variants, key=lambda variant: project_order.index(variant.design.id))
    columns = side_by_side(_MINIATURES, len(variants), gap=0)
    miniatures = [_miniature(variant, column, typesetter) for variant, column in zip(variants, columns, strict=True)]
    widths = (_TITLES_WIDTH, *(column.width for column in columns))
    chosen_column = 1 + [variant.design.id for variant in variants].index(advice.chosen.design.id)

    remark = _remark(advice, ranking.deciding)
    footnote = typesetter.aside(sentences(*figures.notes), _NOTE_SIZE)

    # Long labels make the table taller, but it must leave room for the deciding sentence and the footnote.
    deciding = typesetter.body(remark.deciding, _TEXT_SIZE)
    reserved_height = ceil(least_text_height((deciding, footnote), BODY_BOX.width, typesetter.ruler)) + _GAP
    table = typesetter.table(
        _TABLE,
        widths,
        _rows(figures, variants),
        msg("Key figures"),
        size=_TEXT_SIZE,
        tinted_column=chosen_column,
        most_height=BODY_BOX.bottom - _TABLE.y - reserved_height,
    )
    text = _text_area(below(table.box, BODY_BOX, _GAP), remark, footnote, typesetter)

    steps = (sentences(msg("{title}.", title=step.title), step.text) for step in advice.steps)
    notes = [sentences(*advice.reasons()), *steps, *advice.ranking_caveats]
    if why_storage := storage_reason(advice.evidence):
        notes.append(why_storage)
    return typesetter.slide(SlideTopic.OPTIONS, headline, (table, *miniatures, text), notes)


@record
class _Remark:
    """The sentences under the table, around the one that decides."""

    before: tuple[Message, ...]
    deciding: Message
    after: tuple[Message, ...]


def _remark(advice: ClientAdvice, deciding: Message) -> _Remark:
    before: list[Message] = []
    if advice.is_overruled:  # the architect's reason then comes first, and the ranking's last
        *before, deciding = advice.reasons()
    step_up = advice.ranking.step_up if advice.ranking else None  # the table shows what a step down misses
    gains = [sentences(msg("{title}.", title=step.title), step.brief) for step in advice.steps if step is step_up]
    return _Remark(tuple(before), deciding, (*gains, *advice.ranking_caveats))


def _text_area(room: Rect, remark: _Remark, footnote: SlideText, typesetter: SlideTypesetter) -> SlideTextBox:
    """Set the remark as one paragraph, unless that would be too small to read."""
    deciding = typesetter.body(remark.deciding, _TEXT_SIZE)
    joined = typesetter.body(sentences(*remark.before, remark.deciding, *remark.after), _TEXT_SIZE)
    area = typesetter.area(room, (joined, footnote))
    if area.paragraphs[0].size >= READABLE_SIZE:
        return area
    # The sentences after the deciding one go. The notes have them.
    before = [typesetter.body(sentences(*remark.before), _TEXT_SIZE)] if remark.before else []
    return typesetter.area(room, (*before, deciding, footnote))


def _rows(figures: VariantFigures, variants: Sequence[Assessment]) -> list[list[Cell]]:
    titles = (msg("Variant"), msg("Targets"), figures.cost_title, msg("A server fails"), figures.site_loss_title)
    rows = [[Cell(title, Tone.FAINT)] for title in titles]
    for variant in variants:
        cells = (
            Cell(variant.design.label, strong=True),
            targets_cell(variant),
            figures.cost(variant),
            server_failure_cell(variant),
            site_loss_cell(variant),
        )
        for row, cell in zip(rows, cells, strict=True):
            row.append(cell)
    return rows


def _miniature(variant: Assessment, column: Rect, typesetter: SlideTypesetter) -> SlidePicture:
    """It begins where the text of its column does."""
    scene = variant_sketch(variant.design, Lettering(typesetter.ruler, typesetter.translator))
    room = replace(column, width=column.width - 2 * CELL_PADDING_X)
    box = replace(fitted_box(scene.bounds, room), x=column.x + CELL_PADDING_X)
    return SlidePicture(box, scene, typesetter.line(alt_text(variant.design)))
