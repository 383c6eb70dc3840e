"""The assumed values on which the printed figures rest, and the main limits of the estimates."""

from collections.abc import Iterator

from designer.analysis.availability.logic.assumptions import assumptions_of
from designer.analysis.availability.texts import hours_text
from designer.analysis.caveats import caveats
from designer.analysis.lookups import swaps_roles
from designer.analysis.rules.resiliency import assumes_default_period
from designer.assessment.assess import Assessment
from designer.assets.reliability import reliability
from designer.base.texts import Decimal, Message, msg, with_label
from designer.base.units import US_PER_MS, exact_duration_text, memory_text, percent_text
from designer.editing.requirements.table import DATA_REDUCTION
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.storage.racks import SiteText
from designer.infrastructure.two_clusters.sizing import PEAK_FACTOR
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.products import products_of
from designer.model.project_data.reliability import PartKind
from designer.model.reference.limits import Standing
from designer.model.write_load import BURST_FACTOR, USUAL_CHANGE_PERCENT, change_text, throughput_text, write_load
from designer.report.by_kind import texts_for
from designer.report.chapter import HLD_TITLES, Chapter
from designer.report.clusters import real_clusters
from designer.report.content import Align, Bullets, Column, Paragraph, Section, Table
from designer.report.sections.assumptions import timing_titles
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.topics import Topic
from designer.report.stated_facts import DEFAULT_ORIGIN, stated_facts
from designer.resilience.cluster.isolation import isolation_us
from designer.resilience.network.migration_options import saving_percent, transport_of

_TIMINGS = ("vm_boot_ms", "takeover_link_down_ms", "role_change_ms", "manual_decision_ms", "manual_storage_ms")
_MOST_LIMITS = 3
_FOUR_COPIES = msg("The protection that four copies give follows Microsoft's description; test it before production.")
_LIMITS = {
    "vm-limits": msg("Some VMs need changes before they can run. The figures assume that these are made."),
    "dns-update": msg("After a failover, add the time to change the VMs' addresses and to update DNS."),
    "other-replication": msg("The failover times of the replication product are estimates, not its vendor's figures."),
    "replica-times": msg(
        "VMs fail over one after another. Each VM replicates on its own, so their replicas may be from "
        "different moments."
    ),
    "replica-partition": msg(
        "Microsoft states that synchronous replication loses no data. To be safe, we assume that the last few seconds "
        "of writes can be lost if all links between the sites fail at once. Test this case before going live."
    ),
    "pool-four-copies": _FOUR_COPIES,
    "pool-nested-mirror": _FOUR_COPIES,
    "shared-storage": msg("A failover can take shared storage away from VMs that still run at the other site."),
    "metro-isolated-array": msg(
        "We cautiously assume that an array stops if it loses both the other array and the mediator."
    ),
    "services": msg("The time that a service needs to switch to its other VM is an estimate."),
}
"""The caveats that a client must know, by their ids, the most important first. The low-level design can have all."""


def assumptions_section(assessment: Assessment) -> Section | None:
    """Return None if the design has no VMs, and so no figures."""
    design = assessment.design
    if not design.vms:
        return None
    rows = (*_sizing(design), *_times(assessment), *writer_of(design).assumptions(design), *_backup(design))
    if design.cluster.targets.availability_percent is not None:
        rows += tuple(_reliability(assessment))
    columns = (Column(msg("Assumption"), share=3), Column(msg("Value"), Align.RIGHT, share=2))
    opening = msg(
        "The figures in this document are estimates, not measurements. They rest on the following assumptions."
    )
    conclusion = Paragraph(opening, name="conclusion")
    values = Table(msg("Assumed values"), columns, rows, name="values")
    limits = Bullets(_limits(design), name="limits")
    return Section(HLD_TITLES[Chapter.ASSUMPTIONS], (conclusion, values, limits))


def _limits(design: Design) -> tuple[Message, ...]:
    applying = {caveat.id: caveat.text for caveat in caveats(design)}
    end_of_times = next(text for caveat_id, text in applying.items() if caveat_id.startswith("application-start"))
    others = [text for caveat_id, text in _LIMITS.items() if caveat_id in applying]
    if design.planned_growth_percent:
        others.insert(0, _load_text(design))
    if design.is_in_service:
        others.insert(0, msg("Where adapters, cabling or settings were not recorded, we assume the usual ones."))
    return (end_of_times, *others)[:_MOST_LIMITS]


def _load_text(design: Design) -> Message:
    """Say which figures are for today's load, and which include the planned growth."""
    plan = backup_plan(design)
    if plan is None or not plan.load.growth_percent:
        return msg("Recovery times, and the number of VMs that stay off, are calculated for today's load.")
    return msg(
        "Failover times, and the number of VMs that stay off, are calculated for today's load. Backup and "
        "restore times include {growth} growth.",
        growth=percent_text(plan.load.growth_percent),
    )


def _sizing(design: Design) -> Iterator[Topic]:
    """Yield the defaults that stand in for facts which the client has not stated."""
    for title, value, origin in stated_facts(design):
        if origin == DEFAULT_ORIGIN:
            yield title, value
    if design.arrays and (ratio := design.cluster.requirements.data_reduction) > 1:
        yield DATA_REDUCTION.title, DATA_REDUCTION.text(ratio)
    if _assumes_change_rate(design):
        yield msg("Amount of data that changes"), change_text(USUAL_CHANGE_PERCENT)
        factor = BURST_FACTOR if design.replica is None else PEAK_FACTOR
        title = msg("Peak writes") if design.replica is None else msg("Writes in the busiest hour")
        yield title, msg("up to {factor} × the average", factor=_short(factor))
    if mib := max((node.pool_reserve_mib for node in design.nodes if node.reserve_mib is None), default=0):
        yield msg("Memory reserved for Storage Spaces Direct, per server"), memory_text(mib)


def _assumes_change_rate(design: Design) -> bool:
    return write_load(design).whole.is_assumed and not design.is_single_site


def _backup(design: Design) -> Iterator[Topic]:
    plan = backup_plan(design)
    if plan is None:
        return
    policy = plan.policy
    change_percent = 100 * plan.load.change_share
    is_listed = _assumes_change_rate(design) and round(change_percent, 1) == USUAL_CHANGE_PERCENT
    if not is_listed:
        yield msg("Data that changes between two backups"), percent_text(change_percent, 1)
    yield msg("Data reduction in the backups"), msg("{value}:1", value=_short(policy.reduction))
    if any(vm.used_disk_gib is None for vm in design.vms):
        yield msg("Share of a VM's disks in use, if no figure was given"), percent_text(policy.used_percent)


def _times(assessment: Assessment) -> Iterator[Topic]:
    design = assessment.design
    timings, titles = design.cluster.timings, timing_titles(design)
    yield msg("Concurrent VM starts per server"), str(timings.parallel_starts)
    if assumes_default_period(design):
        yield msg("Resiliency period (Windows' default)"), exact_duration_text(isolation_us(design))
    for name in _TIMINGS:
        if name in titles and (name != "role_change_ms" or swaps_roles(design)):
            yield titles[name], exact_duration_text(getattr(timings, name) * US_PER_MS)
    if (switch := assessment.site_switch) is not None and switch.is_live:
        fastest = max(vm.dirty_mib_s for vm in design.vms)
        yield msg("Memory change rate per VM, at most"), throughput_text(fastest)
        if percent := saving_percent(design):
            transport = name_of_choice(transport_of(design))
            yield (
                msg("Time saved in live migration by the {transport} option", transport=transport),
                percent_text(percent),
            )
    for product in products_of(design):
        for title, value, standing in texts_for(product).assumptions(design, product):
            if standing is not Standing.PUBLISHED:
                yield title, value


def _reliability(assessment: Assessment) -> Iterator[Topic]:
    design, known = assessment.design, reliability(assessment.reliability)
    assumed = assumptions_of(known)
    if real_clusters(design):
        yield msg("Automatic failovers that succeed"), msg("{value}\u00a0%", value=_short(100 * assumed.coverage))
    yield msg("Patching, per server and month"), msg("{value}\u00a0h", value=_short(assumed.window_h))
    titles: dict[PartKind, Message] = {
        PartKind.SERVER: msg("Server hardware"),
        PartKind.SYSTEM: msg("Host operating system"),
        PartKind.SITE: SiteText(msg("Site"), msg("Rack")).in_document(design),
    }
    for kind, title in titles.items():
        figures = known.of(kind)
        yield (
            with_label(title, "MTBF / MTTR"),
            msg("{mtbf} / {mttr}", mtbf=hours_text(figures.mttf_h.base), mttr=hours_text(figures.mttr_h.base)),
        )


def _short(value: float) -> Decimal:
    return Decimal(value, 2, keep_zeros=False)
