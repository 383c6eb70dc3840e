"""Remove what a template remembers of the document that it was made from, but never shows.

A firm's template is often an offer to an earlier client, saved under another name. That client's name may be in the
file's properties and variables, in hidden text, or in a list to choose from, where nobody looks for it.
Shapes, links and pictures are cleaned by ``designer.report.office.cleaning``.
"""

from collections.abc import Sequence

from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml.ns import qn

from designer.base.errors import ReportFailed
from designer.base.texts import msg
from designer.report.office.cleaning.trees import local_name
from designer.report.office.word.markup import Element, remove, select, style_by_id, unwrap, with_its_styles
from designer.report.office.word.template.fields import clean_fields
from designer.report.office.word.template.revisions import accept_changes
from designer.report.office.word.template.sections import sections_of

_KEPT_SETTINGS = frozenset(
    {"view", "zoom", "displayBackgroundShape", "embedTrueTypeFonts", "embedSystemFonts", "saveSubsetFonts"}
    | {"mirrorMargins", "alignBordersAndEdges", "bordersDoNotSurroundHeader", "bordersDoNotSurroundFooter"}
    | {"gutterAtTop", "stylePaneFormatFilter", "stylePaneSortMethod", "defaultTabStop", "autoHyphenation"}
    | {"consecutiveHyphenLimit", "hyphenationZone", "doNotHyphenateCaps", "defaultTableStyle", "evenAndOddHeaders"}
    | {"bookFoldRevPrinting", "bookFoldPrinting", "bookFoldPrintingSheets", "doNotShadeFormData", "printTwoOnOne"}
    | {"noPunctuationKerning", "characterSpacingControl", "strictFirstAndLastChars", "noLineBreaksAfter"}
    | {"noLineBreaksBefore", "updateFields", "footnotePr", "endnotePr", "compat", "mathPr", "themeFontLang"}
    | {"clrSchemeMapping", "doNotAutoCompressPictures", "decimalSymbol", "listSeparator", "defaultImageDpi"}
)
_KEPT_OF_CONTROLS = frozenset(
    {"rPr", "id", "showingPlcHdr", "dataBinding", "docPartObj", "text", "picture", "checkbox"}
)
_UNPRINTED = ".//w:printerSettings | .//w:tblCaption | .//w:tblDescription | .//w:smartTagPr | .//w:customXmlPr"
_HIDING = "./w:rPr/w:vanish"
_OFF = frozenset({"0", "false", "off"})
_ON = "[not(@w:val='0' or @w:val='false' or @w:val='off')]"
_RUNS = ".//w:p//w:r | .//w:p//m:r"
_RUN_CONTENT = "./*[not(self::w:rPr or self::m:rPr or self::w:fldChar or self::w:instrText)]"
"""What is removed from a hidden run. A field may be hidden only in part, so its marks and its instruction stay."""


def clean_package(file: Element) -> None:
    """Drop the properties, thumbnail, labels and signatures, and clean the settings, styles and lists."""
    package = file.part.package
    for key, relation in list(package.rels.items()):
        if relation.reltype != RELATIONSHIP_TYPE.OFFICE_DOCUMENT:
            del package.rels[key]
    remove(setting for setting in file.settings.element if local_name(str(setting.tag)) not in _KEPT_SETTINGS)
    for relation in file.part.rels.values():
        if relation.reltype in {RELATIONSHIP_TYPE.STYLES, RELATIONSHIP_TYPE.NUMBERING}:
            accept_changes(relation.target_part.element)
            remove(select(relation.target_part.element, "./w:abstractNum/w:name"))


def clean_text(root: Element, styles: Element, content: Element | None = None) -> None:
    """Clean the body, a header, a footer or the notes. The paragraph ``content`` stays, even if it is hidden.

    Raises ``ReportFailed`` for a whole file that is inserted as text, which only Word can read.
    """
    accept_changes(root)
    if select(root, ".//w:altChunk"):
        message = msg("The Word template holds another document. Open it in Word and save it, and use that file.")
        raise ReportFailed("template-unreadable", message)
    remove(select(root, _UNPRINTED))
    remove(entry for entry in select(root, ".//w:sdtPr/*") if local_name(entry.tag) not in _KEPT_OF_CONTROLS)
    for wrapper in select(root, ".//w:smartTag | .//w:customXml"):
        unwrap(wrapper)
    may_have_hidden_text = select(root, ".//w:vanish") or select(styles, ".//w:vanish")
    for run in select(root, _RUNS) if may_have_hidden_text else ():
        if content not in run.iterancestors() and _is_hidden(run, styles):
            remove(select(run, _RUN_CONTENT))
    clean_fields(root)


def drop_unseen_margins(body: Element, settings: Element) -> None:
    """Drop the headers and footers for first or even pages, which Word remembers after these were turned off."""
    if not select(settings, f"./w:evenAndOddHeaders{_ON}"):
        remove(select(body, ".//w:sectPr/*[@w:type='even']"))
    # A later section may inherit them.
    for section in reversed(sections_of(body)):
        if select(section, f"./w:titlePg{_ON}"):
            break
        remove(select(section, "./*[@w:type='first']"))


def remove_unused_bookmarks(stories: Sequence[Element]) -> None:
    """Remove the bookmarks to which no field or link of the body, the headers and the footers refers."""
    texts = ["".join(select(story, ".//w:instrText/text()")) for story in stories]
    texts += (value for story in stories for value in select(story, ".//@w:instr | .//w:hyperlink/@w:anchor"))
    references = " ".join(texts).casefold()
    for story in stories:
        starts = select(story, ".//w:bookmarkStart")
        unused = {start.get(qn("w:id")) for start in starts if start.get(qn("w:name"), "").casefold() not in references}
        remove(mark for mark in (*starts, *select(story, ".//w:bookmarkEnd")) if mark.get(qn("w:id")) in unused)


def _is_hidden(run: Element, styles: Element) -> bool:
    """Whether the run is formatted as hidden text."""
    for holder in _formats(run, styles):
        for mark in select(holder, _HIDING):
            return _OFF.isdisjoint(select(mark, "./@w:val"))
    return False


def _formats(run: Element, styles: Element) -> list[Element]:
    """Return the run, and then the styles of its characters, its paragraph and its tables. The first one decides."""
    paragraph_style = select(run, "ancestor::w:p[1]/w:pPr/w:pStyle/@w:val")
    style_ids = [
        *select(run, "./w:rPr/w:rStyle/@w:val"),
        *(paragraph_style or select(styles, "./w:style[@w:type='paragraph' and @w:default='1']/@w:styleId")),
        *select(run, "ancestor::w:tbl/w:tblPr/w:tblStyle/@w:val"),
    ]
    formats = [run]
    for style_id in style_ids:
        formats += with_its_styles(style_by_id(styles, style_id), styles)
    return formats
