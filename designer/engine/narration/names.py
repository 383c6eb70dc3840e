"""Names of VMs, volumes and equipment, as a status, an ending or a caption lists them."""

from collections.abc import Collection, Iterable

from designer.base.texts import Message, capitalised, msg, msg_n, site_text
from designer.engine.kernel.state import STANDBY_CLUSTER
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.labels.role_texts import counted
from designer.model.witness import WitnessKind
from designer.resilience.cluster.fault_syntax import Loss, LossKind, describe
from designer.resilience.evaluation.name_lists import abbreviated_list

Names = tuple[str | Message, ...]


def has_roles(design: Design, vm_ids: Iterable[str]) -> bool:
    """Whether a text about these must say "roles", because one of them is no VM."""
    return not design.workload.role_ids.isdisjoint(vm_ids)


def vms_text(design: Design, vm_ids: Collection[str]) -> Message | str:
    """Name a single VM, and count several."""
    if len(vm_ids) == 1:
        return design.name_of(next(iter(vm_ids)))
    return counted(len(vm_ids), roles=has_roles(design, vm_ids))


def volumes_text(design: Design, lun_ids: Collection[str]) -> Message | str:
    """Name a single volume, and count several."""
    if len(lun_ids) == 1:
        return design.name_of(next(iter(lun_ids)))
    return msg_n("{n} volume", "{n} volumes", len(lun_ids))


def first_names(design: Design, element_ids: Iterable[str]) -> Names:
    """Name three of the elements, and count the others."""
    return abbreviated_list([design.name_of(element_id) for element_id in element_ids], listed=3)


def nodes_text(design: Design, node_ids: Collection[str]) -> Names:
    """Name the nodes in the order of the design."""
    return abbreviated_list([node.name for node in design.nodes if node.id in node_ids])


def outermost(design: Design, parts: Collection[Loss], whole_sites: Collection[str]) -> list[Loss]:
    """Return the parts without those that another one includes: a site its equipment, a link what it carries.

    A site includes its equipment only if it is among the ``whole_sites``.
    """
    sites = {part.id for part in parts if part.kind is LossKind.SITE and part.id in whole_sites}
    links = {part.id for part in parts if part.kind is LossKind.LINK}
    carried = {link.id for link in design.replication_links if link.carrier in links}
    kept = (part for part in parts if _site_of(design, part) not in sites)
    return [part for part in kept if not (part.kind is LossKind.LINK and part.id in carried)]


def _site_of(design: Design, part: Loss) -> str | None:
    """Return the site with which the part fails or is switched off."""
    if part.kind in {LossKind.NODE, LossKind.ARRAY}:
        return design.node(part.id).site if part.kind is LossKind.NODE else design.site_of(part.id)
    if part.kind is LossKind.MEDIATOR and design.mediator is not None:
        return design.mediator.site
    if part.kind is not LossKind.WITNESS:
        return None
    witness = design.witness
    if part.id == STANDBY_CLUSTER:
        witness = clusters_of(design).standby.witness
    if witness is None:
        return None
    return design.site_of(witness.array) if witness.kind is WitnessKind.DISK and witness.array else witness.site


def parts_text(design: Design, parts: Iterable[Loss], whole_sites: Collection[str]) -> Names:
    """Name the parts. Of a site that is not among the ``whole_sites``, only the network is meant."""
    return abbreviated_list([_part_text(design, part, whole_sites) for part in parts])


def _part_text(design: Design, part: Loss, whole_sites: Collection[str]) -> Message | str:
    name = design.name_of(part.id)
    match part.kind:
        case LossKind.NODE | LossKind.ARRAY | LossKind.SWITCH:
            return name
        case LossKind.SITE:
            return site_text(name) if part.id in whole_sites else msg("the network of {site}", site=name)
        case LossKind.WITNESS:
            return msg("the standby cluster's witness") if part.id == STANDBY_CLUSTER else msg("the witness")
        case LossKind.MEDIATOR:
            return msg("the mediator")
        case _:
            return describe(design, ((part,),))


def at_sentence_start(names: Names) -> Names:
    """Begin the list with a capital letter, unless it begins with a name that the architect has typed."""
    first, *others = names
    return (capitalised(first), *others) if isinstance(first, Message) else names
