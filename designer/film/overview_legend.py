"""The part of the overview's legend that explains states: of VMs, links and partitions."""

from collections.abc import Iterator

from designer.base.texts import Message, msg
from designer.drawing.graphics.geometry import Point, Rect, Transform, polyline, rectangle, translation
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, bounds_of
from designer.drawing.graphics.scene import LABEL_Z, SceneItem
from designer.drawing.symbols.display_state import Health, VmStatus, status_name
from designer.drawing.symbols.legend import ROW_HEIGHT
from designer.drawing.symbols.link import LinkKind, line_marks, stroke_of
from designer.drawing.symbols.vm import state_dot
from designer.drawing.symbols.vm_mark import vm_mark
from designer.film.overview_partitions import region_marks
from designer.film.overview_vms import VmLayer

_STYLE = Style(11, role=Role.DIM)
_GAP, _BETWEEN = 7.0, 20.0
_MARK = 10.0


def state_legend(vms: VmLayer, above: Rect, lettering: Lettering) -> SceneItem:
    """Return the legend in rows below ``above``, and no wider."""
    marks: list[Mark] = []
    weight, lettering = lettering.weight, lettering.unweighted()
    x, y = 0.0, ROW_HEIGHT * 0.75
    for sample, name in _entries(vms, lettering):
        words = lettering.line(name, Point(bounds_of(sample).right + _GAP, baseline(0, _STYLE.size)), _STYLE)
        width = words.origin.x + words.width
        if marks and x + width > above.width / weight - 2:
            x, y = 0.0, y + ROW_HEIGHT
        marks.append(Group((*sample, words), translation(x, y)))
        x += width + _BETWEEN
    placed = (Group(tuple(marks), Transform(a=weight, d=weight, e=above.x + 2, f=above.bottom)),)
    box = bounds_of(placed)
    return SceneItem("overview:legend", "", LABEL_Z, placed, rectangle(box), box)


def _entries(vms: VmLayer, lettering: Lettering) -> Iterator[tuple[tuple[Mark, ...], Message]]:
    """Yield each sample, vertically centred on the origin, with its meaning."""
    for status in VmStatus:
        sample = state_dot(lettering, Point(6, 0), status) if vms.has_chips else ()
        if vms.has_marks:
            sample += (Group((vm_mark(status, _MARK),), translation(16 if sample else 0, -_MARK / 2)),)
        if sample:
            yield sample, status_name(status)
    yield line_marks(polyline((Point(0, 0), Point(28, 0))), stroke_of(LinkKind.LAN, Health.DOWN)), msg("link down")
    region = Rect(0, -6, 22, 12)
    yield region_marks(region, 4, has_quorum=True), msg("partition with quorum")
    yield region_marks(region, 4, has_quorum=False), msg("partition without quorum")
