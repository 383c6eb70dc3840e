"""The cover and the slides show the design without notes, and the chapter's diagram names a few VMs."""

from functools import cache

import pytest

from designer.drawing.graphics.marks import texts_of
from designer.model.note import Note
from designer.model.view import View
from designer.planning.blueprint import Blueprint, build
from designer.report.profile import Profile
from designer.report.sections.control import cover
from designer.report.sections.views import view_figures
from designer.report.slides.compose import build_deck
from designer.report.slides.deck import SlidePicture, SlideTopic
from tests.support.evidence import evidence_of

pytestmark = pytest.mark.slow

VM_NAMES = [f"PACS-APP0{number}" for number in range(1, 9)]


@cache
def evidence():
    design = build(Blueprint(2, 2, vms=len(VM_NAMES)))
    vms = tuple(vm.evolve(name=name, node="p1") for vm, name in zip(design.vms, VM_NAMES, strict=True))
    note = Note(id="note-1", text="Replace", about="array-p")
    return evidence_of(design.evolve(vms=vms, notes=(note,)))


def text_of(scene):
    return " ".join(text.text for text, _ in texts_of(scene.marks))


def chapter_diagram():
    (figure,) = view_figures(evidence(), View.OVERVIEW)
    return figure.scene


def test_a_note_and_its_leader_are_in_the_chapter_but_not_on_the_cover():
    picture = cover(evidence(), Profile.HLD, "").picture

    assert "Replace" in text_of(chapter_diagram())
    assert [item.key for item in picture.items if item.key.startswith("note")] == []


def test_a_note_is_on_no_slide():
    texts = {}
    for slide in build_deck(evidence()).slides:
        texts[slide.topic] = " ".join(text_of(part.scene) for part in slide.parts if isinstance(part, SlidePicture))

    for topic in (SlideTopic.TITLE, SlideTopic.DESIGN):
        assert "P1" in texts[topic]
        assert "Replace" not in texts[topic]


def test_the_diagram_of_the_chapter_names_every_vm():
    assert [name for name in VM_NAMES if name not in text_of(chapter_diagram())] == []


def test_the_title_slide_writes_long_site_names_in_their_sites():
    name = "Fakultní nemocnice Hradec Králové, pavilon 23, serverovna B"
    design = build(Blueprint(2, 1, vms=2))
    design = design.evolve(sites=(design.sites[0].evolve(name=name), *design.sites[1:]))

    slide = build_deck(evidence_of(design)).slides[0]

    (scene,) = (part.scene for part in slide.parts if isinstance(part, SlidePicture))
    assert name in text_of(scene.by_key["site-p"])
