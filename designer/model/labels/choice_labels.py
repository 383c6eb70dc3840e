"""The one name of each value of the model's enumerations, for the window, the terminal and the documents.

A row holds the value and its name as a title. Where the name reads differently inside a sentence, that form follows.
Product names and pair states are not translated.
"""

from enum import Enum

from designer.base.texts import Message, as_message, msg, msg_in
from designer.model.array import (
    FAMILY_NAMES,
    ArrayFamily,
    DiskType,
    DriveKind,
    PairState,
    ReplicationLicence,
    ReplicationMode,
    ReplicationTechnology,
)
from designer.model.backup import CopyPlace, RepositoryPlace
from designer.model.colour import CardColour
from designer.model.defaults.names import BOX_NAMES
from designer.model.defaults.role_resources import FURTHER_TYPES
from designer.model.era import Era, facts
from designer.model.link import LinkProtocol, NetworkRole, Rdma, SanProtocol
from designer.model.node import CpuVendor, Edition, HostSize, NodeCondition
from designer.model.policy import (
    EnablerProduct,
    FailoverPolicy,
    Isolation,
    MigrationTransport,
    PrecopyLaw,
    QuorumMode,
    Validation,
    WithoutMediator,
)
from designer.model.pool import PoolPlatform
from designer.model.reference.limits import PORTS
from designer.model.replica import ReplicaAuthentication, ReplicaProduct, ReplicaSettings
from designer.model.requirements import AcceptedStorage, ArrayBasis
from designer.model.scenario import MovementKind
from designer.model.site import SiteRole
from designer.model.storage.catalogue import PRODUCTS
from designer.model.storage.product import HostPaths
from designer.model.surroundings import ArrowHeads, BoxIcon
from designer.model.switch import NetworkLayout, Teaming
from designer.model.view import View
from designer.model.witness import WitnessKind
from designer.model.workload import (
    FurtherKind,
    MemoryKind,
    RestartAction,
    ServiceKind,
    ServiceRole,
    SizeKind,
    StartPriority,
    WorkloadKind,
)

_NAMES: tuple[tuple[Enum, *tuple[Message | str, ...]], ...] = (
    *((era, facts(era).label) for era in Era),
    *((state, state.value) for state in PairState),
    (SiteRole.PRIMARY, msg_in("role of a site", "Primary"), msg_in("role of a site", "primary")),
    (SiteRole.SECONDARY, msg_in("role of a site", "Secondary"), msg_in("role of a site", "secondary")),
    (SiteRole.THIRD, msg_in("role of a site", "Third"), msg_in("role of a site", "third")),
    (AcceptedStorage.ANY, msg("Arrays or S2D")),
    (AcceptedStorage.ARRAYS, msg("Arrays only")),
    (AcceptedStorage.S2D, msg("S2D only")),
    (ArrayBasis.PROVISIONED, msg("Provisioned space")),
    (ArrayBasis.USED, msg("Used space")),
    (RepositoryPlace.PRIMARY, msg("Primary site"), msg("repository at the primary site")),
    (RepositoryPlace.SECONDARY, msg("Secondary site"), msg("repository at the secondary site")),
    (CopyPlace.NONE, msg_in("place of a backup copy", "None"), msg("no backup copy")),
    (CopyPlace.SECONDARY, msg_in("place of a backup copy", "The other site"), msg("copy at the other site")),
    (CopyPlace.OUTSIDE, msg_in("place of a backup copy", "Outside the sites"), msg("copy outside the sites")),
    (Edition.STANDARD, "Standard"),
    (Edition.ENTERPRISE, "Enterprise"),
    (Edition.DATACENTER, "Datacenter"),
    (Edition.HYPERV, "Hyper-V Server"),
    (CpuVendor.INTEL, "Intel"),
    (CpuVendor.AMD, "AMD"),
    *FAMILY_NAMES.items(),
    (ArrayFamily.POWERSTORE, "PowerStore"),
    (ArrayFamily.FLASHARRAY, "Pure FlashArray"),
    (ArrayFamily.ALLETRA, "HPE Alletra / Primera / 3PAR"),
    (ArrayFamily.ONTAP, "NetApp ONTAP"),
    (ArrayFamily.OTHER, msg_in("family of an array", "Other")),
    (ReplicationLicence.MIRRORVIEW_S, "MirrorView/S"),
    (ReplicationLicence.MIRRORVIEW_A, "MirrorView/A"),
    (ReplicationLicence.SRDF_S, "SRDF/S"),
    (ReplicationLicence.SRDF_A, "SRDF/A"),
    (ReplicationLicence.SRDF_METRO, "SRDF/Metro"),
    (NodeCondition.UP, msg_in("state of a node", "Up")),
    (NodeCondition.PAUSED, msg_in("state of a node", "Paused")),
    (NodeCondition.DOWN, msg_in("state of a node", "Down")),
    (HostSize.MEMORY, msg("Memory")),
    (HostSize.CPU, msg("Cores")),
    (HostSize.DRIVES, msg("Drives")),
    (SizeKind.VCPUS, msg("vCPUs")),
    (SizeKind.MEMORY, msg("Memory")),
    (SizeKind.DISK, msg("Disk size")),
    (ReplicationMode.SYNC, msg("Synchronous"), msg_in("replication mode", "synchronous")),
    (ReplicationMode.ASYNC, msg("Asynchronous"), msg_in("replication mode", "asynchronous")),
    (ReplicationTechnology.ARRAY, msg("Array-based (SRDF, MirrorView)")),
    *(
        (product.technology, product.label)
        for product in PRODUCTS
        if product.technology is not ReplicationTechnology.ARRAY
    ),
    (WithoutMediator.PREFERRED_CONTINUES, msg("Preferred continues")),
    (WithoutMediator.BOTH_STOP, msg("Both arrays stop")),
    (PoolPlatform.WINDOWS_SERVER, "Windows Server"),
    (PoolPlatform.AZURE_LOCAL, "Azure Local"),
    (HostPaths.UNIFORM, msg_in("host paths", "Uniform: to both arrays")),
    (HostPaths.LOCAL, msg_in("host paths", "Local: to the site's array")),
    (LinkProtocol.SMB, "SMB"),
    (DriveKind.FLASH, msg("Flash (SSD)")),
    (DriveKind.HYBRID, msg("Flash and hard disks")),
    (DriveKind.HARD_DISKS, msg("Hard disks")),
    (DiskType.BASIC, msg_in("type of a disk", "Basic")),
    (DiskType.DYNAMIC, msg_in("type of a disk", "Dynamic")),
    (MemoryKind.STATIC, msg_in("memory of a VM", "Static")),
    (MemoryKind.DYNAMIC, "Dynamic Memory"),
    (ServiceRole.OTHER, msg_in("role of a service", "Other")),
    (ServiceRole.DOMAIN_CONTROLLER, msg("Domain controller")),
    (ServiceRole.DNS, "DNS"),
    (ServiceRole.DOMAIN_CONTROLLER_AND_DNS, msg("Domain controller and DNS")),
    (ServiceKind.CONTROLLERS, msg("Domain controllers")),
    (ServiceKind.SYNC_GROUP, msg("Synchronous availability group")),
    (ServiceKind.ASYNC_GROUP, msg("Asynchronous availability group")),
    (WorkloadKind.VIRTUAL_MACHINE, msg("Virtual machine"), msg_in("kind", "virtual machine")),
    (WorkloadKind.FILE_SERVER, msg("File server"), msg_in("kind", "file server")),
    (WorkloadKind.SQL_SERVER, "SQL Server", msg_in("kind", "SQL Server instance")),
    (WorkloadKind.GENERIC_SERVICE, msg("Generic service"), msg_in("kind", "generic service")),
    (StartPriority.NONE, msg_in("start priority", "No auto start"), msg_in("start priority", "no auto start")),
    (StartPriority.LOW, msg_in("start priority", "Low"), msg_in("start priority", "low")),
    (StartPriority.MEDIUM, msg_in("start priority", "Medium"), msg_in("start priority", "medium")),
    (StartPriority.HIGH, msg_in("start priority", "High"), msg_in("start priority", "high")),
    (RestartAction.NONE, msg("Do not restart")),
    (RestartAction.RESTART, msg("Restart on same server")),
    (RestartAction.FAIL_OVER, msg("Restart, then fail over")),
    *FURTHER_TYPES.items(),
    (FurtherKind.OTHER, msg_in("kind of a resource", "Other")),
    (NetworkRole.CLIENT, msg_in("role of a network", "Clients"), msg_in("role of a network", "clients")),
    (NetworkRole.HEARTBEAT, msg_in("role of a network", "Heartbeat"), msg_in("role of a network", "heartbeat")),
    (NetworkRole.LIVE_MIGRATION, "Live Migration"),
    (NetworkRole.CSV, "CSV"),
    (NetworkRole.MANAGEMENT, msg_in("role of a network", "Management"), msg_in("role of a network", "management")),
    (NetworkRole.VM, msg_in("role of a network", "VMs")),
    (NetworkRole.ISCSI, msg_in("role of a network", "iSCSI")),
    (SanProtocol.FC, msg("Fibre Channel")),
    (SanProtocol.ISCSI, msg("iSCSI")),
    (NetworkRole.STORAGE, msg_in("role of a network", "Storage"), msg_in("role of a network", "storage")),
    (NetworkRole.REPLICATION, msg_in("role of a network", "Replication"), msg_in("role of a network", "replication")),
    (NetworkLayout.CONVERGED, msg_in("network layout", "Converged")),
    (NetworkLayout.SEPARATE_STORAGE, msg_in("network layout", "Separate for storage")),
    (NetworkLayout.SEPARATE_ALL, msg_in("network layout", "All separate")),
    (Teaming.SET, "SET", "Switch Embedded Teaming (SET)"),
    (Teaming.LBFO, "LBFO", "NIC Teaming (LBFO)"),
    (Teaming.VENDOR, msg_in("teaming", "Vendor teaming"), msg("the adapter vendor's teaming software")),
    (Rdma.NONE, msg_in("RDMA", "None")),
    (Rdma.ROCE, "RoCE"),
    (Rdma.IWARP, "iWARP"),
    *((use, f"{service}, {port.value}") for use, (service, port) in PORTS.items()),
    (LinkProtocol.FC, "Fibre Channel"),
    (LinkProtocol.FCIP, "FCIP"),
    (LinkProtocol.ISCSI, "iSCSI"),
    (LinkProtocol.IP, "TCP/IP"),
    (LinkProtocol.SRDF_GIGE, "SRDF GigE"),
    (WitnessKind.FILE_SHARE, msg("File share"), msg_in("kind of witness", "file share")),
    (WitnessKind.DISK, msg_in("kind of a witness", "Disk"), msg_in("kind of witness", "disk")),
    (WitnessKind.CLOUD, msg_in("kind of a witness", "Cloud"), msg_in("kind of witness", "cloud")),
    *((product.enabler, product.label) for product in PRODUCTS if product.enabler is not EnablerProduct.NONE),
    (EnablerProduct.NONE, msg_in("product", "None"), msg("no Cluster Enabler")),
    (FailoverPolicy.AUTO, msg("Automatic failover"), msg("automatic storage failover")),
    (FailoverPolicy.RESTRICT, msg("Manual failover"), msg("manual storage failover")),
    (QuorumMode.NODE_MAJORITY, "Node Majority"),
    (QuorumMode.NODE_AND_FILE_SHARE, "Node and File Share Majority"),
    (QuorumMode.NODE_AND_DISK, "Node and Disk Majority"),
    (QuorumMode.NODE_AND_CLOUD, msg("Node Majority with cloud witness")),
    (QuorumMode.DISK_ONLY, "No Majority: Disk Only"),
    (Validation.PLANNED, msg_in("cluster validation", "Not run")),
    (Validation.PASSED, msg_in("cluster validation", "Passed")),
    (Validation.PASSED_WITHOUT_STORAGE, msg_in("cluster validation", "Passed without storage tests")),
    (Validation.FAILED, msg_in("cluster validation", "Failed")),
    (Validation.OMITTED, msg_in("cluster validation", "Skipped")),
    (Isolation.ALWAYS, msg_in("isolated node", "Always")),
    (Isolation.KNOWN_REASON, msg_in("isolated node", "With a known reason")),
    (MigrationTransport.TCP, "TCP/IP"),
    (MigrationTransport.COMPRESSION, msg_in("migration transport", "Compression")),
    (MigrationTransport.SMB, "SMB"),
    *((product, ReplicaSettings(product=product).title) for product in ReplicaProduct),
    (ReplicaAuthentication.KERBEROS, "Kerberos (HTTP)"),
    (ReplicaAuthentication.CERTIFICATE, msg("Certificates (HTTPS)")),
    *(BOX_NAMES | {BoxIcon.PLAIN: msg("No icon")}).items(),
    (ArrowHeads.END, msg_in("arrowheads", "At the end")),
    (ArrowHeads.BOTH, msg_in("arrowheads", "At both ends")),
    (ArrowHeads.NONE, msg_in("arrowheads", "None")),
    (View.OVERVIEW, msg("Overview")),
    (View.NETWORK, msg("Network")),
    (View.STORAGE, msg("Storage")),
    (CardColour.PLAIN, msg("No colour")),
    (CardColour.GREY, msg_in("colour", "Grey")),
    (CardColour.BLUE, msg_in("colour", "Blue")),
    (CardColour.TEAL, msg_in("colour", "Teal")),
    (CardColour.ORANGE, msg_in("colour", "Orange")),
    (CardColour.PURPLE, msg_in("colour", "Purple")),
    (PrecopyLaw.SATURATING, msg("Saturating"), msg("saturating")),
    (PrecopyLaw.LINEAR, msg("Linear"), msg("linear")),
)


_OF_MEMBER = {(type(member), member): forms for member, *forms in _NAMES}
"""Keyed by type too, because members of different string enumerations compare equal by value."""


def name_of_choice(member: Enum) -> Message | str:
    """Return the name as a title, for a list of choices or a label."""
    return _OF_MEMBER[type(member), member][0]


def phrase_of_choice(member: Enum) -> Message:
    """Return the name as it reads inside a sentence."""
    phrase = _OF_MEMBER[type(member), member][-1]
    return phrase if isinstance(phrase, Message) else as_message(phrase)


def short_name_of_choice(member: Enum) -> Message | str:
    """Return the display name without "Windows Server" or "Memory", for fields whose label already says so."""
    if isinstance(member, MemoryKind) and member is MemoryKind.DYNAMIC:
        return msg_in("memory of a VM", "Dynamic")
    name = name_of_choice(member)
    return name.removeprefix("Windows Server ") if isinstance(member, Era) and isinstance(name, str) else name


def movement_kind_name(kind: MovementKind) -> Message:
    return {
        MovementKind.LIVE: msg("Live migration"),
        MovementKind.QUICK: msg("Quick migration"),
        MovementKind.MOVE: msg("Planned move"),
        MovementKind.DRAIN: msg("Drain roles"),
        MovementKind.FAILBACK: msg("Failback"),
        MovementKind.MOVE_VOLUME: msg("Move volume"),
        MovementKind.PLANNED_FAILOVER: msg("Planned failover"),
    }[kind]
