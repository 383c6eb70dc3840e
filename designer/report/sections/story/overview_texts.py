"""What a design is made of and what it does, in a paragraph each. Like the ``explanations``, they have no result."""

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.mechanisms import Copying, copying_of, has_uncopied_vms, mirroring_kind
from designer.assessment.recovery import Means
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.witness_question import has_outside_witness
from designer.assessment.worst_case_texts import lost_site_name
from designer.base.texts import Message, msg, msg_n, sentences
from designer.comparison.proposal.products import has_own_disks, storage_of
from designer.comparison.proposal.start import counts_of, product_of
from designer.infrastructure.storage.kinds.active_active import ActiveActive
from designer.infrastructure.storage.kinds.cluster_enabler import ArrayPair, ClusterEnabler
from designer.infrastructure.storage.kinds.pool import CampusPool
from designer.infrastructure.storage.kinds.storage_replica import StorageReplica
from designer.infrastructure.storage.kinds.stretched_pools import StretchedPools
from designer.infrastructure.storage.racks import SiteText, spans_racks, worded_for
from designer.infrastructure.topology.iscsi import storage_network_name
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.policy import FailureCase, QuorumMode
from designer.model.requirements import AcceptedStorage
from designer.model.unknowns import has_unknown_failover
from designer.report.sections.by_architecture.lookup import writer_of


def structure_text(design: Design) -> Message:
    """Say where the servers are, what copies the data, and what the witness is for."""
    return sentences(writer_of(design).introduction(design), _copying_text(design), _witness_text(design))


def option_text(design: Design) -> Message | None:
    """Say in a line where an option has its servers and its data."""
    if not design.nodes:
        return None
    introduction, product = writer_of(design).introduction(design), product_of(design)
    if product is None or has_unknown_failover(design):
        return introduction
    if storage_of(product) is AcceptedStorage.S2D or has_own_disks(product, max(counts_of(design))):
        return sentences(introduction, msg("The data is on the servers' own drives."))
    if storage_of(product) is AcceptedStorage.ANY:
        return introduction
    on_arrays = msg_n(
        "The data is on a storage array, which the servers reach over {network}.",
        "The data is on storage arrays, which the servers reach over {network}.",
        len(design.arrays),
        network=storage_network_name(design),
    )
    return sentences(introduction, on_arrays)


def _copying_text(design: Design) -> Message | None:
    """Say what holds the data at the two sites, and what copies it."""
    if copying_of(design) is Copying.REPLICAS:
        return msg(
            "Each site has its own storage and works without the other. {product} keeps copies of the VMs at the "
            "standby site.",
            product=clusters_of(design).settings.title,
        )
    texts = {
        ActiveActive: msg(
            "Each site has its own storage array. The two arrays mirror each other, and the servers see them as one."
        ),
        StorageReplica: msg(
            "Each site has its own storage array. Storage Replica, which is part of Windows Server, copies the data "
            "from one to the other."
        ),
        StretchedPools: msg(
            "The servers' own drives form a storage pool at each site. Storage Replica, which is part of Windows "
            "Server, copies the data from one pool to the other."
        ),
        CampusPool: msg("The servers' own drives form one storage pool, which keeps copies of the data in both racks."),
        ClusterEnabler: msg(
            "Each site has its own storage array, and one array copies each volume to the other. The vendor's Cluster "
            "Enabler lets the cluster reverse that direction when a VM changes site."
        ),
        ArrayPair: msg(
            "Each site has its own storage array, and one array copies each volume to the other. The cluster cannot "
            "reverse that direction by itself."
        ),
    }
    kind = mirroring_kind(design)
    return None if kind is None else texts.get(kind)


def _witness_text(design: Design) -> Message | None:
    has_votes = design.cluster.quorum.mode is not QuorumMode.DISK_ONLY
    if design.witness is None or not design.is_stretched or not has_votes or has_unknown_failover(design):
        return None
    voting = msg("If the servers lose contact, they vote on which of them go on running the VMs.")
    if not has_outside_witness(design):
        return sentences(voting, msg("A witness adds a vote that breaks a tie."))
    outside = SiteText(
        msg("A witness outside both sites adds a vote that breaks a tie."),
        msg("A witness outside both racks adds a vote that breaks a tie."),
    )
    return sentences(voting, worded_for(outside, design))


def behaviour_text(variant: Assessment) -> Message | None:
    """Say where the data is, and what the worst failure of a server and of a site does."""
    if not variant.failure_classes or variant.idle_count or judged_table(variant).cannot_fail_over:
        return None
    texts = (_data_text(variant.design), _server_text(variant), _site_text(variant))
    return sentences(*texts) if any(texts) else None


def _data_text(design: Design) -> Message | None:
    copying = copying_of(design)
    if copying is None:
        return None
    if copying is not Copying.SYNCHRONOUS:
        if has_uncopied_vms(design):
            return msg("The protected VMs' data reaches the other site after a short delay.")
        return msg("What the VMs write is copied to the other site shortly afterwards.")
    if has_uncopied_vms(design):
        return msg("Everything that the protected VMs write is stored at both sites.")
    stored_twice = SiteText(
        msg("Everything that the VMs write is stored at both sites."),
        msg("Everything that the VMs write is stored in both racks."),
    )
    return worded_for(stored_twice, design)


def _worst_means(variant: Assessment, row_id: RowId) -> Means | None:
    row = judged_table(variant).overall(row_id)
    recoveries = row.figures.recoveries if row and row.figures else ()
    return max((recovery.means for recovery in recoveries), default=None)


def _server_text(variant: Assessment) -> Message | None:
    means = _worst_means(variant, RowId.SERVER)
    if means is None or means is Means.UNAFFECTED:
        return None
    if means > Means.MANUAL:
        return msg("If a server fails, VMs can stay off until it is repaired or they are restored.")
    if means is Means.MANUAL:
        return msg("If a server fails, an administrator may have to restart the VMs.")
    failures = variant.singles.of(FailureKind.NODE)
    if any(failure.left_out or failure.off_as_configured for failure in failures):
        return msg("If a server fails, the protected VMs restart automatically.")
    if not any(failure.moved_count for failure in failures):
        return msg("If a server fails, its VMs restart automatically on another one.")
    may_move = SiteText(
        msg("If a server fails, its VMs restart automatically, if need be at the other site."),
        msg("If a server fails, its VMs restart automatically, if need be in the other rack."),
    )
    return worded_for(may_move, variant.design)


def _site_text(variant: Assessment) -> Message | None:
    design, means = variant.design, _worst_means(variant, RowId.SITE)
    if design.is_single_site:
        return msg("All servers are at one site, so its loss stops every VM.")
    if means is None or means is Means.UNAFFECTED:
        return None
    if means > Means.MANUAL:
        text = SiteText(
            msg("If a site is lost, VMs can stay off until it is repaired or they are restored."),
            msg("If a rack is lost, VMs can stay off until it is repaired or they are restored."),
        )
    elif design.replica is not None:
        return msg("If the primary site is lost, an administrator starts the copies at the standby site.")
    elif means is Means.MANUAL and (site := _only_site_that_needs_administrator(variant)):
        return msg("If {site} is lost, an administrator must restart the VMs at the other site.", site=site)
    elif means is Means.MANUAL:
        text = SiteText(
            msg("If a site or its storage is lost, an administrator may have to restart the VMs at the other site."),
            msg("If a rack is lost, an administrator may have to restart the VMs in the other rack."),
        )
    elif any(failure.takeovers for failure in variant.singles.in_case(FailureCase.SITE)):
        return msg("If a site is lost, recovery is automatic.")
    else:
        text = SiteText(
            msg("If a site is lost, the other one takes over automatically."),
            msg("If a rack is lost, the other one takes over automatically."),
        )
    return worded_for(text, design)


def _only_site_that_needs_administrator(variant: Assessment) -> str | None:
    losses = [loss for loss in variant.singles.of(FailureKind.SITE) if not loss.is_automatic]
    sites = [lost_site_name(variant.design, loss) for loss in losses]
    return sites[0] if len(sites) == 1 and not spans_racks(variant.design) else None
