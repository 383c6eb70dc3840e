"""While a VM's size is assumed, no output calls a target for capacity met."""

import json

import pytest

from designer.assessment.assess import Assessment
from designer.comparison.compare import compare
from designer.editing.requirements.vms import VmEdit
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.importing.target_options import Target
from designer.model.project import Project
from designer.model.workload import SizeKind
from designer.persistence.files import load
from designer.planning.storage_choice import Variant
from designer.report.sections.hld.scope import current_state_section
from tests.support.commands import in_process
from tests.support.designs import changed_all, with_settings

CAPACITY = ("headroom", "vcpu-ratio", "disk-space")
WITHOUT_MEMORY = "Name,vCPU,Disk GB\nerp,8,800\nsql,16,4000"


@pytest.fixture(scope="module")
def designs():
    _, reading = read(Contents("list.csv", WITHOUT_MEMORY.encode()))
    return reading.drafted(ImportOptions(target=Target(nodes=(Variant(2, 2), Variant(1, 1))))).designs


def verdicts(design):
    return [Assessment(design).target(target).is_met for target in CAPACITY]


def test_the_targets_for_capacity_are_assessed_once_the_sizes_are_entered(designs):
    design = designs[0]
    entered = changed_all(design, "vms", memory=design.vms[0].memory.evolve(startup_mib=2048))

    assert verdicts(design) == [None, None, None]
    assert verdicts(changed_all(design, "vms", vcpus=4)) == [None, None, None]
    assert verdicts(entered) == [True, True, True]
    assert verdicts(VmEdit(design, entered).applied_to(designs[1])) == [True, True, True]


def test_a_target_that_is_missed_with_assumed_sizes_stays_missed(designs):
    strict = with_settings(designs[0], "requirements", vcpus_per_core=0.5)

    assert verdicts(changed_all(strict, "nodes", sockets=1, cores_per_socket=16))[1] is False


@pytest.mark.slow
def test_the_ranking_is_that_of_confirmed_sizes(designs):
    confirmed = tuple(changed_all(design, "vms", assumed_sizes=()) for design in designs)
    assumed, known = (compare(Project(designs=own)).recommendation for own in (designs, confirmed))

    assert (assumed.design, assumed.tied_with) == (known.design, known.tied_with)


@pytest.mark.every_case
def test_no_command_calls_every_target_met(tmp_path):
    (tmp_path / "list.csv").write_text(WITHOUT_MEMORY, "utf-8")
    imported = in_process("import", "list.csv", "-o", "a.geocluster", "--nodes", "1+1,2+2", "--json", cwd=tmp_path)
    updated = in_process("update", "a.geocluster", "-o", "b.geocluster", "--json", cwd=tmp_path)
    compared = in_process("compare", "a.geocluster", cwd=tmp_path).stdout.decode()

    for result in (imported, updated):
        assert json.loads(result.stdout)["variants"][1]["meets_targets"] is None
    assert "capacity are not assessed" in " ".join(compared.split())
    assert "meets every target" not in compared
    assert "All met" not in compared


@pytest.mark.every_case
@pytest.mark.parametrize("options", [(), ("--anonymise",), ("--language", "cs", "--anonymise")])
def test_a_project_of_format_15_knows_its_defaults(tmp_path, options):
    (tmp_path / "list.csv").write_text(WITHOUT_MEMORY, "utf-8")
    in_process("import", "list.csv", "-o", "a.geocluster", *options, cwd=tmp_path)
    stored = json.loads((tmp_path / "a.geocluster").read_text("utf-8")) | {"schema": 15}
    for vm in stored["designs"][0]["vms"]:
        del vm["assumed_sizes"]
    stored["designs"][0]["vms"][0]["memory"]["startup_mib"] = 8192
    (tmp_path / "old.geocluster").write_text(json.dumps(stored), "utf-8")

    assert [vm.assumed_sizes for vm in load(tmp_path / "old.geocluster").designs[0].vms] == [(), (SizeKind.MEMORY,)]


@pytest.mark.every_case
@pytest.mark.parametrize(("cell", "is_reported"), [("256-512", True), ("512", False)])
def test_the_current_state_says_that_its_totals_lack_a_size(tmp_path, cell, is_reported):
    (tmp_path / "list.csv").write_text(f"Name,vCPUs,Memory GB,Disk GB\nerp,8,64,800\nsql,16,{cell},4000\n", "utf-8")
    answer = ("--size", "sql:memory=default") if is_reported else ()
    in_process("import", "list.csv", "-o", "a.geocluster", "--nodes", "1+1", *answer, cwd=tmp_path)

    totals = current_state_section(load(tmp_path / "a.geocluster").estate).blocks[0]

    assert ("a size of 1 VM" in str(totals.text)) == is_reported
