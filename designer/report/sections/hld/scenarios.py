"""The scenarios that the architect has ticked, each with its result, a chart, and a table of its actions."""

from collections.abc import Iterator

from designer.base.texts import msg, sentences
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.editing.support.text_bases import paragraphs_of
from designer.film.joint.chart import joint_chart
from designer.report.chapter import Chapter
from designer.report.content import Align, Block, Column, Figure, Paragraph, Section, Table
from designer.report.evidence import Evidence
from designer.report.paper import PORTRAIT
from designer.report.sections.story import scenario_texts as texts
from designer.report.ticked_scenarios import ToldScenario

_REDUCED_PROTECTION_NOTE = msg("While protection is reduced, one more failure would do more harm than usual.")
_COLUMNS = (
    Column(texts.START, Align.RIGHT, share=0.1),
    Column(texts.ACTION, share=3),
    Column(texts.DURATION, Align.RIGHT, share=0.1),
    Column(texts.OUTAGE, share=2, least=130),
    Column(texts.DATA_LOST, share=0.5, least=70),
)


def scenarios_chapter(evidence: Evidence) -> Section | None:
    sections = tuple(
        Section(told.title, tuple(_blocks(evidence, told)), name=told.scenario.id) for told in evidence.scenarios.told
    )
    if not sections:
        return None
    opening = msg("A scenario follows the design through a series of events, and shows what each does to the VMs.")
    return Section(Chapter.SCENARIOS.heading, (Paragraph(opening, name="introduction"), *sections))


def _blocks(evidence: Evidence, told: ToldScenario) -> Iterator[Block]:
    for paragraph in paragraphs_of(evidence.translator.render(told.scenario.note)):
        yield Paragraph(paragraph, name="description")
    if told.is_other_variant:
        text = msg(
            "This scenario is played in the variant {other}. The rest of this document describes {label}.",
            other=told.design.label,
            label=evidence.chosen.design.label,
        )
        yield Paragraph(text, name="variant")
    yield Paragraph(texts.scenario_result(told), name="result")
    if told.notes:
        yield Paragraph(sentences(*told.notes), name="remarks")
    lettering = Lettering(evidence.ruler, evidence.translator)
    chart = joint_chart(told.courses, lettering, (evidence.sheet or PORTRAIT).room_width)
    caption = texts.chart_caption(told)
    yield Figure(chart, caption, caption, name="chart")
    if any(part.role is not Role.ONLINE for course in told.courses.courses for part in course.protection):
        yield Paragraph(_REDUCED_PROTECTION_NOTE, name="protection")
    yield _table(told)


def _table(told: ToldScenario) -> Table:
    rows = []
    for line in told.lines:
        outage = texts.outage_cell(told, line)
        loss = texts.loss_cell(told, line)
        rows.append((texts.start_cell(line), line.title, texts.duration_cell(line), outage, loss))
    return Table(texts.table_caption(told), _COLUMNS, tuple(rows), texts.table_note(told), name="actions")
