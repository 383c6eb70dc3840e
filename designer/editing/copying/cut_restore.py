"""Restore cut elements into their design, so that cut and paste acts as a move.

Cut elements keep their ids, links and settings. Side effects of the cut (VM placement, second LUN copies, owners,
quorum) are reverted by a three-way merge unless they were edited since. If a cut element exists again or no longer
fits, the caller pastes copies instead.
"""

from collections.abc import Iterable, Sequence

from msgspec import Struct

from designer.base.frozen import Frozen
from designer.editing.commands.placement import put_into_site
from designer.editing.layout import bounds
from designer.editing.layout.shifting import shifted
from designer.editing.layout.spacing import collision_free_offset, with_free_positions
from designer.editing.support import allowed_connections
from designer.editing.support.auto_storage import with_volumes_following
from designer.editing.support.lookups import element_of, with_element
from designer.editing.support.naming import free_name, names_in
from designer.editing.support.new_elements import groups_with_owners
from designer.editing.support.removal import narrowed, without
from designer.model.array import LunPair
from designer.model.design import COLLECTIONS, Design, Element
from designer.model.layout import Place, Route
from designer.model.node import Node
from designer.model.note import Waiver
from designer.model.site import Site
from designer.model.workload import VirtualMachine


class Cutting(Struct, frozen=True):
    """A design before and after a cut. ``element_ids`` are the elements that the user selected."""

    before: Design
    after: Design
    element_ids: tuple[str, ...]


def restore_cut(
    design: Design, cutting: Cutting, *, offset: tuple[int, int] | None, inside: str | None
) -> Design | None:
    """Restore the cut elements at the offset or at their old position; return None if that is impossible.

    ``inside`` names the target site for nodes, arrays and the witness share, or the target node for VMs. Elements that
    are locked or not allowed there return to their original host.
    """
    lost = tuple(key for key in cutting.after.by_id if key not in design.by_id)
    was, left = without(cutting.before, lost), without(cutting.after, lost)
    cut = tuple(key for key in was.by_id if key not in left.by_id)
    if design.id != was.id or not set(cutting.element_ids) <= set(cut) or not _can_restore(design, was, cut):
        return None
    after = _merged(design, was, left, cut)
    moved = _move_to_host(after, was, cut, inside)
    strays = [key for key in cut if bounds.has_place(was.by_id[key]) and _site_of(after, key) != _site_of(moved, key)]
    moved = with_free_positions(moved.evolve(layout=moved.layout.without(frozenset(strays))), strays)
    if offset is None and not strays:
        moved = _with_former_layout(moved, was, left)
    placed = tuple(key for key in cut if moved.layout.place_of(key) is not None and key not in strays)
    dx, dy = _free_offset(was, moved, placed) if offset is None else offset
    return shifted(moved, dict.fromkeys(placed, (dx, dy)))


def _can_restore(design: Design, was: Design, cut: tuple[str, ...]) -> bool:
    """Whether the ids are still free, and so are the unique slots: one site per role and one witness."""
    if any(key in design.by_id for key in cut):
        return False
    if was.witness is not None and was.witness.id in cut and design.witness is not None:
        return False
    return all(design.site_with_role(site.role) is None for site in was.sites if site.id in cut)


def _merged(design: Design, was: Design, left: Design, cut: tuple[str, ...]) -> Design:
    """Add the cut elements and revert the cut's effects on the others."""
    since, everybody = names_in(design) - names_in(left), names_in(design) | names_in(was)

    def named(element: Element) -> Element:
        """Rename the element if a newer one has taken its name."""
        name = getattr(element, "name", "")
        return element.evolve(name=free_name(name, everybody)) if name and name in since else element

    fresh = [node for node in was.nodes if node.id in cut]
    owned = {group.id: group for group in groups_with_owners(design, fresh)}
    changes: dict[str, object] = {}
    for name in COLLECTIONS:
        members = []
        for now in getattr(design, name):
            old, known = was.find(now.id), left.find(now.id)
            members.append(owned.get(now.id, now) if old is None or known is None else _revert(old, known, now))
        changes[name] = _in_order([named(element) for element in getattr(was, name)], cut, members)
    back = was.witness is not None and was.witness.id in cut
    return design.evolve(
        **changes,
        witness=was.witness if back else _revert(was.witness, left.witness, design.witness),
        cluster=_revert(was.cluster, left.cluster, design.cluster),
        network_layout=_revert(was.network_layout, left.network_layout, design.network_layout),
        san=_revert(was.san, left.san, design.san),
        waivers=_revert_waivers(was.waivers, cut, design.waivers),
        layout=design.layout.evolve(
            places=_in_order(was.layout.places, cut, design.layout.places),
            routes=_in_order(was.layout.routes, cut, design.layout.routes),
        ),
    )


def _with_former_layout(design: Design, was: Design, left: Design) -> Design:
    """Undo what the cut did to the rest of the drawing, such as a frame that shrank, unless it was moved since."""
    places = []
    for place in design.layout.places:
        is_untouched = place == left.layout.place_of(place.element)
        places.append((was.layout.place_of(place.element) or place) if is_untouched else place)
    routes = []
    for route in design.layout.routes:
        is_untouched = route == left.layout.route_of(route.link)
        routes.append((was.layout.route_of(route.link) or route) if is_untouched else route)
    return design.evolve(layout=design.layout.evolve(places=tuple(places), routes=tuple(routes)))


def _revert_waivers(was: Sequence[Waiver], cut: tuple[str, ...], now: Sequence[Waiver]) -> tuple[Waiver, ...]:
    """Restore the waivers that the cut narrowed or removed, unless edited since; newer waivers come last."""
    became = narrowed(was, set(cut))
    back = tuple(waiver for waiver in was if waiver not in became or became[waiver] in now)
    covered = {(waiver.rule, waiver.subjects) for waiver in back}
    return (
        *back,
        *(waiver for waiver in now if waiver not in became.values() and (waiver.rule, waiver.subjects) not in covered),
    )


def _in_order[Member: Element | Place | Route](
    was: Iterable[Member], cut: tuple[str, ...], members: Iterable[Member]
) -> tuple[Member, ...]:
    """Insert each cut member after its former predecessor."""
    ordered, last = list(members), -1
    keys = [_key(member) for member in ordered]
    for member in was:
        if _key(member) in cut:
            last += 1
            ordered.insert(last, member)
            keys.insert(last, _key(member))
        elif _key(member) in keys:
            last = keys.index(_key(member))
    return tuple(ordered)


def _key(member: Element | Place | Route) -> str:
    return member.element if isinstance(member, Place) else member.link if isinstance(member, Route) else member.id


def _revert[Value](was: Value, left: Value, now: Value) -> Value:
    """Three-way merge, field by field: restore the value from before the cut unless it was edited since."""
    if was == left:
        return now
    if now == left:
        return was
    match was, left, now:
        case LunPair(), LunPair(), LunPair():
            return _revert_pair(was, left, now)  # type: ignore[return-value]  # of the same type as all three
        case Frozen(), Frozen(), Frozen():
            fields = type(was).model_fields
            return now.evolve(
                **{name: _revert(getattr(was, name), getattr(left, name), getattr(now, name)) for name in fields}
            )
        case tuple(), tuple(), tuple() if len(was) == len(left) == len(now):
            return tuple(map(_revert, was, left, now, strict=False))  # type: ignore[return-value]  # as above
        case tuple(), tuple(), tuple() if len(was) > len(left):
            lost = (member for member in was if member not in left and member not in now)
            return (*now, *lost)  # type: ignore[return-value]  # as above
    return now


def _revert_pair(was: LunPair, left: LunPair, now: LunPair) -> LunPair:
    """Restore the pair's removed copy, unless the LUN has been paired again since."""
    if [copy.array for copy in now.copies] != [copy.array for copy in left.copies]:
        return now
    kept = {copy.array: copy for copy in now.copies}
    copies = [kept.get(copy.array, copy) for copy in was.copies]
    writable = _revert(was.writable, left.writable, now.writable)
    group = _revert(was.consistency_group, left.consistency_group, now.consistency_group)
    r2 = copies[1] if len(copies) > 1 else None
    return now.evolve(r1=copies[0], r2=r2, writable=writable, consistency_group=group)


def _move_to_host(design: Design, was: Design, cut: tuple[str, ...], inside: str | None) -> Design:
    """Move the restored elements to the requested site or node."""
    target = None if inside is None else design.find(inside)
    if isinstance(target, Site):
        loose = [key for key in cut if _site_of(was, key) is not None and _site_of(was, key) not in cut]
        loose += [box.id for box in was.boxes if box.id in cut and box.site is None]
        unlocked = [element_id for element_id in loose if not bounds.is_locked(was, element_id)]
        fitting = tuple(key for key in unlocked if allowed_connections.move_refusal(design, key, target.id) is None)
        return put_into_site(design, fitting, target.id) if fitting else design
    if isinstance(target, Node):
        vms = (element_of(design, key) for key in cut)
        homeless = (vm for vm in vms if isinstance(vm, VirtualMachine) and vm.node not in cut)
        moved = [vm.evolve(node=target.id) for vm in homeless]
        return with_volumes_following(with_element(design, *moved), [vm.id for vm in moved])
    return design


def _site_of(design: Design, element_id: str) -> str | None:
    return next((site.id for site in design.sites if element_id in bounds.members_of(design, site.id)), None)


def _free_offset(was: Design, design: Design, element_ids: tuple[str, ...]) -> tuple[int, int]:
    """Return the common offset that clears the symbols added or moved since the cut; usually zero."""
    old, new = bounds.solid_boxes(was), bounds.solid_boxes(design)
    sites = {site.id for site in design.sites}
    since = [box for key, box in new.items() if key not in {*sites, *element_ids} and old.get(key) != box]
    if not _any_meet((new[key] for key in element_ids if key in new and key not in sites), since):
        return 0, 0
    return collision_free_offset(design, element_ids)


def _any_meet(boxes: Iterable[bounds.Box], others: list[bounds.Box]) -> bool:
    return any(box.meets(other) for box in boxes for other in others)
