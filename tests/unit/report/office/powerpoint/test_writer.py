"""A deck as a PowerPoint file, read back with python-pptx."""

import base64
import io
import zipfile
from copy import replace

import pptx
import pytest
from PIL import Image, ImageChops, ImageSequence, ImageStat
from pptx.enum.shapes import MSO_SHAPE, PP_PLACEHOLDER

from designer.assets.translations import translator
from designer.drawing.graphics.geometry import Curve, Rect, rectangle
from designer.drawing.graphics.ink import PRINT, Role
from designer.drawing.graphics.marks import area
from designer.drawing.graphics.scene import Scene, SceneItem
from designer.model.project_data.authoring import Template
from designer.report.animation.raster import Raster
from designer.report.office.powerpoint.writer import powerpoint
from designer.report.slides.deck import (
    BODY_BOX,
    TITLE_BOX,
    Deck,
    Slide,
    SlideFilm,
    SlidePicture,
    SlideTable,
    SlideText,
    SlideTextBox,
    SlideTopic,
)
from designer.report.slides.fitting import fitted_box
from tests.support.exported_films import migration_film, whole_frame
from tests.support.office_files import parts_of
from tests.support.powerpoint_files import structure_faults
from tests.support.written_files import image_file

POINT = 12700
SQUARE = Rect(0, 0, 50, 50)
SCENE = Scene((SceneItem("square", "", 0, (area(rectangle(SQUARE), Role.FAILED),), Curve("", ()), SQUARE),))


def text_area(text: str, box: Rect = BODY_BOX) -> SlideTextBox:
    return SlideTextBox(box, (SlideText(text, 26),))


def deck_saying(text: str = "Text", template: Template | None = None) -> Deck:
    """A title slide, a slide with every kind of part but a film, and a list."""
    cell = SlideText(text, 16)
    table = SlideTable(Rect(48, 96, 400, 80), (150, 250), (40, 40), ((cell, cell), (cell, SlideText("", 16))), text, 1)
    panel = SlideTextBox(Rect(500, 300, 200, 80), (replace(cell, role=Role.PRIMARY),), fill=Role.PRIMARY_TINT)
    parts = (table, text_area(text), text_area(text), panel, SlidePicture(Rect(500, 96, 100, 100), SCENE, text))
    bullets = SlideTextBox(BODY_BOX, (replace(cell, has_bullet=True), cell))
    title = text_area(text, TITLE_BOX)
    slides = (
        Slide(SlideTopic.TITLE, text_area(text, Rect(72, 100, 400, 150)), (text_area(text),), ()),
        Slide(SlideTopic.OPTIONS, title, parts, (text, "Second note")),
        Slide(SlideTopic.RISKS, title, (bullets,), ()),
    )
    return Deck(slides, text, template or Template(), "cs", author=text, date="2026-03-04")


def written(deck: Deck, **options) -> bytes:
    return powerpoint(deck, translator(deck.language), **options)


def reopened(deck: Deck, **options):
    return pptx.Presentation(io.BytesIO(written(deck, **options)))


def kinds(slide) -> list[str]:
    return [shape.placeholder_format.type.name for shape in slide.shapes if shape.is_placeholder]


def branded(kind: str = "PNG") -> Template:
    encoded = base64.b64encode(image_file(kind, (40, 20))).decode()
    return Template(company='A & "B"', logo=encoded, heading_colour="#7a1f3d", accent_colour="#ffcc00")


def film_deck() -> Deck:
    film = migration_film(beats=2)
    part = SlideFilm(fitted_box(film.captioned_bounds, Rect(0, 0, 200, 150)), film, film.cue_at(film.length_s), "Film")
    deck = deck_saying()
    return replace(deck, slides=(deck.slides[0], replace(deck.slides[1], parts=(part,))))


@pytest.fixture(scope="module")
def presentation():
    return reopened(deck_saying(template=branded()), reproducible=True)


@pytest.mark.every_case
def test_the_slides_are_wide_and_have_only_our_layouts(presentation):
    assert presentation.slide_width * 9 == presentation.slide_height * 16
    names = [layout.name for layout in presentation.slide_layouts]
    assert names == ["Úvodní snímek", "Nadpis a obsah", "Dva obsahy", "Jenom nadpis"]


@pytest.mark.every_case
def test_every_placeholder_of_a_slide_and_its_layout_is_filled(presentation):
    assert [kinds(slide) for slide in presentation.slides] == [
        ["CENTER_TITLE", "SUBTITLE"],
        ["TITLE", "OBJECT", "OBJECT", "FOOTER", "SLIDE_NUMBER"],
        ["TITLE", "OBJECT", "FOOTER", "SLIDE_NUMBER"],
    ]
    for slide in presentation.slides:
        assert kinds(slide) == kinds(slide.slide_layout)
        assert slide.shapes.title.text == "Text"


def test_tables_panels_bullets_and_numbers_are_native(presentation):
    _title, table, _text, _text_box, panel, _picture, _footer, number = presentation.slides[1].shapes
    assert table.table.first_row
    assert [column.width for column in table.table.columns] == [150 * POINT, 250 * POINT]
    assert panel.auto_shape_type is MSO_SHAPE.ROUNDED_RECTANGLE
    assert (number.element.xpath(".//a:fld/@type"), number.text) == (["slidenum"], "2")
    bullet, plain = presentation.slides[2].placeholders[1].element.xpath(".//a:pPr")
    assert (bullet[-1].get("char"), plain[-1].get("char")) == ("•", None)


@pytest.mark.every_case
def test_the_last_cell_of_a_short_row_spans_the_other_columns():
    cell = SlideText("Text", 16)
    table = SlideTable(BODY_BOX, (100, 100, 100), (40, 40), ((cell, cell, cell), (cell, cell)), "Table")
    slide = Slide(SlideTopic.RISKS, text_area("Title", TITLE_BOX), (table,), ())

    shapes = reopened(replace(deck_saying(), slides=(slide,))).slides[0].shapes
    first, second, third = next(shape for shape in shapes if shape.has_table).table.rows[1].cells

    assert (first.is_merge_origin, second.span_width, third.is_spanned, third.text) == (False, 2, True, "")


def test_the_file_is_sound():
    assert structure_faults(written(deck_saying(template=branded()))) == []


def test_a_diagram_covers_its_box(presentation):
    diagram = presentation.slides[1].shapes[5]
    assert (diagram.left, diagram.top, diagram.width) == (500 * POINT, 96 * POINT, 100 * POINT)


def test_all_text_has_the_language_and_the_file_its_properties(presentation):
    for slide in (*presentation.slides, presentation.slides[1].notes_slide):
        assert len(slide.element.xpath("//a:t")) == len(slide.element.xpath("//a:t/../a:rPr[@lang='cs-CZ']"))
    properties = presentation.core_properties
    assert (properties.title, properties.author, str(properties.created.date())) == ("Text", "Text", "2026-03-04")


@pytest.mark.every_case
@pytest.mark.parametrize("kind", ["PNG", "JPEG"])
def test_the_master_has_the_logo_and_the_theme_the_colours(kind):
    data = written(deck_saying(template=branded(kind)))
    presentation = pptx.Presentation(io.BytesIO(data))
    for page in (presentation.slide_master, presentation.slide_layouts[0]):
        logo = page.shapes[-1]
        assert (logo.image.content_type, logo.width) == (f"image/{kind.lower()}", 2 * logo.height)
    theme = parts_of(data)["ppt/theme/theme1.xml"].decode()
    assert '<a:dk2><a:srgbClr val="7A1F3D"/>' in theme
    assert '<a:accent1><a:srgbClr val="FFCC00"/>' in theme


def test_text_in_a_pale_accent_is_darkened(presentation):
    red, green, blue = presentation.slides[1].shapes[4].text_frame.paragraphs[0].runs[0].font.color.rgb
    assert 160 > red > green > blue


@pytest.mark.every_case
def test_users_text_stays_text():
    presentation = reopened(deck_saying('<a:br/> & "x"\x00\x1b\ud800\uffff\r\nŽ\t漢😀'))
    shown = '<a:br/> & "x" Ž 漢😀'

    slide = presentation.slides[1]
    texts = [shape.text for shape in slide.shapes if shape.has_text_frame]
    assert texts == [shown] * 5 + ["2"]
    assert slide.shapes[1].table.cell(0, 0).text == shown
    assert slide.element.xpath("//p:cNvPr/@descr") == ['<a:br/> & "x"\r\nŽ\t漢😀'] * 2
    assert slide.notes_slide.notes_text_frame.text == '<a:br/> & "x"\vŽ\t漢😀\nSecond note'
    assert presentation.slides[0].shapes.title.text == presentation.core_properties.title == shown


@pytest.mark.every_case
def test_the_title_slide_keeps_a_hyphenated_word_on_one_line():
    title = reopened(deck_saying("A stretched failover cluster Hyper-V")).slides[0].shapes.title
    assert title.text == "A stretched failover cluster\vHyper-V"


def test_a_deck_of_one_bare_title_slide_is_written():
    deck = deck_saying()
    (slide,) = reopened(replace(deck, slides=(replace(deck.slides[0], parts=()),))).slides
    assert [shape.placeholder_format.type for shape in slide.shapes] == [PP_PLACEHOLDER.CENTER_TITLE]


@pytest.mark.every_case
def test_a_reproducible_file_has_the_same_bytes_and_no_time():
    data = written(deck_saying(), reproducible=True)
    assert data == written(deck_saying(), reproducible=True)
    assert {entry.date_time[0] for entry in zipfile.ZipFile(io.BytesIO(data)).infolist()} == {1980}


@pytest.mark.slow
def test_a_film_begins_with_two_seconds_of_its_poster():
    deck, shares = film_deck(), []
    part = deck.slides[1].film

    picture = reopened(deck, progress=shares.append).slides[1].shapes[1]

    with Image.open(io.BytesIO(picture.image.blob)) as gif:
        first = gif.convert("RGB")
        durations_ms = [frame.info["duration"] for frame in ImageSequence.Iterator(gif)]
    poster = whole_frame(Raster(part.film, PRINT, (400, round(2 * part.box.height)), margin=2), part.poster)
    assert max(ImageStat.Stat(ImageChops.difference(first, poster)).mean) < 2
    assert durations_ms[0] == 2000
    assert sum(durations_ms) == pytest.approx(2000 + 1000 * part.film.length_s, abs=20)
    assert (shares, shares[-1]) == (sorted(shares), 1)


@pytest.mark.every_case
def test_progress_can_cancel_in_the_middle_of_a_film():
    def cancel(share: float) -> None:
        if 0.1 < share < 0.9:
            raise InterruptedError

    with pytest.raises(InterruptedError):
        written(film_deck(), progress=cancel)
