"""One slide of the deck as shapes, in reading order, with its speaker's notes."""

import io
from collections.abc import Callable
from itertools import count

from pptx.presentation import Presentation

from designer.report.office.powerpoint.layouts import (
    COVER,
    COVER_TITLE,
    FOOTER,
    LAYOUTS,
    SLIDE_NUMBER,
    is_content,
    layout_of,
)
from designer.report.office.powerpoint.markup import (
    FIRST_SHAPE_ID,
    RECTANGLE,
    PlaceholderKey,
    ShapeLabel,
    elements,
    picture_shape,
    placeholder_shape,
    position,
)
from designer.report.office.powerpoint.master import INHERITED_FRAME
from designer.report.office.powerpoint.pictures import SlideImage, film_image, picture_image
from designer.report.office.powerpoint.tables import table_shape
from designer.report.office.powerpoint.text import SlideTextWriter, one_line
from designer.report.slides.deck import (
    PANEL_PADDING,
    PANEL_RADIUS,
    TITLE_BOX,
    Deck,
    SlideFilm,
    SlidePart,
    SlidePicture,
    SlideTable,
    SlideTextBox,
)

_WHOLE_SIDE = 100_000
"""A corner's radius is given in these parts of the shape's shorter side."""
_CORNER_INSET = 0.29289 * PANEL_RADIUS
"""PowerPoint keeps the text of a rounded rectangle this far from its edges, before any padding."""


class SlideWriter:
    """Adds the deck's slide at ``index`` to the presentation."""

    def __init__(self, presentation: Presentation, deck: Deck, index: int) -> None:
        self._deck, self._number = deck, index + 1
        self._slide = deck.slides[index]
        self._layout = layout_of(self._slide)
        self._page = presentation.slides.add_slide(presentation.slide_layouts[LAYOUTS.index(self._layout)])
        self._text = SlideTextWriter(deck)
        self._ids = count(FIRST_SHAPE_ID)

    def write(self, progress: Callable[[float], None]) -> None:
        shapes = [self._text_shape(self._slide.title, self._layout.title_key)]
        free_keys = iter(self._layout.content_keys)
        for part in self._slide.parts:
            key = next(free_keys, None) if is_content(part) else None
            shapes.append(self._shape(part, key, progress))
        if self._layout is not COVER:
            shapes.append(self._margin_shape(FOOTER, self._text.plain_paragraph(one_line(self._deck.footer))))
            shapes.append(self._margin_shape(SLIDE_NUMBER, self._text.slide_number(str(self._number))))
        # The tree's first two children are its own properties; python-pptx's empty placeholders follow them.
        self._page.shapes.element[2:] = elements("".join(shapes))
        self._write_notes()

    def _shape(self, part: SlidePart, key: PlaceholderKey | None, progress: Callable[[float], None]) -> str:
        match part:
            case SlideTextBox():
                return self._text_shape(part, key)
            case SlideTable():
                return table_shape(part, self._label("Table", part.alt), key, self._text)
            case SlidePicture():
                return self._image_shape(picture_image(part), self._label("Picture", part.alt))
            case SlideFilm():
                return self._image_shape(film_image(part, progress), self._label("Animation", part.alt))

    def _text_shape(self, area: SlideTextBox, key: PlaceholderKey | None) -> str:
        """Return a placeholder, or without a ``key`` a text box or a panel."""
        if key is not None:
            follows_master = area.box == TITLE_BOX
            place = "" if follows_master else position(area.box)
            body = self._text.body(area, breaks_lines=key is COVER_TITLE)
            return placeholder_shape(self._label(key.name), key, place, body)
        if area.fill is None:
            label = self._label("Text")
            look = RECTANGLE + "<a:noFill/>"
            body = self._text.body(area)
        else:
            label = self._label("Panel")
            look = _rounded(area) + self._text.theme.fill(area.fill)
            body = self._text.body(area, PANEL_PADDING - _CORNER_INSET)
        return (
            f'<p:sp><p:nvSpPr>{label.markup}<p:cNvSpPr txBox="{int(area.fill is None)}"/><p:nvPr/></p:nvSpPr>'
            f"<p:spPr>{position(area.box)}{look}<a:ln><a:noFill/></a:ln></p:spPr>"
            f"<p:txBody>{body}</p:txBody></p:sp>"
        )

    def _image_shape(self, image: SlideImage, label: ShapeLabel) -> str:
        _part, relation = self._page.part.get_or_add_image_part(io.BytesIO(image.data))
        return picture_shape(label, relation, image.box)

    def _margin_shape(self, key: PlaceholderKey, paragraph: str) -> str:
        return placeholder_shape(self._label(key.name), key, "", INHERITED_FRAME + paragraph)

    def _label(self, kind: str, alt: str = "") -> ShapeLabel:
        number = next(self._ids)
        return ShapeLabel(number, f"{kind} {number}", alt)

    def _write_notes(self) -> None:
        if not self._slide.notes:
            return
        placeholder = self._page.notes_slide.notes_placeholder
        assert placeholder is not None
        paragraphs = "".join(map(self._text.plain_paragraph, self._slide.notes))
        (body,) = placeholder.element.xpath("p:txBody")
        body[:] = elements(INHERITED_FRAME + paragraphs)


def _rounded(panel: SlideTextBox) -> str:
    radius = round(_WHOLE_SIDE * PANEL_RADIUS / min(panel.box.width, panel.box.height))
    return f'<a:prstGeom prst="roundRect"><a:avLst><a:gd name="adj" fmla="val {radius}"/></a:avLst></a:prstGeom>'
