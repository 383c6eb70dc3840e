"""The assumptions chapter: every assumed duration and setting, with its value and evidence grade."""

from collections.abc import Iterator

from designer.analysis.caveats import caveats
from designer.base.texts import Message, msg, msg_n
from designer.base.units import exact_duration_text, percent_text, seconds_text
from designer.infrastructure.storage.racks import crosses_subnets
from designer.infrastructure.storage.selection import mirrored_volumes, protected_volumes
from designer.model.defaults.heartbeat import is_published_default
from designer.model.design import Design
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.policy import MigrationSettings, MigrationTransport, ResiliencySettings
from designer.model.products import products_of
from designer.model.reference.limits import Standing
from designer.model.write_load import USUAL_CHANGE_PERCENT, change_text, write_load
from designer.report.by_kind import texts_for
from designer.report.clusters import real_clusters
from designer.report.content import Align, Block, Bullets, Cell, Column, GroupRow, Paragraph, Row, Section, Table
from designer.report.evidence import AnalysedDesign
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.inventory.replication import change_rate_text
from designer.resilience.cluster.isolation import isolation_us, supports_resiliency
from designer.resilience.failover.pausing import pause_us
from designer.resilience.network.migration_options import SMB_CONNECTIONS, saving_percent, transport_of

_ESTIMATED, _DOCUMENTED, _MEASURED = "J", "V", "F"
_MIGRATION_TIMINGS: dict[str, Message] = {
    "pre_check_ms": msg("Live migration pre-check"),
    "setup_ms": msg("Live migration setup"),
    "final_state_ms": msg("Transfer of the final pages and CPU state"),
    "disk_off_ms": msg("Disk goes offline"),
    "role_change_ms": msg("R1/R2 swap"),
    "role_change_per_device_ms": msg("R1/R2 swap, per additional device"),
    "disk_on_ms": msg("Disk comes online at the other site"),
    "lateral_disk_ms": msg("Disk moves to another server within a site"),
    "resume_ms": msg("Guest resumes"),
    "clean_up_ms": msg("Cleanup at the source"),
}
_FAILURE_TIMINGS: dict[str, Message] = {
    "regroup_ms": msg("Cluster regroup"),
    "arbitration_ms": msg("Witness arbitration"),
    "disk_io_timeout_ms": msg("Disk timeout before a storage failure is detected"),
    "local_restart_ms": msg("Failed restart on the same server"),
    "lateral_try_ms": msg("Failed attempt on another server at the same site"),
    "takeover_link_up_ms": msg("Storage failover while replication works"),
    "takeover_link_down_ms": msg("Storage failover while replication is down"),
    "disk_online_ms": msg("Disk comes online after a failure"),
    "config_online_ms": msg("VM configuration comes online"),
    "vm_boot_ms": msg("VM boot"),
    "storage_per_group_ms": msg("Storage operations per additional group"),
    "manual_decision_ms": msg("Administrator decides and forces quorum"),
    "manual_storage_ms": msg("Administrator checks the storage replica and makes it writable"),
}


def assumptions_section(studied: AnalysedDesign) -> Section:
    design = studied.design
    is_clustered = bool(real_clusters(design))
    moves = (GroupRow(msg("Migrations")), *_timing_rows(design, _MIGRATION_TIMINGS), *_migration_rows(design))
    rows: list[Row] = [
        *(moves if is_clustered else ()),
        GroupRow(msg("Failures")),
        *_timing_rows(design, _FAILURE_TIMINGS),
        *((*_cluster_rows(design), *_resiliency_rows(design)) if is_clustered else ()),
        *((title, value, _ESTIMATED) for title, value in writer_of(design).assumptions(design)),
        *(((msg("Change rate"), change_rate_text(design), _ESTIMATED),) if design.replica else ()),
        *_product_rows(design),
        *_pool_rows(design),
        *_writes_rows(design),
    ]
    intro = Paragraph(
        msg(
            "The calculated times depend on the assumptions below. Grades: F, measured in the field; V, documented by "
            "the vendor; J, engineering judgement. Values graded J are to be confirmed by the acceptance tests."
        ),
        name="introduction",
    )
    columns = (
        Column(msg("Assumption"), share=4),
        Column(msg("Value"), Align.RIGHT, share=2),
        Column(msg("Grade"), Align.CENTRE),
    )
    return Section(
        msg("Modelling assumptions"),
        (intro, Table(msg("Assumed durations and settings"), columns, tuple(rows), name="values"), *_limits(design)),
    )


def _limits(design: Design) -> tuple[Block, ...]:
    texts = tuple(caveat.text for caveat in caveats(design))
    if not texts:
        return ()
    return (Section(msg("Further limits of the figures"), (Bullets(texts, name="caveats"),), name="limits"),)


def timing_titles(design: Design) -> dict[str, Message]:
    """Return the titles of the timings that the design uses, by their field names."""
    titles = writer_of(design).timings(design, _MIGRATION_TIMINGS | _FAILURE_TIMINGS)
    return {name: title for name, title in titles.items() if name != "arbitration_ms" or design.witness is not None}


def _timing_rows(design: Design, names: dict[str, Message]) -> list[Row]:
    return [
        (title, exact_duration_text(getattr(design.cluster.timings, name) * 1000), _ESTIMATED)
        for name, title in timing_titles(design).items()
        if name in names
    ]


def _migration_rows(design: Design) -> Iterator[Row]:
    migration = design.cluster.migration
    efficiency = percent_text(migration.efficiency_percent)
    yield msg("Usable share of the migration bandwidth"), efficiency, _grade(migration, "efficiency_percent", _MEASURED)
    yield msg("Dirty-page model"), phrase_of_choice(migration.law), _grade(migration, "law", _MEASURED)
    target = exact_duration_text(migration.downtime_target_ms * 1000)
    yield msg("Remaining transfer time at which pre-copy stops"), target, _ESTIMATED
    yield from _transport_rows(design)


def _grade(settings: MigrationSettings | ResiliencySettings, name: str, of_default: str) -> str:
    """A source vouches for the default only; any other value is the architect's judgement."""
    return of_default if getattr(settings, name) == getattr(type(settings)(), name) else _ESTIMATED


def _transport_rows(design: Design) -> list[Row]:
    transport = transport_of(design)
    if transport is MigrationTransport.TCP:
        return []
    saving = percent_text(saving_percent(design))
    if transport is MigrationTransport.COMPRESSION:
        return [(msg("Memory copy time saved by compression; the blackout is not shortened"), saving, _ESTIMATED)]
    return [
        (msg("Memory copy time saved by SMB; the blackout is not shortened"), saving, _ESTIMATED),
        (msg("TCP connections of SMB Multichannel, with RSS-capable adapters"), str(SMB_CONNECTIONS), _ESTIMATED),
    ]


def _cluster_rows(design: Design) -> Iterator[Row]:
    heartbeat = design.cluster.heartbeat
    same = _heartbeat_text(heartbeat.same_subnet_threshold, heartbeat.same_subnet_delay_ms)
    grade = _DOCUMENTED if is_published_default(design, "same_subnet_threshold") else _ESTIMATED
    yield msg("Heartbeat threshold and interval, same subnet"), same, grade
    if crosses_subnets(design):
        across = _heartbeat_text(heartbeat.cross_subnet_threshold, heartbeat.cross_subnet_delay_ms)
        grade = _DOCUMENTED if is_published_default(design, "cross_subnet_threshold") else _ESTIMATED
        yield msg("Heartbeat threshold and interval, across subnets"), across, grade
    yield msg("Concurrent VM starts per server"), Cell(str(design.cluster.timings.parallel_starts)), _ESTIMATED


def _resiliency_rows(design: Design) -> Iterator[Row]:
    """The VM resiliency timeouts of Windows Server 2016 and later, where they apply."""
    resiliency = design.cluster.resiliency
    if supports_resiliency(design):
        title = msg("Wait for an unresponsive server (ResiliencyDefaultPeriod), included in the RTO")
        yield title, seconds_text(isolation_us(design) / 1_000_000, 0), _grade(resiliency, "period_s", _DOCUMENTED)
    if limit_us := max((pause_us(design, vm) for vm in design.vms), default=0):
        grade = _grade(resiliency, "storage_timeout_s", _DOCUMENTED)
        yield msg("Longest pause of a VM whose CSV does not respond"), exact_duration_text(limit_us), grade
        if protected_volumes(design):
            title = msg("Paused VM after a manual, asynchronous or lossy storage failover")
            yield title, msg("restarts"), _ESTIMATED


def _product_rows(design: Design) -> list[Row]:
    """The products' own assumptions, and the reachability of a mediator that has no place in the design."""
    rows: list[Row] = [
        (title, value, _DOCUMENTED if standing is Standing.PUBLISHED else _ESTIMATED)
        for product in products_of(design)
        for title, value, standing in texts_for(product).assumptions(design, product)
    ]
    if mirrored_volumes(design) and design.mediator is None and design.cluster.metro_witness:
        rows.append((msg("Mediator"), msg("reachable from both sites after any failure"), _ESTIMATED))
    return rows


def _pool_rows(design: Design) -> list[Row]:
    return [
        (msg("Repair rate of the pool"), msg("{value}\u00a0MiB/s", value=rate), _ESTIMATED)
        for rate in dict.fromkeys(pool.repair_mib_s for pool in design.pools)
    ]


def assumed_writes(design: Design) -> tuple[str, ...]:
    """Return the names of replicated LUNs whose write throughput is assumed, wholly or in part."""
    load = write_load(design)
    return tuple(lun.name for lun in design.luns if lun.r2 is not None and load.of_luns((lun,)).is_assumed)


def _writes_rows(design: Design) -> list[Row]:
    names = assumed_writes(design)
    if not names:
        return []
    what = msg_n(
        "Write throughput of {n} LUN (to be confirmed)", "Write throughput of {n} LUNs (to be confirmed)", len(names)
    )
    return [(what, change_text(USUAL_CHANGE_PERCENT), _ESTIMATED)]


def _heartbeat_text(threshold: int, delay_ms: int) -> Message:
    return msg("{n} × {delay}", n=threshold, delay=exact_duration_text(delay_ms * 1000))
