"""The catalogue of events that can be injected into a design: failures, repairs and cancellations."""

from collections.abc import Iterator
from enum import StrEnum

from designer.app.modes.simulate.scenarios.by_architecture import scenarios_of
from designer.base.errors import UnknownElement
from designer.base.record import record
from designer.base.texts import Message, msg, msg_in
from designer.engine.narration.actions import action_title
from designer.model.design import Design
from designer.model.products import mediator_of, product_of
from designer.model.scenario import EVERY_MOVEMENT, Action, ActionKind
from designer.replica.clusters import each_cluster
from designer.resilience.cluster.fault_syntax import (
    ONLY_FAULTS,
    ONLY_REPAIRS,
    Instant,
    Loss,
    LossKind,
    describe,
    parse_target,
)
from designer.resilience.evaluation.matrix import events_of
from designer.resilience.evaluation.single_failures import route_losses
from designer.storage.lookup import kind_for

EVENT_KINDS = (ActionKind.FAIL, ActionKind.REPAIR, ActionKind.CANCEL)
DEGRADED = "~"
"""The suffix of a degraded link's target before packet loss and latency are appended."""
_MAX_COMBINED = 400
_ENABLER = "enabler"


class EventCategory(StrEnum):
    """The category of an event, in display order."""

    NODES = "nodes"
    SITES = "sites"
    STORAGE = "storage"
    REPLICATION = "replication"
    LINES = "lines"
    QUORUM = "quorum"
    MACHINES = "machines"
    RESOURCES = "resources"
    COMBINED = "combined"
    MOVEMENTS = "movements"


@record
class InjectableEvent:
    """An injectable event; ``target`` is a fault expression."""

    kind: ActionKind
    target: str
    sort: EventCategory
    icon: str
    text: Message

    @property
    def is_degraded_line(self) -> bool:
        """Whether packet loss and latency still have to be entered."""
        return self.target.endswith(DEGRADED)


def category_name(sort: EventCategory) -> Message:
    return {
        EventCategory.NODES: msg("Nodes"),
        EventCategory.SITES: msg("Sites"),
        EventCategory.STORAGE: msg("Storage"),
        EventCategory.REPLICATION: msg("Replication"),
        EventCategory.LINES: msg("Links and adapters"),
        EventCategory.QUORUM: msg("Quorum and witness"),
        EventCategory.MACHINES: msg("Virtual machines"),
        EventCategory.RESOURCES: msg("Cluster resources"),
        EventCategory.COMBINED: msg("Combined failures"),
        EventCategory.MOVEMENTS: msg("Migrations"),
    }[sort]


def kind_name(kind: ActionKind) -> Message:
    return {
        ActionKind.FAIL: msg_in("what happens", "fails"),
        ActionKind.REPAIR: msg_in("what happens", "is repaired"),
        ActionKind.CANCEL: msg_in("what happens", "is cancelled"),
    }[kind]


def injectable_events(design: Design, kind: ActionKind) -> tuple[InjectableEvent, ...]:
    """Return the design's events of one kind that the engine accepts, ordered by category."""
    if kind is ActionKind.CANCEL:
        return tuple(_cancels(design))
    barred = ONLY_REPAIRS if kind is ActionKind.FAIL else ONLY_FAULTS
    events = [single_event(design, kind, sort, loss) for sort, loss in losses_of(design) if loss.kind not in barred]
    if kind is ActionKind.FAIL:
        events += _degraded(design)
        events += _combined(design)
    order = list(EventCategory)
    return tuple(sorted(events, key=lambda happening: order.index(happening.sort)))


def single_event(design: Design, kind: ActionKind, sort: EventCategory, loss: Loss) -> InjectableEvent:
    """Wrap a single failure or administrator action as an injectable event."""
    return InjectableEvent(kind, str(loss), sort, _ICONS[loss.kind], _event_text(design, kind, ((loss,),)))


def describe_action(design: Design, action: Action) -> Message:
    """Describe an action in a sentence, or by its raw target if it names elements that the design lacks."""
    if action.kind not in EVENT_KINDS:
        return action_title(design, action)
    if action.kind is ActionKind.CANCEL:
        return _cancel_text(design, action.target)
    try:
        instants = parse_target(action.target, design)
    except UnknownElement:
        return msg("{what}: {kind}", what=action.target, kind=kind_name(action.kind))
    if len(instants) == 1 and len(instants[0]) == 1:
        act = _manual_action_text(design, action.kind, instants[0][0])
        if act is not None:
            return act
    event = describe(design, instants)
    return (
        msg("Failure: {event}", event=event) if action.kind is ActionKind.FAIL else msg("Repair: {event}", event=event)
    )


def _event_text(design: Design, kind: ActionKind, instants: tuple[Instant, ...]) -> Message:
    """Return a sentence for an administrator action, or the name of any other event."""
    if len(instants) == 1 and len(instants[0]) == 1:
        return _manual_action_text(design, kind, instants[0][0]) or describe(design, instants)
    return describe(design, instants)


def _manual_action_text(  # noqa: PLR0911 - one return per kind
    design: Design, kind: ActionKind, loss: Loss
) -> Message | None:
    """Describe an administrator action; None for an ordinary failure or repair."""
    element_id, _, side = loss.id.partition("/")
    name = design.name_of(element_id)
    repair = kind is ActionKind.REPAIR
    match loss.kind:
        case LossKind.PAIR if repair:
            return msg("Replication of {pair} is resumed", pair=name)
        case LossKind.PAIR:
            return msg("Replication of {pair} is suspended manually", pair=name)
        case LossKind.SPLIT:
            return msg("{pair} is split: both copies are writable", pair=name)
        case LossKind.PROMOTE:
            return msg("{array} is made the writable side of {pair}", array=design.name_of(side), pair=name)
        case LossKind.UPDATE:
            return msg("R1 of {pair} is updated from R2", pair=name)
        case LossKind.QUORUM:
            return msg("Quorum is forced on {node}", node=name)
        case LossKind.RACE if repair:
            return msg("The race for the witness has its default winner")
        case LossKind.RACE:
            return msg("{site} wins the race for the witness", site=name)
        case LossKind.PREVENT_QUORUM:
            return msg("{node} starts with PreventQuorum: it can only join an existing cluster", node=name)
        case _:
            return msg("An administrator fails over to the replicas") if loss.kind is LossKind.FAILOVER else None


def losses_of(design: Design) -> Iterator[tuple[EventCategory, Loss]]:
    """Yield the single failures and administrator actions, in design order."""
    impossible = scenarios_of(design).impossible_losses
    return ((category, loss) for category, loss in _all_losses(design) if loss.kind not in impossible)


def _all_losses(design: Design) -> Iterator[tuple[EventCategory, Loss]]:
    yield from _of_nodes(design)
    yield from _of_sites(design)
    yield from _of_pairs(design)
    for link in design.links():
        yield EventCategory.LINES, Loss(LossKind.LINK, link.id)
    yield from ((EventCategory.LINES, loss) for loss in route_losses(design))
    for switch in design.switches:
        yield EventCategory.LINES, Loss(LossKind.SWITCH, switch.id)
    if mediator_of(design) is not None:
        yield EventCategory.REPLICATION, Loss(LossKind.MEDIATOR)
    yield EventCategory.REPLICATION, Loss(LossKind.FAILOVER)
    if design.witness is not None:
        yield EventCategory.QUORUM, Loss(LossKind.WITNESS)
        racing = (site for site in design.sites if design.nodes_in(site.id))
        yield from ((EventCategory.QUORUM, Loss(LossKind.RACE, site.id)) for site in racing)
    for vm in design.vms:
        yield EventCategory.MACHINES, Loss(LossKind.VM, vm.id)
    for group in design.groups:
        for name in group.settings:
            if name != _ENABLER or group.cluster_enabler_resource:
                yield EventCategory.RESOURCES, Loss(LossKind.RESOURCE, f"{group.id}/{name}")


def _of_pairs(design: Design) -> Iterator[tuple[EventCategory, Loss]]:
    for lun in design.luns:
        if lun.r2 is not None:
            kind = kind_for(product_of(design, lun))
            applies = {
                LossKind.PAIR: True,
                LossKind.SPLIT: kind.has_r1_and_r2,
                LossKind.UPDATE: kind.has_r1_and_r2,
                LossKind.SWAP: kind.has_one_source,
            }
            yield from ((EventCategory.REPLICATION, Loss(event, lun.id)) for event in applies if applies[event])
            for copy in lun.copies:
                yield EventCategory.REPLICATION, Loss(LossKind.PROMOTE, f"{lun.id}/{copy.array}")


def _of_nodes(design: Design) -> Iterator[tuple[EventCategory, Loss]]:
    has_enabler = any(group.cluster_enabler_resource for group in design.groups)
    clustered = {node.id for cluster in each_cluster(design) if cluster.nodes[1:] for node in cluster.nodes}
    for node in design.nodes:
        yield EventCategory.NODES, Loss(LossKind.NODE, node.id)
        if node.id in design.pool_by_node and node.drives:
            yield EventCategory.STORAGE, Loss(LossKind.DRIVE, node.id)
        for nic in node.nics:
            yield EventCategory.LINES, Loss(LossKind.NIC, f"{node.id}/{nic.network}")
        if has_enabler:
            yield EventCategory.RESOURCES, Loss(LossKind.ENABLER, node.id)
        if node.id in clustered:
            yield EventCategory.QUORUM, Loss(LossKind.QUORUM, node.id)
            yield EventCategory.QUORUM, Loss(LossKind.PREVENT_QUORUM, node.id)


def _of_sites(design: Design) -> Iterator[tuple[EventCategory, Loss]]:
    for array in design.arrays:
        yield EventCategory.STORAGE, Loss(LossKind.ARRAY, array.id)
    for site in design.sites:
        yield EventCategory.SITES, Loss(LossKind.SITE, site.id)
        if not design.nodes_in(site.id):
            continue
        yield EventCategory.SITES, Loss(LossKind.NODES, site.id)
        if design.arrays_in(site.id):
            for kind in (LossKind.PATH, LossKind.FABRIC, LossKind.FABRIC_SHARED):
                yield EventCategory.STORAGE, Loss(kind, site.id)


def _degraded(design: Design) -> Iterator[InjectableEvent]:
    """Yield a degradation event for each link; the user enters packet loss and latency."""
    lines = scenarios_of(design).degradable_links(design)
    for link_id in (*(link.id for link in lines), *(link.id for link in design.replication_links)):
        text = msg("Link {name} is degraded (packet loss or latency)", name=design.name_of(link_id))
        target = f"{LossKind.LINK}:{link_id}{DEGRADED}"
        yield InjectableEvent(ActionKind.FAIL, target, EventCategory.LINES, "activity", text)


def _combined(design: Design) -> Iterator[InjectableEvent]:
    """Yield the multi-failure events of the failure matrix, omitting node pairs if there are too many."""
    joined = [event for event in events_of(design) if "+" in event or ">" in event]
    if len(joined) > _MAX_COMBINED:
        joined = [event for event in joined if not event.startswith(f"{LossKind.NODE}:")]
    for event in joined[:_MAX_COMBINED]:
        text = _event_text(design, ActionKind.FAIL, parse_target(event, design))
        yield InjectableEvent(ActionKind.FAIL, event, EventCategory.COMBINED, "layers-intersect", text)


def _cancels(design: Design) -> Iterator[InjectableEvent]:
    for target in (EVERY_MOVEMENT, *(vm.id for vm in design.vms)):
        yield InjectableEvent(ActionKind.CANCEL, target, EventCategory.MOVEMENTS, "ban", _cancel_text(design, target))


def _cancel_text(design: Design, target: str) -> Message:
    if target == EVERY_MOVEMENT:
        return msg("All migrations are cancelled")
    return msg("The migration of {vm} is cancelled", vm=design.name_of(target))


_ICONS = {
    LossKind.NODE: "server",
    LossKind.NODES: "server-2",
    LossKind.ARRAY: "database",
    LossKind.DRIVE: "database",
    LossKind.PATH: "plug",
    LossKind.FABRIC: "plug-x",
    LossKind.FABRIC_SHARED: "plug-x",
    LossKind.SITE: "building",
    LossKind.WITNESS: "scale",
    LossKind.MEDIATOR: "scale",
    LossKind.LINK: "unlink",
    LossKind.ROUTE: "unlink",
    LossKind.NIC: "network",
    LossKind.SWITCH: "network",
    LossKind.ENABLER: "settings",
    LossKind.VM: "device-desktop",
    LossKind.RESOURCE: "box",
    LossKind.QUORUM: "bolt",
    LossKind.PREVENT_QUORUM: "power",
    LossKind.PAIR: "player-pause",
    LossKind.SPLIT: "git-fork",
    LossKind.PROMOTE: "switch-horizontal",
    LossKind.UPDATE: "refresh",
    LossKind.SWAP: "arrows-right-left",
    LossKind.RACE: "scale",
    LossKind.FAILOVER: "switch-horizontal",
}
