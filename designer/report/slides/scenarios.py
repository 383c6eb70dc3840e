"""One slide for each ticked scenario: its result, the chart of running VMs, and its worst actions."""

from collections.abc import Iterator, Sequence
from copy import replace
from math import ceil

from designer.base.texts import msg
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.engine.narration.lines import ScenarioLine
from designer.engine.narration.results import result_text
from designer.film.joint.chart import joint_chart
from designer.report.content import Cell, Text, Tone
from designer.report.sections.story import scenario_texts as texts
from designer.report.slides.deck import Slide, SlidePicture, SlideTable, SlideTopic
from designer.report.slides.fitting import fitted_box
from designer.report.slides.typesetter import SlideTypesetter, below
from designer.report.slides.wording import SlideWording
from designer.report.ticked_scenarios import SimulatedScenario

_MOST_ROWS = 7
_RESULT_SIZE, _REMARK_SIZE, _TABLE_SIZE = 18.0, 14.0, 14.0
_GAP = 10
_CHART_HEIGHT = 108.0
_TEXT_SHARE = 0.38
"""The most of the slide's body that the result and the remarks may take."""
_COLUMN_SHARES = (0.15, 0.31, 0.33, 0.21)
_CHART_MAGNIFICATION = 1.6
"""How much the chart is enlarged. It is drawn for paper, and its text must be readable across a room."""


def scenario_slide(simulated: SimulatedScenario, wording: SlideWording, typesetter: SlideTypesetter) -> Slide:
    title = wording.title(SlideTopic.SCENARIO, simulated.scenario.id)
    assert title is not None
    body = typesetter.frame.body
    name = f"scenario/{simulated.scenario.id}"
    paragraphs = [typesetter.body(line, _RESULT_SIZE) for line in wording.lines(f"{name}/result")]
    paragraphs += [typesetter.aside(line, _REMARK_SIZE) for line in wording.lines(f"{name}/remarks")]
    text_box = replace(body, height=min(ceil(typesetter.height(paragraphs, body.width)), body.height * _TEXT_SHARE))
    areas = [typesetter.area(text_box, paragraphs)] if paragraphs else []
    chart_box = replace(below(text_box, body, _GAP), height=_CHART_HEIGHT)
    chart = _chart(simulated, chart_box, typesetter)
    table = _table(simulated, below(chart_box, body, _GAP), typesetter)
    return typesetter.slide(SlideTopic.SCENARIO, title, (*areas, chart, table), _speaker_notes(simulated, wording))


def _chart(simulated: SimulatedScenario, room: Rect, typesetter: SlideTypesetter) -> SlidePicture:
    lettering = Lettering(typesetter.ruler, typesetter.translator)
    scene = joint_chart(simulated.courses, lettering, room.width / _CHART_MAGNIFICATION)
    return SlidePicture(fitted_box(scene.bounds, room), scene, typesetter.line(texts.chart_caption(simulated)))


def _table(simulated: SimulatedScenario, box: Rect, typesetter: SlideTypesetter) -> SlideTable:
    """Return the table of actions, with as many of the worst ones as fit the box in a readable size."""
    widths = [box.width * share for share in _COLUMN_SHARES]
    for count in range(_MOST_ROWS, 0, -1):
        rows = _rows(simulated, texts.worst_lines(simulated.lines, count))
        table = typesetter.table(box, widths, rows, texts.table_caption(simulated), size=_TABLE_SIZE)
        if round(table.box.height) <= round(box.height):
            break
    return table


def _rows(simulated: SimulatedScenario, lines: Sequence[ScenarioLine]) -> list[tuple[Cell, ...]]:
    actions = texts.ACTION
    if len(lines) < len(simulated.lines):
        actions = msg("Actions: the worst {count} of {total}", count=len(lines), total=len(simulated.lines))
    rows = [tuple(Cell(title, Tone.FAINT) for title in (texts.START, actions, texts.OUTAGE, texts.DATA_LOST))]
    for line in lines:
        outage = texts.outage_cell(simulated, line, with_reason=False)
        rows.append((texts.start_cell(line), Cell(line.title), outage, texts.loss_cell(simulated, line)))
    return rows


def _speaker_notes(simulated: SimulatedScenario, wording: SlideWording) -> Iterator[Text]:
    """Yield the speaker's notes. They list every action, including those for which the slide has no room."""
    section = f"scenarios/{simulated.scenario.id}"
    yield from wording.as_in_document(f"{section}/description", simulated.scenario.note)
    for number, line in enumerate(simulated.lines, start=1):
        result = result_text(simulated.design, line.result)
        yield msg("{number}. {action}. {result}", number=number, action=line.title, result=result)
    yield from wording.as_in_document(f"{section}/actions/note", texts.table_note(simulated))
