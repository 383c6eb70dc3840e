"""Open the file that a Word document starts from: an empty one, or what is kept of a company's template."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

import docx
from docx.document import Document as WordFile
from docx.opc.constants import CONTENT_TYPE, RELATIONSHIP_TYPE
from docx.opc.exceptions import OpcError
from docx.opc.oxml import serialize_part_xml
from docx.opc.packuri import PackURI
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls, qn
from docx.parts.numbering import NumberingPart

from designer.base.errors import ReportFailed
from designer.base.texts import Message, msg
from designer.report.office.cleaning.parts import XmlLibrary, keep_what_is_printed, kind_of
from designer.report.office.cleaning.trees import references
from designer.report.office.damage import DamagedTemplateError, library_parsing
from designer.report.office.template_files import CONTENT_TYPES, packed, unpacked
from designer.report.office.word.markup import Element, elements, remove, select
from designer.report.office.word.template.own_pages import is_printed
from designer.report.office.word.template.placeholders import CONTENT, content_paragraph, fill_placeholders
from designer.report.office.word.template.remnants import (
    clean_package,
    clean_text,
    drop_unseen_margins,
    remove_unused_bookmarks,
)
from designer.report.office.word.template.revisions import accept_changes
from designer.report.office.word.template.sections import main_section
from designer.report.office.word.template.structure import check_structure
from designer.report.office.word.template.values import check_values
from designer.report.office.word.unseen.pages import remove_unseen_note_text, remove_unseen_page_text

_LIBRARY = XmlLibrary(parse_xml, serialize_part_xml)
_AFTER_UPDATE_FIELDS = frozenset(
    {"hdrShapeDefaults", "footnotePr", "endnotePr", "compat", "docVars", "rsids", "mathPr", "attachedSchema"}
    | {"themeFontLang", "clrSchemeMapping", "shapeDefaults", "decimalSymbol", "listSeparator"}
)
_DEFAULTS = (
    '<w:docDefaults><w:rPrDefault><w:rPr><w:rFonts w:ascii="Arial" w:hAnsi="Arial" w:cs="Arial"/>'
    '<w:sz w:val="19"/><w:szCs w:val="19"/><w:lang w:val="en-GB"/></w:rPr></w:rPrDefault>'
    "<w:pPrDefault><w:pPr><w:widowControl/></w:pPr></w:pPrDefault></w:docDefaults>"
)
_CURRENT_WORD = (
    '<w:compat><w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" '
    'w:val="15"/></w:compat>'
)


def blank() -> WordFile:
    """A file without styles and lists."""
    file = docx.Document()
    _reduce(file, with_pages=False, with_headers=False)
    styles = file.styles.element
    styles[:] = [*elements(_DEFAULTS), *styles.findall(qn("w:latentStyles"))]
    numbering(file)[:] = []
    file.settings.element[:] = elements(_CURRENT_WORD)
    return file


def from_template(data: bytes, *, with_pages: bool = False, with_headers: bool = True) -> WordFile:
    """Open a .docx or .dotx file and keep only its styles, page setup, headers and footers. Raises ``ReportFailed``.

    ``with_pages`` also keeps the body, if it has a paragraph ``{{content}}``. Every template is cleaned here, whether
    it is about to be stored or used.
    """
    with _refusing_damage():
        file = _opened(data)
        _reduce(file, with_pages=with_pages, with_headers=with_headers)
        check_values(file.element.body, file.styles.element, numbering(file))
    return file


def dropped_pages_notice(data: bytes) -> Message | None:
    """Say how to keep the template's pages, if it has some that are dropped. Raises ``ReportFailed``."""
    with _refusing_damage():
        body = _opened(data).element.body
        accept_changes(body)
        if content_paragraph(body) is not None or not is_printed(body):
            return None
    return msg(
        "The pages of the Word template are left out. To keep them, such as a cover or a legal page, type {content} "
        "in a paragraph of its own where the design document belongs.",
        content=CONTENT,
    )


def unknown_fields_notice(data: bytes) -> Message | None:
    """Name the first field that the template's pages or margins would print as typed. Raises ``ReportFailed``."""
    file: Element = from_template(data, with_pages=True)
    if (content := content_paragraph(file.element.body)) is not None:
        remove(select(content, ".//w:t"))
    roots = [file.element.body, *(part.element for part in margins(file))]
    warnings = fill_placeholders(roots, values=defaultdict(str))
    return warnings[0] if warnings else None


def margins(file: Element, pages: Sequence[Element] = ()) -> list[Element]:
    """Return the parts of the headers and footers that the body refers to, or ``pages`` that were taken from it."""
    keys = []
    for root in (file.element, *pages):
        keys += root.xpath(".//w:headerReference/@r:id | .//w:footerReference/@r:id")
    return [part for key, part in file.part.related_parts.items() if key in keys]


def drop_unused_margins(file: Element) -> None:
    """Drop the headers and footers that no section has, such as those for landscape pages in a document with none."""
    used = used_relationships(file.element.body)
    for key, relation in list(file.part.rels.items()):
        if kind_of(relation) in {"header", "footer"} and key not in used:
            del file.part.rels[key]


def used_relationships(root: Element) -> set[str]:
    """Return the ids of the relationships that the XML refers to."""
    return {key for _, _, key in references(root)}


def numbering(file: WordFile) -> Element:
    """The list definitions, which are created if the file has none."""
    try:
        part: Element = file.part.part_related_by(RELATIONSHIP_TYPE.NUMBERING)
    except KeyError:
        root = parse_xml(f"<w:numbering {nsdecls('w')}/>")
        part = NumberingPart(PackURI("/word/numbering.xml"), CONTENT_TYPE.WML_NUMBERING, root, file.part.package)
        file.part.relate_to(part, RELATIONSHIP_TYPE.NUMBERING)
    return part.element


def update_fields_on_opening(file: WordFile) -> None:
    """Have Word refresh the page numbers of the contents, which only its own layout can give."""
    settings = file.settings.element
    if settings.find(qn("w:updateFields")) is None:
        later = (at for at, child in enumerate(settings) if str(child.tag).rpartition("}")[2] in _AFTER_UPDATE_FIELDS)
        settings.insert(next(later, len(settings)), elements('<w:updateFields w:val="true"/>')[0])


def _opened(data: bytes) -> WordFile:
    parts = unpacked(data)
    types = parts[CONTENT_TYPES]
    if b"macroEnabled.main" in types or b"macroEnabledTemplate.main" in types or b"vbaProject" in types:
        message = msg("The Word template is macro-enabled. Save it in Word as .docx or .dotx, and use that file.")
        raise ReportFailed("template-macros", message)
    parts[CONTENT_TYPES] = types.replace(b"wordprocessingml.template.main", b"wordprocessingml.document.main")
    archive = packed(parts)
    with library_parsing(OpcError):
        file = docx.Document(archive)
    check_structure(file)
    return file


@contextmanager
def _refusing_damage() -> Iterator[None]:
    try:
        yield
    except DamagedTemplateError as error:
        message = msg(
            "The Word template cannot be read: it is damaged, password-protected or not a Word file. "
            "Save it in Word as .docx or .dotx, and use that file."
        )
        raise ReportFailed("template-unreadable", message) from error


def _reduce(file: Element, *, with_pages: bool, with_headers: bool) -> None:
    """Remove the body, or only what it does not show, and then every part that is no longer needed."""
    body, styles = file.element.body, file.styles.element
    accept_changes(body)
    content = content_paragraph(body)
    if content is not None:
        body.get_or_add_sectPr()
    if content is not None and with_pages:
        clean_text(body, styles, content)
        if not used_relationships(body) <= set(file.part.rels):
            raise DamagedTemplateError("relationship")
    else:
        body[:] = [main_section(body, content)]
    if not with_headers:
        remove(select(body, ".//w:headerReference | .//w:footerReference"))
    drop_unseen_margins(body, file.settings.element)
    stories = [body, *(part.element for part in margins(file))]
    for margin in stories[1:]:
        clean_text(margin, styles)
    for background in file.element.findall(qn("w:background")):
        background[:] = []
    remove_unseen_page_text(file, stories, content)
    remove_unused_bookmarks(stories)
    for relation in file.part.rels.values():
        if (kind := kind_of(relation)) in {"footnotes", "endnotes"}:
            note_ids = select(body, f".//w:{kind.removesuffix('s')}Reference/@w:id")
            _keep_notes(file, relation.target_part, note_ids)
    clean_package(file)
    keep_what_is_printed(file.part, _LIBRARY)


def _keep_notes(file: Element, part: Element, note_ids: list[str]) -> None:
    """Keep these notes, and the separators, which the settings refer to."""
    with library_parsing():
        root = parse_xml(part.blob)
    root[:] = [
        note for note in root if note.get(qn("w:type"), "normal") != "normal" or note.get(qn("w:id")) in note_ids
    ]
    clean_text(root, file.styles.element)
    if note_ids:
        remove_unseen_note_text(file, part, root)
    remove(select(root, ".//w:sdtPr/*"))  # only those of pages and margins are filled
    part._blob = serialize_part_xml(root)  # noqa: SLF001 - python-docx has no class for these parts
