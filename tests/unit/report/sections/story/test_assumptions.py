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
    """Return what the summary's table assumes, by question."""
    (table,) = (block for block in summary_section(evidence).blocks if block.name == "summary/assumed")
    assert isinstance(table, Table)
    return {plain(question): plain(assumed) for question, assumed in table.rows}


@pytest.mark.every_case
def test_the_summary_and_the_last_slide_ask_for_the_third_site_the_backup_and_the_write_rate():
    evidence = evidence_of(build(Blueprint(2, 2, vms=2, witness=WitnessPlace.THIRD)))

    values = assumed_values(evidence)
    slide = build_deck(evidence).slides[-1]

    assert values["Can a third site host the witness?"].startswith("Yes")
    assert "out of scope" in values["Do you have a backup?"]
    assert "MiB/s" in values["How much do the VMs write?"]
    assert all(any(plain(asked.statement) in value for value in values.values()) for asked in evidence.assumptions)
    bullets = [plain(line.text) for part in slide.parts if isinstance(part, SlideTextBox) for line in part.paragraphs]
    assert "Backup: not part of this design" in bullets
    assert not slide.is_overfull


@pytest.mark.every_case
def test_the_question_of_the_witness_is_asked_once():
    evidence = evidence_of(build(Blueprint(2, 1, vms=2)))

    points, _, assumed = prose_of(summary_section(evidence)).partition("Please confirm")

    assert "witness at a third site" in points.partition("Open points")[2]
    assert "backup" in assumed
    assert "witness" not in assumed
