"""What a close-up is about, where its parts stand, and the helpers that all of its parts draw with."""

from collections.abc import Iterable

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.drawing.diagram.placement import places_of
from designer.drawing.graphics.geometry import Point, Rect, rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import STACK_LEADING, Lettering, Style
from designer.drawing.graphics.marks import Mark, bounds_of, card
from designer.drawing.graphics.scene import SYMBOL_Z, SceneItem
from designer.engine.kernel.state import MOVEMENTS, ClusterState, Phase, Procedure, ProcedureKind
from designer.engine.kernel.timeline import Timeline
from designer.engine.status.run_kind import has_one_move_at_most
from designer.model.design import Design
from designer.planning.auto_layout import witness_site

TITLE = Style(14, Face.SEMIBOLD)
TEXT = Style(12.5, Face.MEDIUM)
LUN_NAME = Style(12, Face.MEDIUM)
SMALL_NAME = Style(11.5, Face.MEDIUM)
NOTE = Style(11.5, role=Role.DIM)

PADDING = 10.0
VM_INDENT = 14.0
"""The distance of the VM's memory and resources from the edge of its node."""
MAP_TOP, MAP_HEIGHT = 62.0, 38.0
SITE_HEAD = 32.0
LUN_HEIGHT = 26.0
MAX_LUNS = 4
_ASPECT = 2.3
"""The proportions of the canvas on a laptop. The nodes widen until the picture has them."""
_NARROWEST_NODE, _WIDEST_NODE = 276.0, 360.0
_VM_TOP, _VM_MARGIN = 37.0, 6.0
_STACK_TOP, _STACK_HEIGHT = 123.0, 120.0
_ROW_GAP, _LEAST_PITCH, _MOST_PITCH = 6.0, 30.0, 44.0
_NARROWEST_COLUMN, _WIDEST_COLUMN, _COLUMN_GAP = 62.0, 112.0, 8.0
"""The column of the other nodes grows with their names."""
_GAP = 232.0
"""The distance between the two sites, or between two nodes of one site."""
_LABEL_ROOM = _GAP - 16
_USER_TOP, _USER_HEIGHT = SITE_HEAD + _STACK_TOP - 12, 132.0
"""The height does not count the lines that name the VM."""
_REMOTE_WIDTH = 200.0
_SAN_LENGTH, _CROSSINGS_HEIGHT = 34.0, 78.0
_LUN_TOP, _LUN_GAP = 40.0, 4.0
_SHORT_LUN_NAME = 72.0
"""The widest name that leaves room for a LUN's state beside it."""


class Migration(Struct, frozen=True):
    """The migration that a close-up follows. ``network`` is empty unless memory is copied over one."""

    vm: str
    source: str
    target: str
    kind: ProcedureKind
    network: str

    def procedure(self, state: ClusterState) -> Procedure | None:
        """Return the migration's procedure, if it is in progress."""
        for procedure in state.procedures:
            if procedure.subject == self.vm and procedure.kind in MOVEMENTS:
                return procedure
        return None


def single_migration(timeline: Timeline) -> Migration | None:
    """Return the run's migration if there is exactly one and it passes its checks."""
    if not has_one_move_at_most(timeline):
        return None
    begun = [
        procedure
        for step in timeline.steps
        for procedure in step.state.procedures
        if procedure.kind in MOVEMENTS and procedure.phase not in {None, Phase.PRE_CHECK} and not procedure.is_rollback
    ]
    if len({procedure.serial for procedure in begun}) != 1:
        return None
    first = begun[0]
    return Migration(first.subject, first.source, first.target, first.kind, first.network)


class SiteBox(Struct, frozen=True):
    """A site's frame, with the areas for its dimmed cards and for its storage."""

    id: str
    frame: Rect
    others: Rect
    storage: Rect


class CloseupLayout(Struct, frozen=True):
    """``nodes`` and ``sites`` run from left to right, and the ``user`` stands between the two nodes.

    ``witness`` is the place of a witness that stands in neither site.
    """

    nodes: tuple[tuple[str, Rect], ...]
    sites: tuple[SiteBox, ...]
    user: Rect
    row_pitch: float
    lun_height: float
    witness: Rect
    bounds: Rect

    def card(self, node_id: str) -> Rect:
        return dict(self.nodes)[node_id]

    def vm_card(self, node_id: str) -> Rect:
        """Return the place of the VM's card within a node."""
        node = self.card(node_id)
        width, height = node.width - 2 * _VM_MARGIN, node.height - _VM_TOP - _VM_MARGIN
        return Rect(node.x + _VM_MARGIN, node.y + _VM_TOP, width, height)

    @property
    def link_y(self) -> float:
        """The height at which the network joins the two nodes."""
        return self.nodes[0][1].y + MAP_TOP + MAP_HEIGHT / 2

    def link_ends(self, source: str) -> tuple[Point, Point]:
        """Return the two ends of the network's line, first that at the node ``source``."""
        (left_id, left), (_, right) = self.nodes
        at_left, at_right = Point(left.right, self.link_y), Point(right.x, self.link_y)
        return (at_left, at_right) if source == left_id else (at_right, at_left)

    def site(self, site_id: str) -> SiteBox:
        return next(site for site in self.sites if site.id == site_id)

    def row(self, node_id: str, index: int) -> Rect:
        """Return the place of a resource in a node's stack, counted from the top."""
        node = self.card(node_id)
        top = node.y + _STACK_TOP + index * self.row_pitch
        return Rect(node.x + VM_INDENT, top, node.width - 2 * VM_INDENT, self.row_pitch - _ROW_GAP)

    def lun_box(self, site: SiteBox, row: int) -> Rect:
        top = site.storage.y + _LUN_TOP + row * (self.lun_height + _LUN_GAP)
        return Rect(site.storage.x + PADDING, top, site.storage.width - 2 * PADDING, self.lun_height)

    def storage_path(self, node_id: str, site_id: str) -> tuple[Point, Point]:
        """Return the line from a node down to the storage of its site."""
        node, storage = self.card(node_id), self.site(site_id).storage
        x = min(max(node.centre.x, storage.x + 40), storage.right - 40)
        return Point(x, node.bottom), Point(x, storage.y)


def lay_out(
    design: Design, migration: Migration, lettering: Lettering, *, resources: int, has_crossings: bool
) -> CloseupLayout:
    """Place the two nodes side by side above their storage, keeping the left-right order of the diagram.

    ``has_crossings`` leaves room below the user for lines from a node to the other site.
    """
    placing, vm = places_of(design), design.vm(migration.vm)
    left, right = sorted(
        (design.node(migration.source), design.node(migration.target)),
        key=lambda node: (placing.sites[node.site].x, node.site, placing.cards[node.id].x),
    )
    is_local = left.site == right.site
    other_sites = (site.id for site in design.sites if site.id != left.site and design.nodes_in(site.id))
    remote = next(other_sites, None) if is_local else None
    has_witness_apart = design.witness is not None and witness_site(design) not in {left.site, right.site, remote}
    top = -44.0 if is_local and has_witness_apart else 0.0

    # The heights, from the top down.
    pitch = min(max(_STACK_HEIGHT / resources, _LEAST_PITCH), _MOST_PITCH)
    node_height = _STACK_TOP + resources * pitch - _ROW_GAP + VM_INDENT
    user_height = _USER_HEIGHT + _height_of(user_text(vm.name), TEXT, _LABEL_ROOM, lettering)
    below_user = _USER_TOP + user_height + (_CROSSINGS_HEIGHT if has_crossings else PADDING)
    storage_top = max(SITE_HEAD + node_height + _SAN_LENGTH, below_user)
    lun_names = [design.name_of(lun) for lun in vm.luns[:MAX_LUNS]]
    lun_height = _lun_height(lun_names, lettering, has_remote=remote is not None)
    storage_height = _LUN_TOP + max(len(lun_names), 1) * (lun_height + _LUN_GAP) + 4
    height = storage_top + storage_height + PADDING

    # The widths. The nodes get what the rest leaves.
    columns = (
        _column_width(design, migration, left.site, lettering),
        0.0 if is_local else _column_width(design, migration, right.site, lettering),
    )
    beside = _REMOTE_WIDTH + 2 * PADDING if remote is not None else 0.0
    gap = _GAP if is_local else _GAP + 2 * PADDING
    spare = _ASPECT * (height - top + 4) - sum(columns) - beside - gap - 2 * PADDING
    node_width = round(min(max(spare / 2, _NARROWEST_NODE), _WIDEST_NODE))

    def box(site_id: str, start: float, end: float, *, others: tuple[float, float], storage: Rect) -> SiteBox:
        bottom = storage_top - PADDING if site_id == remote else height - PADDING
        return SiteBox(
            site_id,
            Rect(start, 0, end - start, height),
            Rect(others[0], SITE_HEAD, others[1] - _COLUMN_GAP, bottom - SITE_HEAD),
            Rect(storage.x, storage_top, storage.width, storage_height),
        )

    remote_first = remote is not None and placing.sites[remote].x < placing.sites[left.site].x
    start = beside if remote_first else 0.0
    first = Rect(start + PADDING + columns[0], SITE_HEAD, node_width, node_height)
    second = first.moved(node_width + gap, 0)
    end = second.right + columns[1] + PADDING
    outer = (start + PADDING, columns[0])
    if is_local:
        sites = [box(left.site, start, end, others=outer, storage=Rect(first.right - 70, 0, gap + 140, 0))]
    else:
        sites = [
            box(left.site, start, first.right + PADDING, others=outer, storage=first),
            box(right.site, second.x - PADDING, end, others=(second.right + _COLUMN_GAP, columns[1]), storage=second),
        ]
    if remote is not None:
        x = 0.0 if remote_first else end + 2 * PADDING
        inner = Rect(x + PADDING, 0, _REMOTE_WIDTH - 2 * PADDING, 0)
        sites.append(box(remote, x, x + _REMOTE_WIDTH, others=(inner.x, inner.width + _COLUMN_GAP), storage=inner))
    sites.sort(key=lambda site: site.frame.x)
    user = Rect((first.right + second.x - _LABEL_ROOM) / 2, _USER_TOP, _LABEL_ROOM, user_height)
    return CloseupLayout(
        nodes=((left.id, first), (right.id, second)),
        sites=tuple(sites),
        user=user,
        row_pitch=pitch,
        lun_height=lun_height,
        witness=Rect(user.x, top, user.width, 36),
        bounds=Rect(0, top, sites[-1].frame.right, height - top).grown(2),
    )


def user_text(vm_name: str) -> Message:
    return msg("A user pings {vm}", vm=vm_name)


def _height_of(text: Message | str, style: Style, room: float, lettering: Lettering) -> float:
    return len(lettering.rows(text, style, room)) * STACK_LEADING * style.size


def _lun_height(names: list[str], lettering: Lettering, *, has_remote: bool) -> float:
    """Return the height of a LUN's row: one line, or the lines of the longest name and another for the state."""
    if not has_remote and all(lettering.width(name, LUN_NAME) <= _SHORT_LUN_NAME for name in names):
        return LUN_HEIGHT
    room = (_REMOTE_WIDTH - 2 * PADDING if has_remote else _NARROWEST_NODE) - 2 * PADDING - 16
    return 21 + max((_height_of(name, LUN_NAME, room, lettering) for name in names), default=0)


def _column_width(design: Design, migration: Migration, site_id: str, lettering: Lettering) -> float:
    """Return the width that a site needs for its other nodes and the witness, if it has any."""
    names = [node.name for node in design.nodes_in(site_id) if node.id not in {migration.source, migration.target}]
    if design.witness is not None and witness_site(design) == site_id:
        names.append(design.witness.name)
    if not names:
        return 0.0
    widest = max(lettering.width(name, SMALL_NAME) for name in names)
    return round(min(max(_NARROWEST_COLUMN, widest + 10), _WIDEST_COLUMN)) + _COLUMN_GAP


def line_label(
    words: Message | str, at: Point, role: Role, lettering: Lettering, *, is_below: bool = False
) -> list[Mark]:
    """Draw the label of a line between the nodes above the point, or below it. A long text is wrapped."""
    style = Style(12, Face.MEDIUM, role)
    rows = lettering.rows(words, style, _LABEL_ROOM - 14)
    width = max(lettering.width(row, style) for row in rows) + 18
    height = 9 + len(rows) * STACK_LEADING * style.size
    box = Rect(at.x - width / 2, at.y + 12 if is_below else at.y - 12 - height, width, height)
    return [card(box, 11, Role.PANEL, Stroke(role, 1.2)), *lettering.stack(rows, box.centre, style, anchor="middle")]


def line_note(words: Message | str, at: Point, lettering: Lettering) -> list[Mark]:
    """Write a remark below a point of a line between the nodes."""
    height = min(_height_of(words, NOTE, _LABEL_ROOM, lettering), 26)
    box = Rect(at.x - _LABEL_ROOM / 2, at.y + 7, _LABEL_ROOM, height + 0.1)
    return list(lettering.whole(words, box, NOTE, anchor="middle"))


def item(key: str, element_id: str, marks: Iterable[Mark], z: int = SYMBOL_Z) -> SceneItem:
    """Wrap marks into a scene item whose hit area is their bounding box."""
    drawn = tuple(marks)
    bounds = bounds_of(drawn)
    return SceneItem(key, element_id, z, drawn, rectangle(bounds), bounds)


def eased(progress: float) -> float:
    """Ease in and out, from 0 to 1."""
    return progress * progress * (3 - 2 * progress)
