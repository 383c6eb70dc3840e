"""What nobody has confirmed is listed once, and leaves the list when it is confirmed or stated."""

import json

import pytest

from designer.comparison.assumptions import assumptions_of
from designer.editing.requirements.commands import ConfirmAssumptions, SetFact
from designer.editing.revision.revise import revise
from designer.persistence.files import load
from tests.support.commands import in_process
from tests.support.shipped import sample_project

pytestmark = pytest.mark.every_case

USUAL = {
    "third-site", "no-backup", "distance", "automatic-site-recovery", "restart-on-site", "automatic-recovery",
    "write-rate", "headroom", "vcpu-ratio",
}  # fmt: skip


@pytest.fixture(scope="module")
def imported(tmp_path_factory):
    """A list of VMs that says nothing else, as 1+1 and 2+2."""
    folder = tmp_path_factory.mktemp("assumed")
    inventory, file = folder / "vms.csv", folder / "client.geocluster"
    inventory.write_text(
        "Name,vCPUs,Memory GiB,Disk GiB\n" + "".join(f"vm{n},4,64,500\n" for n in range(6)), encoding="utf-8"
    )
    assert (
        in_process("import", inventory, "-o", file, "--nodes", "1+1,2+2", "--storage", "storage-replica").returncode
        == 0
    )
    return file


def ids(project):
    return {assumption.id for assumption in assumptions_of(project.designs)}


def test_an_import_assumes_a_third_site_the_distance_the_targets_the_writes_and_no_backup(imported):
    assert ids(load(imported)) == USUAL


@pytest.mark.parametrize("confirmed", sorted(USUAL - {"distance"}))
def test_confirming_one_takes_it_off_the_list_of_all_variants(imported, confirmed):
    project = load(imported)
    first = project.designs[0].id

    assert ids(revise(project, ConfirmAssumptions(first, (confirmed,)), first).project) == USUAL - {confirmed}


def test_so_does_stating_a_value(imported):
    """This import has no distance, so there is none to confirm."""
    project = load(imported)
    first = project.designs[0].id

    assert ids(revise(project, SetFact(first, "distance", 35), first).project) == USUAL - {"distance"}


def test_json_lists_first_what_could_change_the_ranking(imported):
    """Only the default of a restart on site keeps the cheaper 1+1 from the first place."""
    assumed = json.loads(in_process("compare", imported, "--json").stdout)["assumed"]

    assert {"restart-on-site", "distance"} == {entry["id"] for entry in assumed[:2]}
    assert {entry["id"] for entry in assumed} == USUAL
    assert all(set(entry) == {"id", "text", "value"} and all(entry.values()) for entry in assumed)


@pytest.mark.parametrize("name", ["article", "three-variants"])
def test_the_clients_of_the_first_samples_have_confirmed_everything(name):
    assert ids(sample_project(name)) == set()
