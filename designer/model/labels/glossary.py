"""The glossary: technical terms that stay English in every language, with their definitions."""

from msgspec import Struct

from designer.base.texts import Message, msg


class Term(Struct, frozen=True):
    """A term, its definition and its sources."""

    name: str
    meaning: Message
    references: tuple[str, ...] = ()


TERMS: tuple[Term, ...] = (
    Term(
        "Blackout",
        msg("The pause during a migration in which the VM does not respond. Sessions survive a short blackout."),
        ("S18",),
    ),
    Term(
        "Cluster Enabler",
        msg(
            "Software on every server that swaps the R1/R2 roles when a group moves to the other site: SRDF/CE or "
            "MirrorView/CE."
        ),
        ("S34",),
    ),
    Term(
        "Cluster Shared Volume",
        msg(
            "A volume that VMs on several servers can use at the same time. Without it, each VM needs its own LUN to "
            "move independently."
        ),
    ),
    Term(
        "Domino",
        msg(
            "A replication mode that stops writes as soon as they cannot be replicated. No data is lost, but every "
            "link failure is an outage."
        ),
        ("S59",),
    ),
    Term(
        "Dynamic Memory",
        msg(
            "A Hyper-V feature that adjusts a VM's memory to its demand, within limits. After a failure, more VMs fit "
            "on the surviving servers."
        ),
        ("S51",),
    ),
    Term(
        "Dynamic quorum",
        msg(
            "From Windows Server 2012 on, votes are recalculated after each failure. It does not help if half of the "
            "votes are lost at once."
        ),
        ("S42",),
    ),
    Term(
        "Fabric",
        msg(
            "An independent network of SAN switches between servers and arrays. Dual fabrics tolerate the failure of "
            "one."
        ),
    ),
    Term(
        "Failback",
        msg(
            "Moving back to the original server or site after a failure. It causes a second interruption, so an "
            "administrator should schedule it."
        ),
        ("S8",),
    ),
    Term(
        "Failover",
        msg("Restarting a failed server's workload on another server. It is a restart, not a Live Migration."),
        ("S8",),
    ),
    Term(
        "Forced quorum",
        msg(
            "Manually starting a cluster partition that has no majority. The administrator must first make sure that "
            "the other partition is down."
        ),
        ("S42",),
    ),
    Term(
        "HBA",
        msg("Host bus adapter: a server's adapter for the storage network."),
    ),
    Term(
        "Heartbeat",
        msg(
            "Periodic messages that servers exchange to detect failures. After several missed heartbeats, a server is "
            "declared down."
        ),
        ("S47",),
    ),
    Term(
        "Hyper-V Replica",
        msg("Asynchronous replication of VMs to another cluster or host. An administrator starts each failover."),
        ("S270",),
    ),
    Term(
        "Hyper-V Replica Broker",
        msg("The clustered role that tells the sender which server holds a replica. A single host needs none."),
        ("S272",),
    ),
    Term(
        "Link limbo",
        msg("How long a replication link may be down before the pair is suspended. Writes are held during this time."),
        ("S32",),
    ),
    Term(
        "Live Migration",
        msg(
            "Moving a running VM to another server: its memory is copied in rounds while it runs, followed by a brief "
            "pause."
        ),
        ("S12",),
    ),
    Term(
        "LUN",
        msg("A volume that an array presents to servers. A replicated LUN has a copy on the other site's array."),
    ),
    Term(
        "MirrorView",
        msg("Replication for CLARiiON and VNX arrays: /S synchronous, /A asynchronous."),
        ("S37",),
    ),
    Term(
        "Node",
        msg("A server that is a member of the cluster."),
    ),
    Term(
        "NodeWeight",
        msg("Whether a server has a vote: 1 or 0. On 2008 R2 it needs a hotfix."),
        ("S45",),
    ),
    Term(
        "NUMA",
        msg(
            "Non-uniform memory access: each CPU accesses its local memory faster. A VM larger than one NUMA node "
            "runs slower."
        ),
        ("S54",),
    ),
    Term(
        "Planned failover",
        msg("A move to the replica without data loss: the VM shuts down, sends its last changes and boots there."),
        ("S271",),
    ),
    Term(
        "Prevent quorum",
        msg(
            "A start option that lets a server join a running cluster but never form one. It is used after forced "
            "quorum."
        ),
        ("S42",),
    ),
    Term(
        "Quick Migration",
        msg(
            "The VM's state is saved to disk, the disk moves to another server, and the VM is restored there. It is "
            "down throughout."
        ),
        ("S9",),
    ),
    Term(
        "Quorum",
        msg(
            "The majority of votes that a cluster partition needs to keep running. It prevents two partitions from "
            "running the same VM."
        ),
        ("S42", "S43"),
    ),
    Term(
        "R1, R2",
        msg(
            "The source and target of a replicated LUN. Hosts write to R1; a failover or planned move swaps the roles."
        ),
        ("S26",),
    ),
    Term(
        "RPO",
        msg(
            "Recovery point objective: the maximum acceptable data loss, as a time. Synchronous replication targets "
            "zero."
        ),
    ),
    Term(
        "RTO",
        msg("Recovery time objective: the longest acceptable outage (a target, not a result)."),
    ),
    Term(
        "SAN",
        msg("Storage area network: the network between servers and arrays."),
    ),
    Term(
        "Split brain",
        msg("Two cluster partitions that cannot communicate both run the same VM, and their data diverges."),
        ("S42",),
    ),
    Term(
        "SRDF",
        msg("Replication for the Symmetrix family: /S synchronous, /A asynchronous, /Metro writable at both sites."),
        ("S32", "S36"),
    ),
    Term(
        "Storage Replica",
        msg("Replication built into Windows Server from 2016 on; it needs no array-based replication."),
        ("S56",),
    ),
    Term(
        "Witness",
        msg(
            "An additional quorum vote held by a file share, a disk or the cloud. At a third site, it decides which "
            "half keeps running."
        ),
        ("S42", "S44"),
    ),
)
"""In alphabetical order."""
