"""The assumptions on which the printed figures rest, and the limits of the model."""

from collections.abc import Iterator

from designer.analysis.availability.logic.assumptions import assumptions_of
from designer.analysis.availability.texts import hours_text
from designer.analysis.caveats import Caveat, Result, caveats
from designer.analysis.lookups import swaps_roles
from designer.assessment.assess import Assessment
from designer.assets.reliability import reliability
from designer.base.texts import Decimal, Message, msg
from designer.base.units import US_PER_MS, exact_duration_text, memory_text
from designer.infrastructure.storage.racks import SiteText
from designer.model.design import Design
from designer.model.products import products_of
from designer.model.project_data.reliability import PartKind
from designer.model.reference.limits import Standing
from designer.model.write_load import throughput_text
from designer.report.by_kind import texts_for
from designer.report.chapter import HLD_TITLES, Chapter
from designer.report.clusters import real_clusters
from designer.report.content import Align, Bullets, Column, Paragraph, Section, Table
from designer.report.sections.assumptions import timing_titles
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.hld.conclusions.assumptions import assumptions_conclusion
from designer.report.sections.topics import Topic

_TIMINGS = ("vm_boot_ms", "takeover_link_down_ms", "role_change_ms", "manual_decision_ms", "manual_storage_ms")


def assumptions_section(assessment: Assessment) -> Section | None:
    """Return None if the design has no VMs, and so no figures."""
    design = assessment.design
    if not design.vms:
        return None
    writer = writer_of(design)
    rows = (*_times(assessment), *writer.assumptions(design), *_pool_reserve(design))
    if design.cluster.targets.availability_percent is not None:
        rows += tuple(_reliability(assessment))
    columns = (Column(msg("Assumption"), share=3), Column(msg("Value"), Align.RIGHT, share=2))
    return Section(
        HLD_TITLES[Chapter.ASSUMPTIONS],
        (
            Paragraph(assumptions_conclusion(assessment), name="conclusion"),
            Table(msg("The values on which the figures mainly rest"), columns, rows, name="values"),
            Bullets(tuple(caveat.text for caveat in caveats(design) if _is_relevant(design, caveat)), name="limits"),
        ),
    )


def _is_relevant(design: Design, caveat: Caveat) -> bool:
    unprinted = set(writer_of(design).unprinted_results)
    if design.cluster.targets.availability_percent is None:
        unprinted.add(Result.AVAILABILITY)
    return not unprinted.issuperset(caveat.affects)


def _pool_reserve(design: Design) -> Iterator[Topic]:
    if mib := max((node.pool_reserve_mib for node in design.nodes if node.reserve_mib is None), default=0):
        yield msg("Host reserve for Storage Spaces Direct"), memory_text(mib)


def _times(assessment: Assessment) -> Iterator[Topic]:
    design = assessment.design
    timings, titles = design.cluster.timings, timing_titles(design)
    yield msg("Concurrent VM starts per node"), str(timings.parallel_starts)
    for name in _TIMINGS:
        if name in titles and (name != "role_change_ms" or swaps_roles(design)):
            yield titles[name], exact_duration_text(getattr(timings, name) * US_PER_MS)
    if (switch := assessment.site_switch) is not None and switch.is_live:
        fastest = max(vm.dirty_mib_s for vm in design.vms)
        yield msg("Memory that a VM changes during live migration, at most"), throughput_text(fastest)
    for product in products_of(design):
        for title, value, standing in texts_for(product).assumptions(design, product):
            if standing is not Standing.PUBLISHED:
                yield title, value


def _reliability(assessment: Assessment) -> Iterator[Topic]:
    design, known = assessment.design, reliability(assessment.reliability)
    assumed = assumptions_of(known)
    if real_clusters(design):
        yield msg("Automatic failovers that succeed"), msg("{value}\u00a0%", value=_short(100 * assumed.coverage))
    yield msg("Patching, per node and month"), msg("{value}\u00a0h", value=_short(assumed.window_h))
    titles: dict[PartKind, Message] = {
        PartKind.SERVER: msg("Server hardware"),
        PartKind.SYSTEM: msg("Host operating system"),
        PartKind.SITE: SiteText(msg("Site"), msg("Rack")).in_document(design),
    }
    for kind, title in titles.items():
        figures = known.of(kind)
        yield (
            msg("{title}: {value}", title=title, value="MTBF / MTTR"),
            msg("{mtbf} / {mttr}", mtbf=hours_text(figures.mttf_h.base), mttr=hours_text(figures.mttr_h.base)),
        )


def _short(value: float) -> Decimal:
    return Decimal(value, 2, keep_zeros=False)
