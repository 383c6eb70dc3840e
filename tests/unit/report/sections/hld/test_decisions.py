"""The design decisions name only alternatives that were evaluated, and never invent a reason."""

import pytest

from designer.assets.translations import translator
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.chapter import Chapter
from designer.report.content import Section, walk
from designer.report.profile import Profile
from designer.report.sections.hld.decisions import design_decisions
from designer.report.subject import find_subject, missing_reason_notice
from tests.support.documents import assemble, gather
from tests.support.plain_texts import plain, prose_of
from tests.support.shipped import sample_project

pytestmark = [pytest.mark.slow, pytest.mark.every_case]


def evidence_for(project):
    return gather(project, translator("en"), BundledRuler())


def grounds_of(project):
    """Return each decision's reasons with their alternatives, by its key."""
    return {
        decision.key: [(plain(ground.reason), plain(ground.instead_of or "")) for ground in decision.grounds]
        for decision in design_decisions(evidence_for(project))
    }


def test_a_rival_is_named_with_the_target_that_it_misses_or_with_its_higher_cost():
    (fewer_reason, fewer), (more_reason, more) = sorted(
        grounds_of(sample_project("three-variants"))["servers"], key=lambda ground: ground[1]
    )

    assert fewer.startswith("1+1")
    assert "stay at their site" in fewer_reason
    assert more.startswith("2+2")
    assert "% more" in more
    assert "costs less" in more_reason


def test_a_single_variant_has_requirements_and_no_alternatives():
    project = sample_project("three-variants")
    alone = project.evolve(designs=(project.design("two-plus-one"),), scenarios=())

    grounds = grounds_of(alone)

    assert {"architecture", "servers", "witness"} <= grounds.keys()
    assert "storage" not in grounds
    assert not any(rival for key in ("architecture", "servers", "witness") for _, rival in grounds[key])


def test_a_choice_that_a_rival_beats_gets_no_reason_from_us_and_the_architect_is_asked():
    small, large = (build(Blueprint(nodes, nodes, vms=2, witness=WitnessPlace.THIRD)) for nodes in (2, 4))
    project = Project(designs=(small, large), recommended=large.id)

    assert "servers" not in grounds_of(project)
    assert missing_reason_notice(find_subject(project, with_comparison=True)) is not None
    assert "servers" in grounds_of(project.evolve(recommended=small.id))


@pytest.mark.parametrize(
    ("without", "chapters"),
    [((), ["architecture"]), ((Chapter.ARCHITECTURE,), ["registers"]), ((Chapter.REGISTERS,), [])],
)
def test_the_architects_decisions_are_printed_once_unless_their_register_is_left_out(without, chapters):
    others = [chapter for chapter in Chapter if chapter not in {Chapter.ARCHITECTURE, Chapter.REGISTERS}]

    document = assemble(evidence_for(sample_project("article")), Profile.HLD, "", (*others, *without))

    sections = [block for block in walk(document.blocks) if isinstance(block, Section) and block.chapter]
    assert [section.chapter for section in sections if "Dynamic Memory on all" in prose_of(section)] == chapters
