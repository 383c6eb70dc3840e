"""The designs on which stories play, each with a name that the command line takes."""

from functools import cache

from designer.base.errors import SimulationRefused
from designer.engine.simulation import Simulation
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.switch import NetworkLayout
from designer.model.workload import ServiceKind, StartPriority
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import usual_choice
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all, with_settings
from tests.support.operated_designs import operated_design
from tests.support.restores import with_policy
from tests.support.roles import with_role
from tests.support.shipped import sample_project, with_node_majority
from tests.support.tiers import TEST, tiered
from tests.support.two_cluster_runs import two_clusters
from tests.support.unstretched import single_site


def stretched(product_id: str, primary: int, secondary: int, witness: str = "third", **options) -> Design:
    storage = usual_choice(product_named(product_id), primary, secondary)
    blueprint = Blueprint(primary, secondary, WitnessPlace(witness), vms=4, era=Era.W2025, storage=storage, **options)
    return built(advised(blueprint))


def _sample(name: str, design_id: str) -> Design:
    return sample_project(name).design(design_id)


def _asynchronous(design: Design) -> Design:
    return changed_all(design, "luns", mode=ReplicationMode.ASYNC)


def _with_backup_tier(design: Design) -> Design:
    return tiered(design, (TEST, slice(2, None)))


def _with_room_for_restore(design: Design) -> Design:
    """Two small VMs have no replica, and fit beside the others at the standby site."""
    design = changed_all(_with_backup_tier(design), "vms", used_disk_gib=1)
    return with_policy(changed(changed(design, "vms", "vm-03", replicated=False), "vms", "vm-04", replicated=False))


def _with_hosted_witness(design: Design) -> Design:
    return design.evolve(witness=design.witness.evolve(hosted_by="s1"))


def _with_priorities(design: Design) -> Design:
    design = changed_all(design, "vms", priority=StartPriority.LOW)
    return changed(
        changed(design, "vms", "vm-01", priority=StartPriority.HIGH), "vms", "vm-03", priority=StartPriority.HIGH
    )


def _with_service(design: Design) -> Design:
    for vm_id in ("vm-01", "vm-02"):
        design = changed(design, "vms", vm_id, service="Web", service_kind=ServiceKind.SYNC_GROUP)
    return design


_NAMED = {
    "active-active": lambda: stretched("active-active", 2, 2),
    "storage-replica": lambda: stretched("storage-replica", 2, 2, spread=True),
    "hyper-v-replica": lambda: stretched("hyper-v-replica", 2, 2),
    "article": lambda: _sample("article", "two-plus-one"),
    "s2d-campus": lambda: stretched("s2d-campus", 2, 2, "cloud", spread=True),
    "san": lambda: with_policy(single_site(3, vms=4)),
    "single-host": lambda: with_policy(single_site(1, vms=2), immutable_days=0),
    "storage-replica-1+1": lambda: stretched("storage-replica", 1, 1),
    "storage-replica-async": lambda: _asynchronous(stretched("storage-replica", 2, 1)),
    "srdf": lambda: with_policy(stretched("srdf-ce", 2, 2, spread=True)),
    "srdf-async": lambda: _asynchronous(built(Blueprint(2, 2, WitnessPlace.THIRD, vms=3))),
    "disk-witness": lambda: built(Blueprint(1, 1, WitnessPlace.DISK, vms=3)),
    "hosted-witness": lambda: _with_hosted_witness(stretched("activecluster", 2, 1, "secondary")),
    "s2d-stretch": lambda: with_policy(stretched("s2d-stretch", 2, 2)),
    "backup-tier": lambda: with_policy(_with_backup_tier(stretched("hyper-v-replica", 2, 1))),
    "small-backup-tier": lambda: _with_backup_tier(stretched("storage-replica", 2, 1, secondary_memory_mib=16_384)),
    "role": lambda: with_role(built(Blueprint(2, 2, WitnessPlace.THIRD, vms=3))),
    "service": lambda: _with_service(stretched("peer-persistence", 1, 1, "primary", spread=True)),
    "shaky": lambda: with_settings(stretched("s2d-campus", 1, 1), "resiliency", quarantine_threshold=1),
    "crowded": lambda: _with_priorities(stretched("active-active", 1, 1, spread=True, node_memory_mib=16_384)),
    "slow-arbitration": lambda: with_settings(
        stretched("vplex-metro", 1, 1, spread=True), "timings", io_pause_ms=70_000
    ),
    "separate-networks": lambda: with_policy(stretched("activecluster", 2, 2, network=NetworkLayout.SEPARATE_ALL)),
    "small-survivor": lambda: with_node_majority(_sample("small-survivor", "static-memory")),
    "restored-tier": lambda: _with_room_for_restore(stretched("hyper-v-replica", 2, 2)),
    "iscsi": lambda: _sample("three-variants", "two-plus-one"),
}
NAMES = tuple(_NAMED)
_GENERATED = {"operated": operated_design, "two-clusters": two_clusters}
_TURNS = (*_NAMED, *["operated"] * 6, *["two-clusters"] * 3)


def design_name(seed: int) -> str:
    """Return the name of the seed's design. The named designs and the generated ones take turns."""
    name = _TURNS[seed % len(_TURNS)]
    if name not in _GENERATED:
        return name
    try:
        Simulation(design_named(f"{name}:{seed}"))
    except SimulationRefused:  # a generated cluster may lack a majority from the start
        return design_name(seed + 1)
    return f"{name}:{seed}"


@cache
def design_named(name: str) -> Design:
    """Return a design such as ``article``, or a generated one such as ``operated:7``."""
    generator, _, seed = name.partition(":")
    return _GENERATED[generator](int(seed)) if seed else _NAMED[name]()
