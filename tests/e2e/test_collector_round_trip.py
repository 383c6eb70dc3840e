"""The real collector reads mock cmdlets that are made from a design, and the import must give that design again.

Every field of the design is compared, except those in ``UNSEEN``. Ids are replaced by names, since an import numbers
the elements itself.
"""

from random import Random
from typing import Any

import pytest

from designer.editing.today.record import as_today
from designer.importing.collector_file import read_collected
from designer.importing.column_mapping import ColumnChoices, GivenSize
from designer.importing.draft import Draft, ImportOptions
from designer.importing.formats import read
from designer.importing.missing_sizes import AnswersNeeded
from designer.importing.parsing.contents import Contents
from designer.model.array import ArrayFamily, ConsistencyGroup, LunPair, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import Network, NetworkRole
from designer.model.node import HostSize, Nic, Node, NodeCondition
from designer.model.policy import HeartbeatSettings, MigrationTransport, ResiliencySettings
from designer.model.products import product_named
from designer.model.replica import ReplicaAuthentication
from designer.model.switch import Port, Teaming
from designer.model.unknowns import Unknown, unknowns_of
from designer.model.workload import MemoryKind, ResourceGroup, SizeKind, StartPriority, VirtualMachine, VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import MediatorPlace, StorageChoice, usual_choice
from designer.planning.structure.storage_change import with_storage
from tests.support.collected_cluster import collect, lab_of
from tests.support.mock_cluster import POWERSHELL

pytestmark = [pytest.mark.every_case, pytest.mark.skipif(POWERSHELL is None, reason="PowerShell is not installed")]

CLUSTERS = {
    "storage-replica": ("storage-replica", 3, 2),
    "campus": ("s2d-campus", 2, 2),
    "two-pools": ("s2d-stretch", 2, 2),
    "one-pool": ("none-s2d", 3, 0),
    "replica-clusters": ("hyper-v-replica", 2, 3),
    "replica-pools": ("hyper-v-replica-s2d", 3, 2),
    "replica-to-a-host": ("hyper-v-replica", 2, 1),
    "replica-hosts": ("hyper-v-replica", 1, 1),
    "one-array": ("none", 2, 0),
    "mirrored-arrays": ("active-active", 2, 2),
    "cluster-enabler": ("srdf-ce", 2, 1),
}
"""The product and the node counts of each kind of cluster."""
ON_ARRAYS = ("mirrored-arrays", "cluster-enabler")
"""Windows cannot see this replication, so the architect names it."""

UNSEEN = {
    "design": {"network_links", "replication_links", "witness_paths", "san_links"},
    "cluster": {"are_links_unknown"},
    "arrays": {"planned_gib", "licences"},
    "vms": {"guest_os"},
}
"""What Windows cannot see: the links and paths, the arrays' capacity and licences, and what a guest runs.

The seeded clusters also have no switches, mediator, RDMA or CSV network, and have the usual host adapters and fabrics.
The drives of a single host are compared only in that they are unknown.
"""
NOT_OF_THE_CLUSTER = {
    "design": {"id", "label", "layout", "platform", "orders_by_need"},
    "cluster": {"requirements", "spreads_vms", "entered_settings", "is_replication_mode_unknown"},
    "any": {"id", "set_values"},
}
"""The architect's own entries, and the program's record of what was entered."""


def seeded(kind: str, seed: int) -> Design:
    """Return a cluster that has run for years: its servers differ, and its settings are not the advised ones."""
    product_id, primary, secondary = CLUSTERS[kind]
    random, product = Random(f"{kind} {seed}"), product_named(product_id)
    choice = StorageChoice(
        product,
        random.randint(3, 5),
        mediator=MediatorPlace.NONE,
        copies=usual_choice(product, primary, secondary).copies,
    )
    witnesses = [WitnessPlace.PRIMARY, WitnessPlace.CLOUD, WitnessPlace.NONE]
    witnesses += [] if "s2d" in product_id else [WitnessPlace.DISK]
    witness = witnesses[(seed + list(CLUSTERS).index(kind)) % len(witnesses)]
    era = Era.W2025 if kind == "campus" else random.choice([Era.W2019, Era.W2022, Era.W2025])
    design = build(Blueprint(primary, secondary, witness, vms=7, era=era, storage=choice, spread=True))
    design = _with_own_networks(design, random)
    names = ("Plzeň", "Brno") if kind != "replica-hosts" else ("HV-P1", "HV-S1")
    names = (names[0], "HV-S1" if secondary == 1 else "DR") if design.replica else names
    luns = tuple(_volume(design, lun, random) for lun in design.luns)
    design = design.evolve(
        sites=tuple(site.evolve(name=name) for site, name in zip(design.sites, names, strict=False)),
        nodes=tuple(_node(design, node, random) for node in design.nodes),
        arrays=tuple(
            array if kind == "cluster-enabler" else array.evolve(family=ArrayFamily.OTHER, model="ACME Box 5")
            for array in design.arrays
        ),
        luns=luns,
        consistency_groups=tuple(
            ConsistencyGroup(id=lun.consistency_group, name=f"RG {lun.name}") for lun in luns if lun.consistency_group
        ),
        vms=tuple(_vm(design, vm, random) for vm in design.vms),
        groups=tuple(_group(design, group, random) for group in design.groups[primary > 1 and product.uses_csv :]),
    )
    if primary > 1:
        return _with_own_settings(design, random)
    return _with_host_settings(design.evolve(cluster=design.cluster.evolve(resiliency=ResiliencySettings())), random)


def _with_own_networks(design: Design, random: Random) -> Design:
    if len(design.nodes_in("site-p")) == 1:
        return design
    is_routed = design.replica is not None or (design.is_stretched and random.random() < 0.5)
    internal = [NetworkRole.HEARTBEAT, *[NetworkRole.STORAGE] * bool(design.pools)]
    roles = {"Mgmt": (NetworkRole.CLIENT, NetworkRole.MANAGEMENT), "Internal": (*internal, NetworkRole.LIVE_MIGRATION)}
    networks = tuple(
        Network(
            id=f"net-{number}",
            name=name,
            roles=roles[name],
            subnet=f"10.1.{number}.0/24",
            secondary_subnet=f"10.2.{number}.0/24" if is_routed else "",
            stretched=not is_routed,
            gateway=name == "Mgmt",
            vlan=random.choice([None, 10 + number]),
            mtu=random.choice([1500, 9000]),
        )
        for number, name in enumerate(roles)
    )
    nodes = []
    for last, node in enumerate(design.nodes, start=11):
        second = 2 if is_routed and node.site == "site-s" else 1
        nics = tuple(Nic(network=f"net-{number}", address=f"10.{second}.{number}.{last}") for number in range(2))
        nodes.append(node.evolve(nics=nics))
    links = tuple(link.evolve(networks=()) for link in design.network_links)
    return design.evolve(networks=networks, nodes=tuple(nodes), network_links=links)


def _node(design: Design, node: Node, random: Random) -> Node:
    rate_mbit = random.choice([1000, 10_000, 25_000])
    is_clustered = design.replica is None or len(design.nodes_in(node.site)) > 1
    has_own_disks = node.drives and node.id not in design.pool_by_node
    return node.evolve(
        name=f"HV-{node.name}",
        cpu_family=random.choice(["Intel(R) Xeon(R) Silver 4214 CPU @ 2.20GHz", "Intel(R) Xeon(R) Gold 6326"]),
        sockets=random.choice([1, 2]),
        cores_per_socket=random.choice([12, 16]),
        memory_mib=random.choice([96, 192, 256, 1536]) * 1024,
        votes=int(random.random() < 0.8 or not is_clustered),
        condition=random.choice([NodeCondition.UP, NodeCondition.PAUSED]) if is_clustered else NodeCondition.UP,
        drives=node.drives and random.choice([4, 6]),
        assumed_sizes=(HostSize.DRIVES,) if has_own_disks else (),
        virtual_switch="vSwitch",
        nics=tuple(nic.evolve(rate_mbit=rate_mbit) for nic in node.nics),
        ports=tuple(Port(name=name, rate_mbit=rate_mbit) for name in ("NIC1", "NIC2")),
        teaming=random.choice([Teaming.SET, Teaming.LBFO]),
    )


def _volume(design: Design, lun: LunPair, random: Random) -> LunPair:
    lun = lun.evolve(name=f"Disk {lun.name}")
    if lun.id.startswith("log-"):  # a log fills its volume from the start, so its free space says nothing
        return lun
    lun = lun.evolve(free_gib=random.randrange(lun.r1.size_gib))
    if not any(other.id.startswith("log-") for other in design.luns):
        return lun
    if lun.id == design.luns[0].id:
        return lun.evolve(r2=None)
    mode, state = random.choice(list(ReplicationMode)), random.choice([PairState.SYNCHRONIZED, PairState.SUSPENDED])
    return lun.evolve(mode=mode, state=state, consistency_group=f"rg-{lun.id}")


def _vm(design: Design, vm: VirtualMachine, random: Random) -> VirtualMachine:
    dynamic = VmMemory(
        kind=MemoryKind.DYNAMIC, minimum_mib=1024, maximum_mib=16_384, demand_mib=6000, buffer_percent=35
    )
    is_replicated = design.replica is None or vm is not design.vms[1]
    csvs = [lun.id for lun in design.luns if lun.csv and vm.luns and lun.r1.array == design.lun(vm.luns[0]).r1.array]
    return vm.evolve(
        name=f"APP{vm.name}",
        luns=tuple(dict.fromkeys((*vm.luns, *random.sample(csvs, min(len(csvs), 1))))),
        vcpus=random.choice([1, 4, 8]),
        memory=random.choice([dynamic, VmMemory(startup_mib=random.choice([2048, 32_768]))]),
        disk_gib=random.choice([40, 126]),
        generation=random.choice([1, 2]),
        networks=random.choice(["VLAN 20=20", "VLAN 20=20, VLAN 30=30"]),
        replicated=is_replicated,
        replica_interval_s=900 if design.replica and vm is design.vms[2] else None,
    )


def _group(design: Design, group: ResourceGroup, random: Random) -> ResourceGroup:
    vm = design.vm(group.vm)
    group = group.evolve(name=f"APP{vm.name}")
    owners = [node.id for node in design.nodes if design.replica is None or node.site == "site-p"]
    if len(owners) == 1:
        return group
    return group.evolve(
        preferred_owners=tuple(random.sample(owners, random.randint(0, 2))),
        possible_owners=tuple(key for key in owners if key == vm.node or random.random() < 0.8),
        anti_affinity=random.choice([(), ("web",), ("web", "sql")]),
        auto_failback=random.random() < 0.5,
        failback_start_h=random.choice([None, 0, 22]),
        failover_threshold=random.choice([None, 5]),
        vm_resource=group.vm_resource.evolve(restart_threshold=random.choice([1, 3])),
    )


def _with_host_settings(design: Design, random: Random) -> Design:
    cluster = design.cluster
    migration = cluster.migration.evolve(
        parallel=random.randint(1, 4), transport=random.choice(list(MigrationTransport))
    )
    replica = cluster.replica and cluster.replica.evolve(
        interval_s=random.choice([30, 300]),
        history_h=random.choice([0, 4]),
        authentication=random.choice(list(ReplicaAuthentication)),
        standby_name="DR" if len(design.nodes_in("site-s")) > 1 else cluster.replica.standby_name,
    )
    return design.evolve(cluster=cluster.evolve(migration=migration, replica=replica))


def _with_own_settings(design: Design, random: Random) -> Design:
    design = _with_host_settings(design, random)
    cluster, witness = design.cluster, design.witness
    cluster = cluster.evolve(
        name="HVCL01",
        heartbeat=HeartbeatSettings(
            **{
                name: random.randint(20, 120) * (1 if "threshold" in name else 10)
                for name in HeartbeatSettings.model_fields
            }
        ),
        resiliency=cluster.resiliency.evolve(period_s=random.choice([0, 10, 60]), quarantine_s=random.choice([0, 600])),
        access_point=cluster.access_point.evolve(host_record_ttl_s=300, register_all_addresses=random.random() < 0.5),
    )
    if witness is not None:
        witness = witness.evolve(is_failed=random.random() < 0.5)
        if witness.site is not None:
            host = design.vms[-1]
            witness = witness.evolve(
                name=rf"\\{host.name}\quorum$", hosted_by=host.id, site=design.node(host.node).site
            )
    priorities = list(StartPriority)
    vms = tuple(vm.evolve(priority=random.choice(priorities)) if design.group_of(vm.id) else vm for vm in design.vms)
    # The volume that is not replicated has no logs.
    logs = [lun for lun in design.luns if lun.id.startswith("log-")]
    spare = {lun.r1.array: lun for lun in logs}.values()
    return design.evolve(
        cluster=cluster, witness=witness, vms=vms, luns=tuple(lun for lun in design.luns if lun not in spare)
    )


def facts_of(design: Design) -> dict[str, Any]:
    """Return every compared field by its path, such as ``nodes/HV-P1/memory_mib``."""
    names = {element.id: element.name for element in design.elements() if hasattr(element, "name")}
    facts = {}

    def add(path: str, kind: str, value: Any) -> None:
        if isinstance(value, dict):
            skipped = UNSEEN.get(kind, set()) | NOT_OF_THE_CLUSTER.get(kind, set()) | NOT_OF_THE_CLUSTER["any"]
            for field in value.keys() - skipped:
                add(f"{path}/{field}", field, value[field])
        elif isinstance(value, list):
            for position, item in enumerate(value):
                add(f"{path}/{item['name'] if path.count('/') == 1 else position}", kind, item)
        else:
            facts[path] = names.get(value, value) if isinstance(value, str) else value

    # Drives that are marked as unknown are only placeholders.
    nodes = (
        node.evolve(drives=1, drive_gib=1, assumed_sizes=node.assumed_sizes)
        if HostSize.DRIVES in node.assumed_sizes
        else node
        for node in design.nodes
    )
    add("", "design", design.evolve(nodes=tuple(nodes)).model_dump(mode="json"))
    return facts


def differences(design: Design, imported: Design) -> dict[str, tuple[Any, Any]]:
    wanted, found = facts_of(design), facts_of(imported)
    return {
        path: (wanted.get(path), found.get(path))
        for path in sorted(wanted | found)
        if wanted.get(path) != found.get(path)
    }


def drafted(data: bytes, storage: str | None = None, **options: Any) -> Draft:
    product = product_named(storage) if storage else None
    return read(Contents("hyper-v.json", data))[1].drafted(ImportOptions(storage=product, **options))


def round_trips(seed: int, folder) -> dict[str, tuple[Design, bytes]]:
    designs = {kind: seeded(kind, seed) for kind in CLUSTERS}
    files = collect({kind: lab_of(design) for kind, design in designs.items()}, folder)
    return {kind: (designs[kind], files[kind]) for kind in CLUSTERS}


@pytest.fixture(scope="module", params=[0, *(pytest.param(seed, marks=pytest.mark.release) for seed in range(1, 5))])
def clusters(request, tmp_path_factory):
    return round_trips(request.param, tmp_path_factory.mktemp("collected"))


@pytest.mark.parametrize("kind", CLUSTERS)
def test_the_import_gives_the_design_again(clusters, kind):
    design, data = clusters[kind]

    imported = drafted(data, CLUSTERS[kind][0] if kind in ON_ARRAYS else None).design

    assert differences(design, imported) == {}


@pytest.mark.parametrize("kind", CLUSTERS)
def test_marking_today_keeps_every_collected_value(clusters, kind):
    imported = drafted(clusters[kind][1]).design

    changed = {path.rpartition("/")[2] for path in differences(imported, as_today(imported))}

    assert changed <= {"owned", "fabrics_owned", "is_today"}


@pytest.mark.parametrize("kind", ON_ARRAYS)
def test_replication_by_arrays_is_unknown_and_naming_it_later_keeps_the_volumes(clusters, kind):
    design, data = clusters[kind]
    imported = drafted(data).design

    named = with_storage(
        imported, StorageChoice(product_named(CLUSTERS[kind][0]), volumes=9, mediator=MediatorPlace.NONE)
    )

    assert Unknown.STORAGE in unknowns_of(imported)
    assert (imported.mediators, len(imported.sites)) == ((), 2)
    assert not [path for path in differences(design, named) if path.startswith(("/luns", "/vms"))]


@pytest.mark.parametrize("kind", CLUSTERS)
def test_an_import_without_names_keeps_none(clusters, kind):
    draft = drafted(clusters[kind][1], pseudonyms=True)

    stored = draft.design.model_dump_json() + " ".join(map(str, draft.assumptions))

    for name in ("HV-", "APP", "Plzeň", "HVCL01", "Disk ", "RG ", "Mgmt", "10.1.", "quorum$", "vSwitch"):
        assert name not in stored


def test_what_the_collector_could_not_read_is_named_and_unknown(tmp_path):
    lab = lab_of(seeded("storage-replica", 0))
    first, *_, silent = lab["Servers"]
    locked = first["Vms"][0]
    locked["HardDrives"] += [{"IsLocked": True}, {"Size": 2**40}]
    silent["IsSilent"] = True
    hosts = lab | {"Clusters": [], "Asked": [first["Name"], silent["Name"]]}

    for data in collect({"cluster": lab, "hosts": hosts}, tmp_path).values():
        with pytest.raises(AnswersNeeded):
            drafted(data)
        assumed = ColumnChoices(sizes=(GivenSize(locked["Name"], SizeKind.DISK, None),))
        draft = read(Contents("hyper-v.json", data), choices=assumed)[1].drafted(ImportOptions())

        warnings = [str(warning) for warning in draft.warnings]
        assert [vm.name for vm in draft.design.vms if SizeKind.DISK in vm.assumed_sizes] == [locked["Name"]]
        assert [node.name for node in draft.design.nodes if node.is_unknown(HostSize.MEMORY)] == [silent["Name"]]
        assert any(locked["Name"] in text and "The object is in use." in text for text in warnings)
        assert any(silent["Name"] in text and "The RPC server is unavailable." in text for text in warnings)


def test_a_refused_cim_cmdlet_is_listed_and_does_not_pass_for_an_empty_answer(tmp_path):
    lab = lab_of(seeded("storage-replica", 0)) | {"RefusesCim": True}

    collected = read_collected(Contents("hyper-v.json", collect({"refused": lab}, tmp_path)["refused"]))

    commands = {failure.text("Command") for failure in collected.unread}
    assert commands == {"Get-ClusterFaultDomain", "Get-SRGroup", "Get-Disk", "Get-NetAdapter"}
    assert collected.replication is None
