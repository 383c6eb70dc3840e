"""Generate an m+n design (1+1, 2+2, 2+1, …) from a few parameters, as the New cluster wizard does."""

from copy import replace
from enum import StrEnum

from msgspec import Struct

from designer.base.errors import DesignerError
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
    ResiliencySettings,
    Targets,
)
from designer.model.products import without_replication
from designer.model.reference.limits import STRETCHED_PERIOD_S
from designer.model.requirements import USUAL_DISTANCE_KM, USUAL_VCPUS_PER_CORE, Requirements
from designer.model.set_values import as_set
from designer.model.site import Site, SiteRole
from designer.model.storage.catalogue import CLASSIC_ARRAY
from designer.model.storage.product import StorageProduct
from designer.model.switch import NetworkLayout
from designer.model.value_kind import ValueKind
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import USUAL_DISK_GIB, ResourceGroup, VirtualMachine, VmMemory
from designer.planning.arithmetic.hardware import NodeSize, hardware_of, usual_hardware_era
from designer.planning.arithmetic.packing import (
    apportion,
    memory_for_vms_mib,
    volume_size_gib,
)
from designer.planning.arithmetic.vm_mix import VmMix
from designer.planning.auto_layout import arrange
from designer.planning.extent import oldest_era
from designer.planning.generate import generate
from designer.planning.labels import label_of
from designer.planning.network.host_ports import port_rate_mbit
from designer.planning.network.layouts import with_network
from designer.planning.network.san import iscsi_misfit
from designer.planning.network.traffic import default_networks
from designer.planning.sizing.distance import automatic_rtt_us
from designer.planning.sizing.links import replication_carriers, with_set_rate
from designer.planning.sizing.nodes import with_set_size
from designer.planning.sizing.votes import with_kept_votes
from designer.planning.storage_choice import StorageChoice
from designer.planning.storage_plans import plan_for
from designer.planning.structure.storage_change import with_storage
from designer.planning.structure.unconfigured import unconfigured

PRIMARY, SECONDARY, THIRD = "site-p", "site-s", "site-w"
ARRAY_P, ARRAY_S = "array-p", "array-s"
REPLICATION, LAN = "link-replication", "link-lan"
OUTSIDE_PATHS = (
    WitnessPath(id="path-p", name="Path P", site=PRIMARY),
    WitnessPath(id="path-s", name="Path S", site=SECONDARY),
)
"""The paths from both sites to a witness that is at neither."""
MAX_NODES_PER_SITE = 64
MAX_VMS = 10_000
MAX_MIGRATION_MBIT = 1_000_000
"""Highest bandwidth of a node's network adapter."""
_GIGABIT = 1000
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


class Blueprint(Struct, frozen=True):
    """Parameters of a generated design. Memory in MiB, bandwidth in Mbit/s; ``rtt_us`` is the inter-site latency.

    ``node_memory_mib`` None sizes every node to host all VMs; ``secondary_memory_mib`` overrides it at the secondary
    site. ``no_votes`` names the nodes whose vote is removed.

    ``storage`` None gives each VM a LUN under a Cluster Enabler. With a product or a ``mix``, nodes are
    sized so that either site hosts all VMs, unless ``node_size`` says otherwise. ``mix`` replaces ``vm_memory_mib``.
    ``spread`` starts VMs at both sites. ``advice`` supplies bandwidth and latency, and checks the product's fit.
    ``unconfigured`` leaves the Cluster Enabler to be installed. ``network`` adds switches, ports and a second route.
    An iSCSI ``san`` implies the converged layout unless another is given.

    Without ``secondary`` nodes it is a single site, on one array of the product's family. There and with Hyper-V
    Replica the primary site is sized to survive a node. ``link_mbit`` is then the WAN's. 0 sizes any link for the VMs.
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
    link_sets_routes: bool = False
    """Whether ``link_mbit`` is also the rate of the routes that carry the replication."""
    automatic_csvs: bool = False
    """Whether sizing chooses the number of a pool's CSVs. Otherwise it is ``storage.volumes``."""
    automatic_votes: bool = False
    """Whether the votes suit the targets. Otherwise every node that ``no_votes`` does not name has one."""
    automatic_array_csvs: bool = False
    """Whether ``automatic_csvs`` also holds for arrays, as it does in the window."""
    growth_percent: int | None = None
    migration_is_typed: bool = False
    one_location: bool = False
    """Whether a ``distance_km`` of 0 is stated. Otherwise it means that the distance is not known."""
    distance_is_typed: bool = False
    """Whether the distance is stated even if it equals the default."""
    has_chosen_fibre_channel: bool = False
    """Whether Fibre Channel was asked for. Otherwise it is only the default of ``san``."""

    @property
    def label(self) -> str:
        """``2+1``, ``3+2 Replica``, ``3+0 single-site``."""
        return label_of(self.primary, self.secondary, self.storage.product if self.storage else None, self.wording)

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
    design, storage = _on_own_luns(blueprint), blueprint.storage
    if not blueprint.secondary:
        product = without_replication(storage.product if storage else None)
        storage = StorageChoice(product) if storage is None else replace(storage, product=product)
    if storage is not None:
        design = design.evolve(networks=default_networks(csv=storage.product.uses_csv))
        design = with_advised_settings(design, storage.product) if blueprint.storage else design
        design = with_storage(design, storage, blueprint.wording)
    if blueprint.network is not None or blueprint.san is SanProtocol.ISCSI:
        san = SanProtocol.FC if design.pools and not design.arrays else blueprint.san
        design = with_network(design.evolve(san=san), blueprint.network or NetworkLayout.CONVERGED)
    is_on_pool = any(design.luns_on(pool.id) for pool in design.pools)
    if blueprint.automatic_csvs and (is_on_pool or blueprint.automatic_array_csvs):
        design = design.evolve(cluster=design.cluster.evolve(automatic_csvs=True))
    design = _with_set_rates(design, blueprint)
    design = generate(design if blueprint.automatic_votes else with_kept_votes(design))
    design = design.evolve(layout=arrange(design))
    return unconfigured(design) if blueprint.unconfigured else design


def _with_set_rates(design: Design, blueprint: Blueprint) -> Design:
    """Set the bandwidths that the blueprint states."""
    # A live migration network that is slower than the nodes' ports is a statement about the link between the sites.
    is_slower = blueprint.migration_mbit < max(map(port_rate_mbit, design.nodes))
    # So is a typed rate that an automatic route might not reach.
    is_faster = blueprint.migration_is_typed and _GIGABIT < blueprint.migration_mbit == _lan_mbit(blueprint)
    if (is_slower or is_faster) and design.replica is None:
        design = with_set_rate(design, [link.id for link in design.network_links], _lan_mbit(blueprint))
    if not blueprint.link_mbit:
        return design
    link_ids = [link.id for link in design.replication_links]
    if blueprint.link_sets_routes or design.replica is not None:
        link_ids += [route.id for route in replication_carriers(design)]
    return with_set_rate(design, link_ids, blueprint.link_mbit)


def _sets_latency(blueprint: Blueprint) -> bool:
    """A blueprint always holds a latency. It is the automatic one unless it was given another."""
    product = None if blueprint.storage is None else blueprint.storage.product
    return blueprint.rtt_us != automatic_rtt_us(blueprint.distance_km, product, one_location=blueprint.one_location)


def _is_classic(blueprint: Blueprint) -> bool:
    """Whether every node can host all VMs, on the version's smallest CPUs."""
    return blueprint.storage is None and blueprint.mix is None


def _on_own_luns(blueprint: Blueprint) -> Design:
    """Return the stretched cluster under a Cluster Enabler, from which all others are derived."""
    vms, groups = _workload(blueprint)
    nodes = _nodes(blueprint)
    era_facts = facts(blueprint.era)
    set_latency = (ValueKind.LATENCY,) if _sets_latency(blueprint) else ()
    confirms_usual_distance = blueprint.distance_is_typed and blueprint.distance_km == USUAL_DISTANCE_KM
    return Design(
        id=blueprint.design_id,
        label=blueprint.label,
        orders_by_need=blueprint.storage is not None,
        has_chosen_fibre_channel=blueprint.has_chosen_fibre_channel,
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
                distance_km=blueprint.distance_km,
                rtt_us=blueprint.rtt_us,
                set_values=set_latency,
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
                set_values=set_latency,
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
            requirements=Requirements(
                workload_growth_percent=blueprint.growth_percent,
                vcpus_per_core=None if _is_classic(blueprint) else USUAL_VCPUS_PER_CORE,
                distance_km=blueprint.distance_km,
                one_location=blueprint.one_location,
                confirmed=("distance",) if confirms_usual_distance else (),
            ),
            spreads_vms=blueprint.spread,
        ),
    )


def with_advised_settings(design: Design, product: StorageProduct) -> Design:
    """Shorten the default wait for a silent node, as advised for stretched clusters, and give CSV traffic a network."""
    cluster = design.cluster
    if facts(oldest_era(design)).vm_resiliency and cluster.resiliency.period_s == ResiliencySettings().period_s:
        cluster = cluster.evolve(resiliency=cluster.resiliency.evolve(period_s=STRETCHED_PERIOD_S.value))
    usual = zip(default_networks(csv=not product.uses_csv), default_networks(csv=product.uses_csv), strict=True)
    roles = {(old.id, old.roles): new.roles for old, new in usual}
    networks = (net.evolve(roles=roles.get((net.id, net.roles), net.roles)) for net in design.networks)
    return design.evolve(cluster=cluster, networks=tuple(networks))


def _lan_mbit(blueprint: Blueprint) -> int:
    plan = plan_for(None if blueprint.storage is None else blueprint.storage.product)
    site_nodes = max(blueprint.primary, blueprint.secondary)
    return plan.least_total_mbit(site_nodes, blueprint.migration_mbit) or blueprint.migration_mbit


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
            message = msg("A site must have 1 to {most} servers, not {count}.", most=MAX_NODES_PER_SITE, count=count)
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
                    "Cannot remove the vote of unknown server “{node}”; the servers are {known}.",
                    node=node_id,
                    known=tuple(sorted(names)),
                ),
                subjects=(node_id,),
            )


def site_misfit(product: StorageProduct | None, secondary: int, witness: WitnessPlace) -> Message | None:
    """Say why the product or the witness does not suit this many nodes at the secondary site."""
    if secondary:
        return (
            msg("Two sites need replication; choose a product, or no secondary servers.")
            if product and product.is_for_one_site
            else None
        )
    if product is not None and product.array is None and not product.pooled_sites:
        return msg(
            "{product} needs two sites; for one site, choose no replication, on an array or S2D.", product=product.label
        )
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


def _nodes(blueprint: Blueprint) -> tuple[Node, ...]:
    hardware_era = usual_hardware_era(blueprint.era)
    hardware = hardware_of(hardware_era)
    size = hardware.sizes[0]
    if _is_classic(blueprint) and not (blueprint.node_memory_mib or blueprint.node_size):
        size = replace(size, memory_mib=_sufficient_node_mib(blueprint))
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
    nodes = (
        Node(
            id=node_id,
            name=node_id.upper(),
            site=PRIMARY if node_id.startswith("p") else SECONDARY,
            edition=default_edition(blueprint.era),
            cpu_family=hardware.cpu_family,
            sockets=size.sockets,
            cores_per_socket=size.cores_per_socket,
            hba_rate_mbit=hardware.hba_mbit,
            memory_mib=size.memory_mib,
            nics=nics,
        ).running(blueprint.era, hardware_era)
        for node_id in node_ids(blueprint)
    )
    return tuple(_with_set_values(node, blueprint) for node in nodes)


def _with_set_values(node: Node, blueprint: Blueprint) -> Node:
    """The classic cluster's servers are not sized by the usual method, so their sizes count as set."""
    if _is_classic(blueprint):
        node = as_set(node, ValueKind.MEMORY, ValueKind.CPU)
    if node.id in blueprint.no_votes:
        node = as_set(node.evolve(votes=0), ValueKind.VOTE)
    memory_mib = blueprint.node_memory_mib
    if node.site == SECONDARY:
        memory_mib = blueprint.secondary_memory_mib or memory_mib
    return with_set_size(node, blueprint.node_size, memory_mib)


def _sufficient_node_mib(blueprint: Blueprint) -> int:
    """Raise the default memory in steps of 16 GiB until one node hosts all VMs and the headroom is kept."""
    memory = VmMemory(startup_mib=blueprint.vm_memory_mib)
    needs = [memory.startup_mib + memory.overhead_mib] * blueprint.vms
    survivors = min(blueprint.primary, blueprint.secondary) or max(blueprint.primary - 1, 1)
    needed = max(sum(needs), memory_for_vms_mib(needs, survivors, Targets().headroom_percent or 0))
    size = _DEFAULT_NODE_MIB
    # The host reserve grows with memory, so adding the shortfall never overshoots.
    while (lacking := needed - (size - root_reserve_mib(size))) > 0:
        size += -(-lacking // _MEMORY_STEP_MIB) * _MEMORY_STEP_MIB
    if size > MOST_NODE_MIB:
        raise DesignerError(
            "blueprint-memory",
            msg(
                "No server can host {count} VMs of {memory} MiB: the maximum server memory is {most} MiB.",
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
        family, model, licence = ArrayFamily.POWERMAX, "PowerMax", ReplicationLicence.SRDF_S
    else:
        family, model = CLASSIC_ARRAY
        licence = ReplicationLicence.MIRRORVIEW_S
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
    shares = {"p1": blueprint.primary, "s1": blueprint.secondary if blueprint.spread and blueprint.is_stretched else 0}
    vms = tuple(
        guest.evolve(
            id=f"vm-{n:02d}", name=f"VM-{n:02d}", node=node, luns=() if blueprint.storage else (f"lun-{n:02d}",)
        )
        for n, (node, guest) in enumerate(zip(apportion(shares, blueprint.vms), _guests(blueprint), strict=True), 1)
    )
    groups = (
        ResourceGroup(id=vm.id.replace("vm", "group"), name=vm.name, vm=vm.id, possible_owners=owners) for vm in vms
    )
    return vms, tuple(groups)


def _guests(blueprint: Blueprint) -> tuple[VirtualMachine, ...]:
    """Return a template for each VM, with its size. Its guest OS is unknown."""
    era_facts = facts(blueprint.era)
    memory = VmMemory(startup_mib=blueprint.vm_memory_mib)
    guest = VirtualMachine(id="vm", name="VM", node="p1", memory=memory, guest_os="")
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


def _witness_paths(place: WitnessPlace) -> tuple[WitnessPath, ...]:
    return OUTSIDE_PATHS if place in {WitnessPlace.THIRD, WitnessPlace.CLOUD} else ()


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
