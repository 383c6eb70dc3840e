"""Rules for the cluster, its nodes and guests (docs/rules.md).

Resource groups are covered by :mod:`designer.analysis.rules.groups`.
"""

from collections.abc import Iterator
from operator import attrgetter

from designer.analysis.figures.survivors import backup_vms_of
from designer.analysis.finding import Severity
from designer.analysis.lookups import cluster_sites, ids, ip_between, is_stretched, site_pairs, swaps_roles
from designer.analysis.rule import Observation, Rule, eras_before
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, sentences
from designer.infrastructure.topology.carriers import carriers_of
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design, oldest_era
from designer.model.era import Era, facts, rolling_upgrades
from designer.model.node import Edition, has_edition
from designer.model.policy import EnablerProduct, FailoverPolicy, Validation
from designer.model.reference import limits
from designer.model.reference.cpu_generations import suits_windows_version
from designer.model.reference.guests import normalised_guest
from designer.model.reference.limits import Standing
from designer.model.witness import WitnessKind
from designer.resilience.cluster.votes import witness_vote_configured
from designer.resilience.evaluation.name_lists import named
from designer.resilience.failover.options import policy_of

_ORDER = list(Era)
_SAME_VERSION = {Era.W2008R2SP1: Era.W2008R2}


def edition_without_clustering(design: Design) -> Iterator[Observation]:
    """CL01: up to 2008 R2 clustering came with Enterprise, Datacenter and Hyper-V Server only."""
    wrong = [n for n in design.nodes if n.edition is Edition.STANDARD and not facts(n.os).standard_edition_clusters]
    if wrong:
        yield Observation(
            ids(wrong),
            msg(
                "The Standard edition of {os} has no failover clustering: {nodes} cannot join the cluster.",
                nodes=named(design, ids(wrong)),
                os=facts(wrong[0].os).label,
            ),
            msg("Use the Enterprise or Datacenter edition, or Hyper-V Server."),
        )


def edition_that_does_not_exist(design: Design) -> Iterator[Observation]:
    """CL23: Enterprise ended with 2008 R2, the free Hyper-V Server with 2019."""
    wrong = [node for node in design.nodes if not has_edition(node.os, node.edition)]
    for nodes in group_by(wrong, lambda node: node.edition).values():
        yield Observation(
            ids(nodes),
            msg(
                "{os} does not exist in the edition that is set for {nodes}. Licences are counted for Datacenter.",
                os=facts(nodes[0].os).label,
                nodes=named(design, ids(nodes)),
            ),
            msg("Choose Datacenter, or Standard if each server runs only a few VMs."),
        )


def too_many_nodes(design: Design) -> Iterator[Observation]:
    """CL02: the node limit of the Windows version."""
    oldest = oldest_era(design)
    if oldest is not None and len(design.nodes) > facts(oldest).max_nodes:
        count, most = len(design.nodes), facts(oldest)
        text = msg("The cluster has {n} servers; {os} allows {most}.", n=count, os=most.label, most=most.max_nodes)
        remedy = msg("Split the design into several clusters, or use a newer Windows version.")
        yield Observation(ids(design.nodes), text, remedy)


def mixed_versions(design: Design) -> Iterator[Observation]:
    """CL03: all nodes must run the same Windows version.

    From 2012 R2 on, a rolling upgrade temporarily allows two consecutive versions, which is only a warning. A service
    pack is assumed to count as the same version.
    """
    versions = sorted({_SAME_VERSION.get(node.os, node.os) for node in design.nodes}, key=_ORDER.index)
    if len(versions) <= 1:
        return
    labels = tuple(facts(version).label for version in versions)
    remedy = msg("Install the same version on all servers.")
    if len(rolling_upgrades(versions[0], versions[-1])) == 1:
        text = msg(
            "The servers run {versions}. Mixed versions are meant to be used only during a rolling upgrade.",
            versions=labels,
        )
        yield Observation(ids(design.nodes), text, remedy, Severity.WARNING)
    else:
        text = msg(
            "The servers run different Windows versions: {versions}. They cannot form one cluster.", versions=labels
        )
        yield Observation(ids(design.nodes), text, remedy)


def too_many_vms(design: Design) -> Iterator[Observation]:
    """CL04: the VM limits per cluster, and per node after a site or node failure.

    The fullest survivor hosts at least the mean, so no placement helps if the mean exceeds the limit.
    """
    oldest = oldest_era(design)
    if oldest is None:
        return
    most = facts(oldest)
    count = sum(vm.is_vm for vm in design.vms)
    if count > most.max_vms_per_cluster:
        text = msg(
            "The cluster has {n} VMs; {os} allows {most}.", n=count, os=most.label, most=most.max_vms_per_cluster
        )
        yield Observation((), text, msg("Split the design into several clusters, or use a newer Windows version."))
    fewest, lost, count = _fullest_survivors(design)
    if fewest and -(-count // fewest) > most.max_vms_per_host:
        text = msg_n(
            "After {lost} fails, {n} server hosts {vms} VMs; {os} allows {most} per server.",
            "After {lost} fails, {n} servers host {vms} VMs; {os} allows {most} per server.",
            fewest,
            lost=design.name_of(lost),
            vms=count,
            os=most.label,
            most=most.max_vms_per_host,
        )
        yield Observation((lost,), text, msg("Add servers to the surviving site, or run fewer VMs."))


def single_node_site(design: Design) -> Iterator[Observation]:
    """CL05: at a single-node site, a node failure causes a cross-site failover."""
    sites = cluster_sites(design)
    counts = {site.id: len(design.nodes_in(site.id)) for site in sites}
    if max(counts.values(), default=0) <= 1:
        return
    for site in sites:
        if counts[site.id] == 1:
            node = design.nodes_in(site.id)[0]
            yield Observation(
                (node.id, site.id),
                msg(
                    "{node} is the only server at {site}. If it fails, its VMs must fail over to another site. While "
                    "{node} is in maintenance, no VM can fail over to {site}.",
                    node=node.name,
                    site=site.name,
                ),
                msg("Add a second server at {site}, or accept the risk.", site=site.name),
            )


def one_node_each(design: Design) -> Iterator[Observation]:
    """CL06: with one node per site (1+1), every node failure causes a cross-site failover."""
    sites = cluster_sites(design)
    if len(sites) > 1 and all(len(design.nodes_in(site.id)) == 1 for site in sites):
        nodes = named(design, ids(design.nodes))
        if swaps_roles(design):
            text = msg(
                "Each site has one server ({nodes}). Every server failure or restart moves its VMs to the other site "
                "and fails over the storage.",
                nodes=nodes,
            )
            remedy = msg(
                "Add a second server at the primary site, so that VMs can fail over within the site and the storage "
                "does not have to fail over."
            )
        else:
            text = msg(
                "Each site has one server ({nodes}). Every server failure or restart moves its VMs to the other site.",
                nodes=nodes,
            )
            remedy = msg("Add a second server at the primary site, so that VMs can fail over within the site.")
        yield Observation(ids(design.nodes), text, remedy)


def enabler_missing(design: Design) -> Iterator[Observation]:
    """CL07: the Cluster Enabler must be installed on all nodes."""
    bare = [node for node in design.nodes if not node.cluster_enabler_installed]
    if bare and design.cluster.enabler.product is not EnablerProduct.NONE:
        yield Observation(
            ids(bare),
            msg(
                "The Cluster Enabler is not installed on {nodes}. Without it, a server cannot take over resource "
                "groups from the other site, either by migration or by automatic failover.",
                nodes=named(design, ids(bare)),
            ),
            msg(
                "Install it on all servers. Use the Configure Cluster Enabler wizard, or run the command “geocluster "
                "configure”."
            ),
        )


def guest_without_dynamic_memory(design: Design) -> Iterator[Observation]:
    """CL17: 2008 R2 SP1 supports Dynamic Memory only for listed guests; others stay at their startup memory."""
    if not any(node.os is Era.W2008R2SP1 for node in design.nodes):
        return
    wrong = [
        vm
        for vm in design.vms
        if vm.memory.is_dynamic
        and vm.is_vm
        and vm.guest_os
        and not any(guest in normalised_guest(vm.guest_os) for guest in limits.DYNAMIC_MEMORY_GUESTS)
    ]
    if wrong:
        yield Observation(
            ids(wrong),
            msg(
                "Dynamic Memory is not supported for the guest OS of {vms} ({guests}) on 2008 R2 SP1 hosts. These VMs "
                "stay at their startup memory.",
                vms=named(design, ids(wrong)),
                guests=tuple(dict.fromkeys(vm.guest_os for vm in wrong)),
            ),
            msg("Give these VMs static memory, or upgrade the guest OS."),
        )


def validation_not_passed(design: Design) -> Iterator[Observation]:
    """CL16: support requires passed validation; a multi-site cluster may skip the storage tests."""
    state = design.cluster.validation
    if state is Validation.PASSED_WITHOUT_STORAGE and not is_stretched(design):
        yield Observation(
            ids(design.nodes),
            msg(
                "Cluster validation skipped the storage tests. Only a multi-site cluster may skip them, so this "
                "single-site cluster is not supported."
            ),
            msg("Run validation including the storage tests."),
        )
    if state in {Validation.FAILED, Validation.OMITTED} and design.nodes:
        yield Observation(
            ids(design.nodes),
            msg("The cluster validation failed. The cluster is not supported until it passes.")
            if state is Validation.FAILED
            else msg("Cluster validation was skipped. The cluster is not supported without it."),
            msg("Run validation on all servers; a two-site cluster may skip the storage tests."),
        )


def name_services_inside(design: Design) -> Iterator[Observation]:
    """CL19: after a full power failure, domain controllers and DNS that run only as clustered VMs start last.

    Up to 2008 R2 the cluster cannot start without them. Later it can, but a file share or cloud witness may be
    unreachable. A non-clustered VM starts with its host and breaks the circular dependency, and so does a VM of the
    other of two clusters. A domain controller is known by its service role, or by a name such as DC01.
    """
    if design.cluster.name_services_outside:
        return
    for cluster in each_cluster(design):
        yield from _services_only_in(cluster, design)


def _services_only_in(cluster: Design, design: Design) -> Iterator[Observation]:
    first = limits.STARTS_WITHOUT_DIRECTORY
    starts_alone = oldest_era(cluster) not in eras_before(first.value)
    # Two clusters that each need a domain controller to start cannot help each other.
    waiting = (cluster,) if starts_alone else each_cluster(design)
    clustered = {group.vm for other in waiting for group in other.groups}
    for what, provides, witnesses in STARTUP_DEPENDENCIES:
        serving = [vm for vm in cluster.vms if provides(vm)]
        if serving and all(vm.id in clustered for vm in design.vms if provides(vm)):
            yield Observation(
                ids(serving),
                sentences(
                    msg("{what} run only as VMs of this cluster: {vms}.", what=what, vms=named(design, ids(serving))),
                    _start_without(cluster, witnesses)
                    if starts_alone
                    else msg(
                        "After a full power failure, the cluster cannot start without these VMs, and they cannot "
                        "start without the cluster."
                    ),
                ),
                msg(
                    "Run at least one of them outside the cluster: on a separate machine, or as a non-clustered VM on "
                    "a server's local disk."
                ),
                limit=first if starts_alone else None,
            )


def _start_without(design: Design, dependent: set[WitnessKind]) -> Message:
    """What a cluster that starts without a service still lacks; ``dependent`` are the witnesses that use it."""
    witness = design.witness
    if witness is not None and witness.kind in dependent and witness_vote_configured(design):
        return msg(
            "The witness ({witness}) depends on them, so it may be unreachable after a full power failure. The "
            "cluster then starts only if enough servers return to form a quorum without the witness.",
            witness=witness.name,
        )
    return msg(
        "The cluster and its CSVs can start without these VMs. The risk is that any fault that stops the cluster also "
        "stops these VMs, so their services are missing while you repair it."
    )


STARTUP_DEPENDENCIES = (
    (msg("Domain controllers"), attrgetter("is_domain_controller"), {WitnessKind.FILE_SHARE}),
    (msg("DNS servers"), attrgetter("is_dns_server"), {WitnessKind.FILE_SHARE, WitnessKind.CLOUD}),
)
"""Each service with its name, whether a VM provides it, and the kinds of witness that need it."""


def one_cable_path(design: Design) -> Iterator[Observation]:
    """CL20: with automatic failover, losing LAN and replication together briefly lets both sites write."""
    groups = design.workload.distinct_groups
    policies = {policy_of(design, group) for group in groups} or {design.cluster.enabler.policy}
    if FailoverPolicy.AUTO not in policies or not swaps_roles(design):
        return
    for first, second in site_pairs(design):
        links = ip_between(design, first.id, second.id)
        if design.switches and len({link.route or link.id for link in links}) > 1:
            continue  # the other route keeps the sites connected
        routes = {link.route: link for link in links if link.route}
        for replication in design.replication_links:
            carriers = carriers_of(design, replication)
            lan = next((link for link in links if link in carriers), routes.get(replication.route))
            if lan is not None:
                yield Observation(
                    (replication.id, lan.id),
                    msg(
                        "{replication} and {lan} share the cable route {route}. One cable cut fails both, and with "
                        "automatic failover both sites can write for several seconds.",
                        replication=replication.name,
                        lan=lan.name,
                        route=lan.route or lan.name,
                    ),
                    msg("Run the two links over diverse routes, or restrict cross-site failover."),
                )


def _fullest_survivors(design: Design) -> tuple[int, str, int]:
    """Return the survivors, the failed site or node and the VMs where a node gets the most; 0 if none survives."""
    vms = {vm.id for vm in design.vms if vm.is_vm}
    total = len(design.nodes)
    losses = [(total - len(design.nodes_in(site.id)), site.id) for site in cluster_sites(design)]
    losses += [(total - 1, node.id) for node in design.nodes]
    cases = sorted((left, lost, len(vms - backup_vms_of(design, lost))) for left, lost in losses if left > 0)
    return max(cases, key=lambda case: case[2] / case[0], default=(0, "", 0))


_E, _W, _I = Severity.ERROR, Severity.WARNING, Severity.INFO
_ASSUMED = Standing.JUDGEMENT


def unsuitable_cpus(design: Design) -> Iterator[Observation]:
    """CL47: a vendor supports a server only with the Windows versions of about its own time."""
    unsuitable = [node for node in design.nodes if not suits_windows_version(node)]
    for (family, os), nodes in group_by(unsuitable, lambda node: (node.cpu_family, node.os)).items():
        yield Observation(
            ids(nodes),
            msg(
                "{os} is probably not supported on the CPUs of {nodes} ({family}).",
                os=facts(os).label,
                nodes=named(design, ids(nodes)),
                family=family or msg("model not known"),
            ),
            msg("Check the server vendor's support list, or choose other servers or another Windows version."),
        )


RULES: tuple[Rule, ...] = (
    Rule(
        "CL01",
        _E,
        msg("Edition without failover clustering"),
        edition_without_clustering,
        ("S12",),
        eras=eras_before(Era.W2012),
    ),
    Rule("CL02", _E, msg("Too many servers"), too_many_nodes, ("S55",)),
    Rule("CL03", _E, msg("Different Windows versions"), mixed_versions, (), _ASSUMED),
    Rule("CL04", _E, msg("Too many VMs"), too_many_vms, ("S55",)),
    Rule("CL05", _W, msg("Site with a single server"), single_node_site, ("S1",)),
    Rule("CL06", _W, msg("One server per site"), one_node_each, ("S1",)),
    Rule("CL07", _E, msg("Cluster Enabler not on all servers"), enabler_missing, ("S1",)),
    Rule("CL16", _W, msg("Cluster validation not passed"), validation_not_passed, ("S49",)),
    Rule(
        "CL17",
        _W,
        msg("Guest OS without Dynamic Memory"),
        guest_without_dynamic_memory,
        ("S51",),
        eras=frozenset({Era.W2008R2SP1}),
    ),
    Rule("CL23", _W, msg("Edition not available"), edition_that_does_not_exist, (), Standing.TO_VERIFY),
    Rule("CL47", _W, msg("CPU too old or too new for the Windows version"), unsuitable_cpus, (), _ASSUMED),
    Rule(
        "CL19",
        _W,
        msg("Active Directory or DNS runs only in the cluster"),
        name_services_inside,
        ("S42",),
        judges_names=True,
    ),
    Rule("CL20", _I, msg("LAN and replication share a cable route"), one_cable_path, ("S34",)),
)
