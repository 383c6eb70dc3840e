"""The sentences that several architectures share: scope, quorum, domain, witness and links."""

from collections import Counter
from collections.abc import Iterator

from designer.analysis.lookups import cluster_sites
from designer.analysis.rule import eras_before
from designer.base.texts import Message, msg, msg_n, sentences, with_commas, with_semicolons
from designer.base.units import rate_text
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.defaults.names import at_site_text
from designer.model.defaults.typed_names import is_typed
from designer.model.design import Design, oldest_era
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.network_names import name_service_texts
from designer.model.labels.role_texts import role_counts
from designer.model.policy import QuorumMode
from designer.model.reference import limits
from designer.model.unknowns import has_unknown_witness
from designer.model.witness import WitnessKind
from designer.report.clusters import cluster_at_site, real_clusters
from designer.report.content import Text
from designer.resilience.cluster.votes import initial_votes
from designer.resilience.evaluation.name_lists import named

LOCAL_MAINTENANCE = msg("VMs move to another server of their cluster while they run")
OUTSIDE_THE_CLUSTER = msg("At least one controller with DNS must run outside the cluster.")
_SHARE = msg("with a file share witness")


def cluster_scope(design: Design) -> Message:
    return msg(
        "This document describes the failover cluster {name} for {vms}. It covers the servers at {sites}, "
        "their storage and networks, and how the cluster recovers from failures.",
        name=design.cluster.name,
        vms=role_counts(design.vms, spelled_out=True),
        sites=tuple(site.name for site in design.sites if design.nodes_in(site.id)),
    )


def servers_scope(design: Design) -> Message:
    return msg(
        "This document describes a design for {vms}, which consists of {systems}. It covers the servers, their "
        "storage and networks, and how they recover from failures.",
        systems=tuple(cluster_at_site(cluster) for cluster in each_cluster(design) if cluster.nodes),
        vms=role_counts(design.vms, spelled_out=True),
    )


def quorum_text(design: Design, *remarks: Message, unplaced: Message = _SHARE) -> Text:
    if design.cluster.quorum.mode is QuorumMode.DISK_ONLY:
        return name_of_choice(QuorumMode.DISK_ONLY)
    votes = initial_votes(design)
    voters = msg_n("{n} voting server", "{n} voting servers", votes.total - votes.witness)
    parts = [
        with_commas(voters, witness_phrase(design, unplaced)),
        msg("votes needed: {need} of {total}", need=votes.need, total=votes.total),
    ]
    if design.witness is not None and not votes.witness:
        parts.append(msg("the witness has no vote in normal operation"))
    return with_semicolons(*parts, *remarks)


def witness_phrase(design: Design, unplaced: Message) -> Message:
    """``unplaced`` is the phrase for a file share without a site."""
    witness = design.witness
    if has_unknown_witness(design):
        return msg("with or without a witness (not known)")
    if witness is None:
        return msg("without a witness")
    if witness.kind is WitnessKind.CLOUD:
        return msg("with a cloud witness")
    if witness.kind is WitnessKind.DISK:
        return msg("with a disk witness")
    if witness.is_location_unknown:
        return msg("with a file share witness whose location is unknown")
    if design.share_site is None:
        return unplaced
    return msg("with a file share witness {where}", where=at_site_text(design.name_of(design.share_site)))


def domain_sentences(design: Design, accounts: Message) -> Iterator[Message]:
    if not real_clusters(design):
        yield msg("The servers are members of one domain, and rely on the client's domain controllers and DNS.")
        return
    yield accounts
    if oldest_era(design) in eras_before(limits.STARTS_WITHOUT_DIRECTORY.value):
        yield msg("On this Windows version the cluster cannot start without a domain controller.")
    else:
        yield msg("The cluster can start without a domain controller, but live migration and administration need one.")


def controllers_of(design: Design) -> list[str]:
    return [vm.id for vm in design.vms if vm.is_domain_controller]


def controller_sentences(design: Design) -> Iterator[Message]:
    if controllers := controllers_of(design):
        yield msg_n(
            "The domain controller {vms} runs as a VM on the servers of this design.",
            "The domain controllers {vms} run as VMs on the servers of this design.",
            len(controllers),
            vms=named(design, controllers),
        )


def name_services_need(design: Design, need: Message) -> tuple[Message, Message]:
    return msg("Active Directory and DNS"), sentences(need, *name_service_texts(design))


def witness_needs(cluster: Design, title: Message) -> Iterator[tuple[Message, Message]]:
    witness = cluster.witness
    if witness is not None and witness.kind is WitnessKind.CLOUD:
        yield title, msg("An Azure storage account that every server reaches on TCP 443.")
    elif witness and witness.kind is WitnessKind.FILE_SHARE and (host := witness.hosted_by or witness.site):
        name = cluster.name_of(host)
        where = msg("in {vm}", vm=name) if witness.hosted_by else at_site_text(name)
        need = msg("A file share {where} that every server reaches on TCP 445.", where=where)
        if is_typed(witness.name):
            need = msg(
                "The file share {name} {where}, which every server reaches on TCP 445.", name=witness.name, where=where
            )
        yield title, need


def link_rates(design: Design) -> tuple[Message, ...]:
    """Count the IP links of each bandwidth between the sites that have nodes."""
    ids = {site.id for site in cluster_sites(design)}
    rates = Counter(link.rate_mbit for link in design.network_links if {link.a, link.b} <= ids)
    return tuple(msg("{n} × {rate}", n=count, rate=rate_text(rate)) for rate, count in rates.items())
