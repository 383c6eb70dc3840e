"""CPU and licence counts of a design, without prices."""

from collections import Counter
from collections.abc import Iterator
from enum import StrEnum
from itertools import accumulate

from msgspec import Struct

from designer.analysis.figures.memory import memory_figures
from designer.analysis.product_labels import RIGHTS_CONDITION
from designer.analysis.rule import eras_before
from designer.base.texts import Message, msg, msg_n, sentences
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.array import ReplicationLicence
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.role_texts import unknown_guests_text
from designer.model.node import Edition, Node, edition_in
from designer.model.policy import EnablerProduct
from designer.model.products import (
    needed_licences,
)
from designer.model.reference import limits
from designer.model.reference.guests import guest_family
from designer.model.workload import VirtualMachine


class Metric(StrEnum):
    """The unit that a licence is sold by."""

    SERVER = "server"
    PROCESSOR = "processor"
    PROCESSOR_PAIR = "processor-pair"
    CORE_PACK = "core-pack"
    ARRAY = "array"


class LicenceCount(Struct, frozen=True):
    """The licences required for one product, with the reasoning. To be verified with the reseller."""

    product: str
    metric: Metric
    count: int
    reason: Message


class ProcessorCount(Struct, frozen=True):
    """Physical and virtual CPU totals; ``worst_*`` describes the most loaded node after a failure."""

    sockets: int
    cores: int
    logical_processors: int
    vcpus: int
    worst_node: str | None
    worst_ratio: float


def processor_count(design: Design) -> ProcessorCount:
    """Return the totals and the highest ratio of vCPUs to logical processors in any planned failure state."""
    vcpus = {vm.id: vm.vcpus if vm.is_vm else 0 for vm in design.vms}
    worst_ratio, worst_node = 0.0, None
    for state in memory_figures(design):
        for usage in state.nodes:
            carried = sum(vcpus[share.vm] for share in usage.shares)
            ratio = carried / design.node(usage.node).logical_processors
            if ratio > worst_ratio:
                worst_ratio, worst_node = ratio, usage.node
    return ProcessorCount(
        sockets=sum(node.sockets for node in design.nodes),
        cores=sum(node.sockets * node.cores_per_socket for node in design.nodes),
        logical_processors=sum(node.logical_processors for node in design.nodes),
        vcpus=sum(vcpus.values()),
        worst_node=worst_node,
        worst_ratio=worst_ratio,
    )


def licence_counts(design: Design) -> tuple[LicenceCount, ...]:
    """Count licences for Windows Server on the nodes and in their VMs, Cluster Enabler and array replication."""
    return (*windows_licences(design), *_enabler(design), *_replication(design))


def windows_licences(design: Design) -> tuple[LicenceCount, ...]:
    """Count the nodes' Windows Server licences by version and edition. Hyper-V Server needs none."""
    return tuple(_windows(design))


def least_licences(design: Design, node: Node) -> int:
    """Count the Windows Server licences that one of the design's nodes needs at this size, whatever its guests."""
    licence = host_licence(node)
    is_exempt = all(host.id != node.id for host in _licensed_hosts(design))
    return 0 if licence is None or is_exempt else licence.count


def host_licence(node: Node) -> LicenceCount | None:
    """Return what licenses the node once; None for Hyper-V Server, which is free."""
    edition = edition_in(node.os, node.edition)
    if edition is Edition.HYPERV:
        return None
    metric = _windows_metric(node.os, edition)
    return LicenceCount(_windows_name(node.os, edition), metric, _units(metric, node), _count_reason(metric, 1))


def quantity_text(metric: Metric, count: int) -> Message:
    """Name a number of licences in the unit that they are sold in."""
    match metric:
        case Metric.CORE_PACK:
            return msg_n("{n} two-core pack", "{n} two-core packs", count)
        case Metric.PROCESSOR:
            return msg_n("{n} CPU licence", "{n} CPU licences", count)
        case Metric.PROCESSOR_PAIR:
            return msg_n("{n} two-CPU licence", "{n} two-CPU licences", count)
        case Metric.SERVER:
            return msg_n("{n} server licence", "{n} server licences", count)
        case Metric.ARRAY:
            return msg_n("{n} array licence", "{n} array licences", count)


def unit_name(metric: Metric) -> Message:
    """Say what one licence covers."""
    return {
        Metric.CORE_PACK: msg("per two-core pack"),
        Metric.PROCESSOR: msg("per CPU"),
        Metric.PROCESSOR_PAIR: msg("per two CPUs"),
        Metric.SERVER: msg("per server"),
        Metric.ARRAY: msg("per array"),
    }[metric]


def pack_title(product: str, pack_size: int) -> Message:
    """Name a licence that is sold as this many two-core packs in one."""
    unit = msg("per {cores}-core pack", cores=pack_size * limits.CORES_PER_PACK.value)
    return msg("{product}, {unit}", product=product, unit=unit)


def recovery_rights_text(design: Design) -> Message | None:
    """Say how the standby site is licensed, and who must confirm it; None without Hyper-V Replica."""
    if design.replica is None:
        return None
    if design.replica.has_recovery_rights:
        return msg(
            "Disaster-recovery rights are stated, so standby hosts without VMs of their own have no Windows Server "
            "licence here. A licensing partner must confirm this."
        )
    standby = clusters_of(design).standby
    if all(standby.vms_on(node.id) for node in standby.nodes):
        return msg("Both sites are licensed.")
    return msg(
        "The servers at both sites are licensed. Under Microsoft's disaster-recovery rights, standby servers that run "
        "no VMs of their own may not need a licence. Ask a licensing partner to confirm this."
    )


def _licensed_hosts(design: Design) -> tuple[Node, ...]:
    if design.replica is None or not design.replica.has_recovery_rights:
        return design.nodes
    standby = clusters_of(design).standby.node_ids
    return tuple(node for node in design.nodes if node.id not in standby or design.vms_on(node.id))


def _served_cluster(design: Design, node: Node) -> Design:
    """Return the cluster whose VMs or replicas the node may have to run."""
    if design.replica is None:
        return design
    clusters = clusters_of(design)
    takes_replicas = node.id in clusters.standby.node_ids and not design.replica.has_recovery_rights
    return clusters.failed_over if takes_replicas else clusters.cluster_of(node.id)


def _windows(design: Design) -> Iterator[LicenceCount]:
    hosts = _licensed_hosts(design)
    sold = {node.id: (node.os, edition_in(node.os, node.edition)) for node in hosts}
    for era, edition in dict.fromkeys(kind for kind in sold.values() if kind[1] is not Edition.HYPERV):
        nodes = [node for node in design.nodes if sold.get(node.id) == (era, edition)]
        metric = _windows_metric(era, edition)
        units, reason = [_units(metric, node) for node in nodes], _count_reason(metric, len(nodes))
        if (covered := _covered_guests(era, edition)) is not None:
            guests = [_most_guests(_served_cluster(design, node), node) for node in nodes]
            units = [once * max(1, -(-count // covered)) for once, count in zip(units, guests, strict=True)]
            if max(guests) > covered:
                reason = sentences(reason, _stacking_reason(covered, max(guests)), unknown_guests_text(design.vms))
        if len(hosts) < len(design.nodes):
            reason = sentences(reason, msg("Standby hosts under disaster-recovery rights are left out."))
            if design.replica is not None and design.replica.has_doubtful_rights:
                reason = sentences(reason, RIGHTS_CONDITION)
        yield LicenceCount(_windows_name(era, edition), metric, sum(units), reason)


def _windows_name(era: Era, edition: Edition) -> str:
    return f"{facts(era).label} {edition.value.capitalize()}"


def _windows_metric(era: Era, edition: Edition) -> Metric:
    if era not in eras_before(Era.W2016):
        return Metric.CORE_PACK
    if era not in eras_before(Era.W2012):
        return Metric.PROCESSOR_PAIR
    return Metric.PROCESSOR if edition is Edition.DATACENTER else Metric.SERVER


def _units(metric: Metric, node: Node) -> int:
    """Count the units that license the node once."""
    match metric:
        case Metric.CORE_PACK:
            return _core_packs(node)
        case Metric.PROCESSOR_PAIR:
            return -(-node.sockets // limits.PROCESSORS_PER_LICENCE_2012.value)
        case Metric.PROCESSOR:
            return max(limits.DATACENTER_PROCESSORS_2008R2.value, node.sockets)
        case _:
            return 1


def _covered_guests(era: Era, edition: Edition) -> int | None:
    """Return the Windows Server VMs that a node may run when it is licensed once; None for any number."""
    if edition is Edition.DATACENTER:
        return None
    if edition is Edition.ENTERPRISE:
        return limits.ENTERPRISE_GUESTS.value
    return (limits.STANDARD_GUESTS_2008R2 if era in eras_before(Era.W2012) else limits.STANDARD_GUESTS).value


def _most_guests(design: Design, node: Node) -> int:
    """Count the Windows Server VMs that the node may have to run at once: those it may own, as far as they fit."""
    guests = (vm for vm in design.vms if vm.is_vm and guest_family(vm.guest_os).needs_server_licence)
    sizes = sorted(vm.memory.startup_mib for vm in guests if _may_own(design, node, vm))
    return sum(total <= node.available_mib for total in accumulate(sizes))


def _may_own(design: Design, node: Node, vm: VirtualMachine) -> bool:
    group = design.group_of(vm.id)
    return vm.node == node.id if group is None else bool(group.hosts_among((node.id,)))


def _stacking_reason(covered: int, guests: int) -> Message:
    return msg_n(
        "Further licences raise a server's limit from {n} Windows VM to the {guests} that it may have to run.",
        "Further licences raise a server's limit from {n} Windows VMs to the {guests} that it may have to run.",
        covered,
        guests=guests,
    )


def _core_packs(node: Node) -> int:
    cores = node.sockets * max(node.cores_per_socket, limits.LICENSED_CORES_PER_PROCESSOR.value)
    return -(-max(cores, limits.LICENSED_CORES_PER_SERVER.value) // limits.CORES_PER_PACK.value)


def _count_reason(metric: Metric, servers: int) -> Message:
    of = msg_n("{n} server", "{n} servers", servers)
    match metric:
        case Metric.SERVER:
            return msg("Each server needs one licence.")
        case Metric.PROCESSOR:
            return msg("One per CPU on {servers}.", servers=of)
        case Metric.PROCESSOR_PAIR:
            return msg("One per two CPUs on {servers}.", servers=of)
        case _:
            return msg(
                "All cores of {servers} are licensed, with a minimum of {socket} cores per CPU and {server} per "
                "server.",
                servers=of,
                socket=limits.LICENSED_CORES_PER_PROCESSOR.value,
                server=limits.LICENSED_CORES_PER_SERVER.value,
            )


def _enabler(design: Design) -> Iterator[LicenceCount]:
    product = design.cluster.enabler.product
    if product is not EnablerProduct.NONE and design.nodes:
        count = len(design.nodes)
        yield LicenceCount(str(name_of_choice(product)), Metric.SERVER, count, _count_reason(Metric.SERVER, count))


def _replication(design: Design) -> Iterator[LicenceCount]:
    needed = Counter(licence for array in design.arrays for licence in needed_licences(design, array.id))
    for licence in ReplicationLicence:
        if licence in needed:
            count = needed[licence]
            yield LicenceCount(
                str(name_of_choice(licence)),
                Metric.ARRAY,
                count,
                msg_n("On {n} replicating array.", "On {n} replicating arrays.", count),
            )
