"""Keep the numbers on a template's own pages apart from those of the generated text."""

from collections.abc import Collection, Sequence

from docx.oxml.ns import qn

from designer.report.office.word.markup import Element, paragraphs_in, remove, select, style_by_id, with_its_styles

_ID, _NAME = qn("w:id"), qn("w:name")
_FIRST_BOOKMARK = 100_000


def unnumber_headings(bodies: Sequence[Element], styles: Element, heading_style_id: str) -> None:
    """Take paragraphs out of the list of chapters. A numbered heading on the cover would shift every reference."""
    chapters = _list_of(style_by_id(styles, heading_style_id), styles)
    for paragraph in paragraphs_in(bodies):
        if _list_of(paragraph, styles) == chapters:
            paragraph.get_or_add_pPr().get_or_add_numPr().get_or_add_numId().val = 0


def renumber_bookmarks(bodies: Sequence[Element], taken_names: Collection[str]) -> None:
    """Give the bookmarks unused ids. Remove those with a taken name, and those that lost one end at a cut."""
    for body in bodies:
        remove(start for start in select(body, ".//w:bookmarkStart") if start.get(_NAME) in taken_names)
    starts = [start for body in bodies for start in select(body, ".//w:bookmarkStart")]
    ends = [end for body in bodies for end in select(body, ".//w:bookmarkEnd")]
    paired = {start.get(_ID) for start in starts} & {end.get(_ID) for end in ends}
    new_ids: dict[str, int] = {}
    for mark in (*starts, *ends):
        old_id = mark.get(_ID)
        if old_id in paired:
            mark.set(_ID, str(new_ids.setdefault(old_id, _FIRST_BOOKMARK + len(new_ids))))
        else:
            remove([mark])


def renumber_drawings(roots: Sequence[Element]) -> None:
    """Give every drawing a unique id. Word may report a file as damaged if two share one, even in different parts."""
    drawings = [drawing for root in roots for drawing in select(root, ".//wp:docPr")]
    for number, drawing in enumerate(drawings, start=1):
        drawing.set("id", str(number))


def _list_of(holder: Element, styles: Element) -> str | None:
    """Return the id of the list that a paragraph or style is in."""
    for source in with_its_styles(holder, styles):
        for list_id in select(source, "./w:pPr/w:numPr/w:numId/@w:val"):
            return str(list_id)
    return None
