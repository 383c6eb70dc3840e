"""What the client owns is listed, but neither ordered nor sized."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.fit import FitState, fit_of
from designer.costs.bill import billed_costs
from designer.costs.bom_item import PartGroup
from designer.costs.parts import FABRIC, parts_of
from designer.editing.requirements.commands import SetFact, SetOwnedEquipment
from designer.model.design import Design
from designer.model.ownership import owned_ids
from designer.model.prices import Price, PriceList, TypedPrice
from designer.model.set_values import with_automatic
from designer.model.workload import VmMemory
from designer.planning.blueprint import Blueprint, build
from designer.planning.generate import generate
from designer.planning.reshape import Shape
from designer.planning.sizing.nodes import NodeNeed, node_needs
from designer.planning.variants import variant_of
from designer.report.sections.inventory.materials import bill_list
from tests.support.client_facts import RESIZE, edited, server, unnamed
from tests.support.designs import changed, changed_all, with_settings
from tests.support.findings import found


def _owned() -> Design:
    """A 2+2 whose primary site exists, with nodes of 4 GiB."""
    design = build(Blueprint(2, 2))
    home = design.sites[0]
    return design.evolve(
        sites=(home.evolve(fabrics_owned=True), *design.sites[1:]),
        nodes=tuple(it.evolve(owned=True, memory_mib=4096) if it.site == home.id else it for it in design.nodes),
        arrays=(design.arrays[0].evolve(owned=True, usable_gib=1), design.arrays[1]),
        replication_links=tuple(it.evolve(owned=True, rate_mbit=123) for it in design.replication_links),
    )


def test_only_the_rest_is_priced() -> None:
    design = _owned()
    amounts = {PartGroup.SERVERS: 100, PartGroup.ARRAYS: 1000}
    kinds = {it.kind: 10 if it.kind.startswith(FABRIC) else amounts.get(it.group, 0) for it in parts_of(design)}
    prices = PriceList(
        items=tuple(TypedPrice(kind=kind, price=Price(once=n, yearly=0)) for kind, n in sorted(kinds.items()))
    )
    cost = billed_costs(design, prices)
    assert cost is not None
    assert (cost.total, cost.is_complete) == (2 * 100 + 1000 + 2 * 10, True)
    assert [row[3] for row in bill_list(design, prices).rows if "Existing" in str(row[1])] == ["2", "1", "2", "1"]


@pytest.mark.every_case
def test_resize_leaves_it_and_names_what_is_too_small() -> None:
    design = _owned()
    after = generate(design)
    assert all(after.by_id[key] == design.by_id[key] for key in owned_ids(design))
    fit = fit_of(Assessment(after))
    assert fit.state is FitState.TOO_SMALL
    assert "P1" in str(fit.lines[2])


def test_an_added_node_is_bought_and_makes_up_for_the_owned_ones() -> None:
    variant = variant_of(_owned(), Shape(3, 2))
    nodes = variant.nodes[:3]
    assert [(it.owned, it.memory_mib == 4096) for it in nodes] == [(True, True), (True, True), (False, False)]
    assert sum(it.available_mib for it in nodes) >= sum(vm.memory.startup_mib for vm in variant.vms)


def _with_a_small_owned_node(primary: int, secondary: int) -> Design:
    """Twelve VMs of 4 vCPUs and 1,024 + 32 MiB, at 4 vCPUs a core. P1 is owned, and offers 2 cores and 1,928 MiB."""
    design = with_automatic(build(Blueprint(primary, secondary, vms=12)))
    design = changed_all(design, "vms", vcpus=4, memory=VmMemory(startup_mib=1024))
    design = with_settings(design, "targets", headroom_percent=0)
    design = with_settings(design, "requirements", vcpus_per_core=4, workload_growth_percent=0)
    return changed(design, "nodes", "p1", owned=True, sockets=1, cores_per_socket=2, memory_mib=2048, reserve_mib=120)


def test_at_one_site_the_new_nodes_make_up_for_an_owned_one_with_one_of_them_down() -> None:
    needs = node_needs(_with_a_small_owned_node(4, 0))

    # Each of three survivors needs 48 ÷ 4 ÷ 3 = 4 cores, and 12 × 1,056 ÷ 3 + 1,056 × 2/3 = 4,928 MiB.
    # P1 lacks 2 cores and 3,000 MiB, which the two new nodes that are left must share.
    assert [needs[node_id] for node_id in ("p2", "p3", "p4")] == [NodeNeed(4928 + 1500, 4 + 1, 4)] * 3


@pytest.mark.parametrize(("restart_on_site", "cores"), [(False, (12 - 2) / 2), (True, 12 - 2)])
def test_of_two_sites_one_keeps_a_spare_only_if_its_vms_must_stay(*, restart_on_site: bool, cores: float) -> None:
    design = with_settings(_with_a_small_owned_node(3, 3), "targets", restart_on_site=restart_on_site)

    assert node_needs(changed_all(design, "vms", node="p2"))["p2"].shared_cores == cores


def test_a_node_beside_owned_ones_makes_up_only_for_what_its_own_site_lacks() -> None:
    design = with_settings(_with_a_small_owned_node(2, 3), "targets", restart_on_site=True)
    design = changed_all(design, "vms", node="p1")
    for node_id in ("p2", "s1", "s2"):
        design = changed(
            design, "nodes", node_id, owned=True, sockets=1, cores_per_socket=2, memory_mib=2048, reserve_mib=120
        )

    # The three nodes need 3 × 4,928 MiB and 12 cores together, although P2 alone would need room for every VM.
    assert node_needs(design)["s3"] == NodeNeed(3 * 4928 - 2 * 1928, 12 - 2 * 2, 4)


@pytest.mark.every_case
@pytest.mark.parametrize(("family", "is_needed"), [("Xeon Gold 6226", True), ("", True), ("Xeon Gold 6548", False)])
def test_vms_can_migrate_between_owned_and_new_servers(family: str, *, is_needed: bool) -> None:
    project = edited(unnamed(), SetOwnedEquipment("stretched", (server(cpu_family=family),)), RESIZE)

    design = project.design("stretched")
    assert {node.processor_compatibility for node in design.nodes} == {is_needed}
    assert not found(design, "MG02")


@pytest.mark.every_case
def test_compatibility_mode_ends_with_the_owned_server_that_needed_it() -> None:
    mixed = edited(unnamed(), SetOwnedEquipment("stretched", (server(cpu_family="Xeon Gold 6226"),)))

    all_new = edited(mixed, SetOwnedEquipment("stretched", ()))

    assert all(node.processor_compatibility for node in mixed.design("stretched").nodes)
    assert not any(node.processor_compatibility for node in all_new.design("stretched").nodes)


@pytest.mark.every_case
def test_no_trace_remains_of_whether_the_servers_or_the_growth_came_first() -> None:
    owning, growing = SetOwnedEquipment("stretched", (server(),)), SetFact("stretched", "growth", 200)
    project = unnamed().evolve(designs=tuple(generate(changed_all(it, "vms", vcpus=8)) for it in unnamed().designs))

    assert edited(project, owning, growing) == edited(project, growing, owning)
