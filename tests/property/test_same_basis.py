"""Every product is judged on the same basis, at every size."""

from itertools import pairwise
from random import Random

import pytest
from msgspec.structs import astuple

from designer.assessment.downtime import annual_minutes
from designer.comparison.compare import compare
from designer.model.project import Project
from designer.model.workload import VmMemory
from designer.planning.blueprint import WitnessPlace
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences, rto_bound_us
from tests.support.designs import with_settings
from tests.support.estates import PRODUCTS, estate

LISTS = ("sites", "nodes", "arrays", "pools", "luns", "consistency_groups", "vms", "groups", "networks", "switches")
LISTS += ("replication_links", "network_links", "san_links", "witness_paths")


def crowded(product, vms, chance):
    """VMs of 2 to 8 GiB that fit their nodes, but hardly after a failure."""
    nodes = chance.choice((2, 3))
    memory = (-(-vms // nodes) * 7 + 24) * 1024
    sizes = {"node_memory_mib": memory, "secondary_memory_mib": memory // chance.choice((1, 2, 3))}
    design = estate(product, (nodes, 0 if product == "none" else nodes), vms, **sizes)
    memories = [VmMemory(startup_mib=mib) for mib in (2048, 6144, 8192)]
    return design.evolve(vms=tuple(vm.evolve(memory=chance.choice(memories)) for vm in design.vms))


def with_first_vms(design, count):
    kept = {vm.id for vm in design.vms[:count]}
    return design.evolve(vms=design.vms[:count], groups=tuple(group for group in design.groups if group.vm in kept))


def criteria_of(design):
    return {criterion.id: criterion.cells[0].value for criterion in compare(Project(designs=(design,))).criteria}


@pytest.mark.slow
@pytest.mark.parametrize("product", PRODUCTS)
def test_more_vms_on_the_same_hosts_never_lower_their_total_downtime(product):
    chance = Random(product)
    design, middle = crowded(product, 120, chance), chance.randint(30, 100)

    figures = [(count, annual_minutes(with_first_vms(design, count))) for count in (6, middle, middle + 1, 120)]

    for (few, before), (many, after) in pairwise(figures):
        assert many * (after.total + after.error) >= few * (before.total - before.error)
        assert after.error < after.total / 50


@pytest.mark.slow
@pytest.mark.parametrize("vms", [6, 102])
@pytest.mark.parametrize("product", PRODUCTS)
def test_the_order_of_elements_changes_no_figure(product, vms):
    chance = Random(f"{product} {vms}")
    design = crowded(product, vms, chance)
    lists = {name: getattr(design, name) for name in LISTS}

    other = design.evolve(
        **{name: tuple(chance.sample(own, len(own))) if len(own) > 3 else own[::-1] for name, own in lists.items()}
    )

    assert astuple(annual_minutes(other)) == pytest.approx(astuple(annual_minutes(design)), abs=1e-8)
    assert criteria_of(other) == pytest.approx(criteria_of(design))


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("product", "event"), [("storage-replica", "array:array-p"), ("s2d-stretch", "node:p1+node:p3")]
)
def test_engine_and_evaluator_fail_volumes_over_in_one_order(product, event):
    design = estate(product, (3, 3), 6)

    assert differences(design.evolve(vms=design.vms[::-1]), event, bound_us=rto_bound_us(design)) == []


def test_the_primary_site_wins_a_tie_wherever_it_is_listed():
    design = estate("storage-replica", (2, 2), 6, witness=WitnessPlace.NONE)
    design = with_settings(design, "quorum", preferred_site=None, core_group_site=None)

    assert row(
        design.evolve(sites=design.sites[::-1]), "link:link-lan+link:link-lan-b"
    ).verdict.quorum.active_members == (
        "p1",
        "p2",
    )
