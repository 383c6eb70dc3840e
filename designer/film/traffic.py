"""The traffic on cables, routes and the arrow of replication, and when a failure is shown in the network view."""

from collections.abc import Iterator, Sequence
from itertools import accumulate, pairwise
from math import dist

from designer.drawing.graphics.geometry import Point, circle, joined
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.marks import Group, Path, bounds_of
from designer.drawing.graphics.scene import LINE_Z, SceneItem
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Timeline
from designer.engine.status.run_kind import has_one_move_at_most
from designer.infrastructure.topology.links import links_in
from designer.model.design import Design

POSITIONS = 16
"""The positions of a dot until it takes the place of the one before it."""
_SPACING, _RADIUS, _GLOW, _GLOW_OPACITY = 44.0, 2.8, 9.0, 0.25
_MOST_LOAD = 3
_CHANGE_RADIUS, _HEAD = 4.5, 14.0


def is_about_network(design: Design, timeline: Timeline) -> bool:
    """Whether only switches and routes fail, and the sites stay connected. Replication is shown at its arrow."""
    if not has_one_move_at_most(timeline):
        return False
    for step in timeline.steps:
        if step.kind is StepKind.PLANNED_FAILOVER_STARTED or (
            step.kind is StepKind.REPLICA_BEHIND and step.state.degraded
        ):
            return False
    parts = {switch.id for switch in design.switches} | {link.id for link in design.network_links}
    failed = {step.subject for step in timeline.steps if step.kind is StepKind.FAULT}
    states = (step.state for step in timeline.steps if step.kind is StepKind.FAULT)
    return bool(failed) and failed <= parts and all(_is_connected(design, state) for state in states)


def _is_connected(design: Design, state: ClusterState) -> bool:
    links = links_in(design, down_of(state))
    return all(links.sites_connected(link.a, link.b) for link in design.network_links)


def traffic_items(design: Design, items: Sequence[SceneItem], position: int) -> Iterator[SceneItem]:
    """Yield dots on the working cables and routes. One that stands in for a dead one glows and carries more."""
    routes = {link.id: link for link in design.network_links}
    nodes = {node.id for node in design.nodes}
    bundles: dict[tuple[str, ...], list[SceneItem]] = {}
    for item in items:
        if item.is_line and item.key in routes:
            route = routes[item.key]
            bundles.setdefault(tuple(sorted({route.a, route.b})), []).append(item)
        elif item.is_line and item.element_id in nodes:
            bundles.setdefault((item.element_id,), []).append(item)
    for lines in bundles.values():
        working = [(line, role) for line in lines if (role := _colour(line)) is not Role.FAILED]
        for line, role in working:
            load = min(-(-len(lines) // len(working)), _MOST_LOAD)
            places = _along(line.outline.flattened()[0], _SPACING / load, position * load / POSITIONS % 1)
            glow = Group((Path(line.outline, None, Stroke(role, _GLOW)),), opacity=_GLOW_OPACITY)
            dots = [circle(place, _RADIUS) for place in places]
            marks = (*((glow,) if load > 1 else ()), *((Path(joined(dots), role, None),) if dots else ()))
            if marks:
                yield SceneItem(f"traffic:{line.key}", "", LINE_Z, marks, line.outline, bounds_of(marks), is_line=True)


def change_items(arrows: Sequence[SceneItem], position: int, weight: float) -> Iterator[SceneItem]:
    """Yield dots on their way to the head of each arrow."""
    for arrow in arrows:
        points = arrow.outline.flattened()[0]
        places = _along(points, _SPACING * weight, position / POSITIONS)
        if dots := [circle(at, _CHANGE_RADIUS * weight) for at in places if dist(at, points[-1]) > _HEAD * weight]:
            marks = (Path(joined(dots), Role.REPLICATION, Stroke(Role.CANVAS, weight)),)
            yield SceneItem(f"traffic:{arrow.key}", "", LINE_Z, marks, arrow.outline, bounds_of(marks), is_line=True)


def _colour(line: SceneItem) -> Role:
    return next(mark.stroke.role for mark in line.marks if isinstance(mark, Path) and mark.stroke is not None)


def _along(points: Sequence[Point], spacing: float, offset: float) -> Iterator[Point]:
    """Yield evenly spaced points of a polyline, the first ``offset`` spacings from its start."""
    reached = accumulate((dist(start, end) for start, end in pairwise(points)), initial=0.0)
    at = offset * spacing
    for (start, end), (begins, ends) in zip(pairwise(points), pairwise(reached), strict=True):
        while at < ends:
            share = (at - begins) / (ends - begins)
            yield Point(round(start.x + share * (end.x - start.x), 1), round(start.y + share * (end.y - start.y), 1))
            at += spacing
