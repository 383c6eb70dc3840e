"""Small designs with two clusters, by seed, and what a run of them must never show."""

from random import Random

from designer.engine.kernel.state import ON_A_NODE, ReplicaStatus
from designer.engine.kernel.step_kind import StepKind
from designer.engine.simulation import Simulation
from designer.model.design import Design
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.replica import ReplicaProduct
from designer.model.scenario import ActionKind
from designer.model.witness import WitnessKind
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all
from tests.support.operating import do

_SHAPES = ((2, 2), (1, 1), (2, 1), (3, 2), (1, 2))
_FAILOVERS = {ActionKind.PLANNED_FAILOVER, ActionKind.FAILOVER, ActionKind.REVERSE}
_BEGINNINGS = (
    (),
    ("planned-failover",),
    ("fail site:site-p", "failover", "repair site:site-p"),
    ("planned-failover", "fail site:site-s"),
)


def two_clusters(seed: int) -> Design:
    """Clusters and single hosts, on arrays or pools, with either product."""
    chance, shape = Random(seed), _SHAPES[seed % len(_SHAPES)]
    has_pools = min(shape) > 1 and chance.random() < 1 / 3
    storage = StorageChoice(product_named("hyper-v-replica-s2d" if has_pools else "hyper-v-replica"), volumes=2)
    witness = chance.choice((WitnessPlace.CLOUD, WitnessPlace.THIRD, WitnessPlace.SECONDARY))
    era = Era.W2025 if has_pools or witness is WitnessPlace.CLOUD else chance.choice((Era.W2025, Era.W2012))
    design = built(advised(Blueprint(*shape, witness, vms=3, era=era, storage=storage)))
    if witness is WitnessPlace.SECONDARY and design.witness is not None and chance.random() < 1 / 2:
        design = design.evolve(witness=design.witness.evolve(kind=WitnessKind.FILE_SHARE, hosted_by="s1"))
    settings = design.replica.evolve(changes_addresses=chance.random() < 3 / 4)
    if chance.random() < 1 / 3:
        settings = settings.evolve(product=ReplicaProduct.OTHER, by_arrays=chance.random() < 1 / 2)
    design = design.evolve(cluster=design.cluster.evolve(replica=settings))
    if chance.random() < 1 / 4:
        design = changed(design, "vms", "vm-03", replicated=False)
    if chance.random() < 1 / 4:
        design = _with_room_for_one_vm(design, design.nodes_in("site-s"))
    return changed_all(design, "groups", auto_failback=True) if chance.random() < 1 / 4 else design


def _with_room_for_one_vm(design, nodes):
    for node in nodes:
        spare_mib = node.available_mib - design.vms[0].memory.startup_mib * 3 // 2
        design = changed(design, "nodes", node.id, memory_mib=node.memory_mib - spare_mib)
    return design


def beginning(chance: Random):
    """Actions that put the VMs at either site, since a random walk seldom gets them there."""
    return tuple(map(do, chance.choice(_BEGINNINGS)))


def broken_by_replicas(simulation: Simulation) -> list[str]:
    timeline, broken = simulation.timeline(), []
    lost = ()
    for step in timeline.steps:
        replica = step.state.replica
        primary, standby = ({vm.id for vm in side.vms if vm.condition in ON_A_NODE} for side in replica.clusters)
        if primary & standby:
            broken.append(f"{primary & standby} at both sites at step {step.n}")
        if replica.lost[: len(lost)] != lost:
            broken.append(f"a loss is forgotten at step {step.n}")
        lost = replica.lost
        is_copy = step.subject == "hyper-v-replica"
        if is_copy and step.end_us > timeline.total_us:
            broken.append(f"narrated beyond the end: {step.text}")
    for result in timeline.actions:
        first = timeline.steps[result.steps.start] if result.steps else None
        if result.action.kind in _FAILOVERS and (first is None or first.kind is StepKind.OPERATION_REJECTED):
            broken.append(f"{result.action.command}: {first and first.text}")
    replica = simulation.state.replica
    if replica.switching or replica.awaiting_turn or replica.status is ReplicaStatus.CATCHING_UP:
        broken.append("a failover or a copy never ends")
    return broken
