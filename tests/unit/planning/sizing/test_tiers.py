"""The second site is sized for the VMs that must survive."""

from functools import cache

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from designer.assessment.assess import Assessment, assess
from designer.assessment.fit import FitState, fit_of
from designer.editing.hardware.change_lines import size_changes
from designer.editing.requirements.vms import with_workload_of
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.requirements import Tier, TierTargets
from designer.model.set_values import REPLICA_INTERVAL, SIZES, with_set
from designer.model.storage.catalogue import ACTIVECLUSTER, CHOICES, HYPER_V_REPLICA, S2D_CAMPUS, STORAGE_REPLICA
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import WitnessPlace
from designer.planning.generate import generate
from designer.planning.kept_values import with_kept_values
from designer.planning.reshape import Shape
from designer.planning.sizing.nodes import size_of
from designer.planning.storage_choice import storage_choice_of, usual_choice
from designer.planning.variants import variant_of, with_product
from tests.support.designs import with_settings
from tests.support.tiers import ERP, TEST, tiered
from tests.unit.planning.sizing.test_sized_designs import GIB, counts, drafted, generated, solution


@cache
def plain(product, primary=3, secondary=3, network=NetworkLayout.CONVERGED):
    """24 VMs of 48 GiB, 8 vCPUs and 1,000 GiB."""
    design = generated(product, primary, secondary, vms=24, vm_memory_mib=48 * GIB, spread=True, network=network)
    return generate(design.evolve(vms=tuple(vm.evolve(vcpus=8, disk_gib=1000) for vm in design.vms)))


def eased(design, count=12):
    return tiered(design, (TEST, slice(count)))


def untiered(design):
    return design.evolve(vms=tuple(vm.evolve(tier="") for vm in design.vms))


def kept(design):
    return [vm for vm in design.vms if vm.kept_local]


def stored_gib(design, store=None):
    copies = (copy for cluster in each_cluster(design) for lun in cluster.luns for copy in lun.copies)
    return sum(copy.size_gib for copy in copies if store in {None, copy.array})


def changes(design):
    return " ".join(map(str, size_changes(design, generate(design))))


def card(design):
    fit = fit_of(Assessment(design))
    return fit, " ".join(map(str, fit.lines)).replace("\u00a0", " ")


@pytest.mark.every_case
@pytest.mark.parametrize("product", [ACTIVECLUSTER, HYPER_V_REPLICA], ids=lambda product: product.id)
def test_half_the_vms_need_half_the_second_site(product):
    # 12 × 48 GiB ÷ 3 nodes ÷ 0.9 = 213 GiB; 12 × 1,000 GiB ÷ 0.8 = 15,000 GiB.
    design = generate(eased(plain(product)))
    assert {node.memory_mib // GIB for node in design.nodes_in("site-s")} == {256}
    assert (stored_gib(design, "array-p"), stored_gib(design, "array-s")) == (30_000, 15_000)
    assert {node.memory_mib for node in design.nodes_in("site-p")} == {plain(product).nodes[0].memory_mib}
    assert [design.group_of(vm.id).hosts for vm in kept(design)] == [{"p1", "p2", "p3"}] * 12


@pytest.mark.every_case
def test_a_campus_pool_keeps_its_copies_and_runs_every_vm_in_either_rack():
    design = eased(plain(S2D_CAMPUS))
    assert generate(design).luns == design.luns
    assert not kept(generate(design))


@pytest.mark.every_case
def test_arrays_copy_no_volume_of_a_vm_without_a_replica():
    design = plain(product_named("other-replication"))
    design = generate(eased(with_settings(design, "replica", by_arrays=True)))
    assert sum(lun.r1.size_gib for lun in clusters_of(design).standby.luns) == 15_000
    assert with_product(design, storage_choice_of(design)).luns == design.luns


@pytest.mark.every_case
@pytest.mark.parametrize("shape", [(1, 1), (3, 3, None)], ids=["one server", "one route"])
def test_no_vm_is_confined_to_a_site_that_one_failure_stops(shape):
    design = eased(plain(ACTIVECLUSTER, *shape))
    assert generate(design) == design
    assert "12 VMs that are restored from backup keep both sites: the primary site depends" in card(design)[1]


@pytest.mark.every_case
def test_the_primary_takes_what_it_runs_with_a_node_down():
    # One node of 768 GiB, less its reserve and 10 %, holds 13 VMs of 48.4 GiB.
    assert len(kept(generate(eased(plain(ACTIVECLUSTER, 2, 2), 20)))) == 13


@pytest.mark.every_case
def test_rebalancing_lets_confined_vms_use_a_new_node():
    design = generate(eased(plain(ACTIVECLUSTER)))
    design = design.evolve(nodes=(*design.nodes, design.nodes[0].evolve(id="p4", name="P4")))
    assert generate(design).groups[0].hosts == {"p1", "p2", "p3", "p4"}


@pytest.mark.every_case
def test_keeping_the_sizes_drops_no_copy():
    assert not kept(with_kept_values(eased(plain(HYPER_V_REPLICA)), SIZES))


@pytest.mark.every_case
def test_with_tiers_every_vm_that_must_survive_gets_a_replica():
    design = plain(HYPER_V_REPLICA)
    design = design.evolve(vms=tuple(vm.evolve(replicated=False) for vm in design.vms))
    assert [sum(vm.replicated for vm in generate(it).vms) for it in (design, eased(design, 4))] == [0, 20]


@pytest.mark.every_case
def test_the_link_meets_a_tiers_rpo():
    # The peak is 358 Mbit/s. To send 300 s of it in 60 s takes 1,790, which is 80 % of 2,237.
    design = tiered(plain(HYPER_V_REPLICA), (Tier(name="A", site=TierTargets(rpo_s=360)), slice(4)))
    assert generate(with_set(design, [REPLICA_INTERVAL])).network_links[0].rate_mbit == 5000
    # An automatic interval becomes 30 s, so the 448 Mbit/s that the peak needs are enough.
    assert generate(design).network_links[0].rate_mbit == 500


@pytest.mark.every_case
def test_a_vm_comes_to_another_variant_with_both_sites():
    empty = plain(HYPER_V_REPLICA).evolve(vms=(), groups=())
    vms = with_workload_of(empty, generate(eased(plain(HYPER_V_REPLICA)))).vms
    assert {(vm.kept_local, vm.replicated) for vm in vms} == {(False, True)}


@pytest.mark.parametrize("old", [STORAGE_REPLICA, HYPER_V_REPLICA], ids=lambda product: product.id)
@pytest.mark.parametrize("new", ["activecluster", "s2d-campus", "srdf-ce", "other-replication", "none"])
@pytest.mark.slow
def test_another_product_does_not_depend_on_an_earlier_resize(old, new):
    design, product = eased(plain(old)), product_named(new)
    for change in (
        lambda it: variant_of(it, Shape(*counts(product, 4), WitnessPlace.CLOUD, storage=new)),
        lambda it: with_product(it, usual_choice(product, 3, 3)),
    ):
        first, second = change(design), change(generate(design))
        assert (first.vms, solution(first)) == (second.vms, solution(second))


@pytest.mark.parametrize("product", [ACTIVECLUSTER, HYPER_V_REPLICA], ids=lambda product: product.id)
@pytest.mark.slow
def test_generating_drops_copies_and_brings_them_back(product):
    design = eased(plain(product))
    assert "12 VMs lose their second copy" in changes(design)
    design = generate(design)
    assert generate(design) is design
    assert card(untiered(design))[0].state is FitState.TOO_SMALL
    assert "12 VMs get a second copy" in changes(untiered(design))


@pytest.mark.every_case
def test_the_card_names_the_tier_that_loses_data():
    # 300 s × (1 + 358 ÷ 400 Mbit/s) = 569 s.
    _, text = card(tiered(plain(HYPER_V_REPLICA), (ERP, slice(4))))

    assert text.startswith("Misses 1 of")
    assert "ERP (target missed)" in text
    assert "9.5 min of data lost" in text


def sizes(design):
    nodes = (size for it in design.nodes for size in (it.memory_mib, size_of(it).cores, it.drives * it.drive_gib))
    return *nodes, stored_gib(design), *solution(design)["links"].values()


def missed(design):
    return {check.key for check in assess(design, Project(designs=(design,))).missed_targets}


@pytest.mark.release
@settings(max_examples=40)
@given(st.sampled_from(CHOICES), st.integers(2, 4), st.integers(3, 40), st.integers(1, 20), st.integers(1, 20))
def test_easing_is_stable_reversible_and_never_larger(product, nodes, vms, first, more):
    start = drafted(
        range(vms), storage=product, nodes=(counts(product, nodes),), network=NetworkLayout.CONVERGED
    ).design
    some, design = generate(eased(start, first)), eased(start, first + more)
    most = generate(design)
    assert generate(most) == most == generate(eased(some, first + more))
    assert generate(untiered(most)) == generate(untiered(design))
    assert missed(most) <= missed(design)
    assert not {key[0] for key in missed(most)} & {"headroom", "vcpu-ratio", "disk-space"}
    assert all(new <= old for new, old in zip(sizes(most), sizes(start), strict=True))
    if {vm.id for vm in kept(some)} <= {vm.id for vm in kept(most)}:  # a full primary may exchange VMs
        assert all(new <= old for new, old in zip(sizes(most), sizes(some), strict=True))
