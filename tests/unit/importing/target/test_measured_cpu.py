"""Six VMs keep 36 cores busy, or 43.2 after growth. Their 48 vCPUs alone would ask for 14.4."""

import json

import pytest

from designer.assessment.assess import assess
from designer.model.workload import MemoryKind
from designer.persistence.files import load, save
from designer.planning.sizing.nodes import size_of, with_sized_nodes
from tests.support.commands import in_process
from tests.support.designs import changed_all
from tests.support.findings import found
from tests.support.workbooks import workbook

pytestmark = pytest.mark.every_case


def _imported(folder, *options):
    def sheet(heads, cells):
        return [("VM", *heads), *((f"app{number}", *cells) for number in range(6))]

    sheets = {
        "vInfo": sheet(("CPUs", "Memory", "Provisioned MiB", "In Use MiB"), (8, 16_384, 102_400, 20_480)),
        "vCPU": sheet(("CPUs", "Max", "Overall"), (8, 20_800, 15_600)),
        "vMemory": sheet(("Consumed",), (10_000,)),
    }
    (folder / "busy.xlsx").write_bytes(workbook(sheets))
    done = in_process("import", "busy.xlsx", "-o", "b.geocluster", "--json", *options, cwd=folder)
    return load(folder / "b.geocluster"), json.loads(done.stdout)["variants"][0]


@pytest.mark.parametrize(("nodes", "storage"), [("2+2", "activecluster"), ("3+2", "hyper-v-replica"), ("3+0", "none")])
def test_two_survivors_get_the_cores_and_fewer_miss_a_target(tmp_path, nodes, storage):
    project, printed = _imported(tmp_path, "--nodes", nodes, "--storage", storage)
    (design,) = project.designs
    small = changed_all(design, "nodes", cores_per_socket=10)

    assert {size_of(node).cores for node in design.nodes} == {32}
    assert (printed["cores_per_socket"], printed["measured_cpu_percent"]) == (16, 68)
    assert not found(design, "ME15")
    assert "108\u00a0%" in str(found(small, "ME15")[0].message)
    assert "cpu-size" in [check.id for check in assess(small, project).targets if check.is_met is False]


def test_a_proposal_has_the_cores_at_each_site(tmp_path):
    project, _ = _imported(tmp_path, "--nodes", "auto")

    assert sum(size_of(node).cores for node in project.designs[0].nodes_in("site-s")) >= 43.2


def test_idle_vms_get_the_cores_of_their_vcpu_ratio(tmp_path):
    project, _ = _imported(tmp_path, "--nodes", "1+1", "--vcpu-ratio", "1")
    idle = with_sized_nodes(changed_all(project.designs[0], "vms", measured_millicores=10))

    assert {size_of(node).cores for node in idle.nodes} == {64}


@pytest.mark.parametrize(
    ("kind", "minimum", "renewed"), [("static", 360, 12_000), ("dynamic", 360, 12_000), ("static", 2048, 2048)]
)
def test_an_update_completes_an_older_import_and_keeps_an_edited_minimum(tmp_path, kind, minimum, renewed):
    project, _ = _imported(tmp_path, "--nodes", "1+1")
    (design,) = project.designs
    from_active = design.vms[0].memory.evolve(kind=MemoryKind(kind), demand_mib=300, minimum_mib=minimum)
    older = changed_all(design, "vms", measured_millicores=None, used_disk_gib=None, memory=from_active)
    save(project.evolve(designs=(older,)), tmp_path / "b.geocluster")

    in_process("update", "b.geocluster", "-o", "u.geocluster", "--inventory", "busy.xlsx", cwd=tmp_path)

    vm = load(tmp_path / "u.geocluster").designs[0].vms[0]
    assert (vm.measured_millicores, vm.used_disk_gib) == (6000, 20)
    assert (vm.memory.demand_mib, vm.memory.minimum_mib) == (10_000, renewed)
