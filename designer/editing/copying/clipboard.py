"""Cut, copy and paste: serialize elements as JSON so that they move between designs, projects and windows.

The JSON holds elements, positions and routes. A copy also includes a site's members and their VMs, a VM's group and
unshared LUNs, and the links attached to any of these. Networks and consistency groups that they use are included as
background, and are added only to a design that has none.

Cut also takes a node's VMs and an array's LUN copies. Another design receives as many of these as it can hold;
:func:`left_out` reports the rest.
"""

import json
from collections.abc import Iterable
from typing import Any

from designer.base.texts import Message, msg, msg_n, sentences
from designer.editing.copying.cut_restore import Cutting, restore_cut
from designer.editing.copying.equipment import draw_equipment
from designer.editing.copying.paste import Fragment, count_skipped, pasted
from designer.editing.layout import bounds
from designer.editing.support.lookups import in_design, in_listing_order, shortened
from designer.editing.support.naming import shared_ids
from designer.editing.support.variant_labels import with_following_label
from designer.editing.support.volumes import exclusive_luns
from designer.editing.undo.command import BaseCommand, refusal
from designer.model.array import LunPair
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import COLLECTION_TYPES, Design, Element
from designer.model.layout import Place, Route
from designer.model.link import SanProtocol
from designer.model.project import Project
from designer.model.site import Site
from designer.model.switch import NetworkLayout
from designer.model.witness import Witness
from designer.model.workload import VirtualMachine

FORMAT = "geocluster/clipboard/1"
MAX_CHARACTERS = 32_000_000


def copy(design: Design, element_ids: Iterable[str]) -> str:
    """Serialize the elements for the clipboard. Ids may be in any order; unknown ids are refused."""
    return json.dumps(_document(design, set(in_listing_order(design, element_ids))), ensure_ascii=False, sort_keys=True)


def cut(design: Design, element_ids: Iterable[str]) -> str:
    """Serialize like :func:`copy`, adding the VMs of nodes and the LUN copies on arrays."""
    chosen = set(in_listing_order(design, element_ids))
    as_copied = _with_dependants(design, chosen)
    removed = _with_dependants(design, _with_hosted_vms(design, chosen))
    removed |= {arrow.id for arrow in design.shown_arrows if {arrow.a, arrow.b} & removed}
    losing_a_copy = [lun for lun in design.luns if lun.id not in removed and lun.arrays & removed]

    document = _document(design, removed)
    document["along"] = sorted(removed - as_copied)
    document["halves"] = [_to_json(lun) for lun in losing_a_copy]
    return json.dumps(document, ensure_ascii=False, sort_keys=True)


def _document(design: Design, chosen: set[str]) -> dict[str, Any]:
    ids = _with_dependants(design, chosen)
    background = _used_by(design, ids) - ids
    ids |= background
    known = bounds.places(design)
    kinds = dict.fromkeys(COLLECTION_TYPES, ())
    collections = {
        name: [_to_json(element) for element in getattr(design, name) if element.id in ids] for name in kinds
    }
    groups = [group for group in design.groups if group.id in ids]
    document: dict[str, Any] = {
        "format": FORMAT,
        "elements": {name: members for name, members in collections.items() if members},
        "places": [_to_json(place) for element_id, place in known.items() if element_id in ids],
        "routes": [_to_json(route) for route in design.layout.routes if route.link in ids],
        "background": sorted(background),
        "network_layout": design.network_layout,
        "san": design.san,
        "unrestricted": [group.id for group in groups if design.node_ids.issubset(group.possible_owners)],
    }
    if design.witness is not None and design.witness.id in ids:
        document["witness"] = _to_json(design.witness)
    return document


def vms_cut_with(design: Design, element_ids: Iterable[str]) -> tuple[str, ...]:
    """Return the ids of the VMs that a cut of these elements must remove too, in design order."""
    ids = _with_dependants(design, _with_hosted_vms(design, set(element_ids)))
    return tuple(vm.id for vm in design.vms if vm.id in ids)


def left_out(design: Design, text: str, *, inside: str | None = None) -> Message | None:
    """Describe the cut elements that cannot be pasted into this design; None if all can."""
    fragment = fragment_of(text)
    if fragment is None:
        return None
    vms, luns = count_skipped(design, fragment, inside=inside)
    no_vms = msg_n(
        "{n} VM was not pasted: {design} has no array with capacity for its disks.",
        "{n} VMs were not pasted: {design} has no array with capacity for their disks.",
        vms,
        design=design.label,
    )
    no_copies = msg_n(
        "The second copy of {n} LUN was not restored: {design} lacks the LUN or the capacity for it.",
        "The second copies of {n} LUNs were not restored: {design} lacks the LUNs or the capacity for them.",
        luns,
        design=design.label,
    )
    warning = sentences(no_vms if vms else None, no_copies if luns else None)
    return warning if vms or luns else None


class Paste(BaseCommand, frozen=True):
    """Paste elements into a design at an offset, with new ids where theirs are taken.

    Without an offset they go to the free position nearest the originals, in the same site. ``inside`` names the site
    for nodes and arrays, or the node or site for VMs, that are pasted without their own. ``equipment`` draws the
    sites, nodes and arrays, and ``paste`` adds the rest.

    ``cutting`` is the cut that produced the text. The first paste restores the originals (see
    :mod:`designer.editing.copying.cut_restore`); later ones add copies.
    """

    design_id: str
    text: str
    dx: int | None = None
    dy: int | None = None
    inside: str | None = None
    cutting: Cutting | None = None
    is_duplicate: bool = False
    """True for Duplicate, which bypasses the clipboard; affects only the label."""
    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        fragment = fragment_of(self.text)
        if fragment is None:
            return msg("Paste")
        what = _fragment_caption(fragment)
        return msg("Duplicate {what}", what=what) if self.is_duplicate else msg("Paste {what}", what=what)

    def apply(self, project: Project) -> Project:
        """Refuse text without elements, and elements that have no possible host in the design."""
        fragment = fragment_of(self.text)
        if fragment is None:
            raise refusal("clipboard-unreadable", msg("The clipboard contains no design elements."))
        after, own = self._received(project, fragment), project.design(self.design_id)
        was = self.cutting.before if self.cutting else None
        if was is None or (was.id, was.label) != (own.id, own.label):
            return after
        # A label that matches the node counts only since the cut is the user's own.
        return after.with_design(with_following_label(project, was, after.design(own.id).evolve(label=own.label)))

    def _received(self, project: Project, fragment: Fragment) -> Project:
        offset = None if self.dx is None or self.dy is None else (self.dx, self.dy)
        if self.cutting is not None:
            restored = restore_cut(project.design(self.design_id), self.cutting, offset=offset, inside=self.inside)
            if restored is not None:
                return in_design(project, self.design_id, lambda _: restored)
        drawn = draw_equipment(project, self.design_id, fragment, offset=offset, inside=self.inside, words=self.wording)
        if any(isinstance(element, Site) and element.id in drawn.new_ids for element in fragment.elements):
            offset = None  # the site has taken its usual place

        def with_rest(design: Design) -> Design:
            taken = shared_ids(project)
            return pasted(design, drawn.rest, offset=offset, inside=self.inside, elsewhere=taken, drawn=drawn.new_ids)

        return in_design(drawn.project, self.design_id, with_rest)


def _with_hosted_vms(design: Design, ids: set[str]) -> set[str]:
    return ids | {vm.id for vm in design.vms if vm.node in ids}


def _with_dependants(design: Design, ids: set[str]) -> set[str]:
    """Add what is copied together with these elements. Each step builds on the earlier ones."""
    copied = ids | _site_contents(design, ids)
    copied |= exclusive_luns(design, copied)
    copied |= {group.id for group in design.groups if group.vm in copied}
    copied |= _attached_links(design, copied)
    # One end brings a link along, but an arrow needs both.
    copied |= {arrow.id for arrow in design.shown_arrows if copied.issuperset(arrow.ends)}
    return copied


def _site_contents(design: Design, ids: set[str]) -> set[str]:
    """Return the members of the sites among the ids, and the VMs on their nodes."""
    contents: set[str] = set()
    for site in design.sites:
        if site.id in ids:
            contents.update(bounds.members_of(design, site.id))
            for node in design.nodes_in(site.id):
                contents.update(vm.id for vm in design.vms_on(node.id))
    return contents


def _attached_links(design: Design, ids: set[str]) -> set[str]:
    links = {link.id for link in design.san_links if {link.node, link.array} & ids}
    links |= {link.id for link in design.replication_links if {link.a, link.b} & ids}
    links |= {link.id for link in design.network_links if {link.a, link.b} & ids}
    if design.witness is not None and design.witness.id in ids:
        links |= {path.id for path in design.witness_paths}
    return links


def _used_by(design: Design, ids: set[str]) -> set[str]:
    """Return the networks and consistency groups that these elements refer to."""
    used = {nic.network for node in design.nodes if node.id in ids for nic in node.nics}
    used |= {network for link in design.network_links if link.id in ids for network in link.networks}
    used |= {network for vm in design.vms if vm.id in ids for network in vm.migration_networks}
    return used | {lun.consistency_group for lun in design.luns if lun.id in ids and lun.consistency_group is not None}


def _to_json(value: Element | Place | Route) -> dict[str, Any]:
    return value.model_dump(mode="json")


def fragment_of(text: str) -> Fragment | None:
    """Parse clipboard text; return None for anything foreign or malformed."""
    if FORMAT not in text or len(text) > MAX_CHARACTERS:
        return None
    try:
        document = json.loads(text)
        if document.get("format") != FORMAT:
            return None
        elements: list[Any] = [
            kind.model_validate_json(json.dumps(member))
            for name, kind in COLLECTION_TYPES.items()
            for member in document.get("elements", {}).get(name, ())
        ]
        if "witness" in document:
            elements.append(Witness.model_validate_json(json.dumps(document["witness"])))
        places = [Place.model_validate_json(json.dumps(place)) for place in document.get("places", ())]
        routes = [Route.model_validate_json(json.dumps(route)) for route in document.get("routes", ())]
        background = frozenset(str(key) for key in document.get("background", ()))
        along = frozenset(str(key) for key in document.get("along", ()))
        halves = tuple(LunPair.model_validate_json(json.dumps(lun)) for lun in document.get("halves", ()))
        unrestricted = frozenset(str(key) for key in document.get("unrestricted", ()))
        layout = NetworkLayout(word) if (word := document.get("network_layout")) else None
        san = SanProtocol(document.get("san", SanProtocol.FC))
    except ValueError, TypeError, AttributeError, RecursionError:
        return None
    if not elements:
        return None
    return Fragment(tuple(elements), tuple(places), tuple(routes), background, along, halves, layout, san, unrestricted)


def _fragment_caption(fragment: Fragment) -> Message | str:
    """Name or count the copied elements: the only site, else top-level symbols, else VMs, else the rest."""
    copied = [element for element in fragment.elements if element.id not in fragment.background | fragment.along]
    sites = [element for element in copied if isinstance(element, Site)]
    standing = [element for element in copied if bounds.has_place(element)]
    vms = [element for element in copied if isinstance(element, VirtualMachine)]
    named = sites if len(sites) == 1 else standing or vms or copied
    if len(named) == 1:
        return shortened(getattr(named[0], "name", "") or getattr(named[0], "text", "") or named[0].id)
    return msg_n("{n} element", "{n} elements", len(named))
