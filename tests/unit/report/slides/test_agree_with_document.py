"""The slides, the document and Compare give the same recommendation, in the same words and figures."""

import re
from functools import cache

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

from designer.assessment.assess import Assessment, assess
from designer.assessment.main_failures import presented_failure
from designer.assessment.requirement_table.row import RowId
from designer.base.texts import ENGLISH, capitalised
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.requirements import requirements_of
from designer.comparison.summary.key_rows import key_rows
from designer.costs.parts import parts_of
from designer.costs.price_rows import price_rows
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.requirements.commands import SetOwnedEquipment
from designer.model.prices import Price, PriceList, TypedPrice
from designer.model.project import Project
from designer.model.requirements import Tier, TierTargets
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.generate import generate
from designer.report.chapter import Chapter
from designer.report.content import Paragraph, Section, texts_in
from designer.report.profile import Profile
from designer.report.sections.hld.purchase import purchase_section
from designer.report.sections.story.headlines import failure_headline
from designer.report.slides.compose import build_deck
from designer.report.slides.deck import SlideTable, SlideTextBox, SlideTopic
from designer.report.slides.order_texts import equipment_items
from tests.support.client_facts import edited, server, unnamed
from tests.support.documented_projects import evidence_of
from tests.support.documents import assemble, gather, summary_section
from tests.support.estates import estate
from tests.support.plain_texts import plain
from tests.support.prices import prices_for
from tests.support.shipped import compared, gathered, sample_project
from tests.support.tiers import STANDARD, tiered

SAMPLES = ["three-variants", *(pytest.param(it, marks=pytest.mark.slow) for it in ("stretch-or-replicate", "article"))]


@cache
def slides_of(name):
    return {slide.topic: slide for slide in build_deck(gathered(name)).slides}


def slides_for(*designs, **fields):
    deck = build_deck(gather(Project(designs=designs, **fields), ENGLISH, BundledRuler()))
    return {slide.topic: slide for slide in deck.slides}


def body(slide):
    areas = [part for part in slide.parts if isinstance(part, SlideTextBox)]
    return " ".join(plain(paragraph.text) for area in areas for paragraph in area.paragraphs)


def columns(slide):
    """Return each variant's own cells below its label, such as the targets, the servers and the cost."""
    (table,) = (part for part in slide.parts if isinstance(part, SlideTable))
    differing = (row for row in table.rows if len(row) == len(table.column_widths))
    _, *variants = zip(*([plain(cell.text) for cell in row] for row in differing), strict=True)
    return {label: cells for label, *cells in variants}


def option_cell(name, label, subject):
    """Return the words and the note of a variant's cell, or of the shared one, without the sign of its status."""
    header, *rows = slides_of(name)[SlideTopic.OPTIONS].parts[0].rows
    ((_, *cells),) = (row for row in rows if plain(row[0].text) == plain(subject))
    labels = [plain(cell.text) for cell in header[1:]]
    cell = cells[labels.index(label)] if len(cells) > 1 else cells[0]
    return plain(cell.text).lstrip("✓!× ").replace("’", "'"), plain(cell.note).replace("’", "'")


@pytest.mark.every_case
@pytest.mark.parametrize("name", SAMPLES)
def test_slides_and_summary_recommend_the_same_variant_for_the_same_reason(name):
    slides, label = slides_of(name), gathered(name).chosen.design.label
    summary = {block.name: block for block in summary_section(gathered(name)).blocks}
    reason = plain(summary["summary/reasons"].text)

    assert plain(summary["summary/recommendation"].text).endswith(f"(variant {label})")
    assert slides[SlideTopic.OPTIONS].headline.endswith(label)
    assert slides[SlideTopic.DECISION].headline.endswith(label)
    assert reason in body(slides[SlideTopic.OPTIONS])
    assert body(slides[SlideTopic.DECISION]).startswith(reason)


@pytest.mark.every_case
@pytest.mark.parametrize("name", SAMPLES)
def test_the_slide_on_the_options_quotes_each_variants_rows(name):
    variants = compared(name).assessments
    row_ids = [RowId.SERVER, RowId.SITE]
    if name != "stretch-or-replicate":  # the notes on its tiers leave no room for a third failure
        row_ids.append(RowId.THEN_SERVER)
    for variant in variants:
        table = requirements_of(variant)
        for row in map(table.overall, row_ids):
            words, note = option_cell(name, variant.design.label, row.subject)
            is_slightly_faster = variant.design.label in note.partition("slightly faster in")[2]
            assert words == plain(capitalised(row.result))
            assert note.startswith(plain(row.detail)) is not is_slightly_faster


@pytest.mark.every_case
@pytest.mark.parametrize("name", SAMPLES)
def test_the_title_of_the_site_loss_has_the_time_of_the_options_and_of_its_film(name):
    slides, label = slides_of(name), gathered(name).chosen.design.label
    time = re.search(r"[\d.]+ (min|h|s)\b", " ".join(option_cell(name, label, "A site is lost")))[0]
    failure = slides[SlideTopic.FAILURE]
    waiting = presented_failure(gathered(name).chosen.assessment).backup_off_count

    assert (f"{waiting} VMs wait for a restore" if waiting else time) in plain(failure.headline)
    assert time in plain(failure.film.film.beats[-1].detail)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["three-variants", "stretch-or-replicate"])
def test_each_title_opens_its_chapter_of_the_document(name):
    chapters = {
        SlideTopic.DESIGN: Chapter.ARCHITECTURE,
        SlideTopic.MIGRATION: Chapter.MIGRATION,
    }
    blocks = assemble(gathered(name), Profile.HLD, "").blocks
    sections = {block.chapter: block for block in blocks if isinstance(block, Section)}

    for topic, chapter in chapters.items():
        paragraphs = (block for block in sections[chapter].blocks if isinstance(block, Paragraph))
        opening = next(paragraph for paragraph in paragraphs if paragraph.name != "migration/explanation")
        assert plain(opening.text).startswith(plain(slides_of(name)[topic].headline) + "."), topic


@pytest.mark.slow
def test_the_risk_slide_says_once_that_the_other_tiers_are_not_spared():
    assert body(slides_of("stretch-or-replicate")[SlideTopic.RISKS]).count("The Test VMs have only a backup") == 1
    assert "fare worse" not in body(slides_of("three-variants")[SlideTopic.RISKS])


@pytest.mark.every_case
@pytest.mark.parametrize("name", SAMPLES)
def test_the_summary_shows_every_risk_of_the_slide(name):
    table, *_ = slides_of(name)[SlideTopic.RISKS].parts
    summary = " | ".join(map(plain, texts_in((summary_section(gathered(name)),))))

    assert table.rows[1:]
    for row in table.rows[1:]:
        event, *results = (plain(cell.text) for cell in row)
        if event == "The primary site is lost":  # the key figures show it
            assert results[1] in summary
        elif len(results) == 1:  # a risk in words is a sentence there
            assert f"{event}. | {results[0]}" in summary
        else:
            assert " | ".join((event, *results)) in summary


@pytest.mark.every_case
def test_the_sample_has_the_eight_slides_with_its_stated_targets():
    slides = slides_of("three-variants")

    assert list(slides) == list(SlideTopic)
    assert slides[SlideTopic.NEED].headline == "10\u00a0VMs must survive the loss of a site"
    assert body(slides[SlideTopic.NEED]).startswith("15 min to restart automatically No data may be lost 20 % growth")
    assert slides[SlideTopic.FAILURE].headline.endswith("is automatic, and takes 2.7\u00a0min")


@pytest.mark.every_case
def test_an_estimate_is_never_an_amount_on_a_slide():
    slides = slides_of("three-variants").values()

    assert [slide.topic for slide in slides if "EUR" in body(slide) + " ".join(slide.notes)] == []
    assert "The price awaits the suppliers\u2019 quotations." in body(slides_of("three-variants")[SlideTopic.DECISION])


@pytest.mark.every_case
def test_a_partly_priced_design_gives_no_partial_sum():
    """Three servers at 10,000."""
    design = build(Blueprint(2, 1, vms=2))
    prices = prices_for(design, {"server": Price(once=10_000)})

    decision = body(slides_for(design, prices=prices)[SlideTopic.DECISION])

    assert "30,000" not in decision
    assert "the total awaits the remaining quotations." in decision


@pytest.mark.every_case
def test_one_variant_at_one_site_has_neither_options_nor_a_migration():
    slides = slides_for(build(Blueprint(3, 0, vms=2)))

    assert set(SlideTopic) - set(slides) == {SlideTopic.OPTIONS, SlideTopic.MIGRATION, SlideTopic.SCENARIO}
    assert slides[SlideTopic.FAILURE].headline.startswith("Recovery from a failed server is automatic")


@pytest.mark.every_case
def test_a_design_without_vms_has_only_its_diagram_and_asks_for_nothing():
    assert list(slides_for(build(Blueprint(1, 1, vms=0)))) == [SlideTopic.TITLE, SlideTopic.DESIGN]


@pytest.mark.every_case
def test_a_design_that_misses_a_target_or_has_an_error_says_so_where_it_asks_for_approval():
    decision = body(slides_for(build(Blueprint(2, 2, vms=2)))[SlideTopic.DECISION])

    assert "once the open points are settled" in decision
    assert "1 design error." in decision
    assert "error (missed)" not in decision


@pytest.mark.slow
def test_the_slides_follow_the_architects_choice():
    small, large = (build(Blueprint(nodes, nodes, vms=2, witness=WitnessPlace.THIRD)) for nodes in (2, 4))

    slides = slides_for(small, large, recommended=large.id, recommendation_reason="The client owns the racks.")

    assert slides[SlideTopic.OPTIONS].headline.endswith("we recommend 4+4")
    assert "The client owns the racks." in body(slides[SlideTopic.OPTIONS])
    assert slides[SlideTopic.DESIGN].headline.startswith("The cluster has 4 servers at each site")
    assert slides[SlideTopic.FAILURE].film.film.design.id == large.id


@pytest.mark.every_case
def test_a_manual_failover_is_called_manual():
    """docs/model/timings.md by hand: two decisions of 30 min, and two minutes to restart."""
    chosen = gathered("article").chosen
    headline = plain(failure_headline(chosen.assessment))

    assert headline.endswith("needs an administrator, and takes 62 min")


@pytest.mark.slow
@settings(max_examples=max(settings().max_examples // 25, 2), deadline=None, phases=[Phase.generate])
@given(st.data())
def test_bill_compare_and_slides_give_one_sum(data):
    project = sample_project("three-variants")
    items = {}
    for row in price_rows(project):
        price = Price(once=data.draw(st.integers(1, 90_000)), yearly=data.draw(st.integers(0, 9000)))
        items[row.kind] = TypedPrice(kind=row.kind, price=price)
    project = project.evolve(prices=PriceList(currency="EUR", years=3, items=tuple(items.values())))

    evidence = gather(project, ENGLISH, BundledRuler())

    design = evidence.chosen.design
    variant = assess(design, project)
    amount = 0
    for part in parts_of(design):
        amount += part.count * (items[part.kind].price.once + 3 * items[part.kind].price.yearly)
    expected = f"{amount:,.0f} EUR"
    slides = {slide.topic: slide for slide in build_deck(evidence).slides}
    (in_compare,) = (row.answers for row in key_rows(evidence.comparison) if row.topic is OverviewTopic.COST)
    assert f"The whole bill comes to {expected}" in plain(purchase_section(variant).blocks[0].text)
    assert plain(in_compare[project.designs.index(design)].text) == expected
    assert expected in columns(slides[SlideTopic.OPTIONS])[design.label]
    assert expected in body(slides[SlideTopic.DECISION])


@pytest.mark.slow
def test_the_decision_gives_the_reason_the_price_and_the_equipment_in_large_type():
    reason, price, equipment, *_ = slides_of("active-active")[SlideTopic.DECISION].parts

    assert "meets every target" in plain(reason.paragraphs[0].text)
    assert re.fullmatch(r"[\d,]+ EUR", plain(price.paragraphs[0].text))
    assert plain(equipment.paragraphs[1].text) == "6 servers (48 cores and 768 GiB each)"
    assert min(line.size for line in equipment.paragraphs if line.has_bullet) >= 18


@pytest.mark.slow
def test_the_vendors_support_is_asked_for_once():
    evidence = evidence_of("unconfirmed-support")
    decision = body(build_deck(evidence).slides[-1])
    summary = " ".join(map(plain, texts_in((summary_section(evidence),))))

    assert (decision.count("in writing"), summary.count("in writing")) == (1, 1)


@pytest.mark.slow
def test_the_slides_give_the_outage_and_the_lost_data_of_the_tier_that_is_restored():
    need = body(slides_of("stretch-or-replicate")[SlideTopic.NEED])

    assert re.search(r"are restored from backup in [\d.]+ h, and lose \d+ h of data", need)


@pytest.mark.slow
def test_all_vms_running_again_is_told_apart_from_a_few_that_stay_off():
    row = next(row for row in key_rows(compared("active-active")) if row.topic is OverviewTopic.SITE_THEN_NODE)

    assert row.shared is None
    assert [plain(answer.text) for answer in row.answers].count("All VMs run again") == 1


def test_the_film_of_the_migration_has_the_pause_of_the_document():
    chosen = gathered("article").chosen

    run = slides_of("article")[SlideTopic.MIGRATION].film.film.timeline

    assert run.blackout_us / 1e6 == chosen.assessment.site_switch.downtime_s
    assert run.blackout_us > chosen.migration.blackout_us


@pytest.mark.every_case
def test_the_options_have_the_four_variants_that_compare_has():
    designs = [build(Blueprint(*counts, vms=2)) for counts in ((1, 1), (2, 1), (2, 2), (3, 3))]

    assert {"1+1", "2+1", "2+2", "3+3"} <= columns(slides_for(*designs)[SlideTopic.OPTIONS]).keys()


@pytest.mark.every_case
def test_the_equipment_marks_the_servers_that_the_client_owns():
    design = edited(unnamed(), SetOwnedEquipment("single", (server(),))).design("single")

    servers, *_ = equipment_items(Assessment(design))

    assert re.fullmatch(r"2 servers \(.*\) and 1 existing server \(24 cores, 384 GiB\)", plain(servers))


@pytest.mark.every_case
def test_the_table_of_tiers_says_which_must_recover_automatically():
    automatic = Tier(name="Core", site=TierTargets(rto_s=900, is_automatic=True))
    design = generate(tiered(estate("storage-replica", (2, 2), 8), (automatic, slice(2)), (STANDARD, slice(2, 5))))

    (table,) = (part for part in slides_for(design)[SlideTopic.NEED].parts if isinstance(part, SlideTable))

    assert [plain(row[2].text) for row in table.rows[1:]] == ["15 min, automatic", "4 h", "automatic, no time limit"]
