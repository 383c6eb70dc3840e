"""A comparison in words: outcomes, merged failures and the key rows."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.fit import fit_of
from designer.assessment.outcome_words import Judgement, impact_of
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import table_without_evacuation
from designer.base.texts import capitalised
from designer.comparison.compare import compare
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.requirements import requirements_of
from designer.comparison.summary.caveats import design_caveats
from designer.comparison.summary.failure_groups import failure_groups
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.comparison.summary.key_rows import detail_rows, key_rows
from designer.comparison.summary.quotes import TONES
from designer.editing.requirements.table import EVACUATION
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.resilience.evaluation.matrix import matrix, row
from tests.support.designs import changed, changed_all, with_settings
from tests.support.networked import sample_on_one_lan
from tests.support.shipped import compared, sample_project


def answers(sample: str, topic: OverviewTopic) -> list[str]:
    found = next(key for key in key_rows(compared(sample)) if key.topic is topic)
    return [str(answer.text).replace("\u00a0", " ") for answer in found.answers]


@pytest.mark.parametrize(
    ("nodes", "event", "words"),
    [
        ((2, 1), "node:s1", "No impact"),
        ((2, 1), "node:p1", "VMs restart on site"),
        ((2, 1), "array:array-p", "Automatic failover (replication stops)"),
        ((2, 1), "site:site-p", "Manual failover (quorum lost; replication stops)"),
        ((1, 1), "node:s1", "Manual restart (quorum lost)"),
        ((1, 1), "node:p1+node:s1", "Outage"),
    ],
)
def test_outcomes_are_described_in_words(nodes, event, words):
    design = build(Blueprint(*nodes))

    assert str(impact_of(design, row(design, event).verdict).text) == words


@pytest.mark.slow
def test_a_restart_in_the_other_rack_of_a_pool_is_a_failover():
    design = compared("s2d-campus").columns[0].design
    impact = impact_of(design, row(design, f"site:{design.sites[0].id}").verdict)

    assert str(impact.text) == "Automatic failover (redundancy reduced)"


@pytest.mark.every_case
def test_equal_failures_are_one_row_and_the_likely_ones_come_first():
    columns = [(column.design, column.rows) for column in compared("article").columns]
    groups = failure_groups(columns)
    titles = [str(group.title) for group in groups]

    assert titles[:4] == ["any primary server", "any secondary server", "Primary site", "Secondary site"]
    assert len(groups[titles.index("one server at each site")].events) == 2 * 2
    assert sorted(event for group in groups for event in group.events) == sorted(
        {found.event for _, rows in columns for found in rows}
    )


def test_failures_with_different_effects_stay_apart():
    """Without the vote of P2, losing P1 leaves one vote of two; losing P2 leaves both."""
    design = changed(build(Blueprint(2, 1)), "nodes", "p2", votes=0)

    assert [str(group.title) for group in failure_groups([(design, matrix(design))])][:2] == ["server P1", "server P2"]


@pytest.mark.slow
def test_a_race_shows_its_worse_ending():
    project = sample_on_one_lan("storage-replica")
    designs = (changed_all(design, "replication_links", carried_by="link-lan") for design in project.designs)
    rows = key_rows(compare(project.evolve(designs=tuple(designs))))
    (link,) = next(key for key in rows if key.topic is OverviewTopic.LINK).answers

    assert link.tone is Judgement.BAD
    assert "wins the witness" in str(link.note)
    assert str(link.reason).endswith("this is the worse ending.")


@pytest.mark.every_case
def test_the_overview_tells_the_story_of_the_article():
    """1+1 fails over to the other site, 2+2 costs a fourth server, and 2+1 relies on Dynamic Memory."""
    rows = {key.topic: key for key in key_rows(compared("article"))}
    designs = [variant.design for variant in compared("article").assessments]

    assert [cell.tone for cell in rows[OverviewTopic.TARGETS].answers] == [
        Judgement.BAD,
        Judgement.GOOD,
        Judgement.GOOD,
    ]
    assert ["other site" in text for text in answers("article", OverviewTopic.NODE)] == [True, False, False]
    assert answers("article", OverviewTopic.HARDWARE) == ["2 servers", "4 servers", "3 servers"]
    assert ["Dynamic Memory" in str(cell.note) for cell in rows[OverviewTopic.HEADROOM].answers] == [False, False, True]
    assert OverviewTopic.WARNINGS not in rows
    assert sum("MirrorView/CE" in str(caveat) for caveat in design_caveats(designs)) == 1


@pytest.mark.every_case
def test_rows_in_which_the_variants_are_alike_come_last():
    rows = key_rows(compared("article"))

    assert [row.topic for row in rows if row.shared] == [OverviewTopic.SITE, OverviewTopic.SITE_SWITCH]
    assert [row.shared is not None for row in rows] == [False] * 8 + [True] * 2


@pytest.mark.every_case
def test_a_shared_row_has_the_longest_of_times_that_hardly_differ():
    (site,) = (row for row in key_rows(compared("three-variants")) if row.topic is OverviewTopic.SITE)
    times_s = [answer.shown_by.downtime_s for answer in site.answers]

    assert min(times_s) < max(times_s) == site.shared.shown_by.downtime_s
    assert str(site.shared.note).endswith("2+2")


@pytest.mark.every_case
def test_the_details_have_what_the_overview_leaves_out():
    comparison = compared("three-variants")
    shown, others = (
        {row.topic for row in rows} for rows in (key_rows(comparison), detail_rows(comparison.assessments))
    )

    assert {OverviewTopic.ENCRYPTION, RowId.VOTES} <= shown  # it has a backup, and the advice rests on a removed vote
    assert {OverviewTopic.DOWNTIME, RowId.BANDWIDTH, RowId.CPU} <= others
    assert shown.isdisjoint(others)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["article", "stretch-or-replicate"])
def test_the_overview_quotes_the_rows_and_hides_no_open_point(name):
    comparison = compared(name)
    for place, variant in enumerate(comparison.assessments):
        cells = [key.answers[place] for key in key_rows(comparison)]
        table = requirements_of(variant)
        quoted = [table.overall(row.id) for row in table.rows if row.is_open_point or row.id in {"server", "site"}]

        assert {(capitalised(row.result), TONES[row.status]) for row in quoted} <= {
            (cell.text, cell.tone) for cell in cells
        }


@pytest.mark.every_case
def test_costs_are_given_against_the_chosen_variant():
    """1+1, 2+2 and 2+1, of which 2+1 ranks first."""

    def last_words(chosen_id):
        (cost,) = (key for key in key_rows(compared("article"), chosen_id) if key.topic is OverviewTopic.COST)
        return [str(cell.text).split()[-1] for cell in cost.answers]

    assert last_words(None) == ["less", "more", "%"]
    assert last_words("one-plus-one") == ["%", "more", "more"]


@pytest.mark.slow
def test_no_figure_is_given_for_a_mirror_that_the_link_cannot_carry():
    design = sample_project("storage-replica").designs[0]
    design = with_settings(design, "requirements", max_link_mbit=10)
    comparison = compare(Project(designs=(design,)))
    cells = {key.topic: key.answers[0] for key in (*key_rows(comparison), *detail_rows(comparison.assessments))}
    _, site, _, array, *_ = if_this_fails(design)

    for cell in (cells[OverviewTopic.TARGETS], cells[OverviewTopic.SITE], site, array):
        assert (str(cell.text).lower(), cell.tone) == ("cannot work", Judgement.BAD)
    assert comparison.criterion("rto-site-s").cells[0].value is None
    assert not any(character.isdigit() for character in str(cells[OverviewTopic.DOWNTIME].text))


@pytest.mark.slow
def test_a_variant_that_empties_a_site_too_slowly_is_not_said_to_meet_every_target():
    design = EVACUATION.write(
        changed_all(sample_project("storage-replica").designs[0], "network_links", rate_mbit=10_000), {"": 60}
    )
    comparison = compare(Project(designs=(design,)))

    assert comparison.assessments[0].meets_targets
    assert "except the time for emptying a site" in str(comparison.recommendation.deciding)
    assert fit_of(Assessment(design)).meets_targets is False


def test_variants_with_different_targets_are_pointed_out():
    strict = with_settings(build(Blueprint(2, 2)), "targets", recovery_s=60)

    named, rule = map(str, design_caveats([build(Blueprint(2, 1)), strict]))

    assert "RTO" in named
    assert "the ranking uses the strictest" in rule


@pytest.mark.parametrize(
    ("vms", "mib", "said"),
    [
        (3, 4096, []),
        (43, 4096, ["3 VMs in “2+1”; 43 VMs in “2+2”."]),
        (3, 8192, ["4 GiB in “2+1”; 8 GiB in “2+2”."]),
    ],
)
def test_variants_with_different_vms_are_pointed_out(vms, mib, said):
    designs = [build(Blueprint(2, 1, vms=3, vm_memory_mib=4096)), build(Blueprint(2, 2, vms=vms, vm_memory_mib=mib))]

    notes = [str(note).replace("\u00a0", " ") for note in design_caveats(designs)]

    assert len(notes) == len(said)
    assert all(values in notes[0] for values in said)


def test_design_and_compare_describe_the_same_failure_of_a_link():
    """A host of the article has one path to its array, so that link is the one whose failure restarts VMs."""
    design = sample_project("article").design("two-plus-one")

    _, _, card, *_ = if_this_fails(design)

    row = table_without_evacuation(Assessment(design)).overall(RowId.COMPONENT)
    assert card.event == row.figures.event == "link:san-p1"
