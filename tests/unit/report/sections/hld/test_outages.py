"""The chapters on failures, backup and assumptions give the figures of the table of requirements, and no others."""

import pytest

from designer.assessment.further_risks import worst_further_risks
from designer.assessment.requirement_table.row import RowId
from designer.base.texts import ENGLISH, capitalised, msg
from designer.report.content import Bullets, Cell
from designer.report.sections.hld.assumptions import assumptions_section
from designer.report.sections.hld.outages import outages_chapter
from tests.support.designs import changed_all, with_settings
from tests.support.evidence import evidence_of
from tests.support.shipped import gathered
from tests.support.storage_designs import on_storage
from tests.support.unstretched import replicated
from tests.unit.report.sections.hld.test_backup import two_clusters
from tests.unit.report.sections.test_failures_by_tier import plain, rows_by_failure


def mirrored(product="storage-replica"):
    return on_storage(product, 1, 1)


def with_slow_links(design):
    design = changed_all(design, "vms", disk_gib=4000)
    design = changed_all(design, "replication_links", rate_mbit=1)
    return changed_all(design, "network_links", rate_mbit=1)


@pytest.mark.slow
def test_a_site_and_its_storage_share_the_lines_of_their_rows():
    evidence = two_clusters()
    lines = rows_by_failure(outages_chapter(evidence))
    rows = evidence.requirements.of(RowId.SITE)

    assert not {"a site", "an array"} & lines.keys()
    for row, (tier, _, downtime, loss) in zip(rows, lines["a site or its storage"], strict=True):
        assert (tier, loss) == (row.tier, plain(row.figures.data_loss))
        assert downtime.startswith(plain(row.figures.downtime))


@pytest.mark.slow
def test_no_time_rests_on_a_mirror_that_its_link_cannot_carry():
    design = with_settings(with_slow_links(mirrored()), "requirements", max_link_mbit=1)
    lines = rows_by_failure(outages_chapter(evidence_of(design)))
    with_site = [line for name, of_failure in lines.items() if "a site" in name for line in of_failure]

    assert len(with_site) > 2
    assert {tuple(line[1:]) for line in with_site} == {("cannot work", "cannot work")}


@pytest.mark.slow
def test_replicas_that_lack_bandwidth_have_no_figure_for_their_data_loss():
    lines = rows_by_failure(outages_chapter(evidence_of(with_slow_links(replicated(2, 2, vms=2)))))
    losses = {line[-1] for of_failure in lines.values() for line in of_failure}

    assert "longer at peak times" in losses
    assert not any(character.isdigit() for loss in losses for character in loss)


def test_the_assumptions_name_at_most_three_limits():
    design = mirrored()
    design = design.evolve(networks=tuple(network.evolve(stretched=False) for network in design.networks))
    design = with_settings(design, "requirements", workload_growth_percent=20)
    section = assumptions_section(evidence_of(design).chosen.assessment)

    assert [len(block.items) for block in section.blocks if isinstance(block, Bullets)] == [3]


def test_a_name_never_gets_a_capital():
    takeover = msg("{vm} takes over at once", vm="sql02")

    assert ENGLISH.render(capitalised(takeover)).startswith("sql02")
    assert ENGLISH.render(Cell(msg("{items}", items=("gold", "silver")), capital=True).printed_text).startswith("gold")
    assert ENGLISH.render(Cell(msg("all VMs"), capital=True).printed_text) == "All VMs"


@pytest.mark.slow
@pytest.mark.parametrize(("product", "runs_on"), [("active-active", True), ("storage-replica", False)])
def test_the_line_of_a_site_says_if_the_vms_survive_an_array(product, runs_on):
    ((explanation, *_),) = rows_by_failure(outages_chapter(evidence_of(mirrored(product))))["a site or its storage"]

    assert ("only an array" in explanation) is runs_on


@pytest.mark.slow
def test_every_risk_that_compare_names_has_a_line():
    evidence = gathered("three-variants")
    risks = worst_further_risks(evidence.chosen.assessment)

    assert len(risks) == 3
    assert {plain(risk.name) for risk in risks} <= rows_by_failure(outages_chapter(evidence)).keys()
