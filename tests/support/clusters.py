"""Generators of clusters as they are really built: every Windows version, uneven nodes and VMs, shared CSVs."""

from random import Random

from hypothesis import strategies as st

from designer.model.array import ReplicationMode, ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.policy import EnablerProduct
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import changed_all, with_settings
from tests.support.mixed_workloads import on_volumes

GIB = 1024


def uneven(design: Design, rng: Random) -> Design:
    """Give the VMs different sizes and write rates, and the nodes different memory. No node gets less room."""
    vms = tuple(
        vm.evolve(
            memory=vm.memory.evolve(startup_mib=max(512, vm.memory.startup_mib // rng.choice((1, 1, 2, 4)))),
            dirty_mib_s=rng.choice((1.0, 10.0, 25.0)),
        )
        for vm in design.vms
    )
    nodes = tuple(node.evolve(memory_mib=node.memory_mib + rng.choice((0, 0, 2, 16)) * GIB) for node in design.nodes)
    return design.evolve(vms=vms, nodes=nodes)


@st.composite
def varied(draw: st.DrawFn, design: Design) -> Design:
    """The design as it is, or uneven, or with its VMs on one or two shared CSVs, or both."""
    if draw(st.booleans()):
        design = uneven(design, Random(draw(st.integers(0, 99))))
    if len(design.vms) > 1 and draw(st.booleans()):
        design = on_volumes(design, draw(st.integers(1, min(2, len(design.vms) - 1))))
    return design


def real_cluster(seed: int) -> Design:
    """A cluster with a witness and room for all VMs. Consecutive seeds go through every Windows version."""
    rng = Random(seed)
    era = tuple(Era)[seed % len(Era)]
    primary, secondary = rng.choice(((1, 1), (2, 1), (2, 2), (3, 2)))
    design = uneven(built(Blueprint(primary, secondary, WitnessPlace.THIRD, vms=rng.choice((3, 5, 11)), era=era)), rng)
    at_primary = [node.id for node in design.nodes_in("site-p")]
    design = design.evolve(vms=tuple(vm.evolve(node=rng.choice(at_primary)) for vm in design.vms))
    if rng.randint(0, 2):
        design = on_volumes(design, rng.randint(1, 2))
    technologies = [ReplicationTechnology.ARRAY, ReplicationTechnology.VPLEX_METRO]
    if facts(era).storage_replica:
        technologies.append(ReplicationTechnology.STORAGE_REPLICA)
    technology = rng.choice(technologies)
    if technology is ReplicationTechnology.ARRAY:
        return changed_all(design, "luns", mode=rng.choice(tuple(ReplicationMode)))
    return with_settings(changed_all(design, "luns", technology=technology), "enabler", product=EnablerProduct.NONE)
