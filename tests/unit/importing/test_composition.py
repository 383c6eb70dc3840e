"""An estate becomes a design that holds together, with every assumption said."""

from copy import replace
from itertools import pairwise

import pytest

from designer.importing.composition import compose
from designer.importing.draft import ImportOptions
from designer.importing.import_summary import describe
from designer.importing.inventory import ClusterFacts, Host, Inventory, Machine, Origin, Subject
from designer.importing.parsing.errors import InventoryUnreadable
from designer.model.defaults.names import DefaultNames
from designer.model.era import Era

ORIGIN = Origin("RVTools", "4.4", "2024-05-02", "vc01")
HOSTS = tuple(Host(f"{dc}{n}.lan", datacenter=dc, memory_mib=262_144) for dc in ("north", "south") for n in (1, 2))


def draft(*machines, hosts=HOSTS, **wishes):
    return compose(Inventory(ORIGIN, hosts, machines), ImportOptions(**wishes), "export.xlsx")


def said(found):
    return [str(text) for text in found.assumptions]


def test_every_machine_runs_where_it_runs_today_with_its_writable_storage_there():
    found = draft(
        Machine("a", host="north2.lan", processors=4, memory_mib=8192, disk_mib=100_000),
        Machine("b", host="south1.lan", memory_mib=4096),
    )
    design = found.design

    assert [(node.id, node.name, node.site) for node in design.nodes] == [
        ("p1", "north1", "site-p"),
        ("p2", "north2", "site-p"),
        ("s1", "south1", "site-s"),
        ("s2", "south2", "site-s"),
    ]
    assert [site.name for site in design.sites] == ["north", "south"]
    assert [(vm.name, vm.node, vm.vcpus, vm.memory.startup_mib) for vm in design.vms] == [
        ("a", "p2", 4, 8192),
        ("b", "s1", 2, 4096),
    ]
    # 100,000 MiB are 97.7 GiB.
    assert [(lun.r1.array, lun.r2.array, lun.r1.size_gib) for lun in design.luns] == [
        ("array-p", "array-s", 98),
        ("array-s", "array-p", 100),
    ]
    assert design.group_of("vm-02").preferred_owners[:2] == ("s1", "s2")
    assert [(line.name, line.element_id) for line in found.lines][-2:] == [("a", "vm-01"), ("b", "vm-02")]


def test_a_host_whose_machines_are_all_switched_off_is_a_node_all_the_same():
    machines = (
        Machine("a", host="n1", datacenter="north"),
        Machine("b", host="s1", datacenter="south", is_running=False),
    )

    found = draft(*machines, hosts=())

    assert [(node.id, node.name) for node in found.design.nodes] == [("p1", "n1"), ("s1", "s1")]
    assert [vm.name for vm in found.design.vms] == ["a"]


def test_a_machine_is_left_out_with_its_host_and_when_it_is_off():
    machines = (Machine("a", host="north1.lan", is_running=False), Machine("b", host="south1.lan"))

    left_out = {line.name: str(line.reason) for line in draft(*machines, places=(("south1.lan", None),)).skipped}
    assert left_out == {"south1.lan": "not at either site", "a": "powered off", "b": "its host was skipped"}
    assert draft(*machines, switched_off=True).skipped == ()


def test_the_machines_are_named_of_which_something_usual_is_unknown():
    known = {"processors": 4, "memory_mib": 8192, "disk_mib": 100_000}

    texts = said(draft(Machine("a", **known), *(Machine(f"b{n}", **known | {"processors": None}) for n in range(6))))

    assert [text for text in texts if "unknown" in text] == [
        "VMs with an unknown CPU count get 2 vCPUs: b0, b1, b2, b3, and 2 more."
    ]


def test_without_hosts_two_nodes_are_planned_at_each_site_and_large_enough():
    """20 VMs of 16 GiB take 20 × (16,384 + 152) MiB = 322 GiB with what Hyper-V spends on each; one node must do."""
    found = draft(*(Machine(f"vm{n}", memory_mib=16_384) for n in range(20)), hosts=())

    assert found.design.label == "2+2"
    assert all(node.available_mib >= 20 * (16_384 + 152) for node in found.design.nodes)
    assert {vm.node for vm in found.design.vms} == {"p1", "p2"}
    assert "The inventory lists no hosts; 2 servers are planned at each site." in said(found)


def test_a_single_host_gets_a_planned_twin_at_the_other_site():
    found = draft(Machine("a", host="only"), hosts=(Host("only", memory_mib=65_536),))

    assert [(node.name, node.memory_mib) for node in found.design.nodes] == [("only", 65_536), ("Planned 1", 65_536)]
    assert any("1 server, identical to the largest host" in text for text in said(found))


def test_hosts_that_only_machines_name_are_nodes_as_well():
    found = draft(Machine("a", host="x1", cluster="X"), Machine("b", host="y1", cluster="Y"), hosts=())

    assert [node.name for node in found.design.nodes] == ["x1", "y1"]


def test_what_a_machine_was_seen_to_use_is_an_estimate_and_said_to_be_one():
    found = draft(Machine("a", host="north1.lan", memory_mib=8192, active_mib=2000))

    memory = found.design.vms[0].memory
    assert (memory.is_dynamic, memory.startup_mib, memory.demand_mib, memory.minimum_mib) == (False, 8192, 2000, 2400)
    assert any(text.startswith("Memory demand and minimum memory are estimated") for text in said(found))


def test_dynamic_memory_and_the_windows_of_the_hosts_are_kept():
    hosts = tuple(Host(name, datacenter=name, era=Era.W2012R2) for name in ("x", "y"))
    found = draft(Machine("a", host="x", memory_mib=2048, least_mib=512, most_mib=8192), hosts=hosts)

    memory = found.design.vms[0].memory
    assert (memory.is_dynamic, memory.startup_mib, memory.minimum_mib, memory.maximum_mib) == (True, 2048, 512, 8192)
    assert {node.os for node in found.design.nodes} == {Era.W2012R2}
    assert not any(text.startswith("Servers run Windows") for text in said(found))


@pytest.mark.every_case
def test_surplus_hosts_are_left_out_and_surplus_vms_refused(monkeypatch):
    monkeypatch.setattr("designer.importing.workload.MAX_VMS", 10)
    hosts = tuple(Host(f"{site}{n:03d}", datacenter=site) for site in "xy" for n in range(70))
    found = draft(*(Machine(f"vm{n}") for n in range(10)), hosts=hosts)

    assert (len(found.design.nodes), len(found.design.vms)) == (128, 10)
    reasons = {str(line.reason) for line in found.skipped}
    assert reasons == {"exceeds the limit of 64 servers per site"}
    with pytest.raises(InventoryUnreadable, match="11 VMs are in scope"):
        draft(*(Machine(f"vm{n}") for n in range(11)))


def test_wild_values_are_brought_into_what_the_model_takes():
    host = Host("\x1b[31mred\nhost" + "x" * 300, sockets=0, cores_per_socket=9999, memory_mib=1, adapter_mbit=0)
    machine = Machine("y" * 300, host=host.name, processors=10**9, memory_mib=1, disk_mib=10.0**15, system="z" * 300)
    found = draft(machine, hosts=(host,))

    assert all(
        name.isprintable() and len(name) <= 120 for name in (found.design.nodes[0].name, found.design.vms[0].name)
    )


def test_an_empty_inventory_is_refused():
    with pytest.raises(InventoryUnreadable, match="contains no hosts or VMs"):
        draft(hosts=())


def test_the_description_counts_what_came_and_what_did_not():
    machines = (Machine("a", host="north1.lan"), *(Machine(name, is_running=False) for name in "bc"))

    assert str(describe(draft(*machines))) == (
        "Imported from RVTools 4.4 (vc01, 2024-05-02): 4 hosts and 1 VM. 2 entries were skipped: powered off (2)."
    )


def test_lines_keep_hosts_before_machines():
    subjects = [line.subject for line in draft(Machine("a")).lines]

    assert all(not (one is Subject.VM and other is Subject.HOST) for one, other in pairwise(subjects))


def test_without_names_nothing_of_the_inventory_can_be_recognised():
    hosts = (replace(HOSTS[0], address="10.7.0.1"), *HOSTS[1:3])
    machine = Machine("payroll", host="north1.lan", address="10.7.0.2")
    estate = Inventory(ORIGIN, hosts, (machine,), cluster=ClusterFacts("HVCL1"))
    found = compose(estate, ImportOptions(pseudonyms=True), "export.xlsx")

    written = found.design.model_dump_json() + str(describe(found)) + "".join(map(str, found.assumptions))
    assert not any(name in written for name in ("north", "south", "payroll", "HVCL1", "vc01", "10.7."))
    assert (found.design.nodes[0].name, found.design.vms[0].name) == ("P1", "VM-01")
    assert [line.name for line in found.taken][-1] == "payroll"


def test_addresses_go_into_the_plan_without_those_that_computers_give_themselves():
    host = replace(HOSTS[0], address="10.0.0.5/24")
    machine = Machine("a", host=host.name, address="169.254.7.7, fe80::1%4 10.0.0.101; n/a")

    design = draft(machine, hosts=(host, *HOSTS[1:])).design

    assert [nic.address for nic in design.nodes[0].nics] == ["10.0.0.5", "", ""]
    assert design.vms[0].address == "10.0.0.101"


def test_what_no_inventory_names_is_called_in_the_language_of_the_person():
    design = draft(wording=DefaultNames(array="Pole {letter}")).design

    assert [array.name for array in design.arrays] == ["Pole P", "Pole S"]


def test_a_repeated_guest_address_is_a_remark_and_stays_out_of_the_plan():
    hosts = (replace(HOSTS[0], address="10.0.0.1"), *HOSTS[1:])
    addresses = ("192.168.56.1, 10.0.0.5", "192.168.56.1", "10.0.0.1", "10.0.0.6")
    found = draft(*(Machine(f"app{n}", address=address) for n, address in enumerate(addresses)), hosts=hosts)

    assert [vm.address for vm in found.design.vms] == ["10.0.0.5", "", "", "10.0.0.6"]
    assert any(
        "192.168.56.1" in text and "10.0.0.1)" in text and "app2" in text and "app3" not in text for text in said(found)
    )


def test_only_unknown_processors_are_raised_for_the_widest_vm_and_that_is_said():
    hosts = (*HOSTS[:3], replace(HOSTS[3], sockets=1, cores_per_socket=8))
    found = draft(Machine("a", host="north1.lan", processors=64, memory_mib=8192), hosts=hosts)

    assert [node.logical_processors for node in found.design.nodes] == [64, 64, 64, 16]
    assert any("unknown CPUs" in text for text in said(found))


def test_nodes_of_unknown_memory_can_start_the_largest_vm():
    hosts = tuple(Host(f"{dc}{n}", datacenter=dc) for dc in ("north", "south") for n in range(4))
    design = draft(Machine("a", host="north1", memory_mib=524_288), hosts=hosts).design

    assert all(node.available_mib > 524_288 for node in design.nodes)


def test_the_links_of_hosts_taken_as_they_are_follow_the_vms():
    """No inventory states a bandwidth. A default that counted as typed would pass to every proposal."""
    machines = [Machine(f"vm-{n}", host="north1.lan", processors=1, memory_mib=2048) for n in range(150)]
    design = draft(*machines).design
    (lan,) = design.network_links
    assert [link.set_values for link in (lan, *design.replication_links)] == [(), ()]
    assert lan.rate_mbit >= 150 * 10  # the VMs' own traffic, at the default of 10 Mbit/s each
