"""A chosen PDF is stored as a picture of what is seen, without anything that the file hides."""

import io

import pytest
from pypdf import PdfReader

from designer.model.project_data.authoring import Template
from designer.model.project_data.stationery import Stationery, StationeryPart
from designer.report.stationery.printed import size_warnings
from tests.support.pdf_files import FONTS, annotated, covered_line, form, line, one_page
from tests.support.stationery import assert_alike

pytestmark = pytest.mark.every_case

SECRET = "OtherBank margin"
SECRET_FORM = form(line(SECRET, 5, 5))
APPEARANCE = "/AP << /N 7 0 R >>"
STAMP = f"/Subtype /Stamp {APPEARANCE}"
FIELD = "/Subtype /Widget /F 4 /FT /Tx /T (days) /DA (/F1 14 Tf 0 g)"
FORM = f"/AcroForm << /Fields [6 0 R] /DR << {FONTS} >> >>"


def in_layer(layer="", configuration=""):
    return one_page(
        f"/OC /L BDC {line(SECRET)} EMC",
        f"<< /Type /OCG /Name (Guides) {layer} >>",
        resources="/Properties << /L 6 0 R >>",
        catalogue=f"/OCProperties << /OCGs [6 0 R] /D << {configuration} >> >>",
    )


HIDDEN = {
    "under a shape": one_page(f"{line(SECRET)} 1 g 60 690 300 30 re f"),
    "white": one_page(f"1 g {line(SECRET)}"),
    "invisible": one_page(f"3 Tr {line(SECRET)}"),
    "clipped": one_page(f"0 0 9 9 re W n {line(SECRET)}"),
    "beside the paper": one_page(line(SECRET, x=700)),
    "layer that is turned off": in_layer(configuration="/OFF [6 0 R]"),
    "layer that is not for viewing": in_layer("/Usage << /View << /ViewState /OFF >> >>"),
    "under a comment for the screen": covered_line(SECRET),
    "under a comment without an appearance": annotated("/Subtype /Square /IC [1 1 1] /C [1 1 1]", under=line(SECRET)),
    "comment for the screen": annotated(STAMP, SECRET_FORM),
    "hidden comment": annotated(f"{STAMP} /F 6", SECRET_FORM),
    "comment only for printing": annotated(f"{STAMP} /F 36", SECRET_FORM),
    "note": annotated(f"/Subtype /Text /F 28 /Contents ({SECRET}) {APPEARANCE}", SECRET_FORM),
    "pop-up window": annotated(f"/Subtype /Popup /F 4 {APPEARANCE}", SECRET_FORM),
    "link": annotated(f"/Subtype /Link /A << /S /URI /URI ({SECRET}) >>"),
    "field for the screen": annotated(f"{FIELD.replace('/F 4', '')} /V (x) {APPEARANCE}", SECRET_FORM, catalogue=FORM),
    "empty field": annotated(FIELD, catalogue=FORM),
}


@pytest.mark.parametrize("case", HIDDEN)
def test_what_is_not_both_seen_and_printed_is_not_stored(choose, case):
    stored = choose(HIDDEN[case]).stored

    (page,) = PdfReader(io.BytesIO(stored.file)).pages
    assert (page.extract_text(), stored.text) == ("", "Terms of business")
    assert stored == choose(one_page()).stored


SHOWN = {
    "stamp": annotated(f"{STAMP} /F 4", form(line("Approved", 10, 10))),
    "filled field": annotated(f"{FIELD} /V (Approved) {APPEARANCE}", form(line("Approved", 10, 10)), catalogue=FORM),
    "link around a word": annotated("/Subtype /Link /Border [0 0 0]", under=line("Approved")),
}


@pytest.mark.parametrize("case", SHOWN)
def test_what_is_seen_and_printed_is_stored(choose, case):
    assert_alike(choose(SHOWN[case]).stored.file, one_page(line("Approved")))


def test_a_field_without_an_appearance_shows_its_value(choose):
    stored = choose(annotated(f"{FIELD} /V (30 days)", catalogue=FORM)).stored
    assert stored.file != choose(one_page()).stored.file


def test_a_covering_comment_stays_on_a_turned_page(choose):
    covered = annotated(STAMP, form("1 g 0 0 340 30 re f"), under=line(SECRET), page="/Rotate 90")
    assert choose(covered).stored == choose(one_page(page="/Rotate 90")).stored


def print_ready(trim="30 30 625 872"):
    """A band that bleeds off the top, crop marks, and a slug line below the trimmed page."""
    marks = "0 30 m 20 30 l 30 0 m 30 20 l 625 0 m 625 20 l 635 30 m 655 30 l S\n"
    instructions = marks + line(f"{SECRET}.indd 1", 40, 6) + "0 0.3 0.6 rg 20 830 615 51 re f"
    return one_page(instructions, page=f"/MediaBox [0 0 655 902] /TrimBox [{trim}] /Resources << {FONTS} >>")


def test_a_print_ready_letterhead_is_trimmed_and_loses_its_slug_line(choose):
    chosen = choose(print_ready(), StationeryPart.LETTERHEAD)

    assert_alike(chosen.stored.file, print_ready(), crop=(30, 30, 30, 30))
    assert (chosen.notices, chosen.stored.text) == ((), "Terms of business")
    assert size_warnings(Template(stationery=Stationery(letterhead=chosen.stored))) == []


@pytest.mark.parametrize("trim", ["30 500 625 872", "0 0 0 0", "30 30", "/A /B /C /D"])
def test_a_trim_box_that_gives_no_letterhead_is_ignored(choose, trim):
    assert_alike(choose(print_ready(trim), StationeryPart.LETTERHEAD).stored.file, print_ready(trim))
