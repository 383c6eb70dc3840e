"""``--size-arrays-by`` and ``--data-reduction``."""

from pathlib import Path

import pytest

from designer.persistence.files import load
from designer.planning.sizing.array_need import ordered_gib
from tests.support.commands import in_process

VMS = "Name,vCPU,Memory (GiB),Disk (GiB),Used space (GiB)\nerp,8,32,20480,10240\nweb,4,8,20480,10240\n"


def imported(folder: Path, *options: str) -> Path:
    (folder / "vms.csv").write_text(VMS, encoding="utf-8")
    in_process("import", "vms.csv", "-o", "client.geocluster", *options, cwd=folder)
    return folder / "client.geocluster"


def capacities_tib(file: Path) -> set[float]:
    return {ordered_gib(design, array) / 1024 for design in load(file).designs for array in design.arrays}


@pytest.mark.slow
@pytest.mark.parametrize("nodes", ["2+1,2+2", "auto"])
def test_an_import_sizes_every_variant(tmp_path, nodes):
    file = imported(tmp_path, "--nodes", nodes, "--size-arrays-by", "used", "--data-reduction", "2")

    assert capacities_tib(file) == {15}


def test_an_import_without_new_nodes_keeps_the_requirements(tmp_path):
    file = imported(tmp_path, "--size-arrays-by", "used", "--data-reduction", "2")

    requirements = load(file).designs[0].cluster.requirements
    assert (requirements.size_arrays_by, requirements.data_reduction) == ("used", 2)


@pytest.mark.slow
@pytest.mark.parametrize(("typed", "tib"), [("2,5", 12), ("2", 15), ("2:1", 15), ("2.5 : 1", 12)])
def test_an_update_reads_a_ratio_as_people_type_it(tmp_path, typed, tib):
    file = imported(tmp_path, "--nodes", "2+2")

    in_process("update", file, "-o", file, "--size-arrays-by", "used", "--data-reduction", typed, "--follow")

    assert capacities_tib(file) == {tib}


@pytest.mark.parametrize("typed", ["0.5", "1:2", "50%", "nan", ""])
def test_a_bad_ratio_is_refused(tmp_path, typed):
    done = in_process("update", "any.geocluster", "-o", "any.geocluster", "--data-reduction", typed, cwd=tmp_path)

    assert done.returncode == 2
    assert "--data-reduction must be a number from 1 to 20" in done.stderr.decode()


@pytest.mark.slow
@pytest.mark.parametrize(("basis", "is_thin"), [("used", True), ("provisioned", False)])
def test_the_runbook_creates_thin_luns(tmp_path, basis, is_thin):
    file = imported(tmp_path, "--nodes", "2+2", "--size-arrays-by", basis)

    in_process("runbook", file, "-o", tmp_path / "runbook.md")

    assert ("Create the LUNs thin" in (tmp_path / "runbook.md").read_text(encoding="utf-8")) == is_thin
