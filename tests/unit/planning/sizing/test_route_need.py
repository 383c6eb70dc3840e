"""A rented route has the lowest usual rate that carries its sum, and at which live migration passes its checks.

The arrays of these designs mirror over Fibre Channel, so the routes carry no storage traffic. At 94 % goodput, routes
of 1, 2 and 5 Gbit/s copy 112, 224 and 560 MiB/s.
"""

import json

import pytest

from designer.assessment.assess import Assessment
from designer.editing.commands.properties import with_setting
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import VM_TRAFFIC
from designer.editing.revision.revise import revise
from designer.model.policy import MigrationTransport
from designer.model.project import Project
from designer.model.requirements import FactOrigin
from designer.persistence.codec import decode, encode
from designer.planning.generate import generate
from designer.planning.sizing.route_need import least_route_mbit, route_needs
from designer.report.content import texts_in
from designer.report.sections.hld.route_traffic import route_traffic_table
from tests.support.designs import changed_all
from tests.support.findings import found
from tests.support.routes import between_sites

GIB = 1024


def estate(vms=4, nodes=2, memory_gib=4, **changes):
    return between_sites("activecluster", nodes, vms=vms, vm_memory_mib=memory_gib * GIB, **changes)


def with_busy_vm(design, **load):
    first, *others = design.vms
    return generate(design.evolve(vms=(first.evolve(name="erp", **load), *others)))


def with_vm_traffic(design, mbit):
    return revise(Project(designs=(design,)), SetFact(design.id, VM_TRAFFIC.id, mbit)).project.designs[0]


def rates(design):
    return {route.rate_mbit for route in design.routes}


def need_of(design):
    return route_needs(design)[design.routes[0].id]


def explanation(design):
    return " | ".join(map(str, texts_in((route_traffic_table(Assessment(design)),)))).replace("\u00a0", " ")


def test_a_few_vms_get_the_least_rate_of_live_migration():
    design = estate()

    assert rates(design) == {1000}
    assert "minimum link speed for live migration | 960 Mbit/s | Needed | rounded up | 1 Gbit/s" in explanation(design)


@pytest.mark.parametrize(("each_mbit", "rate_mbit"), [(0, 1000), (10, 1000), (30, 2000), (31, 5000)])
def test_each_vm_adds_its_own_traffic(each_mbit, rate_mbit):
    """A site's 30 VMs of 4 GiB are 1,030,792 Mbit, which need 152.3 Mbit/s for two hours."""
    design = with_vm_traffic(estate(vms=60), each_mbit)

    assert need_of(design).sum_mbit == pytest.approx(152.3 + 60 * each_mbit, abs=0.1)
    assert rates(design) == {rate_mbit}


def test_the_document_calls_the_vms_traffic_our_assumption_until_it_is_confirmed():
    assumed = estate(vms=60)
    confirmed = with_vm_traffic(assumed, 10)

    basis = "10 Mbit/s for each of the 60 VMs that can run at the other site"
    assert f"{basis} (assumed) | 600 Mbit/s" in explanation(assumed)
    assert VM_TRAFFIC.origin(confirmed) is FactOrigin.STATED
    assert "for each of the 60 VMs that can run at the other site | 600" in explanation(confirmed)


def test_vms_that_never_leave_the_primary_site_add_no_traffic():
    design = estate(vms=60)
    at_primary = {node.id for node in design.nodes_in(design.sites[0].id)}
    staying = [vm.id for vm in design.vms if vm.node in at_primary][:10]
    design = design.evolve(vms=tuple(vm.evolve(kept_local=vm.id in staying) for vm in design.vms))

    assert need_of(design).vm_mbit == 50 * 10
    assert "for each of the 50 VMs that can run at the other site (assumed) | 500" in explanation(design)


def test_a_busy_vm_gets_the_lowest_rate_at_which_it_converges():
    design = with_busy_vm(estate(), dirty_mib_s=300)

    assert (rates(design), need_of(design).busy_vm) == ({5000}, "erp")
    assert not found(design, "MG06")
    assert "the VM erp migrates smoothly, minus the traffic above | 4,960 Mbit/s" in explanation(design)
    assert rates(with_busy_vm(design, dirty_mib_s=10)) == {1000}


def test_a_busy_vm_is_not_named_where_the_sum_needs_as_much():
    design = with_vm_traffic(with_busy_vm(estate(), dirty_mib_s=300), 1000)

    assert (rates(design), need_of(design).busy_vm) == ({5000}, None)


def test_a_finding_that_no_route_removes_raises_nothing():
    """The VM never converges, but its 1,500 MiB pause it for only 13.4 s, which TCP sessions tolerate."""
    design = with_busy_vm(estate(), dirty_mib_s=100_000, hot_set_mib=1500)

    assert (rates(design), need_of(design).busy_vm) == ({1000}, None)
    assert found(design, "MG06")


@pytest.mark.parametrize(("target_ms", "is_sensitive", "rate_mbit"), [(9000, False, 2000), (None, True, 5000)])
def test_a_blackout_target_and_a_guest_cluster_count(target_ms, is_sensitive, rate_mbit):
    """1,500 MiB take 13.4, 6.7 and 2.7 s, and the rest of the blackout under 1 s. A guest cluster tolerates 5 s."""
    design = with_setting(estate(), "targets.blackout_ms", target_ms)

    design = with_busy_vm(design, dirty_mib_s=100_000, hot_set_mib=1500, time_sensitive=is_sensitive)

    assert rates(design) == {rate_mbit}
    assert not found(design, "MG05")
    assert not found(design, "MG12")


@pytest.mark.parametrize(("nodes", "rate_mbit", "slow_node"), [(1, 5000, "P1"), (2, 2000, None)])
def test_a_sites_only_node_drains_over_the_route_within_an_hour(nodes, rate_mbit, slow_node):
    """A site's 800 GiB need 1,015 Mbit/s for two hours, but take 3,655 s at 2 Gbit/s."""
    uncompressed = with_setting(estate(nodes=nodes, memory_gib=400), "migration.transport", MigrationTransport.TCP)

    design = generate(uncompressed)

    assert (rates(design), need_of(design).slow_node) == ({rate_mbit}, slow_node)
    assert not found(design, "MG10")
    assert ("draining P1" in explanation(design)) == (slow_node is not None)
    assert least_route_mbit(design) == 2000


def test_the_available_bandwidth_holds_against_a_busy_vm():
    design = with_busy_vm(with_setting(estate(), "requirements.max_link_mbit", 2000), dirty_mib_s=300)

    assert rates(design) == {2000}
    assert found(design, "MG06")


@pytest.mark.parametrize("present_mbit", [1, 100_000])
def test_the_present_rates_do_not_matter(present_mbit):
    design = with_busy_vm(between_sites("storage-replica"), dirty_mib_s=300)

    stale = changed_all(design, "network_links", rate_mbit=present_mbit)
    stale = changed_all(stale, "replication_links", rate_mbit=present_mbit)

    assert generate(stale) == design


def test_own_fibre_has_the_speed_of_the_servers_ports():
    design = estate(distance_km=0, one_location=True)

    assert rates(design) == {25_000}
    assert "the speed of the servers' ports" in explanation(design)


def test_an_older_file_keeps_its_routes_until_they_are_generated():
    saved = json.loads(encode(Project(designs=(changed_all(estate(), "network_links", rate_mbit=10_000),))))
    del saved["designs"][0]["cluster"]["requirements"]["vm_traffic_mbit"]

    (design,) = decode(json.dumps(saved | {"schema": 12}).encode(), name="old").designs

    assert rates(design) == {10_000}
    assert rates(generate(design)) == {1000}
