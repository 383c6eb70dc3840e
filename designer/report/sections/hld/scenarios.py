"""The scenarios that the architect has ticked, each with its result, a chart, and a table of its actions."""

from collections.abc import Iterator

from designer.base.texts import msg, sentences
from designer.drawing.graphics.lettering import Lettering
from designer.editing.support.text_bases import paragraphs_of
from designer.film.joint.chart import joint_chart
from designer.report.chapter import Chapter
from designer.report.column_table import TableBuilder
from designer.report.content import Align, Block, Figure, Paragraph, Section, Table
from designer.report.evidence import Evidence
from designer.report.paper import PORTRAIT
from designer.report.sections.story import scenario_texts as texts
from designer.report.ticked_scenarios import SimulatedScenario


def scenarios_chapter(evidence: Evidence) -> Section | None:
    sections = tuple(
        Section(simulated.title, tuple(_blocks(evidence, simulated)), name=simulated.scenario.id)
        for simulated in evidence.scenarios.simulated
    )
    if not sections:
        return None
    opening = msg(
        "A scenario is a series of events, such as a failure and its repair. It shows how each event affects the VMs."
    )
    return Section(Chapter.SCENARIOS.heading, (Paragraph(opening, name="introduction"), *sections))


def _blocks(evidence: Evidence, simulated: SimulatedScenario) -> Iterator[Block]:
    for paragraph in paragraphs_of(evidence.translator.render(simulated.scenario.note)):
        yield Paragraph(paragraph, name="description")
    if simulated.is_other_variant:
        text = msg(
            "This scenario is played in the variant {other}. The rest of this document describes {label}.",
            other=simulated.design.label,
            label=evidence.chosen.design.label,
        )
        yield Paragraph(text, name="variant")
    yield Paragraph(texts.scenario_result(simulated), name="result")
    if simulated.notes:
        yield Paragraph(sentences(*simulated.notes), name="remarks")
    lettering = Lettering(evidence.ruler, evidence.translator)
    chart = joint_chart(simulated.courses, lettering, (evidence.sheet or PORTRAIT).room_width)
    caption = texts.chart_caption(simulated)
    yield Figure(chart, caption, caption, name="chart")
    yield _table(simulated)


def _table(simulated: SimulatedScenario) -> Table:
    table = TableBuilder(simulated.lines)
    table.add(texts.START, texts.start_cell, Align.RIGHT, share=0.1)
    table.add(texts.ACTION, lambda line: line.title, share=3)
    table.add(texts.DURATION, texts.duration_cell, Align.RIGHT, share=0.1)
    table.add(texts.OUTAGE, lambda line: texts.outage_cell(simulated, line), share=2, least=130)
    table.add(texts.DATA_LOST, lambda line: texts.loss_cell(simulated, line), share=0.5, least=70)
    return table.build(texts.table_caption(simulated), texts.table_note(simulated), name="actions")
