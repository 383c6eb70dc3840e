"""The runbook as a chapter of the document: all of its commands, what must be seen, and the way back."""

import io
import re

import pypdfium2
import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.chapter import Chapter, chapters_of
from designer.report.content import Checklist, Commands, Document, Paragraph, Section, Table, walk
from designer.report.evidence import Evidence
from designer.report.paper import PORTRAIT
from designer.report.profile import Profile
from designer.report.sections.runbook import runbook_section
from designer.runbook.assemble import assemble as assemble_runbook
from tests.support.bare_documents import bare_document
from tests.support.documents import assemble, gather, pdf
from tests.support.evidence import evidence_of
from tests.support.shipped import sample_project
from tests.support.unstretched import replicated

RULER = BundledRuler()


@pytest.fixture(scope="module")
def evidence() -> Evidence:
    return gather(sample_project("article"), ENGLISH, RULER, design_id="two-plus-one")


@pytest.fixture(scope="module")
def section(evidence: Evidence) -> Section:
    return runbook_section(evidence)


def titles(document: Document) -> list[str]:
    return [ENGLISH.render(block.title) for block in walk(document.blocks) if isinstance(block, Section)]


@pytest.mark.every_case
def test_it_holds_every_command_of_the_runbook(evidence: Evidence, section: Section) -> None:
    printed = "\n".join(block.text for block in walk((section,)) if isinstance(block, Commands)).split("\n")

    for procedure in assemble_runbook(evidence.chosen.design).procedures:
        for step in procedure.steps:
            for command in (*step.commands, *step.checks):
                assert set(command.text.split("\n")) <= set(printed)


@pytest.mark.every_case
def test_every_step_that_does_something_says_when_to_go_on(section: Section) -> None:
    steps = [block for block in walk((section,)) if isinstance(block, Section) and block.whole]

    assert len(steps) > 20
    assert all(isinstance(step.blocks[-1], Checklist) for step in steps)


@pytest.mark.every_case
def test_a_move_and_a_loss_name_the_way_back(section: Section) -> None:
    back = {
        ENGLISH.render(one.title): [
            ENGLISH.render(block.text)
            for block in one.blocks
            if isinstance(block, Paragraph) and "Rollback" in ENGLISH.render(block.label)
        ]
        for one in section.blocks
        if isinstance(one, Section)
    }

    assert back["Move the VMs to the secondary site"] == ["Failback to the primary site"]
    assert back["The primary site fails"] == ["Failback to the primary site"]
    assert back["Failback to the primary site"] == []


@pytest.mark.slow
def test_it_stands_in_the_low_level_design_and_can_be_left_out(evidence: Evidence) -> None:
    assert "Runbook" in titles(assemble(evidence, Profile.LLD, ""))
    assert "Runbook" not in titles(assemble(evidence, Profile.LLD, "", {Chapter.RUNBOOK}))


@pytest.mark.every_case
def test_who_decides_reads_which_procedures_there_are_and_no_steps(evidence: Evidence) -> None:
    found = runbook_section(evidence, briefly=True)

    (table,) = (block for block in found.blocks if isinstance(block, Table))
    procedures = assemble_runbook(evidence.chosen.design).procedures
    assert [ENGLISH.render(row[0]) for row in table.rows] == [ENGLISH.render(it.title) for it in procedures]
    assert not any(isinstance(block, Section) for block in found.blocks)


@pytest.mark.parametrize("profile", Profile)
def test_every_chapter_of_a_document_can_be_left_out(evidence: Evidence, profile: Profile) -> None:
    left = titles(assemble(evidence, profile, "", chapters_of(profile)))

    assert left == ["Document control", "Contents"]


def test_a_runbook_that_nobody_would_read_on_paper_is_a_file_of_its_own() -> None:
    project = Project(designs=(build(Blueprint(2, 2, vms=300)),))
    found = runbook_section(
        Evidence(project, (), type("Chosen", (), {"design": project.designs[0]})(), None, ENGLISH, RULER)
    )

    assert "separate file" in ENGLISH.render(found.blocks[0].text)


def test_what_is_copied_from_the_page_is_the_command() -> None:
    """Also where it takes several lines, and with a name that no line can hold."""
    names = ", ".join(f"'VM with a longer name {number}'" for number in range(9))
    long = "Get-ClusterGroup -Name '" + "n" * 118 + "' -Cluster 'HVCLUSTER'"
    commands = Section("Commands", (Commands(f"Get-ClusterGroup -Name {names}"), Commands(long)))
    document = bare_document(commands)

    with pypdfium2.PdfDocument(io.BytesIO(pdf(document, ENGLISH, RULER))) as pages:
        page = pages[len(pages) - 1]
        letters = page.get_textpage()
        text = letters.get_text_range().replace("\r\n", "\n")
        rightmost = max(letters.get_charbox(at)[2] for at in range(letters.count_chars()))

    copied = re.sub(r"(?: `|(?<=[,|]))\s*\n\s*", " ", text)
    assert f"Get-ClusterGroup -Name {names}" in copied
    assert long in re.sub(r"\(('n+)' \+\s+'(n+')\)", r"\1\2", copied)  # PowerShell adds the two strings
    assert rightmost <= PORTRAIT.width - PORTRAIT.side + 1


def notes_of(section: Section) -> list[str]:
    return [ENGLISH.render(block.text) for block in walk((section,)) if isinstance(block, Paragraph)]


@pytest.mark.slow
def test_a_resync_whose_writes_nobody_entered_is_marked_as_assumed(evidence: Evidence) -> None:
    design = evidence.chosen.design
    measured = design.evolve(luns=tuple(lun.evolve(write_mib_s=1.0) for lun in design.luns))
    known = evidence_of(measured)

    assumed = [note for note in notes_of(runbook_section(evidence)) if "†" in note]
    assert any(note.startswith("† The write throughput of the LUNs is to be confirmed") for note in assumed)
    assert any(note.startswith("Storage administrator; expected time") for note in assumed)
    assert not [note for note in notes_of(runbook_section(known)) if "†" in note]


@pytest.mark.slow
def test_a_step_without_its_data_names_its_own_number_in_the_script() -> None:
    """The standby's Build is printed without the steps that it shares, and keeps the script's numbers."""
    design = replicated(2, 2, vms=60)
    section = runbook_section(evidence_of(design))
    steps_in_script = {procedure.word: procedure.steps for procedure in assemble_runbook(design).procedures}

    incomplete = 0
    for step in (block for block in walk((section,)) if isinstance(block, Section) and block.whole):
        is_incomplete = any(isinstance(block, Commands) and "[...]" in block.text for block in step.blocks)
        reference = re.search(r"Not complete: .* runbook.ps1 -Procedure (\w+) -From (\d+)", " ".join(notes_of(step)))
        assert is_incomplete == bool(reference)
        if reference:
            incomplete += 1
            title = ENGLISH.render(steps_in_script[reference[1]][int(reference[2]) - 1].title)
            assert ENGLISH.render(step.title).endswith(f".{reference[2]}: {title}")
    assert incomplete
    assert any(note.startswith("Long lists of data are not printed") for note in notes_of(section))
