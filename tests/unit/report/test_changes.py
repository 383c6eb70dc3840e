"""The document of a later issue says what has changed since the baseline, and what that leads to."""

from designer.assets.translations import translator
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.comparison import KeepBaseline
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetVote
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.content import Bullets, Cell, Table
from designer.report.evidence import gather
from designer.report.sections.changes import changes_section


def section(*commands):
    project = KeepBaseline("Offer", "2026-01-31").apply(Project(designs=(build(Blueprint(2, 1, vms=2)),)))
    for command in commands:
        project = command.apply(project)
    return changes_section(gather(project, translator("en"), BundledRuler()))


def test_changes_are_named_with_what_they_lead_to():
    """One vote of P1 and one of S1: the loss of either leaves 1 of 2."""
    found = section(SetVote("two-plus-one", "p2", 0), RemoveElements("two-plus-one", ("vm-02",)))

    bullets = next(block for block in found.blocks if isinstance(block, Bullets))
    texts = [ENGLISH.render(item) for item in bullets.items]
    assert any(text.startswith("Removed: ") and "VM-02" in text for text in texts)
    assert "P2: Votes 1 → 0" in texts
    table = next(block for block in found.blocks if isinstance(block, Table))
    rows = {ENGLISH.render(row[0].text): [ENGLISH.render(cell.text) for cell in row[1:]] for row in table.rows}
    assert rows["node S1"] == ["No impact", "Manual restart"]


def test_an_unchanged_design_says_so():
    (only,) = section().blocks

    assert "Nothing has changed" in ENGLISH.render(only.text)
    assert not isinstance(only, Cell)


def test_without_a_baseline_there_is_no_section():
    project = Project(designs=(build(Blueprint(1, 1, vms=1)),))

    assert changes_section(gather(project, translator("en"), BundledRuler())) is None
