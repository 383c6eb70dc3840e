"""Put the pages of a Word template together, and remove the text that none of them shows.

From back to front, a page has its header and footer, the shapes behind its text, the text, and the other shapes.

Each line is set with a small error, so an item's drift grows with its distance from where the text began. Only a page
break or a section starts a new page here. Whatever runs over the end of a page may be anywhere.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from copy import replace
from dataclasses import dataclass, field

from docx.oxml.ns import qn

from designer.drawing.graphics.geometry import IDENTITY, Rect
from designer.report.office.cleaning.trees import local_name, remove, remove_older_copies
from designer.report.office.visibility.layers import UNPLACED, Item, Layer, Page, TextRun, opaque, remove_unseen_text
from designer.report.office.word.colours import WordColours
from designer.report.office.word.markup import Element, select, texts_in
from designer.report.office.word.template.fields import clean_fields
from designer.report.office.word.template.sections import REFERENCES, sections_of
from designer.report.office.word.unseen.drawings import DrawingReader, PageGeometry, placement_of
from designer.report.office.word.unseen.flow import LaidOutBlock, moved, parts_in
from designer.report.office.word.unseen.formats import (
    Formats,
    Properties,
    Surroundings,
    is_on,
    number_of,
    points_of,
    value_of,
)

_DRIFT_A_POINT = 0.25
_BODY, _MARGINS = "body", "margins"
"""The two flows of running text."""
_ONLY_PLACEHOLDERS = re.compile(r"\s*(\{\{[^{}]*\}\}\s*)+")


def remove_unseen_page_text(file: Element, stories: Sequence[Element], content: Element | None) -> None:
    """Clean the ``stories``, which are the body, the headers and the footers.

    ``content`` is the paragraph in whose place the generated pages go.
    """
    if any(select(story, ".//w:t | .//@string") for story in stories):
        _clean(stories, _Template(file).pages(content))


def remove_unseen_note_text(file: Element, part: Element, notes: Element) -> None:
    """Clean the footnotes or endnotes, which are the root ``notes`` of the ``part``."""
    _clean([notes], [_Template(file).page_of_notes(part, notes)])


def _clean(stories: Sequence[Element], pages: Iterable[Page]) -> None:
    changed = remove_unseen_text(replace(page, items=list(filter(_is_judged, page.items))) for page in pages)
    for text in changed:
        remove_older_copies(text)
    remove(text for text in changed if text.tag == qn("w:t") and not text.text)
    for story in stories if changed else ():
        clean_fields(story)  # a link that has lost its text loses its address too


def _is_judged(item: Item) -> bool:
    """A paragraph of placeholders, such as ``{{title}}``, says nothing about an earlier client, and stays."""
    if not isinstance(item, TextRun) or item.attribute:
        return True
    paragraph = next(item.element.iterancestors(qn("w:p")))
    return not _ONLY_PLACEHOLDERS.fullmatch("".join(text.text or "" for text in texts_in(paragraph)))


@dataclass
class _Section:
    """A section's page setup, and the parts of its headers and footers by their kind and type."""

    setup: Properties
    margins: dict[tuple[str, str], Element]

    @property
    def geometry(self) -> PageGeometry:
        width, height = points_of(self.setup, "pgSz", "w", 612), points_of(self.setup, "pgSz", "h", 792)
        left, top, right, bottom = (
            abs(points_of(self.setup, "pgMar", side, 72)) for side in ("left", "top", "right", "bottom")
        )
        return PageGeometry(Rect(0, 0, width, height), Rect(left, top, width - left - right, height - top - bottom))

    @property
    def drift(self) -> float:
        """Text in several columns, or in the middle of the page, is not placed."""
        has_columns = number_of(self.setup, "cols", "num", 1) > 1
        return UNPLACED if has_columns or value_of(self.setup, "vAlign") not in {"", "top"} else 0.0


@dataclass
class _BodyPage:
    """What the body puts on a page, whose header and footer are of the type ``margin_type``."""

    section: _Section
    margin_type: str
    block: LaidOutBlock = field(default_factory=LaidOutBlock)


class _Template:
    def __init__(self, file: Element) -> None:
        self._file = file
        self._formats = Formats(file, WordColours(file))
        self._paper = opaque(self._formats.colours.page)
        self._body_reader = DrawingReader(self._formats, file.part)

    def pages(self, content: Element | None) -> Iterator[Page]:
        sections = self._sections()
        body_pages = list(self._body_pages(sections, content))

        # A header or footer that the template's own pages do not show may still get a page.
        shown = set()
        for page in body_pages:
            shown |= {part for (_, kind), part in page.section.margins.items() if kind == page.margin_type}
        for section in sections.values():
            kinds = {kind for (_, kind), part in section.margins.items() if part not in shown}
            body_pages += (_BodyPage(section, kind) for kind in sorted(kinds))
        for page in body_pages:
            yield self._page(page)

    def page_of_notes(self, part: Element, notes: Element) -> Page:
        reader = DrawingReader(self._formats, part)
        geometry = _Section({}, {}).geometry
        block = reader.flow.of_container(notes, geometry.room.width, Surroundings())
        return Page(self._paper, _stacked(block, reader, geometry, origin=0, flow=_BODY))

    def _sections(self) -> dict[Element, _Section]:
        sections = {}
        margins: dict[tuple[str, str], Element] = {}
        for element in sections_of(self._file.element.body):
            for reference in select(element, REFERENCES):
                if (part := self._file.part.related_parts.get(reference.get(qn("r:id")))) is not None:
                    margins = margins | {(reference.tag, reference.get(qn("w:type"), "default")): part}
            setup = {local_name(child.tag): child for child in element.iterchildren("*")}
            sections[element] = _Section(setup, margins)
        return sections

    def _body_pages(self, sections: dict[Element, _Section], content: Element | None) -> Iterator[_BodyPage]:
        remaining = iter(sections.values())
        section = next(remaining, _Section({}, {}))
        page = _first_page(section)
        for element in parts_in(self._file.element.body, "p", "tbl"):
            if element is content:
                # The generated pages show the headers and footers without any shape of the body.
                yield from (page, _BodyPage(section, "default"), _BodyPage(section, "even"))
                page = _BodyPage(section, "default")
            else:
                first, *later = self._body_reader.flow.of_element(element, section.geometry.room.width, Surroundings())
                if page.block.height and is_on(self._formats.of_paragraph(element, Surroundings()), "pageBreakBefore"):
                    later.insert(0, first)
                else:
                    page.block.append(first)
                for block in later:
                    yield page
                    page = _BodyPage(section, "default", block)
            if element.find(f"{qn('w:pPr')}/{qn('w:sectPr')}") in sections:
                section = next(remaining, section)
                if value_of(section.setup, "type") != "continuous":
                    yield page
                    page = _first_page(section)
        yield page

    def _page(self, page: _BodyPage) -> Page:
        section, geometry = page.section, page.section.geometry
        items: list[Item] = []
        top = geometry.room.y
        for (tag, kind), part in section.margins.items():
            if kind != page.margin_type:
                continue
            reader = DrawingReader(self._formats, part)
            block = reader.flow.of_container(part.element, geometry.room.width, Surroundings())
            if tag == qn("w:headerReference"):
                origin = y = points_of(section.setup, "pgMar", "header", 36)
                top = max(top, y + block.height)
            else:
                origin = geometry.paper.height - points_of(section.setup, "pgMar", "footer", 36)
                y = origin - block.height
            items += _stacked(_at(block, geometry.room.x, y), reader, geometry, origin, flow=_MARGINS)
        for item in items:
            if isinstance(item, Layer) and item.drift < UNPLACED and not item.bounds.overlaps(geometry.room):
                item.clear_of |= {_BODY}
        body = _at(page.block, geometry.room.x, top, section.drift)
        return Page(self._paper, items + _stacked(body, self._body_reader, geometry, top, flow=_BODY))


def _first_page(section: _Section) -> _BodyPage:
    return _BodyPage(section, "first" if is_on(section.setup, "titlePg") else "default")


def _at(block: LaidOutBlock, x: float, y: float, drift: float = 0.0) -> LaidOutBlock:
    placed = LaidOutBlock()
    placed.add(block, x, y, drift)
    return placed


def _stacked(
    block: LaidOutBlock, reader: DrawingReader, geometry: PageGeometry, origin: float, *, flow: str
) -> list[Item]:
    """Return a block's text and drawings from back to front. It was set from the height ``origin``."""
    end = geometry.room.bottom if flow == _BODY else UNPLACED  # what stands lower is on a later page
    floating = [(drawing, placement_of(drawing, geometry)) for drawing in block.drawings if not drawing.is_inline]
    floating.sort(key=lambda pair: pair[1].order)
    obstacles = [placement.box for _, placement in floating if placement.pushes_text]

    # Text that flows around a shape is not placed, and neither is what follows it.
    boxes = [item.bounds for item in block.items]
    pushed = [box.y for box in boxes if any(box.overlaps(obstacle) for obstacle in obstacles)]
    pushed += [
        obstacle.y for obstacle in obstacles if obstacle.width > geometry.room.width / 2 and obstacle.bottom > origin
    ]
    first_pushed = min(pushed, default=UNPLACED)

    def drift_at(y: float) -> float:
        return UNPLACED if y > end or y >= first_pushed else _DRIFT_A_POINT * abs(y - origin)

    behind: list[Item] = []
    in_front: list[Item] = []
    for drawing, placement in floating:
        drift = placement.drift
        if placement.is_on_paragraph:
            # A shape must not drift along with the text that it pushes away, or it would seem to cover that text.
            unpushed = _DRIFT_A_POINT * abs(drawing.box.y - origin)
            drift += drawing.drift + (unpushed if placement.pushes_text else drift_at(drawing.box.y))
        elif drawing.box.y > end:
            drift -= UNPLACED * (drawing.box.y // max(end, 1))
        items = moved(reader.items(drawing.element, placement.box), IDENTITY, drift)
        (behind if placement.is_behind_text else in_front).extend(items)

    text: list[Item] = []
    for item in block.items:
        is_floating = item.drift >= UNPLACED
        text += moved([item if is_floating else _in_flow(item, flow)], IDENTITY, drift_at(item.bounds.y))
    for drawing in block.drawings:
        if drawing.is_inline:
            items = reader.items(drawing.element, drawing.box)
            items = [_in_flow(item, flow) if isinstance(item, Layer) else item for item in items]
            text += moved(items, IDENTITY, drawing.drift + drift_at(drawing.box.y))
    return [*behind, *text, *in_front]


def _in_flow(item: Item, flow: str) -> Item:
    """Mark a part of the running text. A run knows its own shading, and lies on no other part's paint."""
    if isinstance(item, TextRun):
        return replace(item, flow=flow)
    return replace(item, clear_of=frozenset({_BODY, _MARGINS}))
