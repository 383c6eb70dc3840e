"""A damaged PDF is refused with a clear message, and a fault of the program is never called damage."""

import random
import re

import pytest

from designer.base.errors import DesignerError
from designer.model.project_data.stationery import StationeryPart
from designer.report.stationery import annotations, copying, layers, reading
from designer.report.stationery.choosing import choose_pdf
from tests.support.pdf_files import annotated, covered_line, form, line, one_page, stream
from tests.support.stationery import pages

pytestmark = pytest.mark.every_case
DAMAGED = "The file firm.pdf is damaged or is not a PDF. Save it as PDF again."


@pytest.fixture
def choose(tmp_path):
    def chosen(file):
        (tmp_path / "firm.pdf").write_bytes(file)
        return choose_pdf(StationeryPart.CLOSING_PAGES, tmp_path / "firm.pdf")

    return chosen


def drawing(drawn):
    return one_page("/X Do", drawn, resources="/XObject << /X 6 0 R >>")


BROKEN = {
    "no catalogue": one_page().replace(b"/Root 1", b"/Root 5").replace(b"/Catalog", b"/Nothing"),
    "no pages": one_page().replace(b"[3 0 R]", b"[     ]"),
    "count is a name": one_page().replace(b"/Count 1", b"/Count/A"),
    "pages hold themselves": one_page().replace(b"[3 0 R]", b"[2 0 R]"),
    "short box": one_page(page="/MediaBox [0 0 595]"),
    "box of names": one_page(page="/MediaBox [0 0 /A /B]"),
    "all cropped": one_page(page="/CropBox [700 0 900 900]"),
    "slanted": one_page(page="/Rotate 45"),
    "contents are a number": one_page(page="/Contents 7"),
    "contents are a font": one_page(page="/Contents [5 0 R]"),
    "resources are a number": one_page(page="/Resources 7"),
    "object that the index lists is lost": one_page().replace(b"4 0 obj", b"       "),
    "middle cut out": re.sub(rb"4 0 obj.*?endobj", b"", one_page(), flags=re.DOTALL),
    "unknown filter": one_page("", stream("data", "/Filter /Unknown"), page="/Contents 6 0 R"),
    "picture without a size": drawing(stream("data", "/Subtype /Image")),
    "half a JPEG": drawing(stream("\xff\xd8\xff", "/Subtype /Image /Width 1 /Height 1 /Filter /DCTDecode")),
    "form draws itself": drawing(form("/X Do", resources="/XObject << /X 6 0 R >>")),
}


@pytest.mark.parametrize("case", BROKEN)
def test_a_broken_structure_is_called_damage(choose, case):
    with pytest.raises(DesignerError) as refusal:
        choose(BROKEN[case])
    assert str(refusal.value.message) == DAMAGED


def test_a_file_that_is_cut_off_anywhere_is_called_damage(choose):
    file = pages("Terms", photo_pixels=8)
    for length in range(0, len(file) - len(b"%%EOF\n"), 97):
        with pytest.raises(DesignerError) as refusal:
            choose(file[:length])
        assert str(refusal.value.message) == DAMAGED


def test_a_mangled_file_is_taken_or_called_damage(choose):
    file = annotated("/Subtype /Stamp /F 4 /AP << /N 7 0 R >>", form(line("Seen", 5, 5)), under=line("Cropped", y=-30))
    chance = random.Random(1)
    tokens = list(re.finditer(rb"/\w+|\d+ 0 R|[\d.]+|\[.*?\]", file[: file.index(b"xref")]))
    refusals = set()
    for token in chance.sample(tokens, 40):
        wrong = chance.choice((b"7", b"/A", b"()", b"[]", b"<<>>", b"null", b"3 0 R", b"true", b">"))
        try:
            choose(file[: token.start()] + wrong.ljust(len(token[0])) + file[token.end() :])
        except DesignerError as refusal:
            refusals.add(str(refusal.message))
    assert refusals == {DAMAGED}


@pytest.mark.parametrize("error", [AttributeError, KeyError, TypeError, ValueError])
@pytest.mark.parametrize(
    ("module", "function"),
    [(reading, "_cut"), (copying, "names_in"), (annotations, "_matrix_of"), (layers, "is_hidden")],
)
def test_a_fault_of_the_program_is_not_called_damage(choose, monkeypatch, module, function, error):
    def faulty(*arguments):
        raise error

    monkeypatch.setattr(module, function, faulty)
    with pytest.raises(error):
        choose(covered_line())
