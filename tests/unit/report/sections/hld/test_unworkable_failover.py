"""No optional chapter gives figures for a failover that the table of requirements says cannot work."""

import pytest

from designer.assessment.assess import assess
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Scenario
from designer.report.content import Table, walk
from designer.report.sections.availability import availability_section
from designer.report.ticked_scenarios import ticked_scenarios
from tests.support.designs import with_settings
from tests.support.evidence import evidence_of
from tests.unit.report.sections.hld.test_outages import mirrored, with_slow_links

pytestmark = pytest.mark.slow


def unworkable():
    return with_settings(with_slow_links(mirrored()), "requirements", max_link_mbit=1)


@pytest.mark.parametrize(("make_design", "is_printed"), [(mirrored, True), (unworkable, False)])
def test_a_lost_site_is_played_only_if_the_failover_can_work(make_design, is_printed):
    design = make_design()
    loss = Action(kind=ActionKind.FAIL, target="site:site-p")
    project = Project(designs=(design,), scenarios=(Scenario(id="a", name="A", sequence=(loss,), is_in_document=True),))
    scenarios = ticked_scenarios(project, design, [assess(design, project)])

    assert bool(scenarios.simulated) is is_printed
    assert bool(scenarios.warnings) is not is_printed


def test_the_chapter_on_availability_has_no_figures():
    section = availability_section(evidence_of(unworkable()), with_figures=True)

    assert not any(isinstance(block, Table) for block in walk((section,)))
