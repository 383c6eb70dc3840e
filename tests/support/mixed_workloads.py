"""Clusters whose VMs are partly alike and partly not, with too little memory now and then."""

from random import Random

from designer.model.array import ConsistencyGroup, LunCopy, PairState, ReplicationMode, ReplicationTechnology
from designer.model.blueprint import Blueprint, WitnessPlace, build
from designer.model.design import Design
from designer.model.era import Era
from designer.model.workload import MemoryKind, ResourceSettings, RestartAction, StartPriority, VmMemory
from tests.support.designs import changed

GIB = 1024
_ODDITIES: tuple[tuple[str, dict[str, object]], ...] = (
    ("vms", {"node": "s1"}),
    ("vms", {"priority": StartPriority.NONE}),
    ("vms", {"priority": StartPriority.HIGH}),
    ("vms", {"luns": ()}),
    ("vms", {"luns": ("lun-01",)}),
    ("vms", {"luns": ("lun-02", "lun-03")}),
    ("groups", {"possible_owners": ("p1",), "preferred_owners": ()}),
    ("groups", {"preferred_owners": ("s1", "p1")}),
    ("groups", {"failover_threshold": 0}),
    ("groups", {"anti_affinity": ("apart",)}),
    ("groups", {"cluster_enabler_resource": False}),
    ("groups", {"auto_failback": True}),
    ("groups", {"enabler_resource": ResourceSettings(pending_timeout_ms=10, restart_threshold=0)}),
    ("groups", {"disk_resource": ResourceSettings(restart_action=RestartAction.NONE, restart_threshold=9)}),
    ("luns", {"r2": None}),
    ("luns", {"r1": LunCopy(array="array-s"), "r2": LunCopy(array="array-p", size_gib=7)}),
    ("luns", {"csv": True}),
    ("luns", {"domino": True}),
    ("luns", {"mode": ReplicationMode.ASYNC}),
    ("luns", {"mode": ReplicationMode.ASYNC, "write_mib_s": 90.0}),
    ("luns", {"consistency_group": "set-a"}),
    ("luns", {"consistency_group": "set-b"}),
    *(("luns", {"state": state}) for state in (PairState.SUSPENDED, PairState.FAILED_OVER, PairState.SYNC_IN_PROGRESS)),
    *(
        ("luns", {"technology": one})
        for one in (ReplicationTechnology.VPLEX_METRO, ReplicationTechnology.STORAGE_REPLICA)
    ),
)


def mixed_workloads(chance: Random) -> Design:
    """Up to 3+2 nodes with ten VMs of different sizes; each of a few oddities is given to some of them."""
    blueprint = Blueprint(
        chance.randint(1, 3),
        chance.randint(1, 2),
        chance.choice((WitnessPlace.THIRD, WitnessPlace.NONE)),
        vms=10,
        node_memory_mib=chance.choice((24, 64)) * GIB,
        secondary_memory_mib=chance.choice((12, 64)) * GIB,
        era=chance.choice((Era.W2008R2SP1, Era.W2016)),
    )
    design = build(blueprint)
    design = design.evolve(
        vms=tuple(vm.evolve(memory=_memory(chance), dirty_mib_s=chance.choice((5.0, 200.0))) for vm in design.vms),
        consistency_groups=tuple(ConsistencyGroup(id=name, name=name) for name in ("set-a", "set-b")),
        groups=design.groups[: chance.randint(8, 10)],
        network_links=design.network_links if chance.randint(0, 4) < 4 else (),
    )
    for collection, changes in chance.sample(_ODDITIES, chance.randint(0, 5)):
        for element in chance.sample(getattr(design, collection), chance.randint(1, 6)):
            design = changed(design, collection, element.id, **changes)
    return design


def _memory(chance: Random) -> VmMemory:
    return VmMemory(
        kind=chance.choice(tuple(MemoryKind)),
        startup_mib=chance.randint(1, 6) * GIB,
        minimum_mib=GIB,
        maximum_mib=12 * GIB,
        demand_mib=chance.randint(1, 9) * GIB,
        weight=chance.choice((0, 5000, 9000)),
    )
