"""Help texts for the fields of design elements, with their sources."""

from designer.base.texts import msg
from designer.model.labels.field_help import Meaning
from designer.model.labels.network_help import NETWORK_MEANINGS
from designer.model.reference.limits import Standing

JUDGEMENT = Standing.JUDGEMENT
PUBLISHED = Standing.PUBLISHED
TO_VERIFY = Standing.TO_VERIFY

ELEMENT_MEANINGS: dict[str, Meaning] = {
    "name": Meaning(
        msg("The element's name in the diagram, findings and documents. Names must be unique within a design.")
    ),
    **NETWORK_MEANINGS,
    **dict.fromkeys(
        ("owned", "Site.fabrics_owned"),
        Meaning(msg("Listed as existing in this variant: it has no price, and its size stays as it is.")),
    ),
    "Site.place": Meaning(msg("The town or building, shown beside the site name in the diagram.")),
    "Site.fabrics": Meaning(
        msg("Independent SAN fabrics at the site. With two, storage stays accessible if one fails."),
        standing=JUDGEMENT,
    ),
    "Node.site": Meaning(msg("The server's site. A site failure takes down the server's power, network and SAN.")),
    "Node.os": Meaning(
        msg(
            "The Windows version determines limits, Dynamic Memory, quorum, concurrent live migrations and which "
            "rules apply."
        ),
        standing=JUDGEMENT,
    ),
    "Node.edition": Meaning(
        msg(
            "The Windows Server edition determines whether the server can be clustered and how many VMs its licence "
            "covers."
        ),
        standing=JUDGEMENT,
    ),
    "Node.memory_mib": Meaning(
        msg(
            "Installed memory. What remains after the host reserve is available to VMs, including those that fail "
            "over from other servers."
        ),
        standing=JUDGEMENT,
    ),
    "Node.reserve_mib": Meaning(
        msg("Memory reserved for the parent partition. Empty: 384 MiB plus 30 MiB per installed GiB."),
        standing=JUDGEMENT,
    ),
    "Node.sockets": Meaning(msg("Physical CPUs in the server. Licence counts depend on them."), standing=JUDGEMENT),
    "Node.cores_per_socket": Meaning(msg("Cores per CPU, as specified by the vendor."), standing=JUDGEMENT),
    "Node.threads_per_core": Meaning(
        msg("Hardware threads per core: 2 with Hyper-Threading, otherwise 1."), standing=JUDGEMENT
    ),
    "Node.cpu_vendor": Meaning(
        msg("The CPU vendor. Live migration between different vendors is not possible."),
        ("S16",),
        JUDGEMENT,
    ),
    "Node.cpu_year": Meaning(
        msg(
            "The launch year of the CPU generation. A VM started on an older generation can live-migrate to a newer "
            "one. Empty: derived from the CPU family where that is recognised."
        ),
        ("S73",),
    ),
    "Node.cpu_family": Meaning(
        msg("The CPU generation. Live migration between generations needs processor compatibility mode."),
        ("S16",),
        JUDGEMENT,
    ),
    "Node.processor_compatibility": Meaning(
        msg(
            "VMs see only the features common to all CPUs. They can then migrate between generations, at some cost in "
            "performance."
        ),
        ("S16",),
        PUBLISHED,
    ),
    "Node.condition": Meaning(
        msg(
            "The state that Get-ClusterNode reports. All results start from it: a paused server takes no VMs, and one "
            "that is down does not vote either."
        ),
        ("S42",),
    ),
    "Witness.is_failed": Meaning(msg("The witness is offline or has failed. All results start without its vote.")),
    "LunPair.free_gib": Meaning(msg("The free space that Windows reports for this volume. Empty: not measured.")),
    "Node.votes": Meaning(
        msg(
            "The server's quorum vote (NodeWeight): 1 or 0. An automatic vote is 0 only where equal votes at both "
            "sites make site failover automatic. On 2008 R2, removing the vote requires hotfix KB2494036."
        ),
        ("S45",),
        PUBLISHED,
    ),
    "Node.cluster_enabler_installed": Meaning(
        msg("The Cluster Enabler must be installed on every server that can own a group with replicated disks."),
        standing=JUDGEMENT,
    ),
    "Nic.address": Meaning(msg("The server's IP address on this network. Empty: the address plan proposes one.")),
    "Node.virtual_switch": Meaning(
        msg(
            "The virtual switch that VMs connect to. A VM stays connected after a move only if the target server uses "
            "the same name."
        ),
        ("S12",),
        JUDGEMENT,
    ),
    "Node.pool_reserve_mib": Meaning(
        msg("Memory for Storage Spaces Direct, added to the host reserve unless that is entered."), standing=JUDGEMENT
    ),
    "Node.hbas": Meaning(
        msg("The server's Fibre Channel HBAs. With two, storage stays accessible if one fails."),
        standing=JUDGEMENT,
    ),
    "Node.hba_rate_mbit": Meaning(msg("The speed of one HBA."), standing=JUDGEMENT),
    "Nic.rate_mbit": Meaning(
        msg("The speed of the adapter or NIC team on this network. Live migration is limited by the slower end."),
        standing=JUDGEMENT,
    ),
    "Array.site": Meaning(msg("The array's site. SAN paths connect it to the servers at that site.")),
    "Array.family": Meaning(
        msg(
            "The product family determines the replication technology: MirrorView for CLARiiON and VNX, SRDF for "
            "Symmetrix."
        ),
        ("S37", "S38"),
        JUDGEMENT,
    ),
    "Array.model": Meaning(
        msg("The vendor's model name. For known models, the limits on LUNs, hosts and mirrors are checked."),
        standing=JUDGEMENT,
    ),
    "Array.usable_gib": Meaning(
        msg("Capacity available for LUNs after RAID and spares. Empty: as much as its volumes need.")
    ),
    "Array.drive_kind": Meaning(
        msg(
            "The drives that the bill asks for. Unless you choose, a new array has flash, and the bill says nothing "
            "of an owned array's drives. The choice changes no estimate."
        )
    ),
    "Array.storage_processors": Meaning(
        msg("The array's controllers. A single controller is a single point of failure."), standing=TO_VERIFY
    ),
    "Array.licences": Meaning(
        msg("The array's licensed replication features. An unlicensed mode is reported as a finding."),
        ("S37", "S38"),
    ),
    "Array.write_intent_log": Meaning(
        msg(
            "Tracks blocks with writes in progress. MirrorView/S needs it on both arrays to avoid a full resync after "
            "an interruption."
        ),
        ("S33",),
        PUBLISHED,
    ),
    "LunPair.consistency_group": Meaning(
        msg("Pairs in a consistency group change state together, so the copies of a multi-disk VM stay consistent."),
        ("S33",),
    ),
    "LunCopy.array": Meaning(msg("The array that holds this copy.")),
    "LunCopy.size_gib": Meaning(msg("The size of this copy. Both copies must be the same size."), ("S33",), JUDGEMENT),
    "LunCopy.device": Meaning(msg("The device name on the array, listed in the low-level design.")),
    "LunPair.mode": Meaning(
        msg(
            "Synchronous: a write is acknowledged once both arrays have it, so no data is lost, but distance adds "
            "latency to every write. Asynchronous: the copy lags behind."
        ),
        ("S32", "S57"),
        JUDGEMENT,
    ),
    "LunPair.state": Meaning(
        msg("The pair state at the start of a simulation. Only a synchronized pair can fail over without data loss."),
        ("S26",),
        JUDGEMENT,
    ),
    "LunPair.writable": Meaning(
        msg(
            "The array that hosts write to at the start of a simulation. Empty: the R1 copy. For an active-active "
            "pair, it is the preferred side, which stays online if the arrays lose contact."
        )
    ),
    "LunPair.stale_s": Meaning(
        msg(
            "How long the copies have been out of sync at the start of a simulation. A failover loses the data "
            "written in that time. At 0, a pair that is synchronizing needs a full copy."
        )
    ),
    "LunPair.cycle_s": Meaning(
        msg("How often an asynchronous pair transfers changes. At worst the copy lags by two cycles."),
        ("S32",),
        TO_VERIFY,
    ),
    "LunPair.domino": Meaning(
        msg(
            "If a write cannot be replicated, the source stops accepting writes: no data is lost, but every link "
            "failure is an outage."
        ),
        ("S59",),
        PUBLISHED,
    ),
    "LunPair.link_limbo_ms": Meaning(
        msg("How long a link may be down before the pair is suspended. Writes are held during this time."),
        ("S32",),
        TO_VERIFY,
    ),
    "LunPair.no_preference": Meaning(
        msg(
            "Neither array is preferred, as in a Pure pod set to auto. When the arrays lose contact, either can win "
            "the race to the mediator; the results show the worse ending."
        ),
        ("S80",),
    ),
    "LunPair.autolink_recovery": Meaning(
        msg(
            "Replication resumes automatically when the link is restored. The remote copy is unusable during the "
            "resync."
        ),
        ("S32", "S62"),
        TO_VERIFY,
    ),
    "LunPair.technology": Meaning(
        msg(
            "The product that replicates this LUN. Storage Replica and active-active arrays need no Cluster Enabler. "
            "To convert the whole variant, use Change storage product."
        ),
        ("S36", "S41", "S56"),
        JUDGEMENT,
    ),
    "LunPair.write_mib_s": Meaning(msg("Average write rate of this LUN. Empty: what its VMs write.")),
    "LunPair.peak_write_mib_s": Meaning(
        msg("The write throughput in the busiest minutes of the day. A synchronous link is sized for it.")
    ),
    "LunPair.disk_type": Meaning(
        msg("The cluster and the Cluster Enabler support only basic disks."), ("S42",), PUBLISHED
    ),
    "LunPair.csv": Meaning(
        msg(
            "VMs on several servers share the volume. A server that loses its storage paths redirects I/O through "
            "another server, whereas a non-CSV disk fails over. Cluster Enabler support is partial and depends on the "
            "version."
        ),
        ("S68",),
        TO_VERIFY,
    ),
    "VirtualMachine.node": Meaning(msg("The server that hosts the VM at the start of a simulation.")),
    "VirtualMachine.guest_os": Meaning(
        msg("The guest operating system. On 2008 R2 SP1, not all guests support Dynamic Memory."),
        ("S51",),
        JUDGEMENT,
    ),
    "VirtualMachine.generation": Meaning(
        msg("Generation 1 boots by BIOS, and generation 2 by UEFI. Automatic: 2 if the guest supports it.")
    ),
    "VirtualMachine.networks": Meaning(
        msg(
            "The network and VLAN of each adapter, such as Servers=10, DMZ=50; 0 is untagged. A VLAN need only be "
            "entered at one VM. Empty: the design's VM network."
        )
    ),
    "VirtualMachine.disconnected_adapters": Meaning(
        msg("The adapters that stay disconnected, numbered as in the list of networks, such as 1, 3.")
    ),
    "VirtualMachine.shared_disks": Meaning(
        msg(
            "The disks that it shares with other VMs. One of these VMs includes the disk in its disk size and gives "
            "the GiB, as in Data=500. The others give only the name."
        )
    ),
    "VirtualMachine.has_raw_disk": Meaning(
        msg("Whether it uses a LUN directly today, as an RDM or pass-through disk.")
    ),
    "Node.assumed_sizes": Meaning(
        msg(
            "The sizes that the inventory did not give. Their fields hold placeholders, and the results that depend "
            "on them are unknown. Enter the size, or clear the tick to confirm it."
        )
    ),
    "Witness.is_location_unknown": Meaning(
        msg(
            "The inventory did not say where the share is, so the result of losing a site is unknown. Choose its "
            "site, or clear the tick if it is outside both sites."
        )
    ),
    "VirtualMachine.assumed_sizes": Meaning(
        msg(
            "The sizes that the inventory did not give. While any is ticked, the targets for capacity are not "
            "assessed. Enter the size, or clear the tick to confirm it."
        )
    ),
    "VirtualMachine.address": Meaning(
        msg("The VM's client-facing IP addresses, separated by commas. They are listed in the address plan.")
    ),
    "VmMemory.kind": Meaning(
        msg(
            "Static memory is reserved in full. Dynamic Memory follows guest demand, so more VMs fit on a surviving "
            "server."
        ),
        ("S51",),
        JUDGEMENT,
    ),
    "VmMemory.startup_mib": Meaning(
        msg("The memory that the VM needs to start. It cannot fail over to a server with less free memory."),
        ("S51",),
        JUDGEMENT,
    ),
    "VmMemory.minimum_mib": Meaning(
        msg("The least memory that a running VM can be reduced to. Available from Windows Server 2012 on."), ("S53",)
    ),
    "VmMemory.maximum_mib": Meaning(msg("The most memory that the VM can be assigned."), ("S51",)),
    "VmMemory.demand_mib": Meaning(msg("The guest's typical memory demand. Empty: the startup memory.")),
    "VmMemory.buffer_percent": Meaning(
        msg(
            "Extra memory assigned above the demand. Hyper-V 2008 R2 SP1 accepts 5 to 95 %, later versions up to 2000 "
            "%."
        ),
        ("S53",),
        PUBLISHED,
    ),
    "VmMemory.weight": Meaning(
        msg("The VM's priority when memory is scarce. Hyper-V accepts 0 to 10,000."), ("S53",), PUBLISHED
    ),
    "VirtualMachine.vcpus": Meaning(
        msg("The VM's virtual processors. The maximum depends on the Windows version."), ("S55",), JUDGEMENT
    ),
    "VirtualMachine.luns": Meaning(msg("The LUNs that store the VM's disks. They move with the VM.")),
    "VirtualMachine.dirty_mib_s": Meaning(
        msg(
            "The rate at which the VM dirties memory. A higher rate needs more pre-copy rounds. Measure it on the "
            "real VM."
        ),
        standing=JUDGEMENT,
    ),
    "VirtualMachine.write_mib_s": Meaning(
        msg("Average write rate of this VM. Empty: the daily change rate, the measurement, or else an assumption.")
    ),
    "VirtualMachine.peak_write_mib_s": Meaning(
        msg("What this VM writes in the cluster's busiest minutes. Empty: estimated from the average.")
    ),
    "VirtualMachine.measured_write_mib_s": Meaning(
        msg("The average write rate in the inventory. An entered rate takes precedence.")
    ),
    "VirtualMachine.measured_peak_mib_s": Meaning(
        msg("The highest write rate in the inventory. Synchronous links carry at least the highest of any VM.")
    ),
    "VirtualMachine.measured_millicores": Meaning(
        msg(
            "The physical cores that it keeps busy. The servers left after a failure need at least the sum, plus "
            "growth."
        )
    ),
    "VirtualMachine.used_disk_gib": Meaning(msg("The part of its disks that holds data. Arrays can be sized by it.")),
    "VirtualMachine.hot_set_mib": Meaning(
        msg(
            "The frequently rewritten part of memory, which is copied again in every round. Empty: half of the memory."
        ),
        standing=JUDGEMENT,
    ),
    "VirtualMachine.migration_networks": Meaning(
        msg(
            "The networks to use for this VM's live migration, in order of preference. Empty: all networks with that "
            "role."
        ),
        ("S14",),
    ),
    "VirtualMachine.tier": Meaning(
        msg("Gives the VM its recovery targets and its place in the start order. Tiers are defined in Requirements.")
    ),
    "VirtualMachine.priority": Meaning(
        msg(
            "The start order after a failure, available from Windows Server 2012 on. A VM without auto start must be "
            "started manually, even after its server fails."
        ),
        ("S7", "S60", "S67"),
        PUBLISHED,
    ),
    "VirtualMachine.service": Meaning(
        msg(
            "The service that the VM provides together with others, for example “mail”. Two VMs of the same service "
            "should not share a server."
        )
    ),
    "VirtualMachine.service_kind": Meaning(
        msg("If the VM stays off or misses its targets, a running VM of the same service and kind takes over."),
        standing=JUDGEMENT,
    ),
    "VirtualMachine.service_role": Meaning(
        msg("Whether the cluster depends on this VM to start, as a domain controller or DNS server."),
        standing=JUDGEMENT,
    ),
    "VirtualMachine.home_site": Meaning(
        msg("The site of a stretched cluster at which sizing places the VM. Empty: either.")
    ),
    "VirtualMachine.time_sensitive": Meaning(
        msg("Even a short pause is an outage, as for a member of a guest cluster."), ("S18",), JUDGEMENT
    ),
    "VirtualMachine.replicated": Meaning(
        msg("The VM has a replica at the standby site. Without one, it must be restored from a backup."), ("S273",)
    ),
    "VirtualMachine.replica_interval_s": Meaning(
        msg("How often this VM's changes are sent. The longest interval of all VMs sets the design's RPO."), ("S270",)
    ),
    "VirtualMachine.replica_history_h": Meaning(
        msg("How long this VM's earlier recovery points are kept. They take space at the standby site."),
        ("S270",),
    ),
    "VirtualMachine.kind": Meaning(
        msg("What the group makes highly available. Only a VM can be live-migrated; other roles are moved offline.")
    ),
    "VirtualMachine.network_name": Meaning(
        msg("The computer name by which clients reach the role on any server. NetBIOS uses its first 15 characters.")
    ),
    "VirtualMachine.service_name": Meaning(
        msg("The name of the Windows service, or of the SQL Server instance. Empty: the default instance.")
    ),
    "VirtualMachine.start_ms": Meaning(
        msg(
            "The time that the service takes to start, including database recovery. Empty: an assumed 2 s for a file "
            "server, 30 s for SQL Server and 5 s for a generic service."
        ),
        standing=JUDGEMENT,
    ),
    "ResourceGroup.policy": Meaning(
        msg("Whether Cluster Enabler may fail this group over to the other site. Empty: the policy of the cluster."),
        standing=JUDGEMENT,
    ),
    "ResourceGroup.preferred_owners": Meaning(
        msg("The servers that the group tries, in order. Local servers should come first."), ("S8",)
    ),
    "ResourceGroup.possible_owners": Meaning(msg("The only servers on which the group can come online."), ("S8",)),
    "ResourceGroup.cluster_enabler_resource": Meaning(
        msg("The resource that swaps the R1/R2 roles. Without it, the disks are read-only at the other site."),
        ("S34",),
        JUDGEMENT,
    ),
    "ResourceGroup.disk_depends_on_enabler": Meaning(
        msg("The disk waits for the R1/R2 swap. Without this dependency it may come online too early and fail."),
        ("S34",),
        JUDGEMENT,
    ),
    "ResourceGroup.failover_threshold": Meaning(
        msg("The maximum number of failovers within the failover period. Empty: the number of servers minus one."),
        ("S6",),
        PUBLISHED,
    ),
    "ResourceGroup.failover_period_h": Meaning(
        msg("The period over which failovers are counted. After it, the group can fail over again."), ("S6",), PUBLISHED
    ),
    "ResourceGroup.auto_failback": Meaning(
        msg(
            "The group automatically returns to its first preferred owner, at a time that nobody has planned. A VM "
            "is live-migrated from Windows Server 2012 on; before, it is saved and restored, which is a second outage."
        ),
        ("S6", "S8", "S523"),
        PUBLISHED,
    ),
    "ResourceGroup.failback_start_h": Meaning(msg("The hour at which the failback window opens."), ("S6",)),
    "ResourceGroup.failback_end_h": Meaning(msg("The hour at which the failback window closes."), ("S6",)),
    "ResourceGroup.persistent_state": Meaning(
        msg("Whether the group comes online when the cluster starts."), ("S6",), PUBLISHED
    ),
    "ResourceSettings.possible_owners": Meaning(
        msg(
            "The servers that can host the resource. Empty: all servers. The group runs only on servers that can host "
            "all its resources."
        ),
        ("S60",),
        PUBLISHED,
    ),
    "ResourceSettings.restart_action": Meaning(
        msg("The response to a resource failure: do not restart, restart, or restart and then fail over the group."),
        ("S5",),
        PUBLISHED,
    ),
    "ResourceSettings.restart_threshold": Meaning(
        msg(
            "The maximum restarts on the same server within the period; the next failure fails over the group. In "
            "2008 R2, the consoles set 1 and scripts set 3."
        ),
        ("S5",),
        PUBLISHED,
    ),
    "ResourceSettings.restart_period_ms": Meaning(
        msg("The period over which restarts are counted."), ("S5",), PUBLISHED
    ),
    "ResourceSettings.restart_delay_ms": Meaning(msg("The delay before a restart."), ("S5",), PUBLISHED),
    "ResourceSettings.retry_period_ms": Meaning(
        msg("How long the cluster waits to try again after all restart attempts have failed. Empty: never."),
        ("S5",),
        PUBLISHED,
    ),
    "ResourceSettings.pending_timeout_ms": Meaning(
        msg("How long the resource may take to come online or go offline. It must exceed the slowest R1/R2 swap."),
        ("S5",),
        PUBLISHED,
    ),
    "ResourceSettings.deadlock_timeout_ms": Meaning(
        msg("How long a resource may be unresponsive before its host process is terminated."), ("S5",), PUBLISHED
    ),
    "ResourceSettings.looks_alive_ms": Meaning(
        msg("The interval of the basic resource health check."), ("S5",), PUBLISHED
    ),
    "ResourceSettings.is_alive_ms": Meaning(
        msg("The interval of the thorough resource health check."), ("S5",), PUBLISHED
    ),
    "Network.roles": Meaning(
        msg("The traffic that the network carries. Keep heartbeat and Live Migration traffic off client networks."),
        ("S15",),
    ),
    "Network.subnet": Meaning(msg("The address range, such as 10.0.20.0/24. Empty: the address plan proposes one.")),
    "Network.secondary_subnet": Meaning(
        msg("The address range at the secondary site, if the network is not stretched. Empty: one is proposed.")
    ),
    "Network.gateway": Meaning(
        msg("Whether the network has a default gateway. Live migrations prefer networks without one."), ("S14",)
    ),
    "Network.gateway_address": Meaning(
        msg(
            "The router's address, if the network is routed or has a gateway. With a subnet at each site, enter both, "
            "the primary site's first. If empty, the first free address is proposed."
        )
    ),
    "Network.stretched": Meaning(
        msg(
            "One subnet spans both sites. Otherwise a VM's addresses and DNS records change when it moves between "
            "sites, and clients must pick up the change."
        ),
        ("S44", "S50"),
        JUDGEMENT,
    ),
    "ReplicationLink.protocol": Meaning(
        msg("The transport protocol determines the number of round trips per mirrored write."), ("S57",), JUDGEMENT
    ),
    "ReplicationLink.rate_mbit": Meaning(
        msg("The total nominal bandwidth of all paths. On the routes between the sites it is only a limit."),
        standing=JUDGEMENT,
    ),
    "NetworkLink.rate_mbit": Meaning(
        msg("The link's nominal bandwidth, shared by concurrent live migrations."), standing=JUDGEMENT
    ),
    "SanLink.rate_mbit": Meaning(
        msg("The bandwidth of one path between the server and the array."), standing=JUDGEMENT
    ),
    "ReplicationLink.rtt_us": Meaning(
        msg(
            "The round-trip time, which is added to every synchronous write. MirrorView/S allows 10 ms, Storage "
            "Replica 5 ms."
        ),
        ("S37", "S56"),
        JUDGEMENT,
    ),
    "NetworkLink.rtt_us": Meaning(
        msg("The round-trip time between the sites. It affects heartbeats and the throughput of a single TCP stream."),
        ("S47",),
        JUDGEMENT,
    ),
    "WitnessPath.rtt_us": Meaning(
        msg("The round-trip time from the site to the witness; at most 200 ms is recommended."), ("S48",), JUDGEMENT
    ),
    "distance_km": Meaning(
        msg(
            "The length of this cable; while automatic, the distance between the sites on Requirements. "
            "It sets the least latency and the failure rate, and SRDF/S limits it."
        ),
        ("S57",),
    ),
    "ReplicationLink.paths": Meaning(
        msg("The number of independent paths. With only one, the link is a single point of failure."),
        ("S62",),
        PUBLISHED,
    ),
    "SanLink.paths": Meaning(
        msg(
            "The number of paths through HBAs and fabrics. With only one, any failure along it disconnects the "
            "server's disks."
        ),
        standing=JUDGEMENT,
    ),
    "route": Meaning(
        msg("A name for the physical cable route, such as the duct. Links with the same route fail together.")
    ),
    "ReplicationLink.carried_by": Meaning(
        msg(
            "The IP link that carries replication. The two share its bandwidth and fail together. Empty: replication "
            "has a dedicated link."
        )
    ),
    "ReplicationLink.shares_host_fabric": Meaning(
        msg("The replication ports use the same fabrics as the hosts, so a fabric failure affects both."),
        standing=JUDGEMENT,
    ),
    "ReplicationLink.round_trips": Meaning(
        msg("The number of round trips per mirrored write. Empty: the protocol's minimum."),
        ("S57",),
    ),
    "ReplicationLink.safety_percent": Meaning(msg("A margin above the peak for unmeasured load."), standing=JUDGEMENT),
    "ReplicationLink.utilisation_percent": Meaning(
        msg("The maximum link utilisation at the peak. Near 100 %, writes queue."), standing=JUDGEMENT
    ),
    "ReplicationLink.compression": Meaning(
        msg("The compression ratio of the gateways; 1 means no compression."), standing=JUDGEMENT
    ),
    "NetworkLink.networks": Meaning(msg("The cluster networks that this link carries. They all fail with it.")),
    "NetworkLink.firewalled": Meaning(
        msg("There is a firewall between the sites, so its allowed ports are checked."), ("S49",), JUDGEMENT
    ),
    "NetworkLink.open_ports": Meaning(
        msg("The ports that the firewall allows. Without UDP 3343, the sites cannot exchange heartbeats."), ("S49",)
    ),
    "SanLink.carried_by": Meaning(
        msg("The replication link whose fibres carry these paths to the other site's array. They fail with it.")
    ),
    "Node.drives": Meaning(
        msg("The server's capacity drives for the pool, equal on all servers, or a single host's own drives."),
        standing=JUDGEMENT,
    ),
    "Node.drive_gib": Meaning(msg("The capacity of one drive. A 3.84 TB drive has 3,576 GiB."), standing=JUDGEMENT),
    "StoragePool.platform": Meaning(
        msg("Windows Server (campus cluster) or Azure Local (rack-aware cluster). Their limits differ."), ("S87", "S88")
    ),
    "StoragePool.copies": Meaning(
        msg(
            "The number of copies of each block; each rack holds half. Two copies survive the loss of a rack. Four "
            "also survive a rack and then one more drive or server. On 1+1, each server holds two of the four."
        ),
        ("S87", "S88", "S110"),
    ),
    "StoragePool.repair_mib_s": Meaning(msg("How fast missing copies are rebuilt after a loss."), standing=JUDGEMENT),
    "Mediator.site": Meaning(
        msg(
            "Where the mediator runs. None: a cloud service. At a cluster site, it fails with that site and cannot "
            "arbitrate its loss."
        )
    ),
    "Array.address": Meaning(msg("The address by which the array is managed. Empty: one is proposed.")),
    "Witness.address": Meaning(msg("The address of the file server with the share. Empty: one is proposed.")),
    "Mediator.address": Meaning(msg("The address at which the arrays reach the mediator. Empty: one is proposed.")),
    "Mediator.hosted_by": Meaning(
        msg("The VM that runs the mediator, if it is part of this design. It must not depend on the arrays it serves.")
    ),
    "VirtualMachine.disk_gib": Meaning(
        msg("The total size of the virtual disks, which counts towards the used space of the volume. Empty: unknown.")
    ),
    "Witness.mirrored": Meaning(
        msg("Both arrays present the witness disk, so it stays online at the side that wins the arrays' arbitration.")
    ),
    "Note.text": Meaning(msg("The text of the note. Notes do not affect results and can be omitted from documents.")),
    "ExternalBox.icon": Meaning(
        msg("The symbol beside the name. A box that you have not named takes the icon's name.")
    ),
    **dict.fromkeys(
        ("ExternalBox.colour", "Note.colour"),
        Meaning(msg("Marks existing, new or later equipment, for example. Say so in the text too, for a grey print.")),
    ),
    "ExternalBox.is_frame": Meaning(
        msg("A dashed outline behind other things, such as a DMZ. It can span sites, and has no price.")
    ),
    "Arrow.heads": Meaning(msg("Without heads, the arrow is a plain line.")),
    "Arrow.is_dashed": Meaning(msg("Marks a planned or occasional connection, for example.")),
    "ExternalBox.detail": Meaning(msg("A short text under the name, such as a model or a capacity.")),
    "ExternalBox.site": Meaning(msg("The box moves with this site. A variant without the site does not show the box.")),
    "Price.once": Meaning(msg("Paid once, in the project's currency. A box with a price is in the bill of materials.")),
    "Price.yearly": Meaning(msg("Paid every year, for example for support or a subscription.")),
    "Arrow.name": Meaning(msg("The text on the arrow. It may be empty.")),
    "Arrow.a": Meaning(msg("Where the arrow starts. Choose its other end to reverse it.")),
    "Arrow.b": Meaning(msg("What the arrow points to. Choose its other end to reverse it.")),
    "Witness.kind": Meaning(
        msg(
            "A file share or cloud witness can be at a third location. A disk witness needs storage that both sites "
            "can write to."
        ),
        ("S42",),
        JUDGEMENT,
    ),
    "Witness.site": Meaning(
        msg(
            "The site of the file share. At a third site, it breaks the tie when a cluster site fails; at a cluster "
            "site, it fails with that site."
        ),
        ("S44",),
    ),
    "Witness.array": Meaning(msg("The array that holds the witness disk.")),
    "Witness.hosted_by": Meaning(
        msg(
            "The server or VM that hosts the share, if it is part of this design. A cluster must not host its own "
            "witness."
        ),
        ("S42",),
    ),
    "Witness.size_mib": Meaning(msg("Size of the witness disk; at least 512 MB."), ("S42",), PUBLISHED),
    "Witness.disk_csv": Meaning(msg("A witness disk must not be a Cluster Shared Volume."), ("S42",), PUBLISHED),
}
"""By ``Class.field``, or by ``field`` alone if the text applies to every class."""
