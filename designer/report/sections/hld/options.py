"""The options: a line on each variant, one table under their miniatures, and the costs."""

from collections.abc import Iterator, Sequence
from copy import replace
from math import ceil

from designer.base.texts import Message, msg, msg_n, sentences, with_full_stop
from designer.comparison.plan.steps import plan_of
from designer.comparison.plan.work import Work
from designer.comparison.summary.key_rows import ALIKE_TITLE
from designer.drawing.diagram.sketch import WIDTH, variant_sketch
from designer.editing.support.imported_description import printed_description
from designer.model.design import Design
from designer.report.chapter import Chapter
from designer.report.content import Block, Cell, Column, GroupRow, Paragraph, Row, Section, Table
from designer.report.evidence import Evidence
from designer.report.paper import PORTRAIT
from designer.report.sections.hld.cost_chart import cost_chart
from designer.report.sections.hld.decisions import BY_COST, evaluated_alternatives, with_drawback
from designer.report.sections.story.option_rows import (
    ALIKE_IN_THESE_TITLE,
    OptionRow,
    chosen_first,
    option_rows,
    options_caveats,
    today_first,
)
from designer.report.sections.story.overview_texts import option_text

_CLOSE_PERCENT = 10
_MOST_NAMED_CHANGES = 3
_MOST_OTHERS = 3
"""The variants that fit into a table beside the chosen one."""
_TITLE_WIDTH, _NARROW_TITLE_WIDTH, _SKETCH_GAP = 96.0, 80.0, 8.0


def options_chapter(evidence: Evidence) -> Block | None:
    """Return None for a single variant."""
    if not evidence.is_comparison:
        return None
    return Section(Chapter.VARIANTS.heading, (*_descriptions(evidence), *_tables(evidence), *_costs(evidence)))


def _tables(evidence: Evidence) -> Iterator[Table]:
    """Yield the table. Many variants are divided evenly among several, each of which begins with the chosen one."""
    chosen, *others = chosen_first(evidence)
    others = today_first(others)
    per_table = ceil(len(others) / ceil(len(others) / _MOST_OTHERS))
    title_width = _TITLE_WIDTH if per_table < _MOST_OTHERS else _NARROW_TITLE_WIDTH
    column_width = ((evidence.sheet or PORTRAIT).room_width - title_width) / (1 + per_table)
    sketch_width = min(WIDTH, column_width - _SKETCH_GAP)

    label = chosen.design.label
    chosen_title = msg("{label} (recommended)", label=label) if evidence.is_recommended and chosen.design.vms else label
    relative = msg("Costs are relative to {label}.", label=label) if evidence.today is None else None
    note = sentences(relative, options_caveats(evidence, [chosen, *others]))

    for start in range(0, len(others), per_table):
        beside = others[start : start + per_table]
        variants = today_first([chosen, *beside])
        alike_title = ALIKE_TITLE if len(beside) == len(others) else ALIKE_IN_THESE_TITLE
        chosen_place = next(place for place, variant in enumerate(variants) if variant is chosen)
        rows = _rows(option_rows(evidence, variants), chosen_place, alike_title)

        titles = [chosen_title if variant is chosen else variant.design.label for variant in variants]
        name = f"comparison-with-{beside[0].design.id}" if start else "comparison"
        yield Table(
            msg("The variants compared, continued") if start else msg("The variants compared"),
            (Column("", share=0.5, least=title_width), *map(Column, titles)),
            rows,
            "" if start else note,
            whole=True,
            name=name,
            has_marks=True,
            pictures=tuple(
                variant_sketch(variant.design, evidence.chosen.lettering, sketch_width) for variant in variants
            ),
        )


def _rows(options: Sequence[OptionRow], chosen_place: int, alike_title: Message) -> tuple[Row, ...]:
    """Tint the chosen variant's cells. The shared rows end the table under a subheading, each with one wide cell."""
    differing: list[Row] = []
    shared: list[Row] = []
    for option in options:
        title, cells = Cell(option.title, strong=True), list(option.cells)
        if option.is_shared:
            shared.append((title, *cells))
        else:
            cells[chosen_place] = replace(cells[chosen_place], highlighted=True)
            differing.append((title, *cells))
    return (*differing, GroupRow(alike_title), *shared) if shared else tuple(differing)


def _descriptions(evidence: Evidence) -> Iterator[Paragraph]:
    """Yield the architect's line on each variant, or else a sentence on what it is."""
    for variant in chosen_first(evidence):
        design = variant.design
        if description := _description(evidence, design) or _generated_description(evidence, design):
            yield Paragraph(description, label=with_full_stop(design.label), name=f"description-{design.id}")


def _costs(evidence: Evidence) -> Iterator[Block]:
    """Yield the chart, after a paragraph that also names the close rivals which are no variants."""
    chart = cost_chart(evidence)
    texts = [msg("The bars show where the money goes in each variant.")] if chart else []
    for rival in evaluated_alternatives(evidence):
        is_close = rival.extra_percent is not None and rival.extra_percent < _CLOSE_PERCENT
        if not rival.design_id and is_close and rival.rejection in BY_COST:
            texts.append(msg("We also evaluated {rival}.", rival=with_drawback(rival)))
    if len(texts) > len(chart):
        texts.append(
            msg("A difference this small is within the error of our estimates, so it is worth a quotation too.")
        )
    if texts:
        yield Paragraph(sentences(*texts), name="costs")
    yield from chart


def _description(evidence: Evidence, design: Design) -> str:
    """A description that all variants share, or an import's count of what it read, says nothing about this one."""
    is_shared = all(other.design.description == design.description for other in evidence.designs)
    return "" if is_shared else printed_description(design)


def _generated_description(evidence: Evidence, design: Design) -> Message | None:
    """Say what the variant is. One that changes Today is described by the first steps of its plan."""
    if design.is_today:
        return sentences(msg("This is the cluster as it runs today."), option_text(design))
    if not design.changes_today or evidence.today is None:
        return option_text(design)

    steps = plan_of(design, evidence.today.design).steps
    titles = list(dict.fromkeys(step.title for step in steps if step.work not in {Work.ORDER, Work.PROOF}))
    if not titles:
        return msg("The cluster stays as it is.")
    named, further = titles[:_MOST_NAMED_CHANGES], len(titles) - _MOST_NAMED_CHANGES
    return sentences(
        msg("This option improves the existing cluster as follows."),
        *map(with_full_stop, named),
        msg_n("It makes {n} more change.", "It makes {n} more changes.", further) if further > 0 else None,
    )
