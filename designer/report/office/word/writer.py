"""Write the content tree as a .docx file."""

import io
from collections.abc import Callable
from copy import deepcopy, replace

from docx.document import Document as WordFile

from designer.base.texts import Message, Translator, msg
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.xml_text import xml_safe
from designer.model.project_data.authoring import Paper
from designer.model.project_data.register import DocumentDetails
from designer.report.branding import firm_palette
from designer.report.content import Document
from designer.report.office.archive import LOCALES, LONGEST_PROPERTY, repacked, time_stamp
from designer.report.office.word.body import Body
from designer.report.office.word.flow import BodyWriter
from designer.report.office.word.legibility import LegibilityGuard
from designer.report.office.word.margin_fields import settle_fields
from designer.report.office.word.markup import Element, elements
from designer.report.office.word.package import (
    blank,
    drop_unused_margins,
    dropped_pages_notice,
    from_template,
    margins,
    update_fields_on_opening,
)
from designer.report.office.word.pages import Decorator, PageSetup, page_setups, set_paper
from designer.report.office.word.styles import catalogue
from designer.report.office.word.stylesheet import Stylesheet
from designer.report.office.word.template.bound_controls import settle_controls
from designer.report.office.word.template.numbers import renumber_bookmarks, renumber_drawings, unnumber_headings
from designer.report.office.word.template.own_pages import OwnPages, take_own_pages
from designer.report.office.word.template.placeholders import fill_placeholders
from designer.report.paper import Sheet

_SHARE_OF_BLOCKS = 0.9
_MARGIN_STYLES = ("Header Portrait", "Header Landscape", "Footer Portrait", "Footer Landscape", "Footer Identity")
_TEMPLATE_ALLOWANCE = 40.0
"""Points kept free for a template's larger heading and wider font, and for the identity line in its footer."""


def word(  # noqa: PLR0913 - the document's options
    document: Document,
    translator: Translator,
    ruler: TextRuler,
    *,
    template: bytes | None = None,
    paper: Paper | None = None,
    reproducible: bool = False,
    progress: Callable[[float], None] | None = None,
    details: DocumentDetails | None = None,
    warn: Callable[[Message], None] = lambda _warning: None,
) -> bytes:
    """Return the Word file, in the styles and page setup of ``template`` (a .docx or .dotx file) if there is one.

    ``paper`` overrides the page size of the document and the template. Raises ``ReportFailed`` for a bad template.
    The template's own pages surround the text, and ``details`` fill its fields. ``warn`` is called for what is not kept
    or filled.
    """
    report_progress = progress or (lambda _share: None)
    file = blank() if template is None else from_template(template, with_pages=True)
    own_pages = take_own_pages(file.element.body)
    own_bodies = () if own_pages is None else own_pages.bodies
    values = _field_values(document, details, translator)
    # Placeholders are filled before any text of the project is in the file, so that such text is never taken for one.
    roots = [*own_bodies, *(part.element for part in margins(file, own_bodies))]
    warnings = fill_placeholders(roots, values) + settle_controls(roots, values)

    portrait, landscape = page_setups(file, paper, document.template.paper, has_template=template is not None)
    widths = (portrait.sheet.room_width, landscape.sheet.room_width)
    palette = firm_palette(document.template)
    styles = Stylesheet(file, catalogue(document.template, widths), LOCALES[translator.language], palette)
    styles.set_contents_tabs(portrait.sheet.room_width)
    guard = LegibilityGuard(file, own_bodies)
    decorator = Decorator(file, document, styles, translator)
    decorator.decorate(portrait, landscape)
    front_pages = 0 if own_pages is None else own_pages.front_page_count
    first = portrait if front_pages else PageSetup(decorator.cover(portrait.properties), portrait.sheet)
    flow = BodyWriter(styles, translator, ruler, first, has_own_font=template is not None)
    flow.skip_pages(front_pages)
    body = Body(file, document, flow, lambda share: report_progress(share * _SHARE_OF_BLOCKS))
    body.write(portrait, landscape, with_cover=not front_pages)
    file.element.body[:] = _parsed(flow)

    if template is not None:
        guard.mend(styles[name] for name in _MARGIN_STYLES)
        warnings += settle_fields(file, values, own_bodies)
        warnings += filter(None, [dropped_pages_notice(template)])
    if own_pages is not None:
        _set_up_own_pages(own_pages, decorator, portrait, is_resized=paper is not None)
        _surround(file, own_pages, styles)
    for warning in dict.fromkeys(warnings):
        warn(warning)
    drop_unused_margins(file)  # their fields were not settled
    update_fields_on_opening(file)
    _describe(file, document, translator, reproducible=reproducible)
    target = io.BytesIO()
    file.save(target)
    data = repacked(target.getvalue())
    report_progress(1.0)
    return data


def template_sheet(template: bytes, paper: Paper | None, default: Paper) -> Sheet:
    """Return the portrait page that a template leaves for text. Raises ``ReportFailed`` for a bad template."""
    sheet = page_setups(from_template(template), paper, default, has_template=True)[0].sheet
    return replace(sheet, bottom=sheet.bottom + _TEMPLATE_ALLOWANCE)


def _field_values(document: Document, details: DocumentDetails | None, translator: Translator) -> dict[str, str]:
    """Return the texts for a template's fields, each on one line. The date is the one that our cover prints."""
    facts = dict(document.cover.facts)
    customer = document.cover.customer if details is None else details.customer
    texts = {
        "title": document.cover.title,
        "subject": document.subject,
        "author": document.author,
        "customer": customer,
        "client": customer,
        "version": facts.get(msg("Version"), "") if details is None else details.version,
        "date": facts.get(msg("Date"), ""),
    }
    return {name: " ".join(xml_safe(translator.render(text)).splitlines()) for name, text in texts.items()}


def _parsed(flow: BodyWriter) -> list[Element]:
    """Return the paragraphs and tables with their sections."""
    content = elements("".join(flow.parts))
    for index, setup in flow.section_ends.items():
        content[index].pPr.append(deepcopy(setup.properties))
    return [*content, deepcopy(flow.setup.properties)]


def _set_up_own_pages(own_pages: OwnPages, decorator: Decorator, portrait: PageSetup, *, is_resized: bool) -> None:
    own_pages.continue_from(portrait.properties)
    for section in own_pages.sections:
        decorator.mark_own_section(section)
        if is_resized:
            set_paper(section, portrait.sheet)


def _surround(file: WordFile, own_pages: OwnPages, styles: Stylesheet) -> None:
    """Put the template's own pages before and after the generated text."""
    body = file.element.body
    unnumber_headings(own_pages.bodies, file.styles.element, styles["heading 1"])
    renumber_bookmarks(own_pages.bodies, set(body.xpath(".//w:bookmarkStart/@w:name")))
    if len(own_pages.back):
        last_paragraph, last_section = body[-2:]
        last_paragraph.set_sectPr(last_section)
        body.extend(list(own_pages.back))
    body[:0] = list(own_pages.front)
    renumber_drawings([body, *(part.element for part in margins(file))])


def _describe(file: WordFile, document: Document, translator: Translator, *, reproducible: bool) -> None:
    properties = file.core_properties
    texts = {
        "title": document.cover.title,
        "subject": document.subject,
        "author": document.author,
        "last_modified_by": document.author,
        "keywords": ", ".join(map(translator.render, document.keywords)),
        "comments": document.marks.origin,
        "identifier": document.marks.document_id,
        "version": document.marks.version,
        "language": LOCALES[translator.language],
    }
    for name, text in texts.items():
        setattr(properties, name, xml_safe(translator.render(text))[:LONGEST_PROPERTY])
    properties.created = properties.modified = time_stamp(document.date, reproducible=reproducible)
    properties.revision = 1
