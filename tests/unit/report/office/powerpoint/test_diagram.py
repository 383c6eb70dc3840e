"""A diagram as PowerPoint shapes, read back and compared with its scene."""

import io
from collections import Counter

import pptx
import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import PRINT
from designer.drawing.graphics.marks import Path, flattened, texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.drawing.views.view import exported_view
from designer.model.project_data.authoring import Template
from designer.model.view import View
from designer.report.office.powerpoint.writer import powerpoint
from designer.report.slides.deck import TITLE_BOX, Deck, Slide, SlidePicture, SlideText, SlideTextBox, SlideTopic
from tests.support import shipped
from tests.support.powerpoint_files import structure_faults

POINT = 12700
ARTICLE = shipped.sample_project("article").design("two-plus-one")


def drawn(design):
    """Return the scene and its group of shapes, at half the size and 100 points from the corner."""
    scene = exported_view(design, View.OVERVIEW, BundledRuler(), ENGLISH)
    picture = SlidePicture(Rect(100, 100, scene.bounds.width / 2, scene.bounds.height / 2), scene, "The design")
    title = SlideTextBox(TITLE_BOX, (SlideText("Title", 25),))
    slides = (Slide(SlideTopic.TITLE, title, (), ()), Slide(SlideTopic.DESIGN, title, (picture,), ()))
    data = powerpoint(Deck(slides, "", Template(), "en"), ENGLISH)
    assert structure_faults(data) == []
    return scene, pptx.Presentation(io.BytesIO(data)).slides[1].shapes[1]


def member(group, name):
    (found,) = (shape for shape in group.shapes if shape.name == name and not shape.has_text_frame)
    return found


def first_point(shape):
    (x, y), (left, top) = (shape.xpath(f"(.//a:{tag})[1]/@*") for tag in ("pt", "off"))
    return (int(left) + int(x)) / POINT, (int(top) + int(y)) / POINT


@pytest.mark.every_case
def test_servers_and_arrays_are_groups_in_the_group_of_their_site():
    _scene, diagram = drawn(ARTICLE)
    site = member(diagram, ARTICLE.site("site-p").name)
    server = member(site, "P1")

    assert diagram.element.xpath("./*/p:cNvPr/@descr") == ["The design"]
    assert "P1" in server.element.xpath(".//a:t/text()")
    assert "GiB" in server.element.xpath("./*/p:cNvPr/@descr")[0]
    assert member(site, ARTICLE.by_id["array-p"].name).width < site.width
    assert not diagram.element.xpath(".//p:pic")


@pytest.mark.every_case
def test_a_group_encloses_its_members_and_does_not_scale_them():
    for group in drawn(ARTICLE)[1].element.xpath("descendant-or-self::p:grpSp"):
        x, y, width, height, *for_children = map(int, group.xpath("./p:grpSpPr/a:xfrm/*/@*"))
        assert [x, y, width, height] == for_children
        for place in group.xpath("./*/*/a:xfrm"):
            assert Rect(x, y, width, height).contains(Rect(*map(int, place.xpath("./*/@*")[:4])), tolerance=2)


@pytest.mark.slow
@pytest.mark.parametrize("name", shipped.sample_designs())
def test_every_path_and_text_of_the_scene_is_a_shape_at_its_place(name):
    scene, diagram = drawn(shipped.sample_designs()[name])
    unmatched = [
        (shape.xpath("./p:spPr/a:solidFill/*/@val"), first_point(shape))
        for shape in diagram.element.xpath(".//p:sp[.//a:custGeom]")
    ]
    for mark, transform in flattened(scene.marks):
        if isinstance(mark, Path) and mark.curve.verbs:
            x, y = transform.apply(*mark.curve.coordinates[:2])
            on_slide = (100 + (x - scene.bounds.x) / 2, 100 + (y - scene.bounds.y) / 2)
            unmatched.remove(([PRINT[mark.fill]] if mark.fill else [], pytest.approx(on_slide, abs=0.01)))
    assert unmatched == []
    texts = Counter(text.text for text, _transform in texts_of(scene.marks) if text.text)
    assert Counter(diagram.element.xpath(".//a:t/text()")) == texts
