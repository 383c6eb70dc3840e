"""Give new variants and new elements the facts that the other variants already have.

Commands create things with defaults. Left so, a new variant would differ from the others in facts that nobody changed.
For example, the architect draws a secondary site in one variant, and the others call theirs Brno: so does the new one.

Where the other variants disagree, a new value stays if any of them has it. Otherwise the first variant that has a value
wins. Callers pass the ``others`` in that order; ``revise`` puts the variant on the screen first.
"""

from collections.abc import Collection, Sequence

from designer.editing.requirements.differences import has_same_vms
from designer.editing.requirements.fact import ClientFact, Values
from designer.editing.requirements.surroundings import with_inherited_surroundings
from designer.editing.requirements.table import (
    ARRAY_SIZING,
    BACKUP,
    DISTANCE,
    ERA,
    EVACUATION,
    FACTS,
    HOST_NAME,
    HOST_PEAK,
    MAX_LINK,
    OWNED,
    SIZING,
    TARGETS,
    TIER_TARGETS,
    VM_TRAFFIC,
)
from designer.editing.requirements.typed_names import with_typed_names, with_typed_standby_name, with_typed_volume_names
from designer.editing.requirements.vms import VmEdit, can_hold_vms, with_workload_of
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

_ALWAYS_KEPT = (*SIZING, HOST_PEAK, HOST_NAME, ERA, OWNED)
"""The stated facts that a variant with facts of its own keeps, even if another variant states them too."""


def is_rebuilt(before: Design, after: Design) -> bool:
    """Whether an edit changed the storage product, the network layout or the SAN protocol.

    Such an edit replaces elements, and can change a fact such as a VLAN as a side effect.
    """
    return (
        platform_of(before).storage != platform_of(after).storage
        or before.network_layout != after.network_layout
        or before.san != after.san
    )


def as_new_variant(design: Design, others: Sequence[Design]) -> Design:
    """Give a new variant the facts, the VMs and the typed names of the others."""
    variant = with_facts_of_others(design, others)
    is_copy = any(design.by_id == other.by_id for other in others)
    return variant if is_copy else _with_names(variant, others, variant.by_id)


def with_facts_of_others(design: Design, others: Sequence[Design]) -> Design:
    """Give a design the facts and the VMs of the others, and generate it again if its sizes depend on them."""
    variant = _with_surroundings_and_free_vlans(design, others)
    for fact in FACTS:
        variant = _with_inherited_values(fact, variant, fact.settled(variant), _offered_values(fact, others))
    variant = _with_workload(variant, others)

    has_same_inputs = variant.vms == design.vms and _sizing_facts(variant) == _sizing_facts(design)
    return variant if has_same_inputs else generate(variant)


def as_variant_with_own_facts(design: Design, others: Sequence[Design]) -> Design:
    """Fill in what an imported variant, or a copy on another Windows version, does not state itself.

    The variant keeps its VMs, its hosts, what it was sized for, and whatever no other variant states. It is not
    generated again.
    """
    variant = _with_surroundings_and_free_vlans(design, others)
    for fact in FACTS:
        if fact is OWNED and _has_given_hosts(variant):
            continue
        kept_keys = _kept_keys(fact, variant, others)
        replaceable = {key: value for key, value in fact.settled(variant).items() if key not in kept_keys}
        variant = _with_inherited_values(fact, variant, replaceable, _offered_values(fact, others))
    variant = variant if variant.vms else _with_workload(variant, others)
    return variant if _has_given_hosts(variant) else _with_names(variant, others, variant.by_id)


def with_inherited_facts(before: Design, design: Design, others: Sequence[Design]) -> Design:
    """Take back an edit's side effects on facts, and give its new elements the facts of the other variants."""
    was_rebuilt = is_rebuilt(before, design)
    has_lost_last_node = bool(before.nodes) and not design.nodes

    for fact in FACTS:
        if fact is OWNED:  # left to with_kept_equipment
            continue
        # A value that was open counts as new if a rebuild filled it in, but not if the architect typed it.
        old = fact.settled(before) if was_rebuilt else fact.read(before)
        present = fact.settled(design)

        # The Windows version is chosen with a new platform, so it changes by accident only when the last node goes.
        is_side_effect = has_lost_last_node if fact is ERA else was_rebuilt
        if is_side_effect:
            restored = {key: old[key] for key in present if key in old and old[key] != present[key]}
            design = fact.write(design, restored) if restored else design

        if fact in TIER_TARGETS:  # with_settled_tiers gives a new tier its targets
            continue
        added = {key: value for key, value in present.items() if key not in old}
        if added:
            design = _with_inherited_values(fact, design, added, _agreeing_values_first(fact, old, others))

    # The VMs: a variant that had no node for them gets them now, and a rebuild keeps their guest systems.
    if not can_hold_vms(before):
        return _with_workload(design, others)
    if was_rebuilt and len(before.vms) == len(design.vms):
        guest_os_reversal = VmEdit(design, before, ("guest_os",))
        return guest_os_reversal.applied_to(design)
    return _with_known_disks(before, design, others)


def with_inherited_names(before: Design, design: Design, others: Sequence[Design]) -> Design:
    """Give the elements that an edit added, or that a rebuild replaced, the names that were typed for them."""
    if not is_rebuilt(before, design):
        added_ids = design.by_id.keys() - before.by_id.keys()
        return with_typed_names(design, others, added_ids) if added_ids else design
    old_names = {key: getattr(element, "name", "") for key, element in before.by_id.items()}
    new_ids = {key for key, element in design.by_id.items() if getattr(element, "name", "") != old_names.get(key)}
    return _with_names(design, (before, *others), new_ids)


def with_kept_equipment(before: Design, design: Design) -> Design:
    """Adding, deleting or replacing elements does not change what the client owns. Only an edit of an element does.

    In a cluster that exists, each element is one machine: a deleted one is retired, and an added one is new.
    """
    if design.is_in_service and not is_rebuilt(before, design) and _hardware_ids(before) != _hardware_ids(design):
        return design
    owned = owned_equipment(before)
    if any(owned.values()) and (is_rebuilt(before, design) or _hardware_ids(before) != _hardware_ids(design)):
        return with_owned_equipment(design, owned)
    return with_edited_equipment(before, design)


def _with_names(design: Design, others: Sequence[Design], element_ids: Collection[str]) -> Design:
    design = with_typed_standby_name(with_typed_names(design, others, element_ids), others)
    return with_typed_volume_names(design, others)


def _hardware_ids(design: Design) -> set[str]:
    """Return the ids of the elements that can stand for owned equipment."""
    collections = ("sites", "nodes", "arrays", "switches", "network_links", "replication_links")
    return {element.id for name in collections for element in getattr(design, name)}


def _with_surroundings_and_free_vlans(design: Design, others: Sequence[Design]) -> Design:
    """Add the boxes and arrows, and move the design's networks off the VLANs of the VMs that it is about to get."""
    design = with_inherited_surroundings(design, others)
    if others and not design.vm_networks:
        design = with_vlans_avoiding(design, others[0].vms)
    return design


def _kept_keys(fact: ClientFact, design: Design, others: Sequence[Design]) -> set[str]:
    """Return the keys of the values that a variant with facts of its own does not inherit."""
    keys = set(_stated_values(fact, design))
    if fact not in _ALWAYS_KEPT:
        for other in others:
            keys.difference_update(_stated_values(fact, other))
    return keys


def _has_given_hosts(design: Design) -> bool:
    """Whether the design's servers were stated rather than sized, as are hosts that are imported as they are."""
    return any(ValueKind.MEMORY in node.set_values for node in design.nodes)


def _with_known_disks(before: Design, design: Design, others: Sequence[Design]) -> Design:
    """Give each new VM a disk size. Without one it would take its share of a CSV, which differs between variants."""
    unsized = [vm for vm in design.vms if vm.disk_gib is None and vm.id not in before.by_id]
    if not unsized or not any(lun.csv for variant in (design, *others) for lun in variant.luns):
        return design
    disks_gib = WriteLoad(unsized, [lun for lun in design.luns if not lun.csv]).disks_gib
    return with_element(
        design, *(vm.evolve(disk_gib=round(disks_gib[vm.id]), assumed_sizes=vm.assumed_sizes) for vm in unsized)
    )


def _sizing_facts(design: Design) -> list[Values]:
    of_links = (DISTANCE, MAX_LINK, EVACUATION, VM_TRAFFIC)
    facts = (*SIZING, *ARRAY_SIZING, *TARGETS, *TIER_TARGETS, BACKUP, *of_links, ERA, OWNED)
    return [fact.in_force(design) for fact in facts]


def _stated_values(fact: ClientFact, design: Design) -> Values:
    return {key: value for key, value in fact.settled(design).items() if fact.origin(design, key) is FactOrigin.STATED}


def _offered_values(fact: ClientFact, others: Sequence[Design]) -> list[Values]:
    """Return each variant's values for a new variant. One that has no nodes yet does not pass on its defaults."""
    offers = []
    for other in others:
        if fact is ERA and other.is_today:
            continue
        if other.nodes:
            offers.append(fact.settled(other))
        else:
            offers.append(_stated_values(fact, other))
    return offers


def _agreeing_values_first(fact: ClientFact, old: Values, others: Sequence[Design]) -> list[Values]:
    """Return each variant's values for a new element, starting with the variants that agree on the ``old`` ones."""
    agreeing = []
    differing = []
    for other in others:
        values = fact.settled(other)
        if all(values[key] == old[key] for key in old if key in values):
            agreeing.append(values)
        else:
            differing.append(values)
    # A host name from a variant that names its hosts differently would break this variant's series.
    return agreeing if fact is HOST_NAME else agreeing + differing


def _with_inherited_values(fact: ClientFact, design: Design, replaceable: Values, offers: Sequence[Values]) -> Design:
    """Replace each of these values by the first that is offered for its key, unless it is among the offered ones."""
    inherited = {}
    unknown_keys = []
    for key, value in replaceable.items():
        offered = [values[key] for values in offers if key in values]
        if not offered:
            unknown_keys.append(key)
        elif value not in offered:
            inherited[key] = offered[0]
    if inherited:
        design = fact.write(design, inherited)
    if fact is HOST_NAME:
        design = _with_continued_names(design, unknown_keys)
    return design


def _with_continued_names(design: Design, node_ids: Sequence[str]) -> Design:
    """Let the nodes that no other variant has continue the series of their site."""
    for node in map(design.node, node_ids):
        peers = design.nodes_in(node.site)
        name = next_node_name(peers[: peers.index(node)], [other.name for other in design.nodes])
        if name and HOST_NAME.is_default(design, node.id, node.name):
            design = HOST_NAME.write(design, {node.id: name})
    return design


def _with_workload(design: Design, others: Sequence[Design]) -> Design:
    """Give the design the VMs of the first variant that has any, unless it already has those of some variant."""
    sources = [other for other in others if other.vms]
    if not sources or not can_hold_vms(design):
        return design
    if any(has_same_vms(design, source) for source in sources):
        return design
    return with_workload_of(design, sources[0])
