"""A diagram as shapes that can be edited: a freeform for each path of its scene, and a text box for each line of text.

The shapes are grouped as ``nested_items`` says, so a site is one group, in which each server is a group. Every group
has its name in the Selection Pane. Lines are freeforms too, so they do not follow a server that is moved.
"""

from collections.abc import Callable, Iterable, Iterator
from xml.sax.saxutils import escape

from msgspec import Struct

from designer.base.texts import Translator
from designer.drawing.graphics.geometry import Curve, Rect, Transform, around, scaling, translation
from designer.drawing.graphics.ink import Face, Stroke
from designer.drawing.graphics.marks import CAP_HEIGHT, Group, Mark, Path, Text, texts_of
from designer.drawing.graphics.nesting import NestedItem, nested_items
from designer.drawing.graphics.ruler import arial_width
from designer.drawing.graphics.scene import SceneItem
from designer.drawing.graphics.xml_text import xml_safe
from designer.report.office.archive import LOCALES
from designer.report.office.powerpoint.look import SlideLook
from designer.report.office.powerpoint.markup import (
    RECTANGLE,
    WHOLE,
    ShapeLabel,
    emu,
    exact_colour,
    hundredths,
    offset_and_size,
    position,
    solid_fill,
)
from designer.report.slides.deck import LEADING, SlidePicture

_COMMANDS = {"M": "moveTo", "L": "lnTo", "C": "cubicBezTo", "Z": "close"}
_BOLD_FACES = (Face.SEMIBOLD, Face.BOLD)
_MONOSPACED_FONT = '<a:latin typeface="Consolas"/>'
_SPARE_EMS = 1.0
"""A text's box is this much wider than the text, so that another font does not wrap it."""
_NO_FILL = "<a:noFill/>"
_NO_LINE = f"<a:ln>{_NO_FILL}</a:ln>"


class _Shape(Struct, frozen=True):
    """A shape's XML, and its ``box`` in the points of the file."""

    markup: str
    box: Rect


class DiagramWriter:
    """Writes a diagram as PowerPoint shapes. ``next_id`` gives ids that are unique on the slide."""

    def __init__(self, look: SlideLook, translator: Translator, next_id: Callable[[], int]) -> None:
        self._look = look
        self._palette = look.palette
        self._translator = translator
        self._next_id = next_id

    def diagram(self, picture: SlidePicture, label: ShapeLabel) -> str:
        """Return the whole diagram as one group."""
        bounds, box = picture.scene.bounds, self._look.scale.box(picture.box)
        to_origin = translation(-bounds.x, -bounds.y)
        to_slide = translation(box.x, box.y).after(scaling(box.width / bounds.width).after(to_origin))
        items = nested_items(picture.scene)
        if len(items) == 1:
            return _group(label, self._members(items[0], to_slide)).markup
        return _group(label, self._groups(items, to_slide)).markup

    def _groups(self, items: Iterable[NestedItem], to_slide: Transform) -> list[_Shape]:
        groups = []
        for nested in items:
            members = self._members(nested, to_slide)
            if members:
                groups.append(_group(self._label(nested.item), members))
        return groups

    def _members(self, nested: NestedItem, to_slide: Transform) -> list[_Shape]:
        return [*self._shapes(nested.item.marks, to_slide, 1.0), *self._groups(nested.held, to_slide)]

    def _label(self, item: SceneItem) -> ShapeLabel:
        """Name an item as the diagram does, and describe it by its tooltip."""
        words = " ".join(text.text for text, _transform in texts_of(item.marks))
        hint = " ".join(self._translator.render(item.hint or "").split())
        name = item.title or hint or words or item.key
        return ShapeLabel(self._next_id(), name, hint or words)

    def _shapes(self, marks: Iterable[Mark], transform: Transform, opacity: float) -> Iterator[_Shape]:
        for mark in marks:
            if isinstance(mark, Group):
                yield from self._shapes(mark.marks, transform.after(mark.transform), opacity * mark.opacity)
            elif isinstance(mark, Text):
                if mark.text:
                    yield self._text_box(mark, transform, opacity)
            elif mark.curve.verbs:
                yield self._freeform(mark, transform, opacity)

    def _freeform(self, path: Path, transform: Transform, opacity: float) -> _Shape:
        box = transform.apply_to_rect(path.curve.bounds())
        geometry = _geometry(path.curve, translation(-box.x, -box.y).after(transform), box)
        fill = _NO_FILL if path.fill is None else solid_fill(exact_colour(self._palette[path.fill], opacity))
        outline = _NO_LINE if path.stroke is None else self._outline(path.stroke, transform.a, opacity)
        number = self._next_id()
        return _Shape(
            f"<p:sp><p:nvSpPr>{ShapeLabel(number, f'Freeform {number}').markup}<p:cNvSpPr/><p:nvPr/></p:nvSpPr>"
            f"<p:spPr>{position(box)}{geometry}{fill}{outline}</p:spPr></p:sp>",
            box,
        )

    def _outline(self, stroke: Stroke, scale: float, opacity: float) -> str:
        """Return the XML of a stroke. PowerPoint measures dashes in widths of the line."""
        lengths = [round(WHOLE * length / stroke.width) for length in stroke.dash]
        dashes = ""
        for dash, space in zip(lengths[::2], lengths[1::2], strict=True):
            dashes += f'<a:ds d="{dash}" sp="{space}"/>'
        pattern = f"<a:custDash>{dashes}</a:custDash>" if dashes else ""
        colour = solid_fill(exact_colour(self._palette[stroke.role], opacity))
        return f'<a:ln w="{emu(stroke.width * scale)}" cap="flat">{colour}{pattern}<a:miter lim="800000"/></a:ln>'

    def _text_box(self, text: Text, transform: Transform, opacity: float) -> _Shape:
        """Return one line of text as a text box.

        It is centred vertically, which puts its baseline right in any font.
        """
        size = text.size * transform.a
        origin = transform.apply(*text.origin)
        middle = origin.y - size * CAP_HEIGHT / 2
        is_bold = text.face in _BOLD_FACES
        ems = max(text.width / text.size, arial_width(text.text, text.face, is_bold=is_bold)) + _SPARE_EMS
        box = Rect(origin.x, middle - size * LEADING / 2, ems * size, size * LEADING)
        font = _MONOSPACED_FONT if text.face is Face.MONO else self._look.diagram_font
        colour = solid_fill(exact_colour(self._palette[text.role], opacity))
        style = (
            f'<a:rPr lang="{LOCALES[self._translator.language]}" sz="{hundredths(max(size, 1.0))}" '
            f'b="{int(is_bold)}" i="{int(text.face is Face.ITALIC)}">{colour}{font}</a:rPr>'
        )
        frame = '<a:bodyPr wrap="square" lIns="0" tIns="0" rIns="0" bIns="0" anchor="ctr"><a:noAutofit/></a:bodyPr>'
        paragraph = f'<a:p><a:pPr algn="l"/><a:r>{style}<a:t>{escape(xml_safe(text.text))}</a:t></a:r></a:p>'
        return _Shape(
            f'<p:sp><p:nvSpPr>{ShapeLabel(self._next_id(), text.text).markup}<p:cNvSpPr txBox="1"/><p:nvPr/>'
            f"</p:nvSpPr><p:spPr>{position(box)}{RECTANGLE}{_NO_FILL}{_NO_LINE}</p:spPr>"
            f"<p:txBody>{frame}<a:lstStyle/>{paragraph}</p:txBody></p:sp>",
            box,
        )


def _group(label: ShapeLabel, members: list[_Shape]) -> _Shape:
    """Return the shapes as one group.

    The members keep the slide's coordinates, because the group's own box and that for its children are equal.
    """
    box = around(member.box for member in members)
    place = f"<a:xfrm>{offset_and_size(box)}{offset_and_size(box, 'a:chOff', 'a:chExt')}</a:xfrm>"
    return _Shape(
        f"<p:grpSp><p:nvGrpSpPr>{label.markup}<p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr>{place}</p:grpSpPr>"
        f"{''.join(member.markup for member in members)}</p:grpSp>",
        box,
    )


def _geometry(curve: Curve, to_box: Transform, box: Rect) -> str:
    commands = ""
    for verb, numbers in curve.segments():
        points = ""
        for x, y in zip(numbers[::2], numbers[1::2], strict=True):
            point = to_box.apply(x, y)
            points += f'<a:pt x="{emu(point.x)}" y="{emu(point.y)}"/>'
        commands += f"<a:{_COMMANDS[verb]}>{points}</a:{_COMMANDS[verb]}>"
    # A horizontal line has no height, by which the points would be divided.
    size = f'w="{max(emu(box.width), 1)}" h="{max(emu(box.height), 1)}"'
    return (
        '<a:custGeom><a:avLst/><a:gdLst/><a:ahLst/><a:cxnLst/><a:rect l="0" t="0" r="r" b="b"/>'
        f"<a:pathLst><a:path {size}>{commands}</a:path></a:pathLst></a:custGeom>"
    )
