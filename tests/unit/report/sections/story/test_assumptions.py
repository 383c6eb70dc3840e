"""The summary and the last slide ask the client to confirm what was assumed."""

import pytest

from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.content import Table
from designer.report.slides.compose import build_deck
from designer.report.slides.deck import SlideTextBox
from tests.support.documents import summary_section
from tests.support.evidence import evidence_of
from tests.support.plain_texts import plain, prose_of


def assumed_values(evidence):
    """Return what the summary's table assumes, by subject. A row may have two of them."""
    (table,) = (block for block in summary_section(evidence).blocks if block.name == "summary/assumed")
    assert isinstance(table, Table)
    cells = [plain(cell) for row in table.rows for cell in row]
    return dict(zip(cells[::2], cells[1::2], strict=True))


@pytest.mark.every_case
def test_the_summary_and_the_last_slide_ask_for_the_third_site_the_backup_and_the_write_rate():
    evidence = evidence_of(build(Blueprint(2, 2, vms=2, witness=WitnessPlace.THIRD)))

    values = assumed_values(evidence)
    slide = build_deck(evidence).slides[-1]

    assert values["A third site for the witness"] == "available"
    assert values["Backup"] == "not part of this design"
    assert "MiB/s" in values["How much the VMs write"]
    bullets = [plain(line.text) for part in slide.parts if isinstance(part, SlideTextBox) for line in part.paragraphs]
    assert "Backup: not part of this design" in bullets
    assert not slide.is_overfull


@pytest.mark.every_case
def test_the_question_of_the_witness_is_asked_once():
    evidence = evidence_of(build(Blueprint(2, 1, vms=2)))

    points, _, assumed = prose_of(summary_section(evidence)).partition("Assumptions to confirm")

    assert "witness at a third site" in points.partition("Open points")[2]
    assert "Backup" in assumed
    assert "witness" not in assumed
