"""The bills name the products of the firm's price list, and show no row that the design does not use."""

import io

import pytest
from openpyxl import load_workbook

from designer.model.product_size import ProductKind
from designer.model.project import Project
from designer.persistence.files import save
from tests.support.commands import in_process
from tests.support.estates import estate
from tests.support.price_lists import array, drive, product, server, with_list
from tests.support.written_files import markup_of, pdf_text

UNUSED = server(128, 4096, 987_654, name="Secret model", number="SECRET-1")


def written(tmp_path, project, name, *options, command="report"):
    save(project, tmp_path / "p.geocluster")
    result = in_process(command, tmp_path / "p.geocluster", "-o", tmp_path / name, *options)
    assert result.returncode == 0, result.stderr
    return (tmp_path / name).read_bytes()


def text_of(data):
    if data.startswith(b"%PDF"):
        return pdf_text(data)
    return markup_of(data) if data.startswith(b"PK") else data.decode()


def pool_project(*rows):
    return with_list(Project(designs=(estate("s2d-stretch", (2, 2), 8),)), *rows, UNUSED)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "profile"), [("a.docx", "hld"), ("a.docx", "lld"), ("a.pdf", "hld")])
def test_a_bill_has_name_and_part_number_and_no_assumed_cpu(tmp_path, name, profile):
    project = pool_project(server(24, 384, 18_000, name="Model {24}", number="SRV-24"), drive(7153, 2000, name="SSD"))

    text = text_of(written(tmp_path, project, name, "--profile", profile))

    assert "Model {24}" in text
    assert (text.count("SRV-24"), text.count("NV-7153")) == (1, 1)
    assert "Xeon" not in text
    assert "Secret" not in text


@pytest.mark.every_case
@pytest.mark.parametrize("number", ["00123", "1E5", "=1+1", "3-4"])
def test_a_part_number_stays_text_in_the_workbook(tmp_path, number):
    project = with_list(Project(designs=(estate("none", (2, 0), 4),)), server(24, 384, 9000, name="1,5", number=number))

    heading, servers, *_ = load_workbook(io.BytesIO(written(tmp_path, project, "a.xlsx")))["Bill"].iter_rows()

    assert [cell.value for cell in heading[-2:]] == ["Name", "Part number"]
    assert [(cell.value, cell.data_type) for cell in servers[-2:]] == [("1,5", "s"), (number, "s")]


@pytest.mark.every_case
def test_the_workbook_names_each_circuit_and_says_what_is_not_listed(tmp_path):
    design = estate("active-active", (2, 2), 8)
    circuit = product(ProductKind.CIRCUIT, 0, 7000, number="WAN", rate_mbit=design.network_links[0].rate_mbit)
    tiny = array(1, 100, kind=ProductKind.ACTIVE_ACTIVE_ARRAY)
    project = with_list(Project(designs=(design,)), circuit, tiny)

    rows = list(load_workbook(io.BytesIO(written(tmp_path, project, "a.xlsx")))["Bill"].values)

    assert [row[-2] for row in rows if row[0] == "Storage" and "Array" in row[1]] == ["not in the price list"]
    assert {row[-1] for row in rows if row[0] == "Links"} - {None} == {"WAN"}


@pytest.mark.every_case
def test_a_diagram_holds_nothing_of_the_list(tmp_path):
    text = text_of(written(tmp_path, pool_project(drive(7153, 4321, 0)), "a.drawio", command="draw"))

    assert "listed" not in text
    assert "4321" not in text
