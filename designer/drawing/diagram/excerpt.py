"""Extract part of a diagram: the selected symbols, their contents and the links between them."""

from collections.abc import Iterable

from designer.drawing.diagram.placement import members_of
from designer.drawing.graphics.scene import Scene
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.site import Site
from designer.model.surroundings import Arrow
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.auto_layout import witness_site


def excerpt(scene: Scene, design: Design, element_ids: Iterable[str]) -> Scene:
    """Return the items of these elements, the members of sites and the links between them, without badges."""
    wanted = set(element_ids)
    for site_id in [key for key in wanted if isinstance(design.find(key), Site)]:
        wanted.update(members_of(design, site_id))
    wanted |= {link.id for link in design.links() if set(ends_in_order(design, link.id)) <= wanted}
    wanted |= {arrow.id for arrow in design.arrows if wanted.issuperset(arrow.ends)}
    return Scene(
        tuple(
            item
            for item in scene.items
            if (item.element_id in wanted or item.part_of in wanted) and not item.key.startswith("badge:")
        )
    )


def ends_in_order(design: Design, link_id: str) -> tuple[str, str]:
    """Return the ids of a link's ends in drawing order; empty strings if the element is not a link."""
    match design.find(link_id):
        case ReplicationLink(a=a, b=b) | NetworkLink(a=a, b=b):
            return a, b
        case Arrow(a=a, b=b):
            return a, b or a
        case SanLink(node=node, array=array):
            return node, array
        case WitnessPath(site=site) if design.witness is not None:
            return site, design.witness.id
        case _:
            return "", ""


def site_of(design: Design, element_id: str) -> str | None:
    """Return the id of the site that an element is or belongs to, or None."""
    element = design.find(element_id)
    if isinstance(element, Site):
        return element.id
    if design.witness is not None and element_id == design.witness.id:
        return witness_site(design)
    if isinstance(element, VirtualMachine | ResourceGroup):
        vm = next((other for other in design.vms if other.id in {element_id, getattr(element, "vm", "")}), None)
        return design.node(vm.node).site if vm is not None else None
    return getattr(element, "site", None)
