"""The scope and current state chapters."""

from collections.abc import Callable
from copy import replace
from operator import attrgetter

from designer.base.texts import Message, as_message, msg, msg_n, sentences
from designer.base.units import gib_text, memory_text
from designer.model.design import Design
from designer.model.project_data.estate import ClusterSummary, EstateSummary, LeftOutReason
from designer.report.chapter import Chapter
from designer.report.column_table import TableBuilder
from designer.report.content import Align, Block, Cell, Column, Paragraph, Row, Section, Table, Text
from designer.report.evidence import Evidence
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.versions.history import earlier_versions, subject_of
from designer.report.versions.removed_vms import removed_vm_names

_MOST_SYSTEMS = 8


def scope_chapter(evidence: Evidence) -> Section | None:
    """The architect's own scope replaces the general one."""
    is_written = evidence.project.document.text_of(Chapter.SCOPE).markdown.strip()
    return None if is_written else scope_section(evidence.chosen.design)


def scope_section(design: Design) -> Section | None:
    """What the design covers; None if it has no nodes."""
    if not design.nodes:
        return None
    covered = writer_of(design).phrases(design).scope
    return Section(msg("Scope"), (Paragraph(covered, name="covered"),))


def current_state_section(estate: EstateSummary | None, removed: Message | None = None) -> Section | None:
    """The imported inventory; None without one. ``removed`` names the VMs that have left the scope since."""
    if estate is None or not estate.clusters:
        return None
    blocks: list[Block] = [Paragraph(_totals(estate), name="totals")]
    if any(cluster.name for cluster in estate.clusters):
        blocks.append(replace(_clusters(estate), sentence=_cluster_text(estate.clusters[0])))
    if any(system.name for system in estate.systems):
        blocks.append(_systems(estate))
    if any(entry.vms for entry in estate.left_out):
        blocks.append(_left_out(estate))
    if removed:
        blocks.append(Paragraph(removed, name="removed-vms"))
    return Section(msg("Current state"), tuple(blocks))


def removed_since_issue(evidence: Evidence) -> Message | None:
    """Name the VMs that an earlier issued version covered, apart from those that the chapter Changes names."""
    earlier, design = earlier_versions(subject_of(evidence)), evidence.chosen.design
    issued = [version for version in earlier if version.issued]
    names = removed_vm_names(issued, design) - removed_vm_names(earlier[-1:], design)
    if not names:
        return None
    return msg_n(
        "An earlier version also covered {n} VM that this design does not: {names}.",
        "An earlier version also covered {n} VMs that this design does not: {names}.",
        len(names),
        names=tuple(sorted(names)),
    )


def _totals(estate: EstateSummary) -> Message:
    disks_gib = sum(cluster.disk_gib for cluster in estate.clusters)
    memory = memory_text(estate.memory_mib)
    totals = msg_n(
        "Today {n} VM runs, with {vcpus} vCPUs and {memory} of memory.",
        "Today {n} VMs run, with {vcpus} vCPUs and {memory} of memory.",
        estate.running,
        vcpus=estate.vcpus,
        memory=memory,
    )
    if disks_gib:
        totals = msg_n(
            "Today {n} VM runs, with {vcpus} vCPUs, {memory} of memory and {disks} of disks.",
            "Today {n} VMs run, with {vcpus} vCPUs, {memory} of memory and {disks} of disks.",
            estate.running,
            vcpus=estate.vcpus,
            memory=memory,
            disks=gib_text(disks_gib),
        )
    parts = [totals]
    if estate.suspended:
        parts.append(msg_n("{n} further VM is suspended.", "{n} further VMs are suspended.", estate.suspended))
    if estate.made:
        parts.append(msg("These figures come from an inventory dated {date}.", date=estate.made))
    else:
        parts.append(msg("These figures come from an inventory."))
    return sentences(*parts, _missing_sizes(estate, with_disks=bool(disks_gib)))


def _missing_sizes(estate: EstateSummary, *, with_disks: bool) -> Message | None:
    """Say that the totals are too low, because the inventory lacks a size of some running VMs."""
    count = 0
    for vm in estate.last_import.vms if estate.last_import else ():
        lacks_disk = with_disks and vm.disk_mib is None
        if not vm.is_powered_off and (not vm.vcpus or not vm.memory_mib or lacks_disk):
            count += 1
    if not count:
        return None
    return msg_n(
        "The totals leave out a size of {n} VM, which the inventory does not give.",
        "The totals leave out sizes of {n} VMs, which the inventory does not give.",
        count,
    )


def _clusters(estate: EstateSummary) -> Table:
    """A figure that the inventory gives for no cluster gets no column."""
    table = TableBuilder(estate.clusters)
    table.add(msg("Cluster"), lambda cluster: Cell(cluster.name or msg("No cluster given"), strong=True), share=3)

    def add_figure(title: Message, figure_of: Callable[[ClusterSummary], int], text_of: Callable[[int], Text]) -> None:
        if any(map(figure_of, estate.clusters)):
            table.add(title, lambda cluster: text_of(figure_of(cluster)) if figure_of(cluster) else "–", Align.RIGHT)

    add_figure(msg("Hosts"), attrgetter("hosts"), as_message)
    add_figure(msg("Running VMs"), attrgetter("running"), as_message)
    add_figure(msg("Powered off"), attrgetter("powered_off"), as_message)
    add_figure(msg("vCPUs"), attrgetter("vcpus"), as_message)
    add_figure(msg("Memory"), attrgetter("memory_mib"), memory_text)
    add_figure(msg("Disks"), attrgetter("disk_gib"), gib_text)
    return table.build(msg("Existing clusters, with the sizes of their running VMs"), name="clusters")


def _cluster_text(cluster: ClusterSummary) -> Message:
    """Say what the totals do not, where the inventory has only this cluster."""
    where = msg("They run in the cluster {name}.", name=cluster.name)
    hosts = msg_n("It has {n} host.", "It has {n} hosts.", cluster.hosts)
    off = msg_n("{n} further VM is powered off.", "{n} further VMs are powered off.", cluster.powered_off)
    return sentences(where, hosts if cluster.hosts else None, off if cluster.powered_off else None)


def _systems(estate: EstateSummary) -> Table:
    known = [system for system in estate.systems if system.name][:_MOST_SYSTEMS]
    rows: list[Row] = [(system.name, as_message(system.count)) for system in known]
    total = sum(system.count for system in estate.systems)
    if rest := total - sum(system.count for system in known):
        rows.append((msg("Other or unknown"), as_message(rest)))
    counted = msg("All VMs") if total > estate.running else msg("Running VMs")
    columns = (Column(msg("Guest OS"), share=4), Column(counted, Align.RIGHT))
    table = Table(msg("Guest operating systems"), columns, tuple(rows), name="guest-systems")
    return replace(table, sentence=msg("The guest operating system is {name}.", name=known[0].name))


def _left_out(estate: EstateSummary) -> Table:
    why = {
        LeftOutReason.POWERED_OFF: msg("Powered off in the inventory"),
        LeftOutReason.APPLIANCE: msg("VMware's own appliances, such as vCenter"),
        LeftOutReason.NOT_CHOSEN: msg("Not selected for the new cluster"),
        LeftOutReason.HOST_SKIPPED: msg("On hosts that are not part of the design"),
        LeftOutReason.LIMIT: msg("Beyond the import limit"),
        LeftOutReason.OUT_OF_SCOPE: msg("Servers out of scope, which are not counted above"),
        LeftOutReason.UNREAD: msg("Templates, placeholders and incomplete records"),
    }
    rows = tuple((why[entry.reason], as_message(entry.vms)) for entry in estate.left_out if entry.vms)
    columns = (Column(msg("Reason"), share=4), Column(msg("Count"), Align.RIGHT))
    return Table(msg("What the design does not include"), columns, rows, name="not-included")
