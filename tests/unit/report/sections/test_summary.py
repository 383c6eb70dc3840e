"""The summary has a fixed content, is labelled with its variant, and hides nothing."""

from functools import cache

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.era import Era
from designer.model.policy import EnablerProduct
from designer.model.prices import Price
from designer.model.project import Project
from designer.model.project_data.authoring import Outline, Paper, Template
from designer.model.project_data.register import DocumentDetails
from designer.model.requirements import Tier
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.chapter import Chapter
from designer.report.content import Section, Table, Tone
from designer.report.document import report
from designer.report.profile import Profile
from designer.report.sections.hld.options import options_chapter
from designer.report.sections.hld.outages import outages_chapter
from designer.report.sections.story.need import need_text
from tests.support.designs import with_settings
from tests.support.documents import assemble, gather, registers_beside, summary_section
from tests.support.evidence import evidence_of
from tests.support.plain_texts import pdf_pages, plain, text_of
from tests.support.prices import prices_for
from tests.support.restores import with_policy
from tests.support.shipped import article_with_open_error, gathered, sample_project
from tests.support.storage_findings import on
from tests.support.tiers import ERP, STANDARD, TEST, tiered
from tests.support.unstretched import replicated

SMALL = build(Blueprint(2, 1, vms=2))
of = cache(evidence_of)


def tables(section):
    found = (block for block in section.blocks if isinstance(block, Table))
    return [[list(map(plain, row)) for row in table.rows if isinstance(row, tuple)] for table in found]


def open_points(evidence):
    """Return the status mark, subject, result and action of each line."""
    table = next((block for block in summary_section(evidence).blocks if block.name == "summary/open-points"), None)
    if table is None:
        return []
    rows = table.rows if isinstance(table, Table) else [[value for _, value in table.items]]
    return [(row[0].tone, *map(plain, row)) for row in rows]


@pytest.mark.every_case
def test_the_article_has_its_reason_then_its_downtime_and_then_its_open_point():
    """docs/model/timings.md by hand: the primary site needs two decisions of 30 min, and two minutes to restart."""
    evidence = gather(article_with_open_error(), ENGLISH, BundledRuler())
    text = text_of(summary_section(evidence))
    ((tone, _, result, action),) = open_points(evidence)

    assert text.index("(variant 2+1)") < text.index("cheapest") < text.index("62 min") < text.index("Open points")
    assert (tone, "SRDF/CE" in result, "MirrorView/CE" in action) == (Tone.BAD, True, True)
    assert "the primary site is lost while replication is down" in text.lower()


@pytest.mark.slow
def test_the_failure_table_has_every_loss_of_data_and_the_summary_says_that_it_has_not():
    evidence = gathered("storage-replica")
    assessment = evidence.chosen.assessment
    lossy = [failure.name for failure in assessment.failure_classes if failure.worst.rpo_s]

    assert [row[0] for table in tables(outages_chapter(evidence)) for row in table if row[3] != "none"] == list(
        map(str, lossy)
    )
    assert len(lossy) > 1
    assert "other failures can keep VMs down or lose data" in text_of(summary_section(evidence))


@pytest.mark.slow
def test_the_documents_say_that_a_server_stops_a_2_plus_1_while_its_witness_is_down():
    """P1 and S1 vote. Without the witness, one of them holds the only vote."""
    evidence = gathered("three-variants")
    (row,) = (
        row
        for table in tables(outages_chapter(evidence))
        for row in table
        if "then a server" in row[0] and "third" in row[0]
    )

    assert row[2].endswith("manual recovery")
    assert "While the witness is down, one failed server can stop the cluster." in text_of(summary_section(evidence))


@pytest.mark.every_case
def test_a_miss_is_an_open_point_that_the_client_is_not_asked_to_accept():
    evidence = of(build(Blueprint(1, 1)))
    tones = [line[0] for line in open_points(evidence)]
    decision = plain(summary_section(evidence).blocks[-1].text)

    assert tones == sorted(tones, key=lambda tone: tone is not Tone.BAD)
    assert Tone.BAD in tones
    assert "open points" in decision
    assert "Accept" not in decision


@pytest.mark.every_case
def test_a_sound_design_with_stated_targets_has_no_open_points():
    assert "open point" not in text_of(summary_section(gathered("three-variants"))).lower()


@pytest.mark.slow
@pytest.mark.parametrize(("era", "year"), [(Era.W2008R2SP1, 2020), (Era.W2012R2, 2023), (Era.W2022, None)])
def test_a_windows_version_without_support_is_named(era, year):
    summary = text_of(summary_section(of(build(Blueprint(2, 1, vms=2, era=era)))))

    assert ("Support for" in summary) is bool(year)


@pytest.mark.slow
@pytest.mark.every_case
@pytest.mark.parametrize(
    ("starred", "own", "expected"), [(0, "", "cheapest"), (0, "Ours.", "Ours."), (1, "Ours.", "Ours."), (1, "", "")]
)
def test_the_reason_is_the_architects_or_else_the_low_cost_if_that_is_true(starred, own, expected):
    designs = [build(Blueprint(nodes, nodes, vms=2, witness=WitnessPlace.THIRD)) for nodes in (2, 4)]

    summary = summary_section(of(*designs, recommended=designs[starred].id, recommendation_reason=own))
    reason = "".join(plain(block.text) for block in summary.blocks if block.name == "summary/reasons")

    assert expected in reason if expected else not reason
    assert designs[1 - starred].label not in text_of(summary)


@pytest.mark.slow
def test_the_only_design_that_meets_every_target_is_not_called_the_least_costly():
    """With one server at each site, the VMs of a failed server cannot restart on site."""
    project = sample_project("three-variants")
    designs = project.design("one-plus-one"), project.design("two-plus-two")

    summary = text_of(summary_section(of(*designs, recommended="two-plus-two")))

    assert "the only one that meets every target" in summary


@pytest.mark.every_case
def test_a_document_of_2010_knows_no_end_of_support():
    assert "Support for" not in text_of(summary_section(gathered("article")))


@pytest.mark.slow
def test_harm_that_depends_on_a_race_says_so():
    evidence = gathered("active-active")
    rows = {row[0]: row[1] for table in tables(outages_chapter(evidence)) for row in table}

    assert rows["all links between the sites"].endswith("which site claims the witness's vote first.")
    assert "race" not in rows["both arrays"]


@pytest.mark.every_case
def test_one_storage_path_is_distinguished_from_all_paths_of_a_server():
    chapter = outages_chapter(of(SMALL))
    rows = {row[0]: row[1] for table in tables(chapter) for row in table}

    assert rows["a path to the storage"] == "The VMs keep running."
    assert "restart" in rows["a server's whole storage connection"]


@pytest.mark.slow
def test_an_open_error_is_in_the_summary():
    equal_votes, wrong = of(build(Blueprint(2, 2))), of(with_settings(SMALL, "enabler", product=EnablerProduct.SRDF_CE))

    assert (Tone.BAD, "1 design error") in [line[:2] for line in open_points(equal_votes)]
    assert "SRDF/CE does not support these arrays" in text_of(summary_section(wrong))


@pytest.mark.slow
@pytest.mark.parametrize(("percent", "status"), [(99.0, "met"), (100.0, "missed")])
def test_availability_is_judged_against_its_target(percent, status):
    evidence = of(with_settings(SMALL, "targets", availability_percent=percent))
    targets, *_ = tables(registers_beside(evidence, Chapter.SUMMARY, Chapter.TESTS))

    assert [row[-1] for row in targets if row[0] == "Availability"] == [status]
    assert ("Availability" in [line[1] for line in open_points(evidence)]) == (percent == 100)


@pytest.mark.slow
def test_optional_chapters_are_added_on_request_and_a_stored_choice_is_kept():
    def printed(evidence, **options):
        return {
            block.chapter
            for block in assemble(evidence, Profile.HLD, "", **options).blocks
            if isinstance(block, Section)
        }

    stored = Outline(profile="hld", order=("summary", "quorum", "glossary", "findings"), omitted=("findings",))

    assert not {Chapter.QUORUM, Chapter.GLOSSARY, Chapter.TESTS} & printed(of(SMALL))
    assert {Chapter.QUORUM, Chapter.GROUPS} <= printed(of(SMALL), also=(Chapter.QUORUM, Chapter.GROUPS))
    kept = printed(of(SMALL, document=DocumentDetails(outlines=(stored,))))
    assert [chapter in kept for chapter in (Chapter.QUORUM, Chapter.GLOSSARY, Chapter.FINDINGS)] == [True, True, False]


@pytest.mark.slow
@pytest.mark.parametrize("paper", Paper)
@pytest.mark.parametrize("words", [600, 60])
def test_the_architects_texts_are_printed_whole_and_once(paper, words):
    long = "word " * words
    details = DocumentDetails(
        summary=f"{long}need-end",
        decision_asked="term\n" * words + "ask-end",
        template=Template(paper=paper),
    )

    pages = pdf_pages(report(Project(designs=(SMALL,), document=details), translator=ENGLISH))

    printed = " ".join(pages).split()
    assert (printed.count("word"), printed.count("term")) == (words, words)
    assert all(any(end in page for page in pages) for end in ("need-end", "ask-end"))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["article", "active-active", "storage-replica"])
def test_the_hld_of_a_sample_has_its_summary_on_page_3(name):
    pages = pdf_pages(report(sample_project(name), profile=Profile.HLD, translator=ENGLISH))

    assert "Decision requested" in pages[2]


@pytest.mark.every_case
def test_a_part_of_the_total_never_stands_above_percentages():
    first, second = (build(Blueprint(nodes, nodes, vms=2, witness=WitnessPlace.THIRD)) for nodes in (2, 3))

    evidence = of(first, second, prices=prices_for(first, {"server": Price(once=10_000)}))

    costs = next(row for row in tables(options_chapter(evidence))[0] if row[0].startswith("Cost"))
    assert costs[1].startswith("100 %")
    assert "% more" in costs[2]
    assert "EUR" not in text_of(summary_section(evidence))


@pytest.mark.every_case
def test_tiers_without_targets_of_their_own_need_what_the_design_does():
    design = tiered(build(Blueprint(2, 2, vms=6)), (Tier(name="Gold"), slice(2)), (Tier(name="Silver"), slice(2, 6)))

    assert plain(need_text(design)) == plain(need_text(build(Blueprint(2, 2, vms=6))))


@pytest.mark.every_case
def test_the_architects_opening_gets_no_addition_about_the_backup_tier():
    design = with_policy(tiered(replicated(2, 1, vms=2), (STANDARD, slice(1)), (TEST, slice(1, 2))))
    opening = "The warehouse must keep shipping."

    summary = summary_section(of(design, document=DocumentDetails(summary=opening)))

    assert [plain(block.text) for block in summary.blocks if block.name == "summary/need"] == [opening]
    assert "The Test VMs" in next(plain(block.text) for block in summary.blocks if block.name == "summary/tiers")


@pytest.mark.every_case
def test_s2d_is_explained_where_a_label_has_it():
    summary = text_of(summary_section(of(on("s2d-stretch").evolve(label="2+2 S2D"))))

    assert "S2D is storage on the servers' own drives." in summary
    assert "S2D" not in text_of(summary_section(of(SMALL)))


@pytest.mark.every_case
def test_a_risk_counts_the_vms_of_every_tier_that_stay_off():
    design = tiered(replicated(2, 1, vms=4), (ERP, slice(1)), (STANDARD, slice(1, 4)))

    rows = [row for table in tables(summary_section(of(design))) for row in table]

    assert ["A site is lost, and then a server fails", "all 4 VMs stay off"] in [row[:2] for row in rows]
