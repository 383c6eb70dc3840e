"""Remove the text of masters and layouts that a slide does not show: covered, or in the colour of its background.

A slide shows its layout's background, then the master's shapes, then the layout's. Its footer lies above them all.
"""

from collections.abc import Iterator, Sequence
from copy import replace
from functools import partial

from pptx.opc.constants import RELATIONSHIP_TYPE
from pptx.oxml import parse_xml
from pptx.presentation import Presentation

from designer.drawing.graphics.geometry import Rect, Transform, scaling
from designer.report.office.cleaning.trees import local_name, remove_older_copies
from designer.report.office.damage import whole_number
from designer.report.office.powerpoint.inheritance import LayoutReader
from designer.report.office.powerpoint.markup import WHOLE, Element, Scale
from designer.report.office.visibility.fills import FILLS
from designer.report.office.visibility.layers import (
    TRANSPARENT,
    Item,
    Layer,
    Page,
    Rgba,
    TextRun,
    filling,
    flat_layer,
    opaque,
    remove_unseen_text,
)
from designer.report.office.visibility.lines import Font, ParagraphFormat, Piece, set_paragraph
from designer.report.office.visibility.outlines import (
    children_transform,
    placement_transform,
    shape_place,
    sure_outline,
)
from designer.report.office.visibility.shapes import (
    EMU_A_POINT,
    ShapePainter,
    ShapeTextArea,
    first_value,
    is_hidden_shape,
    text_colour_references,
    theme_font,
)

_OWN_TEXT = ".//a:t[normalize-space()][not(ancestor::p:sp/p:nvSpPr/p:nvPr/p:ph[not(@type='ftr')])]"
_FOOTERS = "./p:cSld/p:spTree/p:sp[p:nvSpPr/p:nvPr/p:ph[@type='ftr']]"
_ALIGNMENTS = {"ctr": 0.5, "r": 1.0}
_TRUE = frozenset({"1", "true"})
_TO_POINTS = scaling(1 / EMU_A_POINT)


def remove_unseen_slide_text(presentation: Presentation, printed: Sequence[Element]) -> bool:
    """Clean all masters and layouts, and return whether any text was removed.

    A master's text must be seen on one of its ``printed`` layouts. If it has none, any of its layouts will do.
    """
    has_removed = False
    for master in presentation.slide_masters:
        layouts = list(master.slide_layouts)
        showing = [layout for layout in layouts if layout in printed] or layouts
        master_texts = set(master.element.xpath(_OWN_TEXT))
        pages = []
        for layout in layouts:
            judges_master = bool(master_texts) and layout in showing
            if judges_master or layout.element.xpath(_OWN_TEXT):
                page = _Slide(layout, presentation).page()
                items = [item for item in page.items if judges_master or not _is_among(item, master_texts)]
                pages.append(replace(page, items=items))
        changed = remove_unseen_text(pages)
        has_removed |= bool(changed)
        for text in changed:
            remove_older_copies(text)
    return has_removed


def _is_among(item: Item, texts: set[Element]) -> bool:
    return isinstance(item, TextRun) and item.element in texts


class _Slide:
    """An empty slide with one layout."""

    def __init__(self, layout: Element, presentation: Presentation) -> None:
        self._layout = layout
        self._master = layout.slide_master
        self._theme_part = self._master.part.part_related_by(RELATIONSHIP_TYPE.THEME)
        self._theme = parse_xml(self._theme_part.blob)
        self._colours = LayoutReader(layout, Scale()).colours
        self._default_styles = presentation.element.findall("{*}defaultTextStyle")
        self._default_styles += self._master.element.xpath("./p:txStyles/p:otherStyle")
        size = Rect(0, 0, presentation.slide_width or 0, presentation.slide_height or 0)
        self._paper = opaque(self._colours.slot_rgb("bg1"))
        self._background = self._background_layer(_TO_POINTS.after(filling(size)))

    def page(self) -> Page:
        master_items = list(self._items_of(self._master))
        items: list[Item] = [self._background]
        if self._layout.element.get("showMasterSp", "1") in _TRUE:
            items += master_items
        else:
            items += (replace(item, colour=TRANSPARENT) for item in master_items if isinstance(item, TextRun))
        items += self._items_of(self._layout)
        items += self._footers()
        return Page(self._paper, items)

    def _painter(self, page: Element) -> ShapePainter:
        return ShapePainter(self._colours, self._theme, page.part, self._theme_part)

    def _background_layer(self, to_page: Transform) -> Layer:
        for page in (self._layout, self._master):
            fills = page.element.xpath("./p:cSld/p:bg/p:bgRef | ./p:cSld/p:bg/p:bgPr/*[contains(local-name(), 'Fill')]")
            if fills:
                return Layer(to_page, partial(self._painter(page).image, fills[0]))
        return replace(flat_layer(Rect(0, 0, 1, 1), self._paper), to_page=to_page)

    def _items_of(self, page: Element) -> Iterator[Item]:
        for tree in page.element.xpath("./p:cSld/p:spTree"):
            yield from self._shapes(tree, _TO_POINTS, self._painter(page), ())

    def _shapes(
        self, tree: Element, to_page: Transform, painter: ShapePainter, groups: tuple[Element, ...]
    ) -> Iterator[Item]:
        """Yield the paint and the text of the shapes, from back to front. Placeholders are not shown on a slide."""
        for shape in tree:
            kind = local_name(shape.tag)
            if kind == "AlternateContent":
                for choice in shape[:1]:
                    yield from self._shapes(choice, to_page, painter, groups)
                continue
            place = shape_place(shape)
            is_placeholder = shape.find("./*/{*}nvPr/{*}ph") is not None
            if is_placeholder or is_hidden_shape(shape) or (place is None and kind != "grpSp"):
                continue
            from_unit_square = to_page if place is None else to_page.after(placement_transform(place))
            if kind == "grpSp":
                inner = to_page if place is None else from_unit_square.after(children_transform(place))
                yield from self._shapes(shape, inner, painter, (shape, *groups))
            elif (table := shape.find(".//{*}tbl")) is not None:
                yield from self._table(table, from_unit_square, painter)
            else:
                yield from self._paint(shape, from_unit_square, painter, groups)
                yield from self._text(shape, [shape], from_unit_square, painter)

    def _paint(
        self, shape: Element, to_page: Transform, painter: ShapePainter, groups: tuple[Element, ...]
    ) -> Iterator[Layer]:
        if shape.get("useBgFill") in _TRUE:
            yield Layer(to_page, self._background.load_fill, sure_outline(shape))
        else:
            has_fill_of_group = shape.find("./{*}spPr/{*}grpFill") is not None
            yield from painter.layers((shape, *groups) if has_fill_of_group else (shape,), to_page)

    def _footers(self) -> Iterator[Item]:
        """Yield the layout's footer with its own text, and with the master's, which it shows if it has none."""
        inherited = self._master.element.xpath(_FOOTERS)[:1]
        painter = self._painter(self._layout)
        for footer in self._layout.element.xpath(_FOOTERS):
            shapes = [footer, *inherited]
            places = [place for shape in shapes for place in shape.findall("./{*}spPr/{*}xfrm")]
            if places:
                to_page = _TO_POINTS.after(placement_transform(places[0]))
                yield from painter.layers(shapes, to_page)
                for shape in shapes:
                    yield from self._text(shape, shapes, to_page, painter)

    def _table(self, table: Element, to_page: Transform, painter: ShapePainter) -> Iterator[Item]:
        """Yield the cells. The colours that a table's style gives are unknown, since PowerPoint has them built in."""
        widths = [whole_number(column.get("w")) for column in table.findall("{*}tblGrid/{*}gridCol")]
        rows = table.findall("{*}tr")
        heights = [whole_number(row.get("h")) for row in rows]
        has_style = table.find("{*}tblPr/{*}tableStyleId") is not None
        to_page = to_page.after(Transform(1 / (sum(widths) or 1), 0, 0, 1 / (sum(heights) or 1), 0, 0))
        for top, row in enumerate(rows):
            for left, cell in enumerate(row.findall("{*}tc")):
                if not _TRUE.isdisjoint((cell.get("hMerge"), cell.get("vMerge"))):
                    continue
                right, bottom = left + whole_number(cell.get("gridSpan", 1)), top + whole_number(cell.get("rowSpan", 1))
                box = Rect(sum(widths[:left]), sum(heights[:top]), sum(widths[left:right]), sum(heights[top:bottom]))
                to_cell = to_page.after(filling(box))
                fills = [fill for properties in cell.findall("{*}tcPr") for fill in properties.iterchildren(*FILLS)]
                if fills:
                    yield Layer(to_cell, partial(painter.image, fills[0]))
                elif has_style:
                    yield Layer(to_cell, lambda: None)
                for run in self._text(cell, [cell], to_cell, painter):
                    has_own_colour = run.element.getparent().find("{*}rPr/{*}solidFill") is not None
                    yield run if has_own_colour or not has_style else replace(run, colour=None)

    def _text(
        self, owner: Element, shapes: Sequence[Element], to_page: Transform, painter: ShapePainter
    ) -> list[TextRun]:
        """Return the runs of a shape or cell in the format of the ``shapes``, of which each inherits from the next."""
        if not any(text.text for text in owner.iter("{*}t")):
            return []
        bodies = [body for shape in shapes for body in shape.findall("{*}txBody")]
        properties = [found for body in bodies for found in body.findall("{*}bodyPr")]
        frame = ShapeTextArea(to_page, [*shapes[0].findall("{*}tcPr"), *properties])
        own_styles = [style for body in bodies for style in body.findall("{*}lstStyle")]
        shape_colours = [found for shape in shapes for found in text_colour_references(shape)]
        runs = []
        height = 0.0
        for paragraph in owner.findall("{*}txBody/{*}p"):
            level = whole_number(first_value(paragraph.findall("{*}pPr"), "lvl", "0")) + 1
            own, defaults = _of_level(own_styles, level), _of_level(self._default_styles, level)
            inherited = [*_run_formats(own), *shape_colours, *_run_formats(defaults)]
            pieces = [
                self._piece(part, inherited, painter) for part in paragraph.iterchildren("{*}r", "{*}fld", "{*}br")
            ]
            empty_font = self._font([*paragraph.findall("{*}endParaRPr"), *inherited])
            paragraph_format = _paragraph_format([*paragraph.findall("{*}pPr"), *own, *defaults], wraps=frame.wraps)
            height += set_paragraph(pieces, frame.room.moved(0, height), paragraph_format, empty_font)[0]
            runs += [piece.run for piece in pieces if piece.run is not None]
        return [replace(run, to_page=frame.placing(height)) for run in runs]

    def _piece(self, part: Element, inherited: Sequence[Element], painter: ShapePainter) -> Piece:
        formats = [*part.findall("{*}rPr"), *inherited]
        text = part.find("{*}t")
        if text is None:
            return Piece("\n", self._font(formats))
        highlights = [found for holder in formats for found in holder.findall("{*}highlight")]
        run = TextRun(text, self._text_colour(formats, painter), painter.colour(highlights[0]) if highlights else None)
        return Piece(text.text or "", self._font(formats), run)

    def _text_colour(self, formats: Sequence[Element], painter: ShapePainter) -> Rgba | None:
        """Return the colour of the letters; None if an outline, a shadow or a glow sets them off."""
        for holder in formats:
            has_outline = holder.find("{*}ln/{*}solidFill") is not None
            if has_outline or holder.find("{*}effectLst/*") is not None:
                return None
            if holder.find("{*}hlinkClick") is not None and holder.find(".//{*}hlinkClr") is None:
                return opaque(self._colours.slot_rgb("hlink"))
            if local_name(holder.tag) == "fontRef":
                return painter.colour(holder)
            for fill in holder.iterchildren(*FILLS):
                return painter.colour(fill)
        return opaque(self._colours.slot_rgb("tx1"))

    def _font(self, formats: Sequence[Element]) -> Font:
        name = first_value((font for holder in formats for font in holder.findall("{*}latin")), "typeface", "+mn-lt")
        if name.startswith("+"):
            name = theme_font(self._theme, is_for_headings=name.startswith("+mj"))
        size = whole_number(first_value(formats, "sz", "1800")) / 100
        return Font(name, size, first_value(formats, "b", "0") in _TRUE, first_value(formats, "cap", "none") == "all")


def _of_level(styles: Sequence[Element], level: int) -> list[Element]:
    return [found for style in styles for found in style.findall(f"{{*}}lvl{level}pPr")]


def _run_formats(paragraph_formats: Sequence[Element]) -> list[Element]:
    return [found for holder in paragraph_formats for found in holder.findall("{*}defRPr")]


def _paragraph_format(holders: Sequence[Element], *, wraps: bool) -> ParagraphFormat:
    left, first_line = (whole_number(first_value(holders, name, "0")) / EMU_A_POINT for name in ("marL", "indent"))
    alignment = _ALIGNMENTS.get(first_value(holders, "algn", "l"), 0.0)
    paragraph = ParagraphFormat(alignment, left, first_line=first_line, wraps=wraps)
    for holder in holders:
        for spacing in holder.findall("{*}lnSpc/*"):
            amount = whole_number(spacing.get("val"))
            if local_name(spacing.tag) == "spcPts":
                return replace(paragraph, exact_height=amount / 100)
            return replace(paragraph, spacing=amount / WHOLE)
    return paragraph
