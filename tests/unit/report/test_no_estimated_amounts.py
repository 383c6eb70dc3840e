"""No document prints an estimate, or a sum that contains one, as an amount."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.costs.total import total_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.era import Era
from designer.model.prices import EditedRate, Price, PriceList, Rate
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.chapter import Chapter
from designer.report.content import texts_in
from designer.report.office.worksheets import worksheets
from designer.report.profile import Profile
from designer.report.subject import find_subject
from designer.report.versions.change_lines import change_lines
from designer.report.versions.issuing import issue_command
from tests.support.designs import changed_all
from tests.support.documents import assemble, gather, texts_of
from tests.support.prices import enter

_LEAST_ESTIMATE = 1_000_000_000
"""No other figure of these small designs is as large, so such a number can only come from an estimate."""


def revised_project(*, is_partly_priced: bool) -> Project:
    """Two variants, issued and then given more memory. Every rate but that of support is a thousand million."""
    amounts = dict.fromkeys(Rate, _LEAST_ESTIMATE) | {Rate.SUPPORT_PERCENT: 100}
    prices = PriceList(currency="EUR", rates=tuple(EditedRate(rate=rate, amount=amounts[rate]) for rate in Rate))
    designs = tuple(build(Blueprint(nodes, 1, WitnessPlace.THIRD, era=Era.W2022, vms=2)) for nodes in (1, 2))
    project = Project(designs=designs, prices=prices)
    if is_partly_priced:
        # Without known support, the array's would follow its purchase, and be too small to recognise.
        prices = prices.with_price("array/Other/2/1", Price(yearly=_LEAST_ESTIMATE))
        project = enter(project.evolve(prices=prices), "array", 50_000.0)
    project = issue_command(find_subject(project, with_comparison=True), "1.0", "2026-01-31", ()).apply(project)
    return project.evolve(designs=tuple(changed_all(design, "nodes", memory_mib=512 * 1024) for design in designs))


@pytest.mark.slow
@pytest.mark.parametrize("is_partly_priced", [True, False])
def test_no_document_prints_an_estimated_amount(is_partly_priced):
    project = revised_project(is_partly_priced=is_partly_priced)
    evidence = gather(project, ENGLISH, BundledRuler())
    texts = [
        *change_lines(find_subject(project, with_comparison=True)),
        *texts_in(worksheets(project, evidence.chosen)),
    ]
    for profile in Profile:
        texts += texts_of(assemble(evidence, profile, "", also=tuple(Chapter)))

    printed = " ".join(text if isinstance(text, str) else ENGLISH.render(text) for text in texts)

    estimated = [cost for cost in total_of(evidence.chosen.design, project.prices).parts if cost.estimate]
    assert min(cost.unit_amount for cost in estimated) >= _LEAST_ESTIMATE
    assert not re.findall(r".{0,40}\d(?:,\d{3}){3,}.{0,40}", printed)
    amounts = set(re.findall(r"([\d,.]+)\sEUR", printed)) - {"0"}
    assert amounts == ({"50,000", "100,000"} if is_partly_priced else set())
