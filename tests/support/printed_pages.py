"""Measure the pages of a PDF as a reader sees them: their gaps, their smallest text and their split words."""

import re
from dataclasses import dataclass
from itertools import pairwise
from math import hypot

import pypdfium2
from pypdfium2 import raw

from designer.report.paper import LANDSCAPE, PORTRAIT


@dataclass(frozen=True)
class PrintedPage:
    """``empty_share`` is the tallest blank band of the text area. ``least_size`` is in points on paper."""

    number: int
    text: str
    empty_share: float
    least_size: float
    smallest_text: str


def printed_pages(data):
    """Measure every page of an A4 document."""
    with pypdfium2.PdfDocument(data) as document:
        return [_measured(number, page) for number, page in enumerate(document, start=1)]


def _measured(number, page):
    text_page = page.get_textpage()
    sized = [(_size_of(text_page, at), text_page.get_text_range(at, 1)) for at in range(text_page.count_chars())]
    sized = [(size, character) for size, character in sized if character.strip()]
    least_size = min(size for size, _ in sized)
    smallest_text = "".join(character for size, character in sized if size == least_size)
    return PrintedPage(number, text_page.get_text_range(), _empty_share(page), least_size, smallest_text[:40])


def _size_of(text_page, index):
    matrix = raw.FS_MATRIX()
    raw.FPDFText_GetMatrix(text_page, index, matrix)
    return round(raw.FPDFText_GetFontSize(text_page, index) * hypot(matrix.a, matrix.b), 2)


def _empty_share(page):
    width, height = page.get_size()
    sheet = LANDSCAPE if width > height else PORTRAIT
    # A form is the watermark. The header and the footer lie outside the text area.
    objects = (part for part in page.get_objects(max_depth=1) if part.type != raw.FPDF_PAGEOBJ_FORM)
    bands = sorted((bottom, top) for _, bottom, _, top in (part.get_bounds() for part in objects))
    tallest_gap, reached = 0.0, sheet.bottom
    for bottom, top in bands:
        tallest_gap = max(tallest_gap, min(bottom, height - sheet.top) - reached)
        reached = max(reached, top)
    return tallest_gap / sheet.room_height


def split_words(pages, texts):
    """Return the words of ``texts`` that end one line of a page and go on in a later one.

    A number and the unit that a no-break space ties to it are one word.
    """
    words = {word for text in texts for word in re.split(r"[ \n]", text)}
    parts = {part for word in words for part in word.split()}
    found = []
    for page in pages:
        lines = [line.split() for line in page.text.replace("\ufffe", "-\n").splitlines() if line.strip()]
        # The footer is drawn before the text, so its page count would seem to lead into the page's first word.
        lines = [line for line in lines if line[-1:] != [str(len(pages))] or str(page.number) not in line[-3:-2]]
        for line, following in pairwise(lines):
            end, start = line[-1], following[0]
            is_cut = end + start in parts and not {end, start} <= parts
            has_lost_unit = f"{end}\u00a0{start}" in words and end not in words
            are_page_numbers = (end + start).isdigit()  # two lines of the contents
            is_address_at_slash = "://" in end and end.endswith("/")  # no line could hold it
            if (is_cut or has_lost_unit) and not are_page_numbers and not is_address_at_slash:
                found.append(f"{end}|{start}")
    return found
