"""The steps of work that lead from Today to a variant, each with its cost (docs/today.md).

They come from the elements that are added or retired, the measures of hardware that notices and the chapter Changes
use, and the two cable schedules. Whatever else differs follows under the label of its field, so that nothing is left
out. Every part of the bill belongs to one step: one that no other names, such as the licences for added cores, is a
step of its own.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from copy import replace
from enum import IntEnum, auto
from itertools import pairwise

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, with_commas, with_label, with_semicolons
from designer.base.units import gib_text
from designer.comparison.diff.change_texts import value_text
from designer.comparison.diff.difference import CLUSTER, Altered, Difference, difference
from designer.costs.bom_item import BomItem
from designer.costs.parts import listed_parts, parts_of
from designer.costs.pricing import PartCost
from designer.costs.specifications import Upgrade, product_word
from designer.editing.hardware import measures
from designer.editing.hardware.comparison import HardwareChange, compare_hardware
from designer.editing.hardware.measures import Values
from designer.editing.requirements.followed_by_today import FOLLOWED_VM_FIELDS
from designer.editing.support.lookups import caption
from designer.editing.support.removal import without
from designer.infrastructure.two_clusters.clusters import has_only_single_hosts, voting_clusters
from designer.model.array import Array, LunPair
from designer.model.defaults.heartbeat import THRESHOLDS, default_heartbeat
from designer.model.design import Design, Element, oldest_era
from designer.model.era import Era, facts, rolling_upgrades
from designer.model.labels.field_labels import field_label
from designer.model.link import Network, NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.site import Site
from designer.model.switch import Switch
from designer.model.witness import WitnessKind
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.network.cables import Cable, CableUse, cables_of, device_names
from designer.resilience.evaluation.name_lists import sorted_list
from designer.resilience.network.migration_options import cluster_facts


class _Stage(IntEnum):
    """The order of the work.

    The network comes first, since all else is cabled to it. The quorum is cured as early as it can be, since every
    later step takes a server down. Windows follows, since new servers can join only a cluster of their version, and a
    storage product may need it too. New servers come before an existing server is opened, so that its VMs have room.
    Nothing is retired until the rest is done.
    """

    SITES = auto()
    NETWORK = auto()
    CABLES = auto()
    EARLY_QUORUM = auto()
    WINDOWS = auto()
    ARRAYS = auto()
    NEW_SERVERS = auto()
    QUORUM = auto()
    UPGRADES = auto()
    VOLUMES = auto()
    SETTINGS = auto()
    RETIREMENT = auto()


class _Work(Struct, frozen=True):
    """The work that a measure stands for. ``product`` is the first word of the parts that it buys; None for any."""

    stage: _Stage
    subject: Message
    product: str | None = ""
    is_upgrade: bool = False
    """Whether the ``subject`` promises more of something, which is true only if a part is bought."""


_CONFIGURATION = msg("changes to the configuration")
_STORAGE = msg("changes to the storage")
_WORK_BY_MEASURE = {
    measures.PRODUCT: _Work(_Stage.ARRAYS, msg("another storage product")),
    measures.KEPT_MEMORY: _Work(_Stage.UPGRADES, msg("more memory"), Upgrade.MEMORY, is_upgrade=True),
    measures.KEPT_CORES: _Work(_Stage.UPGRADES, msg("new CPUs"), Upgrade.CPU, is_upgrade=True),
    measures.KEPT_DRIVES: _Work(_Stage.UPGRADES, msg("new drives"), "drive", is_upgrade=True),
    measures.KEPT_CAPACITY: _Work(_Stage.ARRAYS, msg("more array capacity"), Upgrade.CAPACITY, is_upgrade=True),
    measures.VOLUME_SIZE: _Work(_Stage.VOLUMES, _STORAGE),
    measures.VOLUME_COPIES: _Work(_Stage.VOLUMES, _STORAGE),
    measures.DATA_COPIES: _Work(_Stage.VOLUMES, _STORAGE),
    measures.INTERVAL: _Work(_Stage.SETTINGS, _CONFIGURATION),
    measures.REMOTE_PATHS: _Work(_Stage.ARRAYS, _STORAGE),
    measures.PLACED_WITNESS: _Work(_Stage.QUORUM, msg("a change of the witness"), "witness"),
    measures.PLACED_MEDIATOR: _Work(_Stage.QUORUM, msg("a change of the mediator"), "mediator"),
    measures.VOTES: _Work(_Stage.QUORUM, _CONFIGURATION),
    measures.PREFERRED_SITE: _Work(_Stage.QUORUM, _CONFIGURATION),
    measures.KEPT_BANDWIDTH: _Work(_Stage.NETWORK, msg("more bandwidth"), None, is_upgrade=True),
}
_MEASURED = frozenset(
    {"os", "memory_mib", "sockets", "cores_per_socket", "drives", "drive_gib", "usable_gib", "planned_gib", "size_gib",
     "r2", "copies", "interval_s", "votes", "preferred_site"}
)  # fmt: skip
_NO_WORK = frozenset(
    {*FOLLOWED_VM_FIELDS, "requirements", "targets", "automatic_failover_wanted", "change_percent", "host_peak_mib_s",
     "costs", "price", "owned", "fabrics_owned", "place", "distance_km", "rtt_us", "timings", "validation", "preset",
     "spreads_vms", "is_spread_unstated", "automatic_csvs", "same_servers", "automatic_ports", "pool_reserve_mib",
     "assumed_sizes", "is_location_unknown", "home_site", "consistency_group", "mode", "host_isl_mbit",
     "entered_settings", "is_witness_unknown", "is_replication_mode_unknown"}
)  # fmt: skip
"""Facts, assumptions and the program's own marks, and what follows from a measure."""
_CABLE_ENDS = frozenset({("ports", "switch"), ("peer",), ("switches",)})
"""The fields whose changes the cable schedules show."""
_KINDS: dict[type, tuple[Message, _Stage]] = {
    Site: (msg("Site"), _Stage.SITES),
    Switch: (msg("Switch"), _Stage.NETWORK),
    NetworkLink: (msg("Link"), _Stage.NETWORK),
    ReplicationLink: (msg("Link"), _Stage.NETWORK),
    Network: (msg("Network"), _Stage.NETWORK),
    Array: (msg("Array"), _Stage.ARRAYS),
    Node: (msg("Server"), _Stage.NEW_SERVERS),
    LunPair: (msg("Volume"), _Stage.VOLUMES),
    VirtualMachine: (msg("VM"), _Stage.SETTINGS),
}
"""The elements that are listed when they come or go, with their noun and the stage that adds them.

The others, such as a server's paths, go with these.
"""
_MOST_VALUES = 3
_Connection = tuple[Message | str, str]
"""A device's port or link, and the id of the device at the other end."""


class PlannedChange(Struct, frozen=True):
    """One step, with the ``costs`` of the parts that it buys. An empty value means that there is no such thing.

    ``subject`` is what a summary calls it, such as "more memory". A part that is only bought has none.
    """

    title: Message
    before: Values
    after: Values
    costs: tuple[PartCost, ...] = ()
    subject: Message | None = None


class _Found(Struct, frozen=True):
    """A change of the elements with these ``ids``, or of the whole design."""

    title: Message
    before: Values
    after: Values
    ids: tuple[str, ...]
    work: _Work

    def buys(self, part: BomItem) -> bool:
        is_about_part = not self.ids or not set(self.ids).isdisjoint(part.subjects)
        return is_about_part and self.work.product in {None, product_word(part.kind)}


def changes_from(today: Design, design: Design, costs: Sequence[PartCost] = ()) -> list[PlannedChange]:
    """Return the steps from Today to the design in the order of the work, and divide its ``costs`` among them."""
    found = difference(today, design)
    replaced = tuple(change.element for change in found.altered if change.field == "owned" and not change.new)
    changes = [
        *_parts(today, design, found, replaced),
        *_windows(today, design),
        *_measured(today, design, replaced),
        *_other_fields(today, design, found, replaced),
        *_cabling(today, design, replaced),
    ]
    costs_by_change = group_by(costs, lambda cost: next((change for change in changes if change.buys(cost.part)), None))
    steps = []
    for cost in costs_by_change.get(None, ()):
        added = with_label(msg("Quantity"), cost.part.count)
        steps.append(PlannedChange(msg("Order: {item}", item=cost.part.title), (), (added,), (cost,)))

    parts = parts_of(design)
    for change in sorted(changes, key=lambda change: change.work.stage):
        is_reduction = change.work.is_upgrade and not any(map(change.buys, parts))
        subject = _CONFIGURATION if is_reduction else change.work.subject
        own_costs = tuple(costs_by_change.get(change, ()))
        steps.append(PlannedChange(change.title, change.before, change.after, own_costs, subject))
    return steps


def replaced_circuits(design: Design) -> set[str]:
    """Return the ids of Today's links that are ordered anew, since a circuit cannot be extended."""
    owned = {link.id for link in measures.circuit_links(design) if link.owned}
    bought = [part for part in parts_of(design) if not part.owned]
    return owned.intersection(key for part in bought for key in part.subjects)


def _parts(today: Design, design: Design, found: Difference, replaced: Sequence[str]) -> Iterator[_Found]:
    """Yield the elements that are bought, and then those that are retired. A replaced one is in both."""
    added = _described(design, (*found.added, *replaced), parts_of(design))
    counts = Counter(noun for (noun, _), elements in added.items() for _ in elements)
    for (noun, text), elements in added.items():
        ids = tuple(element.id for element in elements)
        title, subject = _addition_texts(design, ids, counts[noun])
        _, stage = _KINDS[type(elements[0])]
        yield _Found(title, (), (text,), ids, _Work(stage, subject, product=None))

    if voteless := tuple(node.id for node in design.nodes if not node.votes and node.id in found.added):
        title = msg("Change the votes of {names}", names=_names(design, voteless))
        yield _Found(title, ("1",), ("0",), voteless, _WORK_BY_MEASURE[measures.VOTES])

    retired = _described(today, (*found.removed, *replaced), listed_parts(today))
    all_names = _names(today, [element.id for elements in retired.values() for element in elements])
    work = _Work(_Stage.RETIREMENT, msg("the retirement of {names}", names=all_names))
    for (_, text), elements in retired.items():
        ids = tuple(element.id for element in elements)
        yield _Found(msg("Retire {names}", names=_names(today, ids)), (text,), (), ids, work)


def _described(
    design: Design, ids: Sequence[str], parts: Sequence[BomItem]
) -> dict[tuple[Message, Message], list[Element]]:
    """Group the elements that are alike by their noun and their description."""
    title_by_id = {key: part.title for part in reversed(parts) for key in part.subjects}

    def description(element: Element) -> tuple[Message, Message]:
        noun, _ = _KINDS[type(element)]
        size = gib_text(element.r1.size_gib) if isinstance(element, LunPair) else None
        return noun, title_by_id.get(element.id, with_commas(noun, size))

    return group_by([design.by_id[key] for key in ids if type(design.by_id[key]) in _KINDS], description)


def _addition_texts(design: Design, ids: Sequence[str], count: int) -> tuple[Message, Message]:
    """Return the step that adds these equal elements, and what a summary calls all ``count`` of their kind."""
    names = _names(design, ids)
    install, set_up = msg("Install and cable {names}", names=names), msg("Set up {names}", names=names)
    match design.by_id[ids[0]]:
        case Node():
            if set(ids) <= {node.id for cluster in _clusters(design) for node in cluster.nodes}:
                install = msg_n(
                    "Install and cable {names}, and add it to the cluster",
                    "Install and cable {names}, and add them to the cluster",
                    len(ids),
                    names=names,
                )
            return install, msg_n("{n} new server", "{n} new servers", count)
        case Array():
            return install, msg_n("{n} new array", "{n} new arrays", count)
        case Switch():
            return install, msg_n("{n} new switch", "{n} new switches", count)
        case NetworkLink() | ReplicationLink():
            return set_up, msg_n("{n} new link between the sites", "{n} new links between the sites", count)
        case Site():
            return set_up, msg_n("{n} new site", "{n} new sites", count)
        case LunPair():
            return set_up, _STORAGE
    return set_up, _CONFIGURATION


def _windows(today: Design, design: Design) -> Iterator[_Found]:
    """Yield the steps to another Windows version. A server that is to be retired is still a member, and takes part."""
    level_by_id = {node.id: oldest_era(cluster) for cluster in _clusters(today) for node in cluster.nodes}
    ids_by_way = defaultdict[tuple[Era, Era, bool], list[str]](list)
    for node in today.nodes:
        kept, level = design.find(node.id), level_by_id.get(node.id)
        new = kept.os if isinstance(kept, Node) else level and oldest_era(design)
        if new and new is not node.os:
            ids_by_way[level or node.os, new, level is not None].append(node.id)

    for (old, new, is_cluster), ids in ids_by_way.items():
        subject = msg("the move to {version}", version=facts(new).label)
        for title, before, after in _windows_steps(_names(today, ids), old, new, is_cluster=is_cluster):
            yield _Found(title, (before,), (after,), tuple(ids), _Work(_Stage.WINDOWS, subject))


def _windows_steps(names: Values, old: Era, new: Era, *, is_cluster: bool) -> Iterator[tuple[Message, str, str]]:
    """Yield each step's title, with the version before and after it."""
    is_service_pack = {old, new} == {Era.W2008R2, Era.W2008R2SP1}
    if is_service_pack or not is_cluster:
        yield msg("Change the Windows version of {names}", names=names), facts(old).label, facts(new).label
        return
    rounds = rolling_upgrades(old, new)
    if not rounds:
        rebuild = msg(
            "Reinstall {names} as a new cluster and move the VMs to it, since no rolling upgrade leads to this version",
            names=names,
        )
        yield rebuild, facts(old).label, facts(new).label
    vm_version = facts(old).vm_versions[-1]
    for before, after in pairwise(map(facts, (old, *rounds))):
        if vm_version not in after.vm_versions:
            update = msg("Shut down each VM once, and update its configuration version")
            yield update, f"{vm_version}.0", f"{before.vm_versions[-1]}.0"
            vm_version = before.vm_versions[-1]
        upgrade = msg(
            "Run a rolling upgrade of {names}, one server at a time, and update the cluster functional level",
            names=names,
        )
        yield upgrade, before.label, after.label


def _clusters(design: Design) -> tuple[Design, ...]:
    return () if has_only_single_hosts(design) else voting_clusters(design)


def _measured(today: Design, design: Design, replaced: Sequence[str]) -> Iterator[_Found]:
    """A replaced server is no upgrade, and the count of paths follows that of the servers."""
    kept = without(today, tuple(key for key in replaced if key in today.node_ids))
    outgrown = replaced_circuits(design)
    for change in compare_hardware(kept, design, _WORK_BY_MEASURE):
        if change.measure is measures.REMOTE_PATHS and kept.node_ids != design.node_ids:
            continue
        names, work = _names(design, change.subjects), _WORK_BY_MEASURE[change.measure]
        title = _step_title(change, names)
        if _can_come_early(change, today, design):
            work = replace(work, stage=_Stage.EARLY_QUORUM)
        if change.measure is measures.KEPT_BANDWIDTH and not outgrown.isdisjoint(change.subjects):
            title = msg_n(
                "Replace {names} with a faster circuit, and cancel the old one",
                "Replace {names} with faster circuits, and cancel the old ones",
                len(change.subjects),
                names=names,
            )
            work = _Work(work.stage, msg("the replacement of {names}", names=names), product=None)
        yield _Found(title, change.before, change.after, change.subjects, work)


def _can_come_early(change: HardwareChange, today: Design, design: Design) -> bool:
    """Whether it changes the quorum, and needs neither the new Windows version nor a new server or array."""
    version, witness = cluster_facts(today), design.witness
    if witness is None or witness.kind is WitnessKind.DISK or (witness.hosted_by and not today.find(witness.hosted_by)):
        return False
    if witness.kind is WitnessKind.CLOUD and not version.cloud_witness:
        return False
    if change.measure is measures.PLACED_WITNESS:
        return True
    # The votes are chosen for the final number of servers.
    return change.measure is measures.VOTES and today.node_ids == design.node_ids and version.dynamic_quorum


def _step_title(change: HardwareChange, names: Values) -> Message:
    titles = {
        measures.PRODUCT: msg("Change the storage product"),
        measures.KEPT_MEMORY: msg("Change the memory of {names}", names=names),
        measures.KEPT_CORES: msg("Change the CPUs of {names}", names=names),
        measures.KEPT_DRIVES: msg("Change the drives of {names}", names=names),
        measures.KEPT_CAPACITY: msg("Change the capacity of {names}", names=names),
        measures.VOLUME_SIZE: msg("Resize {names}", names=names),
        measures.VOLUME_COPIES: msg("Change the replication of {names}", names=names),
        measures.PLACED_WITNESS: msg("Change the witness"),
        measures.PLACED_MEDIATOR: msg("Change the mediator"),
        measures.VOTES: msg("Change the votes of {names}", names=names),
        measures.KEPT_BANDWIDTH: msg("Change the bandwidth of {names}", names=names),
    }
    return titles.get(change.measure, msg("Set “{setting}”", setting=change.title))


def _cabling(today: Design, design: Design, replaced: Sequence[str]) -> Iterator[_Found]:
    """Yield the cables that a device which stays gains, loses or moves. A new device is cabled when it is installed."""
    old_names, new_names = device_names(today), device_names(design)
    old, new = _connections(today), _connections(design)

    def change_of(key: str) -> tuple[Values, Values]:
        before, after = old.get(key, []), new.get(key, [])
        lost = [connection for connection in before if connection not in after]
        gained = [connection for connection in after if connection not in before]
        return _connections_text(lost, old_names), _connections_text(gained, new_names)

    kept = [key for key in new_names if key in old_names and key not in replaced]
    work = _Work(_Stage.CABLES, msg("changes to the cabling"), Upgrade.PORT)
    for (before, after), ids in group_by(kept, change_of).items():
        if before or after:
            names = sorted_list(new_names[key] for key in ids)
            yield _Found(msg("Change the cabling of {names}", names=names), before, after, tuple(ids), work)


def _connections(design: Design) -> dict[str, list[_Connection]]:
    """Return the cables by the device at their first end."""
    connections = {}
    for key, cables in group_by(cables_of(design), lambda cable: cable.a.element).items():
        connections[key] = list(dict.fromkeys((_cable_name(design, cable), cable.b.element) for cable in cables))
    return connections


def _cable_name(design: Design, cable: Cable) -> Message | str:
    """Name a cable by its port, unless that is a switch's, whose number is only a proposal."""
    match cable.use:
        case CableUse.PEER:
            return msg("Peer link")
        case CableUse.UPLINK:
            return msg("Uplink")
    return design.name_of(cable.link) if cable.link else cable.a.port


def _connections_text(connections: Sequence[_Connection], names: dict[str, Message | str]) -> Values:
    texts = []
    for far_id, alike in group_by(connections, lambda connection: connection[1]).items():
        texts.append(msg("{ports} to {device}", ports=tuple(port for port, _ in alike), device=names[far_id]))
    return (with_semicolons(*texts),) if texts else ()


def _other_fields(today: Design, design: Design, found: Difference, replaced: Sequence[str]) -> Iterator[_Found]:
    """Yield a change for each field and pair of values, or one for a field that changes in many ways."""
    altered = [change for change in found.altered if _is_work(design, change) and change.element not in replaced]
    if today.node_ids != design.node_ids:  # then the lists of owners follow
        altered = [change for change in altered if change.field not in {"preferred_owners", "possible_owners"}]
    for (path, port), of_field in group_by(altered, lambda change: (change.path, change.port)).items():
        by_values = group_by(of_field, lambda change: _values(today, design, change))
        if len(by_values) > _MOST_VALUES:
            by_values = {(msg("as today"), msg("changed")): of_field}
        for (old, new), alike in by_values.items():
            ids = tuple(dict.fromkeys(change.element for change in alike))
            title = _setting_title(design, path, ids, port)
            if _is_new_default(today, design, path[-1]):
                title = msg("Set “{setting}” to the default of the new Windows version", setting=field_label(path[-1]))
            yield _Found(title, (old,), (new,), ids, _setting_work(design.find(ids[0]), path))


def _is_new_default(today: Design, design: Design, field: str) -> bool:
    """Whether the field is a heartbeat threshold that only follows the Windows version."""
    old, new = oldest_era(today), oldest_era(design)
    if field not in THRESHOLDS or old is None or new is None or old is new:
        return False
    return bool(getattr(design.cluster.heartbeat, field) == getattr(default_heartbeat(new), field))


def _setting_title(design: Design, path: tuple[str, ...], ids: tuple[str, ...], port: str) -> Message:
    setting = field_label(path[-1])
    if ids == (CLUSTER,):
        return msg("Set “{setting}”", setting=setting)
    names = _names(design, ids)
    if path in {("node",), ("site",)}:
        return msg("Move {names}", names=names)
    if path == ("hbas",):
        return msg("Change the number of HBAs in {names}", names=names)
    if path == ("luns",):
        return msg("Move the disks of {names}", names=names)
    if port:
        return msg("Set “{setting}” for {port} of {names}", setting=setting, port=port, names=names)
    return msg("Set “{setting}” for {names}", setting=setting, names=names)


def _setting_work(element: Element | None, path: tuple[str, ...]) -> _Work:
    """Adapters and the network's equipment must be ready before they are cabled."""
    if not isinstance(element, Node):
        is_of_network = isinstance(element, Switch | NetworkLink | ReplicationLink | Network)
        return _Work(_Stage.NETWORK if is_of_network else _Stage.SETTINGS, _CONFIGURATION, product=None)
    if path[0] in {"ports", "nics", "hbas", "hba_rate_mbit"}:
        return _Work(_Stage.NETWORK, msg("new adapters"), Upgrade.PORT, is_upgrade=True)
    return _Work(_Stage.SETTINGS, _CONFIGURATION)


def _is_work(design: Design, change: Altered) -> bool:
    """Whether someone has to make this change, and neither a measure nor a cable says it."""
    element = design.find(change.element)
    is_listed = change.element == CLUSTER or type(element) in _KINDS or isinstance(element, ResourceGroup)
    is_link_rate = isinstance(element, NetworkLink | ReplicationLink) and change.field == "rate_mbit"
    is_measured = is_link_rate or change.path in _CABLE_ENDS or not _MEASURED.isdisjoint(change.path)
    return is_listed and not is_measured and _NO_WORK.isdisjoint(change.path)


def _values(today: Design, design: Design, change: Altered) -> tuple[Message | str, Message | str]:
    return value_text(today, change.field, change.old), value_text(design, change.field, change.new)


def _names(design: Design, ids: Sequence[str]) -> Values:
    return sorted_list(caption(design, key) for key in ids)
