"""The slides on a firm's master."""

import base64
import io
import zipfile
from copy import replace
from functools import cache

import pptx
import pytest

from designer.base.errors import ReportFailed
from designer.base.texts import ENGLISH
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import DARK, LIGHT, Role
from designer.editing.commands.templates import LoadTemplate
from designer.model.project import Project
from designer.model.project_data.authoring import Template
from designer.model.project_data.register import DocumentDetails
from designer.report.office.powerpoint.firm_file import firm_master, stored_master
from designer.report.office.powerpoint.writer import powerpoint
from designer.report.slides.compose import build_deck
from designer.report.slides.deck import Deck, SlideTopic
from designer.report.templates.contents import template_entries, template_of
from tests.support import shipped
from tests.support.commands import in_process
from tests.support.office_files import parts_of
from tests.support.powerpoint_files import structure_faults
from tests.support.slide_masters import MASTERS, POINT, SAMPLE_TEXT, classic, custom, dark, edited, flat, painted, saved

MASTER_PART = "ppt/slideMasters/slideMaster1.xml"
# The content placeholder of each master, in the file's points.
BODIES = {"classic": Rect(36, 126, 648, 356.4), "dark": Rect(110, 108, 820, 380), "custom": Rect(30, 80, 660, 310)}


def without_films(deck):
    slides = tuple(slide for slide in deck.slides if slide.film is None)
    return Deck(slides, deck.footer, deck.template, deck.language)


@cache
def written(file: bytes) -> bytes:
    master = firm_master(file)
    deck = build_deck(shipped.gathered("three-variants"), frame=master.frame)
    return powerpoint(without_films(deck), ENGLISH, master=master, reproducible=True)


def slides_on(file):
    return list(pptx.Presentation(io.BytesIO(written(file))).slides)


def with_layouts(*names):
    presentation = pptx.Presentation()
    for layout in list(presentation.slide_layouts):
        if layout.name not in names:
            presentation.slide_layouts.remove(layout)
    return saved(presentation)


def box_of(shape):
    return Rect(shape.left / POINT, shape.top / POINT, shape.width / POINT, shape.height / POINT)


def colour_of(slide, text):
    (colour,) = set(slide.element.xpath(f".//a:r[starts-with(a:t, '{text}')]/a:rPr/a:solidFill/*/@val"))
    return colour


@pytest.mark.every_case
@pytest.mark.parametrize("name", MASTERS)
def test_the_file_is_sound_and_keeps_the_master(name):
    before, after = parts_of(MASTERS[name]()), parts_of(written(MASTERS[name]()))
    assert structure_faults(written(MASTERS[name]())) == []
    assert after["ppt/theme/theme1.xml"] == before["ppt/theme/theme1.xml"]
    assert {part for part in before if "slideLayouts/s" in part} == {part for part in after if "slideLayouts/s" in part}
    assert b"presentationml.presentation.main" in after["[Content_Types].xml"]


@pytest.mark.every_case
@pytest.mark.parametrize("name", MASTERS)
def test_titles_are_placeholders_that_keep_the_masters_place_font_and_colour(name):
    for slide in slides_on(MASTERS[name]()):
        assert slide.shapes.title.text
        assert not slide.shapes.title.element.xpath(".//a:xfrm | .//a:latin | .//a:solidFill")
        offered = {shape.placeholder_format.idx for shape in slide.slide_layout.placeholders}
        assert {shape.placeholder_format.idx for shape in slide.placeholders} <= offered


@pytest.mark.every_case
@pytest.mark.parametrize("name", MASTERS)
def test_the_content_stays_in_the_masters_content_area(name):
    for slide in slides_on(MASTERS[name]())[1:]:
        own_shapes = [shape for shape in slide.shapes if shape.element.xpath("./*/a:xfrm | ./p:xfrm")]
        assert own_shapes
        assert all(BODIES[name].contains(box_of(shape), tolerance=1) for shape in own_shapes)


@pytest.mark.every_case
def test_layouts_are_chosen_by_their_placeholders():
    names = [slide.slide_layout.name for slide in slides_on(classic())]
    assert names[:4] == ["Title Slide", "Title and Content", "Two Content", "Title Only"]
    assert names[-1] == "Two Content"
    assert [slide.slide_layout.name for slide in slides_on(custom())[:2]] == ["Titulka", "Obsah"]


@pytest.mark.every_case
def test_a_master_with_only_titles_gets_the_content_below_them():
    cover, *slides = slides_on(with_layouts("Title Only"))
    assert "Example customer" in cover.shapes[1].text
    assert all(box_of(slide.shapes[1]).y > box_of(slide.shapes.title).bottom for slide in slides)


@pytest.mark.every_case
def test_nothing_is_left_of_the_files_own_slides():
    for data in (written(classic()), base64.b64decode(stored_master(classic()))):
        assert not [name for name, content in parts_of(data).items() if SAMPLE_TEXT.encode() in content]
        assert "docProps/thumbnail.jpeg" not in parts_of(data)
        assert structure_faults(data) == []


@pytest.mark.every_case
def test_a_cell_of_the_options_has_its_note_in_a_second_paragraph():
    (table,) = (shape.table for shape in slides_on(classic())[2].shapes if shape.has_table)
    (cells,) = (row.cells for row in table.rows if row.cells[0].text.startswith("A server fails"))

    words, note = (paragraph.text for paragraph in cells[1].text_frame.paragraphs)

    assert "VMs restart" in words
    assert note.startswith("automatically")


@pytest.mark.every_case
def test_a_failure_is_red_and_text_has_the_masters_colour():
    on_light, on_dark = slides_on(classic())[2], slides_on(dark())[2]
    assert (colour_of(on_light, "×"), colour_of(on_dark, "×")) == (LIGHT[Role.FAILED], DARK[Role.FAILED])
    assert colour_of(slides_on(dark())[-1], "Approve") == "tx1"
    assert DARK[Role.PRIMARY_TINT] in on_dark.element.xpath(".//p:grpSp//a:srgbClr/@val")


@pytest.mark.every_case
def test_a_dark_cover_of_a_light_master_stays_dark():
    cover, page = slides_on(custom())[:2]
    assert cover.element.xpath("./p:clrMapOvr/*/@tx1") == ["lt1"]
    assert not page.element.xpath("./p:clrMapOvr/*/@tx1")


@pytest.mark.every_case
def test_a_wider_font_is_set_smaller_and_diagrams_do_without_it():
    evidence = shipped.gathered("three-variants")
    long_request = "Approve the design, and order the servers and the circuits before the end of the quarter. " * 2
    details = evidence.project.document.evolve(decision_asked=long_request)
    crowded = replace(evidence, project=evidence.project.evolve(document=details))

    def size_of_decision(file):
        master = firm_master(file)
        deck = without_films(build_deck(crowded, frame=master.frame))
        *_, decision = pptx.Presentation(io.BytesIO(powerpoint(deck, ENGLISH, master=master))).slides
        return int(decision.element.xpath(".//a:p[a:pPr/a:buChar]/a:r/a:rPr/@sz")[0])

    narrow = edited(dark(), "ppt/theme/theme1.xml", '<a:latin typeface="Verdana"/>', '<a:latin typeface="Arial"/>')
    assert size_of_decision(dark()) < size_of_decision(narrow)
    assert set(slides_on(dark())[3].element.xpath(".//p:grpSp//a:latin/@typeface")) == {"Arial"}


@pytest.mark.every_case
def test_all_titles_have_one_size():
    sizes = {slide.shapes.title.element.xpath(".//a:rPr/@sz")[0] for slide in slides_on(classic())[1:]}
    assert len(sizes) == 1
    assert 2000 <= int(sizes.pop()) < 4400


@pytest.mark.every_case
def test_the_footer_keeps_the_firms_words_and_is_there_without_a_placeholder():
    ours = "Example customer · version 1.0 · For review"
    assert slides_on(dark())[1].shapes[-2].text == f"{ours} · © Example Systems"
    assert slides_on(custom())[1].shapes[-1].text == ours


@pytest.mark.every_case
def test_a_master_without_text_styles_is_read_from_its_sample_text():
    file = edited(classic(), MASTER_PART, r"(?s)<p:txStyles>.*</p:txStyles>", "")
    file = edited(file, MASTER_PART, 'bg1="lt1"', 'bg1="dk1"')
    white = '<a:r><a:rPr sz="2000"><a:solidFill><a:srgbClr val="FFFFFF"/></a:solidFill></a:rPr>'
    options = slides_on(edited(file, MASTER_PART, r"<a:r><a:rPr [^>]*/>", white))[2]
    assert options.shapes.title.element.xpath(".//a:rPr/@sz | .//a:srgbClr/@val") == ["2000", "FFFFFF"]
    assert colour_of(options, "×") == DARK[Role.FAILED]


def without_part(name):
    target = io.BytesIO()
    with zipfile.ZipFile(target, "w") as archive:
        for part, content in parts_of(classic()).items():
            if part != name:
                archive.writestr(part, content)
    return target.getvalue()


def with_macros():
    kind = r"openxmlformats-officedocument\.presentationml\.presentation\.main"
    return edited(classic(), "[Content_Types].xml", kind, "ms-powerpoint.presentation.macroEnabled.main")


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("make", "words"),
    [
        (lambda: b"", "cannot be read"),
        (lambda: classic()[:5000], "cannot be read"),
        (lambda: without_part(MASTER_PART), "cannot be read"),
        (lambda: without_part("ppt/theme/theme1.xml"), "cannot be read"),
        (lambda: edited(classic(), MASTER_PART, "</p:sldMaster>", ""), "cannot be read"),
        (lambda: edited(classic(), "ppt/presentation.xml", "<p:sldSz [^>]*>", ""), "cannot be read"),
        (lambda: edited(classic(), "ppt/theme/theme1.xml", "4F81BD", "blue"), "cannot be read"),
        (with_macros, "has macros"),
        (lambda: with_layouts("Blank", "Title Slide"), "no usable layout"),
    ],
)
def test_a_file_that_cannot_serve_is_refused_with_its_cause(make, words):
    with pytest.raises(ReportFailed, match=words):
        firm_master(make())


def project_with(file, customer="Northwind"):
    return Project(document=DocumentDetails(customer=customer, template=Template(slide_master=stored_master(file))))


@pytest.mark.every_case
def test_the_company_template_carries_the_master():
    project = project_with(dark())
    (entry,) = template_entries(project)
    assert (entry.content, entry.doubt) == ("© Example Systems", None)
    loaded = LoadTemplate(template_of(project, {entry.key})).apply(Project())
    assert loaded.document.template.slide_master == project.document.template.slide_master
    assert template_of(project, ()).slide_master == ""


@pytest.mark.every_case
@pytest.mark.parametrize("words", ["Title and Content", "© Example Systems"])
def test_a_master_that_names_the_client_starts_unticked(words):
    file = edited(dark(), "ppt/slideLayouts/slideLayout2.xml", words, "For Northwind")
    (entry,) = template_entries(project_with(file))
    assert str(entry.doubt) == "Names the customer Northwind"


@pytest.mark.slow
def test_the_command_sets_all_slides_on_the_master(tmp_path):
    (tmp_path / "Firm.POTX").write_bytes(dark())
    in_process("new", "p.geocluster", "--nodes", "2+1", cwd=tmp_path)

    done = in_process("report", "p.geocluster", "-o", "s.pptx", "--template", "Firm.POTX", cwd=tmp_path)
    refused = in_process("report", "p.geocluster", "-o", "s.pdf", "--template", "Firm.POTX", cwd=tmp_path)

    assert (done.returncode, refused.returncode) == (0, 2)
    assert b"only to .pptx" in refused.stderr
    data = (tmp_path / "s.pptx").read_bytes()
    assert structure_faults(data) == []
    assert len(pptx.Presentation(io.BytesIO(data)).slides) == len(SlideTopic) - 2  # no options, and no scenario
    assert b"Verdana" in parts_of(data)["ppt/theme/theme1.xml"]


def without_placeholders(kinds, body):
    """Remove these kinds from every layout. The content placeholder states no type, and is called "obj"."""
    presentation = pptx.Presentation(io.BytesIO(painted(flat("FFFFFF"), body=body)))
    for layout in presentation.slide_layouts:
        for mark in layout.element.xpath(".//p:ph"):
            if mark.get("type", "obj") in kinds:
                (shape,) = mark.iterancestors("{*}sp")
                shape.getparent().remove(shape)
    return saved(presentation)


@pytest.mark.slow
@pytest.mark.parametrize("body", [(48, 110, 560, 290), (48, 110, 864, 380)], ids=["small", "large"])
@pytest.mark.parametrize(
    "kinds", ["ftr", "sldNum", "dt", "subTitle", "ctrTitle", "obj body", "ftr sldNum dt subTitle obj body"]
)
def test_a_master_that_lacks_a_placeholder_gives_slides(kinds, body):
    file = without_placeholders(kinds.split(), body)

    assert len(slides_on(file)) == len(slides_on(classic()))
    assert structure_faults(written(file)) == []
