"""Page setup of a Word document: its sections, headers, footers and watermark."""

import io
from copy import deepcopy
from itertools import product

from docx.document import Document as WordFile
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml.ns import qn
from docx.parts.hdrftr import FooterPart, HeaderPart
from msgspec import Struct

from designer.base.errors import ReportFailed
from designer.base.texts import Translator, msg
from designer.model.project_data.authoring import Paper
from designer.report.branding import logo_of
from designer.report.content import Document, Text
from designer.report.contrast import mixed, plainest_on
from designer.report.office.word.colours import WordColours
from designer.report.office.word.markup import (
    TAB,
    Element,
    elements,
    field,
    paragraph,
    picture,
    remove,
    run,
    twips,
    watermark,
)
from designer.report.office.word.stylesheet import Stylesheet
from designer.report.office.word.widening import widen
from designer.report.paper import Sheet, sheets_of

_HEADER_LOGO = (90.0, 16.0)
_TOP, _BOTTOM = 66.0, 56.0
"""Narrower than the PDF's margins, so that what fills one page there also fits one in Word."""
_LEAST_ROOM = 144.0
_WATERMARK_OPACITY = 0.1
_NO_ROOM = msg("The Word template's page size and margins leave too little room for text. Change them in Word.")
_FIRST_SHAPE = 100_000
"""Shapes in headers are numbered from here, apart from those in the body and in a template."""


class PageSetup(Struct, frozen=True):
    """The section properties of a page orientation, and the size of its text area."""

    properties: Element
    sheet: Sheet


def page_setups(
    file: WordFile, paper: Paper | None, default: Paper, *, has_template: bool
) -> tuple[PageSetup, PageSetup]:
    """Return the portrait and landscape setups. A template keeps its margins, and its size unless given ``paper``."""
    main = file.element.body.sectPr
    setups = []
    for sheet in sheets_of(paper or default):
        section = deepcopy(main)
        size = section.get_or_add_pgSz()
        lengths = (sheet.width, sheet.height)
        is_turned = sheet.width > sheet.height
        if has_template and paper is None and size.w and size.h:
            short, long = sorted((size.w.pt, size.h.pt))
            lengths = (long, short) if is_turned else (short, long)
        size.attrib.clear()
        _set_lengths(size, w=lengths[0], h=lengths[1])
        if is_turned:
            size.set(qn("w:orient"), "landscape")
        if not has_template or section.pgMar is None:
            edges = {
                "top": min(sheet.top, _TOP),
                "bottom": min(sheet.bottom, _BOTTOM),
                "left": sheet.side,
                "right": sheet.side,
            }
            _set_lengths(section.get_or_add_pgMar(), **edges, header=30, footer=24, gutter=0)
        margins = section.pgMar
        left, right, gutter, top, bottom = (
            abs(length.pt) if length else 0.0
            for length in (margins.left, margins.right, margins.gutter, margins.top, margins.bottom)
        )
        page = Sheet(*lengths, side=(left + right + gutter) / 2, top=top, bottom=bottom)
        if min(page.room_width, page.room_height) < _LEAST_ROOM:
            raise ReportFailed("template-unreadable", _NO_ROOM)
        setups.append(PageSetup(section, page))
    return setups[0], setups[1]


def set_paper(section: Element, portrait: Sheet) -> None:
    """Give a section the size of this sheet, in its own orientation."""
    size = section.get_or_add_pgSz()
    if size.get(qn("w:orient")) == "landscape":
        _set_lengths(size, w=portrait.height, h=portrait.width)
    else:
        _set_lengths(size, w=portrait.width, h=portrait.height)


def _set_lengths(element: Element, **lengths: float) -> None:
    for name, length in lengths.items():
        element.set(qn(f"w:{name}"), str(twips(length)))


def _has_content(part: Element) -> bool:
    return bool(part.element.xpath(".//w:t | .//w:drawing | .//w:pict | .//w:fldSimple | .//w:fldChar"))


def _has_page_number(part: Element) -> bool:
    instructions = " ".join(part.element.xpath(".//w:instrText/text() | .//w:fldSimple/@w:instr"))
    return "PAGE" in instructions.upper().replace("\\", " ").split()


class Decorator:
    """Gives the sections their headers and footers; a template's own gain the watermark and the identity line."""

    def __init__(self, file: WordFile, document: Document, styles: Stylesheet, translator: Translator) -> None:
        self._main: Element = file.part
        self._document = document
        self._styles = styles
        self._translator = translator
        self._marked: set[str] = set()
        self._shapes = _FIRST_SHAPE
        page = WordColours(file).page
        self._watermark_rgb = mixed(plainest_on((page,)), page, _WATERMARK_OPACITY)

    def decorate(self, portrait: PageSetup, landscape: PageSetup) -> None:
        self._copy_for_landscape(landscape.properties, landscape.sheet.room_width / portrait.sheet.room_width)
        self._decorate(portrait.properties, "Portrait")
        self._decorate(landscape.properties, "Landscape")

    def _copy_for_landscape(self, section: Element, factor: float) -> None:
        for kind, pages in product(("header", "footer"), ("default", "even")):
            for original in filter(_has_content, self._parts(section, kind, pages)):
                part = self._add(section, kind, pages)
                part.element[:] = deepcopy(original.element)[:]
                for key, relation in original.rels.items():
                    target = relation.target_ref if relation.is_external else relation.target_part
                    part.rels.add_relationship(relation.reltype, target, key, relation.is_external)
                remove(part.element.xpath(".//w:bookmarkStart | .//w:bookmarkEnd | .//w:sdtPr/w:id"))  # must be unique
                for shape in part.element.xpath(".//wp:docPr"):
                    self._shapes += 1
                    shape.set("id", str(self._shapes))
                widen(part.element, self._main.styles.element, factor)

    def _decorate(self, section: Element, orientation: str) -> None:
        marks = self._document.marks
        has_own_header = not self._is_blank(section, "header")
        classification = marks.classification if has_own_header else ""
        identity = self._joined(marks.document_id, marks.version, classification)
        margins = (*self._parts(section, "header", "default"), *self._parts(section, "footer", "default"))
        line = self._joined(self._missing_footer_text(margins), identity)
        added = run(line) if line else ""
        if not any(map(_has_page_number, margins)):  # the contents refer to pages
            added += run(" · " if line else "") + self._page_number()
        for footer in (*self._parts(section, "footer", "default"), *self._parts(section, "footer", "even")):
            if added and _has_content(footer):
                footer.element.extend(elements(paragraph(self._styles["Footer Identity"], added)))
        if not has_own_header:
            header = self._add(section, "header", "default")
            header.element[:] = elements(paragraph(self._styles[f"Header {orientation}"], self._header(header)))
        if self._is_blank(section, "footer"):
            footer = self._add(section, "footer", "default")
            footer.element[:] = elements(paragraph(self._styles[f"Footer {orientation}"], self._footer(identity)))
        self._add_watermarks(section)

    def _missing_footer_text(self, margins: tuple[Element, ...]) -> str:
        """Return the footer that the architect typed, unless the template's header or footer already says it."""
        typed = self._joined(self._document.template.footer)
        printed = "".join(text for part in margins for text in part.element.xpath(".//w:t/text()"))
        return "" if typed in printed else typed

    def cover(self, portrait: Element) -> Element:
        """Return the cover's section, which shows only a template's first-page header and footer."""
        section = deepcopy(portrait)
        section.titlePg_val = True
        for kind in ("header", "footer"):
            if not section.xpath(f"./w:{kind}Reference[@w:type='first']"):
                self._add(section, kind, "first").element[:] = elements(paragraph(self._styles["Table Gap"]))
        self._add_watermarks(section)
        return section

    def mark_own_section(self, section: Element) -> None:
        """Put the watermark on a template's own pages. It needs a header, even if that is otherwise empty."""
        if not self._document.marks.watermark:
            return
        for pages in ("default", "first") if section.titlePg_val else ("default",):
            if not self._parts(section, "header", pages):
                self._add(section, "header", pages).element[:] = elements(paragraph(self._styles["Table Gap"]))
        self._add_watermarks(section)

    def _is_blank(self, section: Element, kind: str) -> bool:
        return not any(map(_has_content, self._parts(section, kind, "default")))

    def _parts(self, section: Element, kind: str, pages: str) -> list[Element]:
        keys = section.xpath(f"./w:{kind}Reference[@w:type='{pages}']/@r:id")
        return [self._main.related_parts[key] for key in keys if key in self._main.related_parts]

    def _add(self, section: Element, kind: str, pages: str) -> Element:
        for reference in section.xpath(f"./w:{kind}Reference[@w:type='{pages}']"):
            section.remove(reference)
        part = (HeaderPart if kind == "header" else FooterPart).new(self._main.package)
        key = self._main.relate_to(part, RELATIONSHIP_TYPE.HEADER if kind == "header" else RELATIONSHIP_TYPE.FOOTER)
        section.insert(0, elements(f'<w:{kind}Reference w:type="{pages}" r:id="{key}"/>')[0])
        return part

    def _add_watermarks(self, section: Element) -> None:
        text = self._translator.render(self._document.marks.watermark)
        for key in section.xpath("./w:headerReference/@r:id") if text else ():
            if key not in self._marked and key in self._main.related_parts:
                self._marked.add(key)
                header = self._main.related_parts[key].element
                for other in header.xpath(".//w:r[w:pict/*[starts-with(@id, 'PowerPlusWaterMarkObject')]]"):
                    other.getparent().remove(other)
                if header.find(qn("w:p")) is None:
                    header.extend(elements(paragraph(self._styles["Table Gap"])))
                self._shapes += 1
                header.find(qn("w:p")).extend(elements(watermark(text, self._shapes, self._watermark_rgb)))

    def _header(self, part: Element) -> str:
        marks, render = self._document.marks, self._translator.render
        runs = run(render(marks.title)) + TAB + run(render(marks.classification), self._styles["Strong"])
        logo = logo_of(self._document.template)
        if logo is not None:
            key, _ = part.get_or_add_image(io.BytesIO(logo.data))
            self._shapes += 1
            alt = self._document.template.company or render(msg("Logo"))
            runs += run("\u2003") + picture(key, self._shapes, logo.fitted(*_HEADER_LOGO), alt)
        return runs

    def _footer(self, identity: str) -> str:
        marks, template = self._document.marks, self._document.template
        identity = self._joined(identity, marks.origin)
        own = self._joined(template.company, template.footer)
        return run(f"{own}\n" if own else "") + run(identity) + TAB + self._page_number()

    def _page_number(self) -> str:
        fields = {"PAGE", "NUMPAGES"}
        parts = self._translator.render(msg("page {page} of {total}", page="|PAGE|", total="|NUMPAGES|")).split("|")
        return "".join(field(part, "1") if part in fields else run(part) for part in parts)

    def _joined(self, *texts: Text) -> str:
        return " · ".join(filter(None, map(self._translator.render, texts)))
