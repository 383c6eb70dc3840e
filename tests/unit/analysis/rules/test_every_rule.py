"""Every rule on a design that breaks it and on the nearest neighbour that does not."""

from collections.abc import Callable

import pytest

from designer.analysis.rules.products import array_limits_exceeded, figures_note
from designer.analysis.run import RULES, analyse
from designer.base.errors import IntegrityBroken
from designer.model.array import (
    ArrayFamily,
    ConsistencyGroup,
    DiskType,
    LunCopy,
    LunPair,
    PairState,
    ReplicationLicence,
    ReplicationMode,
    ReplicationTechnology,
)
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import LinkProtocol, NetworkLink, NetworkRole, PortUse, SanLink
from designer.model.node import CpuVendor, Edition, Nic, NodeCondition
from designer.model.policy import EnablerProduct, MigrationTransport, QuorumMode, Validation
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import MemoryKind, ResourceSettings, ServiceRole, StartPriority, VmMemory, WorkloadKind
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all, sound, with_settings
from tests.support.findings import found
from tests.support.judging import error_rules
from tests.support.network_designs import NETWORK_CASES
from tests.support.otherwise import otherwise
from tests.support.pool_designs import POOL_CASES
from tests.support.replica_findings import REPLICA_CASES
from tests.support.restores import BACKUP_CASES
from tests.support.roles import with_role
from tests.support.storage_findings import PRODUCT_CASES
from tests.support.unstretched import single_site
from tests.support.write_loads import with_vms
from tests.unit.analysis.figures.test_memory import example
from tests.unit.analysis.rules.test_single_failures import CASES as FAILURE_CASES

THIRD = WitnessPlace.THIRD
GIB = 1024


def product(name: EnablerProduct, version: str = "4.1") -> Design:
    return with_settings(sound(), "enabler", product=name, version=version)


def symmetrix(design: Design) -> Design:
    design = changed_all(
        design, "arrays", family=ArrayFamily.VMAX, model="VMAX 20K", licences=(ReplicationLicence.SRDF_S,)
    )
    return with_settings(design, "enabler", product=EnablerProduct.SRDF_CE)


def preferring(era: Era) -> Design:
    return with_settings(witness(WitnessPlace.NONE, era=era), "quorum", preferred_site="site-s")


def link(**changes: object) -> Design:
    return changed(sound(), "replication_links", "link-replication", **changes)


def apart(km: int, rtt_us: int) -> Design:
    return changed(link(distance_km=km, rtt_us=rtt_us), "network_links", "link-lan", distance_km=km, rtt_us=10 * km)


def lun(design: Design | None = None, **changes: object) -> Design:
    return changed(design or sound(), "luns", "lun-01", **changes)


def asynchronous(design: Design | None = None) -> Design:
    return changed_all(design or sound(), "luns", mode=ReplicationMode.ASYNC)


def second_array(**changes: object) -> Design:
    return changed(sound(), "arrays", "array-s", **changes)


def node(**changes: object) -> Design:
    return changed(sound(), "nodes", "s1", **changes)


def hosts(first: str, second: str) -> Design:
    return changed(changed(sound(), "nodes", "p1", name=first), "nodes", "s1", name=second)


def addressed(first: str, second: str, subnet: str = "") -> Design:
    """P1 and S1 have addresses on the network of the clients."""
    design = changed(sound(), "networks", "net-client", subnet=subnet)
    for node_id, address in (("p1", first), ("s1", second)):
        nics = design.node(node_id).nics
        given = tuple(nic.evolve(address=address) if nic.network == "net-client" else nic for nic in nics)
        design = changed(design, "nodes", node_id, nics=given)
    return design


def modern_vm(**changes):
    return changed_all(vm(**changes), "nodes", os=Era.W2022)


def vm(**changes: object) -> Design:
    return changed(sound(), "vms", "vm-01", **changes)


def group(**changes: object) -> Design:
    return changed(sound(), "groups", "group-01", **changes)


def two_luns(**changes: object) -> Design:
    """vm-01 owns both LUNs, vm-02 none."""
    design = changed(changed(sound(), "vms", "vm-02", luns=()), "vms", "vm-01", luns=("lun-01", "lun-02"))
    return design.evolve(consistency_groups=(ConsistencyGroup(id="cg-1", name="CG 1"),), **changes)


def grouped(design: Design, *lun_ids: str) -> Design:
    design = design.evolve(consistency_groups=(ConsistencyGroup(id="cg-1", name="CG 1"),))
    for lun_id in lun_ids:
        design = changed(design, "luns", lun_id, consistency_group="cg-1")
    return design


def named_group(name: str) -> Design:
    return grouped(sound(), "lun-01").evolve(consistency_groups=(ConsistencyGroup(id="cg-1", name=name),))


def devices(first: str, second: str) -> Design:
    """Both LUNs with a device of their own, or the same one, on the primary array."""
    design = sound()
    for lun_id, device in (("lun-01", first), ("lun-02", second)):
        design = changed(design, "luns", lun_id, r1=design.lun(lun_id).r1.evolve(device=device))
    return design


def reaching_both(guard: EnablerProduct) -> Design:
    design = product(guard)
    return design.evolve(san_links=(*design.san_links, SanLink(id="san-far", node="p1", array="array-s")))


def many_mirrors(model: str) -> Design:
    return changed_all(built(Blueprint(2, 2, THIRD, vms=129, vm_memory_mib=512)), "arrays", model=model)


def nodes(primary: int, secondary: int, **changes: object) -> Design:
    return built(Blueprint(primary, secondary, THIRD, vms=2, **changes))


def systems(*eras: Era) -> Design:
    design = sound()
    return design.evolve(nodes=tuple(one.evolve(os=era) for one, era in zip(design.nodes, eras, strict=True)))


def witness(place: WitnessPlace, primary: int = 2, secondary: int = 2, **changes: object) -> Design:
    return built(Blueprint(primary, secondary, place, vms=2, **changes))


def disk(**changes: object) -> Design:
    design = witness(WitnessPlace.DISK)
    return design.evolve(witness=design.witness.evolve(**changes))


def share(**changes: object) -> Design:
    return sound().evolve(witness=sound().witness.evolve(**changes))


def memory(design: Design, **changes: object) -> Design:
    return changed_all(design, "vms", memory=VmMemory(**changes))


def dynamic(design: Design, **changes: object) -> Design:
    return memory(design, kind=MemoryKind.DYNAMIC, **changes)


def small(secondary_gib: int, vm_mib: int = 8192) -> Design:
    """2+1 whose last node has little memory; 4 VMs of ``vm_mib``."""
    return built(
        Blueprint(2, 1, vms=4, vm_memory_mib=vm_mib, node_memory_mib=96 * GIB, secondary_memory_mib=secondary_gib * GIB)
    )


def growing_vcpus(percent: int) -> Design:
    design = changed_all(sound(), "vms", vcpus=4)
    return with_settings(design, "requirements", workload_growth_percent=percent, vcpus_per_core=1)


def growing_disks(percent: int) -> Design:
    """Each VM fills half of its LUN."""
    design = changed_all(sound(), "vms", disk_gib=sound().luns[0].r1.size_gib // 2)
    return with_settings(design, "requirements", workload_growth_percent=percent)


def lan(**changes: object) -> Design:
    return changed(sound(), "network_links", "link-lan", **changes)


def second_lan(route: str) -> Design:
    design = changed(sound(), "network_links", "link-lan", route="north", networks=("net-client", "net-migration"))
    other = NetworkLink(id="link-lan-2", name="LAN 2", a="site-p", b="site-s", networks=("net-heartbeat",), route=route)
    return design.evolve(network_links=(*design.network_links, other))


def routes(replication: str, ip: str) -> Design:
    return changed(lan(route=ip), "replication_links", "link-replication", route=replication)


def migration_roles(*roles: NetworkRole) -> Design:
    return changed(sound(), "networks", "net-migration", roles=roles)


def drained(mbit: int) -> Design:
    """Twelve VMs of 64 GiB on one node: 12 × 65,536 MiB × 8 bit at 1 Gbit/s is beyond an hour, at 10 not."""
    return built(Blueprint(1, 1, THIRD, vms=12, vm_memory_mib=64 * GIB, migration_mbit=mbit))


def promised(design: Design, **targets: object) -> Design:
    return with_settings(design, "targets", **targets)


def written(mib_s: float, **line: object) -> Design:
    """Two LUNs, each written with ``mib_s`` all the time."""
    return changed_all(link(**line), "luns", write_mib_s=mib_s, peak_write_mib_s=mib_s)


def metro(*, witness: bool) -> Design:
    design = lun(technology=ReplicationTechnology.SRDF_METRO)
    return design.evolve(cluster=design.cluster.evolve(metro_witness=witness))


def replica(
    *, era: Era = Era.W2019, logs: int = 0, edition: Edition = Edition.DATACENTER, size_gib: int = 100
) -> Design:
    """One LUN replicated by Storage Replica, and log volumes at as many arrays."""
    design = built(Blueprint(2, 2, THIRD, vms=1, era=era))
    copied = design.luns[0].evolve(
        technology=ReplicationTechnology.STORAGE_REPLICA,
        r1=LunCopy(array="array-p", size_gib=size_gib),
        r2=LunCopy(array="array-s", size_gib=size_gib),
    )
    others = tuple(
        LunPair(id=f"log-{array}", name=f"Log {array}", r1=LunCopy(array=f"array-{array}", size_gib=10))
        for array in ("p", "s")[:logs]
    )
    design = changed_all(design.evolve(luns=(copied, *others)), "nodes", edition=edition)
    return with_settings(design, "enabler", product=EnablerProduct.NONE)


def validated(state: Validation, design: Design | None = None) -> Design:
    design = design or sound()
    return design.evolve(cluster=design.cluster.evolve(validation=state))


def enabler(**settings: object) -> Design:
    """The Cluster Enabler resource of one group with other settings."""
    return group(enabler_resource=sound().groups[0].enabler_resource.evolve(**settings))


def one_service(*classes: str) -> Design:
    """Both VMs provide one service; each group with one of the anti-affinity classes."""
    design = changed_all(sound(), "vms", service="Web")
    for group_id, name in zip(("group-01", "group-02"), classes, strict=True):
        design = changed(design, "groups", group_id, anti_affinity=(name,))
    return design


def controller(design: Design) -> Design:
    return changed(design, "vms", "vm-01", service_role=ServiceRole.DOMAIN_CONTROLLER)


def routed(**access: object) -> Design:
    """The client network has a subnet of its own at each site."""
    return with_settings(changed(sound(), "networks", "net-client", stretched=False), "access_point", **access)


def sensitive(role_change_ms: int) -> Design:
    return with_settings(vm(time_sensitive=True), "timings", role_change_ms=role_change_ms)


Case = tuple[Callable[[], Design], Callable[[], Design]]
CASES: dict[str, Case] = {
    **PRODUCT_CASES,
    **POOL_CASES,
    **REPLICA_CASES,
    **FAILURE_CASES,
    **BACKUP_CASES,
    "ST01": (lambda: product(EnablerProduct.SRDF_CE), lambda: product(EnablerProduct.MIRRORVIEW_CE)),
    "ST02": (
        lambda: with_settings(symmetrix(sound()), "enabler", product=EnablerProduct.MIRRORVIEW_CE),
        lambda: symmetrix(sound()),
    ),
    "ST03": (lambda: second_array(family=ArrayFamily.OTHER), lambda: second_array(family=ArrayFamily.VNX)),
    "ST04": (
        lambda: lun(r2=sound().lun("lun-01").r2.evolve(size_gib=101)),
        lambda: lun(r2=sound().lun("lun-01").r2.evolve(size_gib=100)),
    ),
    "ST05": (
        lambda: lun(r2=None),
        lambda: changed(lun(r2=None), "groups", "group-01", possible_owners=("p1", "p2"), preferred_owners=("p1",)),
    ),
    "ST06": (
        lambda: changed(sound(), "vms", "vm-02", luns=("lun-01",)),
        lambda: changed(lun(csv=True), "vms", "vm-02", luns=("lun-01",)),
    ),
    "ST07": (
        lambda: lun(product(EnablerProduct.MIRRORVIEW_CE, "3.1"), csv=True),
        lambda: lun(product(EnablerProduct.MIRRORVIEW_CE, "4.1"), csv=True),
    ),
    "ST08": (
        lambda: lun(product(EnablerProduct.MIRRORVIEW_CE, "4.1"), csv=True),
        lambda: lun(product(EnablerProduct.MIRRORVIEW_CE, "4.1"), csv=False),
    ),
    "ST09": (lambda: lun(disk_type=DiskType.DYNAMIC), lambda: lun(disk_type=DiskType.BASIC)),
    "ST10": (lambda: grouped(sound(), "lun-01", "lun-02"), lambda: grouped(two_luns(), "lun-01", "lun-02")),
    "ST11": (two_luns, lambda: grouped(two_luns(), "lun-01", "lun-02")),
    "ST13": (lambda: link(rtt_us=10_001), lambda: link(rtt_us=10_000)),
    "ST14": (lambda: symmetrix(link(distance_km=201)), lambda: symmetrix(link(distance_km=200))),
    "ST12": (lambda: promised(asynchronous(), data_loss_s=0), lambda: promised(sound(), data_loss_s=0)),
    # 0.5 + 0.1 + round trip + 8 KiB at 4 Gbit/s (0.02 ms): 5.0 ms lies at a round trip of 4.38 ms.
    "ST15": (lambda: link(rtt_us=4_400), lambda: link(rtt_us=4_370)),
    # 2 × 8.3886 Mbit a MiB × 1.2 ÷ 0.8 = 25.166 Mbit/s for each MiB/s; 4,000 are reached at 158.95.
    "ST16": (lambda: written(159.0), lambda: written(158.9)),
    "ST17": (lambda: link(paths=1), lambda: link(paths=2)),
    # One path of two leaves 2,000 Mbit/s, reached at 79.47 MiB/s.
    "ST18": (lambda: written(79.5), lambda: written(79.4)),
    "ST19": (lambda: lun(domino=True), lambda: lun(domino=False)),
    "ST20": (lambda: second_array(write_intent_log=False), lambda: second_array(write_intent_log=True)),
    "ST21": (lambda: named_group("N" * 33), lambda: named_group("N" * 32)),
    "ST22": (lambda: devices("0012", "0012"), lambda: devices("0012", "0013")),
    "ST23": (lambda: reaching_both(EnablerProduct.NONE), lambda: reaching_both(EnablerProduct.MIRRORVIEW_CE)),
    "ST24": (lambda: node(hbas=1), lambda: node(hbas=2)),
    "ST25": (lambda: link(shares_host_fabric=True), lambda: link(shares_host_fabric=False)),
    "ST26": (lambda: many_mirrors("CX4-120"), lambda: many_mirrors("CX4-240")),
    # 5 MiB/s × 4 h × 2 = 144,000 MiB = 1,207,960 Mbit; 83.9 Mbit/s stay taken: 92,112 s at 97, 85,586 s at 98.
    "ST51": (lambda: apart(300, rtt_us=2_999), lambda: apart(300, rtt_us=3_000)),
    "ST27": (lambda: written(5.0, rate_mbit=97), lambda: written(5.0, rate_mbit=98)),
    "ST52": (lambda: link(rate_mbit=1_000_000), lambda: link(rate_mbit=8000)),
    "ST53": (lambda: lun(write_mib_s=2.1, peak_write_mib_s=2.0), lambda: lun(write_mib_s=2.0, peak_write_mib_s=2.0)),
    "ST54": (
        lambda: with_vms(sound(), write_mib_s=1.0, peak_write_mib_s=20.1),
        lambda: with_vms(sound(), write_mib_s=1.0, peak_write_mib_s=20.0),
    ),
    "ST28": (lambda: lun(state=PairState.SUSPENDED), lambda: lun(state=PairState.SYNCHRONIZED)),
    "ST29": (lambda: metro(witness=False), lambda: metro(witness=True)),
    "ST30": (
        lambda: lun(technology=ReplicationTechnology.RECOVERPOINT),
        lambda: lun(product(EnablerProduct.NONE), technology=ReplicationTechnology.RECOVERPOINT),
    ),
    "ST31": (
        lambda: replica(era=Era.W2012R2),
        lambda: replica(era=Era.W2016),
    ),
    "ST32": (lambda: replica(logs=1), lambda: replica(logs=2)),
    "ST33": (
        lambda: lun(metro(witness=True), mode=ReplicationMode.ASYNC),
        lambda: lun(metro(witness=True), mode=ReplicationMode.SYNC),
    ),
    "ST34": (
        lambda: lun(product(EnablerProduct.NONE), technology=ReplicationTechnology.RECOVERPOINT),
        lambda: lun(product(EnablerProduct.NONE), technology=ReplicationTechnology.VPLEX_METRO),
    ),
    "ST35": (lambda: vm(node="s1"), lambda: lun(vm(node="s1"), writable="array-s")),
    "CL01": (lambda: node(edition=Edition.STANDARD), lambda: node(edition=Edition.ENTERPRISE)),
    "CL02": (lambda: nodes(9, 8), lambda: nodes(8, 8)),
    "CL03": (
        lambda: systems(Era.W2008R2SP1, Era.W2012, Era.W2012, Era.W2012),
        lambda: systems(Era.W2008R2, Era.W2008R2, Era.W2008R2SP1, Era.W2008R2SP1),
    ),
    # 2 × 384 VMs is what the two survivors of a lost site may run.
    "CL04": (
        lambda: built(Blueprint(2, 2, THIRD, vms=769, vm_memory_mib=512)),
        lambda: built(Blueprint(2, 2, THIRD, vms=768, vm_memory_mib=512)),
    ),
    "CL05": (lambda: nodes(2, 1), lambda: nodes(1, 1)),
    "CL06": (lambda: nodes(1, 1), lambda: nodes(2, 1)),
    "CL07": (lambda: node(cluster_enabler_installed=False), lambda: node(cluster_enabler_installed=True)),
    "CL08": (lambda: group(cluster_enabler_resource=False), lambda: group(cluster_enabler_resource=True)),
    "CL10": (
        lambda: group(possible_owners=("p1", "p2"), preferred_owners=("p1",)),
        lambda: group(possible_owners=("p1", "s1"), preferred_owners=("p1",)),
    ),
    "CL11": (
        lambda: group(preferred_owners=("p1", "s1", "p2", "s2")),
        lambda: group(preferred_owners=("p1", "p2", "s2", "s1")),
    ),
    "CL12": (lambda: group(auto_failback=True), lambda: group(auto_failback=False)),
    "CL13": (lambda: group(failover_threshold=2), lambda: group(failover_threshold=3)),
    # The slowest change of roles is a take-over with the link down: 20 s, and three times that are wanted.
    "CL14": (lambda: enabler(pending_timeout_ms=59_999), lambda: enabler(pending_timeout_ms=60_000)),
    "CL15": (lambda: enabler(restart_threshold=2), lambda: enabler(restart_threshold=1)),
    "CL16": (lambda: validated(Validation.FAILED), lambda: validated(Validation.PASSED_WITHOUT_STORAGE)),
    "CL17": (
        lambda: changed(dynamic(sound()), "vms", "vm-01", guest_os="Windows 2000 Server"),
        lambda: changed(dynamic(sound()), "vms", "vm-01", guest_os="Windows Server 2008 SP2"),
    ),
    "CL18": (lambda: one_service("a", "b"), lambda: one_service("a", "a")),
    "CL26": (
        lambda: changed_all(sound(), "vms", node="p1", service_role=ServiceRole.DOMAIN_CONTROLLER),
        lambda: changed_all(sound(), "vms", node="p1"),
    ),
    "CL25": (lambda: changed_all(one_service("a", "a"), "vms", node="p1"), lambda: one_service("a", "a")),
    "ST58": (lambda: changed_all(sound(), "nodes", os=Era.W2022), sound),
    "CL19": (
        lambda: controller(sound()),
        lambda: controller(sound().evolve(groups=sound().groups[1:])),
    ),
    "CL20": (lambda: routes("east", "east"), lambda: routes("east", "west")),
    "CL21": (lambda: node(name="p1"), lambda: node(name="p10")),
    "CL22": (lambda: vm(name="vm-02"), lambda: vm(name="vm-2")),
    "CL23": (
        lambda: changed_all(witness(THIRD, era=Era.W2012), "nodes", edition=Edition.ENTERPRISE),
        lambda: witness(THIRD, era=Era.W2012),
    ),
    "CL24": (
        lambda: witness(THIRD, era=Era.W2016),
        lambda: with_settings(witness(THIRD, era=Era.W2016), "resiliency", period_s=10),
    ),
    "CL30": (lambda: with_role(network_name=" "), with_role),
    "CL31": (lambda: with_role(network_name=sound().nodes[0].name.lower()), with_role),
    "CL32": (lambda: with_role(network_name="F" * 16), lambda: with_role(network_name="F" * 15)),
    "CL33": (lambda: with_role(address=""), lambda: with_role(address="DHCP")),
    "CL34": (lambda: with_role(luns=()), lambda: with_role(kind=WorkloadKind.GENERIC_SERVICE, luns=())),
    "CL35": (
        lambda: changed_all(with_role(), "networks", stretched=False),
        lambda: changed_all(with_role(address="192.0.2.50, 198.51.100.50"), "networks", stretched=False),
    ),
    "QU01": (lambda: witness(WitnessPlace.NONE), lambda: witness(THIRD)),
    "QU02": (lambda: witness(WitnessPlace.PRIMARY), lambda: witness(THIRD)),
    "QU03": (lambda: witness(THIRD, 2, 1), lambda: witness(THIRD, 2, 1, no_votes=("p2",))),
    "QU04": (lambda: witness(WitnessPlace.NONE, 2, 1), lambda: witness(THIRD, 2, 1, no_votes=("p2",))),
    "QU05": (lambda: witness(WitnessPlace.NONE, 2, 1), lambda: witness(THIRD, 2, 1, no_votes=("p2",))),
    "QU06": (lambda: witness(WitnessPlace.DISK), lambda: witness(THIRD)),
    "QU07": (lambda: disk(size_mib=511), lambda: disk(size_mib=512)),
    "QU08": (lambda: share(hosted_by="vm-01"), lambda: share(hosted_by=None)),
    "QU09": (
        lambda: changed(sound(), "witness_paths", "path-s", rtt_us=200_001),
        lambda: changed(sound(), "witness_paths", "path-s", rtt_us=200_000),
    ),
    "QU10": (
        lambda: witness(WitnessPlace.CLOUD, era=Era.W2012R2),
        lambda: witness(WitnessPlace.CLOUD, era=Era.W2016),
    ),
    "QU11": (lambda: witness(THIRD, 2, 1), lambda: witness(WitnessPlace.NONE, 2, 1)),
    "QU12": (
        lambda: with_settings(sound(), "quorum", dynamic=True),
        lambda: with_settings(witness(THIRD, era=Era.W2012), "quorum", dynamic=True),
    ),
    "QU13": (lambda: lan(rtt_us=500_001), lambda: lan(rtt_us=500_000)),
    "QU14": (lambda: second_lan("north"), lambda: second_lan("south")),
    "QU15": (sound, lambda: sound().evolve(nodes=(), san_links=(), vms=(), groups=())),
    "QU16": (
        lambda: with_settings(witness(THIRD, era=Era.W2019), "heartbeat", same_subnet_threshold=19),
        lambda: witness(THIRD, era=Era.W2019),
    ),
    "QU22": (lambda: share(is_failed=True), share),
    "QU23": (
        lambda: with_settings(witness(THIRD, era=Era.W2019), "heartbeat", same_subnet_threshold=61),
        lambda: with_settings(witness(THIRD, era=Era.W2019), "heartbeat", same_subnet_threshold=60),
    ),
    "CL48": (lambda: node(condition=NodeCondition.DOWN), lambda: node(condition=NodeCondition.PAUSED)),
    "CL49": (lambda: node(condition=NodeCondition.PAUSED), lambda: node(condition=NodeCondition.DOWN)),
    "ST61": (lambda: lun(state=PairState.SUSPENDED).evolve(is_today=True), lambda: lun(state=PairState.SUSPENDED)),
    "ST62": (lambda: lun(free_gib=0), lambda: lun(free_gib=50)),
    "QU17": (lambda: preferring(Era.W2012), lambda: preferring(Era.W2012R2)),
    "QU18": (lambda: witness(WitnessPlace.NONE, era=Era.W2012R2), lambda: preferring(Era.W2012R2)),
    "QU19": (lambda: preferring(Era.W2012R2), lambda: preferring(Era.W2016)),
    # 4 × (8,192 + 32 + 7 × 8) = 33,120 MiB; 36 GiB leave 36,864 − 384 − 1,080 = 35,400 and 32 GiB leave 31,424.
    "ME01": (lambda: small(32), lambda: small(36)),
    # Targets 4 × (6,000 × 1.2 + 88) = 29,152 MiB.
    "ME02": (
        lambda: dynamic(small(28), startup_mib=2048, maximum_mib=8192, demand_mib=6000),
        lambda: dynamic(small(32), startup_mib=2048, maximum_mib=8192, demand_mib=6000),
    ),
    "ME03": (
        lambda: dynamic(small(32), startup_mib=2048, maximum_mib=8192),
        lambda: dynamic(small(36), startup_mib=2048, maximum_mib=8192),
    ),
    "ME04": (lambda: small(32), lambda: small(36)),
    "ME05": (lambda: dynamic(systems(*[Era.W2008R2] * 4)), lambda: dynamic(systems(*[Era.W2008R2SP1] * 4))),
    "ME06": (
        lambda: dynamic(sound(), startup_mib=4096, maximum_mib=4095),
        lambda: dynamic(sound(), startup_mib=4096, maximum_mib=4096),
    ),
    # Held at the source 4 × 9,600 MiB; the last to arrive needs 3 × 1,112 + 9,600 + 88 = 13,024 of 12 or 16 GiB.
    "ME07": (
        lambda: dynamic(small(12), startup_mib=1024, maximum_mib=10_240, demand_mib=8000),
        lambda: dynamic(small(16), startup_mib=1024, maximum_mib=10_240, demand_mib=8000),
    ),
    # 96 GiB on two sockets: 49,152 MiB a NUMA node, 44,236 of which count.
    "ME08": (lambda: memory(sound(), startup_mib=44_237), lambda: memory(sound(), startup_mib=44_236)),
    "ME09": (lambda: vm(vcpus=5), lambda: vm(vcpus=4)),
    # 2 sockets × 1 core × 1 thread = 2 logical processors, 16 virtual ones at 8 : 1. Each VM has two.
    "ME10": (
        lambda: changed(single_site(1, vms=9), "nodes", "p1", cores_per_socket=1, threads_per_core=1),
        lambda: changed(single_site(1, vms=8), "nodes", "p1", cores_per_socket=1, threads_per_core=1),
    ),
    # Two VMs of 4 vCPUs on the 12 cores that a failed node leaves of its site: one per core after 50 % growth.
    "ME14": (lambda: growing_vcpus(51), lambda: growing_vcpus(50)),
    # Two VMs on those 12 cores.
    "ME15": (
        lambda: changed_all(sound(), "vms", measured_millicores=6_001),
        lambda: changed_all(sound(), "vms", measured_millicores=6_000),
    ),
    "ST55": (lambda: growing_disks(101), lambda: growing_disks(100)),
    # Two VMs of 4 GiB take 8,304 MiB with overhead: 90 % of two nodes of 4,613.3 MiB.
    "ME11": (
        lambda: changed_all(sound(), "nodes", memory_mib=9226 + 2048, reserve_mib=2048),
        lambda: changed_all(sound(), "nodes", memory_mib=9227 + 2048, reserve_mib=2048),
    ),
    "CL47": (
        lambda: changed_all(sound(), "nodes", os=Era.W2025, made_for=Era.W2008R2SP1, edition=Edition.DATACENTER),
        lambda: changed_all(sound(), "nodes", os=Era.W2025, cpu_family="Xeon Gold 6226"),
    ),
    "ME12": (lambda: vm(vcpus=25), lambda: vm(vcpus=24)),
    "ME13": (
        lambda: changed(changed_all(sound(), "nodes", os=Era.W2025), "nodes", "s1", os=Era.W2022),
        lambda: changed_all(sound(), "nodes", os=Era.W2025),
    ),
    "MG01": (lambda: node(cpu_vendor=CpuVendor.AMD), lambda: node(cpu_vendor=CpuVendor.INTEL)),
    "MG02": (
        lambda: node(cpu_family="Xeon 7500"),
        lambda: changed_all(node(cpu_family="Xeon 7500"), "nodes", processor_compatibility=True),
    ),
    "MG03": (lambda: lan(rate_mbit=999), lambda: lan(rate_mbit=1000)),
    "MG04": (
        lambda: migration_roles(NetworkRole.LIVE_MIGRATION, NetworkRole.CLIENT),
        lambda: migration_roles(NetworkRole.LIVE_MIGRATION, NetworkRole.MANAGEMENT),
    ),
    # The fixed part is 0.3 + 1 + role change + 2 + 0.5 s; 16.1 s makes 19.9 s before the last pages, 17 s makes 20.8.
    "MG05": (
        lambda: with_settings(sound(), "timings", role_change_ms=17_000),
        lambda: with_settings(sound(), "timings", role_change_ms=16_000),
    ),
    # 1 Gbit/s × 0.94 = 112.06 MiB/s.
    "MG06": (lambda: vm(dirty_mib_s=112.1), lambda: vm(dirty_mib_s=112.0)),
    "MG07": (
        lambda: changed(sound(), "networks", "net-client", stretched=False),
        lambda: changed(sound(), "networks", "net-heartbeat", stretched=False),
    ),
    "MG08": (lambda: routed(host_record_ttl_s=301), lambda: routed(host_record_ttl_s=300)),
    "MG09": (
        lambda: routed(register_all_addresses=True),
        lambda: routed(register_all_addresses=True, clients_try_all_addresses=True),
    ),
    "MG10": (lambda: drained(1000), lambda: drained(10_000)),
    "MG11": (lambda: node(virtual_switch="External 2"), lambda: node(virtual_switch="External")),
    # 0.3 + 1 + role change + 2 + 0.5 s beside the last pages: 4.8 s with a role change of 1 s, 5 s with 1.2.
    "MG12": (lambda: sensitive(1200), lambda: sensitive(1000)),
    "MG13": (
        lambda: with_settings(sound(), "migration", transport=MigrationTransport.COMPRESSION),
        lambda: with_settings(sound(), "migration", transport=MigrationTransport.TCP),
    ),
    "NE01": (
        lambda: lan(firewalled=True, open_ports=tuple(use for use in PortUse if use is not PortUse.SMB)),
        lambda: lan(firewalled=True, open_ports=tuple(PortUse)),
    ),
    **NETWORK_CASES,
    "CL40": (lambda: vm(shared_disks="Data=10"), sound),
    "CL41": (lambda: vm(has_raw_disk=True), sound),
    "CL42": (lambda: vm(guest_os="Windows 11"), lambda: vm(guest_os="Windows 7")),
    "CL43": (lambda: vm(generation=2), lambda: vm(generation=1)),
    "CL44": (lambda: modern_vm(guest_os="Windows 11", generation=1), lambda: modern_vm(generation=1, vcpus=64)),
    "CL45": (lambda: modern_vm(guest_os="Win2008R2", vcpus=65), lambda: modern_vm(guest_os="Win2008R2", vcpus=64)),
    "CL46": (lambda: modern_vm(guest_os="Windows 11"), lambda: modern_vm(guest_os="Windows 10")),
    "NE29": (lambda: vm(networks="DMZ"), lambda: vm(networks="DMZ=0")),
    "NE30": (
        lambda: changed(vm(networks="DMZ=30"), "networks", "net-migration", vlan=30),
        lambda: changed(vm(networks="DMZ=31"), "networks", "net-migration", vlan=30),
    ),
    "NE02": (sound, lambda: sound().evolve(network_links=())),
    "NE03": (lambda: addressed("10.0.0.1", "10.0.0.1/24"), lambda: addressed("10.0.0.1", "10.0.0.2")),
    "NE04": (
        lambda: addressed("10.0.0.1", "10.0.1.2", subnet="10.0.0.0/24"),
        lambda: addressed("10.0.0.1", "10.0.1.2", subnet="10.0.0.0/24, 10.0.1.0/24"),
    ),
}


@pytest.mark.parametrize("rule_id", [rule.id for rule in RULES])
def test_rule_speaks_of_the_design_that_breaks_it_only(rule_id):
    broken, neighbour = CASES[rule_id]

    assert rule_id in {finding.rule for finding in analyse(broken())}
    assert found(neighbour(), rule_id) == []


def test_every_rule_has_a_design_that_breaks_it_and_one_that_just_does_not():
    assert set(CASES) == {rule.id for rule in RULES}
    assert all(len(case) == 2 and all(callable(make) for make in case) for case in CASES.values())


@pytest.mark.parametrize(
    "clauses", [(("enabler",), ("vm",)), (("nobody",),)], ids=["back to the beginning", "outside the group"]
)
def test_dependencies_that_lead_nowhere_are_refused_by_the_design_itself(clauses):
    """Rule CL09 needs no finding: no such design can be made, neither by an edit nor by a file."""
    with pytest.raises(IntegrityBroken):
        enabler(depends_on=clauses)


def test_sound_design_has_no_error():
    assert error_rules(sound()) == []


@pytest.mark.parametrize(
    ("rule_id", "design", "severity"),
    [
        ("ST14", lambda: symmetrix(link(distance_km=300)), "warning"),
        ("ST14", lambda: symmetrix(link(distance_km=301)), "error"),
        ("ST15", lambda: link(rtt_us=9_370), "warning"),
        ("ST15", lambda: link(rtt_us=9_400), "error"),
        ("ST12", lambda: promised(asynchronous(), data_loss_s=59), "warning"),
        ("ST15", lambda: promised(link(rtt_us=1000), write_ms=1.6), "error"),
        # 238.5 MiB/s on average are 2 × 2,000.7 Mbit/s.
        ("ST16", lambda: written(238.4), "warning"),
        ("ST16", lambda: written(238.5), "error"),
        ("QU11", lambda: changed_all(built(Blueprint(2, 1)), "nodes", votes=0), "error"),
        ("QU11", lambda: built(Blueprint(2, 2)), "warning"),
    ],
)
def test_rules_of_two_grades_become_errors_at_the_second_limit(rule_id, design, severity):
    assert [finding.severity for finding in found(design(), rule_id)] == [severity]


@pytest.mark.parametrize(
    ("rule_id", "design"),
    [
        # Other ways to break the same rule.
        (
            "ST05",
            lambda: lun(sound().evolve(groups=tuple(g.evolve(possible_owners=()) for g in sound().groups)), r2=None),
        ),
        ("ST05", lambda: vm(luns=())),
        ("ST07", lambda: lun(changed_all(product(EnablerProduct.MIRRORVIEW_CE), "nodes", os=Era.W2016), csv=True)),
        ("ST10", lambda: grouped(two_luns(), "lun-01")),
        ("ST13", lambda: lun(asynchronous(link(rtt_us=200_001)), domino=False)),
        ("ST13", lambda: lun(link(rtt_us=5001), technology=ReplicationTechnology.STORAGE_REPLICA)),
        ("ST13", lambda: lun(link(rtt_us=5001), technology=ReplicationTechnology.VPLEX_METRO)),
        ("ST13", lambda: lun(symmetrix(link(rtt_us=10_001)), technology=ReplicationTechnology.SRDF_METRO)),
        ("ST17", lambda: sound().evolve(replication_links=())),
        ("ST30", lambda: lun(technology=ReplicationTechnology.STORAGE_REPLICA)),
        ("ST31", lambda: replica(era=Era.W2016, edition=Edition.STANDARD)),
        ("ST31", lambda: replica(edition=Edition.STANDARD, size_gib=2049)),
        ("ST31", lambda: replica(edition=Edition.ENTERPRISE)),
        ("CL23", lambda: changed_all(witness(THIRD, era=Era.W2022), "nodes", edition=Edition.HYPERV)),
        ("NE02", lambda: witness(THIRD, era=Era.W2022)),
        ("CL13", lambda: group(failover_threshold=5)),
        # A role change of 5 s makes a pause of 8.8 s and the last pages.
        ("MG05", lambda: promised(sound(), blackout_ms=8800)),
        ("CL20", lambda: link(protocol=LinkProtocol.FCIP, carried_by="link-lan")),
        ("QU13", lambda: with_settings(sound(), "heartbeat", cross_site_threshold=121)),
        (
            "QU13",
            lambda: with_settings(
                changed(witness(THIRD, era=Era.W2016), "network_links", "link-lan", rtt_us=300_000),
                "heartbeat",
                cross_site_delay_ms=599,
            ),
        ),
        ("CL14", lambda: enabler(pending_timeout_ms=300_001)),
        (
            "CL14",
            lambda: group(vm_resource=ResourceSettings(pending_timeout_ms=1001, deadlock_timeout_ms=1000)),
        ),
        ("CL15", lambda: group(disk_resource=ResourceSettings(restart_threshold=3))),
        ("CL16", lambda: validated(Validation.OMITTED)),
        ("CL21", lambda: hosts("HYPERV-PRAGUE-01", "HYPERV-PRAGUE-02")),
        ("CL21", lambda: hosts("HV1.prague.example", "hv1.brno.example")),
        ("CL21", lambda: hosts("First server", "FIRST SERVER")),
        ("CL18", lambda: changed_all(sound(), "vms", service="Web")),
        ("CL19", lambda: vm(service_role=ServiceRole.DNS)),
        ("MG09", lambda: routed(clients_try_all_addresses=True)),
        ("NE01", lambda: lan(firewalled=True, networks=())),
        ("ST20", lambda: second_array(licences=())),
        ("ST23", lambda: lun(reaching_both(EnablerProduct.MIRRORVIEW_CE), state=PairState.SPLIT)),
        ("ST24", lambda: changed(sound(), "sites", "site-s", fabrics=1)),
        ("ST24", lambda: changed(sound(), "san_links", "san-s1", paths=1)),
        ("CL04", lambda: built(Blueprint(8, 8, THIRD, vms=1001, vm_memory_mib=512))),
        ("CL08", lambda: group(disk_depends_on_enabler=False)),
        ("CL08", lambda: product(EnablerProduct.NONE)),
        ("QU01", lambda: with_settings(witness(THIRD), "quorum", mode=QuorumMode.NODE_MAJORITY)),
        ("QU02", lambda: witness(WitnessPlace.SECONDARY)),
        ("QU02", lambda: witness(WitnessPlace.DISK)),
        ("QU03", lambda: witness(THIRD, 3, 2)),
        ("QU04", lambda: witness(THIRD, 2, 1)),
        ("QU04", lambda: witness(THIRD, 2, 1, era=Era.W2016)),
        ("QU04", lambda: witness(WitnessPlace.NONE, 2, 2, era=Era.W2016)),
        ("QU04", lambda: witness(WitnessPlace.NONE, 1, 2)),
        ("QU04", lambda: witness(WitnessPlace.NONE, 3, 2)),
        ("QU05", lambda: witness(THIRD, 3, 1)),
        ("QU07", lambda: disk(disk_csv=True)),
        ("QU08", lambda: share(hosted_by="s1")),
        ("QU09", lambda: sound().evolve(witness_paths=sound().witness_paths[:1])),
        ("QU13", lambda: with_settings(sound(), "heartbeat", same_subnet_delay_ms=2001)),
        ("QU13", lambda: with_settings(sound(), "heartbeat", cross_subnet_threshold=2)),
        ("QU14", sound),
        ("ME01", lambda: changed(sound(), "nodes", "p1", memory_mib=4096)),
        ("ME06", lambda: dynamic(sound(), buffer_percent=96)),
        ("ME06", lambda: dynamic(sound(), weight=10_001)),
        ("ME06", lambda: dynamic(sound(), startup_mib=1024, minimum_mib=1025)),
        ("ME09", lambda: node(cores_per_socket=17)),
        ("ME09", lambda: node(memory_mib=1024 * GIB + 1)),
        ("ME09", lambda: memory(sound(), startup_mib=64 * GIB + 1)),
        ("MG03", lambda: changed(sound(), "nodes", "p2", nics=(Nic(network="net-client", rate_mbit=10_000),))),
        ("MG03", lambda: sound().evolve(network_links=())),
    ],
)
def test_rule_is_broken_in_its_other_ways_too(rule_id, design):
    assert found(design(), rule_id)


@pytest.mark.parametrize(
    ("rule_id", "design"),
    [
        ("QU01", lambda: with_settings(witness(WitnessPlace.NONE), "quorum", automatic_failover_wanted=False)),
        ("QU01", lambda: witness(WitnessPlace.NONE, era=Era.W2016)),
        ("QU03", lambda: witness(THIRD, 2, 1, era=Era.W2016)),
        ("QU03", lambda: witness(THIRD, 2, 2)),
        ("QU04", lambda: with_settings(witness(WitnessPlace.NONE, 2, 1), "quorum", automatic_failover_wanted=False)),
        ("QU04", lambda: witness(WitnessPlace.NONE, 1, 1)),
        ("QU04", lambda: witness(WitnessPlace.PRIMARY, 1, 1)),
        ("QU05", lambda: witness(THIRD, 2, 2)),
        ("ST15", lambda: asynchronous(link(rtt_us=9_400))),
        ("ME06", lambda: dynamic(witness(THIRD, era=Era.W2012), buffer_percent=96)),
        ("ST12", lambda: promised(asynchronous(), data_loss_s=60)),
        ("ST12", asynchronous),
        ("ST13", lambda: lun(link(rtt_us=5000), technology=ReplicationTechnology.STORAGE_REPLICA)),
        ("ST16", lambda: link(rate_mbit=168)),  # two VMs at an assumed 10 MiB/s need 167.8 Mbit/s
        ("ST18", lambda: written(159.0)),
        ("ST18", lambda: written(10.0, paths=1)),
        (
            "CL08",
            lambda: changed_all(product(EnablerProduct.NONE), "luns", technology=ReplicationTechnology.STORAGE_REPLICA),
        ),
        ("ST20", lambda: changed(replica(), "arrays", "array-s", licences=())),
        ("ST31", lambda: replica(edition=Edition.STANDARD, size_gib=2048)),
        ("CL13", lambda: group(failover_threshold=4)),
        ("MG05", lambda: promised(sound(), blackout_ms=9000)),
        ("CL14", lambda: with_settings(enabler(pending_timeout_ms=1), "enabler", product=EnablerProduct.NONE)),
        ("CL18", lambda: changed_all(nodes(1, 1), "vms", service="Web")),
        ("CL19", lambda: controller(sound().evolve(cluster=sound().cluster.evolve(name_services_outside=True)))),
        ("CL21", lambda: hosts("HYPERV-PRAHA-01", "HYPERV-PRAHA-02")),
        ("CL21", lambda: hosts("Server of site 1", "Server of site 2")),
        ("CL21", lambda: hosts("10.0.0.1", "10.0.0.2")),
        ("MG08", lambda: with_settings(sound(), "access_point", host_record_ttl_s=1200)),
        ("NE01", lambda: lan(firewalled=False)),
        (
            "NE01",
            lambda: changed(
                lan(firewalled=True, open_ports=tuple(PortUse)[:-1], networks=("net-client",)), "nodes", "s1", hbas=2
            ),
        ),
        ("CL17", lambda: vm(guest_os="Windows 2000 Server")),
        ("ME01", lambda: dynamic(small(12), startup_mib=1024, maximum_mib=10_240)),
        ("ME04", lambda: dynamic(small(8), startup_mib=4096)),
    ],
)
def test_rule_is_silent_where_its_reason_does_not_hold(rule_id, design):
    assert not found(design(), rule_id)


def test_figures_are_said_to_hold_for_the_product_that_fits():
    wrong, right = product(EnablerProduct.SRDF_CE), product(EnablerProduct.MIRRORVIEW_CE)

    assert "times assume MirrorView/CE" in str(figures_note(wrong))
    assert "assume that you use MirrorView/CE" in str(found(wrong, "ST01")[0].message)
    assert figures_note(right) is None
    assert figures_note(symmetrix(sound())) is None


@pytest.mark.parametrize("state", [PairState.SYNCHRONIZED, PairState.CONSISTENT])
def test_an_asynchronous_pair_that_keeps_up_is_in_order(state):
    assert not found(lun(mode=ReplicationMode.ASYNC, state=state), "ST28")


def test_a_pair_that_failed_over_may_go_back():
    """D10 of docs/model/storage.md#decision-table: R1, Failed Over, link up.

    A planned move is a failback, and no refusal.
    """
    finding = found(lun(state=PairState.FAILED_OVER, writable="array-s"), "ST28")[0]

    assert "refused" not in str(finding.message)
    assert "first copies the changed data to R1" in str(finding.message)


def test_an_active_active_pair_needs_no_licence_for_asynchronous_copies():
    design = lun(changed(metro(witness=True), "arrays", "array-s", licences=()), mode=ReplicationMode.ASYNC)

    assert "/A" not in str(found(design, "ST20")[0].message)


@pytest.mark.parametrize(
    ("technology", "source", "standing"),
    [
        (ReplicationTechnology.ARRAY, ("S37",), "to-verify"),
        (ReplicationTechnology.STORAGE_REPLICA, ("S56",), "published"),
        (ReplicationTechnology.VPLEX_METRO, ("S41",), "to-verify"),
        (ReplicationTechnology.SRDF_METRO, (), "to-verify"),
    ],
)
def test_finding_cites_the_source_of_the_figure_that_was_compared(technology, source, standing):
    finding = found(changed_all(link(rtt_us=20_000), "luns", technology=technology), "ST13")[0]

    assert (finding.references, finding.standing) == (source, standing)


@pytest.mark.parametrize(
    ("primary", "secondary", "spare"), [(2, 1, ("p2",)), (3, 1, ("p2", "p3")), (1, 3, ("s2", "s3"))]
)
def test_proposal_takes_the_surplus_votes_away(primary, secondary, spare):
    assert found(witness(WitnessPlace.NONE, primary, secondary), "QU05")[0].subjects == spare


def test_old_windows_gets_a_note_on_the_hotfix_for_votes():
    old, new = (found(witness(WitnessPlace.NONE, 2, 1, era=era), "QU05")[0] for era in (Era.W2008R2SP1, Era.W2012))

    assert "KB2494036" in str(old.remedy)
    assert "KB2494036" not in str(new.remedy)


@pytest.mark.parametrize(
    ("design", "remedy"),
    [
        (
            lambda: witness(WitnessPlace.NONE, 2, 1, era=Era.W2012),
            "Set NodeWeight to 0 on P2. Add a file share witness at a third site.",
        ),
        (lambda: witness(THIRD, 2, 1, era=Era.W2012), "Set NodeWeight to 0 on P2."),
        (
            lambda: witness(WitnessPlace.PRIMARY, 2, 1, era=Era.W2012),
            "Set NodeWeight to 0 on P2. Move the witness to a third site.",
        ),
        (
            lambda: with_settings(
                witness(THIRD, 2, 1, era=Era.W2012).evolve(witness=witness(THIRD).witness.evolve(name="Share")),
                "quorum",
                mode=QuorumMode.NODE_MAJORITY,
            ),
            "Set NodeWeight to 0 on P2. Give Share a vote.",
        ),
    ],
)
def test_proposal_asks_only_for_what_is_still_missing_of_the_witness(design, remedy):
    assert str(found(design(), "QU05")[0].remedy) == remedy


@pytest.mark.parametrize(
    ("design", "remedy"),
    [
        (
            lambda: witness(WitnessPlace.NONE, 1, 1),
            "Add a witness, or remove one vote, so that the number of votes is odd.",
        ),
        (
            lambda: witness(THIRD, 2, 1),
            "Remove the witness, or take the vote from one server, so that the number of votes is odd.",
        ),
        (
            lambda: with_settings(share(name="Share"), "quorum", mode=QuorumMode.NODE_MAJORITY),
            "Give Share a vote, or remove one vote, so that the number of votes is odd.",
        ),
    ],
)
def test_even_votes_are_made_odd_with_the_witness_that_there_is(design, remedy):
    assert str(found(design(), "QU11")[0].remedy) == remedy


def test_missing_memory_names_the_machines_that_stay_off():
    """4 × 8,280 MiB on 31,424 MiB: three fit, the last in the list does not."""
    finding = found(small(32), "ME01")[0]

    assert finding.subjects == ("s1", "vm-04")
    assert "VM-04" in str(finding.message)


@pytest.mark.parametrize(("era", "stays_off"), [(Era.W2008R2SP1, "vm-04"), (Era.W2012, "vm-01")])
def test_start_priority_decides_who_stays_off_from_2012_on(era, stays_off):
    design = changed_all(changed(small(32), "vms", "vm-01", priority=StartPriority.LOW), "nodes", os=era)

    assert found(design, "ME01")[0].subjects == ("s1", stays_off)


def test_pressure_is_demand_over_what_is_assigned():
    """docs/model/memory.md: a node of 12 GiB gives app 2,518 MiB of the 6,000 it asks for: 238 per cent."""
    finding = found(example(12), "ME02")[0]

    assert "238\u00a0%" in str(finding.message)
    assert "VM-04" in str(finding.message)


@pytest.mark.every_case
def test_judgement_is_never_passed_off_as_a_publication():
    texts = {rule.id: found(CASES[rule.id][0](), rule.id)[0].source for rule in RULES if rule.standing != "published"}

    assert all("engineering judgement" in text for text in texts.values())
    assert texts


def test_the_versions_of_a_rolling_upgrade_are_a_warning():
    mixed = systems(Era.W2012R2, Era.W2012R2, Era.W2016, Era.W2016)
    assert [finding.severity for finding in found(mixed, "CL03")] == ["warning"]


def test_a_cluster_at_one_site_is_no_matter_for_site_rules():
    design = sound()
    design = design.evolve(
        nodes=tuple(node.evolve(site="site-p") for node in design.nodes),
        network_links=(),
    )

    site_rules = {"QU01", "QU02", "QU03", "QU04", "QU05", "CL05", "CL06", "CL10"}
    assert site_rules.isdisjoint(finding.rule for finding in analyse(design))


def test_witness_that_does_not_count_is_not_judged():
    design = witness(WitnessPlace.DISK)
    ignored = with_settings(
        design.evolve(witness=Witness(name="W", kind=WitnessKind.CLOUD)), "quorum", mode=QuorumMode.NODE_MAJORITY
    )

    assert not found(ignored, "QU10")


def test_line_whose_networks_nobody_entered_carries_all():
    assert not found(lan(networks=()), "MG03")


def test_a_cx4_without_a_model_has_the_limits_of_the_largest():
    """A consistency group holds 32 mirrors on a CX4-240, and 64 on a CX4-960."""
    for mirrors, is_exceeded in ((64, False), (65, True)):
        design = changed_all(built(Blueprint(1, 1, vms=mirrors, vm_memory_mib=512)), "arrays", model="CX4")
        group = ConsistencyGroup(id="all", name="All")
        luns = tuple(lun.evolve(consistency_group=group.id) for lun in design.luns)

        assert any(array_limits_exceeded(design.evolve(consistency_groups=(group,), luns=luns))) is is_exceeded


@pytest.mark.slow
def test_names_break_no_rule_but_those_that_judge_them():
    for rule in RULES:
        for make in CASES[rule.id]:
            design = make()
            renamed = otherwise(design, "name")
            before = [finding.subjects for finding in rule.findings(design)]
            after = [finding.subjects for finding in rule.findings(renamed)]
            assert before == after or rule.judges_names, rule.id
