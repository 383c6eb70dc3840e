"""An issued version keeps what was sent, and never attaches to another design or customer."""

from collections import defaultdict
from functools import cache

import pytest

from designer.assets.translations import translator
from designer.base.errors import EditRefused
from designer.comparison.diff.consequences import consequences, issued_text
from designer.costs.parts import parts_of
from designer.editing.commands.comparison import KeepBaseline, RestoreDesign
from designer.editing.commands.elements import RenameElement
from designer.editing.commands.importing import ImportDesign
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.variants import AddDesign, DuplicateDesign, RemoveDesign
from designer.model.prices import Price, PriceList
from designer.model.project import Project
from designer.model.project_data.authoring import Paper, Template
from designer.model.project_data.register import DocumentDetails
from designer.persistence.files import load, save
from designer.planning.blueprint import Blueprint, build
from designer.report.document import report
from designer.report.handover.checklist import checklist
from designer.report.issued import history, next_version
from designer.report.versions import results
from designer.report.versions.change_lines import change_lines
from designer.report.versions.history import current_version
from designer.report.versions.issuing import issue_command
from tests.support.evidence import subject_of
from tests.support.issued_projects import with_details
from tests.support.written_files import pdf_text

PLAN = Blueprint(1, 1)
DESIGN = build(PLAN)


def issued(project, version, date="2027-01-05"):
    subject = subject_of(project)
    return issue_command(subject, version, date, change_lines(subject)).apply(project)


def servers_at(once):
    return PriceList(currency="EUR", years=5).with_price(parts_of(DESIGN)[0].kind, Price(once=once, yearly=100))


@cache
def draft():
    return Project(designs=(DESIGN,), prices=servers_at(10_000), document=DocumentDetails(customer="Alfa"))


@cache
def first():
    return issued(draft(), "1.0")


def after(project, *commands):
    for command in commands:
        project = command.apply(project)
    return project


@pytest.mark.every_case
def test_a_version_is_still_issued_after_saving_and_opening(tmp_path):
    save(first(), tmp_path / "a.geocluster")

    assert current_version(subject_of(load(tmp_path / "a.geocluster"))).name == "1.0"


@pytest.mark.slow
def test_the_document_goes_from_issued_to_draft_to_issued():
    dearer = first().evolve(prices=servers_at(15_000))
    one, between, two = (
        pdf_text(report(project, translator=translator("en"), reproducible=True))
        for project in (first(), dearer, issued(dearer, "1.1", "2027-02-01"))
    )

    assert ["Status Draft" in text for text in (one, between, two)] == [False, True, False]
    assert "Version 1.1 Status Draft" in between
    assert "1.0 5 January 2027 – Initial version 1.1 1 February 2027 – Cost:" in two
    # two servers, and five years of 100 for each
    assert "31,000 EUR" in two
    assert "Cost: not fully priced" in two


def test_a_later_calculation_makes_a_draft_and_leaves_the_record(monkeypatch):
    project = first()
    *others, last = project.kept_baselines[0].issued.result_values
    monkeypatch.setattr(results, "result_values", lambda _assessment: (*others, last.evolve(outcome="restore")))
    monkeypatch.setattr(results, "printed_results", lambda _assessment: defaultdict(lambda: "Another result."))

    assert current_version(subject_of(project)) is None
    assert "21,000 EUR" in " ".join(str(issued_text(project.kept_baselines[0], DESIGN.id, "en")).split())


@pytest.mark.every_case
def test_no_cost_is_claimed_for_an_earlier_design():
    impact = consequences(draft(), DESIGN, build(Blueprint(2, 2)))

    assert {it.id for it in impact.criteria} - {it.id for it in impact.without_costs().criteria} == {
        "cost",
        "purchase-cost",
        "annual-cost",
    }


@pytest.mark.parametrize("version", ["1.0", " 1.0 ", "", "9" * 31])
def test_a_used_or_unusable_version_is_refused(version):
    with pytest.raises(EditRefused):
        issued(first(), version)


@pytest.mark.parametrize(("last", "following"), [("1.0", "1.1"), ("1.9", "1.10"), ("R07", "R08"), ("A", "A.1")])
def test_the_next_version_counts_on(last, following):
    assert (next_version(draft()), next_version(issued(draft(), last))) == ("1.0", following)


@pytest.mark.parametrize("adding", [AddDesign(PLAN), ImportDesign(DESIGN, "next.csv")], ids=["new", "import"])
@pytest.mark.parametrize("start", [first, lambda: KeepBaseline("Offer").apply(draft())], ids=["version", "baseline"])
def test_a_project_that_starts_again_has_no_history(start, adding):
    project = after(start(), RemoveDesign(DESIGN.id), adding)

    assert project.designs[0].id == DESIGN.id
    assert (history(project), change_lines(subject_of(project)), next_version(project)) == ((), (), "1.0")


def test_the_history_outlives_its_variant_but_does_not_pass_to_one_with_its_id():
    project = after(first(), DuplicateDesign(DESIGN.id), RemoveDesign(DESIGN.id))
    project = after(project, AddVariant(project.designs[0].id, 1, 1))
    (version,) = history(project)

    assert not version.holds_earlier(project.design(DESIGN.id))


def test_a_stored_baseline_does_not_attach_to_a_design_with_other_vms():
    """Format 9 did not record that the id had been reused."""
    renames = (RenameElement(DESIGN.id, vm.id, f"beta{vm.name}") for vm in DESIGN.vms)

    assert history(after(draft(), KeepBaseline("Offer"), *renames)) == ()


def test_a_restored_variant_keeps_its_history():
    project = after(first(), RemoveDesign(DESIGN.id), RestoreDesign(first().kept_baselines[0].id, DESIGN.id))

    assert [it.name for it in history(project)] == ["1.0"]


@pytest.mark.parametrize(("customer", "count"), [("ALFA, a.s.", 1), ("Beta", 0)])
def test_the_history_is_one_customers(customer, count):
    assert len(history(with_details(first(), customer=customer))) == count


def test_neither_an_empty_cover_nor_other_paper_makes_a_draft():
    project = with_details(issued(Project(designs=(DESIGN,)), "1.0"), template=Template(paper=Paper.LETTER))

    assert current_version(subject_of(project)).name == "1.0"


def test_a_placeholder_is_open_before_a_version_is_issued():
    items = checklist(subject_of(with_details(draft(), summary="Budget TBD")))

    assert "Placeholder: Budget TBD" in [str(item.text) for item in items]
