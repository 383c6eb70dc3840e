"""Drag and drop in the model tree: VMs move to a node; nodes, arrays and a witness move to a site."""

from designer.editing.commands.placement import MoveIntoSite
from designer.editing.commands.properties import MoveVms
from designer.editing.layout.spacing import offset_into_site
from designer.editing.support import allowed_connections
from designer.editing.undo.command import Command
from designer.model.design import Design, Element
from designer.model.node import Node
from designer.model.site import Site
from designer.model.workload import VirtualMachine


def drop_of(design: Design, element_ids: tuple[str, ...], target_id: str) -> Command | None:
    """Return the command for a drop on a node or site, or on an element in it; None if the drop has no effect."""
    elements, target = [design.find(element_id) for element_id in element_ids], design.find(target_id)
    if not elements or target is None:
        return None
    if all(isinstance(element, VirtualMachine) for element in elements):
        return _onto_node(design, element_ids, target)
    if all(isinstance(element, allowed_connections.SiteMember) for element in elements):
        return _into_site(design, element_ids, target)
    return None


def _onto_node(design: Design, vm_ids: tuple[str, ...], target: Element) -> Command | None:
    node_id = target.id if isinstance(target, Node) else getattr(target, "node", None)
    if node_id is None or all(design.vm(vm_id).node == node_id for vm_id in vm_ids):
        return None
    return MoveVms(design.id, vm_ids, node_id)


def _into_site(design: Design, element_ids: tuple[str, ...], target: Element) -> Command | None:
    site_id = target.id if isinstance(target, Site) else getattr(target, "site", None)
    if site_id is None or all(getattr(design.by_id[element_id], "site", None) == site_id for element_id in element_ids):
        return None
    if any(allowed_connections.move_refusal(design, element_id, site_id) is not None for element_id in element_ids):
        return None
    return MoveIntoSite(design.id, element_ids, site_id, *offset_into_site(design, element_ids, site_id))
