"""Images in the architect's text: what is accepted, how it is stored, and how it is printed."""

import io

import docx
import pypdfium2
import pytest
from PIL import Image

from designer.base.errors import DesignerError
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.authoring import ArrangeChapters, SetChapterText
from designer.model.project import Project
from designer.model.project_data.authoring import StoredImage
from designer.persistence.codec import decode, encode
from designer.persistence.journal import Journal, read_journal
from designer.report.content import Illustration, Section, plain_text, walk
from designer.report.images import read_image, stored_image
from designer.report.markdown import blocks_of
from designer.report.office.word.writer import word
from designer.report.placeholders import placeholders_in
from designer.report.profile import Profile
from designer.report.references import with_references
from tests.support.bare_documents import bare_document
from tests.support.documents import pdf
from tests.support.written_files import image_file


def _project(markdown, *images):
    return SetChapterText("summary", markdown, images).apply(Project(title="Images"))


@pytest.mark.sweep(every=3)
@pytest.mark.parametrize(
    ("make", "reason"),
    [
        (lambda: image_file("GIF"), "PNG or JPEG"),
        (lambda: image_file()[:50], "damaged"),
        (lambda: image_file() + bytes(20 * 1024**2), "20\u00a0MiB"),
        (lambda: image_file(size=(8000, 8000), mode="1"), "50 megapixels"),
        (lambda: image_file(size=(14000, 14000), mode="1"), "50 megapixels"),
    ],
)
def test_a_refusal_names_the_limit(make, reason):
    with pytest.raises(DesignerError) as refusal:
        stored_image(make())

    assert reason in ENGLISH.render(refusal.value.message)


@pytest.mark.every_case
def test_a_photo_is_turned_upright_reduced_and_loses_its_exif_data():
    exif = Image.Exif()
    exif[0x0112] = 6  # Orientation: turned by a quarter

    bitmap = read_image(image_file("JPEG", (4800, 1200), exif=exif))

    assert (bitmap.width, bitmap.height) == (600, 2400)
    assert not Image.open(io.BytesIO(bitmap.data)).getexif()
    assert read_image(bitmap.data) == bitmap


def test_an_image_is_stored_once_and_only_while_a_text_names_it():
    image = stored_image(image_file())
    project = _project(f"![a]({image.name}) ![b]({image.name})", image, image, stored_image(image_file("JPEG")))

    assert decode(encode(project), "file").document.images == (image,)
    assert SetChapterText("summary", "text").apply(project).document.images == ()
    assert ArrangeChapters((), ()).apply(project).document.images == ()


@pytest.mark.every_case
def test_a_project_holds_ten_mebibytes_of_images():
    images = [StoredImage.of(name, image_file() + bytes(6 * 1024**2)) for name in ("a.png", "b.png")]

    with pytest.raises(DesignerError) as refusal:
        _project("![](a.png) ![](b.png)", *images)

    assert "10\u00a0MiB" in ENGLISH.render(refusal.value.message)


def test_the_journal_holds_an_image_once_and_recovers_every_edit(tmp_path):
    image, journal = stored_image(image_file()), Journal(tmp_path, None)
    project = _project("")

    for text in ("none", *(f"![{count}]({image.name})" for count in range(10)), "removed"):
        project = SetChapterText("summary", text, (image,)).apply(project)
        journal.write(project)

        assert read_journal(journal.path).project == project
        assert journal.path.read_text(encoding="utf-8").count(image.data) == len(project.document.images)


@pytest.mark.parametrize("name", ["https://example.invalid/rack.png", "rack.png", "damaged.png"])
def test_a_missing_image_prints_its_description_and_is_an_open_point(name):
    project = _project(f"![Rack]({name})", StoredImage.of("damaged.png", image_file()[:50]))

    (paragraph,) = blocks_of(f"See ![the *rack* layout]({name}) first.", project.document.images)

    assert plain_text(paragraph.spans) == "See the rack layout first."
    assert any(name in ENGLISH.render(point) for point in placeholders_in(project, Profile.HLD))


@pytest.mark.parametrize("markdown", ["a ![b](x)", "- ![b](x)", "> ![b](x)", "# a ![b](x)", "|a|\n|-|\n|![b](x)|"])
def test_an_image_is_printed_wherever_it_stands(markdown):
    blocks = walk(blocks_of(markdown, [StoredImage.of("x", image_file())]))

    assert [block.caption for block in blocks if isinstance(block, Illustration)] == ["b"]


@pytest.mark.every_case
@pytest.mark.parametrize(("kind", "mode", "size"), [("PNG", "I;16", (2000, 500)), ("JPEG", "CMYK", (500, 2000))])
def test_pdf_and_word_print_a_numbered_figure_within_the_page(kind, mode, size):
    blocks = blocks_of('Text.\n\n![Rack](x "Two racks")', [StoredImage.of("x", image_file(kind, size, mode, colour=0))])
    document = bare_document(*with_references((Section("Chapter", blocks),), ENGLISH))

    page = pypdfium2.PdfDocument(pdf(document, ENGLISH, BundledRuler()))[1]
    file = docx.Document(io.BytesIO(word(document, ENGLISH, BundledRuler())))

    (printed,) = page.get_objects([pypdfium2.raw.FPDF_PAGEOBJ_FORM])
    left, bottom, right, top = printed.get_bounds()
    assert 59 < left < right < 537
    assert (right - left) / (top - bottom) == pytest.approx(size[0] / size[1], rel=0.01)
    assert "Figure 1 Rack" in " ".join(page.get_textpage().get_text_range().split())
    (shape,) = file.inline_shapes
    assert (shape.width.pt, shape.height.pt) == pytest.approx((right - left, top - bottom), rel=0.1)
    assert 'descr="Two racks"' in file.element.xml
    assert [one.text.split()[-1] for one in file.paragraphs if one.style.name.lower() == "caption"] == ["Rack"]


@pytest.mark.every_case
def test_an_image_that_is_printed_many_times_is_not_decoded_each_time(monkeypatch):
    opened, open_image = [], Image.open
    image = StoredImage.of("x", image_file(size=(61, 21)))
    monkeypatch.setattr(Image, "open", lambda *args, **named: opened.append(args) or open_image(*args, **named))
    document = bare_document(Section("Chapter", blocks_of("![Rack](x)\n\n" * 30, [image])))

    pages = pypdfium2.PdfDocument(pdf(document, ENGLISH, BundledRuler()))

    assert sum(1 for page in pages for _ in page.get_objects([pypdfium2.raw.FPDF_PAGEOBJ_IMAGE])) == 30
    assert len(opened) < 10
