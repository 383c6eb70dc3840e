"""What is new in a project starts with the facts of the other variants, so that the program makes no difference."""

from collections.abc import Sequence

from designer.editing.support.lookups import with_element
from designer.editing.support.naming import next_node_name
from designer.model.design import Design
from designer.model.requirements import FactOrigin
from designer.model.value_kind import ValueKind
from designer.model.write_load import WriteLoad
from designer.planning.generate import generate
from designer.planning.network.vm_networks import with_vlans_avoiding
from designer.planning.owned_equipment import owned_equipment, with_edited_equipment, with_owned_equipment
from designer.planning.platforms import platform_of
from designer.requirements.differences import has_same_vms
from designer.requirements.fact import ClientFact, Values
from designer.requirements.surroundings import with_inherited_surroundings
from designer.requirements.table import (
    DISTANCE,
    ERA,
    FACTS,
    HOST_NAME,
    HOST_PEAK,
    MAX_LINK,
    OWNED,
    SIZING,
    TARGETS,
    TIER_TARGETS,
)
from designer.requirements.vms import VmEdit, can_hold_vms, with_workload_of


def is_rebuilt(before: Design, after: Design) -> bool:
    """Whether an edit changed the product or the cabling. What that does to a fact was not asked for."""
    old, new = ((platform_of(design).storage, design.network_layout, design.san) for design in (before, after))
    return old != new


def as_new_variant(design: Design, others: Sequence[Design], *, keeps_stated: bool) -> Design:
    """Give a new variant the facts of the first of the ``others``, except where it agrees with any of them.

    With ``keeps_stated``, as for an imported one, it also keeps its VMs, its hosts, what it was sized for, and what it
    alone states. Otherwise it is generated again if it inherits anything that sizes depend on.
    """
    made = design = with_inherited_surroundings(design, others)
    if others and not design.vm_networks:
        design = with_vlans_avoiding(design, others[0].vms)
    for fact in FACTS:
        own = fact.settled(design)
        kept = set(_stated(fact, design) if keeps_stated else ())
        if fact is OWNED and keeps_stated and _has_given_hosts(design):
            continue
        if fact not in {*SIZING, HOST_PEAK, HOST_NAME, ERA, OWNED}:
            kept.difference_update(*(_stated(fact, other) for other in others))
        theirs = [fact.settled(other) if other.nodes else _stated(fact, other) for other in others]
        design = _inherited(fact, design, {key: own[key] for key in own if key not in kept}, theirs)
    if keeps_stated and design.vms:
        return design
    design = _with_workload(design, others)
    if keeps_stated or (design.vms, *_sizing_facts(design)) == (made.vms, *_sizing_facts(made)):
        return design
    return generate(design)


def with_inherited_facts(before: Design, design: Design, others: Sequence[Design]) -> Design:
    """Give an edited design's new sites, links, networks and nodes the facts of the variants that it agrees with."""
    was_rebuilt = is_rebuilt(before, design)
    for fact in (fact for fact in FACTS if fact is not OWNED):
        old, own = fact.settled(before) if was_rebuilt else fact.read(before), fact.settled(design)
        # A new platform can bring another version, which was asked for. Deleting the last node was no such request.
        is_side_effect = bool(before.nodes) and not design.nodes if fact is ERA else was_rebuilt
        if is_side_effect and (touched := {key: old[key] for key in own if old.get(key, own[key]) != own[key]}):
            design = fact.write(design, touched)
        if fact not in TIER_TARGETS and (new := {key: own[key] for key in own if key not in old}):
            theirs = [fact.settled(other) for other in others]
            agreeing = [values for values in theirs if all(values.get(key, old[key]) == old[key] for key in old)]
            design = _inherited(fact, design, new, agreeing if fact is HOST_NAME else agreeing + theirs)
    if not can_hold_vms(before):
        return _with_workload(design, others)
    if was_rebuilt and len(before.vms) == len(design.vms):
        return VmEdit(design, before, ("guest_os",)).applied_to(design)
    return _with_known_disks(before, design, others)


def with_kept_equipment(before: Design, design: Design) -> Design:
    """Adding, deleting or replacing elements does not change what the client owns. Only an edit of an element does."""
    owned = owned_equipment(before)
    has_other_places = any(owned.values()) and (is_rebuilt(before, design) or _places(before) != _places(design))
    return with_owned_equipment(design, owned) if has_other_places else with_edited_equipment(before, design)


def _places(design: Design) -> set[str]:
    collections = ("sites", "nodes", "arrays", "switches", "network_links", "replication_links")
    return {element.id for name in collections for element in getattr(design, name)}


def _has_given_hosts(design: Design) -> bool:
    """Whether the design's servers were stated rather than sized, as are hosts that are imported as they are."""
    return any(ValueKind.MEMORY in node.set_values for node in design.nodes)


def _with_known_disks(before: Design, design: Design, others: Sequence[Design]) -> Design:
    """A new VM without a disk size would take its share of a CSV, which is another in each variant."""
    vms = [vm for vm in design.vms if vm.disk_gib is None and vm.id not in before.by_id]
    if not vms or not any(lun.csv for each in (design, *others) for lun in each.luns):
        return design
    own = WriteLoad(vms, [lun for lun in design.luns if not lun.csv]).disks_gib
    return with_element(design, *(vm.evolve(disk_gib=round(own[vm.id])) for vm in vms))


def _sizing_facts(design: Design) -> list[Values]:
    return [fact.read(design) for fact in (*SIZING, *TARGETS, *TIER_TARGETS, DISTANCE, MAX_LINK, ERA, OWNED)]


def _stated(fact: ClientFact, design: Design) -> Values:
    return {key: value for key, value in fact.settled(design).items() if fact.origin(design, key) is FactOrigin.STATED}


def _inherited(fact: ClientFact, design: Design, new: Values, others: Sequence[Values]) -> Design:
    known = {key: [values[key] for values in others if key in values] for key in new}
    taken = {key: values[0] for key, values in known.items() if values and new[key] not in values}
    design = fact.write(design, taken) if taken else design
    return _with_continued_names(design, [key for key in new if not known[key]]) if fact is HOST_NAME else design


def _with_continued_names(design: Design, node_ids: Sequence[str]) -> Design:
    """Let the nodes that no other variant has continue the series of their site."""
    for node in map(design.node, node_ids):
        peers = design.nodes_in(node.site)
        name = next_node_name(peers[: peers.index(node)], [other.name for other in design.nodes])
        if name and HOST_NAME.is_default(design, node.id, node.name):
            design = HOST_NAME.write(design, {node.id: name})
    return design


def _with_workload(design: Design, others: Sequence[Design]) -> Design:
    loaded = [other for other in others if other.vms]
    if not loaded or not can_hold_vms(design) or any(has_same_vms(design, other) for other in loaded):
        return design
    return with_workload_of(design, loaded[0])
