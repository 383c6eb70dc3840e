"""The network of a close-up, over which the VM's memory goes from one node to the other."""

from collections.abc import Iterator

from designer.base.texts import msg, msg_in, with_dot
from designer.base.units import rate_text
from designer.drawing.graphics.geometry import Point, Rect, joined, rounded_rectangle
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Mark, Path
from designer.drawing.graphics.scene import FLOW_Z, LABEL_Z, LINE_Z, SceneItem
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import LinkKind, cross, directed, quality_text, stroke_of
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.link_quality import qualities
from designer.engine.kernel.memory_copy import rate_text_of
from designer.engine.kernel.state import ClusterState
from designer.film.closeup_layout import CloseupLayout, Migration, item, line_label, line_note
from designer.film.closeup_memory import SENDING
from designer.model.design import Design
from designer.resilience.network.migration_path import path_over

_PACKET_PITCH = 26.0
_PACKETS_PER_STEP = 5


def network_items(
    design: Design,
    migration: Migration,
    layout: CloseupLayout,
    state: ClusterState,
    *,
    lettering: Lettering,
    flow: float | None,
) -> Iterator[SceneItem]:
    """Draw the network that carries the memory. ``flow`` moves the pages along it; None draws none."""
    points, y = layout.link_ends(migration.source), layout.link_y
    network, middle = design.network(migration.network), layout.user.centre.x
    path = path_over(design, down_of(state), network, (design.node(migration.source), design.node(migration.target)))
    procedure = migration.procedure(state)
    are_up = down_of(state).nodes.isdisjoint((migration.source, migration.target))
    is_sending = bool(path and are_up and procedure and procedure.stage and procedure.stage.act in SENDING)
    element = path.line.id if path and path.line else network.id
    if path is None:  # so that the cut link can be repaired from the picture
        element = next((link.id for link in design.network_links if link.id in down_of(state).links), network.id)
    stroke = Stroke(Role.PRIMARY, 2.4 if is_sending else 1.2) if path else stroke_of(LinkKind.LAN, Health.DOWN)
    quality = qualities(state).get(element) if path else None
    if quality is not None:
        stroke = stroke_of(LinkKind.LAN, Health.DEGRADED)
    marks = directed(points, stroke, forward=is_sending, backward=False)
    yield item("network", element, marks if path else (*marks, *cross(Point(middle, y))), LINE_Z)
    if is_sending and flow is not None:
        yield item("network:flow", element, (_packets(points[0], points[1], flow),), FLOW_Z)
    if path is None:
        rate = msg_in("state of an element", "failed")
    else:
        rate = rate_text_of(procedure.rate_bps) if is_sending and procedure else rate_text(path.rate_mbit)
    words, at = with_dot(network.name, rate), Point(middle, y)
    pill = line_label(words, at, stroke.role, lettering)
    if path and path.line:
        over = msg("over {link}", link=path.line.name)
        pill += line_note(over if quality is None else with_dot(over, quality_text(quality)), at, lettering)
    yield item("network:label", element, pill, LABEL_Z)


def _packets(start: Point, end: Point, flow: float) -> Mark:
    direction, length = (1 if end.x > start.x else -1), abs(end.x - start.x)
    offset = round(flow * _PACKETS_PER_STEP % 1 * _PACKET_PITCH / 2) * 2
    distances = (6 + offset + number * _PACKET_PITCH for number in range(int(length / _PACKET_PITCH)))
    boxes = (Rect(start.x + direction * at - 4.5, start.y - 4.5, 9, 9) for at in distances if at < length - 18)
    return Path(joined(rounded_rectangle(box, 2) for box in boxes), Role.PRIMARY, Stroke(Role.PANEL, 1.0))
