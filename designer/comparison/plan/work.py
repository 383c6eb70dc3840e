"""The kinds of work in a plan, and the kind that a change of each field of the model stands for.

Every field is listed, and a test fails for one that is not. A field under ``FACT`` is something that the client states
or that the program notes, so nobody has to work on the cluster when it changes. A field that holds further fields, such
as a VM's ``memory``, stands for all of them, unless its class is listed too.
"""

from enum import IntEnum, auto

from designer.base.frozen import Frozen
from designer.model.array import Array, ConsistencyGroup, LunPair
from designer.model.design import Design
from designer.model.link import Network, NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.policy import ClusterSettings, GenericArrays, MigrationSettings, QuorumSettings
from designer.model.pool import StoragePool
from designer.model.replica import ReplicaSettings
from designer.model.requirements import Requirements
from designer.model.site import Site
from designer.model.switch import Switch
from designer.model.witness import Witness
from designer.model.workload import ResourceGroup, VirtualMachine


class Work(IntEnum):
    """A kind of work. The order is that of the risk that it removes, the greatest first.

    ``FULL_VOLUME`` and ``REDUCTION`` are only ranks, which work of another kind takes.
    """

    # What is broken right now.
    REPAIR_SERVER = auto()
    REPAIR_WITNESS = auto()
    RESUME_REPLICATION = auto()
    FULL_VOLUME = auto()
    # What other work needs first.
    ORDER = auto()
    NEW_SITE = auto()
    ARCHITECTURE = auto()
    # The whole cluster can stop.
    WITNESS = auto()
    MEDIATOR = auto()
    GIVE_VOTES = auto()
    QUORUM = auto()
    # Data can be lost. Copies need their network and their storage first.
    NEW_NETWORK_PART = auto()
    NETWORK = auto()
    NEW_STORAGE = auto()
    STORAGE = auto()
    MIRROR = auto()
    SYNCHRONOUS = auto()
    REPLICATION = auto()
    RESIZE = auto()
    NEW_VOLUME = auto()
    MOVE_VOLUME = auto()
    # A VM cannot fail over, or only to some of the servers.
    MORE_OWNERS = auto()
    NEW_ROLE = auto()
    # VMs that belong at the other site, such as the second domain controller, fail together with their partners.
    SPREAD_VMS = auto()
    # VMs can stay off for lack of room. A new server can join only a cluster of its own Windows version.
    WINDOWS = auto()
    VM_VERSION = auto()
    REINSTALL = auto()
    NEW_SERVER = auto()
    SERVER = auto()
    REPLACE_SERVER = auto()
    SAN_PROTOCOL = auto()
    MOVE_VMS = auto()
    MOVE_SERVER = auto()
    TAKE_VOTES = auto()
    OWNERS = auto()
    ROLES = auto()
    # A single link can split the cluster, and recovery is slower than it could be.
    NEW_LINK = auto()
    TIMEOUTS = auto()
    COMPATIBILITY = auto()
    SETTING = auto()
    # These remove no risk, and leave less room or protection for any work after them.
    VM_HARDWARE = auto()
    NEW_VMS = auto()
    REDUCTION = auto()
    REMOVE_ADAPTERS = auto()
    ASYNCHRONOUS = auto()
    STOP_MIRROR = auto()
    REMOVE_ROLE = auto()
    REMOVE_VMS = auto()
    RETIRE_SERVER = auto()
    RETIRE = auto()
    REBUILD = auto()
    PROOF = auto()
    FACT = auto()


_FIELDS: dict[type[Frozen], dict[Work, str]] = {
    Site: {Work.SETTING: "name role", Work.NETWORK: "fabrics", Work.FACT: "place fabrics_owned"},
    Node: {
        Work.REPAIR_SERVER: "condition",
        Work.WINDOWS: "os",
        Work.MOVE_SERVER: "site",
        Work.GIVE_VOTES: "votes",
        Work.COMPATIBILITY: "processor_compatibility",
        Work.SERVER: "edition cpu_vendor cpu_family sockets cores_per_socket threads_per_core memory_mib hbas "
        "hba_rate_mbit drives drive_gib nics ports teaming virtual_switch cluster_enabler_installed",
        Work.SETTING: "name reserve_mib",
        Work.FACT: "made_for cpu_year pool_reserve_mib wwpns preset owned set_values assumed_sizes",
    },
    Array: {
        Work.STORAGE: "site family model usable_gib drive_kind storage_processors host_ports licences write_intent_log",
        Work.SETTING: "name address",
        Work.FACT: "wwpns preset owned planned_gib set_values",
    },
    StoragePool: {Work.STORAGE: "platform copies site", Work.SETTING: "name", Work.FACT: "repair_mib_s"},
    Mediator: {Work.MEDIATOR: "site hosted_by address", Work.FACT: "name"},
    LunPair: {
        Work.RESUME_REPLICATION: "state",
        Work.REPLICATION: "r1 r2 mode writable domino cycle_s link_limbo_ms autolink_recovery technology "
        "consistency_group no_preference",
        Work.SETTING: "name csv disk_type",
        Work.FACT: "stale_s free_gib is_size_unknown write_mib_s peak_write_mib_s set_values",
    },
    ConsistencyGroup: {Work.SETTING: "name"},
    VirtualMachine: {
        Work.MOVE_VMS: "node luns",
        Work.MIRROR: "replicated",
        Work.REPLICATION: "replica_interval_s replica_history_h",
        Work.VM_HARDWARE: "vcpus memory kind generation shared_disks has_raw_disk",
        Work.ROLES: "priority",
        Work.SETTING: "name disk_gib migration_networks address network_name service_name networks "
        "disconnected_adapters",
        Work.FACT: "dirty_mib_s hot_set_mib guest_os service service_kind service_role time_sensitive start_ms "
        "write_mib_s peak_write_mib_s measured_write_mib_s measured_peak_mib_s measured_millicores used_disk_gib "
        "home_site tier kept_local is_held assumed_sizes set_values sort_name",
    },
    ResourceGroup: {
        Work.OWNERS: "preferred_owners possible_owners",
        Work.ROLES: "name vm cluster_enabler_resource disk_depends_on_enabler failover_threshold failover_period_h "
        "auto_failback anti_affinity failback_start_h failback_end_h persistent_state vm_resource "
        "configuration_resource disk_resource enabler_resource further_resources policy",
        Work.FACT: "set_values",
    },
    Network: {
        Work.NETWORK: "roles subnet secondary_subnet gateway stretched vlan mtu rdma gateway_address",
        Work.SETTING: "name",
    },
    Switch: {Work.NETWORK: "site model ports mtu pfc peer", Work.SETTING: "name", Work.FACT: "owned automatic_ports"},
    ReplicationLink: {
        Work.NETWORK: "a b rate_mbit paths protocol shares_host_fabric route carried_by shares_routes compression",
        Work.FACT: "name rtt_us distance_km host_isl_mbit round_trips safety_percent utilisation_percent owned "
        "set_values",
    },
    NetworkLink: {
        Work.NETWORK: "a b networks rate_mbit route firewalled open_ports switches",
        Work.FACT: "name rtt_us distance_km owned set_values",
    },
    SanLink: {Work.STORAGE: "node array paths rate_mbit carried_by"},
    WitnessPath: {Work.WITNESS: "site", Work.FACT: "name rtt_us"},
    Witness: {
        Work.REPAIR_WITNESS: "is_failed",
        Work.WITNESS: "kind site array hosted_by size_mib disk_csv mirrored address",
        Work.FACT: "name is_location_unknown",
    },
    ClusterSettings: {
        Work.ARCHITECTURE: "replica",
        Work.QUORUM: "quorum",
        Work.MEDIATOR: "metro_witness",
        Work.STORAGE: "enabler generic_arrays",
        Work.TIMEOUTS: "heartbeat resiliency",
        Work.SETTING: "name migration auto_start access_point name_services_outside",
        Work.FACT: "timings targets validation is_replication_mode_unknown costs change_percent host_peak_mib_s "
        "requirements spreads_vms is_spread_unstated are_links_unknown automatic_csvs same_servers entered_settings",
    },
    QuorumSettings: {
        Work.WITNESS: "mode",
        Work.QUORUM: "dynamic preferred_site core_group_site",
        Work.FACT: "automatic_failover_wanted is_witness_unknown",
    },
    MigrationSettings: {
        Work.SETTING: "parallel transport",
        Work.FACT: "efficiency_percent rounds law downtime_target_ms tcp_tolerance_ms tcp_window_kib "
        "compression_saving_percent smb_saving_percent",
    },
    GenericArrays: {Work.STORAGE: "product_name", Work.FACT: "max_rtt_us without_mediator is_unknown"},
    ReplicaSettings: {
        Work.REPLICATION: "product product_name by_arrays interval_s history_h changes_addresses authentication "
        "has_recovery_rights",
        Work.SETTING: "standby_name",
        Work.FACT: "product_failover_ms change_percent failover_ms readdress_ms move_subnet_ms set_values",
    },
    Requirements: {
        Work.SETTING: "backup",
        Work.FACT: "workload_growth_percent vcpus_per_core distance_km one_location evacuation_s vm_traffic_mbit "
        "max_link_mbit accepted_storage size_arrays_by data_reduction domain dns_servers networks confirmed tiers "
        "unused_equipment planned_equipment",
    },
    Design: {
        Work.NETWORK: "network_layout",
        Work.SAN_PROTOCOL: "san",
        Work.FACT: "label typed_label description notes boxes arrows waivers layout platform has_chosen_fibre_channel "
        "is_proposal orders_by_need had_local_paths listed_sizes is_today existing_parts",
    },
}

WORK_BY_FIELD = {
    model: {name: work for work, names in fields.items() for name in names.split()} for model, fields in _FIELDS.items()
}
"""The kind of work by class and field. A design's elements and its ``cluster`` are listed under their own classes."""
