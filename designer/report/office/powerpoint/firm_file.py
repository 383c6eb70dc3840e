"""Open a firm's .potx or .pptx file, and keep only what new slides need of it: masters, layouts, themes and fonts.

The file is often a presentation for an earlier client. So its slides go, and with them their notes, comments and
sections, the thumbnail and the document's properties. The rest is reduced to what it prints.
"""

import base64
import io

import pptx
from pptx.exc import PythonPptxError
from pptx.opc.constants import RELATIONSHIP_TYPE
from pptx.opc.oxml import serialize_part_xml
from pptx.oxml import parse_xml
from pptx.oxml.simpletypes import ST_SlideSizeCoordinate
from pptx.oxml.slide import CT_SlideLayout, CT_SlideMaster
from pptx.presentation import Presentation

from designer.base.errors import ReportFailed
from designer.base.texts import msg
from designer.model.project_data.authoring import MAX_SLIDE_MASTER_BYTES
from designer.report.office.archive import repacked
from designer.report.office.cleaning.parts import XmlLibrary, keep_what_is_printed
from designer.report.office.damage import DamagedTemplateError, library_parsing
from designer.report.office.powerpoint.markup import Element, local_name
from designer.report.office.powerpoint.remnants import clean_page, drop_unprinted_pages
from designer.report.office.powerpoint.slide_master import SlideMaster
from designer.report.office.powerpoint.unseen_text import remove_unseen_slide_text
from designer.report.office.template_files import CONTENT_TYPES, packed, unpacked

_LIBRARY = XmlLibrary(parse_xml, serialize_part_xml)
_KEPT_ELEMENTS = ("sldMasterIdLst", "sldSz", "notesSz", "embeddedFontLst", "defaultTextStyle")


def firm_master(data: bytes) -> SlideMaster:
    """Return the file without slides. Raises ``ReportFailed`` if it is damaged, has macros or no usable layout."""
    try:
        presentation = _without_slides(data)
        _check_values(presentation)
        for page in _masters_and_layouts(presentation):
            clean_page(page, presentation)
        keep_what_is_printed(presentation.part, _LIBRARY)
        master = SlideMaster(presentation)
        if remove_unseen_slide_text(presentation, (master.cover.page, master.content.page)):
            keep_what_is_printed(presentation.part, _LIBRARY)  # a link that has lost its text loses its address too
            master = SlideMaster(presentation)
        printed = (master.cover, master.content)
        footers = {layout.footer.text for layout in printed if layout.footer is not None}
        if not drop_unprinted_pages(presentation, [layout.page for layout in printed], footers):
            return master
        keep_what_is_printed(presentation.part, _LIBRARY)  # those pages may have shown more of a picture
        return SlideMaster(presentation)
    except DamagedTemplateError as error:
        message = msg(
            "The slide master cannot be read: the file is damaged, password-protected or not a PowerPoint file. "
            "Save it in PowerPoint as .potx or .pptx, and use that file."
        )
        raise ReportFailed("template-unreadable", message) from error


def stored_master(data: bytes) -> str:
    """Return what a project keeps of the file, in Base64."""
    target = io.BytesIO()
    firm_master(data).presentation.save(target)
    stored = repacked(target.getvalue())
    if len(stored) > MAX_SLIDE_MASTER_BYTES:
        message = msg(
            "The slide master's pictures and fonts exceed {most}\u00a0MiB. "
            "In PowerPoint, compress its pictures or delete the layouts that you do not use.",
            most=MAX_SLIDE_MASTER_BYTES >> 20,
        )
        raise ReportFailed("template-unreadable", message)
    return base64.b64encode(stored).decode()


def master_texts(data: bytes) -> tuple[str, str]:
    """Return the words that the master puts on slides, and the names of its layouts."""
    shown: list[str] = []
    names: list[str] = []
    for page in _masters_and_layouts(firm_master(data).presentation):
        paragraphs = page.element.xpath(".//a:p[not(../../p:nvSpPr/p:nvPr/p:ph[not(@type='ftr')])]")
        shown += ("".join(paragraph.xpath("./a:r/a:t/text()")) for paragraph in paragraphs)
        names += page.element.xpath("./p:cSld/@name")
    return _as_lines(shown), _as_lines(names)


def _as_lines(texts: list[str]) -> str:
    return "\n".join(dict.fromkeys(filter(None, map(str.strip, texts))))


def _without_slides(data: bytes) -> Presentation:
    parts = unpacked(data)
    types = parts[CONTENT_TYPES]
    if b"macroEnabled.main" in types or b"/vbaProject" in types:
        message = msg("The slide master has macros. Save it in PowerPoint as .potx or .pptx, and use that file.")
        raise ReportFailed("template-macros", message)

    # A template differs from a presentation only in this type, which python-pptx refuses.
    parts[CONTENT_TYPES] = types.replace(b"presentationml.template.main", b"presentationml.presentation.main")
    archive = packed(parts)
    with library_parsing(PythonPptxError):
        presentation = pptx.Presentation(archive)
        for relation in parse_xml(parts["_rels/.rels"]):
            if relation.get("Type") != RELATIONSHIP_TYPE.OFFICE_DOCUMENT:
                presentation.part.package.drop_rel(relation.get("Id"))

    root: Element = presentation.element
    root[:] = [child for child in root if local_name(child) in _KEPT_ELEMENTS]
    root.attrib.pop("firstSlideNum", None)
    return presentation


def _check_values(presentation: Presentation) -> None:
    """Refuse now a damaged value that python-pptx would otherwise read only while the slides are written."""
    with library_parsing(PythonPptxError):
        for length in (presentation.slide_width, presentation.slide_height):
            ST_SlideSizeCoordinate.validate(length)  # type: ignore[no-untyped-call]  # python-pptx has no types here
    for page in _masters_and_layouts(presentation):
        for mark in page.element.xpath(".//p:ph"):
            with library_parsing(PythonPptxError):
                for name in ("type", "idx", "orient", "sz"):
                    setattr(mark.makeelement(mark.tag), name, getattr(mark, name))  # as add_slide copies it


def _masters_and_layouts(presentation: Presentation) -> list[Element]:
    pages: list[Element] = []
    with library_parsing(PythonPptxError):
        for master in presentation.slide_masters:
            pages += (master, *master.slide_layouts)
    if not all(isinstance(page.element, CT_SlideMaster | CT_SlideLayout) for page in pages):
        raise DamagedTemplateError("sldLayout")
    return pages
