"""The sheets of a project's workbook."""

import io

import pytest
from openpyxl import load_workbook

from designer.assets.translations import translator
from designer.costs.bill import costs
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.chapter import Chapter
from designer.report.document import report
from designer.report.profile import Profile
from tests.support.shipped import sample_project
from tests.support.surroundings import BACKUP, USERS

SMALL = Project(designs=(build(Blueprint(1, 1)),))


def book_of(project, language="en", **options):
    data = report(project, translator=translator(language), kind="xlsx", **options)
    return load_workbook(io.BytesIO(data), data_only=True)


def records(sheet):
    head, *rows = sheet.values
    return [dict(zip(head, row, strict=True)) for row in rows if any(cell is not None for cell in row[1:])]


@pytest.fixture(scope="module")
def project():
    return sample_project("active-active")


@pytest.fixture(scope="module")
def book(project):
    return book_of(project)


@pytest.mark.every_case
def test_the_sheets_are_named_for_their_tables(book):
    assert book.sheetnames == [
        "VMs",
        "Volumes",
        "Addresses",
        "Cables",
        "Bill",
        "Tests",
        "Failures",
        "Registers",
        "Move",
    ]


@pytest.mark.every_case
@pytest.mark.parametrize("profile", Profile)
def test_every_profile_has_the_sheets_that_apply_and_are_not_omitted(profile):
    book = book_of(SMALL, "cs", profile=profile, without=(Chapter.CABLING,))

    assert book.sheetnames == ["VM", "Svazky", "Adresy", "Materiál", "Testy", "Poruchy", "Registry", "Přesun"]


@pytest.mark.every_case
def test_every_vm_has_a_row(project, book):
    design = project.main_design()

    assert [(row["Name"], row["Server"], row["Disk size"], row["Volumes"]) for row in records(book["VMs"])] == [
        (vm.name, design.name_of(vm.node), vm.disk_gib, design.name_of(vm.luns[0])) for vm in design.vms
    ]
    assert [row["VMs"] for row in records(book["Volumes"])] == [120 // 4] * 4


@pytest.mark.every_case
def test_cables_and_switch_ports_are_numbers(book):
    cables = records(book["Cables"])

    assert [row["Cable"] for row in cables] == list(range(1, len(cables) + 1))
    assert all(isinstance(row["Switch port"], int) for row in cables if not row["Purpose"].startswith("Uplink"))


@pytest.mark.every_case
@pytest.mark.parametrize("currency", ["EUR", "Kč (bez DPH)"])
def test_the_bill_adds_up_to_the_cost_of_the_design(project, currency):
    priced = project.evolve(prices=project.prices.evolve(currency=currency))
    *items, total = records(book_of(priced)["Bill"])
    once, yearly = (
        sum(it["Quantity"] * (it[name] or 0) for it in items) for name in ("Unit cost", "Unit cost per year")
    )

    assert (total["Purchase"], total["Each year"]) == pytest.approx((once, yearly))
    assert list(total.values())[5] == pytest.approx(once + items[0]["Years"] * yearly)
    assert list(total.values())[5] == pytest.approx(costs(priced.main_design(), priced.prices).total)


@pytest.mark.every_case
def test_every_manual_recovery_names_its_procedure(book):
    procedures = {row["Failure"]: row["Procedure"] for row in records(book["Failures"])}
    manual = [row["Failure"] for row in records(book["Failures"]) if "Manual failover" in row["Outcome"]]

    assert procedures["Primary site"] == "–"
    assert procedures["Witness, then Primary site"] == "Force quorum"
    assert procedures["Mediator, then Array P"] == "Recover storage and VMs manually"
    assert "–" not in {procedures[failure] for failure in manual}


@pytest.mark.every_case
def test_only_a_box_with_a_price_is_in_the_bill_and_its_name_stays_text():
    design = SMALL.designs[0].evolve(boxes=(USERS, BACKUP.evolve(name="=1+1")))

    *rows, total = records(book_of(SMALL.with_design(design))["Bill"])

    assert [(it["Item"], it["Cost"]) for it in rows if it["Category"] == "Other equipment"] == [("=1+1, 60 TB", 9000)]
    assert total["Cost"] == 9000
