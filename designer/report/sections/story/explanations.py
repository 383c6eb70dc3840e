"""The paragraphs that explain a design's mechanisms to a client.

Prose explains, and tables give figures. So an explanation is written once for a mechanism, and takes names but no
computed figure. ``designer.assessment.mechanisms`` chooses it, and a function returns None where none fits.
``tests/property/test_explanations.py`` checks each claim in the engine.
"""

from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.mechanisms import (
    Addresses,
    Copying,
    ServerRecovery,
    SiteQuorum,
    addresses_of,
    copying_of,
    has_uncopied_vms,
    mirroring_kind,
    server_recovery,
    site_quorum,
)
from designer.base.texts import Message, msg, msg_n, sentences
from designer.film.walkthrough import FinishedRun
from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.kinds.active_active import ActiveActive
from designer.infrastructure.storage.kinds.cluster_enabler import ClusterEnabler
from designer.infrastructure.storage.kinds.pool import CampusPool
from designer.infrastructure.storage.kinds.storage_replica import StorageReplica
from designer.infrastructure.storage.kinds.stretched_pools import StretchedPools
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.infrastructure.two_clusters.clusters import clusters_of, is_single_host
from designer.model.design import Design
from designer.model.health import is_copy_behind
from designer.model.scenario import ActionKind
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.evaluation.name_lists import named

_AT_OWN_SITE = msg(
    "The failed server stops sending heartbeats, so the cluster restarts that server's VMs elsewhere at the same "
    "site. For a VM this is like a power cut: it boots from its disk, and what it had saved is still there."
)
_SERVER_RECOVERIES: dict[ServerRecovery, Message | SiteText] = {
    ServerRecovery.AT_OWN_SITE: SiteText(
        _AT_OWN_SITE,
        msg(
            "The failed server stops sending heartbeats, so the cluster restarts that server's VMs elsewhere in the "
            "same rack. For a VM this is like a power cut: it boots from its disk, and what it had saved is still "
            "there."
        ),
    ),
    ServerRecovery.AT_OTHER_SITE: SiteText(
        msg(
            "The cluster misses the server's heartbeat. No other server at its site can take its VMs, so they restart "
            "at the other site. For a VM this is like a power cut: it boots from its disk."
        ),
        msg(
            "The cluster misses the server's heartbeat. No other server in its rack can take its VMs, so they restart "
            "in the other rack. For a VM this is like a power cut: it boots from its disk."
        ),
    ),
    ServerRecovery.AT_BOTH_SITES: SiteText(
        msg(
            "The failed server stops sending heartbeats, so the cluster restarts that server's VMs. Some find room at "
            "their own site, and the rest go to the other one. For a VM this is like a power cut: it boots from its "
            "disk."
        ),
        msg(
            "The failed server stops sending heartbeats, so the cluster restarts that server's VMs. Some find room in "
            "their own rack, and the rest go to the other one. For a VM this is like a power cut: it boots from its "
            "disk."
        ),
    ),
    ServerRecovery.FROM_REPLICAS: msg(
        "No other server at its site can take over, so the VMs stay off until an administrator starts their replicas "
        "at the standby site. Changes that had not been sent there are lost."
    ),
    ServerRecovery.AFTER_FORCED_QUORUM: msg(
        "Without this server the cluster has no majority of its votes, so it stops all VMs. An administrator forces "
        "it to start on the servers that remain, and the VMs boot from their disks."
    ),
}
SITE_QUORUMS = {
    SiteQuorum.OWN_MAJORITY: msg("The remaining servers hold most of the cluster's votes, so the cluster carries on."),
    SiteQuorum.WITH_WITNESS: msg(
        "The remaining servers and the witness together hold most of the cluster's votes, so the cluster carries on."
    ),
    SiteQuorum.FORCED: msg(
        "The remaining servers do not hold most of the cluster's votes. They cannot tell a disaster from a broken "
        "link, so they stop rather than risk running a VM twice. An administrator confirms the loss, and forces the "
        "cluster to start on them."
    ),
}
PROMOTED_BY_HAND = msg("The second copy of the data has to be made writable by hand.")
_REVERSED_BY_REPLICA = msg("Storage Replica makes the second copy of the data writable.")
STORAGE_TAKEOVERS: dict[type[StorageKind] | None, Message] = {
    ActiveActive: msg("The remaining array already has the data, and goes on serving it."),
    StorageReplica: _REVERSED_BY_REPLICA,
    StretchedPools: _REVERSED_BY_REPLICA,
    ClusterEnabler: msg("The Cluster Enabler makes the second copy of the data writable."),
    CampusPool: msg("The drives in the remaining rack already hold a complete copy of the data."),
}
FAILED_OVER_BY_HAND = msg(
    "Nothing starts automatically, because the standby site cannot tell a disaster from a broken link. An "
    "administrator confirms the loss and starts the replicas, which boot as after a power cut. Changes that had not "
    "been sent are lost."
)
_RESTART = msg("The stopped VMs then start from that copy, as they would after a power cut.")
_ADDRESSES = {
    Addresses.KEPT: msg("The VMs keep their IP addresses, so users only have to reconnect."),
    Addresses.SUBNET_MOVED: msg(
        "The VMs keep their IP addresses, so users can reconnect once the network team has moved the VMs' subnet to "
        "the standby site."
    ),
    Addresses.CHANGED: msg(
        "The VMs get different IP addresses after the failover, so users can reconnect only once DNS and the firewall "
        "rules have been updated."
    ),
}


def every_day_explanation(design: Design) -> Message | None:
    """Say what happens to a write."""
    if design.is_single_site:
        if is_single_host(design):
            return None
        return msg(
            "The servers share their storage, so a VM's disks are not tied to the server that runs it. They also "
            "exchange heartbeats, by which they notice when one of them stops."
        )

    match copying_of(design):
        case Copying.SYNCHRONOUS:
            mirrored = SiteText(
                msg(
                    "Each write is saved at both sites before it is confirmed to the VM. This delays every write "
                    "slightly, but the second copy is complete as long as the link between the sites works."
                ),
                msg(
                    "Each write goes to drives in both racks before the VM is told that it is saved. Either rack "
                    "therefore holds a complete copy."
                ),
            )
            copying = worded_for(mirrored, design)
        case Copying.ASYNCHRONOUS:
            copying = msg(
                "A write is saved at one site first, and sent to the other shortly afterwards. The VMs do not wait "
                "for the link, but the second copy is always a little behind."
            )
        case Copying.REPLICAS:
            copying = msg(
                "{product} sends the VMs' changes to the standby site at regular intervals. The copies there, called "
                "replicas, are switched off. The VMs do not wait for the link, but the replicas are always a little "
                "behind.",
                product=clusters_of(design).settings.title,
            )
        case None:
            return None
    exception = msg("Some VMs are not copied in this way, and have their disks at one site only.")
    return sentences(copying, _stale_copies_text(design), exception if has_uncopied_vms(design) else None)


def _stale_copies_text(design: Design) -> Message | None:
    behind = [lun.id for lun in design.luns if is_copy_behind(lun)]
    if not behind:
        return None
    return msg_n(
        "At present, this does not hold for {volumes}, whose second copy is out of date.",
        "At present, this does not hold for {volumes}, whose second copies are out of date.",
        len(behind),
        volumes=named(design, behind),
    )


def server_failure_explanation(design: Design, failure: Effect) -> Message | None:
    recovery = server_recovery(design, failure)
    if recovery is None:
        return None
    leaves_site = recovery not in {ServerRecovery.AT_OWN_SITE, ServerRecovery.AFTER_FORCED_QUORUM}
    return sentences(worded_for(_SERVER_RECOVERIES[recovery], design), _users_text(design) if leaves_site else None)


def site_loss_explanation(variant: Assessment, site_loss: Effect, run: FinishedRun) -> Message | None:
    """Say who decides, what becomes of the storage, and how users reach the VMs. The ``run`` has their recovery."""
    design = variant.design
    if not _have_vms_changed_site(design, run):
        return None
    if design.replica is not None:
        return sentences(FAILED_OVER_BY_HAND, _users_text(design))

    quorum = site_quorum(variant, site_loss)
    storage = PROMOTED_BY_HAND if _is_promoted_by_hand(run) else STORAGE_TAKEOVERS.get(mirroring_kind(design))
    if quorum is None or storage is None:
        return None
    return sentences(SITE_QUORUMS[quorum], storage, _RESTART, _users_text(design))


def _have_vms_changed_site(design: Design, run: FinishedRun) -> bool:
    sites = design.site_by_node
    return any(sites[vm.node] != sites[design.vm(vm.id).node] and vm.down_since_us is None for vm in run.end.vms)


def _is_promoted_by_hand(run: FinishedRun) -> bool:
    repairs = (result.action.target for result in run.actions if result.action.kind is ActionKind.REPAIR)
    return any(target.startswith(LossKind.PROMOTE) for target in repairs)


def _users_text(design: Design) -> Message | None:
    addresses = addresses_of(design)
    return None if addresses is None else _ADDRESSES[addresses]
