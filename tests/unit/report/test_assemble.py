"""What the document says, read from the tree: the same figures as the engine, the matrix and the rules give."""

import itertools
from collections.abc import Iterator

import pytest

from designer.analysis.run import analyse
from designer.base.errors import ReportFailed, UnknownElement
from designer.base.texts import ENGLISH
from designer.base.units import US_PER_S, duration_text
from designer.comparison.summary.failure_groups import failure_groups
from designer.drawing.graphics.ruler import BundledRuler
from designer.engine.typical_migration import typical_migration
from designer.model.array import ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era
from designer.model.note import Waiver
from designer.model.policy import EnablerProduct
from designer.model.prices import NamedCost, Price
from designer.model.project import Project
from designer.model.project_data.authoring import ChapterText
from designer.model.project_data.register import DocumentDetails, DocumentStatus, RegisterEntry, RegisterKind
from designer.planning.blueprint import Blueprint, build
from designer.report.assemble import fingerprint
from designer.report.chapter import Chapter, chapters_of, optional_chapters
from designer.report.content import (
    Block,
    Callout,
    Cell,
    Document,
    Facts,
    Figure,
    FigureOrigin,
    Section,
    Storyboard,
    Table,
    walk,
)
from designer.report.evidence import Evidence
from designer.report.outline import arranged, omitted_chapters
from designer.report.profile import Profile
from designer.report.sections.migration import MOVEMENT_PHASES, migration_section, phases_of
from designer.resilience.evaluation.matrix import events_of, matrix
from tests.support.designs import changed_all, with_settings
from tests.support.documents import assemble, gather, texts_of
from tests.support.evidence import evidence_of
from tests.support.prices import prices_for
from tests.support.shipped import article_with_open_error, gathered

RULER = BundledRuler()


@pytest.fixture(scope="module")
def evidence() -> Evidence:
    return gathered("article")


@pytest.fixture(scope="module")
def high_level(evidence: Evidence) -> Document:
    return assemble(evidence, Profile.HLD, "")


@pytest.fixture(scope="module")
def with_criteria(evidence: Evidence) -> Document:
    return assemble(evidence, Profile.HLD, "", also=(Chapter.CRITERIA,))


def small(**changes: object) -> Evidence:
    return evidence_of(build(Blueprint(2, 1)), **changes)


def tables(document: Document) -> dict[str, Table]:
    return {shown(block.caption): block for block in blocks(document) if isinstance(block, Table)}


def blocks(document: Document) -> Iterator[Block]:
    return walk(document.blocks)


def shown(text: object) -> str:
    return ENGLISH.render(text.text if isinstance(text, Cell) else text)  # type: ignore[arg-type]  # a text otherwise


def rows(table: Table) -> list[list[str]]:
    return [[shown(cell) for cell in row] for row in table.rows if isinstance(row, tuple)]


def glossary(document: Document) -> set[str]:
    (section,) = (
        block for block in blocks(document) if isinstance(block, Section) and shown(block.title) == "Glossary"
    )
    return {shown(name) for block in section.blocks if isinstance(block, Facts) for name, _ in block.items}


def titles(document: Document) -> list[str]:
    return [shown(block.title) for block in blocks(document) if isinstance(block, Section)]


@pytest.mark.slow
def test_every_event_that_any_variant_can_have_is_compared(evidence: Evidence, with_criteria: Document) -> None:
    events = {event for studied in evidence.designs for event in events_of(studied.design)}

    table = tables(with_criteria)["Failure outcomes by variant"]

    groups = failure_groups([(studied.design, studied.failures) for studied in evidence.designs])
    assert sorted(event for group in groups for event in group.events) == sorted(events)
    assert [row[0] for row in rows(table)] == [shown(group.title) for group in groups]
    assert [shown(column.title) for column in table.columns] == ["Failure", "2+1", "1+1", "2+2"]


@pytest.mark.every_case
def test_the_failure_table_shows_the_trap_of_two_plus_one(evidence: Evidence) -> None:
    """One vote of three is no majority: nobody takes over when the primary site is lost (docs/model/failures.md)."""
    high_level = assemble(evidence, Profile.HLD, "", also=(Chapter.FAILURES,))
    found = {row[0]: row for row in rows(tables(high_level)["Failure modes of variant 2+1"])}

    _, outcome, outage, lost, why = found["Primary site"]

    assert outcome == "Manual failover (quorum lost; replication stops)"
    assert outage == "62\u00a0min"
    assert lost == "none"
    assert "No partition has quorum: 2 of the 3 votes are needed" in why


@pytest.mark.slow
def test_an_outage_counts_the_time_for_which_isolated_nodes_keep_their_vms() -> None:
    """A single node that is cut off from two keeps its VMs for four minutes (S7) before they start at the others."""
    design = build(Blueprint(1, 2, era=Era.W2016))
    cut = next(row.verdict for row in matrix(design) if row.event == "link:link-lan")
    document = assemble(evidence_of(design), Profile.HLD, "", also=(Chapter.FAILURES,))
    found = {row[0]: row for row in rows(tables(document)["Failure modes of variant 1+2"])}

    assert cut.held_us == 240 * US_PER_S
    assert found["LAN link"][2] == ENGLISH.render(duration_text(cut.rto_us or 0))


@pytest.mark.slow
def test_configured_votes_and_those_in_force_stand_side_by_side() -> None:
    """From 2012 R2 on an even number of votes leaves one out (S46): no two tables may seem to contradict each other."""
    evidence = evidence_of(build(Blueprint(2, 2, era=Era.W2012R2)))
    votes = tables(assemble(evidence, Profile.LLD, ""))["Votes"]

    assert [shown(column.title) for column in votes.columns][2:] == ["Configured votes", "Current votes"]
    assert [row[2:] for row in rows(votes)] == [["1", "1"], ["1", "1"], ["1", "1"], ["1", "0"]]


@pytest.mark.every_case
def test_the_comparison_shows_the_minutes_of_every_variant_as_bars(with_criteria: Document) -> None:
    figure = next(
        block for block in blocks(with_criteria) if isinstance(block, Figure) and "per year" in shown(block.alt)
    )

    assert [item.element_id for item in figure.scene.items if item.key.startswith("row:")] == [
        "two-plus-one",
        "one-plus-one",
        "two-plus-two",
    ]
    assert shown(figure.alt).count("per year") == 3


@pytest.mark.every_case
def test_the_options_sketch_every_variant_and_the_architecture_draws_the_chosen_one(high_level: Document) -> None:
    chapters = {block.chapter: block.blocks for block in high_level.blocks if isinstance(block, Section)}
    (table,) = (block for block in chapters["variants"] if isinstance(block, Table))
    (figure,) = (block for block in chapters["architecture"] if isinstance(block, Figure))

    assert len(table.pictures) == 3
    assert [shown(column.title) for column in table.columns[1:]] == ["2+1 (recommended)", "1+1", "2+2"]
    assert shown(figure.alt).startswith("Variant 2+1")


@pytest.mark.every_case
def test_the_storyboard_has_one_picture_a_phase_in_the_order_of_the_article(evidence: Evidence) -> None:
    story = next(block for block in walk((migration_section(evidence),)) if isinstance(block, Storyboard))

    assert [shown(frame.title) for frame in story.frames] == [
        "Pre-check",
        "Setup",
        "Memory copy",
        "Stop and copy",
        "Resources offline",
        "Storage switchover",
        "Resources online",
        "Resume",
        "Cleanup",
    ]
    assert len({frame.scene for frame in story.frames}) == len(story.frames)
    offline = " ".join(map(shown, story.frames[4].texts))
    assert offline.index("Virtual Machine") < offline.index("Physical Disk") < offline.index("Cluster Enabler")


def test_phases_follow_each_other_without_a_gap(evidence: Evidence) -> None:
    run = evidence.chosen.migration

    spans = phases_of(run)

    assert tuple(span.phase for span in spans) == MOVEMENT_PHASES
    assert spans[0].start_us == 0
    assert all(first.end_us == second.start_us for first, second in itertools.pairwise(spans))
    assert spans[-1].end_us == run.total_us


def test_assumed_durations_are_marked_and_the_computed_one_is_not(evidence: Evidence) -> None:
    (table,) = (block for block in migration_section(evidence).blocks if isinstance(block, Table))
    origins = {
        shown(row[1]): row[2].origin for row in table.rows if isinstance(row, tuple) and isinstance(row[2], Cell)
    }

    assert origins.pop("Memory copy") is FigureOrigin.COMPUTED
    assert set(origins.values()) == {FigureOrigin.ASSUMED}


@pytest.mark.every_case
def test_the_lun_map_names_both_copies_and_the_owner_in_front(evidence: Evidence) -> None:
    design = evidence.chosen.design
    table = tables(assemble(evidence, Profile.LLD, ""))["LUN map"]

    assert len(table.rows) == len(design.luns)
    first = dict(zip((shown(column.title) for column in table.columns), rows(table)[0], strict=True))
    assert first["R1 at"] == design.name_of(design.luns[0].r1.array)
    assert first["R2 at"] == design.name_of(design.luns[0].r2.array if design.luns[0].r2 else "")
    assert first["Preferred owners"].startswith(design.name_of(design.vms[0].node))


@pytest.mark.every_case
def test_every_open_finding_stands_in_the_document_with_remedy_and_source(evidence: Evidence) -> None:
    found = rows(tables(assemble(evidence, Profile.HLD, "", also=(Chapter.FINDINGS,)))["Open findings"])

    assert [row[0] for row in found] == [one.rule for one in analyse(evidence.chosen.design) if not one.waived]
    assert all(row[2] and row[3] and row[4] for row in found)


@pytest.mark.slow
def test_a_waived_finding_moves_to_the_accepted_ones() -> None:
    design = build(Blueprint(2, 1))
    finding = analyse(design)[0]
    rule, printed = finding.rule, str(finding.message)
    waived = design.evolve(waivers=(Waiver(rule=rule, reason="known", owner="A. Novák", expires="2012-12-31"),))

    document = assemble(evidence_of(waived), Profile.HLD, "", also=(Chapter.FINDINGS,))

    (facts,) = (block for block in blocks(document) if isinstance(block, Facts) and "Accepted" in shown(block.caption))
    first, _, *others = (shown(value.text) for _, value in facts.items)
    assert [first, *others] == [rule, printed, "known", "A. Novák", "31\u00a0December 2012"]
    assert rule not in {row[0] for row in rows(tables(document)["Open findings"])}


@pytest.mark.slow
def test_an_acceptance_that_has_run_out_is_shown_with_the_finding() -> None:
    design = build(Blueprint(2, 1))
    rule = analyse(design)[0].rule
    waived = design.evolve(waivers=(Waiver(rule=rule, reason="known", expires="2012-12-31"),))
    details = DocumentDetails(date="2013-01-15")

    document = assemble(evidence_of(waived, document=details), Profile.HLD, "", also=(Chapter.FINDINGS,))

    printed = [row[2] for row in rows(tables(document)["Open findings"]) if row[0] == rule]
    assert printed[0].endswith("It was accepted until 31\u00a0December 2012.")
    assert "Accepted findings" not in tables(document)


@pytest.mark.slow
@pytest.mark.parametrize(("date", "is_accepted"), [("", False), ("2012-06-01", True)])
def test_acceptances_stand_as_on_the_day_that_the_cover_names(date: str, *, is_accepted: bool) -> None:
    design = build(Blueprint(2, 1))
    waived = design.evolve(waivers=(Waiver(rule=analyse(design)[0].rule, reason="known", expires="2012-12-31"),))
    project = Project(designs=(waived,), document=DocumentDetails(date=date))

    found = tables(
        assemble(gather(project, ENGLISH, RULER, today="2013-01-01"), Profile.HLD, "", also=(Chapter.FINDINGS,))
    )

    assert ("Accepted findings" in found) is is_accepted
    assert not is_accepted or shown(found["Accepted findings"].note).startswith("Status as of 1\u00a0June 2012")


@pytest.mark.slow
def test_registers_show_only_the_columns_somebody_filled() -> None:
    entry = RegisterEntry(id="r-1", kind=RegisterKind.RISK, text="Dark fibre is cut", owner="NOC")

    document = assemble(small(registers=(entry, entry.evolve(id="r-2"))), Profile.HLD, "")

    heads = [
        [shown(column.title) for column in block.columns] for block in blocks(document) if isinstance(block, Table)
    ]
    assert [head for head in heads if "Owner" in head] == [["Risk", "Owner"]]


@pytest.mark.every_case
def test_the_profiles_say_different_things(evidence: Evidence, high_level: Document) -> None:
    low, built = (titles(assemble(evidence, profile, "")) for profile in (Profile.LLD, Profile.AS_BUILT))

    assert "Summary" in titles(high_level)
    assert "Summary" not in low
    assert {"Server configuration", "Resource groups", "Test plan"} <= set(low)
    assert {"Installation register", "Validation record", "Acceptance"} <= set(built)
    assert "Acceptance" not in low


@pytest.mark.every_case
def test_the_validation_record_carries_the_fingerprint_of_the_run(evidence: Evidence) -> None:
    run = evidence.chosen.migration

    texts = {shown(text) for text in texts_of(assemble(evidence, Profile.AS_BUILT, ""))}

    assert run.fingerprint in texts


@pytest.mark.slow
@pytest.mark.parametrize(
    ("status", "word"),
    [(DocumentStatus.DRAFT, "DRAFT"), (DocumentStatus.FOR_REVIEW, "FOR REVIEW"), (DocumentStatus.FINAL, "")],
)
def test_a_word_lies_across_the_pages_until_the_document_is_final(status: DocumentStatus, word: str) -> None:
    document = assemble(small(document=DocumentDetails(status=status)), Profile.HLD, "")

    assert shown(document.marks.watermark) == word


@pytest.mark.slow
def test_the_high_level_design_of_the_article_names_the_unsupported_product_once() -> None:
    document = assemble(gathered("article"), Profile.HLD, "")

    texts = [shown(text) for text in texts_of(document)]

    assert [text for text in texts if "SRDF/CE" in text] == ["SRDF/CE cannot manage MirrorView arrays"]
    assert sum("is sold as MirrorView/CE" in text for text in texts) == 1


@pytest.mark.slow
def test_a_final_document_admits_the_errors_that_nobody_accepted() -> None:
    """ST01 is an error of the article's design; a draft may have it, what is to be signed must say so."""
    article = article_with_open_error()
    final = article.evolve(document=article.document.evolve(status=DocumentStatus.FINAL))

    document = assemble(gather(final, ENGLISH, RULER, design_id="two-plus-one"), Profile.HLD, "")

    callouts = [block for block in blocks(document) if isinstance(block, Callout)]
    assert "The design has 1 open error (ST01)" in shown(callouts[0].text)
    draft = assemble(gather(article, ENGLISH, RULER, design_id="two-plus-one"), Profile.HLD, "")
    assert "Not ready for sign-off" not in {shown(text) for text in texts_of(draft)}


@pytest.mark.slow
def test_the_glossary_explains_the_words_that_occur_and_no_others(evidence: Evidence) -> None:
    """A word that nobody meets needs no line: the tables of sites and nodes speak of no times."""
    kept = {Chapter.GLOSSARY, Chapter.SITES}
    terms = glossary(assemble(evidence, Profile.HLD, "", also=optional_chapters(Profile.HLD)))
    alone = assemble(small(), Profile.HLD, "", without=set(Chapter) - kept, also=kept)

    assert {"quorum", "LUN", "R1, R2", "RTO", "Live Migration"} <= terms
    assert "RTO" not in glossary(alone)
    assert "fabric" in glossary(alone)


def test_equal_projects_have_equal_fingerprints_and_a_changed_word_another() -> None:
    first = Project(designs=(build(Blueprint(1, 1)),))

    assert fingerprint(first) == fingerprint(Project(designs=(build(Blueprint(1, 1)),)))
    assert fingerprint(first) != fingerprint(first.evolve(title="another"))


@pytest.mark.slow
def test_capacity_follows_the_vms_to_the_survivor(evidence: Evidence) -> None:
    """After the loss of the primary site all six VMs are on S1; the nodes that are gone have no row.

    What they want is the figure of the finding ME02.
    """
    low_level = tables(assemble(evidence, Profile.LLD, "", also=(Chapter.CAPACITY,)))
    found = rows(low_level["Memory per server"])

    assert [(row[0], row[1]) for row in found] == [
        *(("P1", "3"), ("P2", "3"), ("S1", "0")),
        *(("P2", "6"), ("S1", "0")),
        ("S1", "6"),
    ]
    said = {row[0]: row[2] for row in rows(low_level["Accepted findings"])}["ME02"]
    *_, wanted, pressure = found[-1]
    assert wanted in said
    assert pressure in said


def test_a_half_built_design_has_a_document_too() -> None:
    empty = Project(designs=(Design(id="a", label="A"),))

    for profile in Profile:
        document = assemble(gather(empty, ENGLISH, RULER), profile, "")
        assert all(table.rows for table in tables(document).values())


@pytest.mark.slow
def test_a_design_that_cannot_run_has_a_document_that_says_why() -> None:
    """Without a line between the sites each half of 2+2 holds two of four votes: the cluster cannot even form."""
    design = build(Blueprint(2, 2)).evolve(network_links=())

    every_chapter = arranged(DocumentDetails(), Profile.LLD, chapters_of(Profile.LLD), ())

    document = assemble(evidence_of(design, document=every_chapter), Profile.LLD, "")

    assert "The procedures cannot be simulated" in {shown(text) for text in texts_of(document)}
    assert any("No migration to show" in shown(text) for text in texts_of(document))


@pytest.mark.every_case
def test_a_migration_that_its_checks_stop_has_a_reason_and_no_times() -> None:
    design = build(Blueprint(1, 1, vms=2))
    design = design.evolve(vms=tuple(vm.evolve(luns=("lun-01",)) for vm in design.vms))

    (printed,) = migration_section(evidence_of(design)).blocks

    assert "VM-02 also runs on LUN-01" in shown(printed.text)


def test_a_project_without_designs_is_refused() -> None:
    with pytest.raises(ReportFailed) as refused:
        gather(Project(), ENGLISH, RULER)

    assert refused.value.code == "report-empty"


def test_an_unknown_design_is_refused() -> None:
    with pytest.raises(UnknownElement):
        gather(Project(designs=(build(Blueprint(1, 1)),)), ENGLISH, RULER, design_id="nine-plus-nine")


@pytest.mark.slow
def test_low_level_design_lists_what_has_to_be_bought_and_where_it_goes(evidence):
    found = tables(assemble(evidence, Profile.LLD, ""))["Equipment, links and licences"]
    listed = rows(found)

    assert "96\u00a0GiB" in listed[0][0]
    assert listed[0][1:] == ["2\u00a0×\u00a0Praha", "2"]
    assert "64\u00a0GiB" in listed[1][0]
    assert listed[1][2] == "1"
    assert [len(column) for column in listed] == [3] * len(listed)


@pytest.mark.slow
def test_bill_of_materials_has_prices_where_somebody_entered_them():
    design = build(Blueprint(2, 1))
    named_costs = (NamedCost(name="Training", price=Price(once=500)),)
    prices = prices_for(design, {"server": Price(once=10_000, yearly=0)}).evolve(named_costs=named_costs)
    evidence = evidence_of(design, prices=prices)

    listed = rows(tables(assemble(evidence, Profile.LLD, ""))["Equipment, links and licences"])

    assert listed[0][-1] == "30,000"
    assert listed[-1] == ["Total of the priced items", "", "", "30,500\u00a0EUR"]


@pytest.mark.slow
def test_a_document_on_storage_replica_speaks_of_no_cluster_enabler() -> None:
    design = changed_all(
        build(Blueprint(2, 2, era=Era.W2019)), "luns", technology=ReplicationTechnology.STORAGE_REPLICA
    )
    design = with_settings(design, "enabler", product=EnablerProduct.NONE)
    document = assemble(evidence_of(design), Profile.LLD, "", without=(Chapter.GLOSSARY,))

    named = {said for text in texts_of(document) if "Cluster Enabler" in (said := shown(text))}

    assert not named
    assert any(shown(text).startswith("Storage Replica replicates the volumes") for text in texts_of(document))


@pytest.mark.every_case
def test_the_document_moves_a_vm_that_has_room_at_the_other_site():
    design = build(Blueprint(1, 1, vms=2))
    large = design.vms[0].memory.evolve(startup_mib=design.node("s1").memory_mib)
    design = design.evolve(vms=(design.vms[0].evolve(memory=large), design.vms[1]))

    assert typical_migration(design).sequence[0].target == design.vms[1].id
    assert evidence_of(design).chosen.migration.outcome.value == "completed"


def _address_plan(design: Design, profile: Profile) -> list[Table]:
    document = assemble(evidence_of(design), profile, "")
    sections = (node for node in walk(document.blocks) if isinstance(node, Section))
    found = next((section for section in sections if str(section.title) == "Address plan"), None)
    return [] if found is None else [block for block in found.blocks if isinstance(block, Table)]


@pytest.mark.slow
def test_the_address_plan_has_a_line_for_each_node_and_a_column_for_each_network() -> None:
    bare = build(Blueprint(2, 1, vms=1))
    node = bare.nodes[0]
    nics = tuple(nic.evolve(address=f"10.0.{at}.11") for at, nic in enumerate(node.nics))
    planned = bare.evolve(nodes=(node.evolve(nics=nics), *bare.nodes[1:]))

    _, nodes = _address_plan(planned, Profile.LLD)
    assert [str(column.title) for column in nodes.columns] == ["Server", *(network.name for network in bare.networks)]
    assert [str(text) for text in nodes.rows[0][1:]] == [f"10.0.{at}.11" for at in range(len(nics))]
    assert [str(text) for text in nodes.rows[1][1:]] == [f"10.0.{at}.12 (proposed)" for at in range(len(nics))]


@pytest.mark.slow
def test_missing_addresses_are_proposed_in_the_design_and_blank_in_the_record_of_what_was_built() -> None:
    bare = build(Blueprint(1, 1, vms=2))

    assert str(_address_plan(bare, Profile.LLD)[1].caption) == "Server addresses (proposed)"
    _, nodes, names = _address_plan(bare, Profile.AS_BUILT)
    assert {cell for row in nodes.rows for cell in row[1:]} == {""}
    assert [str(row[2]) for row in names.rows] == ["", "", ""]  # the cluster and its two VMs


def test_the_low_level_design_omits_some_chapters_unless_they_are_chosen_or_written_in() -> None:
    fresh = DocumentDetails()
    written = fresh.with_text(ChapterText(chapter="availability", title="Our figures"))
    others = {"migration", "capacity", "assumptions", "all-changes", "glossary"}

    assert omitted_chapters(fresh, Profile.LLD) == {"availability", *others}
    assert omitted_chapters(written, Profile.LLD) == others
    assert omitted_chapters(arranged(fresh, Profile.LLD, chapters_of(Profile.LLD), ["capacity"]), Profile.LLD) == {
        "capacity"
    }
    assert omitted_chapters(fresh, Profile.HLD) == set(optional_chapters(Profile.HLD))
