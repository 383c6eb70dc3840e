"""What a close-up is about, where its parts stand, and the helpers that all of its parts draw with."""

from collections.abc import Iterable
from math import ceil

from msgspec import Struct

from designer.drawing.diagram.placement import places_of
from designer.drawing.graphics.geometry import Rect, rectangle
from designer.drawing.graphics.marks import Mark, bounds_of
from designer.drawing.graphics.scene import SYMBOL_Z, SceneItem
from designer.engine.kernel.state import MOVEMENTS, ClusterState, Phase, Procedure, ProcedureKind
from designer.engine.kernel.timeline import Timeline
from designer.engine.status.run_kind import has_one_move_at_most
from designer.model.design import Design
from designer.planning.auto_layout import witness_site

PADDING = 12.0
NODE_WIDTH = 256.0
MAP_TOP, MAP_HEIGHT = 40.0, 38.0
LUN_TOP, LUN_PITCH, LUN_HEIGHT = 42.0, 29.0, 25.0
MAX_LUNS = 4
_STACK_TOP = 104.0
_ROW_GAP = 8.0
_ROOMY_ROWS = 5
_SITE_HEAD = 34.0
_MARGIN = 8.0
_COLUMN_WIDTH, _WIDEST_COLUMN, _NAME_MARGINS = 62.0, 112.0, 8.0
"""The column of the other nodes grows with their names."""
_GAP = 200.0
_REMOTE_WIDTH = 184.0
_SAN_LENGTH = 32.0
_PINGS_HEIGHT, _LEGEND_HEIGHT = 36.0, 24.0


class Migration(Struct, frozen=True):
    """The migration that a close-up follows. ``network`` is empty unless memory is copied over one.

    ``is_role`` means that what moves is not a VM.
    """

    vm: str
    source: str
    target: str
    kind: ProcedureKind
    network: str
    is_role: bool = False

    def procedure(self, state: ClusterState) -> Procedure | None:
        """Return the migration's procedure, if it is in progress."""
        return next(
            (
                procedure
                for procedure in state.procedures
                if procedure.subject == self.vm and procedure.kind in MOVEMENTS
            ),
            None,
        )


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
    """``nodes`` and ``sites`` run from left to right; ``gap`` is the free area between the two nodes.

    ``witness`` is the place of a witness that stands in neither site.
    """

    nodes: tuple[tuple[str, Rect], ...]
    sites: tuple[SiteBox, ...]
    gap: Rect
    row_pitch: float
    witness: Rect
    pings: Rect
    legend: Rect
    bounds: Rect

    def card(self, node_id: str) -> Rect:
        return dict(self.nodes)[node_id]

    def row(self, node_id: str, index: int) -> Rect:
        """Return the place of a resource in a node's stack, counted from the top."""
        card = self.card(node_id)
        top = card.y + _STACK_TOP + index * self.row_pitch
        return Rect(card.x + PADDING, top, card.width - 2 * PADDING, self.row_pitch - _ROW_GAP)


def lay_out(design: Design, migration: Migration, resources: int, name_width: float) -> CloseupLayout:
    """Place the two nodes side by side above their storage, keeping the left-right order of the diagram.

    ``name_width`` is that of the longest name of a node.
    """
    column_width = min(max(_COLUMN_WIDTH, ceil(name_width + _NAME_MARGINS)), _WIDEST_COLUMN)
    placing = places_of(design)
    left, right = sorted(
        (design.node(migration.source), design.node(migration.target)),
        key=lambda node: (placing.sites[node.site].x, node.site, placing.cards[node.id].x),
    )
    pitch = 35.0 if resources <= _ROOMY_ROWS else 28.0
    node_height = _STACK_TOP + resources * pitch - _ROW_GAP + PADDING
    storage_top = _SITE_HEAD + node_height + _SAN_LENGTH
    storage_height = LUN_TOP + min(max(len(design.vm(migration.vm).luns), 1), MAX_LUNS) * LUN_PITCH + 6
    height = storage_top + storage_height + PADDING
    witness_site_id = witness_site(design)

    def column(site_id: str) -> float:
        has_others = any(node.id not in {left.id, right.id} for node in design.nodes_in(site_id))
        return column_width + _MARGIN if has_others or witness_site_id == site_id else 0.0

    def box(site_id: str, start: float, end: float, *, others: tuple[float, float], storage: Rect) -> SiteBox:
        return SiteBox(
            site_id,
            Rect(start, 0, end - start, height),
            Rect(others[0], _SITE_HEAD, others[1], node_height),
            Rect(storage.x, storage_top, storage.width, storage_height),
        )

    is_local = left.site == right.site
    remote = next((site.id for site in design.sites if site.id != left.site and design.nodes_in(site.id)), None)
    remote = remote if is_local else None
    remote_first = remote is not None and placing.sites[remote].x < placing.sites[left.site].x
    start = _REMOTE_WIDTH + 2 * PADDING if remote_first else 0.0
    first = Rect(start + PADDING + column(left.site), _SITE_HEAD, NODE_WIDTH, node_height)
    second = first.moved(NODE_WIDTH + _GAP + (-PADDING if is_local else 2 * PADDING), 0)
    end = second.right + PADDING + (0 if is_local else column(right.site))
    outer = (start + PADDING, column_width)
    if is_local:
        shared = Rect((first.x + second.x) / 2 - 2 * PADDING, 0, NODE_WIDTH + 4 * PADDING, 0)
        sites = [box(left.site, start, end, others=outer, storage=shared)]
    else:
        sites = [
            box(left.site, start, first.right + PADDING, others=outer, storage=first),
            box(right.site, second.x - PADDING, end, others=(second.right + _MARGIN, column_width), storage=second),
        ]
    if remote is not None:
        x = 0.0 if remote_first else end + 2 * PADDING
        inner = Rect(x + PADDING, 0, _REMOTE_WIDTH - 2 * PADDING, 0)
        sites.append(box(remote, x, x + _REMOTE_WIDTH, others=(inner.x, inner.width), storage=inner))
    sites.sort(key=lambda site: site.frame.x)
    width = sites[-1].frame.right
    inset = 4.0 if is_local else PADDING + 4
    witness = Rect((first.right + second.x) / 2 - 62, -44 if is_local else 4, 124, 36)
    bounds = Rect(0, 0, width, height + _PINGS_HEIGHT + _LEGEND_HEIGHT)
    if design.witness is not None and all(site.id != witness_site_id for site in sites):
        bounds = bounds.united(witness)
    return CloseupLayout(
        nodes=((left.id, first), (right.id, second)),
        sites=tuple(sites),
        gap=Rect(first.right + inset, first.y, second.x - first.right - 2 * inset, node_height),
        row_pitch=pitch,
        witness=witness,
        pings=Rect(0, height, width, _PINGS_HEIGHT),
        legend=Rect(0, height + _PINGS_HEIGHT, width, _LEGEND_HEIGHT),
        bounds=bounds.grown(2),
    )


def item(key: str, element_id: str, marks: Iterable[Mark], z: int = SYMBOL_Z) -> SceneItem:
    """Wrap marks into a scene item whose hit area is their bounding box."""
    drawn = tuple(marks)
    bounds = bounds_of(drawn)
    return SceneItem(key, element_id, z, drawn, rectangle(bounds), bounds)


def eased(progress: float) -> float:
    """Ease in and out, from 0 to 1."""
    return progress * progress * (3 - 2 * progress)
