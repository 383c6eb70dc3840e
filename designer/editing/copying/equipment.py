"""Draw the copies of sites, nodes and arrays with the command that a drag from the palette uses.

A copy therefore gets the id, name, place, links and volumes that a dragged element would get. The original lends only
its hardware and what the architect has set on it.

A design has two sites at most, so a copied site becomes the one that is missing or empty. For example, duplicating the
only site, with P1, P2 and Array P, draws the secondary site with S1, S2 and Array S. The VMs belong to the cluster and
are not doubled.
"""

from copy import replace

from msgspec import Struct

from designer.base.texts import msg
from designer.editing.commands.elements import AddElement
from designer.editing.copying.paste import Fragment, no_host_error
from designer.editing.support.allowed_connections import placement_refusal
from designer.editing.support.naming import names_in
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import refusal
from designer.infrastructure.topology.address_plan import claims_of, unclaimed
from designer.model.array import Array
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design, Element
from designer.model.link import NetworkLink, ReplicationLink, SanLink
from designer.model.node import Node
from designer.model.project import Project
from designer.model.site import Site, SiteRole
from designer.model.workload import VirtualMachine

_MAIN_ROLES = (SiteRole.PRIMARY, SiteRole.SECONDARY)


class DrawnEquipment(Struct, frozen=True):
    """The ``project`` with the copies, their ``new_ids`` by those of the originals, and the ``rest`` to be pasted."""

    project: Project
    new_ids: dict[str, str]
    rest: Fragment


def draw_equipment(
    project: Project,
    design_id: str,
    fragment: Fragment,
    *,
    offset: tuple[int, int] | None,
    inside: str | None,
    words: DefaultNames,
) -> DrawnEquipment:
    """Draw the fragment's sites, nodes and arrays; ``offset`` and ``inside`` are those of ``Paste``."""
    design = project.design(design_id)
    if _arrives_whole(design, fragment):
        return DrawnEquipment(project, {}, fragment)

    new_ids: dict[str, str] = {}
    for site, role in _site_roles(design, fragment, inside):
        existing = design.site_with_role(role)
        if existing is None:
            adding = AddElement(design_id, ElementKind.SITE, role=role, wording=words, wired=True, original=site)
            new_ids[site.id] = adding.new_id(project)
            project = adding.apply(project)
        else:
            new_ids[site.id] = existing.id

    places = {place.element: place for place in fragment.places}
    for card in _cards(fragment):
        design = project.design(design_id)
        comes_with_site = card.site in new_ids
        site_id = new_ids[card.site] if comes_with_site else _host_site(design, card, inside)
        kind = ElementKind.NODE if isinstance(card, Node) else ElementKind.ARRAY
        name = card.name if _keeps_name(design, card, site_id) else ""
        original = _without_taken_addresses(design, card)
        adding = AddElement(design_id, kind, inside=site_id, name=name, wording=words, wired=True, original=original)
        if offset is not None and not comes_with_site and card.id in places:
            adding = replace(adding, x=places[card.id].x + offset[0], y=places[card.id].y + offset[1])
        new_ids[card.id] = adding.new_id(project)
        project = adding.apply(project)
    return DrawnEquipment(project, new_ids, _rest(project.design(design_id), fragment, new_ids))


def _sites(fragment: Fragment) -> list[Site]:
    return [element for element in fragment.elements if isinstance(element, Site) and element.role in _MAIN_ROLES]


def _cards(fragment: Fragment) -> list[Node | Array]:
    return [element for element in fragment.elements if isinstance(element, Node | Array)]


def _arrives_whole(design: Design, fragment: Fragment) -> bool:
    """Whether the equipment is pasted with its own ids and links, instead of being drawn anew.

    That is so in a design without nodes, and for an array that was cut and brings its copies of the LUNs back.
    """
    equipment_ids = {site.id for site in _sites(fragment)} | {card.id for card in _cards(fragment)}
    missing_ids = equipment_ids - design.by_id.keys()
    if not design.nodes:
        return bool(missing_ids)
    return any(copy.array in missing_ids for lun in fragment.halves for copy in lun.copies)


def _site_roles(design: Design, fragment: Fragment, inside: str | None) -> list[tuple[Site, SiteRole]]:
    """Choose a role for each copied site: that of the selected site, else a vacant one, its own before the other."""
    sites = _sites(fragment)
    has_cards = bool(_cards(fragment))
    selected = None if inside is None else design.find(inside)
    if len(sites) == 1 and has_cards and isinstance(selected, Site):
        is_other_main_site = selected.role in _MAIN_ROLES and selected.role is not sites[0].role
        if is_other_main_site:
            return [(sites[0], selected.role)]

    vacant = []
    for role in _MAIN_ROLES:
        site = design.site_with_role(role)
        if site is None or (has_cards and not design.nodes_in(site.id) and not design.arrays_in(site.id)):
            vacant.append(role)
    if len(vacant) < len(sites):
        reason = msg("A variant has at most two sites with servers. To enlarge a site, copy its servers instead.")
        raise refusal("sites-complete", reason)
    return [(site, site.role if site.role in vacant else vacant[0]) for site in sites]


def _host_site(design: Design, card: Node | Array, inside: str | None) -> str:
    """Return the selected site, else the original's, else the first that may hold the card."""
    for site_id in (inside, card.site, *(site.id for site in design.sites)):
        if site_id is not None and placement_refusal(design, type(card), site_id) is None:
            return site_id
    raise no_host_error(card.name, design.label)


def _without_taken_addresses(design: Design, card: Node | Array) -> Node | Array:
    """Return the node or array without those of its IP addresses and WWPNs that the design already uses.

    One that was cut elsewhere thus keeps them, and a copy beside its original does not.
    """
    cards: tuple[Node | Array, ...] = (*design.nodes, *design.arrays)
    if any(other.wwpns == card.wwpns for other in cards):
        card = card.evolve(wwpns=())
    freed = unclaimed(card, frozenset(claim.address for claim in claims_of(design)))
    assert isinstance(freed, Node | Array)
    return freed


def _keeps_name(design: Design, card: Node | Array, site_id: str) -> bool:
    """Whether the copy keeps the original's name.

    It does if the name was typed and is free here, and the card comes from another variant to the same site.
    """
    is_typed = card.name != card.id.upper()
    return is_typed and site_id == card.site and card.id not in design.by_id and card.name not in names_in(design)


def _rest(design: Design, fragment: Fragment, new_ids: dict[str, str]) -> Fragment:
    """Return the part of the fragment that is still to be pasted.

    That leaves out the drawn equipment, its links, and the VMs of a copied site that the design has already.
    """
    site_ids = {site.id for site in _sites(fragment)}
    site_card_ids = {card.id for card in _cards(fragment) if card.site in site_ids}
    vm_names = {vm.name for vm in design.vms}
    settled = set(new_ids)
    for element in fragment.elements:
        if not new_ids.keys().isdisjoint(_link_ends(element)):
            settled.add(element.id)
        if isinstance(element, VirtualMachine) and element.node in site_card_ids and element.name in vm_names:
            settled.update((element.id, *element.luns))
    return replace(
        fragment,
        elements=tuple(element for element in fragment.elements if element.id not in settled),
        places=tuple(place for place in fragment.places if place.element not in settled),
    )


def _link_ends(element: Element) -> tuple[str, ...]:
    if isinstance(element, SanLink):
        return element.node, element.array
    if isinstance(element, ReplicationLink | NetworkLink):
        return element.a, element.b
    return ()
