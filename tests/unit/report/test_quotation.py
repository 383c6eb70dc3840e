"""Save quotation request, and load the distributor's answer."""

import csv
import io
import shutil
import subprocess
from copy import replace
from functools import cache

import openpyxl
import pytest

from designer.assets.translations import translator
from designer.base.texts import ENGLISH
from designer.costs.bill import costs
from designer.costs.price_rows import price_rows
from designer.editing.revision.price_lists import loading_command, loading_summary
from designer.editing.revision.revise import revise
from designer.importing.parsing.contents import Contents
from designer.importing.price_list.reading import read_price_file
from designer.model.prices import NO_PRICES, Price, PriceList, ProductList
from designer.model.project import Project
from designer.model.switch import NetworkLayout
from designer.persistence.codec import encode
from designer.persistence.files import load
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import build
from designer.planning.network.host_ports import with_rate
from designer.report.quotation import write_quotation
from tests.support.commands import in_process
from tests.support.office_files import parts_of
from tests.support.price_lists import server, with_list
from tests.support.shipped import sample_project
from tests.support.tiers import ERP, tiered

YEARS = 5
FIRST_QUANTITY = 10


@cache
def unpriced():
    project = sample_project("stretch-or-replicate")
    return project.evolve(prices=PriceList(years=YEARS))


def csv_rows(project, language="en"):
    text = write_quotation(project, ".csv", translator(language)).decode("utf-8-sig")
    return list(csv.reader(io.StringIO(text), delimiter=";" if language == "cs" else ","))


def as_csv(rows):
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return text.getvalue().encode()


def loaded(project, data, markup=None):
    price_file = read_price_file(Contents("answer", data))
    assert price_file.problems == ()
    after = revise(project, loading_command(project, price_file, markup)).project
    return after, " ".join(map(str, loading_summary(project, after, price_file, markup)))


def answer(project, price, yearly, currency):
    """Quote only the first part, which is a server."""
    header, first, *_ = csv_rows(project)
    return as_csv([header, [*first[:-4], price, yearly, currency, first[-1]]])


def filled_workbook(project, language):
    """Give each row other prices. Return the file, and each variant's total by arithmetic."""
    book = openpyxl.load_workbook(io.BytesIO(write_quotation(project, ".xlsx", translator(language))))
    totals = [0.0] * len(project.designs)
    for number, row in enumerate(book.active.iter_rows(min_row=3, max_row=book.active.max_row - 3)):
        row[-4].value, row[-3].value = 1000.25 * number, 70 * (number % 3)
        for variant, quantity in enumerate(row[FIRST_QUANTITY:-4]):
            totals[variant] += quantity.value * (row[-4].value + YEARS * row[-3].value)
    target = io.BytesIO()
    book.save(target)
    return target.getvalue(), totals


def bill_totals(project):
    bills = [costs(design, project.prices) for design in project.designs]
    assert all(bill.is_complete for bill in bills)
    return [bill.total for bill in bills]


@pytest.mark.every_case
@pytest.mark.parametrize("language", ["en", "cs"])
def test_a_filled_workbook_gives_complete_bills(language):
    data, totals = filled_workbook(unpriced(), language)
    after, summary = loaded(unpriced(), data)
    assert bill_totals(after) == totals
    assert after.designs == unpriced().designs
    assert "Nothing is estimated any more." in summary


@pytest.mark.every_case
@pytest.mark.parametrize("language", ["en", "cs"])
def test_a_filled_csv_file_gives_complete_bills(language):
    header, *rows = csv_rows(unpriced(), language)
    assert all(row[-4:-1] == ["", "", "EUR"] for row in rows)
    after, _ = loaded(unpriced(), as_csv([header, *([*row[:-4], "100", "0", *row[-2:]] for row in rows)]))
    assert bill_totals(after) == [100 * sum(int(row[FIRST_QUANTITY + at]) for row in rows) for at in range(3)]


@pytest.mark.slow
@pytest.mark.skipif(shutil.which("soffice") is None, reason="LibreOffice is not installed")
def test_the_bills_equal_the_sums_that_libreoffice_calculates(tmp_path):
    data, totals = filled_workbook(unpriced(), "cs")
    (tmp_path / "filled.xlsx").write_bytes(data)
    profile = f"-env:UserInstallation={(tmp_path / 'profile').as_uri()}"
    for target in ("xlsx", "csv:Text - txt - csv (StarCalc):44,34,76"):
        command = ["soffice", profile, "--headless", "--convert-to", target, "--outdir", "out", "filled.xlsx"]
        subprocess.run(command, cwd=tmp_path, check=True, capture_output=True, timeout=100)
    *_, last_row = openpyxl.load_workbook(tmp_path / "out/filled.xlsx", data_only=True).active.values
    assert list(last_row[FIRST_QUANTITY:-4]) == totals
    for name in ("filled.xlsx", "filled.csv"):
        after, _ = loaded(unpriced(), (tmp_path / "out" / name).read_bytes())
        assert bill_totals(after) == totals


@pytest.mark.every_case
def test_switches_that_share_a_price_are_quoted_at_the_highest_speed():
    fast = build(replace(todays_blueprint(), network=NetworkLayout.CONVERGED))
    slow = fast.evolve(nodes=tuple(with_rate(node, 25_000, 10_000) for node in fast.nodes))
    designs = slow, fast.evolve(id="fast", label="Fast"), slow.evolve(id="slow", label="Slow")

    (row,) = (row for row in csv_rows(Project(designs=designs)) if row[:1] == ["switch"])

    assert row[8] == "25\u00a0Gbit/s"
    assert "25\u00a0Gbit/s" in row[9]


def test_a_tier_named_gold_does_not_blank_out_the_cpus():
    design = tiered(build(todays_blueprint()), (ERP.evolve(name="Gold"), slice(0, 1)))

    (server_row,) = (row for row in csv_rows(Project(designs=(design,))) if row[:1] == ["server"])

    assert "Xeon Gold" in server_row[9]


def test_the_totals_are_formulas():
    sheet = openpyxl.load_workbook(io.BytesIO(write_quotation(unpriced(), ".xlsx", ENGLISH))).active
    last = sheet.max_row - 3
    assert [cell.value for cell in sheet["K"][last:]] == [
        f"=SUMPRODUCT(K3:K{last},N3:N{last})",
        f"=SUMPRODUCT(K3:K{last},O3:O{last})",
        f"=K{last + 1}+5*K{last + 2}",
    ]


@pytest.mark.every_case
def test_no_price_and_no_name_of_the_client_leaves_the_firm():
    project = with_list(unpriced(), server(64, 2048, 987_654, name="Zeppelin edition", number="=1+1"))
    first = project.designs[0]
    arrays = tuple(array.evolve(model="SAN of Zeppelin") for array in first.arrays)
    project = project.with_design(first.evolve(label="For Zeppelin", arrays=arrays))
    project = project.evolve(document=project.document.evolve(customer="Zeppelin Ltd", title="Zeppelin's cluster"))

    data = write_quotation(project, ".xlsx", ENGLISH)
    everything = b"".join(parts_of(data).values()).decode()
    header, *rows = csv_rows(project)
    for text in (everything, str(header), str(rows)):
        assert "zeppelin" not in text.casefold()
        assert "987654" not in text
    assert header[FIRST_QUANTITY] == "Quantity: Variant 1"
    assert rows[0][2] == "'=1+1"
    cell = openpyxl.load_workbook(io.BytesIO(data)).active["C3"]
    assert (cell.value, cell.data_type) == ("=1+1", "s")

    data, totals = filled_workbook(project, "en")
    after, _ = loaded(project, data)
    assert bill_totals(after) == totals
    assert after.prices.product_list == project.prices.product_list


@pytest.mark.every_case
def test_an_answer_keeps_the_markup_of_the_price_list():
    project = unpriced()
    project = project.evolve(prices=project.prices.evolve(product_list=ProductList(markup_percent=25)))

    marked_up, summary = loaded(project, answer(project, "20000", "", "EUR"))
    plain, _ = loaded(project, answer(project, "20000", "", "EUR"), markup=0)

    assert (price_rows(marked_up)[0].price.once, price_rows(plain)[0].price.once) == (25_000, 20_000)
    assert "with a mark-up of 25\u00a0%" in summary


@pytest.mark.every_case
def test_an_empty_cell_stays_as_it_is_and_0_is_free():
    project, summary = loaded(unpriced(), answer(unpriced(), "1000", "50", "EUR"), markup=10)
    assert price_rows(project)[0].price == Price(once=1100.0, yearly=55.0)
    assert "1 part was priced from answer." in summary
    assert "cells are still estimated" in summary
    project, _ = loaded(project, answer(project, "", "0", "EUR"))
    assert price_rows(project)[0].price == Price(once=1100.0, yearly=0.0)


def test_a_key_that_no_variant_has_is_named():
    after, summary = loaded(unpriced(), b"Quotation key,Price\nswitch/999/,5")
    assert after == unpriced()
    assert "No variant has these quoted parts: switch/999/." in summary


@pytest.mark.every_case
def test_a_project_without_a_currency_takes_the_answers():
    designs = tuple(
        design.evolve(cluster=design.cluster.evolve(costs=design.cluster.costs.evolve(currency="")))
        for design in unpriced().designs
    )
    project = unpriced().evolve(designs=designs, prices=NO_PRICES)
    after, _ = loaded(project, answer(project, "25000", "", "Kč"))
    assert (after.prices.currency, price_rows(after)[0].price.once) == ("CZK", 25_000)


@pytest.mark.every_case
def test_another_currency_is_converted_only_at_an_entered_rate(tmp_path):
    project = unpriced().evolve(prices=PriceList(currency="EUR"))
    data = answer(project, "25000", "", "CZK")
    after, summary = loaded(project, data)
    assert after == project
    assert "1 price in CZK is left out" in summary

    (tmp_path / "p.geocluster").write_bytes(encode(project))
    (tmp_path / "answer.csv").write_bytes(data)
    options = ("--price-list", "answer.csv", "--exchange-rate", "CZK=20")
    result = in_process("update", "p.geocluster", "-o", "p.geocluster", *options, cwd=tmp_path)
    assert b"1 part was priced" in result.stdout
    after = load(str(tmp_path / "p.geocluster"))
    assert (after.prices.currency, after.prices.product_list) == ("EUR", None)
    assert price_rows(after)[0].price.once == 25_000 / 20


@pytest.mark.every_case
def test_the_command_writes_the_request(tmp_path):
    (tmp_path / "p.geocluster").write_bytes(encode(unpriced()))
    result = in_process("prices", "p.geocluster", "-o", "request.CSV", cwd=tmp_path)
    assert result.returncode == 0
    assert (tmp_path / "request.CSV").read_bytes() == write_quotation(unpriced(), ".csv", ENGLISH)
