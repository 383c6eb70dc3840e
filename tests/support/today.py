"""A cluster that has grown over the years, and projects in which it is Today."""

from copy import replace
from functools import cache
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

from designer.editing.commands.today import MarkToday
from designer.editing.commands.variants import DuplicateDesign
from designer.model.array import PairState, ReplicationMode, ReplicationTechnology
from designer.model.era import Era
from designer.model.node import NodeCondition
from designer.model.project import Project
from designer.model.set_values import as_set
from designer.model.storage.catalogue import ACTIVECLUSTER
from designer.model.value_kind import ValueKind
from designer.persistence.files import load
from designer.planning.advice import advised
from designer.planning.arithmetic.vm_mix import GENERAL
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.generate import generate
from designer.planning.network.layouts import layout_for
from designer.planning.storage_choice import usual_choice
from tests.support.commands import in_process
from tests.support.designs import changed
from tests.support.edits import edited

TODAY_ID, COPY_ID = "today", "copy"


@cache
def grown_cluster(product=ACTIVECLUSTER, primary=2, secondary=2):
    """Each server has 2 × 16 cores, and 512 GiB at the primary site but only 192 GiB at the other."""
    blueprint = Blueprint(
        primary,
        secondary,
        WitnessPlace.PRIMARY if product is ACTIVECLUSTER else WitnessPlace.CLOUD,
        vms=40,
        era=Era.W2022,
        storage=usual_choice(product, primary, secondary),
        network=layout_for(product, Era.W2022),
        distance_km=8,
        growth_percent=20,
        automatic_votes=True,
    )
    design = build(advised(replace(blueprint, mix=GENERAL, automatic_csvs=True, automatic_array_csvs=True)))
    nodes = []
    for node in design.nodes:
        gib = 512 if node.site == "site-p" else 192
        sized = node.evolve(memory_mib=gib * 1024, sockets=2, cores_per_socket=16)
        nodes.append(as_set(sized, ValueKind.MEMORY, ValueKind.CPU))
    return generate(design.evolve(id=TODAY_ID, nodes=tuple(nodes)))


@cache
def with_today(*shape):
    return edited(Project(designs=(grown_cluster(*shape),)), MarkToday(TODAY_ID, "Today"))


@cache
def with_copy(*shape):
    """Today, and an unedited copy of it."""
    today, copy = edited(with_today(*shape), DuplicateDesign(TODAY_ID)).designs
    return with_today(*shape).evolve(designs=(today, copy.evolve(id=COPY_ID)))


_IMPORTS = (
    ("storage-replica", "3+2"),
    ("s2d-stretch", "2+2"),
    ("hyper-v-replica", "3+2"),
    ("none", "3+0"),
    ("activecluster", "2+2"),
    ("s2d-campus", "2+2"),
    ("srdf-ce", "2+1"),
    ("storage-replica", "2+2"),
    ("active-active", "3+3"),
    ("storage-replica", "3+1"),
)
_MIRRORED_IMPORTS = tuple(row for row in _IMPORTS if row[0] not in {"hyper-v-replica", "none", "s2d-campus"})


@cache
def seeded_today(seed, *, replicated_only=False):
    """Return a cluster of some kind as Today, with weak points such as too little memory or a volume without a copy."""
    random = Random(seed)
    imports = _MIRRORED_IMPORTS if replicated_only else _IMPORTS
    storage, nodes = imports[seed % len(imports)]
    names = ("dc01", "dc02", *(f"app{number:02}" for number in range(random.randint(4, 16))))
    rows = (f"{name},4,{random.choice((4, 8, 16, 48))},{random.choice((80, 300))}" for name in names)
    with TemporaryDirectory() as folder:
        inventory, file = Path(folder, "vms.csv"), Path(folder, "client.geocluster")
        inventory.write_text("\n".join(("Name,vCPUs,Memory GiB,Disk GiB", *rows)), encoding="utf-8")
        witness = random.choice(("third", "cloud", "none", "primary"))
        options = ("--era", "2025", "--nodes", nodes, "--storage", storage, "--witness", witness)
        result = in_process("import", inventory, "-o", file, *options)
        assert result.returncode == 0, result.stderr
        project = load(file)
    today = edited(project, MarkToday(project.designs[0].id, "Today")).today
    return _with_weak_points(today, random, may_unmirror=not replicated_only)


def _with_weak_points(today, random, *, may_unmirror):
    if random.random() < 0.6:  # the last site's servers hold little more than their own VMs
        for node in today.nodes_in(today.nodes[-1].site):
            own_mib = sum(vm.memory.startup_mib for vm in today.vms_on(node.id))
            today = changed(today, "nodes", node.id, memory_mib=own_mib + 24 * 1024)
    if random.random() < 0.3:
        today = changed(today, "nodes", today.nodes[-1].id, votes=0)
    if random.random() < 0.4:
        heartbeat = today.cluster.heartbeat.evolve(same_subnet_threshold=120)
        today = today.evolve(cluster=today.cluster.evolve(heartbeat=heartbeat))
    mirrored = [lun for lun in today.luns if lun.r2 and lun.technology is ReplicationTechnology.STORAGE_REPLICA]
    if mirrored and random.random() < 0.5:
        today = changed(today, "luns", mirrored[0].id, mode=ReplicationMode.ASYNC)
    if mirrored and may_unmirror and random.random() < 0.6:
        today = changed(today, "luns", mirrored[-1].id, r2=None)
    return today


def with_faults(today, random):
    """Return the cluster with one or two present faults. The VMs of a node that is down have moved to its neighbour."""
    for fault in random.sample(("down", "paused", "witness", "suspended", "full"), 2):
        node = random.choice(today.nodes)
        others = (other for other in today.nodes_in(node.site) if other is not node)
        neighbour = next((other for other in others if other.condition is NodeCondition.UP), None)
        lun = random.choice(today.luns) if today.luns else None
        if fault in {"down", "paused"} and (neighbour or not today.vms_on(node.id)):
            vms = tuple(vm.evolve(node=neighbour.id) if vm.node == node.id else vm for vm in today.vms)
            today = changed(today.evolve(vms=vms), "nodes", node.id, condition=NodeCondition(fault))
        elif fault == "witness" and today.witness:
            today = today.evolve(witness=today.witness.evolve(is_failed=True))
        elif fault == "suspended" and lun and lun.r2:
            today = changed(today, "luns", lun.id, state=PairState.SUSPENDED)
        elif lun:
            today = changed(today, "luns", lun.id, free_gib=1)
    return today
