"""A variant has one cost in every part of a document, and from one version to the next."""

import re
from copy import replace
from functools import cache

import pytest

from designer.base.texts import ENGLISH
from designer.costs.bill import costs
from designer.costs.price_rows import price_rows
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.prices import Price, PriceList
from designer.model.project import Project
from designer.persistence.codec import decode, encode
from designer.planning.blueprint import Blueprint, build
from designer.report.chapter import Chapter
from designer.report.content import texts_in
from designer.report.handover.checklist import checklist
from designer.report.office.worksheets import worksheets
from designer.report.sections.budget import budget_blocks
from designer.report.sections.comparison import criteria_section
from designer.report.sections.hld.chapters import purchase_chapter
from designer.report.sections.hld.options import options_chapter
from designer.report.sections.inventory.materials import materials_section
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.option_rows import cost_row
from designer.report.sections.story.price import chosen_cost
from designer.report.slides.options import options_slide
from designer.report.slides.typesetter import SlideTypesetter
from designer.report.slides.wording import SlideWording
from designer.report.stated_cost import CostSum, StatedCost
from designer.report.versions.change_lines import change_lines
from designer.report.versions.history import current_version
from tests.support.designs import with_settings
from tests.support.documents import gather, summary_section
from tests.support.evidence import evidence_of, subject_of
from tests.support.issued_projects import issued

BUDGET = "20,000,000 to 21,000,000 EUR"
"""Two servers of 10,000,000, and an estimate for the arrays that disappears in the rounding."""
QUOTED = r"about 20,0\d\d,000 EUR, of which 20,000,000 EUR is from quotations"
NEXT_BUDGET = "30,000,000 to 31,000,000 EUR over 5 years (indicative)"


def priced(project, server=10_000_000, *, with_budget=True):
    """The arrays are estimated, and all but the servers is free."""
    prices = PriceList(currency="EUR", years=5)
    for row in price_rows(project):
        if not row.kind.startswith("array"):
            prices = prices.with_price(row.kind, Price(once=server if row.kind.startswith("server") else 0, yearly=0))
    return project.evolve(prices=prices, document=project.document.evolve(indicative_budget=with_budget))


def servers_only(project, server):
    """Return prices by which all but the servers is free."""
    prices = PriceList(currency="EUR", years=5)
    for row in price_rows(project):
        prices = prices.with_price(row.kind, Price(once=server if row.kind.startswith("server") else 0, yearly=0))
    return prices


@cache
def sent(server=10_000_000, *, with_budget=True):
    project = priced(Project(designs=(build(Blueprint(1, 1, vms=2)),)), server, with_budget=with_budget)
    return decode(encode(issued(project)), "saved")


def with_kept_budget(budget):
    (version,) = sent().kept_baselines
    kept = version.issued.evolve(budget=budget)
    return sent().evolve(kept_baselines=(version.evolve(issued=kept),))


def plain(texts):
    return " | ".join(map(ENGLISH.render, texts)).replace("\u00a0", " ")


def changes(project):
    return plain(change_lines(subject_of(project)))


def cost_cells(slide):
    (cells,) = (cells for title, *cells in slide.parts[0].rows if title.text.startswith("Cost"))
    return cells


@pytest.mark.slow
def test_every_part_of_the_document_gives_the_budget():
    designs = (build(Blueprint(1, 1, vms=2)), build(Blueprint(2, 2, vms=2)))
    evidence = gather(priced(Project(designs=designs, recommended=designs[0].id)), ENGLISH, BundledRuler())
    advice = ClientAdvice(evidence)
    slide = options_slide(advice, SlideWording(advice), SlideTypesetter(ENGLISH, BundledRuler()))

    for chapter in (summary_section, options_chapter, criteria_section, purchase_chapter):
        text = plain(texts_in((chapter(evidence),)))
        assert f"| {BUDGET}" in text
        assert "prices missing" not in text
    assert plain(cell.text for cell in cost_cells(slide)) == f"{BUDGET} | About 100 % more"


def test_the_bill_leads_from_the_priced_items_to_the_budget():
    sums = (CostSum(100_000, 30_000), CostSum(0, 6_000), CostSum(100_000, 60_000))

    text = plain(texts_in(budget_blocks(StatedCost("EUR", 5, *sums, is_example=False))))

    assert "Priced items | 100,000 EUR | – | 100,000 EUR" in text
    assert "the rest | 20,000 to 40,000 EUR | 4,000 to 8,000 EUR | 40,000 to 80,000 EUR" in text
    assert "budget | 120,000 to 140,000 EUR | 4,000 to 8,000 EUR | 140,000 to 180,000 EUR" in text


@pytest.mark.every_case
def test_changes_give_both_budgets_and_the_change():
    assert current_version(subject_of(sent()))
    assert changes(priced(sent(), 15_000_000)) == (
        f"Cost: {BUDGET} over 5 years (indicative) → {NEXT_BUDGET}; about 50 % more by our estimate."
    )


def test_without_the_budget_changes_give_no_amount_while_much_is_estimated():
    project = priced(sent(server=100_000, with_budget=False), 150_000, with_budget=False)

    assert re.fullmatch(r"Cost: not fully priced → about \d+ % more by our estimate.", changes(project))


def with_rest(server, rest):
    """The bill of two servers at this price, whose other parts are estimated at ``rest``."""
    project = priced(Project(designs=(build(Blueprint(1, 1, vms=2)),)), server, with_budget=False)
    cost = costs(project.designs[0], project.prices)
    return replace(cost, estimated=rest)


def test_the_rest_is_given_to_two_digits_where_nine_tenths_are_priced():
    assert plain([with_rest(199_482, 12_650.5).text]) == "about 412,000 EUR, of which 398,964 EUR is from quotations"
    assert plain([with_rest(45_000, 10_000).text]) == "about 100,000 EUR, of which 90,000 EUR is from quotations"
    assert plain([with_rest(45_000, 10_001).text]) == "90,000 EUR (prices missing)"


@pytest.mark.slow
def test_every_output_gives_the_quoted_part_and_the_same_rest():
    designs = (build(Blueprint(1, 1, vms=2)), build(Blueprint(2, 2, vms=2)))
    project = priced(Project(designs=designs, recommended=designs[0].id), with_budget=False)
    evidence = gather(project, ENGLISH, BundledRuler())
    advice = ClientAdvice(evidence)
    slide = options_slide(advice, SlideWording(advice), SlideTypesetter(ENGLISH, BundledRuler()))
    chapters = [chapter(evidence) for chapter in (summary_section, options_chapter, criteria_section, purchase_chapter)]
    chapters.append(materials_section(evidence.chosen, project.prices, chosen_cost(evidence)))
    chapters += worksheets(project, evidence.chosen, set(Chapter) - {Chapter.MATERIALS})
    outputs = [plain(texts_in((chapter,))) for chapter in chapters]
    outputs[0] = re.sub(r"About (\S+ EUR) \| over 5 years", r"about \1", outputs[0])  # a card's figure stands alone
    outputs.append(plain(cell.text for cell in cost_cells(slide)))
    outputs.append(plain(item.text for item in checklist(subject_of(project))))

    rests = [set(re.findall(QUOTED, text)) for text in outputs]

    assert len(rests[0]) == 1
    assert rests == [rests[0]] * len(outputs)


@pytest.mark.slow
def test_a_rejected_variant_gets_no_amount_while_the_recommended_one_has_none():
    cheap, dear = build(Blueprint(1, 1, vms=2)), build(Blueprint(2, 2, vms=2, node_memory_mib=512 * 1024))
    designs = (with_settings(design, "targets", restart_on_site=False) for design in (dear, cheap))
    evidence = evidence_of(*designs, prices=servers_only(Project(designs=(dear,)), 50_000))
    by_id = {variant.design.id: variant.assessment for variant in evidence.designs}
    chosen, rejected = by_id[cheap.id], by_id[dear.id]
    base, other = cost_row(evidence, (chosen, rejected)).cells

    assert evidence.chosen.assessment is chosen
    assert plain([base.text]) == "100 %"
    assert re.fullmatch(r"about \d+ % more", plain([other.text]))


def test_changes_give_both_quoted_parts():
    project = priced(sent(with_budget=False), 11_000_000, with_budget=False)

    assert current_version(subject_of(sent(with_budget=False)))
    assert re.match(
        f"Cost: {QUOTED}, over 5 years → about 22,0\\d\\d,000 EUR, of which 22,000,000 EUR is from",
        changes(project),
    )


def test_a_rest_that_a_later_release_adds_makes_a_draft():
    (version,) = sent(with_budget=False).kept_baselines
    without_rest = version.issued.evolve(cost=version.issued.cost.evolve(estimated_rest=None))
    project = sent(with_budget=False).evolve(kept_baselines=(version.evolve(issued=without_rest),))

    assert current_version(subject_of(project)) is None
    assert re.search(f"not fully priced → {QUOTED}", changes(project))


@pytest.mark.every_case
def test_a_version_keeps_the_total_of_a_fully_priced_rival():
    designs = (build(Blueprint(1, 1, vms=2)), build(Blueprint(2, 2, vms=2)))
    draft = Project(designs=designs, recommended=designs[0].id)
    project = issued(draft.evolve(prices=servers_only(draft, 1000)))
    (version,) = project.kept_baselines
    corrected = project.evolve(kept_baselines=(version.evolve(issued=version.issued.evolve(estimates=(2000, 3000))),))

    assert version.issued.estimates == (2000, 4000)
    assert current_version(subject_of(project))
    assert current_version(subject_of(corrected)) is None


def test_a_budget_from_other_rates_is_quoted_as_printed():
    project = with_kept_budget(sent().kept_baselines[0].issued.budget.evolve(low=19_000_000))

    assert current_version(subject_of(project)) is None
    assert f"(recalculated): 19,000,000 to 21,000,000 EUR over 5 years (indicative) → {BUDGET}" in changes(project)
    assert changes(priced(project, 15_000_000)).startswith("Cost: 19,000,000 to 21,000,000 EUR")
