"""Sizing depends on facts and choices alone, and what it gives meets the capacity targets."""

from copy import replace
from functools import cache
from itertools import permutations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from designer.analysis.run import analyse
from designer.assessment.assess import assess
from designer.costs.parts import parts_of
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.reshape import AddVariant
from designer.editing.requirements.differences import differences
from designer.editing.requirements.vms import with_vms
from designer.editing.support.lookups import with_element
from designer.editing.support.removal import without
from designer.importing.composition import compose
from designer.importing.draft import ImportOptions
from designer.importing.inventory import Inventory, Machine, Origin
from designer.importing.target_options import Target
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.project import Project
from designer.model.storage.catalogue import (
    ACTIVECLUSTER,
    CHOICES,
    HYPER_V_REPLICA,
    S2D_CAMPUS,
    STORAGE_REPLICA,
)
from designer.model.switch import NetworkLayout
from designer.planning.advice import advised
from designer.planning.arithmetic.vm_mix import GENERAL, VM_MIXES
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.generate import generate
from designer.planning.network.layouts import layout_for
from designer.planning.sizing.nodes import size_of
from designer.planning.storage_choice import Variant, storage_choice_of, usual_choice
from designer.planning.storage_plans import plan_for
from designer.planning.variants import with_product
from tests.support.blueprints import built
from tests.support.set_values import with_own_values_set

GIB = 1024
SIZES = ((6, 2, 40), (24, 4, 900), (8, 2, 120), (64, 16, 4300), (24, 8, 300), (96, 8, 7500), (8, 4, 100))
EACH_PRODUCT = pytest.mark.parametrize("product", CHOICES, ids=lambda product: product.id)


def drafted(numbers=range(14), sites=("",), **target):
    machines = (
        Machine(
            f"app{n}", memory_mib=gib * GIB, processors=vcpus, disk_mib=disk * GIB, datacenter=sites[n % len(sites)]
        )
        for n in numbers
        for gib, vcpus, disk in [SIZES[n % 7]]
    )
    options = ImportOptions(target=Target(era=Era.W2025, **target))
    return compose(Inventory(Origin("List"), machines=tuple(machines)), options, "list.csv")


def counts(product, nodes):
    return nodes, 0 if product.is_for_one_site else nodes


@cache
def imported(product, nodes=3, **answers):
    return drafted(storage=product, nodes=(counts(product, nodes),), **answers).design


def generated(product, primary, secondary, **fields):
    storage = usual_choice(product, primary, secondary)
    return built(advised(Blueprint(primary, secondary, WitnessPlace.CLOUD, era=Era.W2025, storage=storage, **fields)))


def solution(design):
    return {
        "nodes": [(size_of(node), node.votes, node.drives * node.drive_gib) for node in design.nodes],
        "volumes": sorted((lun.r1.array, lun.r1.size_gib) for lun in design.luns),
        "links": {link.id: link.rate_mbit for link in (*design.network_links, *design.replication_links)},
        "owners": {vm.name: (vm.node, design.group_of(vm.id).preferred_owners) for vm in design.vms},
        "bill": sorted((part.kind, part.count) for part in parts_of(design)),
    }


def missed(design):
    return {check.id for check in assess(design, Project(title="T", designs=(design,))).missed_targets}


@pytest.mark.every_case
def test_a_site_of_two_nodes_holds_its_vms_on_one():
    # 18 × 4 + 9 × 16 + 3 × 32 = 312 GiB, and 18 × 2 + 9 × 4 + 3 × 8 = 96 vCPUs on one node, four to a core.
    design = generated(STORAGE_REPLICA, 2, 2, vms=30, mix=GENERAL)
    assert {(node.memory_mib // GIB, size_of(node).cores) for node in design.nodes} == {(384, 32)}
    assert not missed(design)


@pytest.mark.slow
@settings(max_examples=60)
@given(st.sampled_from(CHOICES), st.integers(2, 4), st.integers(1, 4), st.integers(1, 30), st.data())
def test_what_is_generated_meets_its_capacity_targets(product, primary, secondary, count, data):
    secondary = counts(product, secondary if plan_for(product).allows(primary, secondary) else primary)[1]
    if mix := data.draw(st.none() | st.sampled_from(VM_MIXES)):
        design = generated(product, primary, secondary, vms=count * 2, mix=mix, spread=data.draw(st.booleans()))
    else:
        growth, headroom = data.draw(st.integers(0, 80)), data.draw(st.integers(0, 40))
        sites = data.draw(st.sampled_from([("",), ("A", "A", "A", "B")]))
        draft = drafted(
            range(count),
            sites,
            storage=product,
            nodes=((primary, secondary),),
            growth_percent=growth,
            headroom_percent=headroom,
        )
        design = draft.design
        assert draft.sizes[0].size == size_of(design.nodes[0])
    assert generate(design) == design
    assert missed(design).isdisjoint({"headroom", "vcpu-ratio", "disk-space"})
    assert secondary == 1 or "restart-on-site" not in missed(design)


@pytest.mark.sweep(every=4)
@EACH_PRODUCT
def test_new_facts_give_the_sizes_of_a_fresh_import(product):
    small, large = imported(product), imported(product, numbers=range(26, 2, -1), growth_percent=60, vcpus_per_core=2)
    for old, fresh in ((small, large), (large, small)):
        edited = with_vms(old, fresh.vms, fresh.groups).evolve(cluster=fresh.cluster)
        assert solution(generate(edited)) == solution(fresh)


@pytest.mark.sweep(every=7)
@EACH_PRODUCT
@pytest.mark.parametrize(("old", "new"), [(3, 2), (2, 4)])
def test_a_new_variant_equals_the_imports_own(product, old, new):
    design = imported(product, old)
    project = AddVariant(design.id, *counts(product, new)).apply(Project(title="T", designs=(design,)))
    assert solution(project.designs[1]) == solution(imported(product, new))


@pytest.mark.slow
@pytest.mark.parametrize("has_switches", [False, True])
@pytest.mark.parametrize(("old", "new"), list(permutations(CHOICES, 2)), ids=lambda product: product.id)
def test_another_product_gives_a_fresh_design(old, new, has_switches):
    design, fresh = (imported(it, network=layout_for(it, Era.W2025) if has_switches else None) for it in (old, new))
    same_csvs = replace(usual_choice(new, 3, 3), volumes=storage_choice_of(design).volumes)  # as the window asks
    changed = with_product(design, same_csvs)
    assert solution(changed) == solution(fresh)
    for name in ("arrays", "pools", "witness", "mediators", "sites"):
        assert getattr(changed, name) == getattr(fresh, name)
    quorum = changed.cluster.quorum.with_fields_of(fresh.cluster.quorum, ["automatic_failover_wanted"])
    assert (quorum, changed.cluster.resiliency) == (fresh.cluster.quorum, fresh.cluster.resiliency)
    changed = changed.evolve(cluster=changed.cluster.evolve(targets=fresh.cluster.targets, quorum=quorum))
    assert {finding.rule for finding in analyse(changed)} <= {finding.rule for finding in analyse(fresh)}


@pytest.mark.every_case
def test_another_architecture_keeps_a_vote_that_is_set():
    design = built(Blueprint(2, 1, WitnessPlace.THIRD, no_votes=("p2",), era=Era.W2025))
    changed = with_product(design, usual_choice(HYPER_V_REPLICA, 2, 1))
    assert [node.votes for node in changed.nodes] == [1, 0, 1]
    assert changed.cluster.resiliency.period_s == 10


@pytest.mark.every_case
@pytest.mark.parametrize("product", [STORAGE_REPLICA, S2D_CAMPUS, HYPER_V_REPLICA], ids=lambda product: product.id)
def test_another_product_keeps_the_servers_and_the_lan_that_the_user_chose(product):
    design = imported(ACTIVECLUSTER)
    nodes = (node.evolve(memory_mib=2000 * GIB, cores_per_socket=10) for node in design.nodes)
    design = with_own_values_set(with_element(design, *nodes, design.network_links[0].evolve(rate_mbit=200_000)))
    changed = with_product(design, usual_choice(product, 3, 3))
    assert {(node.memory_mib, node.cores_per_socket) for node in changed.nodes} == {(2000 * GIB, 10)}
    assert changed.network_links[0].rate_mbit == 200_000


@pytest.mark.every_case
def test_more_memory_keeps_the_servers_model():
    design = imported(ACTIVECLUSTER)
    named = design.nodes[0].evolve(preset="R760", cpu_family="Xeon 6")
    assert generate(with_element(design, named.evolve(memory_mib=GIB))).nodes[0] == named


@pytest.mark.every_case
def test_placement_heeds_owners_and_anti_affinity():
    design = generated(ACTIVECLUSTER, 3, 3, vms=9)
    apart = (design.group_of(key).evolve(anti_affinity=("dc",)) for key in ("vm-01", "vm-04", "vm-07"))
    confined = design.group_of("vm-02").evolve(possible_owners=("p3", "s1"))
    design = with_element(design, *apart, confined, *(vm.evolve(node="p3") for vm in design.vms))
    placed = generate(design)
    assert [len(placed.vms_on(node.id)) for node in placed.nodes] == [3, 3, 3, 0, 0, 0]
    assert len({placed.vm(key).node for key in ("vm-01", "vm-04", "vm-07")}) == 3
    assert placed.nodes == design.nodes
    variant = AddVariant(design.id, 4, 4).apply(Project(title="T", designs=(design,))).designs[1]
    assert placed.group_of("vm-02").preferred_owners == variant.group_of("vm-02").possible_owners == ("p3", "s1")


@pytest.mark.every_case
def test_vms_return_to_the_sites_that_the_inventory_names():
    design = imported(HYPER_V_REPLICA, sites=("A", "A", "B"))
    changed = with_product(design, usual_choice(STORAGE_REPLICA, 3, 3))
    assert {vm.name for vm in changed.vms if vm.node.startswith("s")} == {"app2", "app5", "app8", "app11"}


@pytest.mark.every_case
def test_a_named_csv_keeps_its_vms():
    design = generated(ACTIVECLUSTER, 2, 2)
    design = with_element(design, design.luns[0].evolve(name="SQL"), design.vms[0].evolve(disk_gib=3920))
    resized = generate(design)
    assert [vm.id for vm in resized.vms if vm.luns == ("lun-01",)] == ["vm-01", "vm-05"]
    assert resized.lun("lun-01").r1.size_gib == (3920 + 80) / 0.8


@pytest.mark.sweep(every=7)
@EACH_PRODUCT
def test_a_half_drawn_design_can_be_sized(product):
    design = generated(product, *counts(product, 2), vms=3, spread=True)
    groups = (design.sites, design.nodes, design.arrays, design.pools, design.luns, design.vms, design.network_links)
    for gone in (part for group in groups for part in (group, group[: len(group) // 2], group[len(group) // 2 :])):
        once = generate(without(design, tuple(element.id for element in gone)))
        assert generate(once) == once


@pytest.mark.slow
@pytest.mark.parametrize("network", [None, NetworkLayout.CONVERGED])
def test_variants_that_are_made_together_share_their_facts(network):
    variants = (*(Variant(*counts(product, 2), product) for product in CHOICES), Variant(1, 1, HYPER_V_REPLICA))
    draft = drafted(range(3), nodes=variants, network=network)
    assert not differences(draft.designs)
    assert not differences([generated(it.product, *it[:2], network=network, distance_km=5) for it in variants])


@pytest.mark.every_case
def test_a_new_variant_keeps_chosen_sizes_that_are_enough():
    design = built(Blueprint(2, 2, era=Era.W2025, node_memory_mib=40 * GIB, link_mbit=2000))
    variant = AddVariant(design.id, 1, 1).apply(Project(title="T", designs=(design,))).designs[1]
    assert (variant.nodes[0].memory_mib, variant.replication_links[0].rate_mbit) == (40 * GIB, 2000)


@pytest.mark.every_case
@pytest.mark.parametrize(("nodes", "gone"), [(1, ("p1", "s1")), (2, ("site-s",))])
def test_a_half_drawn_design_takes_another_product(nodes, gone):
    design = without(generated(HYPER_V_REPLICA, nodes, nodes), gone)
    command = SetPlatform(design.id, Platform(era=Era.W2025, storage=ACTIVECLUSTER.id))
    assert command.apply(Project(designs=(design,))).designs[0].replica is None


@pytest.mark.every_case
def test_a_later_version_and_a_product_that_needs_it_are_one_edit():
    design = built(Blueprint(2, 2, era=Era.W2012R2, storage=usual_choice(HYPER_V_REPLICA, 2, 2)))
    command = SetPlatform(design.id, Platform(era=Era.W2025, storage=STORAGE_REPLICA.id))
    (changed,) = command.apply(Project(designs=(design,))).designs
    assert (changed.eras, storage_choice_of(changed).product) == ({Era.W2025}, STORAGE_REPLICA)
