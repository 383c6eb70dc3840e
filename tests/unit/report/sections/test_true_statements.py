"""The document says only what holds for its design, and marks what is assumed."""

import pytest

from designer.analysis.figures.replication_link import estimated_rate_text
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.defaults.names import at_site_text, mediator_text
from designer.report.content import Table, walk
from designer.report.sections.assumptions import assumptions_section
from designer.report.sections.availability import availability_section
from designer.report.sections.capacity import capacity_section
from designer.report.sections.requirements import requirements_table
from tests.support.documents import gather, summary_section
from tests.support.plain_texts import plain, text_of
from tests.support.shipped import article_with_open_error, gathered, sample_project, with_node_majority


@pytest.mark.slow
def test_the_summary_names_no_rule_and_has_each_unmet_target_as_an_open_point():
    text = text_of(summary_section(gather(article_with_open_error(), ENGLISH, BundledRuler())))

    assert "SRDF/CE does not support these arrays" in text
    assert "ST01" not in text
    survivor = sample_project("small-survivor")
    survivor = survivor.evolve(designs=tuple(map(with_node_majority, survivor.designs)))
    missed = text_of(summary_section(gather(survivor, ENGLISH, BundledRuler())))
    assert "A site is lost" in missed.partition("Open points")[2]
    assert "Memory after a site is lost" in missed.partition("Open points")[2]


@pytest.mark.slow
def test_an_assumed_limit_is_marked_and_neither_met_nor_missed():
    pure = gathered("active-active")
    (row,) = (row for row in requirements_table(pure).rows if "Latency" in plain(row[0]))

    assert plain(row[1]).endswith("(assumed)")
    assert not row[-1].text
    assert pure.chosen.assessment.target("latency-limit").is_met is None


@pytest.mark.slow
def test_a_campus_has_no_figures_of_sites():
    campus = gathered("s2d-campus")
    tables = [block for block in walk((availability_section(campus, with_figures=False),)) if isinstance(block, Table)]
    racks = [row for row in tables[-1].rows if "outage of Rack" in plain(row[0])]

    assert [plain(row[3]) for row in racks] == ["estimate", "estimate"]
    assert "storage failover" not in [plain(row[0]) for row in tables[0].rows]
    assert "across subnets" not in text_of(assumptions_section(campus.chosen))


@pytest.mark.slow
def test_static_memory_has_no_buffer():
    assert "Dynamic Memory" not in text_of(capacity_section(gathered("active-active").chosen))


@pytest.mark.parametrize(("mbit", "text"), [(3926, "4 Gbit/s"), (2014, "2.1 Gbit/s"), (41.2, "42 Mbit/s")])
def test_an_estimated_rate_is_rounded_up_to_two_digits(mbit: float, text: str):
    assert plain(estimated_rate_text(mbit)) == text


def test_default_names_read_as_words_inside_a_sentence():
    assert [plain(at_site_text(name)) for name in ("Third site", "Brno")] == ["at the third site", "at Brno"]
    assert [plain(mediator_text(name)) for name in ("Mediator", "Pure1")] == ["the mediator", "Pure1"]
