"""The fault targets of a design, sorted by the element in whose menu they stand."""

from collections import defaultdict
from collections.abc import Iterator

from designer.base.lazy import cached_property
from designer.engine.kernel.state import CLUSTER
from designer.engine.standard_scenarios.by_architecture import scenarios_of
from designer.infrastructure.storage.lookup import kind_for
from designer.infrastructure.topology.carriers import carried_links, carriers_of
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.products import mediator_of, product_of
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, format_target, parse_target
from designer.resilience.evaluation.matrix import events_of
from designer.resilience.evaluation.single_failures import route_losses
from designer.resilience.network.link_quality import Quality, mirror_rtt_limit_us

_MOST_COMBINED = 400
_LONGEST_TARGET = 400
_ENABLER = "enabler"
_USUAL_LATENCIES_US = (50_000, 20_000, 10_000, 5_000, 2_000, 1_000)
_USUAL_FOR_REPLICAS = Quality(loss_ppm=10_000, latency_us=50_000)


class FaultTargets:
    """Every failure and manual operation that the engine accepts for a design, in any state."""

    def __init__(self, design: Design) -> None:
        self._design = design
        scenarios = scenarios_of(design)
        self.degradable = {link.id for link in design.network_links}
        self.degradable.update(link.id for link in design.replication_links)
        self._by_element: dict[str, list[Instant]] = defaultdict(list)
        for element_id, loss in _single_losses(design):
            if loss.kind not in scenarios.impossible_losses:
                self._by_element[element_id].append((loss,))
        for element_id, instant in _whole_connections(design):
            if len(format_target((instant,))) <= _LONGEST_TARGET:
                self._by_element[element_id].append(instant)

    def of(self, element_id: str) -> list[Instant]:
        return self._by_element.get(element_id, [])

    @cached_property
    def combined(self) -> list[tuple[Instant, ...]]:
        """The combined failures of the failure matrix, without the pairs of nodes if there are too many."""
        joined = [event for event in events_of(self._design) if "+" in event or ">" in event]
        if len(joined) > _MOST_COMBINED:
            joined = [event for event in joined if not event.startswith(f"{LossKind.NODE}:")]
        return [parse_target(event, self._design) for event in joined[:_MOST_COMBINED] if len(event) <= _LONGEST_TARGET]


def usual_degradation(design: Design, link_id: str) -> Quality:
    """Suggest a degradation that slows the link's traffic down, and breaks no mirror that the link carries."""
    if design.replica is not None:
        return _USUAL_FOR_REPLICAS  # latency alone would change nothing
    room_us = _USUAL_LATENCIES_US[0]
    for link in carried_links(design):
        if link_id in {link.id, *(route.id for route in carriers_of(design, link))}:
            limit_us = mirror_rtt_limit_us((lun for lun in design.luns if lun.arrays == {link.a, link.b}), design)
            if limit_us is not None:
                room_us = min(room_us, limit_us - link.rtt_us)
    fitting_us = [latency_us for latency_us in _USUAL_LATENCIES_US if latency_us <= room_us]
    return Quality(latency_us=max(fitting_us, default=_USUAL_LATENCIES_US[-1]))


def _whole_connections(design: Design) -> Iterator[tuple[str, Instant]]:
    """Yield the loss of all LAN links, also with each winner of the race that follows, and of all replication links."""
    lan = tuple(Loss(LossKind.LINK, link.id) for link in design.network_links)
    replication = tuple(Loss(LossKind.LINK, link.id) for link in design.replication_links)
    for links in (lan, replication):
        if len(links) > 1:
            yield from ((link.id, links) for link in links)
    for site_id in scenarios_of(design).racing_sites(design) if lan else ():
        yield from ((link.id, (*lan, Loss(LossKind.RACE, site_id))) for link in lan)


def _single_losses(design: Design) -> Iterator[tuple[str, Loss]]:
    for loss in (*_of_nodes(design), *_of_sites(design), *_of_pairs(design)):
        yield loss.element, loss
    yield from ((link.id, Loss(LossKind.LINK, link.id)) for link in design.links())
    yield from ((switch.id, Loss(LossKind.SWITCH, switch.id)) for switch in design.switches)
    yield from ((CLUSTER, loss) for loss in route_losses(design))
    if design.vms:
        yield CLUSTER, Loss(LossKind.RANSOMWARE)
    if mediator_of(design) is not None:
        yield CLUSTER if design.mediator is None else design.mediator.id, Loss(LossKind.MEDIATOR)
    if design.witness is not None:
        yield design.witness.id, Loss(LossKind.WITNESS)
        racing = (site for site in design.sites if design.nodes_in(site.id))
        yield from ((design.witness.id, Loss(LossKind.RACE, site.id)) for site in racing)
    yield from ((vm.id, Loss(LossKind.VM, vm.id)) for vm in design.vms)
    for group in design.groups:
        for name in group.settings:
            if name != _ENABLER or group.cluster_enabler_resource:
                yield group.vm, Loss(LossKind.RESOURCE, f"{group.id}/{name}")


def _of_nodes(design: Design) -> Iterator[Loss]:
    has_enabler = any(group.cluster_enabler_resource for group in design.groups)
    clustered = {node.id for cluster in each_cluster(design) if cluster.nodes[1:] for node in cluster.nodes}
    for node in design.nodes:
        yield Loss(LossKind.NODE, node.id)
        if node.id in design.pool_by_node and node.drives:
            yield Loss(LossKind.DRIVE, node.id)
        for nic in node.nics:
            yield Loss(LossKind.NIC, f"{node.id}/{nic.network}")
        if has_enabler:
            yield Loss(LossKind.ENABLER, node.id)
        if node.id in clustered:
            yield Loss(LossKind.QUORUM, node.id)
            yield Loss(LossKind.PREVENT_QUORUM, node.id)


def _of_sites(design: Design) -> Iterator[Loss]:
    for array in design.arrays:
        yield Loss(LossKind.ARRAY, array.id)
    for site in design.sites:
        yield Loss(LossKind.SITE, site.id)
        if not design.nodes_in(site.id):
            continue
        yield Loss(LossKind.NODES, site.id)
        if design.arrays_in(site.id):
            yield from (Loss(kind, site.id) for kind in (LossKind.PATH, LossKind.FABRIC, LossKind.FABRIC_SHARED))


def _of_pairs(design: Design) -> Iterator[Loss]:
    for lun in design.luns:
        if lun.r2 is not None:
            kind = kind_for(product_of(design, lun))
            applies = {
                LossKind.PAIR: True,
                LossKind.SPLIT: kind.has_r1_and_r2,
                LossKind.UPDATE: kind.has_r1_and_r2,
                LossKind.SWAP: kind.has_one_source,
            }
            yield from (Loss(event, lun.id) for event in applies if applies[event])
            yield from (Loss(LossKind.PROMOTE, f"{lun.id}/{copy.array}") for copy in lun.copies)
