from dataclasses import dataclass

import pytest

from designer.base.texts import ENGLISH, Message, msg
from designer.drawing.diagram.compose import PictureOptions, compose
from designer.drawing.graphics.scene import BADGE_Z
from designer.drawing.overlays.badges import badges_of, findings_overlay
from designer.planning.blueprint import Blueprint, build
from tests.support.pictures import RULER, drawn, texts_in

MESSAGE = msg("RAM")


@dataclass(frozen=True)
class Judgement:
    severity: str
    subjects: tuple[str, ...]
    waived: bool = False
    message: Message = MESSAGE


DESIGN = build(Blueprint(2, 1, vms=16))
SCENE = drawn(DESIGN)


def badges(*findings):
    return {badge.key: (badge.severity, badge.count) for badge in badges_of(DESIGN, SCENE, findings)}


def test_a_finding_has_one_badge_and_a_remark_has_none():
    found = badges(Judgement("info", ("p2",)), Judgement("error", ("p1", "s1")), Judgement("warning", ("p1",)))

    assert found == {"p1": ("error", 2)}


def test_a_finding_about_nodes_and_a_site_is_shown_at_the_site():
    assert list(badges(Judgement("warning", ("s1", "site-p")))) == ["site-p"]


def test_the_tooltip_gives_each_finding_its_own_lines():
    findings = (Judgement("warning", ("p1",), message=msg("Note")), Judgement("error", ("p1",)))

    (item,) = findings_overlay(DESIGN, SCENE, findings, ruler=RULER, translator=ENGLISH)

    assert str(item.hint).splitlines() == ["RAM", "", "Note"]


def test_only_errors_are_still_shown_where_the_picture_is_too_small_to_read():
    findings = (Judgement("error", ("p1",)), Judgement("warning", ("s1",)))

    scene = SCENE.with_items(findings_overlay(DESIGN, SCENE, findings, ruler=RULER, translator=ENGLISH))

    assert not any(item.is_alarming for item in SCENE.items)
    assert [item.key for item in scene.items if item.is_alarming] == ["badge:p1"]


def test_several_vms_of_a_node_share_its_badge():
    first, second, *_ = (vm.id for vm in DESIGN.vms if vm.node == "p1" and vm.id in SCENE.by_key)

    assert list(badges(Judgement("warning", (first,)), Judgement("error", (second,)))) == ["p1"]


def test_even_the_only_vm_of_a_node_leaves_its_name_uncovered():
    design = build(Blueprint(2, 1, vms=2))

    assert [badge.key for badge in badges_of(design, drawn(design), [Judgement("error", ("group-01",))])] == ["p1"]


@pytest.mark.parametrize("least_text", [0.0, 14.0, 18.0])
def test_no_badge_covers_a_name(least_text):
    design = build(Blueprint(2, 2, vms=4))
    scene = compose(design, RULER, ENGLISH, options=PictureOptions(least_text=least_text))
    names = {element.name for element in (*design.sites, *design.nodes, *design.arrays, *design.vms)}
    findings = [Judgement("warning", (element_id,)) for element_id in design.by_id]

    items = findings_overlay(design, scene, findings, ruler=RULER, translator=ENGLISH, least_text=least_text)

    named = [(text.text, box) for item in scene.items for text, box in texts_in(item) if text.text in names]
    assert len(named) >= len(design.nodes)
    assert [(item.key, name) for item in items for name, box in named if item.outline.bounds().overlaps(box)] == []


def test_accepted_findings_bear_no_badge():
    assert badges(Judgement("error", ("p1",), waived=True)) == {}


@pytest.mark.parametrize(
    ("subject", "key"),
    [
        ("link-lan", "link-lan:label"),
        ("lun-01", "array-p"),
        ("group-01", "p1"),
        ("vm-15", "p1"),
        ("site-s", "site-s"),
        ("san-p1", "san-p1"),
    ],
)
def test_what_has_no_symbol_is_shown_at_the_one_that_stands_for_it(subject, key):
    assert list(badges(Judgement("warning", (subject,)))) == [key]


def test_subjects_no_picture_shows_are_passed_over():
    assert badges(Judgement("error", ("cluster", "net-client"))) == {}


@pytest.mark.parametrize(("severity", "sign"), [("error", "×"), ("warning", "!")])
def test_a_badge_has_the_sign_of_compare_on_top_of_everything(severity, sign):
    (item,) = findings_overlay(DESIGN, SCENE, [Judgement(severity, ("p1",))], ruler=RULER, translator=ENGLISH)

    assert [text.text for text, _ in texts_in(item)] == [sign]
    assert item.z == BADGE_Z
    assert item.element_id == "p1"
    assert SCENE.with_items([item]).items[-1] == item
    assert str(item.hint) == "RAM"
