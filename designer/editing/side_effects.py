"""Find what an edit did to a variant beyond what was asked for, and put it into words.

The architect adds the node P3. That also brings its SAN link, moves five VMs to it, and takes the vote from P2. None of
the commands reports this: the effects are the difference between the variant before and after the edit. If any of them
was not asked for, the notice lists them all: "Added P3 and 1 SAN link. 5 VMs moved to P3. P2 now has no quorum vote."
"""

from collections.abc import Callable, Iterator, Sequence, Set

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, sentences
from designer.editing.layout import bounds
from designer.editing.support.lookups import caption
from designer.model.array import Array, ConsistencyGroup, LunPair
from designer.model.design import Design
from designer.model.link import Network, NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.node import Node
from designer.model.note import Note
from designer.model.requirements import USUAL_DISTANCE_KM
from designer.model.site import Site
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.switch import Switch
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.network.routing import planned_networks
from designer.planning.sizing.distance import is_distance_assumed

_MOST_NAMED = 2
_COUNT_TEXTS: dict[type, Callable[[int], Message]] = {
    Site: lambda n: msg_n("{n} site", "{n} sites", n),
    Node: lambda n: msg_n("{n} server", "{n} servers", n),
    Array: lambda n: msg_n("{n} array", "{n} arrays", n),
    LunPair: lambda n: msg_n("{n} volume", "{n} volumes", n),
    ConsistencyGroup: lambda n: msg_n("{n} consistency group", "{n} consistency groups", n),
    VirtualMachine: lambda n: msg_n("{n} VM", "{n} VMs", n),
    ResourceGroup: lambda n: msg_n("{n} resource group", "{n} resource groups", n),
    Network: lambda n: msg_n("{n} network", "{n} networks", n),
    Switch: lambda n: msg_n("{n} switch", "{n} switches", n),
    ReplicationLink: lambda n: msg_n("{n} replication link", "{n} replication links", n),
    NetworkLink: lambda n: msg_n("{n} LAN link", "{n} LAN links", n),
    SanLink: lambda n: msg_n("{n} SAN link", "{n} SAN links", n),
    WitnessPath: lambda n: msg_n("{n} witness path", "{n} witness paths", n),
    Note: lambda n: msg_n("{n} note", "{n} notes", n),
    ExternalBox: lambda n: msg_n("{n} box", "{n} boxes", n),
    Arrow: lambda n: msg_n("{n} arrow", "{n} arrows", n),
}
"""How to count each type of element. A design has at most two of any other type."""
_ALWAYS_COUNTED = frozenset({ResourceGroup, Network, ReplicationLink, NetworkLink, SanLink, WitnessPath, Arrow})
"""Types whose names, such as "Management" or "Path P", do not tell what they are."""


class EditEffects(Struct, frozen=True):
    """What an edit did to one variant, as element ids in listing order.

    A resource group that came or went with its VM is part of that VM, and is not listed.
    """

    added: tuple[str, ...] = ()
    removed: tuple[str, ...] = ()
    moved_vms: tuple[str, ...] = ()
    """The VMs that are on another node."""
    lost_vote: tuple[str, ...] = ()
    gained_vote: tuple[str, ...] = ()
    is_renamed: bool = False
    """Whether the variant has another label."""
    pushed: tuple[str, ...] = ()
    """The sites, and the symbols outside them, that had to make room when an element was added or removed."""
    replanned_networks: tuple[str, ...] = ()
    """The names of the planned networks that came, went or changed their reach with an added or removed element."""
    assumes_distance: bool = False
    """Whether an added element has brought the default distance between the sites."""


class EditRequest(Struct, frozen=True):
    """The effects that the architect has asked for, which are therefore no side effects."""

    element_ids: Set[str] = frozenset()
    """The elements to add, to remove or to put on another node, and the nodes whose vote is to change."""
    renames: bool = False


def edit_effects(before: Design, after: Design) -> EditEffects:
    """Compare a variant before and after an edit."""
    moved_vms = []
    for vm in () if before.vms is after.vms else after.vms:
        old = before.find(vm.id)
        if isinstance(old, VirtualMachine) and old.node != vm.node:
            moved_vms.append(vm.id)
    old_votes = {node.id: node.votes for node in before.nodes}
    added, removed = _ids_only_in(after, before), _ids_only_in(before, after)
    return EditEffects(
        added=added,
        removed=removed,
        moved_vms=tuple(moved_vms),
        lost_vote=tuple(node.id for node in after.nodes if node.votes < old_votes.get(node.id, 1)),
        gained_vote=tuple(node.id for node in after.nodes if node.votes > old_votes.get(node.id, 1)),
        is_renamed=before.label != after.label,
        pushed=_pushed_ids(before, after) if added or removed else (),
        replanned_networks=_replanned_networks(before, after) if added or removed else (),
        assumes_distance=bool(added) and _shows_assumed_distance(after) and not _shows_assumed_distance(before),
    )


def has_side_effects(effects: EditEffects, request: EditRequest) -> bool:
    """Whether the edit did anything that was not asked for."""
    changed_ids = {*effects.added, *effects.removed, *effects.moved_vms, *effects.lost_vote, *effects.gained_vote}
    # A new node is expected to vote.
    has_new_node_without_vote = not set(effects.lost_vote).isdisjoint(effects.added)
    is_renamed_unasked = effects.is_renamed and not request.renames
    if not changed_ids.issubset(request.element_ids) or has_new_node_without_vote or is_renamed_unasked:
        return True
    return bool(effects.pushed or effects.replanned_networks or effects.assumes_distance)


def effects_text(before: Design, after: Design) -> Message:
    """List all effects of an edit. Many elements of one type are given as a count."""
    return sentences(*_effect_sentences(before, after))


def _effect_sentences(before: Design, after: Design) -> Iterator[Message]:
    effects = edit_effects(before, after)
    if effects.added:
        yield msg("Added {elements}.", elements=_names_and_counts(after, effects.added))
    if effects.removed:
        yield msg("Removed {elements}.", elements=_names_and_counts(before, effects.removed))
    if effects.moved_vms:
        vms = _names_and_counts(after, effects.moved_vms)
        host_ids = {after.vm(vm_id).node for vm_id in effects.moved_vms}
        hosts = _names_and_counts(after, [node.id for node in after.nodes if node.id in host_ids])
        yield msg("Reassigned {vms} to {nodes}.", vms=vms, nodes=hosts)
    if count := len(effects.lost_vote):
        nodes = tuple(map(after.name_of, effects.lost_vote))
        yield msg_n("{nodes} now has no quorum vote.", "{nodes} now have no quorum vote.", count, nodes=nodes)
    if count := len(effects.gained_vote):
        nodes = tuple(map(after.name_of, effects.gained_vote))
        yield msg_n("{nodes} now has a quorum vote.", "{nodes} now have a quorum vote.", count, nodes=nodes)
    if effects.pushed:
        yield msg("Moved aside: {elements}.", elements=_names_and_counts(after, effects.pushed))
    if effects.replanned_networks:
        yield msg("Also updated the network plan for {networks}.", networks=effects.replanned_networks)
    if effects.assumes_distance:
        yield msg("The sites are assumed to be {km} km apart.", km=USUAL_DISTANCE_KM)
    if effects.is_renamed:
        yield msg("Renamed the variant to {label} to match its server count.", label=after.label)


def _ids_only_in(design: Design, other: Design) -> tuple[str, ...]:
    own_ids = design.by_id.keys() - other.by_id.keys()
    if not own_ids:
        return ()
    own_ids -= {group.id for group in design.groups if group.vm in own_ids}
    return tuple(element_id for element_id in design.by_id if element_id in own_ids)


def _pushed_ids(before: Design, after: Design) -> tuple[str, ...]:
    old, new = bounds.solid_boxes(before), bounds.solid_boxes(after)
    member_ids = {key for site in after.sites for key in bounds.members_of(after, site.id)}
    # A site that has grown round a new member still covers its old place.
    return tuple(key for key, box in new.items() if key in old and key not in member_ids and not box.contains(old[key]))


def _replanned_networks(before: Design, after: Design) -> tuple[str, ...]:
    """Return the networks' names. One that came or went as an element is listed with the elements."""
    old, new = ({network.id: network for network in planned_networks(design)} for design in (before, after))
    names = []
    for key, network in (old | new).items():
        if key in old and key in new:
            is_replanned = old[key].stretched != new[key].stretched
        else:
            is_replanned = key not in before.by_id and key not in after.by_id
        if is_replanned:
            names.append(network.name)
    return tuple(names)


def _shows_assumed_distance(design: Design) -> bool:
    return len(design.data_sites) > 1 and is_distance_assumed(design)


def _names_and_counts(design: Design, element_ids: Sequence[str]) -> tuple[Message | str, ...]:
    phrases: list[Message | str] = []
    for kind, ids in group_by(element_ids, lambda element_id: type(design.by_id[element_id])).items():
        if kind in _ALWAYS_COUNTED or len(ids) > _MOST_NAMED:
            phrases.append(_COUNT_TEXTS[kind](len(ids)))
        else:
            phrases += [caption(design, element_id) for element_id in ids]
    return tuple(phrases)
