"""Clusters whose VMs are partly alike and partly not, with too little memory now and then."""

from random import Random

from designer.model.array import ConsistencyGroup, LunCopy, PairState, ReplicationMode, ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.policy import EnablerProduct
from designer.model.workload import MemoryKind, ResourceSettings, RestartAction, StartPriority, VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import changed, with_settings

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
        era=chance.choice(tuple(Era)),
    )
    design = built(blueprint)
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


def on_volumes(design: Design, count: int, **facts: object) -> Design:
    """The design with its VMs dealt out over its first LUNs, which become Cluster Shared Volumes with these facts."""
    luns = tuple(lun.evolve(**{"csv": True, **facts}) for lun in design.luns[:count])
    vms = tuple(vm.evolve(luns=(luns[place % count].id,)) for place, vm in enumerate(design.vms))
    return design.evolve(luns=luns, vms=vms)


def usual_estate(chance: Random) -> Design:
    """Up to thirty VMs on a few shared volumes or on two LUNs each, now and then at work at both sites."""
    count, has_volumes = chance.choice((6, 14, 30)), chance.randint(0, 2) > 0
    primary, secondary = chance.choice(((1, 1), (2, 1), (2, 2), (3, 3)))
    blueprint = Blueprint(
        primary,
        secondary,
        WitnessPlace.THIRD,
        vms=count,
        node_memory_mib=(8 + 5 * count // chance.choice((1, primary))) * GIB,
        era=chance.choice([era for era in Era if facts(era).storage_replica or not has_volumes]),
    )
    if has_volumes:
        technology = chance.choice((ReplicationTechnology.STORAGE_REPLICA, ReplicationTechnology.VPLEX_METRO))
        design = on_volumes(built(blueprint), chance.randint(1, 3), technology=technology)
        design = with_settings(design, "enabler", product=EnablerProduct.NONE)
    else:
        design = _with_data_disks(built(blueprint))
    return _at_both_sites(design) if chance.randint(0, 2) == 2 else design


def _with_data_disks(design: Design) -> Design:
    """Each VM with a second LUN, and both in a consistency group of their own."""
    first = tuple(lun.evolve(consistency_group=f"set-{lun.id}") for lun in design.luns)
    return design.evolve(
        luns=(*first, *(lun.evolve(id=f"data-{lun.id}", name=f"Data {lun.name}") for lun in first)),
        consistency_groups=tuple(ConsistencyGroup(id=f"set-{lun.id}", name=f"Set {lun.name}") for lun in first),
        vms=tuple(vm.evolve(luns=(*vm.luns, f"data-{vm.luns[0]}")) for vm in design.vms),
    )


def _at_both_sites(design: Design) -> Design:
    """The first VM, and those on its volume, at home at the secondary site."""
    turned = design.vms[0].luns
    moved = {vm.id for vm in design.vms if vm.luns == turned}
    owners = tuple(node.id for site in ("site-s", "site-p") for node in design.nodes_in(site))
    return design.evolve(
        luns=tuple(lun.evolve(r1=lun.r2, r2=lun.r1) if lun.id in turned else lun for lun in design.luns),
        vms=tuple(vm.evolve(node="s1") if vm.id in moved else vm for vm in design.vms),
        groups=tuple(group.evolve(preferred_owners=owners) if group.vm in moved else group for group in design.groups),
    )


def _memory(chance: Random) -> VmMemory:
    return VmMemory(
        kind=chance.choice(tuple(MemoryKind)),
        startup_mib=chance.randint(1, 6) * GIB,
        minimum_mib=GIB,
        maximum_mib=12 * GIB,
        demand_mib=chance.randint(1, 9) * GIB,
        weight=chance.choice((0, 5000, 9000)),
    )
