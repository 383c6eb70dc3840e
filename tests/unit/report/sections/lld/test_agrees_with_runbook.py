"""The chapters of the low-level design and the steps of its runbook do not contradict each other."""

import re

import pytest

from designer.assessment.sizing_table import line_sizes
from designer.base.texts import ENGLISH
from designer.report.content import Section, numbered, texts_in, walk
from designer.report.sections.failures import recovery_section
from designer.report.sections.findings import findings_section
from designer.report.sections.hld.networks import networks_section
from designer.report.sections.runbook import runbook_section
from designer.runbook.writers.markdown import markdown
from tests.support.designs import changed_all
from tests.support.evidence import evidence_of
from tests.support.plain_texts import plain
from tests.support.runbook_designs import on_s2d
from tests.support.shipped import sample_project
from tests.unit.report.sections.lld.test_chapters import cluster, rows


@pytest.fixture(scope="module")
def stretched():
    return evidence_of(cluster("activecluster"))


@pytest.fixture(scope="module")
def one_site():
    return evidence_of(on_s2d(3, 0))


@pytest.mark.every_case
def test_an_outage_at_one_site_names_the_procedure_that_ends_it(one_site):
    table = recovery_section(one_site.chosen).blocks[-1]
    procedures = {row[-1] for row in rows(str(table.caption), table) if row[1] == "Outage"}

    assert procedures == {"Recover storage and VMs manually"}


@pytest.mark.every_case
@pytest.mark.parametrize("generation", [1, 2])
def test_the_finding_says_whether_the_runbook_encrypts_migrations(stretched, generation):
    variant = evidence_of(changed_all(stretched.chosen.design, "vms", generation=generation)).chosen
    text = " ".join(map(plain, texts_in((findings_section(variant, ""),))))

    assert "NE02" in text
    assert ("The runbook enables it" in text) is (generation == 2)


@pytest.mark.every_case
def test_the_overview_counts_the_steps_as_they_are_numbered(stretched):
    chapter = runbook_section(stretched)
    sections = {plain(block.title): block.blocks for block in chapter.blocks if isinstance(block, Section)}

    for title, _, count, _ in rows("Procedures", chapter):
        assert f".{count}: " in plain(sections[title][-1].title)


@pytest.mark.every_case
def test_a_step_has_the_same_number_as_in_the_checklist(stretched):
    checklist = dict(re.findall(r"^### (\S+) (.+)", markdown(stretched.chosen.runbook(""), ENGLISH), re.MULTILINE))
    blocks = walk(numbered((runbook_section(stretched),)))
    steps = [block for block in blocks if isinstance(block, Section) and block.whole]
    headings = "\n".join(plain(step.title) for step in steps)
    printed = dict(re.findall(r"^Step (\S+): (.+)", headings, re.MULTILINE))

    assert re.search(r"Steps 2\.\d+–2\.\d+: Move the VMs one at a time\nStep 2", headings)
    assert printed.items() <= checklist.items()
    assert len(printed) == len(re.findall(r"^Step ", headings, re.MULTILINE))  # no number is printed twice
    assert not any(step.number for step in steps)


@pytest.mark.every_case
def test_the_bandwidth_is_rounded_as_in_the_sizing_table():
    design = sample_project("active-active").designs[0]
    needed = next(size.value for size in line_sizes(design) if str(size.title).startswith("Bandwidth needed"))

    assert f"Storage traffic needs {plain(needed)}." in " ".join(map(plain, texts_in((networks_section(design),))))


@pytest.mark.slow
def test_a_standby_with_another_mirror_has_its_own_step_for_the_volumes():
    design = on_s2d(2, 2)
    primary, standby = design.pools
    chapter = runbook_section(evidence_of(design.evolve(pools=(primary.evolve(copies=4), standby))))

    titles = [plain(block.title) for block in walk((chapter,)) if isinstance(block, Section)]

    assert re.findall(r"volumes? with (\d) copies", " ".join(titles)) == ["4", "2"]
