"""The slide on the options: each variant's miniature over the document's table, and the reason for the choice."""

from collections.abc import Sequence
from copy import replace
from math import ceil

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg
from designer.comparison.summary.key_rows import ALIKE_TITLE
from designer.drawing.diagram.sketch import variant_sketch
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.report.content import Cell, Tone
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.option_rows import ALIKE_IN_THESE_TITLE, OptionRow, option_rows
from designer.report.sections.story.variant_figures import labels_legend, omitted_labels, slide_variants
from designer.report.sections.variants import alt_text
from designer.report.slides.deck import BODY_BOX, CELL_PADDING_X, Slide, SlidePicture, SlideTable, SlideText, SlideTopic
from designer.report.slides.fitting import READABLE_SIZE, fitted_box
from designer.report.slides.typesetter import SlideTypesetter, below, side_by_side
from designer.report.slides.wording import SlideWording
from designer.report.terms import STATUS_SIGNS

_TITLES_WIDTH = 176.0
_TEXT_SIZE, _NOTE_SIZE = 16.0, 12.0
_GAP = 10
_MOST_RESERVED_HEIGHT = 150
"""A text of the architect's may be of any length, and must not crowd out the table."""
_MINIATURES = Rect(BODY_BOX.x + _TITLES_WIDTH, BODY_BOX.y, BODY_BOX.width - _TITLES_WIDTH, 80)
_TABLE = Rect(BODY_BOX.x, _MINIATURES.bottom + 6, BODY_BOX.width, 250)


def options_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide | None:
    headline = wording.title(SlideTopic.OPTIONS)
    if headline is None:
        return None
    variants = slide_variants(advice.evidence)
    frame = replace(typesetter.frame, body=typesetter.frame.picture_room)
    body, table_box = frame.body, frame.placed(_TABLE)
    columns = side_by_side(frame.placed(_MINIATURES), len(variants), gap=0)
    miniatures = [_miniature(variant, column, typesetter) for variant, column in zip(variants, columns, strict=True)]
    widths = (columns[0].x - body.x, *(column.width for column in columns))

    reasons = [typesetter.body(line, _TEXT_SIZE) for line in wording.lines("options/reasons")]
    asides = [*wording.lines("options/caveats"), *wording.lines("options/omitted")]

    alike_title = ALIKE_IN_THESE_TITLE if omitted_labels(advice.evidence) else ALIKE_TITLE

    rows = option_rows(advice.evidence, variants)

    def laid_out(shown: Sequence[OptionRow]) -> tuple[SlideTable, list[SlideText]]:
        """Return the table of these rows, and the texts below it, for which it leaves room."""
        open_points = tuple(row.title for row in rows if row.is_open_point and row not in shown)
        further = [msg("Further open points: {subjects}.", subjects=open_points)] if open_points else []
        remarks = reasons + [typesetter.aside(line, _NOTE_SIZE) for line in (*further, *asides)]
        reserved_height = min(ceil(typesetter.least_height(remarks, body.width)) + _GAP, _MOST_RESERVED_HEIGHT)
        table = typesetter.table(
            table_box,
            widths,
            _cells(variants, shown, alike_title),
            msg("The variants compared"),
            size=_TEXT_SIZE,
            tinted_column=2 if variants[0].design.is_today else 1,
            most_height=body.bottom - table_box.y - reserved_height,
        )
        return table, remarks

    # Begin with the fixed rows. Then add each other row, the most important first, if the table stays readable.
    shown = [row for row in rows if row.is_fixed]
    for candidate in sorted((row for row in rows if not row.is_fixed), key=_importance, reverse=True):
        with_candidate = [row for row in rows if row in shown or row is candidate]
        table, _ = laid_out(with_candidate)
        if table.rows[0][0].size >= READABLE_SIZE:
            shown = with_candidate

    table, remarks = laid_out(shown)
    texts = [typesetter.area(below(table.box, body, _GAP), remarks)] if remarks else []
    return typesetter.slide(SlideTopic.OPTIONS, headline, (table, *miniatures, *texts), [labels_legend(variants)])


def _importance(row: OptionRow) -> tuple[bool, ...]:
    """Return a key that sorts first the row that the slide can best do without."""
    return (
        row.explains_choice,
        row.is_open_point,
        any(cell.tone is Tone.BAD for cell in row.cells),
        not row.is_shared,
        row.is_double_failure,
    )


def _cells(variants: Sequence[Assessment], rows: Sequence[OptionRow], alike_title: Message) -> list[list[Cell]]:
    """A shared row says so below its title, since a subheading would take the room of another row."""
    header = [Cell(msg("Variant"), Tone.FAINT), *(Cell(variant.design.label, strong=True) for variant in variants)]
    lines = [header]
    for row in rows:
        title = Cell(row.title, note=alike_title if row.is_shared else "")
        lines.append([title, *map(_with_sign, row.cells)])
    return lines


def _with_sign(cell: Cell) -> Cell:
    """Put the status before the text. Only what is open or missed has a colour too."""
    if cell.tone not in STATUS_SIGNS:
        return cell
    text = msg("{sign}\u00a0{result}", sign=STATUS_SIGNS[cell.tone], result=cell.text)
    return replace(cell, text=text, tone=Tone.PLAIN if cell.tone is Tone.GOOD else cell.tone)


def _miniature(variant: Assessment, column: Rect, typesetter: SlideTypesetter) -> SlidePicture:
    """It begins where the text of its column does."""
    scene = variant_sketch(variant.design, Lettering(typesetter.ruler, typesetter.translator))
    room = replace(column, width=column.width - 2 * CELL_PADDING_X)
    box = replace(fitted_box(scene.bounds, room), x=column.x + CELL_PADDING_X)
    return SlidePicture(box, scene, typesetter.line(alt_text(variant.design)))
