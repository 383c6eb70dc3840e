"""Every output says which variant it shows."""

import json

import pytest
from openpyxl import load_workbook

from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.commands import in_process

pytestmark = pytest.mark.slow


@pytest.fixture
def run(tmp_path):
    """Only the second variant restarts VMs on site, so it ranks first."""
    designs = tuple(build(Blueprint(nodes, nodes, WitnessPlace.THIRD, vms=nodes)) for nodes in (1, 2))
    save(Project(designs=designs), tmp_path / "p.geocluster")
    return lambda command, *options: in_process(command, "p.geocluster", *options, cwd=tmp_path)


def test_a_command_keeps_the_first_variant_and_names_the_others(run, tmp_path):
    assert "“1+1”. The project also has two-plus-two" in run("draw", "-o", "x.svg").stderr.decode()
    assert "Variant: 1+1" in (tmp_path / "x.svg").read_text(encoding="utf-8")
    assert not run("check", "--design", "1+1").stderr
    assert b"also has" not in run("simulate", "--drain", "unknown").stderr


def test_runbook_and_workbook_are_of_the_variant_that_ranks_first(run, tmp_path):
    run("runbook", "-o", "x.md")
    run("report", "-o", "x.xlsx")

    assert "2+2" in (tmp_path / "x.md").read_text(encoding="utf-8")
    assert all("2+2" in sheet.oddFooter.left.text for sheet in load_workbook(tmp_path / "x.xlsx"))


def test_json_lists_the_differences_of_the_compared_variants(run):
    first, *_ = json.loads(run("compare", "--json").stdout)["differences"]

    assert (first["fact"], first["values"]) == ("vms", {"one-plus-one": "1 VM", "two-plus-two": "2 VMs"})
    assert json.loads(run("compare", "--json", "--designs", "1+1").stdout)["differences"] == []


def test_compare_names_unequal_equipment(run, tmp_path):
    small, large = (build(Blueprint(nodes, nodes, WitnessPlace.THIRD)) for nodes in (1, 2))
    small = small.evolve(arrays=tuple(array.evolve(model="CX4-960") for array in small.arrays))
    save(Project(designs=(small, large)), tmp_path / "p.geocluster")
    text = "Array model: CLARiiON CX4-960 in “1+1”; CLARiiON CX4-240 in “2+2”."

    assert json.loads(run("compare", "--json").stdout)["unequal"] == [{"designs": [small.id, large.id], "text": text}]
    assert text in " ".join(run("compare").stdout.decode().split())
