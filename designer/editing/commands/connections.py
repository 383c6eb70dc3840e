"""Commands that connect elements, and move the ends of their links."""

from designer.base.ids import next_id
from designer.base.texts import Message, msg
from designer.editing.support import allowed_connections
from designer.editing.support.allowed_connections import ConnectionKind, lan_end, link_kind
from designer.editing.support.allowed_connections import refusal as joining_refusal
from designer.editing.support.auto_storage import unlinked_arrays, with_wired_storage
from designer.editing.support.by_architecture import editing_of
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import (
    element_of,
    in_design,
    with_element,
    with_new,
)
from designer.editing.support.naming import free_id, free_name, names_in, shared_ids
from designer.editing.support.new_elements import new_witness_path
from designer.editing.support.usual_routes import as_usual_route
from designer.editing.undo.command import BaseCommand, refusal
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.design import Design, Link
from designer.model.layout import Route, Waypoint
from designer.model.link import LinkProtocol, NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.node import Node
from designer.model.note import Note
from designer.model.pool import StoragePool
from designer.model.project import Project
from designer.model.set_values import values_of
from designer.model.site import Site
from designer.model.storage.product import HostPaths
from designer.model.surroundings import Arrow
from designer.model.view import View
from designer.model.witness import WitnessKind
from designer.planning.generate import generate_values
from designer.planning.platforms import platform_of
from designer.planning.storage_choice import host_paths, storage_choice_of
from designer.planning.structure.storage_change import remote_paths

_ENDS: dict[type, tuple[str, ...]] = {
    ReplicationLink: ("a", "b"),
    NetworkLink: ("a", "b"),
    Arrow: ("a", "b"),
    SanLink: ("node", "array"),
    WitnessPath: ("site",),
}
"""The fields that hold each link type's ends, in drawing order."""


class Connect(DesignCommand, frozen=True):
    """Connect two elements, in either order; their types determine the type of link.

    Node and array: SAN. Two arrays: replication. Two sites, or a node at each: LAN with all networks of the design.
    Site and witness or mediator: witness path. A note and anything: callout. A box and anything else: arrow.
    A link between the sites gets its automatic bandwidth, distance and latency.

    The first link between the arrays of a stretched cluster brings the replicated volumes. Connecting two arrays again
    changes nothing, and ``new_id`` is their link.
    """

    a: str
    b: str

    def label(self, project: Project) -> Message:
        return msg("Connect {a} and {b}", a=self._captions(project, self.a), b=self._captions(project, self.b))

    def apply(self, project: Project) -> Project:
        if arrow := self._arrow(project):
            return arrow.apply(project)
        link_id = self.new_id(project)
        if _replication_between(project.design(self.design_id), self.a, self.b):
            return project
        # The link's figures depend on its cabling, which follows the edit.
        cabled = in_design(project, self.design_id, self._edit)
        if not project.design(self.design_id).replication_links:
            cabled = in_design(cabled, self.design_id, _with_remote_paths)
        return in_design(cabled, self.design_id, lambda design: generate_values(design, values_of(design, [link_id])))

    def _arrow(self, project: Project) -> AddArrow | None:
        is_arrow = _kind(project.design(self.design_id), self.a, self.b) is ConnectionKind.ARROW
        return AddArrow(self.design_id, self.a, self.b) if is_arrow else None

    def _edit(self, design: Design) -> Design:
        """Refuse what :func:`designer.editing.support.allowed_connections.refusal` does not allow."""
        reason = joining_refusal(design, self.a, self.b)
        if reason is not None:
            raise refusal("cannot-connect", reason, self.a, self.b)
        note = self._note(design)
        if note is not None:
            return with_element(design, note.evolve(about=self.b if note.id == self.a else self.a))
        if self._starts_replication(design):
            return with_wired_storage(design, ENGLISH_NAMES)
        link = self._link(design)
        linked = with_new(design, [link])
        if isinstance(link, NetworkLink) and link.route == "A":  # every variant lists route A first
            return linked.evolve(network_links=(link, *design.network_links))
        return linked

    def new_id(self, project: Project) -> str:
        """Return the id that the link will get; for a callout, the note's id."""
        if arrow := self._arrow(project):
            return arrow.new_id(project)
        design = project.design(self.design_id)
        existing = self._note(design) or _replication_between(design, self.a, self.b)
        return (existing or self._link(design)).id

    def _starts_replication(self, design: Design) -> bool:
        """Whether these are the arrays that await their link, and a platform or the volumes tell their product."""
        has_product = design.platform is not None or bool(design.luns)
        return has_product and {array.id for array in unlinked_arrays(design)} == {self.a, self.b}

    def _note(self, design: Design) -> Note | None:
        """Return the end that is a note, if any."""
        ends = (design.find(self.a), design.find(self.b))
        return next((end for end in ends if isinstance(end, Note)), None)

    def _link(self, design: Design) -> Link:
        reason = joining_refusal(design, self.a, self.b)
        if reason is not None:
            raise refusal("cannot-connect", reason, self.a, self.b)
        first, second = element_of(design, self.a), element_of(design, self.b)
        match link_kind(first, second):
            case ConnectionKind.SAN:
                node, array = (self.a, self.b) if isinstance(first, Node) else (self.b, self.a)
                return _san(design, node, array)
            case ConnectionKind.REPLICATION:
                return _replication(design, self.a, self.b)
            case ConnectionKind.LAN:
                return _lan(design, lan_end(first), lan_end(second))
            case _:
                return new_witness_path(design, self.a if isinstance(first, Site) else self.b)


class AddArrow(BaseCommand, frozen=True):
    """Draw an arrow from the element ``a`` to the element ``b``. ``view`` is by default that of its ends.

    Without ``b``, it leads to its ``free_end``.
    """

    design_id: str
    a: str
    b: str | None
    view: View | None = None
    free_end: Waypoint | None = None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add an arrow")

    def apply(self, project: Project) -> Project:
        before = project.design(self.design_id)
        view = self.view or allowed_connections.arrow_view(before, self.a, self.b)
        arrow = Arrow(id=self.new_id(project), a=self.a, b=self.b, free_end=self.free_end, view=view)
        _check_arrow(before, arrow)
        return in_design(project, self.design_id, lambda design: with_new(design, [arrow]))

    def new_id(self, project: Project) -> str:
        return next_id("arrow-", shared_ids(project))


def with_arrow_end(design: Design, arrow: Arrow, field: str, to: str | None) -> Design:
    """Move the end ``a`` or ``b``. Moving it to the other end reverses the arrow, and None makes ``b`` a free end."""
    if getattr(arrow, field) == to:
        return design
    if arrow.b is not None and to in arrow.ends:
        moved = arrow.evolve(a=arrow.b, b=arrow.a)
    else:
        moved = arrow.evolve(a=to) if field == "a" else arrow.evolve(b=to, free_end=None)
    _check_arrow(design, moved)
    return with_element(design, moved).evolve(layout=design.layout.without(frozenset({arrow.id})))


def _check_arrow(design: Design, arrow: Arrow) -> None:
    if (reason := allowed_connections.arrow_refusal(design, arrow.a, arrow.b, arrow.view)) is not None:
        raise refusal("cannot-connect", reason, *arrow.ends)


class MoveEnd(DesignCommand, frozen=True):
    """Reconnect a link from ``end`` to another element. It keeps its properties and loses its waypoints.

    ``end`` is None for the free end of an arrow.
    """

    link_id: str
    end: str | None
    to: str

    def label(self, project: Project) -> Message:
        line, element = self._captions(project, self.link_id), self._captions(project, self.to)
        return msg("Reconnect {line} to {element}", line=line, element=element)

    def _edit(self, design: Design) -> Design:
        """Refuse if a new link of this type would not be allowed there."""
        link = element_of(design, self.link_id)
        field = next((name for name in _ENDS.get(type(link), ()) if getattr(link, name) == self.end), None)
        if field is None:
            line, element = design.name_of(self.link_id), design.name_of(self.end or "")
            raise refusal(
                "not-an-end", msg("{line} is not connected to {element}.", line=line, element=element), self.link_id
            )
        if isinstance(link, Arrow):
            return with_arrow_end(design, link, field, self.to)
        if self.end is None or self.to == self.end:
            return design
        other = next(end for end in ends_of(design, self.link_id) if end != self.end)
        reason = joining_refusal(design, other, self.to)
        if reason is None and _kind(design, other, self.to) is not _kind(design, other, self.end):
            reason = msg("That would change the link type. Draw a new link instead.")
        if reason is None and _replication_between(design, other, self.to):
            reason = msg("{a} and {b} are already connected.", a=design.name_of(other), b=design.name_of(self.to))
        if reason is not None:
            raise refusal("cannot-connect", reason, other, self.to)
        moved = with_element(design, link.evolve(**{field: self.to}))
        return moved.evolve(layout=moved.layout.with_route(Route(link=self.link_id, waypoints=())))


def ends_of(design: Design, link_id: str) -> tuple[str, ...]:
    """Return the ids of a link's ends in drawing order; empty if the element is not a link."""
    link = design.find(link_id)
    if isinstance(link, Arrow):
        return link.ends
    ends = tuple(getattr(link, name) for name in _ENDS.get(type(link), ()))
    witness = design.witness
    target = witness if witness is not None and witness.kind is not WitnessKind.DISK else design.mediator or witness
    return (*ends, target.id) if isinstance(link, WitnessPath) and target is not None else ends


def _kind(design: Design, a: str, b: str) -> ConnectionKind | None:
    return link_kind(design.find(a), design.find(b))


def _san(design: Design, node_id: str, array_id: str) -> SanLink:
    array = design.array(array_id)
    is_remote = array.site != design.node(node_id).site
    return SanLink(
        id=free_id(f"san-{node_id}"[:64], design.by_id),
        node=node_id,
        array=array_id,
        rate_mbit=design.node(node_id).hba_rate_mbit,
        carried_by=allowed_connections.carrier_to(design, array) if is_remote else None,
    )


def _replication_between(design: Design, a: str, b: str) -> ReplicationLink | None:
    return next((link for link in design.replication_links if {link.a, link.b} == {a, b}), None)


def _replication(design: Design, a: str, b: str) -> ReplicationLink:
    name = free_name("Replication", names_in(design))
    link = ReplicationLink(id=free_id("link-replication", design.by_id), name=name, a=a, b=b)
    if isinstance(design.store(a), StoragePool):
        return link.evolve(protocol=LinkProtocol.SMB)
    return link.evolve(protocol=platform_of(design).product.protocol or link.protocol)


def _with_remote_paths(design: Design) -> Design:
    """Let a first replication link carry the hosts' paths to the other array, unless a deleted one carried none."""
    if design.had_local_paths and design.replication_links:
        return design.evolve(had_local_paths=False)
    choice = storage_choice_of(design)
    if choice is None or not host_paths(choice.product) or choice.paths is HostPaths.UNIFORM:
        return design
    paths = remote_paths(design.san_links, design.replication_links, lambda key: free_id(key, design.by_id))
    return with_new(design, paths) if paths else design


def _inherited(design: Design, twin: NetworkLink) -> dict[str, object]:
    """Return what a further link takes from the first one between the same ends."""
    figures = twin.model_dump(include={"rate_mbit", "rtt_us", "distance_km", "set_values"})
    return {"name": _name_beside(twin.name, names_in(design)), **figures}


def _name_beside(twin_name: str, taken: frozenset[str]) -> str:
    """Return the missing name of a pair, such as LAN A beside LAN B, or else the next free one."""
    stem, _, side = twin_name.rpartition(" ")
    if not stem or side not in {"A", "B"}:
        return free_name(twin_name, taken)
    partner = f"{stem} B" if side == "A" else f"{stem} A"
    return free_name(stem if partner in taken else partner, taken)


def _lan(design: Design, a: str, b: str) -> NetworkLink:
    networks = tuple(network.id for network in design.networks)
    name = free_name("LAN", names_in(design))
    link = NetworkLink(id=free_id("link-lan", design.by_id), name=name, a=a, b=b, networks=networks)
    if twin := next((other for other in design.network_links if {other.a, other.b} == {a, b}), None):
        # Routes between switches stand in for each other, so they carry the same networks.
        carried = twin.networks if twin.switches else editing_of(design).networks_beside(twin)
        link = link.evolve(**_inherited(design, twin), networks=carried, route=_free_route(design))
    return as_usual_route(design, link)


def _free_route(design: Design) -> str:
    """Return the one of the routes A and B that has no link while the other has; otherwise no route."""
    free = {"A", "B"} - {link.route for link in design.network_links}
    return free.pop() if len(free) == 1 else ""
