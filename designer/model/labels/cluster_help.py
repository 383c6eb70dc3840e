"""Help texts for the cluster-wide settings, with their sources."""

from designer.base.texts import msg
from designer.base.units import memory_text
from designer.model.labels.field_help import Meaning
from designer.model.reference.limits import Standing
from designer.model.requirements import SMALL_CLIENT_MIB, SMALL_CLIENT_VMS

JUDGEMENT = Standing.JUDGEMENT
PUBLISHED = Standing.PUBLISHED
TO_VERIFY = Standing.TO_VERIFY

CLUSTER_MEANINGS: dict[str, Meaning] = {
    "ClusterSettings.name": Meaning(msg("The name of the cluster in the domain."), standing=JUDGEMENT),
    "ClusterSettings.auto_start": Meaning(
        msg("The Cluster service starts automatically when a server boots. Otherwise an administrator starts it."),
        standing=JUDGEMENT,
    ),
    "ClusterSettings.validation": Meaning(
        msg(
            "The result of the Validate a Configuration Wizard. Microsoft supports only clusters that have passed "
            "validation."
        ),
        ("S49",),
        JUDGEMENT,
    ),
    "ClusterSettings.spreads_vms": Meaning(
        msg(
            "Sizing balances the VMs over both sites, where the storage allows it. The single server of a 2+1 stays "
            "free while Restart on site is required."
        )
    ),
    "ClusterSettings.same_servers": Meaning(
        msg("Sizing gives all servers the same CPUs and memory, even where one site would do with smaller ones.")
    ),
    "ClusterSettings.automatic_csvs": Meaning(msg("Sizing adds and removes CSVs to suit the amount of data.")),
    "ClusterSettings.name_services_outside": Meaning(
        msg("A domain controller and a DNS server run outside this cluster, so that it can cold-start."),
        standing=JUDGEMENT,
    ),
    "ClusterSettings.metro_witness": Meaning(
        msg(
            "Assumes a mediator outside all sites that never fails. Add a mediator to the diagram to give it a "
            "location."
        ),
        ("S28", "S36"),
        JUDGEMENT,
    ),
    "ReplicaSettings.standby_name": Meaning(msg("The name of the cluster at the standby site."), standing=JUDGEMENT),
    "ReplicaSettings.product_name": Meaning(msg("The name of the replication product, as documents print it.")),
    "ReplicaSettings.by_arrays": Meaning(
        msg("Backup software copies each VM. Arrays copy whole volumes, which the standby mounts only at a failover.")
    ),
    "ReplicaSettings.product_failover_ms": Meaning(
        msg(
            "The time that the product takes to fail over all VMs; none boots earlier. Empty: 2\u00a0min, then waves "
            "of ten VMs in start order, each taking ten times the failover time per VM."
        ),
        standing=JUDGEMENT,
    ),
    "ReplicaSettings.interval_s": Meaning(
        msg("How often each VM's changes are sent. A failover loses the changes that have not arrived."), ("S270",)
    ),
    "ReplicaSettings.history_h": Meaning(
        msg("How long recovery points are kept besides the latest one. They take space at the standby site."), ("S270",)
    ),
    "ClusterSettings.change_percent": Meaning(
        msg(
            "The share of the VMs' disks that is written in a day. It sizes the link of every product. "
            "Empty: the measured writes, or else an assumed share."
        )
    ),
    "ClusterSettings.host_peak_mib_s": Meaning(
        msg("The measured peak disk throughput of today's hosts, added up. It limits the estimated write peak.")
    ),
    "ReplicaSettings.changes_addresses": Meaning(
        msg("Whether the VMs get other IP addresses at the standby site. Keeping them needs the same subnets there.")
    ),
    "ReplicaSettings.authentication": Meaning(
        msg("Kerberos uses TCP 80, needs a domain and does not encrypt. Certificates use TCP 443 and encrypt."),
        ("S272",),
    ),
    "ReplicaSettings.has_recovery_rights": Meaning(
        msg("Software Assurance covers the standby hosts' Windows licences. A licensing partner must confirm this.")
    ),
    "ReplicaSettings.failover_ms": Meaning(
        msg("The time to fail over one VM to its replica, before it boots."), standing=JUDGEMENT
    ),
    "ReplicaSettings.readdress_ms": Meaning(
        msg("The time until clients reach a VM at its new IP address."), standing=JUDGEMENT
    ),
    "ReplicaSettings.move_subnet_ms": Meaning(
        msg("The time to move the VMs' subnet and gateway to the other site, if the VMs keep their addresses."),
        standing=JUDGEMENT,
    ),
    "Targets.data_loss_s": Meaning(
        msg("Recovery point objective: the most data that may be lost, as a time. Zero: none. Empty: not checked.")
    ),
    "Targets.recovery_s": Meaning(
        msg("Recovery time objective: the longest acceptable VM downtime. Empty: not checked.")
    ),
    "Targets.site_data_loss_s": Meaning(msg("The RPO when a site or its storage is lost. Empty: not checked.")),
    "Targets.site_recovery_s": Meaning(msg("The RTO when a site or its storage is lost. Empty: not checked.")),
    "Targets.automatic_recovery": Meaning(
        msg("The VMs must recover without an administrator when a server, switch, route, path or the witness fails."),
        standing=JUDGEMENT,
    ),
    "Targets.covers_site_loss": Meaning(
        msg("Clear this if the client accepts a restore from backup after the loss of a site or an array.")
    ),
    "Targets.restart_on_site": Meaning(
        msg(
            "The VMs of a failed server must restart at their own site, without a failover to the other one. We "
            "assume so, except for up to {count} VMs and {memory} in one location; both limits are our assumptions.",
            count=SMALL_CLIENT_VMS,
            memory=memory_text(SMALL_CLIENT_MIB),
        ),
        standing=JUDGEMENT,
    ),
    "Targets.blackout_ms": Meaning(msg("The longest acceptable pause of a VM during a planned migration.")),
    "Targets.write_ms": Meaning(
        msg(
            "The highest write latency that the applications tolerate. Distance increases the latency of mirrored "
            "writes."
        )
    ),
    "Targets.availability_percent": Meaning(
        msg("The availability that the client requires of a VM. The document compares the estimate with it.")
    ),
    "Targets.headroom_percent": Meaning(
        msg(
            "The share of the surviving servers' memory that must stay free after the worst failure. Empty: not "
            "checked."
        ),
        standing=JUDGEMENT,
    ),
    "Requirements.workload_growth_percent": Meaning(
        msg("How much the VMs' memory, vCPUs, disks and writes will grow. Empty: none is planned."), standing=JUDGEMENT
    ),
    "Requirements.vcpus_per_core": Meaning(
        msg("The most vCPUs on a physical core after growth and the worst failure. Empty: not checked."),
        standing=JUDGEMENT,
    ),
    "Requirements.distance_km": Meaning(
        msg(
            "The distance between the sites. Enter 0\u00a0km for one location, such as a building or a campus: links "
            "are then the client's own fibre, and a campus cluster is possible."
        ),
        ("S87",),
    ),
    "Requirements.evacuation_s": Meaning(
        msg("Each route of a stretched cluster is sized to live-migrate all VMs of a site within this time."),
        standing=JUDGEMENT,
    ),
    "Requirements.vm_traffic_mbit": Meaning(
        msg("Each route of a stretched cluster is sized to carry this much of each VM's own network traffic."),
        standing=JUDGEMENT,
    ),
    "Requirements.max_link_mbit": Meaning(
        msg(
            "The fastest circuit that can be had between the sites. A variant that needs more misses a target, "
            "because further circuits are only for redundancy. Empty: no limit."
        )
    ),
    "Requirements.domain": Meaning(msg("The Active Directory domain that the servers join.")),
    "Requirements.accepted_storage": Meaning(
        msg("Whether the client accepts arrays, Storage Spaces Direct (S2D), or both. Other storage is ruled out.")
    ),
    "Requirements.size_arrays_by": Meaning(
        msg("With used space, volumes keep their sizes and are thin. A VM whose use is unknown counts in full."),
        standing=JUDGEMENT,
    ),
    "Requirements.data_reduction": Meaning(
        msg("What the arrays save by compression and deduplication, such as 2:1. Their vendor must confirm it."),
        standing=JUDGEMENT,
    ),
    "Requirements.dns_servers": Meaning(
        msg("The IP addresses of the DNS servers that the cluster uses, separated by commas.")
    ),
    "BackupPolicy.retention_days": Meaning(msg("How long each daily backup is kept."), standing=JUDGEMENT),
    "BackupPolicy.monthly_points": Meaning(msg("For how many months one backup a month is kept.")),
    "BackupPolicy.yearly_points": Meaning(msg("For how many years one backup a year is kept.")),
    "BackupPolicy.repository_place": Meaning(
        msg("Where the daily job writes. A variant with one site has its repository there.")
    ),
    "BackupPolicy.copy_place": Meaning(
        msg("Where the second backup is kept. A variant with one location sends it outside.")
    ),
    "BackupPolicy.copy_mbit": Meaning(
        msg("The rate of the line to a copy outside, or the copy's part of the inter-site link. Empty: automatic.")
    ),
    "BackupPolicy.repository_immutable_days": Meaning(
        msg("How long nobody can change or delete a backup in the first repository, which is usually the nearest.")
    ),
    "BackupPolicy.immutable_days": Meaning(
        msg("How long nobody can change or delete a backup in the copy. A lock beyond the retention takes more space.")
    ),
    "BackupPolicy.offline_days": Meaning(
        msg("The time between two exchanges of media that are kept disconnected, at another location.")
    ),
    "BackupPolicy.owned": Meaning(msg("The client already has this backup, so it is sized but not bought.")),
    "BackupPolicy.change_percent": Meaning(
        msg("The share of the used data that changes in a day. Empty: follows the VMs' writes.")
    ),
    "BackupPolicy.used_percent": Meaning(
        msg("How full the disks are, for the VMs whose used space is not known."), standing=JUDGEMENT
    ),
    "BackupPolicy.reduction": Meaning(
        msg("The factor by which compression and deduplication shrink a backup: 2 halves it."), standing=JUDGEMENT
    ),
    "BackupPolicy.block_cloning": Meaning(
        msg("Full backups share their unchanged blocks, as they can on ReFS or XFS."), standing=JUDGEMENT
    ),
    "BackupPolicy.restore_mb_s": Meaning(
        msg(
            "The rate for all VMs together, before reduction. The default is an assumption: replace it with that of a"
            " timed restore."
        ),
        standing=JUDGEMENT,
    ),
    "BackupPolicy.backup_window_s": Meaning(msg("The time within which the daily job should end."), standing=JUDGEMENT),
    "BackupPolicy.copy_window_s": Meaning(
        msg("The time within which a day's backup should reach the copy."), standing=JUDGEMENT
    ),
    "BackupPolicy.replacement_wait_s": Meaning(
        msg("The time until there is hardware to restore to. Empty: a restore that needs it meets no RTO.")
    ),
    "BackupPolicy.clean_up_wait_s": Meaning(
        msg("The time from a ransomware attack until the restore can begin. Empty: not counted.")
    ),
    "EnablerSettings.product": Meaning(
        msg("SRDF/CE is for Symmetrix arrays; MirrorView/CE is for CLARiiON and VNX."), ("S37", "S38"), JUDGEMENT
    ),
    "EnablerSettings.version": Meaning(
        msg("The release determines support for Live Migration, Cluster Shared Volumes and Windows versions."),
        standing=TO_VERIFY,
    ),
    "EnablerSettings.policy": Meaning(
        msg("Whether cross-site failover is automatic or must be started by an administrator."),
        standing=JUDGEMENT,
    ),
    "EnablerSettings.takeover_link_down": Meaning(
        msg("Groups fail over even if the other array is unreachable. The copies may then diverge."),
        ("S35",),
        JUDGEMENT,
    ),
    "EnablerSettings.delay_failback": Meaning(
        msg("Groups do not fail back immediately when a server rejoins."), standing=JUDGEMENT
    ),
    "QuorumSettings.mode": Meaning(
        msg(
            "The quorum voters: the servers only, or also a file share, disk or cloud witness. An even number of "
            "servers needs a witness."
        ),
        ("S42", "S43"),
        JUDGEMENT,
    ),
    "QuorumSettings.is_witness_unknown": Meaning(
        msg(
            "The imported file did not say whether the cluster has a witness, so the result of losing a site is "
            "unknown. Draw the witness, or clear the tick if there is none."
        )
    ),
    "ClusterSettings.is_replication_mode_unknown": Meaning(
        msg(
            "The imported file did not say which volumes replicate synchronously, so the results of failures are "
            "unknown. Set the mode of the asynchronous volumes, or clear the tick if all are synchronous."
        )
    ),
    "ClusterSettings.are_links_unknown": Meaning(
        msg(
            "The imported file did not describe the links between the sites, so they have no verdict. Enter their "
            "bandwidth and their latency or distance, or clear the tick if they are right as drawn."
        )
    ),
    "QuorumSettings.dynamic": Meaning(
        msg(
            "Votes are recalculated after each failure. Available from 2012 on; it does not help if half of the votes "
            "are lost at once."
        ),
        ("S42",),
        JUDGEMENT,
    ),
    "QuorumSettings.automatic_failover_wanted": Meaning(
        msg(
            "Cross-site failover must work without manual intervention. The rules check the votes and witness against "
            "this."
        ),
        ("S42",),
        JUDGEMENT,
    ),
    "QuorumSettings.preferred_site": Meaning(
        msg(
            "The site that keeps quorum when the votes split evenly: PreferredSite from 2016 on, "
            "LowerQuorumPriorityNodeID in 2012 R2. Without it the cluster picks at random. It has no effect on the "
            "racks of a campus cluster."
        ),
        ("S46",),
    ),
    "QuorumSettings.core_group_site": Meaning(
        msg("The site that hosts the core cluster group. It usually wins a race for the witness."), ("S10",)
    ),
    "HeartbeatSettings.same_subnet_delay_ms": Meaning(
        msg("The heartbeat interval within a subnet (SameSubnetDelay). Windows accepts 250 to 2000 ms."),
        ("S47",),
        PUBLISHED,
    ),
    "HeartbeatSettings.same_subnet_threshold": Meaning(
        msg(
            "Consecutive missed heartbeats before a server is declared down (SameSubnetThreshold): 3 to 120, in 2008 "
            "R2 up to 10. The default is 5, with Hyper-V 10 from 2012 R2 on, and 20 in 2019 (assumed for later "
            "versions)."
        ),
        ("S47", "S74"),
        PUBLISHED,
    ),
    "HeartbeatSettings.cross_subnet_delay_ms": Meaning(
        msg("The heartbeat interval across subnets (CrossSubnetDelay). Windows accepts 250 to 4000 ms."),
        ("S47",),
        PUBLISHED,
    ),
    "HeartbeatSettings.cross_subnet_threshold": Meaning(
        msg(
            "Consecutive missed heartbeats allowed across subnets (CrossSubnetThreshold): 3 to 120, in 2008 R2 up to "
            "20. A lossy link needs a higher value."
        ),
        ("S47", "S74"),
        PUBLISHED,
    ),
    "HeartbeatSettings.cross_site_delay_ms": Meaning(
        msg("The heartbeat interval across sites (CrossSiteDelay), for site-aware clusters from 2016 on."),
        ("S47",),
        PUBLISHED,
    ),
    "HeartbeatSettings.cross_site_threshold": Meaning(
        msg("Consecutive missed heartbeats allowed across sites (CrossSiteThreshold), from 2016 on."),
        ("S47",),
        PUBLISHED,
    ),
    "ResiliencySettings.isolation": Meaning(
        msg(
            "Whether a running server that loses contact with the cluster is isolated and keeps its VMs for a time "
            "(ResiliencyLevel, 2016 and later)."
        ),
        ("S7",),
        PUBLISHED,
    ),
    "ResiliencySettings.period_s": Meaning(
        msg(
            "How long the cluster waits for a failed or isolated server before it fails its VMs over "
            "(ResiliencyDefaultPeriod). The default is 240 s; Microsoft advises 10 s for stretched clusters."
        ),
        ("S7", "S56"),
        PUBLISHED,
    ),
    "ResiliencySettings.quarantine_threshold": Meaning(
        msg("How many times a server may fail within an hour before it is quarantined."), ("S7",), PUBLISHED
    ),
    "ResiliencySettings.quarantine_s": Meaning(
        msg("How long a quarantined server is prevented from rejoining the cluster."), ("S7",), JUDGEMENT
    ),
    "ResiliencySettings.storage_timeout_s": Meaning(
        msg(
            "How long a VM stays paused while its CSV does not respond, before it is turned off "
            "(AutomaticCriticalErrorActionTimeout, 2016 and later). Zero: it fails when its I/O times out."
        ),
        ("S13",),
        PUBLISHED,
    ),
    "AccessPoint.address": Meaning(
        msg("The IP addresses of the cluster name, one per client subnet, separated by commas.")
    ),
    "AccessPoint.host_record_ttl_s": Meaning(
        msg("How long clients cache the DNS record. If addresses differ between sites, 300 s is recommended."),
        ("S50",),
        PUBLISHED,
    ),
    "AccessPoint.register_all_addresses": Meaning(
        msg(
            "The addresses at both sites are registered in DNS. Clients that try only the first one may face long "
            "timeouts."
        ),
        ("S50",),
        PUBLISHED,
    ),
    "AccessPoint.clients_try_all_addresses": Meaning(
        msg("The clients try all addresses of a name, as with MultiSubnetFailover."), ("S50",), JUDGEMENT
    ),
    "MigrationSettings.efficiency_percent": Meaning(
        msg("Goodput as a share of the link's bandwidth. On 1 Gbit/s Ethernet, 94 % was measured."), standing=PUBLISHED
    ),
    "MigrationSettings.rounds": Meaning(
        msg(
            "The maximum number of pre-copy rounds before the VM is paused for the final copy. Empty: the limit of "
            "the Windows version."
        ),
        ("S10",),
    ),
    "MigrationSettings.parallel": Meaning(
        msg(
            "How many live migrations a server takes part in at once. Empty: the default, which is two from 2012 to "
            "2019 and otherwise one. 2008 R2 cannot run more."
        ),
        ("S11", "S13", "S71"),
    ),
    "MigrationSettings.transport": Meaning(
        msg("How memory is sent. Empty: the default, which is compression from 2012 R2 on and TCP/IP before."),
        ("S13", "S72"),
    ),
    "MigrationSettings.compression_saving_percent": Meaning(
        msg(
            "The share of the copy time that compression is assumed to save. Published tests show 25 to 50 %; it "
            "depends on the guest's memory and on spare CPU."
        ),
        standing=JUDGEMENT,
    ),
    "MigrationSettings.smb_saving_percent": Meaning(
        msg("The share of the copy time that SMB is assumed to save over TCP/IP, for example with RDMA adapters."),
        standing=JUDGEMENT,
    ),
    "MigrationSettings.law": Meaning(
        msg(
            "How memory dirtied between rounds is predicted. The saturating model allows for the same pages being "
            "written repeatedly."
        ),
        standing=JUDGEMENT,
    ),
    "MigrationSettings.downtime_target_ms": Meaning(
        msg("Pre-copy ends when the remaining memory can be sent within this time."), standing=JUDGEMENT
    ),
    "MigrationSettings.tcp_tolerance_ms": Meaning(
        msg("How long TCP sessions survive while the VM does not respond."), ("S18",), JUDGEMENT
    ),
    "MigrationSettings.tcp_window_kib": Meaning(
        msg("The maximum data in flight per TCP stream; it limits throughput on high-latency links. Empty: no limit."),
        standing=PUBLISHED,
    ),
    "Timings.pre_check_ms": Meaning(
        msg("Checks before a live migration: owner, memory and pair state."), standing=JUDGEMENT
    ),
    "Timings.setup_ms": Meaning(msg("Creating the planned VM on the target server."), standing=JUDGEMENT),
    "Timings.final_state_ms": Meaning(
        msg("Transferring CPU and device state while the VM is paused."), standing=JUDGEMENT
    ),
    "Timings.disk_off_ms": Meaning(msg("Taking the disk offline at the source."), standing=JUDGEMENT),
    "Timings.role_change_ms": Meaning(msg("The R1/R2 swap for a group with one device."), standing=JUDGEMENT),
    "Timings.role_change_per_device_ms": Meaning(
        msg("The extra time for each additional device in the group."), standing=JUDGEMENT
    ),
    "Timings.disk_on_ms": Meaning(msg("Bringing the disk online at the target."), standing=JUDGEMENT),
    "Timings.lateral_disk_ms": Meaning(
        msg("Moving the disk to another server at the same site, without an R1/R2 swap."), standing=JUDGEMENT
    ),
    "Timings.resume_ms": Meaning(msg("Resuming the VM on the target server."), standing=JUDGEMENT),
    "Timings.clean_up_ms": Meaning(
        msg("Cleaning up on the source server; the VM is already running."), standing=JUDGEMENT
    ),
    "Timings.regroup_ms": Meaning(
        msg("The surviving servers agree on cluster membership after a failure."), standing=JUDGEMENT
    ),
    "Timings.arbitration_ms": Meaning(msg("Arbitrating for the witness."), standing=JUDGEMENT),
    "Timings.disk_io_timeout_ms": Meaning(
        msg("How long Windows waits for a disk before it reports an error."), standing=JUDGEMENT
    ),
    "Timings.local_restart_ms": Meaning(msg("Restarting a failed VM on the same server."), standing=JUDGEMENT),
    "Timings.lateral_try_ms": Meaning(
        msg("The duration of a failed attempt on another server at the same site."), standing=JUDGEMENT
    ),
    "Timings.takeover_link_up_ms": Meaning(
        msg("Storage failover while the other array is reachable."), standing=JUDGEMENT
    ),
    "Timings.takeover_link_down_ms": Meaning(
        msg("Storage failover while the other array is unreachable."), standing=JUDGEMENT
    ),
    "Timings.io_pause_ms": Meaning(
        msg("How long I/O stops while active-active arrays arbitrate. Empty: the figure for the product."),
        standing=JUDGEMENT,
    ),
    "GenericArrays.product_name": Meaning(msg("The name of the arrays' replication product, as documents print it.")),
    "GenericArrays.max_rtt_us": Meaning(
        msg("The highest latency (RTT) of replication that the vendor supports. It replaces the assumed limit."),
        standing=JUDGEMENT,
    ),
    "GenericArrays.without_mediator": Meaning(
        msg(
            "What the arrays do when they lose each other and have no mediator, or lost it earlier. If they lose both "
            "at once, they always stop. Empty: the preferred array is assumed to continue."
        ),
        standing=JUDGEMENT,
    ),
    "Timings.disk_online_ms": Meaning(msg("Bringing a disk online when a VM restarts."), standing=JUDGEMENT),
    "Timings.config_online_ms": Meaning(msg("Bringing the VM configuration online."), standing=JUDGEMENT),
    "Timings.vm_boot_ms": Meaning(msg("The time from starting a VM until it responds."), standing=JUDGEMENT),
    "Timings.storage_per_group_ms": Meaning(
        msg("The arrays' processing time per group when many groups fail over at once."), standing=JUDGEMENT
    ),
    "Timings.manual_decision_ms": Meaning(
        msg("The time for an administrator to assess the situation and decide."), standing=JUDGEMENT
    ),
    "Timings.manual_storage_ms": Meaning(
        msg("The time for an administrator to make the copy writable on the arrays."), standing=JUDGEMENT
    ),
    "Timings.parallel_starts": Meaning(msg("How many VMs start concurrently on one server."), standing=JUDGEMENT),
    "Timings.save_rate_mib_s": Meaning(
        msg(
            "How fast memory is saved to disk during a quick migration. Replication over a slow link reduces this rate."
        ),
        standing=JUDGEMENT,
    ),
}
"""By ``Class.field``."""
