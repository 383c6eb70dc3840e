"""Spread VMs are divided between sites with unequal servers by what each can hold without its largest node."""

from itertools import product
from random import Random

import pytest

from designer.analysis.headroom import on_site_headrooms
from designer.model.era import Era
from designer.model.set_values import PLACEMENT, SIZES, as_set, with_automatic
from designer.model.storage.catalogue import ACTIVE_ACTIVE
from designer.model.value_kind import ValueKind
from designer.model.workload import VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.generate import generate
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built

GIB = 1024
STEPS_GIB = (256, 384, 512, 768, 1024, 1536, 2048, 3072, 4096)


def cluster(counts, vms_gib, fixed_gib, *, owned=True, vcpus=1):
    """Return a generated design with 20 % growth and 10 % headroom. ``fixed_gib`` has node ids as keys."""
    storage = StorageChoice(ACTIVE_ACTIVE)
    plan = Blueprint(
        *counts, WitnessPlace.THIRD, vms=len(vms_gib), era=Era.W2025, storage=storage, spread=True, growth_percent=20
    )
    design = with_automatic(built(plan), (*SIZES, *PLACEMENT))
    vms = [
        vm.evolve(memory=VmMemory(startup_mib=gib * GIB), vcpus=1) for vm, gib in zip(design.vms, vms_gib, strict=True)
    ]
    vms[0] = vms[0].evolve(vcpus=vcpus)
    nodes = {node.id: node for node in design.nodes}
    for node_id, gib in fixed_gib.items():
        node = nodes[node_id].evolve(memory_mib=gib * GIB, sockets=2, cores_per_socket=8, owned=owned)
        nodes[node_id] = node if owned else as_set(node, ValueKind.MEMORY)
    targets = design.cluster.targets.evolve(restart_on_site=True, headroom_percent=10)
    settings = design.cluster.evolve(targets=targets, spreads_vms=True)
    return generate(design.evolve(vms=tuple(vms), nodes=tuple(nodes.values()), cluster=settings))


def need_mib(gib):
    return gib * GIB + 32 + 8 * (gib - 1)


def offered_mib(gib):
    return gib * GIB - 384 - 30 * gib


def room_mib(servers_gib):
    """Return today's load that a site holds without its largest server."""
    return sum(map(offered_mib, sorted(servers_gib)[:-1])) * 0.9 / 1.2


def possible_loads(vms_gib):
    """Return a number whose bit n is set if some of the VMs add up to n MiB."""
    loads = 1
    for gib in vms_gib:
        loads |= loads << need_mib(gib)
    return loads


def can_be_divided(loads, sites_gib):
    """A margin of 1 % leaves out what only a perfect division achieves."""
    first_mib, second_mib = (int(0.99 * room_mib(servers)) for servers in sites_gib)
    total_mib = loads.bit_length() - 1
    most_at_first_mib = (loads & ((2 << first_mib) - 1)).bit_length() - 1
    return total_mib - most_at_first_mib <= second_mib


def servers_of(design, site_id):
    return [node.memory_mib // GIB for node in design.nodes_in(site_id)]


def load_mib(design, site_id):
    vms = [vm for node in design.nodes_in(site_id) for vm in design.vms_on(node.id)]
    return sum(need_mib(vm.memory.startup_mib // GIB) for vm in vms)


def with_automatic_size(design, site_id, fixed_gib, gib):
    return [fixed_gib.get(node.id, gib) for node in design.nodes_in(site_id)]


def least_automatic_gib(design, site_id, fixed_gib, vms_gib):
    """Return the size for the loss of a site, with what the site's fixed servers lack (docs/model/sizes.md)."""

    def share_mib(survivors):
        even_mib = sum(map(need_mib, vms_gib)) / survivors
        return max(even_mib * 1.2 / 0.9, even_mib + need_mib(max(vms_gib)) * (survivors - 1) / survivors)

    sites = [design.nodes_in(site) for site in ("site-p", "site-s")]
    equal_mib = max((share_mib(len(nodes)) for nodes in sites if not all(node.owned for node in nodes)), default=0)
    nodes = design.nodes_in(site_id)
    fixed = [fixed_gib[node.id] for node in nodes if node.id in fixed_gib]
    lacking_mib = share_mib(len(nodes)) * len(nodes) - sum(map(offered_mib, fixed))
    least_mib = max(equal_mib, lacking_mib / max(len(nodes) - len(fixed), 1))
    return next(gib for gib in STEPS_GIB if offered_mib(gib) >= least_mib)


def test_a_site_with_a_small_owned_server_gets_what_that_one_can_hold():
    # 768 GiB hold 559 GiB of today's VMs, and 1,024 GiB hold 745. By installed memory the first site would get 569.
    design = cluster((2, 2), [48, 40] * 4 + [32, 24, 16] * 12, {"p1": 768})

    assert (servers_of(design, "site-p"), servers_of(design, "site-s")) == ([768, 1024], [1024, 1024])
    assert min(room.percent for room in on_site_headrooms(design)) >= 10


def test_a_vm_that_is_too_wide_for_an_owned_server_runs_at_the_other_site():
    design = cluster((2, 2), [40] + [24, 16] * 5, {"p1": 512}, vcpus=40)

    assert design.node(design.vms[0].node).site == "site-s"


@pytest.mark.slow
@pytest.mark.parametrize("first_seed", range(0, 200, 40))
def test_placement_alone_neither_makes_a_variant_too_small_nor_buys_memory(first_seed):
    for seed in range(first_seed, first_seed + 40):
        random = Random(seed)
        counts = random.choice([(2, 2), (2, 2), (3, 2), (2, 3), (3, 3), (4, 2)])
        vms_gib = random.choices([4, 8, 12, 16, 24, 32, 48, 64], k=random.choice([20, 30, 45]))
        node_ids = [f"{letter}{at + 1}" for letter, count in zip("ps", counts, strict=True) for at in range(count)]
        fixed_ids = random.sample(node_ids, random.choice([1, 1, 2, 3, len(node_ids)]))
        fixed_gib = {node_id: random.choice(STEPS_GIB[:6]) for node_id in fixed_ids}
        design = cluster(counts, vms_gib, fixed_gib, owned=random.random() < 0.5)
        sites = ("site-p", "site-s")

        assert generate(design) is design, seed
        least_gib = [least_automatic_gib(design, site, fixed_gib, vms_gib) for site in sites]
        loads = possible_loads(vms_gib)
        sufficient_gib = []
        for sizes in product(*([gib for gib in STEPS_GIB if gib >= least] for least in least_gib)):
            servers = [
                with_automatic_size(design, site, fixed_gib, gib) for site, gib in zip(sites, sizes, strict=True)
            ]
            if can_be_divided(loads, servers):
                sufficient_gib.append(sum(map(sum, servers)))
        if not sufficient_gib or len({node.memory_mib for node in design.nodes}) == 1:
            continue
        for site in sites:
            assert load_mib(design, site) <= room_mib(servers_of(design, site)), seed
        assert sum(node.memory_mib for node in design.nodes) // GIB <= min(sufficient_gib), seed
