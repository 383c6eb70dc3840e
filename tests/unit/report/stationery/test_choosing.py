"""A chosen PDF is refused with its reason, or reduced to what its pages look like."""

import base64
import io
import random
import zlib

import pytest
from pypdf import PdfReader, PdfWriter
from pypdf.annotations import Text
from pypdf.generic import DictionaryObject, NameObject, RectangleObject, TextStringObject
from reportlab.lib.pagesizes import A4, landscape
from reportlab.pdfgen.canvas import Canvas

from designer.base.errors import DesignerError
from designer.model.project_data.stationery import FirmPdf, Stationery, StationeryPart
from tests.support.stationery import BOTTOM_BAND_MM, PHOTOGRAPHER, TOP_BAND_MM, assert_alike, cover, letterhead, pages
from tests.support.written_files import pdf_pictures

pytestmark = pytest.mark.every_case


def opened(file):
    return PdfWriter(clone_from=io.BytesIO(file))


def saved(writer):
    writer.write(file := io.BytesIO())
    return file.getvalue()


def encrypted(password):
    writer = opened(pages("Terms"))
    writer.encrypt(password, "owner", algorithm="RC4-128")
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
    "password": (lambda: encrypted("secret"), "encrypted"),
    "21 pages": (lambda: pages(*"x" * 21), "too-long"),
    "over 8 MiB": (lambda: pages("Terms") + bytes(8 << 20), "too-large"),
    "stamp-sized": (lambda: pages("Terms", size=(60, 800)), "too-small"),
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
    assert pdf_pictures(square)[0].getpixel((50, 800)) == (0, 0, 0)


def test_a_file_that_only_restricts_editing_is_taken(choose):
    assert choose(encrypted("")).stored.text == "Terms"


@pytest.mark.parametrize("size", [A4, (A4[0] / 2, A4[1] / 2), (A4[0] * 17, A4[1] * 17)])
def test_a_page_of_any_size_has_300_dpi_on_the_paper(choose, size):
    (page,) = PdfReader(io.BytesIO(choose(letterhead(size, stripe_mm=9)).stored.file)).pages
    (image,) = page.images
    assert image.image.size == pytest.approx((210 / 25.4 * 300, 297 / 25.4 * 300), abs=1.5)


def test_white_paper_is_not_stored_and_only_a_photo_is_a_jpeg(choose):
    bands = PdfReader(io.BytesIO(choose(letterhead()).stored.file)).pages[0].images
    heights = [image.image.height for image in bands]
    assert heights == pytest.approx([TOP_BAND_MM / 25.4 * 300, BOTTOM_BAND_MM / 25.4 * 300], abs=2)

    file = choose(pages("Terms", photo_pixels=700)).stored.file
    images = PdfReader(io.BytesIO(file)).pages[0].images
    assert [image.indirect_reference.get_object()["/Filter"] for image in images] == ["/DCTDecode", "/FlateDecode"]


def test_twenty_pages_of_small_print_fit_into_a_project(choose):
    canvas, chance = Canvas(file := io.BytesIO()), random.Random(1)
    canvas.setFont("Helvetica", 9)
    for height in range(60, 780, 11):
        canvas.drawString(50, height, "".join(chance.choices("etaoinshrdlu  ", k=120)))
    canvas.save()
    assert 20 * len(choose(file.getvalue()).stored.file) < 8 << 20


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
    assert_alike(stored, pages("Terms", photo_pixels=40))


def test_a_cover_leaves_its_further_pages_and_their_pictures_behind(choose):
    writer = opened(pages("Cover", "Photo", photo_pixels=300))
    writer.pages[0][NameObject("/Resources")] = writer.pages[1]["/Resources"]  # as LibreOffice shares them

    chosen = choose(saved(writer), StationeryPart.COVER)

    assert list(map(str, chosen.notices)) == ["Only the first page of firm.pdf is used."]
    (page,) = PdfReader(io.BytesIO(chosen.stored.file)).pages
    assert (len(page.images), chosen.stored.text) == (1, "Cover")


@pytest.mark.parametrize("rotation", [0, 90, 180, 270])
def test_a_turned_and_cropped_page_looks_as_in_a_viewer(choose, rotation):
    writer = opened(letterhead((600, 800), stripe_mm=40))
    writer.pages[0].rotate(rotation).cropbox = RectangleObject((30, 20, 500, 760))
    file = saved(writer)

    assert_alike(choose(file).stored.file, file)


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
