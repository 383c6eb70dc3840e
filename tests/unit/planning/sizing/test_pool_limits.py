"""Generated pools keep to Microsoft's limits for raw capacity (S102) and to its advice on volumes (S100)."""

from collections import Counter
from pathlib import Path

import pytest

from designer.model.design import Design
from designer.persistence.files import load
from tests.support.commands import in_process
from tests.support.findings import found

ON_POOLS = "--site-storage s2d"


def made(folder: Path, *words: str | Path) -> tuple[tuple[Design, ...], str]:
    """Run ``new`` or ``import``, and return the variants and the printed text on one line."""
    done = in_process(*words, cwd=folder)
    assert done.returncode == 0, done.stderr.decode()
    return load(folder / "out.geocluster").designs, " ".join(done.stdout.decode().split())


def new(folder: Path, options: str) -> Design:
    (design,), _ = made(folder, "new", "out.geocluster", *options.split())
    return design


def imported(folder: Path, disk_gib: int, options: str) -> tuple[tuple[Design, ...], str]:
    """Import six small file servers, each with disks of this size."""
    rows = [f"file{number},4,16,{disk_gib}" for number in range(6)]
    (folder / "vms.csv").write_text("\n".join(("Name,vCPU,Memory GiB,Disk GiB", *rows)), "utf-8")
    return made(folder, "import", "vms.csv", "-o", "out.geocluster", *options.split())


@pytest.mark.parametrize(
    ("options", "count"),
    [
        (f"--nodes 2+0 {ON_POOLS} --vms 1", 4),
        (f"--nodes 3+0 {ON_POOLS}", 6),
        (f"--nodes 16+0 {ON_POOLS}", 16),
        (f"--nodes 5+2 {ON_POOLS} --storage hyper-v-replica", 5),
        ("--nodes 3+3 --storage s2d-campus", 6),
        (f"--nodes 3+0 {ON_POOLS} --volumes 4", 4),
        ("--nodes 3+0 --storage none", 4),
    ],
)
def test_a_pool_gets_a_multiple_of_its_nodes_unless_the_number_is_given(options, count, tmp_path: Path) -> None:
    design = new(tmp_path, options)

    assert [lun.id for lun in design.luns] == [f"lun-{number:02d}" for number in range(1, count + 1)]


def test_each_pool_of_a_stretch_cluster_gets_a_multiple_of_its_nodes(tmp_path: Path) -> None:
    design = new(tmp_path, "--nodes 4+4 --storage s2d-stretch --spread")

    assert Counter(lun.r1.array for lun in design.luns if lun.csv) == {"pool-p": 4, "pool-s": 4}


def test_much_data_is_divided_into_volumes_of_at_most_64_tb(tmp_path: Path) -> None:
    # Six VMs of 20,000 GiB need 6 × 20,000 × 1.2 ÷ 0.8 = 180,000 GiB: 12 volumes of 16,000 GiB, or 15 on five nodes.
    (design,), _ = imported(tmp_path, 20_000, f"--nodes 5+0 {ON_POOLS}")

    assert len(design.luns) == 15
    assert max(lun.r1.size_gib for lun in design.luns) == 30_000


@pytest.mark.every_case
def test_the_proposal_has_enough_nodes_for_the_disks(tmp_path: Path) -> None:
    # 6 × 25,000 GiB × 1.2 ÷ 0.8 × 3 copies are 725 TB, and the reserve 31 TB. On 2016 a node takes twelve drives of
    # 7.68 TB, or 92 TB, so eight nodes (737 TB) are too few.
    options = f"--nodes auto --era 2016 --storage none,hyper-v-replica {ON_POOLS}"

    designs, text = imported(tmp_path, 25_000, options)

    assert sorted(design.id for design in designs) == ["nine-plus-nine", "nine-plus-zero"]
    assert "has errors" not in text


@pytest.mark.every_case
def test_the_listed_sizes_stay_below_the_limit_of_the_pool(tmp_path: Path) -> None:
    designs, _ = imported(tmp_path, 25_000, f"--nodes auto --era 2016 {ON_POOLS}")

    assert len(designs[0].nodes) == 9
    assert not any(found(design, "SD20") for design in designs)


@pytest.mark.every_case
def test_a_single_host_is_not_proposed_for_a_petabyte(tmp_path: Path) -> None:
    designs, _ = imported(tmp_path, 50_000, "--nodes auto --storage hyper-v-replica")

    assert designs[0].id == "two-plus-two"


@pytest.mark.every_case
def test_an_error_is_named_beside_a_missed_target(tmp_path: Path) -> None:
    # 6 × 50,000 GiB in three copies exceed the petabyte of a pool on 2016, with any number of nodes.
    _, text = imported(tmp_path, 50_000, f"--nodes auto --era 2016 --storage none,hyper-v-replica {ON_POOLS}")

    assert "single-site S2D misses a target" in text
    assert "single-site S2D has errors: Raw capacity above the limit" in text


def test_an_import_says_where_the_given_nodes_have_too_many_drives(tmp_path: Path) -> None:
    _, text = imported(tmp_path, 25_000, f"--nodes 2+0 --era 2016 {ON_POOLS}")

    assert "the drives exceed the limits" in text
