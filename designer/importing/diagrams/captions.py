"""Name unlabelled shapes after the free texts on, in, under or above them."""

from copy import replace

from designer.base.grouping import group_by
from designer.base.texts import Message, msg
from designer.importing.diagrams import vocabulary
from designer.importing.diagrams.diagram import Diagram, DiagramShape, ShapeBounds, title_of

_REACH = 30.0
"""The widest gap between a shape and a caption outside it, in points."""


def is_text(shape: DiagramShape) -> bool:
    """Return whether the shape is plain text without an outline."""
    return any(word.lower() == "text" for word in shape.words)


def is_group(shape: DiagramShape) -> bool:
    """Return whether the shape only ties others together and is not drawn."""
    return "group" in shape.words and not shape.label.strip()


def with_captions(diagram: Diagram) -> tuple[Diagram, dict[str, Message]]:
    """Turn each caption into its shape's label. Also return a question for each doubtful name, by shape id."""
    naming = _Naming(diagram)
    owners = {text.id: shape_id for shape_id, text in naming.names.items()}
    labelled = []
    for shape in diagram.shapes:
        if shape.id not in owners:
            label = naming.names.get(shape.id, shape).label
            container = owners.get(shape.container or "", shape.container)
            labelled.append(replace(shape, label=label, container=container))
    shapes = tuple(labelled)
    lines = tuple(
        replace(
            line, source=owners.get(line.source or "", line.source), target=owners.get(line.target or "", line.target)
        )
        for line in diagram.connections
    )
    return replace(diagram, shapes=shapes, connections=lines), naming.questions


class _Naming:
    """Gives each text to at most one shape.

    Shapes that hold no others choose first, so that the caption under a server does not name the site around it.
    """

    def __init__(self, diagram: Diagram) -> None:
        self.names: dict[str, DiagramShape] = {}
        self.questions: dict[str, Message] = {}
        self._taken: set[str] = set()
        texts = [shape for shape in diagram.shapes if is_text(shape) and _may_be_name(shape)]
        drawn = [shape for shape in diagram.shapes if shape.box.area and not is_text(shape) and not is_group(shape)]
        blank = [shape for shape in drawn if not shape.label.strip()]
        if not texts or not blank:
            return
        drawn.sort(key=lambda shape: shape.box.area)
        self._holder = {shape.id: _holder(shape, drawn) for shape in (*texts, *drawn)}
        in_reading_order = sorted(texts, key=lambda text: (text.box.y, text.box.x))
        self._texts = group_by(in_reading_order, lambda text: self._holder[text.id])
        frames = {self._holder[shape.id] for shape in drawn}
        leaves = [shape for shape in blank if shape.id not in frames]
        for shape in leaves:
            self._name_from_inside(shape)
        self._name_from_outside(leaves, is_under=True)
        for shape in blank:
            self._name_from_inside(shape)
        self._name_from_outside(blank, is_under=True)
        self._name_from_outside(blank, is_under=False)

    def _name_from_inside(self, shape: DiagramShape) -> None:
        """Take the uppermost text."""
        self._name(shape, [text for text in self._texts.get(shape.id, ()) if text.id not in self._taken])

    def _name_from_outside(self, shapes: list[DiagramShape], *, is_under: bool) -> None:
        """Pair shapes with the texts under or above them, the closest pairs first."""
        pairs = [
            (shape.box.distance_to(text.box.centre), shape, text)
            for shape in shapes
            if shape.id not in self.names
            for text in self._texts.get(self._holder[shape.id], ())
            if (_is_under(text.box, shape.box) if is_under else _is_under(shape.box, text.box))
        ]
        for _, shape, text in sorted(pairs, key=lambda pair: pair[0]):
            if text.id not in self._taken:
                self._name(shape, [text])

    def _name(self, shape: DiagramShape, texts: list[DiagramShape]) -> None:
        if not texts or shape.id in self.names:
            return
        self.names[shape.id] = texts[0]
        self._taken.add(texts[0].id)
        if len(texts) > 1:
            self.questions[shape.id] = msg(
                "Is “{name}” the right name? Its shape also contains the text “{other}”.",
                name=title_of(texts[0]),
                other=title_of(texts[1]),
            )


def _may_be_name(text: DiagramShape) -> bool:
    """Reject empty texts and those that only give figures, such as ``2x Xeon, 256 GB RAM``."""
    title = title_of(text) if text.label.strip() else ""
    has_figures = vocabulary.memory_of(title) is not None or vocabulary.delay_of(title) is not None
    return bool(title) and (not has_figures or vocabulary.is_host(title))


def _holder(shape: DiagramShape, drawn: list[DiagramShape]) -> str | None:
    """Find the smallest drawn shape that this one lies on. A text box may be larger than its shape."""
    x, y = shape.box.centre
    least = 0.0 if is_text(shape) else shape.box.area
    for other in drawn:
        box = other.box
        if box.x <= x <= box.right and box.y <= y <= box.bottom and box.area > least:
            return other.id
    return None


def _is_under(lower: ShapeBounds, upper: ShapeBounds) -> bool:
    is_in_line = abs(lower.centre[0] - upper.centre[0]) <= max(lower.width, upper.width) / 2
    return is_in_line and lower.centre[1] > upper.bottom and lower.y - upper.bottom <= _REACH
