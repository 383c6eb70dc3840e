"""Check that a template has the parts that we edit. python-docx opens a file whatever its parts hold."""

from docx.opc.constants import RELATIONSHIP_TYPE
from docx.opc.part import XmlPart
from docx.oxml.ns import qn

from designer.report.office.damage import DamagedTemplateError, library_parsing
from designer.report.office.word.markup import Element, select

_XML_PARTS = frozenset({"styles", "numbering", "settings"})
_INNER_PARTS = frozenset({"theme", "footnotes", "endnotes", "diagramData"})
_MARGIN_KEYS = ".//w:headerReference/@r:id | .//w:footerReference/@r:id"


def check_structure(file: Element) -> None:
    """Raise ``DamagedTemplateError`` for a file without a body, or with a part of the wrong kind."""
    with library_parsing():
        body, styles, settings = file.element.body, file.styles.element, file.settings.element
    if body is None or styles.tag != qn("w:styles") or settings.tag != qn("w:settings"):
        raise DamagedTemplateError("body, styles or settings")

    # python-docx could not save such a file.
    package = file.part.package
    if None in package.rels or any(None in part.rels or not part.content_type for part in package.iter_parts()):
        raise DamagedTemplateError("id or type")

    types = [relation.reltype for relation in file.part.rels.values()]
    if None in types or types.count(RELATIONSHIP_TYPE.NUMBERING) > 1:
        raise DamagedTemplateError("relationships")

    margin_keys = select(file.element, _MARGIN_KEYS)
    for key, relation in file.part.rels.items():
        kind = relation.reltype.rpartition("/")[2]
        if relation.is_external:
            is_sound = kind not in _XML_PARTS | _INNER_PARTS
        else:
            is_edited = kind in _XML_PARTS or key in margin_keys
            is_sound = not is_edited or isinstance(relation.target_part, XmlPart)
        if not is_sound:
            raise DamagedTemplateError(key)
