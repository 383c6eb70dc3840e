"""A damaged PDF is refused with a clear message, and a fault of the program is never called damage."""

import random
import re

import pytest

from designer.base.errors import DesignerError
from designer.report.stationery import rendering
from tests.support.pdf_files import annotated, covered_line, form, line, one_page
from tests.support.stationery import pages

pytestmark = pytest.mark.every_case
DAMAGED = "The file firm.pdf is damaged or is not a PDF. Save it as PDF again."


BROKEN = {
    "no catalogue": one_page().replace(b"/Root 1", b"/Root 5").replace(b"/Catalog", b"/Nothing"),
    "no pages": one_page().replace(b"[3 0 R]", b"[     ]"),
    "pages hold themselves": one_page().replace(b"[3 0 R]", b"[2 0 R]"),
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
    assert refusals <= {DAMAGED}


@pytest.mark.parametrize("error", [AttributeError, KeyError, TypeError, ValueError])
def test_a_fault_of_the_program_is_not_called_damage(choose, monkeypatch, error):
    def faulty(*arguments):
        raise error

    monkeypatch.setattr(rendering, "_strips", faulty)
    with pytest.raises(error):
        choose(covered_line())
