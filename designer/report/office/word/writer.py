"""Write the content tree as a .docx file."""

import io
from collections.abc import Callable
from copy import deepcopy
from dataclasses import replace

from docx.document import Document as WordFile

from designer.base.texts import Message, Translator
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.xml_text import xml_safe
from designer.model.project_data.authoring import Paper
from designer.model.project_data.register import DocumentDetails
from designer.report.content import Document
from designer.report.office.archive import LOCALES, LONGEST_PROPERTY, repacked, time_stamp
from designer.report.office.word.body import Body
from designer.report.office.word.flow import BodyWriter
from designer.report.office.word.margin_fields import settle_fields
from designer.report.office.word.markup import elements
from designer.report.office.word.package import blank, from_template, update_fields_on_opening
from designer.report.office.word.pages import Decorator, PageSetup, page_setups
from designer.report.office.word.styles import catalogue
from designer.report.office.word.stylesheet import Stylesheet
from designer.report.paper import Sheet

_SHARE_OF_BLOCKS = 0.9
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
    ``details`` fill the fields in the template's header and footer; ``warn`` is told of each field that became text.
    """
    tell = progress or (lambda _share: None)
    file = blank() if template is None else from_template(template)
    portrait, landscape = page_setups(file, paper, document.template.paper, has_template=template is not None)
    widths = (portrait.sheet.room_width, landscape.sheet.room_width)
    styles = Stylesheet(file, catalogue(document.template, widths), LOCALES[translator.language])
    decorator = Decorator(file, document, styles, translator)
    decorator.decorate(portrait, landscape)
    cover = PageSetup(decorator.cover(portrait.properties), portrait.sheet)
    flow = BodyWriter(styles, translator, ruler, cover, has_own_font=template is not None)
    Body(file, document, flow, lambda share: tell(share * _SHARE_OF_BLOCKS)).write(portrait, landscape)
    content = elements("".join(flow.parts))
    for index, setup in flow.section_ends.items():
        content[index].pPr.append(deepcopy(setup.properties))
    file.element.body[:] = [*content, flow.setup.properties]
    if template is not None:
        texts = {"title": document.cover.title, "subject": document.subject, "author": document.author}
        if details is not None:
            texts |= {"customer": details.customer, "client": details.customer, "version": details.version}
        for warning in settle_fields(file, {name: xml_safe(translator.render(text)) for name, text in texts.items()}):
            warn(warning)
    update_fields_on_opening(file)
    _describe(file, document, translator, reproducible=reproducible)
    target = io.BytesIO()
    file.save(target)
    data = repacked(target.getvalue())
    tell(1.0)
    return data


def template_sheet(template: bytes, paper: Paper | None, default: Paper) -> Sheet:
    """Return the portrait page that a template leaves for text. Raises ``ReportFailed`` for a bad template."""
    sheet = page_setups(from_template(template), paper, default, has_template=True)[0].sheet
    return replace(sheet, bottom=sheet.bottom + _TEMPLATE_ALLOWANCE)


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
