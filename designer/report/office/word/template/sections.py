"""The sections of a template.

A section's properties stand at its end: in its last paragraph or, for the last section, at the end of the body. A
section without a header or footer of some type shows that of the section before it.
"""

from copy import deepcopy

from docx.exceptions import InvalidXmlError
from docx.oxml.ns import qn

from designer.report.office.damage import DamagedTemplateError, library_parsing
from designer.report.office.word.markup import Element, elements, select

REFERENCES = "./w:headerReference | ./w:footerReference"
_TYPE = qn("w:type")


def sections_of(body: Element) -> list[Element]:
    return select(body, "./w:p/w:pPr/w:sectPr | ./w:sdt//w:p/w:pPr/w:sectPr | ./w:sectPr")


def section_of(element: Element) -> Element:
    """Return the properties of the section in which a paragraph, a table or a part of them stands."""
    return select(element, "ancestor-or-self::w:p/w:pPr/w:sectPr | following::w:sectPr")[0]


def main_section(body: Element, content: Element | None) -> Element:
    """Return the page setup for the generated text, with the headers and footers that it inherits.

    It is that of the paragraph ``content`` or, without one, of the last portrait section.
    """
    sections = sections_of(body) or elements("<w:sectPr/>")
    upright = [section for section in sections if not section.xpath("./w:pgSz[@w:orient='landscape']")]
    source = (upright or sections)[-1] if content is None else section_of(content)
    if source not in sections:
        raise DamagedTemplateError("sectPr")
    references = {}
    for section in sections[: sections.index(source) + 1]:
        for reference in section.xpath(REFERENCES):
            kind = reference.get(_TYPE)
            if kind != "first" or _has_title_page(section):
                references[reference.tag, kind] = deepcopy(reference)
    main = deepcopy(source)
    setup = main.xpath("./w:pgSz | ./w:pgMar | ./w:pgBorders | ./w:docGrid")
    main[:] = [*references.values(), *setup]
    return main


def inherit_references(section: Element, earlier: Element) -> None:
    """Name in ``section`` the headers and footers that it would inherit from the ``earlier`` one."""
    own = {(reference.tag, reference.get(_TYPE)) for reference in section.xpath(REFERENCES)}
    for reference in earlier.xpath(REFERENCES):
        if (reference.tag, reference.get(_TYPE)) not in own:
            section.insert(0, deepcopy(reference))


def _has_title_page(section: Element) -> bool:
    with library_parsing(InvalidXmlError):
        return bool(section.titlePg_val)
