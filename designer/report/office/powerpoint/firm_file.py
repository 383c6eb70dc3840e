"""Open a firm's .potx or .pptx file, and keep only what new slides need of it: masters, layouts, themes and fonts.

The file is often a presentation for an earlier client. So its slides go, and with them their notes, comments and
sections, the thumbnail, the document's properties and the data of add-ins.
"""

import base64
import io

import pptx
from pptx.exc import PythonPptxError
from pptx.opc.constants import RELATIONSHIP_TYPE
from pptx.oxml import parse_xml
from pptx.oxml.simpletypes import ST_SlideSizeCoordinate
from pptx.oxml.slide import CT_SlideLayout, CT_SlideMaster
from pptx.presentation import Presentation

from designer.base.errors import ReportFailed
from designer.base.texts import msg
from designer.model.project_data.authoring import MAX_SLIDE_MASTER_BYTES
from designer.report.office.archive import repacked
from designer.report.office.damage import DamagedTemplateError, library_parsing
from designer.report.office.powerpoint.markup import Element, local_name
from designer.report.office.powerpoint.slide_master import SlideMaster
from designer.report.office.template_files import CONTENT_TYPES, packed, unpacked

_KEPT_RELATIONS = (
    RELATIONSHIP_TYPE.SLIDE_MASTER,
    RELATIONSHIP_TYPE.THEME,
    RELATIONSHIP_TYPE.TABLE_STYLES,
    RELATIONSHIP_TYPE.FONT,
)
_UNSEEN_RELATIONS = (RELATIONSHIP_TYPE.TAGS, RELATIONSHIP_TYPE.CUSTOM_XML)
_KEPT_ELEMENTS = ("sldMasterIdLst", "sldSz", "notesSz", "embeddedFontLst", "defaultTextStyle")


def firm_master(data: bytes) -> SlideMaster:
    """Return the file without slides. Raises ``ReportFailed`` if it is damaged, has macros or no usable layout."""
    try:
        presentation = _without_slides(data)
        _check_values(presentation)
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
    """Return the words that the master puts on slides, and those that it only holds, such as prompts and names."""
    shown: list[str] = []
    hidden: list[str] = []
    for page in _masters_and_layouts(firm_master(data).presentation):
        for paragraph in page.element.xpath(".//a:p"):
            is_prompt = paragraph.xpath("../../p:nvSpPr/p:nvPr/p:ph[not(@type='ftr')]")
            (hidden if is_prompt else shown).append("".join(paragraph.xpath("./a:r/a:t/text()")))
        hidden += page.element.xpath("./p:cSld/@name | .//p:cNvPr/@name | .//p:cNvPr/@descr | .//p:cNvPr/@title")
        for relation in page.part.rels.values():
            if relation.is_external:
                hidden.append(relation.target_ref)
            elif relation.reltype == RELATIONSHIP_TYPE.THEME:
                hidden += parse_xml(relation.target_part.blob).xpath("./@name | ./*/*/@name")
    return _as_lines(shown), _as_lines(hidden)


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

    for key, relation in list(presentation.part.rels.items()):
        if relation.reltype not in _KEPT_RELATIONS:
            presentation.part.rels.pop(key)
    root: Element = presentation.element
    root[:] = [child for child in root if local_name(child) in _KEPT_ELEMENTS]
    root.attrib.pop("firstSlideNum", None)
    for page in _masters_and_layouts(presentation):
        _unlink_slides(page)
        _drop_remnants(page)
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


def _unlink_slides(page: Element) -> None:
    """Remove the page's links to slides, such as a button for the agenda, which would keep those slides in the file."""
    for key, relation in list(page.part.rels.items()):
        if relation.reltype == RELATIONSHIP_TYPE.SLIDE:
            page.part.rels.pop(key)
            for link in page.element.xpath(".//*[@r:id]"):
                if key in link.attrib.values():
                    link.getparent().remove(link)


def _drop_remnants(page: Element) -> None:
    """Remove what the page holds without showing it.

    Add-ins keep their data in tags, and PowerPoint up to 2016 describes a picture by the path of its file.
    """
    for listed in page.element.xpath(".//p:custDataLst"):
        listed.getparent().remove(listed)
    for key, relation in list(page.part.rels.items()):
        if relation.reltype in _UNSEEN_RELATIONS:
            page.part.rels.pop(key)
    for label in page.element.xpath(".//p:cNvPr[contains(@descr, '\\')]"):
        del label.attrib["descr"]
