"""The document of a later issue says what has changed since the baseline."""

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.comparison import KeepBaseline
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetVote
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.content import Bullets, Cell
from designer.report.sections.changes import all_changes_section, changes_section
from tests.support.documents import gather
from tests.support.evidence import evidence_of


def section(*commands, write=changes_section):
    project = KeepBaseline("Offer", "2026-01-31").apply(Project(designs=(build(Blueprint(2, 1, vms=2)),)))
    for command in commands:
        project = command.apply(project)
    return write(gather(project, ENGLISH, BundledRuler()))


@pytest.mark.every_case
def test_the_full_list_names_elements_and_values():
    edits = SetVote("two-plus-one", "p2", 0), RemoveElements("two-plus-one", ("vm-02",))
    found = section(*edits, write=all_changes_section)

    bullets = next(block for block in found.blocks if isinstance(block, Bullets))
    texts = [ENGLISH.render(item) for item in bullets.items]
    assert any(text.startswith("Removed: ") and "VM-02" in text for text in texts)
    assert "P2: Votes 1 → 0" in texts


@pytest.mark.every_case
def test_an_unchanged_design_says_so():
    (only,) = section().blocks

    assert "the same as in “Offer”" in ENGLISH.render(only.text)
    assert not isinstance(only, Cell)


@pytest.mark.every_case
def test_without_a_baseline_there_is_no_section():
    assert changes_section(evidence_of(build(Blueprint(1, 1, vms=1)))) is None
