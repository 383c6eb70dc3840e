"""What only a design that is not stretched shows: the replicas at a standby site, and a single host's own disks."""

from collections import Counter
from collections.abc import Iterator

from designer.base.texts import Message, msg, with_dot
from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.placement import Placing
from designer.drawing.graphics.geometry import Point, Rect, polyline, rounded_rectangle
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.lettering import Lettering, baseline
from designer.drawing.graphics.marks import Group, Path, bounds_of, card
from designer.drawing.graphics.scene import SYMBOL_Z, SceneItem
from designer.drawing.symbols.display_state import DisplayState, Health
from designer.drawing.symbols.link import LinkKind, stroke_of
from designer.drawing.symbols.pictograms import DRUM_ASPECT, drum
from designer.drawing.symbols.pill import label_height, label_style
from designer.drawing.symbols.site import RADIUS
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.drives import drive_size_text
from designer.model.node import Node
from designer.planning.auto_layout import SITE_PADDING

_DISKS_HEIGHT, _DISKS_INSET = 48.0, 8.0


def replicas_off(design: Design, condition: DisplayState) -> Counter[str]:
    """Count, for each node, the copies that are off: the replica of each VM, or its original after a failover."""
    if not (clusters := clusters_of(design)).replicated or not clusters.standby.nodes or clusters.copies_volumes:
        return Counter()
    homes, standby = {vm.id: vm.node for vm in clusters.with_replicas.vms}, clusters.standby.node_ids
    moved = {vm_id for vm_id, shown in condition.vms.items() if shown.node in standby}
    return Counter(vm.node if vm.id in moved else homes[vm.id] for vm in clusters.replicated)


def idle_standby(design: Design, condition: DisplayState) -> frozenset[str]:
    """Return the standby sites that run no VM in this condition, so that their storage is a copy."""
    busy_nodes = ((condition.vms.get(vm.id) or vm).node for vm in design.vms)
    return architecture_look(design).idle_standby_sites(busy_nodes)


def own_disks_texts(host: Node) -> tuple[Message, ...]:
    """Return the label of a host's disks, ``own disks · 4 × 1.92 TB``, and then its shorter forms.

    If the drives are not known, there are only the words.
    """
    words = msg("own disks")
    drives = msg("{n}\u00a0× {facts}", n=host.drives, facts=drive_size_text(host.drive_gib))
    return (with_dot(words, drives), drives, words) if host.drives else (words,)


def disk_items(design: Design, placing: Placing, condition: DisplayState, lettering: Lettering) -> Iterator[SceneItem]:
    """Yield a drum with a few words below each host that uses its own disks."""
    for host in architecture_look(design).hosts_on_own_disks():
        node = placing.cards[host.id]
        floor = placing.sites[host.site].bottom - 2
        height = max(label_height(lettering), min(_DISKS_HEIGHT, floor - node.bottom - SITE_PADDING))
        top = min(node.bottom + SITE_PADDING, max(floor - height, node.bottom))
        drum_height = 0.76 * height
        indent = 2 * _DISKS_INSET + DRUM_ASPECT * drum_height
        style, room = label_style(Role.REPLICATION), node.width - indent - _DISKS_INSET
        text = lettering.fitting(own_disks_texts(host), style, room)
        width = indent + min(lettering.width(text, style), room) + _DISKS_INSET
        box = Rect(node.centre.x - width / 2, top, width, height)
        stem = polyline((Point(node.centre.x, node.bottom), box.centre))
        at = Point(box.x + indent, baseline(box.centre.y, lettering.size(style)))
        sign = Rect(box.x + _DISKS_INSET, box.centre.y - drum_height / 2, DRUM_ASPECT * drum_height, drum_height)
        is_writable = host.site not in idle_standby(design, condition)
        health = condition.health_of(host.id) if condition.health_of(host.id).is_down else Health.UP
        marks = (
            Path(stem, None, stroke_of(LinkKind.DRIVES, weight=lettering.weight)),
            card(box, RADIUS, Role.PANEL, Stroke(Role.LINE, lettering.weight)),
            Group(drum(sign, is_writable=is_writable, health=health)),
            lettering.line(text, at, style, room=room + 0.1),
        )
        outline = rounded_rectangle(box, RADIUS)
        yield SceneItem(f"{host.id}:disks", host.id, SYMBOL_Z, marks, outline, bounds_of(marks), part_of=host.id)
