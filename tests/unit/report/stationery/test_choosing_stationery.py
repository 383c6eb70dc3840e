"""A chosen PDF is refused with its reason, or reduced to what its pages look like."""

import base64
import io
import zlib

import pypdfium2
import pytest
from PIL import ImageChops
from pypdf import PdfReader, PdfWriter
from pypdf.annotations import Text
from pypdf.generic import ArrayObject, DictionaryObject, NameObject, RectangleObject, TextStringObject
from reportlab.lib.pagesizes import A4, landscape
from reportlab.pdfgen.canvas import Canvas

from designer.base.errors import DesignerError
from designer.model.project_data.stationery import FirmPdf, Stationery, StationeryPart
from designer.report.stationery.choosing import choose_pdf
from tests.support.stationery import BOTTOM_BAND_MM, PHOTOGRAPHER, TOP_BAND_MM, cover, letterhead, pages

pytestmark = pytest.mark.every_case


@pytest.fixture
def choose(tmp_path):
    def chosen(file, part=StationeryPart.CLOSING_PAGES):
        (tmp_path / "firm.pdf").write_bytes(file)
        return choose_pdf(part, tmp_path / "firm.pdf")

    return chosen


def opened(file):
    return PdfWriter(clone_from=io.BytesIO(file))


def saved(writer):
    writer.write(file := io.BytesIO())
    return file.getvalue()


def picture(file):
    with pypdfium2.PdfDocument(file) as document:
        return document[0].render().to_pil().convert("RGB")


def encrypted(password):
    writer = opened(pages("Terms"))
    writer.encrypt(password, "owner", algorithm="RC4-128")
    return saved(writer)


def with_hidden_layer():
    writer = opened(pages("Terms"))
    hidden = DictionaryObject({NameObject("/OFF"): ArrayObject([DictionaryObject()])})
    writer.root_object[NameObject("/OCProperties")] = DictionaryObject({NameObject("/D"): hidden})
    return saved(writer)


def with_instructions(packed):
    return (
        b"%%PDF-1.4\n1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj\n"
        b"2 0 obj <</Type/Pages/Count 1/Kids[3 0 R]>> endobj\n"
        b"3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R>> endobj\n"
        b"4 0 obj <</Filter/FlateDecode/Length %d>> stream\n%b\nendstream endobj\n"
        b"trailer <</Root 1 0 R>>\nstartxref\n1\n%%%%EOF\n" % (len(packed), packed)
    )


REFUSED = {
    "empty": (bytes, "damaged"),
    "no PDF": (lambda: b"PK\x03\x04", "damaged"),
    "cut off": (lambda: pages("Terms")[:700], "damaged"),
    "half a stream": (lambda: with_instructions(zlib.compress(b"0 0 9 9 re f " * 99)[:-9]), "damaged"),
    "password": (lambda: encrypted("secret"), "encrypted"),
    "restrictions": (lambda: encrypted(""), "encrypted"),
    "21 pages": (lambda: pages(*"x" * 21), "too-long"),
    "over 8 MiB": (lambda: pages("Terms") + bytes(8 << 20), "too-large"),
    "huge when unpacked": (lambda: with_instructions(zlib.compress(bytes(17 << 20))), "too-complex"),
    "hidden layer": (with_hidden_layer, "has-layers"),
}


@pytest.mark.parametrize("case", REFUSED)
def test_a_file_that_cannot_serve_is_refused(choose, case):
    make, reason = REFUSED[case]
    with pytest.raises(DesignerError) as refusal:
        choose(make())
    assert refusal.value.code == f"stationery-{reason}"


def test_twenty_pages_and_a_file_with_a_wrong_index_are_taken(choose):
    assert len(PdfReader(io.BytesIO(choose(pages(*"x" * 20)).stored.file)).pages) == 20
    square = choose(with_instructions(zlib.compress(b"0 0 99 99 re f"))).stored.file
    assert picture(square).getpixel((50, 800)) == (0, 0, 0)


def test_a_landscape_letterhead_is_refused(choose):
    with pytest.raises(DesignerError, match="must be in portrait"):
        choose(letterhead(landscape(A4)), StationeryPart.LETTERHEAD)


def test_the_limit_is_for_the_files_together(choose):
    large = base64.b64encode(b"%PDF-" + bytes(5 << 20)).decode()
    one = Stationery(closing_pages=FirmPdf(pdf=large))
    with pytest.raises(DesignerError, match="8\u00a0MiB together"):
        one.evolve(cover=choose(cover(), StationeryPart.COVER).stored.evolve(pdf=large))


def test_only_the_appearance_is_stored(choose):
    writer = opened(pages("Terms", photo_pixels=40))
    page = writer.pages[0]
    writer.add_metadata({"/Author": "Secret author"})
    writer.add_attachment("secret.txt", b"Secret prices")
    writer.add_annotation(0, Text(rect=(0, 0, 9, 9), text="Secret comment", flags=2))
    script = DictionaryObject({NameObject("/JS"): TextStringObject("secret()")})
    writer.root_object[NameObject("/OpenAction")] = script
    page[NameObject("/AA")] = DictionaryObject({NameObject("/O"): script})
    for image in page["/Resources"]["/XObject"].values():
        for key in ("/Metadata", "/PieceInfo", "/OfAnotherProgram"):
            image.get_object()[NameObject(key)] = TextStringObject("Secret path")

    stored = choose(saved(writer)).stored.file

    assert PHOTOGRAPHER.startswith("Secret")
    assert b"secret" not in stored.lower()
    assert not {"/Annots", "/AA"} & PdfReader(io.BytesIO(stored)).pages[0].keys()
    assert ImageChops.difference(picture(stored), picture(pages("Terms", photo_pixels=40))).getbbox() is None


def test_a_cover_leaves_its_further_pages_and_their_pictures_behind(choose):
    writer = opened(pages("Cover", "Photo", photo_pixels=300))
    writer.pages[0][NameObject("/Resources")] = writer.pages[1]["/Resources"]  # as LibreOffice shares them

    chosen = choose(saved(writer), StationeryPart.COVER)

    assert list(map(str, chosen.notices)) == ["Only the first page of firm.pdf is used."]
    assert b"/Image" not in chosen.stored.file.replace(b"/ImageB /ImageC /ImageI", b"")


@pytest.mark.parametrize("rotation", [0, 90, 180, 270])
def test_a_turned_and_cropped_page_looks_as_in_a_viewer(choose, rotation):
    writer = opened(letterhead((600, 800), stripe_mm=40))
    writer.pages[0].rotate(rotation).cropbox = RectangleObject((30, 20, 500, 760))
    file = saved(writer)

    seen, stored = picture(file), picture(choose(file).stored.file)

    assert stored.size == seen.size
    assert max(high for _, high in ImageChops.difference(stored, seen).getextrema()) <= 2


def test_the_margins_hold_the_letterheads_bands_and_stripe(choose):
    chosen = choose(letterhead(stripe_mm=24), StationeryPart.LETTERHEAD)
    margins = chosen.stored.top_mm, chosen.stored.bottom_mm, chosen.stored.side_mm
    for margin, band in zip(margins, (TOP_BAND_MM, BOTTOM_BAND_MM, 24), strict=True):
        assert band < margin <= band + 3
    assert chosen.notices == ()


def test_a_letterhead_that_reaches_into_the_text_is_said_to(choose):
    chosen = choose(letterhead(stripe_mm=45), StationeryPart.LETTERHEAD)
    assert chosen.stored.side_mm == 30
    assert chosen.stored.top_mm <= TOP_BAND_MM + 3
    assert "printed over a part of firm.pdf" in str(chosen.notices[0])


def test_the_title_block_avoids_the_covers_own_text(choose):
    canvas = Canvas(file := io.BytesIO())
    canvas.drawString(100, A4[1] / 2, "Infrastructure that stays up")
    canvas.save()
    assert abs(choose(file.getvalue(), StationeryPart.COVER).stored.title_percent - 50) > 15
