"""The chapters that the high-level design has in a short form of its own."""

from collections.abc import Callable

from designer.drawing.views.annotations import is_annotated
from designer.model.view import View
from designer.report.chapter import Chapter
from designer.report.content import Block
from designer.report.evidence import Evidence
from designer.report.sections.hld.architecture import architecture_section
from designer.report.sections.hld.assumptions import assumptions_section
from designer.report.sections.hld.cost_chart import cost_chart
from designer.report.sections.hld.decisions_table import decisions_section
from designer.report.sections.hld.networks import short_networks_section
from designer.report.sections.hld.options import options_chapter
from designer.report.sections.hld.purchase import purchase_section
from designer.report.sections.hld.servers import servers_section
from designer.report.sections.hld.storage import storage_section
from designer.report.sections.story.price import chosen_cost
from designer.report.sections.views import view_figures


def architecture_chapter(evidence: Evidence, *, with_own_decisions: bool = True) -> Block:
    diagram = view_figures(evidence, View.OVERVIEW)
    decisions = decisions_section(evidence, with_own=with_own_decisions)
    return architecture_section(evidence.chosen, diagram, decisions, with_description=not evidence.is_comparison)


def storage_chapter(evidence: Evidence) -> Block | None:
    return storage_section(evidence.chosen.assessment, _annotated_view(evidence, View.STORAGE))


def _annotated_view(evidence: Evidence, view: View) -> tuple[Block, ...]:
    """The ports and single volumes are for the low-level design, unless the architect has drawn in their view."""
    return view_figures(evidence, view) if is_annotated(evidence.chosen.design, view) else ()


def purchase_chapter(evidence: Evidence) -> Block | None:
    chart = () if evidence.is_comparison else cost_chart(evidence)
    return purchase_section(evidence.chosen.assessment, chart, chosen_cost(evidence))


def networks_chapter(evidence: Evidence) -> Block | None:
    return short_networks_section(evidence.chosen.assessment, _annotated_view(evidence, View.NETWORK))


HLD_WRITERS: dict[Chapter, Callable[[Evidence], Block | None]] = {
    Chapter.VARIANTS: options_chapter,
    Chapter.CAPACITY: lambda evidence: servers_section(evidence.chosen.assessment),
    Chapter.STORAGE: storage_chapter,
    Chapter.NETWORKS: networks_chapter,
    Chapter.MATERIALS: purchase_chapter,
    Chapter.ASSUMPTIONS: lambda evidence: assumptions_section(evidence.chosen.assessment),
}
