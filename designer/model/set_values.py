"""Which values the architect has set, and which are automatic (docs/sizing.md).

Nodes, arrays, links and volumes list their ``set_values``. Typing 768 GiB into a node's memory adds ``MEMORY`` to that
list, and from then on generating leaves the memory alone. The node's cores are not in the list, so they still follow
the workload. The sizes of equipment that the client owns stay too: a value is *fixed* if it is set or owned.

VMs and their groups have such a list too. A VM that is moved by hand gets ``NODE``, and stays on that node. So do
the settings of Hyper-V Replica, for their interval.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from operator import attrgetter
from typing import Any

from designer.base.grouping import multimap
from designer.base.ids import replace_by_id
from designer.model.array import Array, LunPair
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.replica import ReplicaSettings
from designer.model.value_kind import ValueKind
from designer.model.workload import ResourceGroup, VirtualMachine

Generated = Node | Array | LunPair | NetworkLink | ReplicationLink | VirtualMachine | ResourceGroup | ReplicaSettings
"""An element with values that can be automatic."""
ValueKey = tuple[str, ValueKind]
"""One value of a design: the id of its element, and its kind."""

SIZES = (ValueKind.MEMORY, ValueKind.CPU, ValueKind.DRIVES, ValueKind.VOLUME_SIZE, ValueKind.BANDWIDTH)
"""The kinds that are bought."""
PLACEMENT = (ValueKind.NODE, ValueKind.VOLUMES, ValueKind.SECOND_COPY, ValueKind.PREFERRED_OWNERS)
"""The kinds that say where a VM runs, is stored and fails over."""
SETTINGS = (ValueKind.POSSIBLE_OWNERS, ValueKind.CPU_FAMILY, ValueKind.COMPATIBILITY, ValueKind.DIRECTION)
"""The kinds that generating writes only in some designs, such as compatibility mode beside an owned server."""
REPLICA_INTERVAL: ValueKey = (ReplicaSettings.id, ValueKind.INTERVAL)
REPLICA_INTERVAL_PATH = "replica.interval_s"
"""The replication interval of two clusters, and its field among the cluster's settings."""

_OF_LINKS: dict[ValueKind, tuple[str, ...]] = {
    ValueKind.BANDWIDTH: ("rate_mbit",),
    ValueKind.DISTANCE: ("distance_km",),
    ValueKind.LATENCY: ("rtt_us",),
}
_PATHS: dict[type, dict[ValueKind, tuple[str, ...]]] = {
    Node: {
        ValueKind.MEMORY: ("memory_mib",),
        ValueKind.CPU: ("sockets", "cores_per_socket"),
        ValueKind.DRIVES: ("drives", "drive_gib"),
        ValueKind.VOTE: ("votes",),
        ValueKind.CPU_FAMILY: ("cpu_family",),
        ValueKind.COMPATIBILITY: ("processor_compatibility",),
    },
    Array: {ValueKind.VOLUME_SIZE: ("planned_gib",)},
    LunPair: {ValueKind.VOLUME_SIZE: ("r1.size_gib", "r2.size_gib"), ValueKind.DIRECTION: ("writable",)},
    NetworkLink: _OF_LINKS,
    ReplicationLink: _OF_LINKS,
    VirtualMachine: {
        ValueKind.NODE: ("node",),
        ValueKind.VOLUMES: ("luns",),
        ValueKind.SECOND_COPY: ("replicated", "kept_local"),
    },
    ResourceGroup: {ValueKind.PREFERRED_OWNERS: ("preferred_owners",), ValueKind.POSSIBLE_OWNERS: ("possible_owners",)},
    ReplicaSettings: {ValueKind.INTERVAL: ("interval_s",)},
}
"""The fields that hold each value, as dotted paths."""
_COLLECTIONS = ("nodes", "arrays", "luns", "network_links", "replication_links", "vms", "groups")


def kinds_of(element: object) -> tuple[ValueKind, ...]:
    """Return the kinds of values that the element has; none for an element such as a site."""
    return tuple(_PATHS.get(type(element), ()))


def kind_at(element: object, path: str) -> ValueKind | None:
    """Return the value to which a field belongs, such as ``CPU`` for a node's ``sockets``."""
    for kind, paths in _PATHS.get(type(element), {}).items():
        if path in paths:
            return kind
    return None


def automatic_paths(element: object) -> list[str]:
    """Return the fields whose numbers generating may change, as dotted paths."""
    if not isinstance(element, Generated):
        return []
    by_kind = _PATHS[type(element)]
    return [path for kind, paths in by_kind.items() if not is_fixed(element, kind) for path in paths]


def value_of(element: Generated, kind: ValueKind) -> tuple[Any, ...]:
    """Return what is in the value's fields, such as ``(2, 16)`` for two sockets of 16 cores."""
    if isinstance(element, LunPair) and kind is ValueKind.VOLUME_SIZE:
        return tuple(copy.size_gib for copy in element.copies)
    return tuple(attrgetter(path)(element) for path in _PATHS[type(element)][kind])


def is_fixed(element: Generated, kind: ValueKind) -> bool:
    """Whether generating must leave the value as it is."""
    return kind in element.set_values or (kind in SIZES and is_owned(element))


def is_owned(element: Generated) -> bool:
    return isinstance(element, Node | Array | NetworkLink | ReplicationLink) and element.owned


def set_rate_mbit(link: NetworkLink | ReplicationLink) -> int | None:
    return link.rate_mbit if ValueKind.BANDWIDTH in link.set_values else None


def as_set[Element: Generated](element: Element, *kinds: ValueKind) -> Element:
    return _with_set_values(element, {*element.set_values, *kinds})


def as_automatic[Element: Generated](element: Element, *kinds: ValueKind) -> Element:
    if ValueKind.NODE in kinds and isinstance(element, VirtualMachine) and element.is_held:
        element = element.evolve(is_held=False)
    return _with_set_values(element, set(element.set_values).difference(kinds))


def with_changes_set[Element: Generated](before: Element, after: Element) -> Element:
    """Return ``after`` with the values set in which it differs from ``before``."""
    changed = [kind for kind in kinds_of(after) if value_of(before, kind) != value_of(after, kind)]
    return as_set(after, *changed)


def set_in_all(nodes: Sequence[Node]) -> tuple[ValueKind, ...]:
    """Return the sizes that are set alike in all these nodes, which a further node of their site takes over.

    The size of a single server among several, or of one that the client owns, says nothing about the next.
    """
    shared = []
    for kind in (ValueKind.MEMORY, ValueKind.CPU, ValueKind.DRIVES, ValueKind.CPU_FAMILY, ValueKind.COMPATIBILITY):
        are_set = all(kind in node.set_values and not node.owned for node in nodes)
        if are_set and len({value_of(node, kind) for node in nodes}) == 1:
            shared.append(kind)
    return tuple(shared)


def generated_elements(design: Design) -> Iterator[Generated]:
    for name in _COLLECTIONS:
        yield from getattr(design, name)
    yield from design.generated_settings


def values_of(design: Design, element_ids: Iterable[str]) -> list[ValueKey]:
    """Return every value of these elements that can be automatic."""
    return [(element_id, kind) for element_id in element_ids for kind in kinds_of(design.find(element_id))]


def with_each(design: Design, change: Callable[[Generated], Generated]) -> Design:
    """Apply a change to every such element. If it changes none, the result is the very same design."""
    changes: dict[str, object] = {}
    for name in _COLLECTIONS:
        elements = tuple(map(change, getattr(design, name)))
        if elements != getattr(design, name):
            changes[name] = elements
    for settings in design.generated_settings:
        replica = change(settings)
        if replica != settings:
            changes["cluster"] = design.cluster.evolve(replica=replica)
    return design.evolve(**changes) if changes else design


def with_set(design: Design, values: Iterable[ValueKey]) -> Design:
    """Mark these values as set, as far as the design has their elements."""
    kinds_by_element = multimap(values)
    return with_each(design, lambda element: as_set(element, *kinds_by_element.get(element.id, ())))


def automatic_values(design: Design, kinds: Collection[ValueKind] = tuple(ValueKind)) -> Iterator[ValueKey]:
    """Yield the values of these kinds that are neither set nor owned."""
    for element in generated_elements(design):
        for kind in kinds_of(element):
            if kind in kinds and not is_fixed(element, kind):
                yield element.id, kind


def with_automatic(design: Design, kinds: Collection[ValueKind] = SIZES) -> Design:
    """Make these kinds automatic in every element. The numbers stay until the design is generated again.

    An array's capacity counts as a volume size: it is automatic while none is entered.
    """
    design = with_each(design, lambda element: as_automatic(element, *kinds))
    if ValueKind.VOLUME_SIZE not in kinds:
        return design
    bought = [array.evolve(usable_gib=None) for array in design.arrays if not array.owned]
    return design.evolve(arrays=replace_by_id(design.arrays, *bought))


def _with_set_values[Element: Generated](element: Element, kinds: Collection[ValueKind]) -> Element:
    """The list has one order, so that equal designs stay equal."""
    ordered = tuple(kind for kind in ValueKind if kind in kinds) if kinds else ()
    if ordered == element.set_values:
        return element
    changed: Element = element.evolve(set_values=ordered)  # type: ignore[assignment]  # evolve keeps the type
    return changed
