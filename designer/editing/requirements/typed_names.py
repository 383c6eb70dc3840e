"""Give a new variant the names that the architect typed in the others (docs/requirements.md#names-and-placements).

A proposal is built anew, so its primary array is called "Array P". If another variant calls the array at that site
LDS-SAN01, so does the proposal. Only a default name gives way, and the first variant that has a typed one wins.

Two elements are the same if they are of one kind and at the same site. A file share witness at the third site
therefore gives its name neither to a witness disk nor to a share at the secondary site. Volumes are packed anew in each
variant, so they are known by their VMs.
"""

import re
from collections import Counter
from collections.abc import Collection, Hashable, Iterator, Sequence

from designer.assets.translations import all_default_names
from designer.base.grouping import group_by, multimap
from designer.editing.commands.properties import with_setting
from designer.editing.requirements.out_of_date import brought_up_to_date
from designer.editing.requirements.primary_site import reversed_designs
from designer.editing.support.lookups import with_element
from designer.editing.support.witness_name import WITNESS_NAMES
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.array import Array, LunPair
from designer.model.design import Design
from designer.model.link import Network, NetworkLink, ReplicationLink, WitnessPath
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.pool import StoragePool
from designer.model.replica import ReplicaSettings
from designer.model.site import SiteRole
from designer.model.storage.catalogue import PRODUCTS
from designer.model.switch import Switch
from designer.model.witness import Witness
from designer.model.workload import ResourceGroup
from designer.planning.kept_values import with_kept_volumes
from designer.planning.structure.storage_change import is_named_after_hardware

_Named = (
    Node
    | Array
    | StoragePool
    | Switch
    | Network
    | NetworkLink
    | ReplicationLink
    | WitnessPath
    | Witness
    | Mediator
    | ResourceGroup
)

_DEFAULT_PATTERNS: dict[type, str] = {
    Node: r"[PS]\d+",
    StoragePool: r"S2D pool|Pool [PS]",
    Switch: r"Switch [PSW]-[AB]",
    Network: r"Client|Heartbeat|Management|VMs|(Cluster|Live Migration)( B)?|(Replication|Storage|iSCSI) [AB]",
    NetworkLink: r"[LW]AN( [AB])?",
    ReplicationLink: r"Replication",
    WitnessPath: r"Path [PSW]",
    LunPair: r"(CSV|CSV-Local|LUN|Log|LOG-[PS])-\d+|CSV-Standby",
}
"""The default names that are the same in every language and for every product."""
_DEFAULT_STANDBY_NAME = ReplicaSettings().standby_name


def with_typed_names(design: Design, others: Sequence[Design], element_ids: Collection[str]) -> Design:
    """Give these elements, unless they are volumes, the names that were typed for them in the other variants."""
    # At a variant whose sites are swapped, the same roles are other buildings.
    swapped = reversed_designs(design, others)
    for other in others:
        if other not in swapped:
            design = _with_names_of(design, other, element_ids)
    return design


def with_typed_standby_name(design: Design, others: Sequence[Design]) -> Design:
    """Give the standby cluster the name that was typed for it in another variant with two clusters."""
    is_unnamed = any(standby.cluster.name == _DEFAULT_STANDBY_NAME for standby in each_cluster(design)[1:])
    names = (standby.cluster.name for other in others for standby in each_cluster(other)[1:])
    typed_name = next((name for name in names if name != _DEFAULT_STANDBY_NAME), None)
    return with_setting(design, "replica.standby_name", typed_name) if is_unnamed and typed_name else design


def with_typed_volume_names(design: Design, others: Sequence[Design]) -> Design:
    """Give each typed name of a volume to the volume that holds most of its VMs. No disk moves, and no size changes."""
    named = design
    for other in others:
        named = _with_volume_names_of(named, other)
    if named is design or brought_up_to_date(named) is named:
        return named
    # A named CSV is reserved for its VMs, so the others would be packed anew.
    return with_kept_volumes(named)


def has_default_name(design: Design, element: _Named | LunPair) -> bool:
    """Whether the element has a name that the program gives, with or without a number that makes it unique."""
    names = {element.name, re.sub(r" \d+$", "", element.name)}
    match element:
        case ResourceGroup():
            return element.name == design.vm(element.vm).name
        case Array():
            defaults = {words.array_at(letter) for words in all_default_names() for letter in "PSW"}
        case Witness():
            defaults = set(WITNESS_NAMES.values())
        case Mediator():
            defaults = {product.arbitration.mediator for product in PRODUCTS if product.arbitration}
        case _:
            return any(re.fullmatch(_DEFAULT_PATTERNS[type(element)], name) for name in names)
    return not names.isdisjoint(defaults)


def _with_names_of(design: Design, other: Design, element_ids: Collection[str]) -> Design:
    taken = {(type(element), element.name.casefold()) for element in _named_elements(design)}
    renamed = []
    for element, twin in _twins(design, other):
        if element.id not in element_ids or (type(twin), twin.name.casefold()) in taken:
            continue
        if has_default_name(design, element) and not has_default_name(other, twin) and _suits(element, twin):
            renamed.append(element.evolve(name=twin.name))
    return with_element(design, *renamed) if renamed else design


def _suits(element: _Named, twin: _Named) -> bool:
    """Whether the twin's name is true of the element. "PowerStore Leeds" is not, of another maker's array."""
    if isinstance(element, Array) and isinstance(twin, Array) and element.family is not twin.family:
        return not is_named_after_hardware(twin)
    return True


def _twins(design: Design, other: Design) -> Iterator[tuple[_Named, _Named]]:
    """Pair the elements of one kind and place: those with equal ids first, and then the rest in their order."""
    theirs_by_place = group_by(_named_elements(other), lambda element: _kind_and_place(other, element))
    for place, own in group_by(_named_elements(design), lambda element: _kind_and_place(design, element)).items():
        theirs = {twin.id: twin for twin in theirs_by_place.get(place, ())}
        unpaired = []
        for element in own:
            if element.id in theirs:
                yield element, theirs.pop(element.id)
            else:
                unpaired.append(element)
        yield from zip(unpaired, theirs.values(), strict=False)


def _named_elements(design: Design) -> list[_Named]:
    return [element for element in design.elements() if isinstance(element, _Named)]


def _kind_and_place(design: Design, element: _Named) -> tuple[type, Hashable]:
    """Return what two elements must have in common to be the same."""

    def role(site_id: str | None) -> SiteRole | None:
        return design.site(site_id).role if site_id else None

    place: Hashable
    match element:
        case ResourceGroup():
            place = design.vm(element.vm).name.casefold()
        case Network():
            place = element.id
        case NetworkLink():
            place = frozenset((role(element.a), role(element.b)))
        case ReplicationLink():
            place = None
        case Witness():
            place = (element.kind, role(element.site))
        case _:
            place = role(element.site)
    return type(element), place


def _with_volume_names_of(design: Design, other: Design) -> Design:
    taken = {lun.name.casefold() for lun in design.luns}
    typed = {lun.id: lun for lun in other.luns if not has_default_name(other, lun) and lun.name.casefold() not in taken}
    if not typed:
        return design
    unnamed = {lun.id: lun for lun in design.luns if has_default_name(design, lun)}
    renamed = []
    for lun_id, twin_id in _volume_pairs(design, other):
        if lun_id in unnamed and twin_id in typed and unnamed[lun_id].csv == typed[twin_id].csv:
            renamed.append(unnamed.pop(lun_id).evolve(name=typed.pop(twin_id).name))
    return with_element(design, *renamed) if renamed else design


def _volume_pairs(design: Design, other: Design) -> list[tuple[str, str]]:
    """Return pairs of the design's and the other's volume ids, those that have most VMs in common first.

    Volumes without a VM, such as logs, are paired by their ids.
    """
    theirs_by_vm = multimap((vm.name.casefold(), lun_id) for vm in other.vms for lun_id in vm.luns)
    shared_vms: Counter[tuple[str, str]] = Counter()
    for vm in design.vms:
        for lun_id in vm.luns:
            shared_vms.update((lun_id, twin_id) for twin_id in theirs_by_vm.get(vm.name.casefold(), ()))
    used_ids = {lun_id for vm in (*design.vms, *other.vms) for lun_id in vm.luns}
    unused = [(lun.id, lun.id) for lun in design.luns if lun.id not in used_ids]
    return [pair for pair, _ in shared_vms.most_common()] + unused
