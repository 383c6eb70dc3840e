"""The publications that rules and simulation steps cite, by number. docs/sources.md is generated from this table."""

import re
from collections.abc import Iterable

from msgspec import Struct

from designer.base.texts import Message, as_message, msg, msg_n


class Source(Struct, frozen=True):
    """A publication. ``where`` holds addresses without their scheme, separated by ``; ``, or names the publisher."""

    title: str
    where: str

    @property
    def vendor_addresses(self) -> tuple[str, ...]:
        """The full addresses at which the product's own vendor publishes it; none for a blog, forum or copy."""
        return tuple(f"https://{place}" for place in self.where.split("; ") if place.startswith(_VENDOR_SITES))


_VENDOR_SITES = (
    "learn.microsoft.com/azure/",
    "learn.microsoft.com/powershell/",
    "learn.microsoft.com/previous-versions/",
    "learn.microsoft.com/troubleshoot/",
    "learn.microsoft.com/windows",
    "docs.microsoft.com/",
    "support.microsoft.com/",
    "technet.microsoft.com/library/",
    "techcommunity.microsoft.com/t5/failover-clustering/",
    "github.com/microsoft/",
    "github.com/MicrosoftDocs/",
    "dell.com/support/",
    "www.dell.com/support/",
    "infohub.delltechnologies.com/",
    "github.com/dell/",
    "github.com/emc-openstack/",
    "techhub.hpe.com/",
    "www.hpe.com/psnow/",
    "docs.netapp.com/",
    "github.com/NetAppDocs/",
    "support.purestorage.com/",
    "helpcenter.veeam.com/",
)

SOURCES: dict[str, Source] = {
    "S1": Source("O. Výšek: Hyper-V, geograficky oddělený cluster a Live Migration", "optimalizovane-it.cz"),
    "S2": Source(
        "Microsoft: CLUSTER_RESOURCE_STATE enumeration",
        "learn.microsoft.com/windows/win32/api/msclus/ne-msclus-cluster_resource_state",
    ),
    "S4": Source("Microsoft: CLUSTER_GROUP_STATE in the Win32 metadata", "github.com/microsoft/windows-rs"),
    "S5": Source(
        "Microsoft: Resource Common Properties",
        "learn.microsoft.com/previous-versions/windows/desktop/mscs/resource-common-properties",
    ),
    "S6": Source(
        "Microsoft: Group Common Properties",
        "learn.microsoft.com/previous-versions/windows/desktop/mscs/group-common-properties",
    ),
    "S7": Source(
        "Microsoft: Cluster Common Properties; MSCluster_ResourceGroup class",
        "learn.microsoft.com/previous-versions/windows/desktop/mscs/cluster-common-properties",
    ),
    "S8": Source(
        "Microsoft: Failover; Failback; Resource Dependencies",
        "learn.microsoft.com/previous-versions/windows/desktop/mscs/failover",
    ),
    "S9": Source(
        "Microsoft: Virtual Machine resource type",
        "learn.microsoft.com/previous-versions/windows/desktop/mscs/virtual-machine",
    ),
    "S10": Source("J. Savill: Mastering Windows Server 2016 Hyper-V", "Sybex"),
    "S11": Source(
        "Windows IT Pro: FAQ on concurrent live migrations",
        "windowsitpro.com/virtualization/"
        "q-how-many-concurrent-live-migrations-does-each-pair-hyper-v-nodes-cluster-support",
    ),
    "S12": Source(
        "Blog summary: New Whitepaper on Windows 2008 R2 and Hyper-V Live Migration",
        "powerwindows.wordpress.com/2009/01/29/new-whitepaper-on-windows-2008-r2-and-hyper-v-live-migration",
    ),
    "S13": Source(
        "Microsoft: Set-VMHost, Set-VMMemory, Set-VMProcessor",
        "github.com/MicrosoftDocs/windows-powershell-docs",
    ),
    "S14": Source("HP: DL980 Hyper-V step by step", "HP technical paper"),
    "S15": Source(
        "Microsoft: Hyper-V Live Migration Network Configuration Guide",
        "technet.microsoft.com/library/ff428137",
    ),
    "S16": Source(
        "Microsoft: Using Live Migration with Cluster Shared Volumes in 2008 R2",
        "technet.microsoft.com/library/dd446679",
    ),
    "S17": Source("Dell: Hyper-V R2 guide", "Dell white paper"),
    "S18": Source(
        "Microsoft: Using Guest Clustering for High Availability",
        "technet.microsoft.com/library/dn440540",
    ),
    "S21": Source(
        "HP: XP Cluster Extension Software Administrator Guide",
        "HP T1656-96035, April 2010",
    ),
    "S23": Source(
        "HP: 3PAR Cluster Extension Software Administrator Guide",
        "HP 5697-1429, March 2012",
    ),
    "S24": Source(
        "EMC: MirrorView/CE and SRDF/CE product guides",
        "EMC 300-007-933 and 300-014-898, MirrorView/CE 4.1 (2010) and SRDF/CE 4.2.1 (2019), front matter only",
    ),
    "S25": Source(
        "EMC: Business Continuity for Microsoft Hyper-V Enabled by Symmetrix VMAX and SRDF/CE",
        "EMC, November 2010, front matter only",
    ),
    "S26": Source("Dell: SRDF pair states", "dell.com/support/kbdoc/000070786"),
    "S28": Source("Dell EMC: VMAX 100K, 200K and 400K product guide", "www.easymanua.ls/emc/vmax-100k/manual?p=153"),
    "S30": Source(
        "SRDF command notes", "olearycomputers.com/ll/archive/emc/emc_srdf_ops.html; parasstorage.wordpress.com"
    ),
    "S31": Source(
        "Dell: PyU4V and Ansible collection for PowerMax",
        "github.com/dell/PyU4V; github.com/dell/ansible-powermax",
    ),
    "S32": Source(
        "Dell: SRDF Introduction; SRDF Family CLI User Guide",
        "Dell documentation",
    ),
    "S33": Source("OpenStack: Cinder drivers for PowerMax and VNX", "github.com/openstack/cinder"),
    "S34": Source("Veritas: Cluster Server agents for EMC SRDF", "sort.veritas.com"),
    "S35": Source("HP: Metrocluster with EMC SRDF", "HP documentation"),
    "S36": Source(
        "Dell: SQL Server on PowerMax with SRDF/Metro",
        "infohub.delltechnologies.com/l/"
        "deploying-dell-emc-srdf-metro-smart-dr-with-microsoft-sql-server-for-physical-and-virtual-environments/"
        "step-1-prerequisites-1",
    ),
    "S37": Source(
        "EMC VNX MirrorView introduction",
        "storagefreak.net/2015/04/emc-vnx-mirrorview-introduciton",
    ),
    "S38": Source("SRDF overview", "intellimagic.com"),
    "S40": Source("VMAX limits", "lejyphilip.blogspot.com; slidetodoc.com"),
    "S41": Source("Dell: metro node product guide; VPLEX technical notes", "Dell documentation"),
    "S42": Source(
        "Microsoft: Configure and manage quorum; Understand quorum",
        "learn.microsoft.com/windows-server/failover-clustering/manage-cluster-quorum; "
        "learn.microsoft.com/windows-server/storage/storage-spaces/understand-quorum",
    ),
    "S43": Source(
        "Microsoft: sys.dm_hadr_cluster (Transact-SQL)",
        "learn.microsoft.com/sql/relational-databases/system-dynamic-management-views/sys-dm-hadr-cluster-transact-sql",
    ),
    "S44": Source(
        "Microsoft: requirements for multi-site failover clusters",
        "technet.microsoft.com/library/dd197575",
    ),
    "S45": Source("Microsoft: KB2494036, node without quorum vote", "support.microsoft.com/kb/2494036"),
    "S46": Source(
        "Blogs on site awareness and placement in site-aware clusters",
        "www.dbi-services.com/blog/windows-server-2016-new-site-awareness-feature; "
        "windowsadmins.com/how-to-select-a-placement-policy-for-site-aware-clusters",
    ),
    "S47": Source(
        "Microsoft: Tuning Failover Cluster Network Thresholds",
        "techcommunity.microsoft.com/t5/failover-clustering/tuning-failover-cluster-network-thresholds/ba-p/371834",
    ),
    "S48": Source(
        "Dell: stretched cluster reference architecture",
        "infohub.delltechnologies.com/l/"
        "adding-flexibility-to-dr-plans-with-stretch-clustering-for-microsoft-azure-stack-hci-1/"
        "test-lab-network-architecture-1",
    ),
    "S49": Source("Microsoft: KB943984, support policy of failover clusters", "support.microsoft.com/kb/943984"),
    "S50": Source(
        "Microsoft: network name resource, HostRecordTTL and RegisterAllProvidersIP",
        "docs.microsoft.com/en-us/previous-versions/windows/desktop/mscs/registerallprovidersip",
    ),
    "S51": Source(
        "Microsoft: Hyper-V Dynamic Memory Configuration Guide",
        "technet.microsoft.com/library/ff817651",
    ),
    "S52": Source("Hyper-V memory overhead", "virtualization.info; simple-talk.com"),
    "S53": Source(
        "Microsoft: Msvm_MemorySettingData class; Hyper-V best practice rules",
        "learn.microsoft.com/windows/win32/hyperv_v2/msvm-memorysettingdata",
    ),
    "S54": Source(
        "TechNet Magazine: NUMA and Dynamic Memory",
        "technet.microsoft.com/magazine/hh709739",
    ),
    "S55": Source(
        "Microsoft: Hyper-V maximum scale limits",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/maximum-scale-limits; "
        "technet.microsoft.com/library/ee405267; technet.microsoft.com/library/jj680093",
    ),
    "S56": Source(
        "Microsoft: Storage Replica overview; Stretch cluster replication",
        "learn.microsoft.com/windows-server/storage/storage-replica/storage-replica-overview; "
        "learn.microsoft.com/windows-server/storage/storage-replica/stretch-cluster-replication-using-shared-storage",
    ),
    "S57": Source("Distance and latency; HP P6000 Continuous Access guide", "IBM community; HP documentation"),
    "S58": Source("HP: SAN Design Reference Guide; P9000 Continuous Access guide", "HP documentation"),
    "S59": Source(
        "StorageNerve: EMC SRDF Basics",
        "storagenerve.com/2008/12/03/emc-srdf-basics",
    ),
    "S60": Source(
        "Microsoft: Windows Server PowerShell reference",
        "github.com/MicrosoftDocs/windows-powershell-docs",
    ),
    "S62": Source(
        "SRDF links and recovery",
        "ashtech.webnode.page",
    ),
    "S63": Source(
        "Microsoft: KB909264, naming conventions for computers, domains, sites and OUs",
        "support.microsoft.com/kb/909264",
    ),
    "S64": Source(
        "Microsoft: CreateClusterGroup function",
        "learn.microsoft.com/windows/desktop/api/clusapi/nf-clusapi-createclustergroup",
    ),
    "S65": Source("Microsoft: Physical Disk private properties", "learn.microsoft.com/previous-versions"),
    "S66": Source(
        "Microsoft: Msvm_SecuritySettingData class",
        "learn.microsoft.com/windows/win32/hyperv_v2/msvm-securitysettingdata",
    ),
    "S67": Source(
        "A. Finn: Windows Server 8 Hyper-V Failover Cluster Failover Startup Priority",
        "aidanfinn.com/?p=12314",
    ),
    "S68": Source(
        "Microsoft: Use Cluster Shared Volumes in a failover cluster",
        "learn.microsoft.com/windows-server/failover-clustering/failover-cluster-csvs",
    ),
    "S69": Source(
        "Microsoft: Troubleshooting redirected access on a Cluster Shared Volume",
        "blogs.technet.com/b/askcore/archive/2010/12/16/"
        "troubleshooting-redirected-access-on-a-cluster-shared-volume-csv.aspx",
    ),
    "S70": Source(
        "EMC: RecoverPoint/Cluster Enabler, white paper h5936.5, April 2012", "vdocuments.mx/cluster-enabler"
    ),
    "S71": Source(
        "Microsoft: New Cluster-Wide Control for Virtual Machine Live Migrations",
        "techcommunity.microsoft.com/t5/failover-clustering/"
        "new-cluster-wide-control-for-virtual-machine-live-migrations-in/ba-p/3709680",
    ),
    "S72": Source(
        "Microsoft: Faster Live Migration with Compression in Windows Server 2012 R2",
        "blogs.msdn.microsoft.com/virtual_pc_guy/2013/10/29/"
        "faster-live-migration-with-compression-in-windows-server-2012-r2",
    ),
    "S73": Source(
        "Microsoft: Processor compatibility mode in Hyper-V",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/manage/processor-compatibility-mode-hyper-v",
    ),
    "S74": Source(
        "Microsoft: HADR configuration best practices (SQL Server on Azure VMs)",
        "learn.microsoft.com/azure/azure-sql/virtual-machines/windows/hadr-cluster-best-practices",
    ),
    "S75": Source(
        "Working Hard In IT: Cluster Shared Volumes without Active Directory",
        "blog.workinghardinit.work/2017/12/11/cluster-shared-volumes-without-active-directory",
    ),
    "S80": Source(
        "Pure Storage: ActiveCluster, Using Pod Failover Preferences",
        "support.purestorage.com/FlashArray/PurityFA/Replication/ActiveCluster/Fundamentals/"
        "ActiveCluster%3A_Using_Pod_Failover_Preferences",
    ),
    "S81": Source(
        "ActiveCluster overview (presentation); Pure community, discussion 1318",
        "slideshare.net/slideshow/activecluster/178133854; "
        "purecommunity.purestorage.com/discussions/flasharray/"
        "hi-everyone-im-in-the-process-of-planning-a-new-infrastructure/1318/replies/1321",
    ),
    "S82": Source(
        "HPE: Primera Remote Copy, Quorum Witness; 3PAR Remote Copy user guide",
        "techhub.hpe.com/eginfolib/storage/docs/Primera/RemoteCopy/RCconfig/"
        "GUID-F4240880-A0D0-4CDB-A206-F64178AD5B25.html",
    ),
    "S83": Source("d8taDude: 3PAR Peer Persistence", "d8tadude.com/2016/04/27/3par-peer-persistence"),
    "S84": Source(
        "NetApp: SnapMirror active sync; Hyper-V with SnapMirror active sync",
        "github.com/NetAppDocs/ontap; github.com/NetAppDocs/netapp-solutions-virtualization",
    ),
    "S85": Source("NetApp: SnapMirror active sync failure scenarios", "github.com/NetAppDocs/ontap-apps-dbs"),
    "S86": Source(
        "Dell: PowerStore, Protecting Your Data, Metro protection",
        "www.dell.com/support/manuals/en-us/powerstore-1000t/pwrstr-protect-data/"
        "metro-protection?guid=guid-5b0ebccb-86de-4cb3-a52f-60acbbb80613",
    ),
    "S87": Source(
        "Microsoft: Create a Storage Spaces Direct campus cluster; Failover clustering topologies",
        "learn.microsoft.com/windows-server/failover-clustering/create-storage-spaces-direct-campus-cluster; "
        "learn.microsoft.com/windows-server/failover-clustering/topologies",
    ),
    "S88": Source(
        "Microsoft: Azure Local rack aware cluster requirements",
        "learn.microsoft.com/azure/azure-local/concepts/rack-aware-cluster-requirements",
    ),
    "S100": Source(
        "Microsoft: Plan volumes on Storage Spaces Direct",
        "learn.microsoft.com/windows-server/storage/storage-spaces/plan-volumes",
    ),
    "S101": Source(
        "Microsoft: Understanding cluster and pool quorum",
        "learn.microsoft.com/windows-server/storage/storage-spaces/understand-quorum",
    ),
    "S102": Source(
        "Microsoft: Storage Spaces Direct hardware requirements",
        "learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-direct-hardware-requirements",
    ),
    "S103": Source(
        "Microsoft: Deploy Storage Spaces Direct",
        "learn.microsoft.com/windows-server/storage/storage-spaces/deploy-storage-spaces-direct",
    ),
    "S110": Source(
        "Microsoft: Nested resiliency for Storage Spaces Direct",
        "learn.microsoft.com/windows-server/storage/storage-spaces/nested-resiliency",
    ),
    "S111": Source(
        "L. Manojlovic: S2D Campus Cluster, disaster scenarios, part 3",
        "luka.manojlovic.net/category/ms-windows-server/windows-server-2025/storage-spaces-direct-windows-server-2025",
    ),
    "S140": Source(
        "Dell: stretched cluster operations guide, Preferred sites",
        "infohub.delltechnologies.com/en-us/l/e2e-deployment-and-operations-guide-with-stretched-cluster-integrated-"
        "system-for-microsoft-azure-stack-hci-1/preferred-sites-11",
    ),
    "S141": Source(
        "Microsoft: Virtual Machine Load Balancing Deep-Dive",
        "github.com/MicrosoftDocs/windowsserverdocs/blob/32865f08d2/WindowsServerDocs/"
        "failover-clustering/vm-load-balancing-deep-dive.md",
    ),
    "S142": Source(
        "Microsoft: Should I create a generation 1 or 2 virtual machine in Hyper-V?",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/plan/"
        "should-i-create-a-generation-1-or-2-virtual-machine-in-hyper-v",
    ),
    "S143": Source(
        "Microsoft: Failover clustering hardware requirements and storage options",
        "learn.microsoft.com/windows-server/failover-clustering/clustering-requirements",
    ),
    "S150": Source(
        "Microsoft: Storage Replica, frequently asked questions; Known issues",
        "learn.microsoft.com/windows-server/storage/storage-replica/storage-replica-frequently-asked-questions; "
        "learn.microsoft.com/windows-server/storage/storage-replica/storage-replica-known-issues",
    ),
    "S151": Source(
        "Microsoft: Failover cluster maintenance procedures",
        "learn.microsoft.com/azure/azure-local/manage/maintain-servers",
    ),
    "S160": Source(
        "Microsoft: Service overview and network port requirements for Windows",
        "learn.microsoft.com/troubleshoot/windows-server/networking/service-overview-and-network-port-requirements",
    ),
    "S161": Source(
        "Microsoft: Firewall requirements for Azure Local",
        "learn.microsoft.com/azure/azure-local/concepts/firewall-requirements",
    ),
    "S170": Source("Dell EMC: storops, the library for VNX arrays", "github.com/emc-openstack/storops"),
    "S180": Source(
        "NetApp: SnapMirror active sync; mediator, cloud mediator, protection, planned and unplanned failover",
        "github.com/NetAppDocs/ontap/tree/main/snapmirror-active-sync",
    ),
    "S181": Source(
        "HPE: PowerShell Toolkit, Remote Copy commands; Volume Plugin for Docker, Peer Persistence",
        "github.com/HewlettPackard/hpe3par_pstoolkit/blob/master/CLI/Replication.psm1; "
        "github.com/hpe-storage/python-hpedockerplugin/blob/master/docs/peer-persistence-based-replication.md",
    ),
    "S182": Source(
        "HPE: Primera Remote Copy, failsafe; 3PAR CIM API Programming Reference, transitions during disaster recovery",
        "techhub.hpe.com/eginfolib/storage/docs/Primera/RemoteCopy/RCrecovery/"
        "GUID-D69A93AC-1A7A-4639-AA22-B6D9591C1A31.html; HP QL226-97722, page 141",
    ),
    "S183": Source(
        "Pure Storage: Ansible collection for FlashArray, purefa_pod",
        "github.com/Pure-Storage-Ansible/FlashArray-Collection",
    ),
    "S184": Source(
        "Dell: SRDF Introduction, SRDF/Metro configuration setup; Solutions Enabler 10.0, SRDF pair states",
        "www.dell.com/support/manuals/en-us/powermax-os-10/esd_p_srdf_intro/"
        "initial-provisioning-and-configuration-setup?guid=guid-63011c7a-ddea-433a-a45a-da93277c0212; "
        "www.dell.com/support/manuals/en-us/solutions-enabler/esd_p_se_tf_cli_user_guide_legacy_clone_10/"
        "srdf-pair-states?guid=guid-b2c5e333-15bd-4af1-8fe4-2519c75d7aa2",
    ),
    "S185": Source("Dell: Ansible modules for PowerStore, remotesystem", "github.com/dell/ansible-powerstore"),
    "S186": Source(
        "Dell: metro node Administrator Guide, Detach-rule and Auto-resume-at-loser",
        "www.dell.com/support/manuals/en-us/dell-emc-metro-node/mn_p_admin_guide_7.1/"
        "detach-rule?guid=guid-89929bc8-4b2e-4326-9b7c-656ef3a9b8f1; "
        "www.dell.com/support/manuals/en-us/dell-emc-metro-node/vplex_pub_admin_guide_metro_node/"
        "auto-resume-at-loser?guid=guid-b060eb86-d9cc-456a-ad6c-6ce479020059",
    ),
    "S187": Source(
        "Dell: metro node user guide, How metro node Metro HA recovers from failure",
        "www.manualshelf.com/manual/dell/metro-node/1-users-guide-english/page-31.html",
    ),
    "S197": Source(
        "Microsoft: Create an Azure Stack HCI cluster using Windows PowerShell",
        "github.com/MicrosoftDocs/azure-stack-docs/blob/fcb6636c01/azure-stack/hci/deploy/create-cluster-powershell.md",
    ),
    "S198": Source(
        "Microsoft: Create stretched cluster volumes and set up replication",
        "github.com/MicrosoftDocs/azure-stack-docs/blob/fcb6636c01/azure-stack/hci/manage/create-stretched-volumes.md",
    ),
    "S200": Source(
        "Microsoft: Azure Stack HCI, requirements of stretched clusters",
        "github.com/MicrosoftDocs/azure-stack-docs/blob/73bdc58b20/azure-stack/hci/concepts/system-requirements.md",
    ),
    "S201": Source(
        "Microsoft: Azure Stack HCI, stretched clusters overview",
        "github.com/MicrosoftDocs/azure-stack-docs/blob/658e0effce/azure-stack/hci/concepts/stretched-clusters.md",
    ),
    "S202": Source(
        "Microsoft: Compare Azure Local to Windows Server (April 2025)",
        "github.com/MicrosoftDocs/azure-stack-docs/blob/eac1d5e0a8/azure-local/concepts/compare-windows-server.md",
    ),
    "S240": Source(
        "Microsoft: Host network requirements for Azure Local",
        "learn.microsoft.com/azure/azure-local/concepts/host-network-requirements",
    ),
    "S241": Source(
        "Pure Storage: Microsoft Platform Guide, Setting the MPIO Policy",
        "support.purestorage.com/Solutions/Microsoft_Platform_Guide/Multipath-IO_and_Storage_Settings/"
        "Setting_the_MPIO_Policy",
    ),
    "S242": Source(
        "NetApp: Provisioning in SAN Environments (Windows Server)",
        "github.com/NetAppDocs/ontap-apps-dbs/blob/main/microsoft/win_san.adoc",
    ),
    "S245": Source(
        "Microsoft: INF requirements for NDKPI",
        "learn.microsoft.com/windows-hardware/drivers/network/inf-requirements-for-ndkpi",
    ),
    "S261": Source(
        "Microsoft: Features removed or no longer developed in Windows Server",
        "learn.microsoft.com/windows-server/get-started/removed-deprecated-features-windows-server",
    ),
    "S262": Source(
        "Microsoft: Disaggregated iSCSI 6-NIC pattern for Azure Local",
        "learn.microsoft.com/azure/azure-local/plan/iscsi-6-network-adapters-disaggregated-pattern",
    ),
    "S269": Source(
        "Microsoft: Support policy for SQL Server in a hardware virtualization environment (KB 956893)",
        "learn.microsoft.com/troubleshoot/sql/database-engine/install/windows/"
        "support-policy-hardware-virtualization-product",
    ),
    "S270": Source(
        "Microsoft: Hyper-V Replica overview",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/replication-overview",
    ),
    "S271": Source(
        "Microsoft: Fail over a replicated virtual machine",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/replication-failover",
    ),
    "S272": Source(
        "Microsoft: Enable Hyper-V Replica on a failover cluster",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/configure-replication-failover-cluster",
    ),
    "S273": Source(
        "Microsoft: Replicate a virtual machine",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/replication-virtual-machines",
    ),
    "S274": Source(
        "Hyper-V team blog (2013): Resynchronization of virtual machines in Hyper-V Replica",
        "github.com/MicrosoftDocs/Virtualization-Documentation",
    ),
    "S410": Source(
        "Microsoft: Enable-VMReplication, Windows Server 2012",
        "learn.microsoft.com/powershell/module/hyper-v/enable-vmreplication?view=windowsserver2012-ps",
    ),
    "S420": Source(
        "Microsoft: Upgrade virtual machine version in Hyper-V on Windows or Windows Server",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/deploy/"
        "upgrade-virtual-machine-version-in-hyper-v-on-windows-or-windows-server",
    ),
    "S421": Source(
        "Hyper-V's error message for a VM with more processors than its host, in a user's report (2024)",
        "github.com/canonical/multipass/issues/3352",
    ),
    "S422": Source(
        "Microsoft: Upgrade a Windows Server failover cluster with a cluster OS rolling upgrade",
        "learn.microsoft.com/windows-server/failover-clustering/cluster-operating-system-rolling-upgrade",
    ),
    "S430": Source(
        "HPE: NimbleOS help, Timeout Values",
        "infosight.hpe.com/InfoSight/media/cms/active/public/pubs_NimbleOS_5.0.x_Help.whz/wbi1486590879561.html",
    ),
    "S440": Source(
        "Microsoft: Set up IP addressing to connect to a secondary on-premises site after failover",
        "learn.microsoft.com/azure/site-recovery/hyper-v-vmm-networking",
    ),
    "S441": Source(
        "Microsoft: Site Recovery Deployment Planner report for Hyper-V, initial replication batching",
        "learn.microsoft.com/azure/site-recovery/hyper-v-deployment-planner-analyze-report",
    ),
    "S442": Source(
        "Microsoft: Msvm_ReplicationSettingData class",
        "learn.microsoft.com/windows/win32/hyperv_v2/msvm-replicationsettingdata",
    ),
    "S450": Source(
        "Microsoft: Supported Windows guest operating systems for Hyper-V",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/"
        "supported-windows-guest-operating-systems-for-hyper-v-on-windows",
    ),
    "S451": Source(
        "Microsoft: Create Hyper-V VHD Set files",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/manage/create-vhdset-file",
    ),
    "S520": Source(
        "Microsoft: Configure virtual machine settings in the VMM compute fabric (availability options)",
        "github.com/MicrosoftDocs/SystemCenterDocs/blob/main/SystemCenterDocs/vmm/vm-settings.md",
    ),
    "S521": Source(
        "Microsoft: MinimumPreemptorPriority and MinimumNeverPreemptPriority",
        "learn.microsoft.com/previous-versions/windows/desktop/mscs/clusters-minimumpreemptorpriority; "
        "learn.microsoft.com/previous-versions/windows/desktop/mscs/clusters-minimumneverpreemptpriority",
    ),
    "S522": Source(
        "Working Hard In IT: Understanding Virtual Machine Priority and Preemption Behavior",
        "blog.workinghardinit.work/2013/02/11/understanding-virtual-machine-priority-and-preemption-behavior",
    ),
    "S523": Source(
        "Microsoft: Configuring How VMs Are Moved when a Node is Drained",
        "techcommunity.microsoft.com/t5/failover-clustering/configuring-how-vms-are-moved-when-a-node-is-drained/"
        "ba-p/371848",
    ),
    "S530": Source(
        "Microsoft: Windows 11 requirements",
        "learn.microsoft.com/windows/whats-new/windows-11-requirements",
    ),
    "S531": Source(
        "ICT Power: moving Hyper-V VMs with a virtual TPM between hosts (in Italian)",
        "www.ictpower.it/?p=302011",
    ),
    "S532": Source(
        "Veeam Community: Recovering Data: Failover Plans",
        "community.veeam.com/veeam-data-platform-fundamentals-167/recovering-data-failover-plans-10195",
    ),
    "S533": Source(
        "Microsoft's disaster-recovery rights of November 2015, as quoted in a forum and a licence calculator",
        "republicofit.com/post/126657; www.sebit.uk/ws-license-calc.html",
    ),
    "S534": Source(
        "Altaro and ITPro Today: choosing between compression and SMB for live migration",
        "www.altaro.com/hyper-v/quick-tip-live-migration-performance; "
        "itprotoday.com/server-virtualization/when-to-use-smb-live-migration",
    ),
    "S550": Source(
        "Microsoft: Set-SmbBandwidthLimit",
        "learn.microsoft.com/powershell/module/smbshare/set-smbbandwidthlimit",
    ),
    "S570": Source(
        "Microsoft: Configure processor compatibility mode in Hyper-V virtual machines",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/configure-processor-compatibility-mode",
    ),
    "S571": Source(
        "Broadcom and OpenStack: the CPU instructions that Windows Server 2025 and RHEL 9 need to boot",
        "knowledge.broadcom.com/external/article/391911; "
        "lists.openstack.org/archives/list/openstack-discuss@lists.openstack.org/message/"
        "ISGZZOFNQR7BA3AYRPDXQFXV5S7MWZ2G",
    ),
    "S572": Source(
        "Microsoft: Best Practices for running Linux on Hyper-V",
        "learn.microsoft.com/windows-server/virtualization/hyper-v/best-practices-for-running-linux-on-hyper-v",
    ),
    "S573": Source(
        "Working Hard In IT: Set the preferred site for a CSV in a site-aware stretched failover cluster",
        "blog.workinghardinit.work/tag/csv",
    ),
    "S574": Source(
        "Microsoft: Control Live Migration SMB Bandwidth cluster-wide",
        "learn.microsoft.com/windows-server/failover-clustering/configure-live-migration-smb-bandwidth",
    ),
    "S575": Source(
        "Microsoft: Deploy a quorum witness",
        "learn.microsoft.com/windows-server/failover-clustering/deploy-quorum-witness",
    ),
    "S576": Source(
        "Microsoft: Considerations and known issues when using Credential Guard",
        "learn.microsoft.com/windows/security/identity-protection/credential-guard/considerations-known-issues",
    ),
    "S585": Source(
        "Microsoft: Update Azure Stack HCI clusters, offline update of all servers",
        "github.com/MicrosoftDocs/azure-stack-docs/blob/e6a9e7c160/azure-stack/hci/manage/update-cluster.md",
    ),
    "S586": Source(
        "Microsoft: Use Enhanced Log in Storage Replica",
        "learn.microsoft.com/windows-server/storage/storage-replica/storage-replica-enhanced-log",
    ),
    "S587": Source(
        "HPE Primera and 3PAR help: Hosts", "www.hpe.com/psnow/resources/ebooks/a00114824en_us_v2/hosts_about.html"
    ),
    "S588": Source(
        "NetApp: Guidelines for using LUN multiprotocol type",
        "docs.netapp.com/ontap-9/topic/com.netapp.doc.onc-sm-help-930/GUID-BA361B17-0EC4-4EA0-9BE1-7CF47764629B.html",
    ),
    "S590": Source(
        "Microsoft: What's New in Failover Clustering in Windows Server 2012 R2",
        "learn.microsoft.com/previous-versions/windows/it-pro/windows-server-2012-r2-and-2012/dn265972(v=ws.11)",
    ),
    "S595": Source(
        "Veeam Backup & Replication 13 User Guide: the security and compliance checks",
        "helpcenter.veeam.com/docs/vbr/userguide/best_practices_analyzer.html",
    ),
    "S596": Source(
        "Veeam Backup & Replication 13 User Guide: platform support for Hyper-V",
        "helpcenter.veeam.com/docs/vbr/userguide/platform_support_hv.html",
    ),
    "S597": Source(
        "Microsoft support team: Behavior of Dynamic Witness on Windows Server 2012 R2 Failover Clustering",
        "learn.microsoft.com/archive/blogs/askcore/"
        "behavior-of-dynamic-witness-on-windows-server-2012-r2-failover-clustering-3",
    ),
    "S598": Source(
        "Microsoft: What is a quorum witness?",
        "learn.microsoft.com/windows-server/failover-clustering/what-is-quorum-witness",
    ),
    "S605": Source(
        "Microsoft: Determining the Interval (Active Directory site links)",
        "technet.microsoft.com/cs-cz/windows-server-docs/identity/ad-ds/plan/determining-the-interval",
    ),
    "S620": Source(
        "Microsoft, Ben Armstrong: Protected Networks in Windows Server 2012 R2",
        "blogs.msdn.microsoft.com/virtual_pc_guy/2014/03/11/protected-networks-in-windows-server-2012-r2",
    ),
    "S621": Source(
        "Microsoft support team on a cluster with a witness disk whose nodes lose contact",
        "blogs.technet.com/b/askcore/archive/2012/02/24/what-s-going-on-with-my-cluster.aspx",
    ),
}


def titled(reference: str) -> str:
    """Return a source's number and title, such as ``S38 SRDF overview``. Titles are not translated."""
    source = SOURCES.get(reference)
    return f"{reference} {source.title}" if source else reference


def vendor_documents(references: Iterable[str]) -> tuple[str, ...]:
    """Return the references that a vendor publishes at a known address, once each. Any other is an assumption."""
    return tuple(reference for reference in dict.fromkeys(references) if SOURCES[reference].vendor_addresses)


def cited(source: str) -> Message:
    """Turn the citation of a simulation step into a readable list.

    Rows of the storage decision table come first, then the publications. A step that cites neither, or that
    rests on an assumption as well, is marked as engineering judgement.
    """
    rows = tuple(_ROW.findall(source))
    parts: list[str | Message] = []
    if rows:
        parts.append(
            msg_n("storage decision table, row {rows}", "storage decision table, rows {rows}", len(rows), rows=rows)
        )
    elif "#decision-table" in source:
        parts.append(msg("storage decision table"))
    parts.extend(titled(reference) for reference in _NUMBER.findall(source))
    if source.endswith("assumed") or not parts:
        parts.append(msg("engineering judgement"))
    return as_message(tuple(parts))


_ROW = re.compile(r"\bD\d+\b")
_NUMBER = re.compile(r"\bS\d+\b")
