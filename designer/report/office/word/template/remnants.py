"""Remove what a template remembers of the document that it was made from, but never shows.

A firm's template is often an offer to an earlier client, saved under another name. That client's name may be in the
file's properties and variables, in hidden text, or in the name of a picture's file, where nobody looks for it.
"""

from docx.opc.constants import RELATIONSHIP_TYPE
from docx.opc.oxml import serialize_part_xml
from docx.oxml import parse_xml

from designer.report.office.damage import library_parsing
from designer.report.office.word.markup import Element, remove, select, style_by_id, with_its_styles
from designer.report.office.word.template.revisions import accept_changes

_DROPPED_SETTINGS = frozenset(
    {"attachedTemplate", "mailMerge", "trackRevisions", "documentProtection", "writeProtection", "docVars", "docId"}
    | {"rsids", "captions", "attachedSchema", "schemaLibrary", "saveThroughXslt", "smartTagType"}
)
_HIDING = "./w:rPr/w:vanish"
_OFF = frozenset({"0", "false", "off"})
_RUN_CONTENT = "./*[not(self::w:rPr or self::w:fldChar or self::w:instrText)]"
"""What is removed from a hidden run. A field may be hidden only in part, so its marks and its instruction stay."""
_FILE_PATHS = ".//*[contains(@descr, '\\')]/@descr | .//*[contains(@alt, '\\')]/@alt"
"""Descriptions of pictures that hold a file's path, as Word up to 2016 writes them."""
_FILE_NAMES = ".//pic:cNvPr/@name | .//*[local-name() = 'imagedata']/@*[local-name() = 'title']"


def clean_package(file: Element) -> None:
    """Drop the properties, thumbnail, labels and signatures, and clean the settings, styles, lists and theme."""
    package = file.part.package
    for key, relation in list(package.rels.items()):
        if relation.reltype != RELATIONSHIP_TYPE.OFFICE_DOCUMENT:
            del package.rels[key]
    settings = file.settings.element
    remove(setting for setting in settings if str(setting.tag).rpartition("}")[2] in _DROPPED_SETTINGS)
    file.part.part_related_by(RELATIONSHIP_TYPE.SETTINGS).rels.clear()
    for relation in file.part.rels.values():
        if relation.reltype in {RELATIONSHIP_TYPE.STYLES, RELATIONSHIP_TYPE.NUMBERING}:
            accept_changes(relation.target_part.element)
        elif relation.reltype == RELATIONSHIP_TYPE.THEME:
            _clear_theme_names(relation.target_part)


def clean_text(root: Element, styles: Element, content: Element | None = None) -> None:
    """Clean the body, a header, a footer or the notes. The paragraph ``content`` stays, even if it is hidden."""
    accept_changes(root)
    remove(select(root, ".//w:sdtPr/w:placeholder"))  # it names a building block, and those are dropped
    remove(select(root, ".//w:printerSettings"))
    _clear_attributes(root, f"{_FILE_PATHS} | {_FILE_NAMES}")
    may_have_hidden_text = select(root, ".//w:vanish") or select(styles, ".//w:vanish")
    for run in select(root, ".//w:p//w:r") if may_have_hidden_text else ():
        (paragraph,) = select(run, "ancestor::w:p[1]")
        if paragraph is not content and _is_hidden(run, paragraph, styles):
            remove(select(run, _RUN_CONTENT))


def _is_hidden(run: Element, paragraph: Element, styles: Element) -> bool:
    """Whether the run is formatted as hidden text.

    The run's own format decides before its character style, and that before the paragraph's style.
    """
    formats = [run]
    for style_id in select(run, "./w:rPr/w:rStyle/@w:val") + select(paragraph, "./w:pPr/w:pStyle/@w:val"):
        formats += with_its_styles(style_by_id(styles, style_id), styles)
    for holder in formats:
        for mark in select(holder, _HIDING):
            return _OFF.isdisjoint(select(mark, "./@w:val"))
    return False


def _clear_theme_names(part: Element) -> None:
    """Blank the names of the theme, its colours and its fonts, which may be those of an earlier file or client."""
    with library_parsing():
        theme = parse_xml(part.blob)
    _clear_attributes(theme, "./@name | ./*/*/@name | .//a:clrScheme/@name | .//*[local-name() = 'themeFamily']/@name")
    part._blob = serialize_part_xml(theme)  # noqa: SLF001 - python-docx has no class for this part


def _clear_attributes(root: Element, path: str) -> None:
    for value in select(root, path):
        value.getparent().set(value.attrname, "")
