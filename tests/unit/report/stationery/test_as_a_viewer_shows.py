"""A chosen PDF is stored as PDFium shows the original, without what that hides, or else the difference is named."""

import io

import pypdfium2
import pytest
from PIL import ImageChops
from pypdf import PdfReader, PdfWriter
from pypdf.generic import NameObject, StreamObject

from designer.model.project_data.authoring import Template
from designer.model.project_data.stationery import DifferenceKind, PrintDifference, Stationery, StationeryPart
from designer.report.stationery.choosing import choose_pdf
from designer.report.stationery.printed import size_warnings
from tests.support.pdf_files import FONTS, MISSING, annotated, covered_line, form, line, one_page, stream
from tests.support.stationery import pages

pytestmark = pytest.mark.every_case

SECRET = "Secret"
BLUE = form("0 0 1 rg 0 0 170 20 re f")
RED = form("1 0 0 rg 100 0 240 30 re f")
SECRET_FORM = form(line(SECRET, 5, 5))
PICTURE = stream(SECRET, "/Subtype /Image /Width 6 /Height 1 /ColorSpace /DeviceGray /BitsPerComponent 8")
INLINE_PICTURE = f"BI /W 6 /H 1 /CS /G /BPC 8 ID {SECRET} EI"
HIDDEN_LAYER = "<< /Type /OCG /Name (Guides) /Usage << /View << /ViewState /OFF >> >> >>"
SHOWN_LAYER = "<< /Type /OCG /Name (Artwork) >>"
APPEARANCE = "/AP << /N 7 0 R >>"
STAMP = f"/Subtype /Stamp {APPEARANCE}"
FIELD = "/Subtype /Widget /FT /Tx /T (days) /DA (/F1 14 Tf 0 g)"
CHECK_BOX = "/Subtype /Widget /FT /Btn /T (agreed)"
FORM = "/AcroForm << /Fields [6 0 R] >>"
OUTDATED_FORM = "/AcroForm << /Fields [6 0 R] /NeedAppearances true >>"
CROPPED = "/CropBox [0 60 595.28 841.89]"


def layers(number):
    return f"/OCProperties << /OCGs [{number} 0 R] /D << >> >>"


def in_layer(layer, *objects):
    instructions = f"/OC /L BDC {line(SECRET)} EMC"
    return one_page(instructions, layer, *objects, resources="/Properties << /L 6 0 R >>", catalogue=layers(6))


@pytest.fixture
def choose(tmp_path):
    def chosen(file, part=StationeryPart.CLOSING_PAGES):
        (tmp_path / "firm.pdf").write_bytes(file)
        return choose_pdf(part, tmp_path / "firm.pdf")

    return chosen


def picture(file, crop=(0, 0, 0, 0)):
    with pypdfium2.PdfDocument(file) as document:
        if document.init_forms():
            pypdfium2.raw.FPDF_RemoveFormFieldHighlight(document.formenv)
        # With an alpha channel, the text of form fields is smoothed like any other.
        bitmap = document[0].render(crop=crop, force_bitmap_format=pypdfium2.raw.FPDFBitmap_BGRA)
        return bitmap.to_pil().convert("RGB")


def assert_alike(stored, shown):
    assert stored.size == shown.size
    assert max(high for _, high in ImageChops.difference(stored, shown).getextrema()) <= 8


def unpacked(file):
    """Return all that a reader can take out of a file."""
    reader = PdfReader(io.BytesIO(file))
    objects = [reader.get_object(number) for number in reader.xref[0]]
    return file + b"".join(value.get_data() for value in objects if isinstance(value, StreamObject))


ANNOTATIONS = {
    "filled field": annotated(f"{FIELD} /V (30) {APPEARANCE}", form(line("30", 8, 5)), catalogue=FORM),
    "white field over a dotted line": annotated(
        f"{FIELD} /V (30) {APPEARANCE}",
        form("1 g 0 0 340 30 re f 0 g " + line("30", 8, 5)),
        under=line("....____"),
        catalogue=FORM,
    ),
    "ticked box": annotated(
        f"{CHECK_BOX} /AS /An#F3 /AP << /N << /Off 7 0 R /An#F3 8 0 R >> >>", RED, BLUE, catalogue=FORM
    ),
    "stretched stamp": annotated(STAMP, BLUE, rect="400 500 60 380"),
    "turned stamp": annotated(STAMP, form("0 0 170 20 re f", "/BBox [0 0 340 30] /Matrix [0 1 -1 0 5 9]")),
    "stamp on a turned page": annotated(STAMP, BLUE, page=f"/Rotate 90 {CROPPED}"),
    "stamp after an unclosed state": annotated(STAMP, BLUE, under="q 2 0 0 2 0 0 cm 0 0 9 9 re W n"),
    "stamp with the page's font": annotated(STAMP, stream(line("Approved", 5, 5), "/BBox [0 0 340 30]")),
    "highlight": annotated(
        f"/Subtype /Highlight {APPEARANCE}",
        form("/G gs 1 1 0 rg 0 0 340 30 re f", resources="/ExtGState << /G << /BM /Multiply >> >>"),
        under=line("Important"),
    ),
    "hidden comment": annotated(f"{STAMP} /F 2", SECRET_FORM),
    "comment only for printing": annotated(f"{STAMP} /F 36", SECRET_FORM),
    "comment beside the page": annotated(STAMP, SECRET_FORM, rect="600 0 940 30"),
    "closed note": annotated(f"/Subtype /Text /Contents ({SECRET}) /T ({SECRET}) {APPEARANCE}", BLUE),
    "pop-up window": annotated(f"/Subtype /Popup {APPEARANCE}", SECRET_FORM),
    "link": annotated(f"/Subtype /Link /A << /S /URI /URI ({SECRET}) >>"),
    "empty field": annotated(FIELD, catalogue=FORM),
    "box without a tick": annotated(f"{CHECK_BOX} /AS /Off /AP << /N << /Yes 7 0 R >> >>", SECRET_FORM),
}
NAMES = {
    "Latin-1": one_page("/Logo#E4 Do", BLUE, resources="/XObject << /Logo#E4 6 0 R >>"),
    "GBK without escapes": one_page("/\xcb\xce Do", BLUE, resources="/XObject << /#CB#CE 6 0 R >>"),
    "one letter in two encodings": one_page(
        "/#E4 Do /#C3#A4 Do", BLUE, RED, resources="/XObject << /#E4 6 0 R /#C3#A4 7 0 R >>"
    ),
    "delimiters": one_page("/a#20#23#2Fb Do", BLUE, resources="/XObject << /a#20#23#2Fb 6 0 R >>"),
}
NULLS = {
    "soft mask": one_page("/G gs 0 0 99 99 re f", resources=f"/ExtGState << /G << /SMask {MISSING} >> >>"),
    "resource": one_page("/X Do", resources=f"/XObject << /X {MISSING} >>"),
    "kind of resource": one_page(resources=f"/XObject {MISSING} /Shading null"),
    "part of the contents": one_page(page=f"/Contents [{MISSING} 4 0 R null]"),
    "entries of the page": one_page(page=f"/Rotate {MISSING} /CropBox {MISSING} /TrimBox {MISSING} /Annots {MISSING}"),
    "annotation": one_page(page=f"/Annots [{MISSING}]"),
    "layers": one_page(catalogue=f"/OCProperties {MISSING}"),
    "filter": one_page(
        "/X Do", form("0 0 99 20 re f", f"/BBox [0 0 99 99] /Filter {MISSING}"), resources="/XObject << /X 6 0 R >>"
    ),
}
BEYOND_THE_EDGE = {
    "line": one_page(line(SECRET, y=30), page=CROPPED),
    "beside the paper": one_page(line(SECRET, x=700)),
    "turned page": one_page(line(SECRET, y=30), page=f"{CROPPED} /Rotate 270"),
    "among visible lines": one_page(
        f"BT /F1 14 Tf 70 30 Td [({SECRET} \\) (Tj)) 9 <41>] TJ % ) (\n({SECRET}) Tj 0 99 Td (Seen) Tj ET", page=CROPPED
    ),
    "lines that move the next": one_page(
        f"BT /F1 14 Tf -20 TL 70 0 Td ({SECRET})' 9 3 ({SECRET})\" 0 30 Td (Seen and spaced)' ET", page=CROPPED
    ),
    "in a moved form": one_page(
        "1 0 0 1 0 -300 cm /X Do",
        form(line(SECRET, y=50) + line("Seen", y=300), "/BBox [0 0 500 500] /Matrix [1 0 0 1 0 200]"),
        resources="/XObject << /X 6 0 R >>",
    ),
    "picture": one_page("90 0 0 30 9 9 cm /X Do", PICTURE, page=CROPPED, resources="/XObject << /X 6 0 R >>"),
    "inline picture": one_page(f"q 90 0 0 30 9 9 cm {INLINE_PICTURE} Q {line('Seen')}", page=CROPPED),
    "after a picture whose data opens a string": one_page(
        f"q 90 0 0 30 9 99 cm BI /W 2 /H 1 /CS /G /BPC 8 ID (( EI Q {line(SECRET, y=30)}", page=CROPPED
    ),
    "form that is also drawn inside": one_page(
        "/X Do 1 0 0 1 0 300 cm /X Do", form(line("Seen", 5, 5)), page=CROPPED, resources="/XObject << /X 6 0 R >>"
    ),
}
ALIKE = {
    f"{group}: {case}": file
    for group, files in {"annotation": ANNOTATIONS, "name": NAMES, "null": NULLS, "cropped": BEYOND_THE_EDGE}.items()
    for case, file in files.items()
}


@pytest.mark.parametrize("case", ALIKE)
def test_the_stored_page_shows_and_holds_only_what_a_viewer_shows(choose, case):
    chosen = choose(ALIKE[case])

    assert_alike(picture(chosen.stored.file), picture(ALIKE[case]))
    assert SECRET.encode() not in unpacked(chosen.stored.file)
    assert (chosen.stored.differences, chosen.difference_warning) == ((), None)


def test_a_comment_in_a_hidden_layer_is_left_out(choose):
    stored = choose(annotated(f"{STAMP} /OC 8 0 R", SECRET_FORM, HIDDEN_LAYER, catalogue=layers(8))).stored
    assert SECRET.encode() not in unpacked(stored.file)


def test_a_field_that_a_viewer_draws_anew_is_no_difference_if_it_shows_its_value(choose):
    file = annotated(f"{FIELD} /V (30 days) {APPEARANCE}", form(line("30 days", 8, 5)), catalogue=OUTDATED_FORM)
    assert choose(file).stored.differences == ()


def test_a_picture_that_two_pages_show_is_stored_once(choose):
    writer = PdfWriter(clone_from=io.BytesIO(pages("One", photo_pixels=40)))
    writer.add_page(writer.pages[0])
    writer.write(file := io.BytesIO())
    assert choose(file.getvalue()).stored.file.count(b"/DCTDecode") == 1


def test_a_fonts_name_keeps_its_bytes_and_pypdf_its_setting(choose):
    font = "<< /Type /Font /Subtype /TrueType /BaseFont /#CB#CE#CC#E5 >>"
    file = one_page("BT /F2 9 Tf (a) Tj ET", font, page="/Resources << /Font << /F1 5 0 R /F2 6 0 R >> >>")
    assert b"/BaseFont /#CB#CE#CC#E5" in choose(file).stored.file
    assert "utf-8" in NameObject.CHARSETS


def test_a_layer_that_is_shown_or_not_used_is_no_difference(choose):
    unused = one_page("", HIDDEN_LAYER, resources="/Properties << /L 6 0 R >>", catalogue=layers(6))
    assert choose(unused).stored.differences == ()
    assert choose(in_layer(SHOWN_LAYER)).stored.differences == ()


DIFFERENT = {
    "layer": (in_layer(HIDDEN_LAYER), DifferenceKind.HIDDEN_LAYER),
    "member of a layer": (in_layer("<< /Type /OCMD /OCGs [7 0 R] >>", HIDDEN_LAYER), DifferenceKind.HIDDEN_LAYER),
    "shown if a layer is off": (
        in_layer("<< /Type /OCMD /OCGs 7 0 R /P /AllOff >>", SHOWN_LAYER),
        DifferenceKind.HIDDEN_LAYER,
    ),
    "negated layer": (in_layer("<< /Type /OCMD /VE [/Not 7 0 R] >>", SHOWN_LAYER), DifferenceKind.HIDDEN_LAYER),
    "form in a layer": (
        one_page(
            "/X Do",
            form(line(SECRET, 5, 5), "/BBox [0 0 340 30] /OC 7 0 R"),
            HIDDEN_LAYER,
            resources="/XObject << /X 6 0 R >>",
            catalogue=layers(7),
        ),
        DifferenceKind.HIDDEN_LAYER,
    ),
    "line across the edge": (one_page(line(f"Seen, and then {SECRET}", x=520)), DifferenceKind.CROPPED_CONTENT),
    "covered line": (covered_line(), DifferenceKind.COVERED_CONTENT),
    "covered line on a turned page": (
        annotated(STAMP, RED, under=line(SECRET, x=200), page=f"/Rotate 90 {CROPPED}"),
        DifferenceKind.COVERED_CONTENT,
    ),
    "covered picture": (
        annotated(STAMP, RED, under=f"50 0 0 20 200 695 cm {INLINE_PICTURE}"),
        DifferenceKind.COVERED_CONTENT,
    ),
    "covered field": (
        one_page(
            "",
            f"<< {FIELD} /V ({SECRET}) /Rect [200 690 540 720] {APPEARANCE} >>",
            SECRET_FORM,
            "<< /Subtype /Square /Rect [60 690 400 720] /AP << /N 9 0 R >> >>",
            RED,
            page="/Annots [6 0 R 8 0 R]",
        ),
        DifferenceKind.COVERED_CONTENT,
    ),
    "comment without an appearance": (annotated("/Subtype /Square /IC [1 0 0]"), DifferenceKind.MISSING_ANNOTATION),
    "inherited value without an appearance": (
        annotated("/Subtype /Widget /Parent 7 0 R", "<< /FT /Tx /T (days) /V (30) >>"),
        DifferenceKind.MISSING_ANNOTATION,
    ),
    "outdated appearance": (
        annotated(f"{FIELD} /V (30) {APPEARANCE}", form(line("14", 8, 5)), catalogue=OUTDATED_FORM),
        DifferenceKind.MISSING_ANNOTATION,
    ),
    "damaged appearance": (
        annotated(STAMP, form("no zlib data", "/BBox [0 0 9 9] /Filter /FlateDecode")),
        DifferenceKind.MISSING_ANNOTATION,
    ),
    "stamp that does not turn with its page": (
        annotated(f"{STAMP} /F 16", BLUE, page="/Rotate 90"),
        DifferenceKind.OTHER,
    ),
}


@pytest.mark.parametrize("case", DIFFERENT)
def test_what_differs_is_named(choose, case):
    file, kind = DIFFERENT[case]
    chosen = choose(file)
    assert chosen.stored.differences == (PrintDifference(kind=kind, page=1),)
    assert str(chosen.difference_warning).endswith("Print the file to a new PDF, and choose that.")


def test_a_covering_comment_is_printed_all_the_same(choose):
    assert_alike(picture(choose(covered_line()).stored.file), picture(covered_line()))


def test_a_difference_is_found_on_its_page_and_only_if_that_is_used(choose):
    with pypdfium2.PdfDocument(one_page()) as both, pypdfium2.PdfDocument(covered_line()) as second:
        both.import_pages(second)
        both.save(file := io.BytesIO())
    assert "on page 2" in str(choose(file.getvalue()).difference_warning)
    assert choose(file.getvalue(), StationeryPart.COVER).difference_warning is None


def print_ready(trim="30 30 625 872"):
    """A band that bleeds off the top, crop marks, and a slug line below the trimmed page."""
    marks = "0 30 m 20 30 l 30 0 m 30 20 l 625 0 m 625 20 l 635 30 m 655 30 l S\n"
    instructions = marks + line(f"{SECRET}.indd 1", 40, 6) + "0 0.3 0.6 rg 20 830 615 51 re f"
    return one_page(instructions, page=f"/MediaBox [0 0 655 902] /TrimBox [{trim}] /Resources << {FONTS} >>")


def test_a_print_ready_letterhead_is_trimmed_and_loses_its_slug_line(choose):
    chosen = choose(print_ready(), StationeryPart.LETTERHEAD)

    assert_alike(picture(chosen.stored.file), picture(print_ready(), crop=(30, 30, 30, 30)))
    assert SECRET.encode() not in unpacked(chosen.stored.file)
    assert (chosen.notices, chosen.difference_warning) == ((), None)
    assert size_warnings(Template(stationery=Stationery(letterhead=chosen.stored))) == []


@pytest.mark.parametrize("trim", ["30 500 625 872", "0 0 0 0", "30 30", "/A /B /C /D"])
def test_a_trim_box_that_gives_no_letterhead_is_ignored(choose, trim):
    chosen = choose(print_ready(trim), StationeryPart.LETTERHEAD)
    assert_alike(picture(chosen.stored.file), picture(print_ready(trim)))
