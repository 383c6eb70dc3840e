"""CPU and licence counts of a design, without prices."""

from collections import Counter
from collections.abc import Iterator
from enum import StrEnum

from designer.analysis.figures.memory import memory_figures
from designer.base.record import record
from designer.base.texts import Message, msg, msg_n
from designer.model.array import ReplicationLicence, ReplicationMode
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.node import Edition, Node, edition_in
from designer.model.policy import EnablerProduct
from designer.model.products import (
    needed_licences,
)
from designer.model.reference import limits
from designer.model.storage.catalogue import PRODUCTS
from designer.model.storage.product import StorageProduct
from designer.storage.lookup import kind_for

LICENCE_LABELS: dict[ReplicationLicence, str] = {
    ReplicationLicence.MIRRORVIEW_S: "MirrorView/S",
    ReplicationLicence.MIRRORVIEW_A: "MirrorView/A",
    ReplicationLicence.SRDF_S: "SRDF/S",
    ReplicationLicence.SRDF_A: "SRDF/A",
    ReplicationLicence.SRDF_METRO: "SRDF/Metro",
}
ENABLER_LABELS: dict[EnablerProduct, str] = {
    one.enabler: one.label for one in PRODUCTS if one.enabler is not EnablerProduct.NONE
}


def replication_label(product: StorageProduct, mode: ReplicationMode) -> str:
    """Return the name of what replicates: the array feature under a Cluster Enabler, otherwise the product."""
    licence = product.licence(mode) if kind_for(product).needs_enabler else None
    return product.label if licence is None else LICENCE_LABELS[licence]


class Metric(StrEnum):
    """The unit that a licence is sold by."""

    SERVER = "server"
    PROCESSOR = "processor"
    PROCESSOR_PAIR = "processor-pair"
    CORE_PACK = "core-pack"
    ARRAY = "array"


@record
class LicenceCount:
    """The licences required for one product, with the reasoning. To be verified with the reseller."""

    product: str
    metric: Metric
    count: int
    reason: Message


@record
class ProcessorCount:
    """Physical and virtual CPU totals; ``worst_*`` describes the most loaded node after a failure."""

    sockets: int
    cores: int
    logical_processors: int
    vcpus: int
    worst_node: str | None
    worst_vcpus: int
    worst_ratio: float


def processor_count(design: Design) -> ProcessorCount:
    """Return the totals and the highest ratio of vCPUs to logical processors in any planned failure state."""
    vcpus = {vm.id: vm.vcpus if vm.is_vm else 0 for vm in design.vms}
    worst: tuple[float, int, str | None] = (0.0, 0, None)
    for state in memory_figures(design):
        for usage in state.nodes:
            carried = sum(vcpus[share.vm] for share in usage.shares)
            ratio = carried / design.node(usage.node).logical_processors
            if ratio > worst[0]:
                worst = (ratio, carried, usage.node)
    return ProcessorCount(
        sockets=sum(node.sockets for node in design.nodes),
        cores=sum(node.sockets * node.cores_per_socket for node in design.nodes),
        logical_processors=sum(node.logical_processors for node in design.nodes),
        vcpus=sum(vcpus.values()),
        worst_node=worst[2],
        worst_vcpus=worst[1],
        worst_ratio=worst[0],
    )


def licence_counts(design: Design) -> tuple[LicenceCount, ...]:
    """Count licences for Windows on the nodes, Cluster Enabler and array replication. Guests are excluded."""
    return (*_windows(design), *_enabler(design), *_replication(design))


def windows_licences(design: Design) -> tuple[LicenceCount, ...]:
    """Count the nodes' Windows Server licences by version and edition. Hyper-V Server needs none."""
    return tuple(_windows(design))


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


def _windows(design: Design) -> Iterator[LicenceCount]:
    sold = {node.id: (node.os, edition_in(node.os, node.edition)) for node in design.nodes}
    for era, edition in dict.fromkeys(kind for kind in sold.values() if kind[1] is not Edition.HYPERV):
        nodes = [node for node in design.nodes if sold[node.id] == (era, edition)]
        metric, count = _windows_count(era, edition, nodes)
        yield LicenceCount(
            f"{facts(era).label} {edition.value.capitalize()}", metric, count, _count_reason(metric, len(nodes))
        )


def _windows_count(era: Era, edition: Edition, nodes: list[Node]) -> tuple[Metric, int]:
    order = list(Era)
    if order.index(era) >= order.index(Era.W2016):
        return Metric.CORE_PACK, sum(_core_packs(node) for node in nodes)
    if order.index(era) >= order.index(Era.W2012):
        per = limits.PROCESSORS_PER_LICENCE_2012.value
        return Metric.PROCESSOR_PAIR, sum(-(-node.sockets // per) for node in nodes)
    if edition is Edition.DATACENTER:
        least = limits.DATACENTER_PROCESSORS_2008R2.value
        return Metric.PROCESSOR, sum(max(least, node.sockets) for node in nodes)
    return Metric.SERVER, len(nodes)


def _core_packs(node: Node) -> int:
    cores = node.sockets * max(node.cores_per_socket, limits.LICENSED_CORES_PER_PROCESSOR.value)
    return -(-max(cores, limits.LICENSED_CORES_PER_SERVER.value) // limits.CORES_PER_PACK.value)


def _count_reason(metric: Metric, servers: int) -> Message:
    of = msg_n("{n} server", "{n} servers", servers)
    match metric:
        case Metric.SERVER:
            return msg("One per server.")
        case Metric.PROCESSOR:
            return msg("One per CPU on {servers}.", servers=of)
        case Metric.PROCESSOR_PAIR:
            return msg("One per two CPUs on {servers}.", servers=of)
        case _:
            return msg(
                "All cores of {servers} are licensed, at least {socket} per CPU and {server} per server.",
                servers=of,
                socket=limits.LICENSED_CORES_PER_PROCESSOR.value,
                server=limits.LICENSED_CORES_PER_SERVER.value,
            )


def _enabler(design: Design) -> Iterator[LicenceCount]:
    product = ENABLER_LABELS.get(design.cluster.enabler.product)
    if product is not None and design.nodes:
        count = len(design.nodes)
        yield LicenceCount(product, Metric.SERVER, count, _count_reason(Metric.SERVER, count))


def _replication(design: Design) -> Iterator[LicenceCount]:
    needed = Counter(licence for array in design.arrays for licence in needed_licences(design, array.id))
    for licence in ReplicationLicence:
        if licence in needed:
            count = needed[licence]
            yield LicenceCount(
                LICENCE_LABELS[licence],
                Metric.ARRAY,
                count,
                msg_n("On {n} replicating array.", "On {n} replicating arrays.", count),
            )
