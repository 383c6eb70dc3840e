"""Generate an m+n design (1+1, 2+2, 2+1, …) from a few parameters, as the New cluster wizard does."""

from dataclasses import replace
from enum import StrEnum

from designer.base.errors import DesignerError
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.model.array import Array, ArrayFamily, LunCopy, LunPair, ReplicationLicence
from designer.model.defaults.heartbeat import default_heartbeat
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.link import NetworkLink, NetworkRole, ReplicationLink, SanLink, SanProtocol, WitnessPath
from designer.model.node import MOST_NODE_MIB, Nic, Node, default_edition, root_reserve_mib
from designer.model.policy import (
    ClusterSettings,
    EnablerProduct,
    EnablerSettings,
    FailoverPolicy,
    QuorumMode,
    QuorumSettings,
    Targets,
)
from designer.model.products import unstretched_product
from designer.model.site import Site, SiteRole
from designer.model.storage.product import StorageProduct
from designer.model.switch import NetworkLayout
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import USUAL_DISK_GIB, ResourceGroup, VirtualMachine, VmMemory
from designer.planning.auto_layout import arrange
from designer.planning.labels import label_of
from designer.planning.network.layouts import with_network
from designer.planning.network.san import iscsi_misfit
from designer.planning.network.traffic import default_networks
from designer.planning.sizing.hardware import NodeSize, hardware_of, node_sizes
from designer.planning.sizing.packing import apportion, local_owners, node_size_for, surviving_nodes, volume_size_gib
from designer.planning.sizing.vm_mix import VmMix
from designer.planning.storage_choice import StorageChoice
from designer.planning.storage_plans import plan_for
from designer.planning.structure.storage_change import with_storage
from designer.planning.structure.unconfigured import unconfigured

PRIMARY, SECONDARY, THIRD = "site-p", "site-s", "site-w"
ARRAY_P, ARRAY_S = "array-p", "array-s"
REPLICATION, LAN = "link-replication", "link-lan"
MAX_NODES_PER_SITE = 64
MAX_VMS = 10_000
MAX_MIGRATION_MBIT = 1_000_000
"""Highest bandwidth of a node's network adapter."""
_GIGABIT = 1000
_STRETCHED_PERIOD_S = 10
"""The ResiliencyDefaultPeriod that Microsoft suggests for stretched clusters (S56)."""
_DEFAULT_NODE_MIB = 98_304
_MEMORY_STEP_MIB = 16_384
_WORDS = (
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
    "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen",
)  # fmt: skip
_TENS = ("twenty", "thirty", "forty", "fifty", "sixty")


class WitnessPlace(StrEnum):
    """Witness type and, for a file share witness, its site."""

    NONE = "none"
    THIRD = "third"
    PRIMARY = "primary"
    SECONDARY = "secondary"
    DISK = "disk"
    CLOUD = "cloud"


@record
class Blueprint:
    """Parameters of a generated design. Memory in MiB, bandwidth in Mbit/s; ``rtt_us`` is the inter-site latency.

    ``node_memory_mib`` None sizes every node to host all VMs; ``secondary_memory_mib`` overrides it at the secondary
    site. ``no_votes`` names the nodes whose vote is removed.

    ``storage`` None gives each VM a LUN under a Cluster Enabler. With a product or a ``mix``, nodes are
    sized so that either site hosts all VMs, unless ``node_size`` says otherwise. ``mix`` replaces ``vm_memory_mib``.
    ``spread`` starts VMs at both sites. ``sizing.advice`` supplies bandwidth and latency, and checks the product's fit.
    ``unconfigured`` leaves the Cluster Enabler to be installed. ``network`` adds switches, ports and a second route.
    An iSCSI ``san`` implies the converged layout unless another is given.

    Without ``secondary`` nodes it is a single site, on one array of the product's family. There and with Hyper-V
    Replica the primary site is sized to survive a node. ``link_mbit`` is then the WAN's; 0 sizes it for the VMs.
    """

    primary: int
    secondary: int
    witness: WitnessPlace = WitnessPlace.NONE
    no_votes: tuple[str, ...] = ()
    vms: int = 6
    vm_memory_mib: int = 4096
    node_memory_mib: int | None = None
    secondary_memory_mib: int | None = None
    era: Era = Era.W2008R2SP1
    policy: FailoverPolicy = FailoverPolicy.AUTO
    link_mbit: int = 4000
    rtt_us: int = 1000
    migration_mbit: int = 1000
    wording: DefaultNames = ENGLISH_NAMES
    storage: StorageChoice | None = None
    spread: bool = False
    distance_km: int = 0
    node_size: NodeSize | None = None
    mix: VmMix | None = None
    unconfigured: bool = False
    network: NetworkLayout | None = None
    san: SanProtocol = SanProtocol.FC

    @property
    def label(self) -> str:
        """``2+1``, ``3+2 Replica``, ``3, one site``."""
        return label_of(self.primary, self.secondary, is_replica=not self.is_stretched, words=self.wording)

    @property
    def is_stretched(self) -> bool:
        return self.secondary > 0 and (self.storage is None or not self.storage.product.replicates_vms)

    @property
    def design_id(self) -> str:
        """``two-plus-one``, ``sixty-four-plus-one``."""
        return design_id_of(self.primary, self.secondary)


def design_id_of(primary: int, secondary: int) -> str:
    """``two-plus-one``, ``sixty-four-plus-one``."""
    return f"{_word(primary)}-plus-{_word(secondary)}"


def build(blueprint: Blueprint) -> Design:
    """Build and lay out the design, with stable ids. Raises ``DesignerError`` for parameters out of range."""
    _check(blueprint)
    if blueprint.unconfigured:
        return unconfigured(build(replace(blueprint, unconfigured=False)))
    if blueprint.network is not None or blueprint.san is SanProtocol.ISCSI:
        plain = build(replace(blueprint, network=None, san=SanProtocol.FC))
        san = blueprint.san if plain.arrays else SanProtocol.FC
        return with_network(plain.evolve(san=san), blueprint.network or NetworkLayout.CONVERGED)
    design = _on_own_luns(blueprint)
    storage = blueprint.storage
    if not blueprint.secondary:
        product = unstretched_product(has_standby=False)
        storage = StorageChoice(product) if storage is None else replace(storage, product=product)
    if storage is None:
        return design.evolve(layout=arrange(design))
    design = with_storage(_with_advised_settings(design, blueprint, storage), storage, blueprint.wording)
    if design.replica is None or not blueprint.link_mbit:
        return design
    return design.evolve(network_links=(design.network_links[0].evolve(rate_mbit=blueprint.link_mbit),))


def _on_own_luns(blueprint: Blueprint) -> Design:
    """Return the stretched cluster under a Cluster Enabler, from which all others are derived."""
    vms, groups = _workload(blueprint)
    nodes = _nodes(blueprint, vms)
    era_facts = facts(blueprint.era)
    return Design(
        id=blueprint.design_id,
        label=blueprint.label,
        sites=_sites(blueprint),
        nodes=nodes,
        arrays=_arrays(blueprint),
        luns=() if blueprint.storage else tuple(map(_own_lun, vms)),
        vms=vms,
        groups=groups,
        networks=default_networks(),
        replication_links=(
            ReplicationLink(
                id=REPLICATION,
                name="Replication",
                a=ARRAY_P,
                b=ARRAY_S,
                rate_mbit=max(blueprint.link_mbit, 1),
                distance_km=blueprint.distance_km,
                rtt_us=blueprint.rtt_us,
            ),
        ),
        network_links=(
            NetworkLink(
                id=LAN,
                name="LAN",
                a=PRIMARY,
                b=SECONDARY,
                networks=tuple(network.id for network in default_networks()),
                rate_mbit=_lan_mbit(blueprint),
                distance_km=blueprint.distance_km,
                rtt_us=blueprint.rtt_us,
            ),
        ),
        san_links=tuple(
            SanLink(
                id=f"san-{node.id}",
                node=node.id,
                array=ARRAY_P if node.site == PRIMARY else ARRAY_S,
                rate_mbit=node.hba_rate_mbit,
            )
            for node in nodes
        ),
        witness_paths=_witness_paths(blueprint.witness),
        witness=_witness(blueprint.witness),
        cluster=ClusterSettings(
            enabler=_enabler(blueprint.era, blueprint.policy),
            quorum=QuorumSettings(
                mode=QUORUM_MODES[blueprint.witness],
                dynamic=era_facts.dynamic_quorum,
                preferred_site=PRIMARY if era_facts.preferred_site else None,
                core_group_site=PRIMARY,
            ),
            heartbeat=default_heartbeat(blueprint.era),
        ),
    )


def _with_advised_settings(design: Design, blueprint: Blueprint, storage: StorageChoice) -> Design:
    """Shorten the wait for a silent node, as advised for stretched clusters, and give CSV traffic a network."""
    cluster = design.cluster
    if blueprint.storage is not None and facts(blueprint.era).vm_resiliency:
        cluster = cluster.evolve(resiliency=cluster.resiliency.evolve(period_s=_STRETCHED_PERIOD_S))
    return design.evolve(cluster=cluster, networks=default_networks(csv=storage.product.uses_csv))


def _lan_mbit(blueprint: Blueprint) -> int:
    plan = plan_for(None if blueprint.storage is None else blueprint.storage.product)
    return plan.lan_mbit(max(blueprint.primary, blueprint.secondary), blueprint.migration_mbit)


QUORUM_MODES = {
    WitnessPlace.NONE: QuorumMode.NODE_MAJORITY,
    WitnessPlace.THIRD: QuorumMode.NODE_AND_FILE_SHARE,
    WitnessPlace.PRIMARY: QuorumMode.NODE_AND_FILE_SHARE,
    WitnessPlace.SECONDARY: QuorumMode.NODE_AND_FILE_SHARE,
    WitnessPlace.DISK: QuorumMode.NODE_AND_DISK,
    WitnessPlace.CLOUD: QuorumMode.NODE_AND_CLOUD,
}
"""The quorum mode for each witness (docs/model/quorum.md)."""


def _word(count: int) -> str:
    """Spell out a count up to 69; larger ones stay digits."""
    if count < len(_WORDS):
        return _WORDS[count]
    tens, ones = divmod(count, 10)
    if tens - 2 >= len(_TENS):
        return str(count)
    return f"{_TENS[tens - 2]}-{_WORDS[ones]}" if ones else _TENS[tens - 2]


def check_node_counts(code: str, *counts: int) -> None:
    """Raise a ``DesignerError`` with this code unless a site can have each of these numbers of nodes."""
    for count in counts:
        if not 1 <= count <= MAX_NODES_PER_SITE:
            message = msg("A site must have 1 to {most} nodes, not {count}.", most=MAX_NODES_PER_SITE, count=count)
            raise DesignerError(code, message)


def _check(blueprint: Blueprint) -> None:
    check_node_counts("blueprint-nodes", blueprint.primary, blueprint.secondary or 1)
    if not 0 <= blueprint.vms <= MAX_VMS:
        raise DesignerError(
            "blueprint-vms",
            msg("The cluster must have 0 to {most} VMs, not {count}.", most=MAX_VMS, count=blueprint.vms),
        )
    product = None if blueprint.storage is None else blueprint.storage.product
    if (reason := site_misfit(product, blueprint.secondary, blueprint.witness)) is not None:
        raise DesignerError("storage-misfit", reason)
    if blueprint.san is SanProtocol.ISCSI and (reason := iscsi_misfit(product)) is not None:
        raise DesignerError("storage-misfit", reason)
    names = set(node_ids(blueprint))
    for node_id in blueprint.no_votes:
        if node_id not in names:
            raise DesignerError(
                "blueprint-vote",
                msg(
                    "Cannot remove the vote of unknown node “{node}”; the nodes are {known}.",
                    node=node_id,
                    known=tuple(sorted(names)),
                ),
                subjects=(node_id,),
            )


def site_misfit(product: StorageProduct | None, secondary: int, witness: WitnessPlace) -> Message | None:
    """Say why the product or the witness does not suit this many nodes at the secondary site."""
    if secondary:
        return (
            msg("Two sites need replication; choose a product, or no secondary nodes.")
            if product and product.is_for_one_site
            else None
        )
    if product is not None and product.array is None:
        return msg("{product} needs two sites; for one site, choose a product with arrays.", product=product.label)
    return msg("A single site has no secondary site for the witness.") if witness is WitnessPlace.SECONDARY else None


def node_ids(blueprint: Blueprint) -> tuple[str, ...]:
    return tuple(f"p{n + 1}" for n in range(blueprint.primary)) + tuple(f"s{n + 1}" for n in range(blueprint.secondary))


def _sites(blueprint: Blueprint) -> tuple[Site, ...]:
    words = blueprint.wording
    lanes = (
        Site(id=PRIMARY, name=words.primary_site, role=SiteRole.PRIMARY),
        Site(id=SECONDARY, name=words.secondary_site, role=SiteRole.SECONDARY),
    )
    third = (Site(id=THIRD, name=words.third_site, role=SiteRole.THIRD),)
    return lanes + third if blueprint.witness is WitnessPlace.THIRD else lanes


def _nodes(blueprint: Blueprint, vms: tuple[VirtualMachine, ...]) -> tuple[Node, ...]:
    hardware = hardware_of(blueprint.era)
    survivors = surviving_nodes(blueprint.primary, blueprint.secondary, is_stretched=blueprint.is_stretched)
    sizes = {letter: _node_size(blueprint, vms, count) for letter, count in zip("ps", survivors, strict=True)}
    entered = {"p": blueprint.node_memory_mib, "s": blueprint.secondary_memory_mib or blueprint.node_memory_mib}
    other_mbit = (
        max(blueprint.migration_mbit, hardware.nic_mbit) if hardware.nic_mbit > _GIGABIT else blueprint.migration_mbit
    )
    nics = tuple(
        Nic(
            network=network.id,
            rate_mbit=blueprint.migration_mbit if NetworkRole.LIVE_MIGRATION in network.roles else other_mbit,
        )
        for network in default_networks()
    )
    return tuple(
        Node(
            id=node_id,
            name=node_id.upper(),
            site=PRIMARY if node_id.startswith("p") else SECONDARY,
            os=blueprint.era,
            edition=default_edition(blueprint.era),
            cpu_family=hardware.cpu_family,
            sockets=sizes[node_id[0]].sockets,
            cores_per_socket=sizes[node_id[0]].cores_per_socket,
            hba_rate_mbit=hardware.hba_mbit,
            memory_mib=entered[node_id[0]] or sizes[node_id[0]].memory_mib,
            nics=nics,
            votes=0 if node_id in blueprint.no_votes else 1,
        )
        for node_id in node_ids(blueprint)
    )


def _node_size(blueprint: Blueprint, vms: tuple[VirtualMachine, ...], survivors: int) -> NodeSize:
    if blueprint.node_size is not None:
        return blueprint.node_size
    if blueprint.storage is None and blueprint.mix is None:
        memory_mib = blueprint.node_memory_mib or _sufficient_node_mib(blueprint)
        return replace(node_sizes(blueprint.era)[0], memory_mib=memory_mib)
    return node_size_for(vms, survivors, Targets().headroom_percent or 0, blueprint.era)


def _sufficient_node_mib(blueprint: Blueprint) -> int:
    """Return the default memory size, raised in steps of 16 GiB until one node can host all VMs."""
    memory = VmMemory(startup_mib=blueprint.vm_memory_mib)
    needed = blueprint.vms * (memory.startup_mib + memory.overhead_mib)
    size = _DEFAULT_NODE_MIB
    # The host reserve grows with memory, so adding the shortfall never overshoots.
    while (lacking := needed - (size - root_reserve_mib(size))) > 0:
        size += -(-lacking // _MEMORY_STEP_MIB) * _MEMORY_STEP_MIB
    if size > MOST_NODE_MIB:
        raise DesignerError(
            "blueprint-memory",
            msg(
                "No node can host {count} VMs of {memory} MiB: the maximum node memory is {most} MiB.",
                count=blueprint.vms,
                memory=blueprint.vm_memory_mib,
                most=MOST_NODE_MIB,
            ),
        )
    return size


def _arrays(blueprint: Blueprint) -> tuple[Array, Array]:
    """The product's arrays. Without one, CX4 with MirrorView/S up to 2012 R2 and PowerMax with SRDF/S later."""
    era, words = blueprint.era, blueprint.wording
    if _is_modern(era):
        family, model, licence = ArrayFamily.POWERMAX, "PowerMax 2000", ReplicationLicence.SRDF_S
    else:
        family, model, licence = ArrayFamily.CLARIION, "CX4-240", ReplicationLicence.MIRRORVIEW_S
    if blueprint.storage is not None and blueprint.storage.product.array is not None:
        family, model = blueprint.storage.product.array
    return (
        Array(id=ARRAY_P, name=words.array_at("P"), site=PRIMARY, family=family, model=model, licences=(licence,)),
        Array(id=ARRAY_S, name=words.array_at("S"), site=SECONDARY, family=family, model=model, licences=(licence,)),
    )


def _enabler(era: Era, policy: FailoverPolicy) -> EnablerSettings:
    if _is_modern(era):
        return EnablerSettings(product=EnablerProduct.SRDF_CE, version="4.2.1", policy=policy)
    version = "4.1" if era in {Era.W2008R2, Era.W2008R2SP1} else "4.2"
    return EnablerSettings(product=EnablerProduct.MIRRORVIEW_CE, version=version, policy=policy)


def _is_modern(era: Era) -> bool:
    return era in {Era.W2016, Era.W2019, Era.W2022, Era.W2025}


def _workload(blueprint: Blueprint) -> tuple[tuple[VirtualMachine, ...], tuple[ResourceGroup, ...]]:
    owners = node_ids(blueprint)
    hosts = {PRIMARY: owners[: blueprint.primary], SECONDARY: owners[blueprint.primary :]}
    shares = {
        PRIMARY: blueprint.primary,
        SECONDARY: blueprint.secondary if blueprint.spread and blueprint.is_stretched else 0,
    }
    turns = dict.fromkeys(hosts, 0)
    vms, remote = [], []
    for index, (site, guest) in enumerate(zip(apportion(shares, blueprint.vms), _guests(blueprint), strict=True)):
        number, turn = f"{index + 1:02d}", turns[site]
        turns[site] += 1
        luns = () if blueprint.storage else (f"lun-{number}",)
        node = hosts[site][turn % len(hosts[site])]
        vms.append(guest.evolve(id=f"vm-{number}", name=f"VM-{number}", node=node, luns=luns))
        remote.append(_rotated(hosts[SECONDARY if site == PRIMARY else PRIMARY], turn))
    local = local_owners(vms, hosts.values())
    groups = (
        ResourceGroup(
            id=vm.id.replace("vm", "group"),
            name=vm.name,
            vm=vm.id,
            preferred_owners=(*local[vm.id], *away),
            possible_owners=owners,
        )
        for vm, away in zip(vms, remote, strict=True)
    )
    return tuple(vms), tuple(groups)


def _guests(blueprint: Blueprint) -> tuple[VirtualMachine, ...]:
    """Return a template for each VM, with its size and guest system."""
    era_facts = facts(blueprint.era)
    guest = VirtualMachine(id="vm", name="VM", node="p1", memory=VmMemory(startup_mib=blueprint.vm_memory_mib))
    if era_facts.dynamic_memory:  # the default guest, with Service Pack 1, also suits the one older version
        guest = guest.evolve(guest_os=era_facts.label)
    if blueprint.mix is None:
        return (guest.evolve(disk_gib=USUAL_DISK_GIB if blueprint.storage else None),) * blueprint.vms
    sizes = blueprint.mix.sizes(blueprint.vms)
    templates = {
        size: guest.evolve(
            vcpus=min(size.vcpus, era_facts.max_vcpus_per_vm),
            memory=VmMemory(startup_mib=size.memory_mib),
            disk_gib=size.disk_gib,
        )
        for size in set(sizes)
    }
    return tuple(templates[size] for size in sizes)


def _own_lun(vm: VirtualMachine) -> LunPair:
    """Return the VM's LUN, with the source at the VM's site."""
    size_gib = volume_size_gib(vm.disk_gib or USUAL_DISK_GIB, shared=False)
    source, target = (ARRAY_P, ARRAY_S) if vm.node.startswith("p") else (ARRAY_S, ARRAY_P)
    return LunPair(
        id=vm.luns[0],
        name=vm.luns[0].upper(),
        r1=LunCopy(array=source, size_gib=size_gib),
        r2=LunCopy(array=target, size_gib=size_gib),
    )


def _rotated(nodes: tuple[str, ...], index: int) -> tuple[str, ...]:
    """Rotate the ids by ``index``, so that a failed site's VMs spread over the surviving nodes."""
    start = index % max(len(nodes), 1)
    return nodes[start:] + nodes[:start]


def _witness_paths(place: WitnessPlace) -> tuple[WitnessPath, ...]:
    if place not in {WitnessPlace.THIRD, WitnessPlace.CLOUD}:
        return ()
    return (
        WitnessPath(id="path-p", name="Path P", site=PRIMARY),
        WitnessPath(id="path-s", name="Path S", site=SECONDARY),
    )


def _witness(place: WitnessPlace) -> Witness | None:
    match place:
        case WitnessPlace.NONE:
            return None
        case WitnessPlace.DISK:
            return Witness(name="Witness disk", kind=WitnessKind.DISK, array=ARRAY_P, size_mib=1024)
        case WitnessPlace.CLOUD:
            return Witness(name="Cloud witness", kind=WitnessKind.CLOUD)
        case WitnessPlace.THIRD | WitnessPlace.PRIMARY | WitnessPlace.SECONDARY:
            sites = {WitnessPlace.THIRD: THIRD, WitnessPlace.PRIMARY: PRIMARY, WitnessPlace.SECONDARY: SECONDARY}
            return Witness(name="File share witness", site=sites[place])
