"""Replication between two clusters in the storage chapter: its settings, and the link that it needs."""

from collections.abc import Callable, Iterable, Iterator

from designer.assessment.sizing_table import SizingRow, replica_sizes
from designer.assessment.takeover_texts import services_text
from designer.base.texts import Decimal, Message, msg, msg_n, sentences, with_commas
from designer.base.units import US_PER_S, exact_duration_text, rate_text
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.links import site_links
from designer.infrastructure.two_clusters.sizing import (
    GB_PER_GIB,
    production_vms,
    replica_load,
    replica_writes,
    vms_by_history,
    vms_by_interval,
)
from designer.model.design import Design
from designer.model.services import partnered_ids
from designer.model.tiers import is_from_backup
from designer.model.write_load import change_text
from designer.report.content import Column, Table, Text
from designer.report.row_grouping import rows_of_equals
from designer.report.sections.inventory.sizing import sizing_table
from designer.report.sections.topics import Topic, topics_table
from designer.resilience.evaluation.name_lists import named


def replication_table(design: Design, history: Message, own: Iterable[Topic]) -> Table:
    """Return the settings, with the product's ``own``."""
    topics = _topics(design, history, own)
    return topics_table(
        msg("Replication"), msg("Design"), topics, caption=msg("How the VMs are replicated"), name="replication"
    )


def unreplicated_table(design: Design) -> Table:
    replicated = {vm.id for vm in clusters_of(design).replicated}
    partnered = partnered_ids(design)
    bare: dict[tuple[Text, ...], list[str]] = {}
    for vm in production_vms(design):
        if vm.id not in replicated:
            reason = msg("restored from backup") if is_from_backup(design, vm) else msg("switched off in the design")
            if vm.id in partnered:
                reason = msg("its service runs at both sites")
            bare.setdefault((reason if vm.is_vm else msg("not a VM"),), []).append(vm.name)
    return Table(
        msg("Without a replica"),
        (Column(msg("Name"), share=3), Column(msg("Reason"))),
        rows_of_equals(bare),
        name="without-replica",
    )


def history_text(design: Design, kept: Callable[[int], Message]) -> Message:
    """``kept`` words a history of so many hours."""
    counts = vms_by_history(design)
    if len(counts) > 1:
        return sentences(
            *(_for_vms(n, kept(hours) if hours else msg("latest point only")) for hours, n in counts.items())
        )
    if hours := max(counts):
        return kept(hours)
    return msg(
        "Only the latest recovery point is kept. If data in a VM is corrupted, the next replication corrupts the "
        "replica too."
    )


def change_rate_text(design: Design) -> Message:
    """State the average with its origin and, unless the origin does, as a share of the disks."""
    writes = replica_writes(design)
    if writes.assumed_mib_s == writes.average_mib_s:
        return writes.text
    return with_commas(writes.text, change_text(replica_load(design).change_percent))


def addresses_text(design: Design) -> Message:
    if clusters_of(design).settings.changes_addresses:
        return msg(
            "The VMs get different IP addresses at failover. DNS, firewall rules and load balancers must then be "
            "updated."
        )
    if not clusters_of(design).moves_subnet:
        return msg("The VMs keep their IP addresses, in a subnet that spans both sites.")
    return msg("The VMs keep their IP addresses, so the network team must move their subnet to the standby site.")


def _topics(design: Design, history: Message, own: Iterable[Topic]) -> Iterator[Topic]:
    clusters, load = clusters_of(design), replica_load(design)
    replicated = {vm.id for vm in clusters.replicated}
    provided_for = replicated | partnered_ids(design)
    bare = [vm.id for vm in production_vms(design) if vm.id not in provided_for]
    count = msg(
        "{n} of {total}, with {size} of disks.",
        n=len(replicated),
        total=len(design.vms),
        size=msg("{value}\u00a0GiB", value=Decimal(load.data_gb / GB_PER_GIB, 0)),
    )
    restored = msg(
        "The following VMs are not replicated, and must be restored from a backup if their site is lost: {vms}.",
        vms=named(design, bare),
    )
    yield msg("VMs replicated"), sentences(count, services_text(design), restored if bare else None)
    yield msg("Interval"), _interval_text(vms_by_interval(design))
    yield msg("History"), history
    yield msg("Write rate to replicate"), change_rate_text(design)
    yield from own
    yield msg("VM addresses"), addresses_text(design)


def _interval_text(counts: dict[int, int]) -> Message:
    times = {exact_duration_text(interval_s * US_PER_S): n for interval_s, n in counts.items()}
    if len(times) == 1:
        return next(iter(times))
    return sentences(*(_for_vms(n, time) for time, n in times.items()), msg("The longest sets the RPO."))


def _for_vms(count: int, value: Message) -> Message:
    return msg_n("{n} VM: {value}.", "{n} VMs: {value}.", count, value=value)


def link_sizing_table(design: Design) -> Table:
    """Return the link that replication needs, and how long copies take over it."""
    sizes, planned = replica_sizes(design), int(replica_load(design).link_mbit)
    is_owned = planned and all(link.owned for link in site_links(design))
    advice = msg("Owned by the client") if is_owned else msg("Measure the change rate before ordering it.")
    provided = SizingRow(msg("Link planned"), rate_text(planned) if planned else None, advice)
    return sizing_table(
        msg("What replication needs, and how long it takes"),
        (sizes[0], provided, *sizes[1:]) if sizes else (),
        name="link-sizing",
    )
