"""The as-built document sets the design beside the collector's output."""

import json
from pathlib import Path

import pytest

from designer.base.errors import DesignerError
from designer.cli.main import main
from designer.model.era import Era
from designer.planning.blueprint import Blueprint, build
from designer.report.collected import read_collected
from designer.report.content import Section, Table, walk
from designer.report.sections.installed_state import installed_state_section
from tests.support.plain_texts import plain, prose_of
from tests.support.written_files import pdf_text

DESIGN = build(Blueprint(1, 1, era=Era.W2019, vms=50))


def section(folder: Path, **lists: object) -> Section:
    path = folder / "hyper-v.json"
    path.write_text(json.dumps({"Format": "geocluster/inventory/2", **lists}), "utf-8")
    return installed_state_section(DESIGN, read_collected(path))


def tables(chapter: Section) -> list[list[tuple[str, ...]]]:
    found = (block for block in walk((chapter,)) if isinstance(block, Table))
    return [
        [tuple(plain(cell).strip() for cell in row) for row in table.rows if isinstance(row, tuple)] for table in found
    ]


def test_a_difference_is_listed_with_both_values(tmp_path: Path) -> None:
    differences, settings = tables(section(tmp_path, Cluster=[{"Name": "HVCLUSTER", "CrossSiteThreshold": 7}]))

    assert differences == [("HVCLUSTER", "CrossSiteThreshold", "20", "7 (differs)", "")]
    assert ("HVCLUSTER", "Name", "HVCLUSTER", "HVCLUSTER") in settings
    assert ("HVCLUSTER", "SameSubnetThreshold", "20", "not reported") in settings


def test_every_missing_vm_is_named(tmp_path: Path) -> None:
    differences, _ = tables(section(tmp_path, VMs=[]))

    assert [name for row in differences for name in row[0].split(", ")] == [vm.name for vm in DESIGN.vms]


@pytest.mark.parametrize("made", ["yesterday", "2026-1", "a-b-c", None])
def test_an_unreadable_date_is_left_out(tmp_path: Path, made: str | None) -> None:
    assert "read from the installation." in prose_of(section(tmp_path, Made=made))


def test_without_an_output_the_values_are_left_to_fill_in() -> None:
    chapter = installed_state_section(DESIGN, None)
    (settings,) = tables(chapter)

    assert "does not confirm the installation" in prose_of(chapter)
    assert {row[-1] for row in settings} == {""}
    assert {"HVCLUSTER", "P1, S1", "VM-01 and 49 more"} <= {row[0] for row in settings}


def test_another_file_is_refused_by_name(tmp_path: Path) -> None:
    path = tmp_path / "other.json"
    path.write_text("{}", "utf-8")

    with pytest.raises(DesignerError, match=r"other\.json is not the output"):
        read_collected(path)


@pytest.mark.slow
def test_the_command_compares_only_in_the_as_built_document(tmp_path: Path) -> None:
    project, output = str(tmp_path / "m.geocluster"), tmp_path / "m.pdf"
    main(["new", project, "--nodes", "1+1", "--era", "2019"])
    section(tmp_path, Cluster=[{"Name": "OTHER"}])
    words = ["report", project, "-o", str(output), "--collected", str(tmp_path / "hyper-v.json")]

    assert main(words) == 2
    assert main([*words, "--profile", "as-built"]) == 0
    assert "OTHER (differs)" in pdf_text(output.read_bytes())
