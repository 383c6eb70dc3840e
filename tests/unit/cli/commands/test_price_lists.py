"""``--price-list``, ``--markup`` and ``--exchange-rate`` on the commands that write a project."""

import json
import re
import zipfile

import pytest
from pypdf import PdfReader

from designer.assets.samples import INVENTORY, PRICE_LIST
from designer.costs.price_rows import price_rows
from designer.importing.parsing.contents import Contents
from designer.importing.price_list.reading import read_price_file
from designer.model.project_data.company_template import CompanyTemplate
from designer.persistence.files import load
from designer.persistence.template_file import save_template
from tests.support.commands import in_process
from tests.support.price_lists import list_of, server

HEADINGS = "Kind,Name,Part number,Cores,Memory,Price,Per year,Currency\n"
NEW = ("new", "p.geocluster", "--nodes", "2+2", "--storage", "storage-replica")


@pytest.fixture
def run(tmp_path):
    def command(*words, code=0):
        result = in_process(*words, cwd=tmp_path)
        assert result.returncode == code, result.stderr
        return " ".join(result.stdout.decode().split()), result.stderr.decode()

    write(tmp_path, "server,Big,B-1,40,896,20000,1000,EUR")
    return command


def write(folder, *rows):
    (folder / "list.csv").write_text(HEADINGS + "\n".join(rows), encoding="utf-8")


def update(run, *words, **expected):
    return run("update", "p.geocluster", "-o", "p.geocluster", *words, **expected)


def project(folder):
    return load(str(folder / "p.geocluster"))


def memories_gib(folder):
    return {node.memory_mib // 1024 for design in project(folder).designs for node in design.nodes}


def server_price(folder):
    return price_rows(project(folder))[0].listed_price.once


@pytest.mark.every_case
def test_new_is_sized_and_priced_from_the_list(run, tmp_path):
    output, _ = run(*NEW, "--price-list", str(tmp_path / "list.csv"), "--markup", "10%")
    assert memories_gib(tmp_path) == {896}
    assert server_price(tmp_path) == 22_000
    assert "1 product was loaded from list.csv." in output
    assert "with a mark-up of 10 %" in output
    assert "instead of" not in output


@pytest.mark.every_case
@pytest.mark.parametrize("nodes", ["2+2", "auto"])
def test_import_is_sized_from_the_list_and_reports_those_sizes(run, tmp_path, nodes):
    (tmp_path / "vms.csv").write_text("Name,vCPU,Memory GB\na,4,64\nb,4,64\n", encoding="utf-8")
    output, _ = run("import", "vms.csv", "-o", "p.geocluster", "--nodes", nodes, "--price-list", "list.csv", "--json")
    document = json.loads(output)
    assert memories_gib(tmp_path) == {896}
    assert {variant["node_memory_mib"] for variant in document["variants"]} == {896 * 1024}
    assert (document["price_list"]["kind"], document["price_list"]["rows"]) == ("list", 1)


@pytest.mark.every_case
def test_update_changes_sizes_only_with_follow(run, tmp_path):
    run(*NEW)
    usual = memories_gib(tmp_path)
    output, _ = update(run, "--price-list", "list.csv")
    assert memories_gib(tmp_path) == usual != {896}
    assert "out of date" in output
    assert "Not in the list" not in output
    update(run, "--follow")
    assert memories_gib(tmp_path) == {896}


@pytest.mark.every_case
def test_a_newer_list_keeps_the_markup_and_says_what_changed(run, tmp_path):
    write(tmp_path, "server,Big,B-1,40,896,20000,1000,EUR", "server,Old,O-1,64,2048,90000,0,EUR")
    run(*NEW, "--price-list", "list.csv", "--markup", "10")
    write(tmp_path, "server,Big,B-1,40,896,30000,1000,EUR", "server,New,N-1,64,2048,,,")
    output, _ = update(run, "--price-list", "list.csv", "--follow")
    assert server_price(tmp_path) == 33_000
    assert "1 has no price" in output
    assert "New since the earlier list: 1. Gone: 1. With another price: 1 (in the variants: Big)." in output
    assert "EUR. Before, it cost ≈" in output
    update(run, "--markup", "0")
    assert server_price(tmp_path) == 30_000


@pytest.mark.every_case
def test_a_switch_and_a_repository_that_the_list_lacks_are_named(run, tmp_path):
    (tmp_path / "list.csv").write_text("Kind,Ports,Capacity,Price\nswitch,512,,90\nrepository,,1 TB,50\n", "utf-8")
    run(*NEW)
    output, _ = update(run, "--price-list", "list.csv", "--backup", "days=14", "--follow")
    assert "a switch with" in output
    assert "an array of" not in output


def test_a_size_that_the_list_lacks_is_named(run, tmp_path):
    write(tmp_path, "server,Tiny,T-1,2,16,900,0,EUR")
    output, _ = run(*NEW, "--price-list", "list.csv")
    assert "Not in the list, and so estimated: a server with" in output


@pytest.mark.every_case
def test_a_templates_list_sizes_a_new_project_unless_another_is_given(run, tmp_path):
    template = CompanyTemplate(product_list=list_of(server(40, 640, 15_000, currency="EUR")), currency="EUR")
    save_template(template, tmp_path / "firm.json")
    run(*NEW, "--template", "firm.json")
    assert memories_gib(tmp_path) == {640}
    run(*NEW, "--force", "--template", "firm.json", "--price-list", "list.csv")
    assert memories_gib(tmp_path) == {896}


@pytest.mark.every_case
def test_the_rate_names_a_new_projects_currency_before_the_list_does(run, tmp_path):
    run(*NEW, "--price-list", "list.csv", "--exchange-rate", "CZK=24")
    assert project(tmp_path).prices.currency == "CZK"
    assert server_price(tmp_path) == 20_000 * 24


@pytest.mark.every_case
def test_the_rate_of_a_lists_currency_stays_for_a_newer_list(run, tmp_path):
    run(*NEW, "--exchange-rate", "CZK=24")
    write(tmp_path, "server,Big,B-1,40,896,20000,1000,USD", "server,Other,O-1,64,2048,5,0,XYZ")
    output, _ = update(run, "--price-list", "list.csv", "--follow")
    assert "Prices in USD are converted to CZK at an assumed rate" in output
    assert "1 price in XYZ is left out" in output
    update(run, "--exchange-rate", "usd=1.25")
    update(run, "--price-list", "list.csv")
    assert server_price(tmp_path) == 20_000 / 1.25 * 24
    assert "the project's prices are in CZK" in update(run, "--exchange-rate", "GBP=0.8", code=2)[1]


def test_unreadable_rows_go_to_standard_error_up_to_a_limit(run, tmp_path):
    write(tmp_path, "server,Big 2-socket,B-1,40,896,20000,1000,EUR", *["server,C,C-1,,,5,,EUR"] * 25)
    output, errors = run(*NEW, "--price-list", "list.csv", "--json")
    assert errors.splitlines()[0].startswith("Row 3 (C) is left out")
    assert errors.splitlines()[20:] == ["5 more rows are left out."]
    assert len(json.loads(output)["price_list"]["problems"]) == 25


DRIVES = "Kind,Name,Capacity,Price\nSSD,Data 960,960,400\nSSD,Data 3840,3840,1500\n"
POOL = ("new", "p.geocluster", "--force", "--nodes", "2+2", "--storage", "s2d-stretch", "--vms", "100")


@pytest.mark.every_case
def test_a_held_back_row_is_named_and_moves_no_total(run, tmp_path):
    (tmp_path / "list.csv").write_text(DRIVES, encoding="utf-8")
    run(*POOL, "--price-list", "list.csv")
    without_row = project(tmp_path)
    (tmp_path / "list.csv").write_text(DRIVES + "SSD,Boot 120,120,25\n", encoding="utf-8")

    output, errors = run(*POOL, "--price-list", "list.csv")

    assert "Row 4 (Boot 120) is held back: “120” under “Capacity” has no unit, and may be in GB or in TB." in errors
    assert "1 row is held back" in output
    assert project(tmp_path).designs == without_row.designs
    assert price_rows(project(tmp_path)) == price_rows(without_row)


@pytest.mark.every_case
@pytest.mark.parametrize("command", ["new", "import", "update"])
def test_every_command_loads_a_list_of_held_back_rows_and_names_them_all(run, tmp_path, command):
    write(tmp_path, *[f"server,2 × 16C,S-{number},16,512,9000,,EUR" for number in range(25)])
    (tmp_path / "vms.csv").write_text("Name,vCPU,Memory GB\na,4,64\n", encoding="utf-8")
    words = {"new": NEW, "import": ("import", "vms.csv", "-o", "p.geocluster", "--nodes", "2+2")}
    if command == "update":
        run(*NEW)

    output, errors = run(
        *words.get(command, ("update", "p.geocluster", "-o", "p.geocluster")), "--price-list", "list.csv", "--json"
    )

    assert errors.count("is held back: “16” under “Cores” contradicts its description, which gives 32.") == 25
    assert len(json.loads(output)["price_list"]["problems"]) == 25
    assert len(project(tmp_path).prices.product_list.held_back) == 25


@pytest.mark.every_case
def test_a_templates_held_back_rows_are_named(run, tmp_path):
    product_list = read_price_file(
        Contents("list.csv", b"Kind,Name,Capacity,Price\narray,Module,32 GB,450")
    ).product_list
    save_template(CompanyTemplate(product_list=product_list), tmp_path / "firm.json")

    assert "Module is held back: “32 GB” under “Capacity” is outside" in run(*NEW, "--template", "firm.json")[1]
    assert "held back" not in run(*NEW, "--force", "--template", "firm.json", "--price-list", "list.csv")[1]


@pytest.mark.every_case
def test_a_currency_code_converts_the_price(run, tmp_path):
    run(*NEW, "--exchange-rate", "CZK=25")
    text = "Kind,CPUs,Cores,Memory,Price,Currency Code\nserver,2,32,768 GB,20000,USD\n"
    (tmp_path / "list.csv").write_text(text, encoding="utf-8")

    update(run, "--price-list", "list.csv", "--exchange-rate", "USD=1.25", "--follow")

    assert server_price(tmp_path) == 20_000 / 1.25 * 25


def test_refusals(run):
    assert "--markup needs a price list" in run(*NEW, "--markup", "5", code=2)[1]
    assert "missing.csv" in run(*NEW, "--price-list", "missing.csv", code=2)[1]
    run(*NEW)
    assert "is the input file" in run("update", "p.geocluster", "-o", "list.csv", "--price-list", "list.csv", code=2)[1]
    assert ".csv and .xlsx" in run("prices", "p.geocluster", "-o", "request.pdf", code=2)[1]


@pytest.mark.slow
def test_the_example_list_has_what_the_example_inventory_needs(run, tmp_path):
    for sample in (INVENTORY, PRICE_LIST):
        run("samples", "--copy", sample.name, ".")
    options = ("--nodes", "auto", "--storage", "any", "--price-list", "price-list.csv")
    output, errors = run("import", "inventory.csv", "-o", "p.geocluster", *options)
    assert not errors
    assert "Not in the list" not in output
    assert all(row.name.startswith("Example ") for row in project(tmp_path).prices.product_list.products)


TWO_PRICES = """Kind,Name,Cores,Memory,Supplier,Cost,Net price,List price
server,Big,40,896,Backroom Ltd,13579,17000,24680
"""


@pytest.mark.slow
def test_an_unclear_price_is_refused_until_its_column_is_named(run, tmp_path):
    (tmp_path / "list.csv").write_text(TWO_PRICES, encoding="utf-8")

    _, refusal = run(*NEW, "--price-list", "list.csv", code=2)
    output, _ = run(*NEW, "--price-list", "list.csv", "--price-column", "net price=Price")
    update(run, "--price-list", "list.csv")

    assert "“Net price”, “List price”" in refusal
    assert "“Net price” as Price. Not read: “Supplier”, “Cost”, “List price”." in output
    assert "2+2 uses: Big." in output
    assert server_price(tmp_path) == 17_000


PURCHASE = "Kind,Name,Cores,Memory,{heading}\nserver,Big,40,896,10000\n"


@pytest.mark.every_case
@pytest.mark.parametrize("heading", ["Purchase price", "Cost", "Nákupní cena", "Dealer price per year"])
def test_purchase_prices_are_refused_without_a_markup(run, tmp_path, heading):
    (tmp_path / "list.csv").write_text(PURCHASE.format(heading=heading), encoding="utf-8")

    _, refusal = run(*NEW, "--price-list", "list.csv", code=2)

    assert f"“{heading}”" in refusal
    assert "--markup" in refusal
    assert not (tmp_path / "p.geocluster").exists()


@pytest.mark.slow
def test_naming_the_column_of_purchase_prices_is_no_markup(run, tmp_path):
    (tmp_path / "list.csv").write_text(PURCHASE.format(heading="Dealer cost Q3"), encoding="utf-8")

    assert "--markup" in run(*NEW, "--price-list", "list.csv", "--price-column", "Dealer cost Q3=Price", code=2)[1]


@pytest.mark.every_case
@pytest.mark.parametrize(("markup", "price"), [("0", 10_000), ("15", 11_500)])
def test_the_markup_of_purchase_prices_holds_for_the_next_edition(run, tmp_path, markup, price):
    (tmp_path / "list.csv").write_text(PURCHASE.format(heading="Purchase price"), encoding="utf-8")

    run(*NEW, "--price-list", "list.csv", "--markup", markup)
    update(run, "--price-list", "list.csv")

    assert server_price(tmp_path) == price


@pytest.mark.slow
def test_selling_prices_without_a_markup_give_none_to_purchase_prices(run, tmp_path):
    run(*NEW, "--price-list", "list.csv", "--markup", "0")
    (tmp_path / "list.csv").write_text(PURCHASE.format(heading="Purchase price"), encoding="utf-8")

    update(run, "--price-list", "list.csv", code=2)

    assert server_price(tmp_path) == 20_000


@pytest.mark.slow
def test_no_other_column_reaches_an_export(run, tmp_path):
    (tmp_path / "list.csv").write_text(TWO_PRICES, encoding="utf-8")
    run(*NEW, "--price-list", "list.csv", "--price-column", "Net price=Price")

    run("export", "p.geocluster", "-o", "out", "--slides")
    run("prices", "p.geocluster", "-o", "out/request.csv")

    texts = {path.name: all_text(path) for path in (*(tmp_path / "out").rglob("*.*"), tmp_path / "p.geocluster")}
    assert any(re.search(r"\b17,000\b", text) for text in texts.values())
    assert [name for name, text in texts.items() if re.search(r"Backroom|\b13,?579\b|\b24,?680\b", text)] == []


def all_text(path):
    if path.suffix == ".pdf":
        return " ".join(page.extract_text() for page in PdfReader(path).pages)
    if not zipfile.is_zipfile(path):
        return path.read_text(encoding="utf-8", errors="ignore")
    with zipfile.ZipFile(path) as archive:
        return " ".join(archive.read(name).decode(errors="ignore") for name in archive.namelist())
