"""What affects only a part is not said of the whole: neither a short server nor a tier that stays off."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.failure_lines import failure_lines
from designer.assessment.fixed_sizes import fixed_shortages
from designer.assessment.risk_texts import what_happens
from designer.model.value_kind import ValueKind
from designer.model.workload import VmMemory
from designer.planning.generate import generate
from tests.support.client_facts import unnamed
from tests.support.designs import changed, changed_all, with_settings
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("cores", "is_named"), [(19, True), (20, False)])
def test_of_a_set_server_only_what_is_short_is_named(cores, is_named):
    """120 VMs of 2 vCPUs, at 3 to a core, need 40 cores in each of two surviving nodes."""
    design = changed_all(sample_project("stretch-or-replicate").designs[2], "vms", vcpus=2)
    design = changed_all(design, "nodes", sockets=2, cores_per_socket=cores, memory_mib=512 * 1024)
    design = changed_all(design, "nodes", set_values=(ValueKind.MEMORY, ValueKind.CPU))
    design = with_settings(design, "requirements", vcpus_per_core=3, workload_growth_percent=0)

    named = [str(line).partition(" ")[0] for line in fixed_shortages(Assessment(generate(design)))]

    assert named == (["Memory", "Cores"] if is_named else ["Memory"])


def test_a_set_server_at_a_site_that_has_enough_is_not_blamed():
    """Six VMs of 100 GiB do not fit on two nodes of 256 GiB. At the primary site, the others make up for P1."""
    design = changed_all(unnamed().design("replica"), "vms", memory=VmMemory(startup_mib=100 * 1024))
    for node_id, gib in (("p1", 320), ("s1", 256), ("s2", 256)):
        design = changed(design, "nodes", node_id, memory_mib=gib * 1024, set_values=(ValueKind.MEMORY,))

    named = [str(line).partition(":")[0] for line in fixed_shortages(Assessment(generate(design)))]

    assert named == ["Memory (S1 and S2)"]


def test_vms_that_are_kept_at_one_site_do_not_hide_the_failover_of_the_others():
    design = sample_project("stretch-or-replicate").design("three-plus-three")
    failure = next(it for it in Assessment(design).failure_classes if str(it.name) == "all switches of a site")

    *others, local = (str(what_happens(design, failure.of_line(line))) for line in failure_lines(design, failure.worst))

    assert others
    assert all("VMs restart at the other site." in said for said in others)
    assert local == "40 VMs cannot leave their site."
    note = str(failure.worst.gravest.impact.note)
    assert note.startswith("40 VMs that are kept at one site; the others: Automatic failover")
