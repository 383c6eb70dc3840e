"""The template's own pages, which stand before and after its paragraph ``{{content}}``.

The body is cut at that paragraph into a front, such as a cover, and a back, such as a legal page. The generated text
goes between them in sections of its own, because it has landscape pages and adds to the headers. A section starts a
new page, so the breaks and empty paragraphs at both cuts are removed: they would leave blank pages.
"""

from copy import deepcopy
from itertools import pairwise

from docx.oxml.ns import qn
from msgspec import Struct

from designer.report.office.word.markup import Element, elements, remove, select, unwrap_control
from designer.report.office.word.template.placeholders import content_paragraph
from designer.report.office.word.template.sections import (
    REFERENCES,
    inherit_references,
    main_section,
    section_of,
    sections_of,
)

_PRINTED = (
    "(descendant-or-self::*[self::w:tbl or self::w:altChunk] | .//w:t[normalize-space()] | .//w:sym | .//w:drawing"
    " | .//w:pict | .//w:object | .//w:fldChar | .//w:pBdr)[not(ancestor::w:txbxContent or ancestor::w:tbl)]"
)
"""What makes a paragraph or table more than empty space."""
_PAGE_BREAK = "w:br[@w:type='page']"
_BREAK_BEFORE = "w:pageBreakBefore[not(@w:val='0' or @w:val='false')]"
_NEW_PAGE_SECTION = "w:sectPr[not(w:type/@w:val='continuous')]"
_CONTENTS_CONTROL = ".//w:sdt[w:sdtPr/w:docPartObj/w:docPartGallery/@w:val='Table of Contents'][not(.//w:sectPr)]"
_SECTION_END = '<w:p><w:pPr><w:spacing w:before="0" w:after="0" w:line="20" w:lineRule="exact"/></w:pPr></w:p>'


class OwnPages(Struct, frozen=True):
    """The template's own pages before and after the generated text.

    ``front`` and ``back`` are ``w:body`` elements, which are empty or end with a section's properties.
    ``content_section`` is the section of ``{{content}}``, which may go on in the back.
    """

    front: Element
    back: Element
    content_section: Element

    @property
    def bodies(self) -> tuple[Element, Element]:
        return self.front, self.back

    @property
    def sections(self) -> list[Element]:
        return [*sections_of(self.front), *sections_of(self.back)]

    @property
    def front_page_count(self) -> int:
        """The number of pages before the content, estimated from the breaks. Text that overflows a page is not seen."""
        sections = sections_of(self.front)
        if not sections:
            return 0
        breaks = select(self.front, f".//{_PAGE_BREAK} | .//{_BREAK_BEFORE}")
        before_first_page = select(self.front[0], f".//{_BREAK_BEFORE}")
        new_pages = [section for section in sections[1:] if select(section, f"self::{_NEW_PAGE_SECTION}")]
        return 1 + len(breaks) - len(before_first_page) + len(new_pages)

    def continue_from(self, portrait: Element) -> None:
        """Give the back the header and footer of the generated portrait pages, where it shared the content's."""
        shared = set(self.content_section.xpath("./*[@w:type='default']/@r:id"))
        for section in sections_of(self.back):
            if section is self.content_section:
                section[:] = deepcopy(portrait)[:]
            else:
                remove(reference for reference in section.xpath(REFERENCES) if reference.get(qn("r:id")) in shared)
                inherit_references(section, portrait)


def is_printed(element: Element) -> bool:
    return bool(select(element, _PRINTED))


def take_own_pages(body: Element) -> OwnPages | None:
    """Move the pages out of the body, and leave it the page setup for the generated text. None without a content."""
    content = content_paragraph(body)
    if content is None:
        return None
    _lift_to_body(content)
    remove(select(body, _CONTENTS_CONTROL))  # the generated text has its own
    main = main_section(body, content)
    content_section = section_of(content)
    for earlier, section in pairwise(sections_of(body)):
        inherit_references(section, earlier)
    # Pages are counted from the cover, so that "page 3 of 20" and the contents are right.
    remove(select(body, ".//w:sectPr/w:pgNumType"))

    place = body.index(content)
    front, back = elements("<w:body/><w:body/>")
    after = _back(body[place:])
    front.extend(_front(body[:place]))
    back.extend(after)
    for first_section in sections_of(back)[:1]:
        remove(select(first_section, "./w:type"))  # a section without a type starts on the next page
    body[:] = [main]
    return OwnPages(front, back, content_section)


def _lift_to_body(paragraph: Element) -> None:
    for control in select(paragraph, "ancestor::w:sdt"):
        unwrap_control(control)


def _front(blocks: list[Element]) -> list[Element]:
    """Return the blocks up to the last one that prints anything, ended by its section."""
    while blocks and not is_printed(blocks[-1]):
        blocks.pop()
    if not blocks:
        return []
    last_block = blocks[-1]
    last_printed = select(last_block, _PRINTED)[-1]
    section = deepcopy(section_of(last_printed))
    ends = f"following::{_PAGE_BREAK} | following::w:sectPr | ancestor::w:p/w:pPr/w:sectPr"
    remove(_inside(last_block, select(last_printed, ends)))
    if last_block.tag != qn("w:p"):
        blocks += elements(_SECTION_END)
    blocks[-1].set_sectPr(section)
    return blocks


def _back(blocks: list[Element]) -> list[Element]:
    """Return what follows the content, which is the first of the ``blocks``, from the top of its first page."""
    printed = [place for place in range(1, len(blocks)) if is_printed(blocks[place])]
    if not printed:
        return []
    start = printed[0]
    first_block = blocks[start]
    first_printed = select(first_block, _PRINTED)[0]
    leading_breaks = _inside(first_block, select(first_printed, f"preceding::{_PAGE_BREAK}"))
    remove(leading_breaks)
    starts_page = bool(leading_breaks or select(first_block, f"./w:pPr/{_BREAK_BEFORE}"))
    breaks = [place for place in range(start) if select(blocks[place], f".//{_PAGE_BREAK} | .//w:sectPr")]
    if breaks and not starts_page:
        start = breaks[-1] + 1  # empty paragraphs after the break position the text on its page
    return blocks[start:]


def _inside(block: Element, candidates: list[Element]) -> list[Element]:
    return [candidate for candidate in candidates if block in candidate.iterancestors()]
