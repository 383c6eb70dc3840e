"""A small schematic of a variant for paper, drawn at its printed size."""

from collections.abc import Iterator, Sequence
from copy import replace

from designer.base.texts import msg
from designer.drawing.diagram.miniature import Miniature, witness_sides
from designer.drawing.graphics.geometry import Point, Rect, around, polyline, translation
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, Text, card, line
from designer.drawing.graphics.scene import Scene, placed
from designer.drawing.symbols.pictograms import scales
from designer.infrastructure.two_clusters.clusters import each_cluster, is_single_host
from designer.model.design import Design
from designer.model.node import Node, host_name

WIDTH, TEXT_SIZE = 142.0, 7.0
_MOST_WIDENED = 1.07
"""A sketch that is so much wider than its room still has text of 6.5 points when it is reduced to fit."""
_BOX = 13.0
_VARIANT_HEIGHT, _ABOVE_SITES = 78.0, 16.0
_NAME_EMS, _MOST_NAMED = 3.0, 8
_NAME = Style(TEXT_SIZE, Face.MEDIUM)


def variant_sketch(design: Design, lettering: Lettering, width: float = WIDTH) -> Scene:
    """Draw the design's miniature, and the witness above it. The nodes are named if all their names fit.

    The sites are named only if no word of their names would have to be broken.
    """
    box = Rect(0, 0, width, _VARIANT_HEIGHT)
    named = Miniature(design, lettering, box, TEXT_SIZE)
    has_room = named.width_for_whole_words() <= _MOST_WIDENED * width
    if has_room:
        box = replace(box, width=max(width, named.width_for_whole_words()))
        width = box.width
    plain = replace(named, box=box).with_room_for_names() if has_room else replace(named, has_names=False)
    miniature = _with_node_labels(plain)
    marks = [*miniature.sites(), *miniature.servers(), *miniature.storage(miniature.copies), *miniature.replication()]
    if miniature.label_ems:
        marks += _node_names(miniature)
    for cluster in each_cluster(design):
        marks += _witness(cluster, miniature)
    shift = box.centre.x - around(miniature.frames.values()).centre.x if design.is_single_site else 0
    return _scene((Group(tuple(marks), translation(shift, _ABOVE_SITES)),), _ABOVE_SITES + miniature.box.height, width)


def _scene(marks: Sequence[Mark], height: float, width: float) -> Scene:
    """Every sketch has the same width, so that they line up."""
    return Scene((placed("sketch", tuple(marks), Rect(0, 0, width, height), 0, element_id=""),))


def _with_node_labels(plain: Miniature) -> Miniature:
    """Leave room for a name beside each server, unless one would be cut."""
    design = plain.design
    if any(len(design.nodes_in(site.id)) > _MOST_NAMED for site in design.sites):
        return plain
    widest = max((plain.lettering.width(_node_label(node), _NAME) for node in design.nodes), default=0.0)
    labelled = replace(plain, label_ems=max(_NAME_EMS, (widest + 2) / TEXT_SIZE))
    return plain if any(name.cut for name in _node_names(labelled)) else labelled


def _node_names(miniature: Miniature) -> Iterator[Text]:
    style = Style(TEXT_SIZE, Face.MEDIUM, Role.TEXT)
    for site in miniature.frames:
        for place in miniature.server_places(site):
            at = Point(place.label.x, baseline(place.label.centre.y, TEXT_SIZE))
            yield miniature.lettering.line(_node_label(place.nodes[0]), at, style, room=place.label.width)


def _node_label(node: Node) -> str:
    return host_name(node.name) or node.name


def _witness(cluster: Design, miniature: Miniature) -> Iterator[Mark]:
    """Draw a cluster's witness above the site that holds it, or above all its sites with a line to each."""
    lettering, site_ids = miniature.lettering, witness_sides(cluster)
    frames = [frame for site, frame in miniature.frames.items() if site.id in site_ids]
    if not frames:
        return
    below = around(frames)
    row = Rect(below.x, -_ABOVE_SITES, below.width, _BOX)
    if cluster.witness is None:
        text = msg("single host") if is_single_host(cluster) else msg("no witness")
        style = replace(_NAME, role=Role.DIM)
        yield from lettering.stack(lettering.rows(text, style, row.width), row.centre, style, anchor="middle")
        return
    box = Rect(row.centre.x - 23, row.y, 46, _BOX)
    for frame in frames:
        corners = (box.centre, Point(frame.centre.x, box.centre.y), Point(frame.centre.x, 0))
        yield line(polyline(corners), Role.THIRD, 0.7, (2.0, 1.5))
    yield card(box, 3, Role.THIRD_TINT, Stroke(Role.THIRD, 0.6))
    yield from scales(Rect(box.x + 3, box.y + 1.5, 10, 10))
    room = Rect(box.x + 13, box.y, box.width - 14, _BOX)
    at, style = Point(room.centre.x, baseline(room.centre.y, TEXT_SIZE)), Style(TEXT_SIZE, Face.MEDIUM, Role.THIRD)
    yield lettering.line(msg("Witness"), at, style, anchor="middle", room=room.width - 2)
