"""The high-level design says what its figures cover, and agrees with its own tables."""

import pytest

from designer.analysis.caveats import caveats
from designer.assessment.assess import Assessment
from designer.assessment.fit import fit_of
from designer.report.sections.hld.architecture import architecture_section
from designer.report.sections.hld.assumptions import assumptions_section
from tests.support.designs import with_settings
from tests.support.evidence import evidence_of
from tests.support.plain_texts import plain
from tests.support.shipped import article_with_open_error, sample_project
from tests.support.unstretched import ten_terabytes
from tests.unit.report.sections.hld.test_design_chapters import rows

pytestmark = pytest.mark.every_case


def at_a_glance(design):
    section = architecture_section(evidence_of(design).chosen)
    return {title: cells[-1] for title, cells in rows(section, "Part").items()}


def test_the_overview_lists_every_changed_default():
    changed = at_a_glance(sample_project("three-variants").main_design())["Changed defaults"]

    for name in ("ResiliencyDefaultPeriod", "PreferredSite", "NodeWeight", "AutoBalancerMode"):
        assert name in changed


def test_the_overview_names_the_product_that_is_ordered():
    assert at_a_glance(sample_project("article").main_design())["Storage"].endswith("MirrorView/CE")


def test_a_variant_with_an_error_is_not_said_to_meet_every_target():
    verdict, *_ = fit_of(Assessment(article_with_open_error().main_design())).lines

    assert "every target" not in plain(verdict)
    assert "error" in plain(verdict)


def test_the_times_of_restores_are_said_to_include_growth():
    design = sample_project("three-variants").main_design()

    limits = assumptions_section(Assessment(design)).blocks[-1]

    assert any("restore times include 20 % growth" in plain(text) for text in limits.items)


@pytest.mark.parametrize(("readdress_ms", "ends_at_boot"), [(0, True), (300_000, False)])
def test_times_end_at_the_boot_only_if_no_change_of_address_follows(readdress_ms, ends_at_boot):
    design = with_settings(ten_terabytes(), "replica", readdress_ms=readdress_ms)

    assert ("application-start" in {caveat.id for caveat in caveats(design)}) is ends_at_boot
