"""Our own slide master and its layouts, which give a slide that is added in PowerPoint the look of the others."""

from collections.abc import Sequence
from itertools import count

from designer.base.texts import Message, Translator, msg, msg_in
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.report.images import Bitmap
from designer.report.office.powerpoint.layouts import (
    COVER,
    COVER_TITLE,
    FOOTER,
    SLIDE_NUMBER,
    SUBTITLE,
    TITLE,
    MasterLayout,
    is_content,
)
from designer.report.office.powerpoint.look import SlideLook
from designer.report.office.powerpoint.markup import (
    FIRST_SHAPE_ID,
    NAMESPACES,
    RECTANGLE,
    PlaceholderKey,
    ShapeLabel,
    attribute,
    emu,
    hundredths,
    picture_shape,
    placeholder_shape,
    position,
    theme_colour,
)
from designer.report.office.powerpoint.text import (
    INHERITED_FRAME,
    SlideTextWriter,
    bullet,
    one_line,
    space_before,
    text_frame,
)
from designer.report.office.powerpoint.theme import HEADING_FILL
from designer.report.slides.deck import (
    BODY_BOX,
    BULLET_INDENT,
    COUNTER_BOX,
    COVER_BAND,
    COVER_LOGO_BOX,
    FOOTER_BOX,
    FOOTER_SIZE,
    LOGO_BOX,
    TITLE_BOX,
    Deck,
    SlideText,
    SlideTextBox,
    VerticalAnchor,
)
from designer.report.slides.frame import BODY_SIZE, DETAIL_SIZE, NOTE_SIZE, TITLE_SIZE

LOGO_RELATION = "logo"
MASTER_ID = 2**31
"""The least id of a master. Its layouts take the following ones."""

_BODY = PlaceholderKey("body", 1)
_BODY_SIZES = (BODY_SIZE, DETAIL_SIZE, NOTE_SIZE, NOTE_SIZE, NOTE_SIZE)
"""The text sizes of the five levels of a new list."""
_BODY_SPACING = BODY_SIZE / 2
_TITLE_PROMPT = msg_in("slide layout", "Click to add a title")
_TEXT_PROMPT = msg_in("slide layout", "Click to add text")
_COLOUR_MAP = (
    '<p:clrMap bg1="lt1" tx1="dk1" bg2="lt2" tx2="dk2" accent1="accent1" accent2="accent2" accent3="accent3" '
    'accent4="accent4" accent5="accent5" accent6="accent6" hlink="hlink" folHlink="folHlink"/>'
)


class MasterWriter:
    """Writes our own master and its layouts.

    The title slide's layout takes its boxes and text sizes from the deck's first slide.
    """

    def __init__(self, deck: Deck, translator: Translator, logo: Bitmap | None) -> None:
        self._deck, self._translator, self._logo = deck, translator, logo
        self._text = SlideTextWriter(deck.language, SlideLook())
        self._ids = count(FIRST_SHAPE_ID)

    def master(self, layout_relations: Sequence[str]) -> str:
        title_frame = text_frame(VerticalAnchor.MIDDLE)
        body_frame = text_frame(VerticalAnchor.TOP)
        shapes = [
            self._placeholder(TITLE, TITLE_BOX, title_frame + self._prompt(_TITLE_PROMPT)),
            self._placeholder(_BODY, BODY_BOX, body_frame + self._prompt(_TEXT_PROMPT, len(_BODY_SIZES))),
            self._placeholder(FOOTER, FOOTER_BOX, self._margin_frame("l") + self._footer()),
            self._placeholder(SLIDE_NUMBER, COUNTER_BOX, self._margin_frame("r") + self._text.slide_number("‹#›")),
            self._logo_shape(LOGO_BOX),
        ]
        layouts = ""
        for number, relation in enumerate(layout_relations, start=1):
            layouts += f'<p:sldLayoutId id="{MASTER_ID + number}" r:id="{relation}"/>'
        background = '<p:bg><p:bgRef idx="1001"><a:schemeClr val="bg1"/></p:bgRef></p:bg>'
        title_style = self._style(SlideText("", TITLE_SIZE, is_bold=True), HEADING_FILL, font="+mj-lt")
        return (
            f"<p:sldMaster {NAMESPACES}><p:cSld>{background}{_tree(shapes)}</p:cSld>{_COLOUR_MAP}"
            f'<p:sldLayoutIdLst>{layouts}</p:sldLayoutIdLst><p:hf hdr="0" dt="0"/>'
            f"<p:txStyles><p:titleStyle>{title_style}</p:titleStyle><p:bodyStyle>{self._list_styles()}</p:bodyStyle>"
            f"<p:otherStyle>{self.default_style()}</p:otherStyle></p:txStyles></p:sldMaster>"
        )

    def layout(self, layout: MasterLayout) -> str:
        shapes = self._cover_shapes() if layout is COVER else self._content_shapes(layout)
        name = attribute(self._translator.render(layout.name))
        return (
            f'<p:sldLayout {NAMESPACES} showMasterSp="{int(layout is not COVER)}" type="{layout.kind}" preserve="1">'
            f"<p:cSld name={name}>{_tree(shapes)}</p:cSld><p:clrMapOvr><a:masterClrMapping/></p:clrMapOvr>"
            "</p:sldLayout>"
        )

    def default_style(self) -> str:
        """Return the language and the look of text outside the placeholders."""
        style = self._style(SlideText("", DETAIL_SIZE), self._text.look.fill(Role.TEXT))
        return f'<a:defPPr><a:defRPr lang="{self._text.locale}"/></a:defPPr>{style}'

    def _cover_shapes(self) -> list[str]:
        cover = self._deck.slides[0]
        title_frame = self._frame_like(cover.title, HEADING_FILL, font="+mj-lt")
        shapes = [self._placeholder(COVER_TITLE, cover.title.box, title_frame + self._prompt(_TITLE_PROMPT))]
        subtitle = next(filter(is_content, cover.parts), None)
        if isinstance(subtitle, SlideTextBox) and subtitle.paragraphs:
            frame = self._frame_like(subtitle, self._text.look.text_fill(subtitle.paragraphs[0].role))
            shapes.append(self._placeholder(SUBTITLE, subtitle.box, frame + self._prompt(_TEXT_PROMPT)))
        band = (
            f'<p:sp><p:nvSpPr>{ShapeLabel(next(self._ids), "Band").markup}<p:cNvSpPr/><p:nvPr userDrawn="1"/>'
            f"</p:nvSpPr><p:spPr>{position(COVER_BAND)}{RECTANGLE}{self._text.look.fill(Role.PRIMARY)}"
            "<a:ln><a:noFill/></a:ln></p:spPr></p:sp>"
        )
        return [*shapes, band, self._logo_shape(COVER_LOGO_BOX)]

    def _content_shapes(self, layout: MasterLayout) -> list[str]:
        shapes = [self._placeholder(TITLE, None, INHERITED_FRAME + self._prompt(_TITLE_PROMPT))]
        for key, box in zip(layout.content_keys, layout.content_boxes, strict=True):
            shapes.append(self._placeholder(key, box, INHERITED_FRAME + self._prompt(_TEXT_PROMPT)))
        shapes.append(self._placeholder(FOOTER, None, INHERITED_FRAME + self._footer()))
        shapes.append(self._placeholder(SLIDE_NUMBER, None, INHERITED_FRAME + self._text.slide_number("‹#›")))
        return shapes

    def _placeholder(self, key: PlaceholderKey, box: Rect | None, text_body: str) -> str:
        label = ShapeLabel(next(self._ids), key.name)
        return placeholder_shape(label, key, "" if box is None else position(box) + RECTANGLE, text_body)

    def _logo_shape(self, room: Rect) -> str:
        if self._logo is None:
            return ""
        width, height = self._logo.fitted(room.width, room.height)
        box = Rect(room.right - width, room.centre.y - height / 2, width, height)
        alt = self._deck.template.company or self._translator.render(msg("Logo"))
        return picture_shape(ShapeLabel(next(self._ids), "Logo", alt), LOGO_RELATION, box)

    def _prompt(self, prompt: Message, levels: int = 1) -> str:
        return "".join(self._text.plain_paragraph(self._translator.render(prompt), level) for level in range(levels))

    def _footer(self) -> str:
        return self._text.plain_paragraph(one_line(self._deck.footer))

    def _margin_frame(self, alignment: str) -> str:
        style = self._style(SlideText("", FOOTER_SIZE), self._text.look.fill(Role.DIM), alignment=alignment)
        return text_frame(VerticalAnchor.MIDDLE, style=style)

    def _frame_like(self, area: SlideTextBox, fill: str, font: str = "+mn-lt") -> str:
        return text_frame(area.anchor, style=self._style(area.paragraphs[0], fill, font=font))

    def _style(self, sample: SlideText, fill: str, *, font: str = "+mn-lt", alignment: str = "l") -> str:
        """Return the style of paragraphs without a bullet. ``font`` names the theme's major or minor font."""
        characters = _characters(sample, fill, font)
        return f'<a:lvl1pPr marL="0" indent="0" algn="{alignment}"><a:buNone/>{characters}</a:lvl1pPr>'

    def _list_styles(self) -> str:
        spacing = space_before(hundredths(_BODY_SPACING))
        styles = ""
        for level, size in enumerate(_BODY_SIZES, start=1):
            characters = _characters(SlideText("", size), self._text.look.fill(Role.TEXT), "+mn-lt")
            indents = f'marL="{emu(level * BULLET_INDENT)}" indent="{-emu(BULLET_INDENT)}"'
            styles += (
                f"<a:lvl{level}pPr {indents}>{spacing}{bullet(theme_colour('accent1'))}{characters}</a:lvl{level}pPr>"
            )
        return styles


def _characters(sample: SlideText, fill: str, font: str) -> str:
    size = f'sz="{hundredths(sample.size)}" b="{int(sample.is_bold)}"'
    return f'<a:defRPr {size}>{fill}<a:latin typeface="{font}"/></a:defRPr>'


def _tree(shapes: Sequence[str]) -> str:
    root = '<p:nvGrpSpPr><p:cNvPr id="1" name=""/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>'
    return f"<p:spTree>{root}{''.join(shapes)}</p:spTree>"
