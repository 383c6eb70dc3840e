"""Rules for two clusters (docs/storage/hyper-v-replica.md). ``by_architecture`` lists those of Replica alone."""

from collections.abc import Callable, Iterator
from copy import replace
from functools import wraps
from math import ceil

from designer.analysis.bandwidth_remedy import bandwidth_remedy
from designer.analysis.by_architecture import replication_analysis_of
from designer.analysis.figures.replication_link import estimated_rate_text
from designer.analysis.figures.survivors import after_site_loss, left_out_for, not_counted_text
from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.product_labels import RIGHTS_CONDITION
from designer.analysis.rule import Check, Observation, Rule, eras_before
from designer.analysis.tier_findings import group_targets, judged_groups, of_group
from designer.base.grouping import multimap
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import duration_text, exact_duration_text, memory_text, microseconds, rate_text
from designer.infrastructure.backup.plan import backup_share_text
from designer.infrastructure.topology.carriers import management_network
from designer.infrastructure.two_clusters.clusters import Clusters, clusters_of, is_single_host
from designer.infrastructure.two_clusters.links import replica_links, site_links
from designer.infrastructure.two_clusters.sizing import (
    groups_under_replica,
    production_vms,
    replica_load,
    schedule_of,
    vms_by_interval,
)
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.policy import EnablerProduct, FailureCase
from designer.model.reference.limits import REPLICA_HISTORY_2012, Standing
from designer.model.replica import USUAL_INTERVAL_S, ReplicaAuthentication
from designer.model.services import partnered_ids
from designer.model.site import SiteRole
from designer.model.tiers import is_from_backup, tier_groups
from designer.model.workload import VirtualMachine
from designer.model.write_load import DAY_S
from designer.planning.network.routing import carried_roles
from designer.planning.sizing.array_need import needed_gib
from designer.planning.sizing.links import is_wan_short, wan_need_mbit
from designer.resilience.cluster.admission import needed_mib
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.evaluation.name_lists import named
from designer.resilience.failover.replica_logs import seconds_until_full
from designer.resilience.network.ports import needed_ports


def _with_clusters(check: Callable[[Design, Clusters], Iterator[Observation]]) -> Check:
    @wraps(check)
    def checked(design: Design) -> Iterator[Observation]:
        return check(design, clusters_of(design))

    return checked


@_with_clusters
def no_path(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR01: replication needs a node at each site, and the management network between them."""
    ends = (clusters.primary.node_ids, clusters.standby.node_ids)
    sites = ids(design.data_sites)
    if not all(ends):
        yield Observation(
            sites,
            msg(
                "{product} needs a server at the primary site and one at the standby site.",
                product=clusters.settings.title,
            ),
            msg("Add the missing server, or choose a design without replication."),
        )
    elif not clusters.has_path:
        yield Observation(
            (*ids(site_links(design)), *sites),
            msg("No link carries replication between {sites}.", sites=named(design, sites)),
            msg("Connect the sites with a link that carries the management network."),
        )


@_with_clusters
def never_catches_up(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR02: if the link cannot send an average interval's changes within it, backlog and RPO grow without bound."""
    load = replica_load(design)
    if clusters.replicated and load.link_mbit and not load.keeps_up:
        yield Observation(
            ids(replica_links(design)),
            msg(
                "The replicated VMs change {mean} on average, more than a link of {link} can send. Replication never "
                "catches up.",
                mean=rate_text(ceil(load.mean_mbit)),
                link=rate_text(int(load.link_mbit)),
            ),
            _more_bandwidth(design),
        )


@_with_clusters
def link_below_need(design: Design, _clusters: Clusters) -> Iterator[Observation]:
    """HR03: the link should carry the assumed peak change rate after growth, and any backup between the sites."""
    load = replica_load(design)
    if load.keeps_up and is_wan_short(design):
        text = msg(
            "The link has {link}; the assumed peak and growth need {needed}. The first copy takes at least {copy}.",
            link=rate_text(int(load.link_mbit)),
            needed=estimated_rate_text(wan_need_mbit(design)),
            copy=duration_text(microseconds(load.first_copy_s)),
        )
        yield Observation(
            ids(replica_links(design)), sentences(text, backup_share_text(design)), _more_bandwidth(design)
        )


def _more_bandwidth(design: Design) -> Message:
    needed_mbit = wan_need_mbit(design)
    needed = estimated_rate_text(needed_mbit)
    usual = msg("Provide {needed}, replicate fewer VMs, or enter a measured change rate.", needed=needed)
    otherwise = msg("Replicate fewer VMs, or enter a measured change rate.")
    return bandwidth_remedy(design, ids(replica_links(design)), usual, otherwise, needed_mbit=needed_mbit)


@_with_clusters
def standby_lacks_memory(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR04: all replicas must start at the standby site, beside its own VMs. It need not survive a node as well."""
    site, nodes = design.site_with_role(SiteRole.PRIMARY), clusters.standby.nodes
    if site is not None and (off := left_out_for(design, after_site_loss(design, site.id), Misfit.MEMORY)):
        text = msg(
            "After a failover, {nodes} cannot start {vms}: all VMs need {needed} to start and {available} is "
            "available.",
            nodes=named(design, ids(nodes)),
            vms=named(design, ids(off)),
            needed=memory_text(sum(map(needed_mib, clusters.failed_over.vms))),
            available=memory_text(sum(node.available_mib for node in nodes)),
        )
        yield Observation(
            (*ids(nodes), *ids(off)),
            sentences(text, not_counted_text(design, site.id)),
            msg("Add memory or a server at the standby site, or replicate fewer VMs."),
        )


@_with_clusters
def standby_lacks_storage(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR05: a standby cluster needs storage that all its nodes reach, with space for the replicas and their history.

    A single host without an array uses its own disks (ST56). SD09 checks the space in a pool.
    """
    standby = clusters.standby
    if not clusters.replicated or standby.pools or (is_single_host(standby) and not standby.arrays):
        return
    attached = {link.node for link in standby.san_links if link.array == standby.arrays[0].id}
    if bare := ids(node for node in standby.nodes if node.id not in attached):
        yield Observation(
            bare,
            msg("There is no shared storage for the replicas on {nodes}.", nodes=named(design, bare)),
            msg("Connect every standby server to the same array at its site."),
        )
    for array in standby.arrays:
        if array.usable_gib is not None and (needed := needed_gib(design, array)) > array.usable_gib:
            yield Observation(
                (array.id,),
                msg(
                    "With the replicas and their history, {array} needs {needed}\u00a0GiB, but its usable capacity is "
                    "{usable}\u00a0GiB.",
                    array=array.name,
                    needed=needed,
                    usable=array.usable_gib,
                ),
                msg("Add capacity to the array, keep fewer recovery points, or replicate fewer VMs."),
            )


@_with_clusters
def little_log_space(design: Design, _clusters: Clusters) -> Iterator[Observation]:
    """HR06: the logs lie beside the VMs' disks and grow while the link is down. A volume should hold those of a day."""
    if short := tuple(key for key, time_s in seconds_until_full(design).items() if time_s < DAY_S):
        yield Observation(
            short,
            msg(
                "If the link is down, replication logs fill {luns} within a day. VMs pause when a volume is full.",
                luns=named(design, short),
            ),
            msg("Enlarge these volumes. A VM's log can reach half the size of its disks."),
        )


@_with_clusters
def without_replica(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR07: what has no replica must be restored from backup after a site loss. Only VMs can have one."""
    production = [vm for vm in production_vms(design) if not is_from_backup(design, vm)]
    bare = {vm.id for vm in production if vm.is_vm and not vm.replicated} - partnered_ids(design)
    partnered = {vm.id for vm in production if vm.id in bare and clusters.standby_partners(vm)}
    bare -= partnered
    for group in judged_groups(design):
        if relying := [vm for vm in group.vms if vm.id in partnered]:
            text = of_group(design, group, _partners_text(clusters, relying))
            yield Observation(ids(relying), text, msg("Mark the service in the VM table, as one that protects itself."))
        if vms := ids(vm for vm in group.vms if vm.id in bare):
            text = msg_n(
                "{vms} is not replicated, and cannot start at the standby site.",
                "{vms} are not replicated, and cannot start at the standby site.",
                len(vms),
                vms=named(design, vms),
            )
            yield Observation(
                vms,
                of_group(design, group, text),
                msg("Replicate these VMs, or put them into a tier that is restored from backup.")
                if tier_groups(design)
                else msg("Replicate these VMs, or plan to restore them from backup and accept the risk."),
            )
    if roles := ids(vm for vm in production if not vm.is_vm):
        yield Observation(
            roles,
            replication_analysis_of(design).roles_text(roles),
            msg("Run these roles in VMs, or protect them with the application's own replication."),
        )


def _partners_text(clusters: Clusters, vms: list[VirtualMachine]) -> Message:
    partners = dict.fromkeys(partner.id for vm in vms for partner in clusters.standby_partners(vm))
    return msg_n(
        "{vms} is not replicated, but its service also runs at the standby site, on {partners}. The design does not "
        "rely on that takeover.",
        "{vms} are not replicated, but their services also run at the standby site, on {partners}. The design does "
        "not rely on those takeovers.",
        len(vms),
        vms=named(clusters.design, ids(vms)),
        partners=named(clusters.design, partners),
    )


@_with_clusters
def replicated_availability_group(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR19: Microsoft does not support SQL Server availability groups on Hyper-V Replica."""
    replicated = set(ids(clusters.replicated))
    for group in groups_under_replica(design):
        if vms := ids(vm for vm in group.members if vm.id in replicated):
            text = msg(
                "Hyper-V Replica copies {vms} of the availability group {service}. Microsoft does not support that.",
                vms=named(design, vms),
                service=group.name,
            )
            yield Observation(vms, text, msg("Do not replicate its members, and run one of them at the standby site."))


@_with_clusters
def disks_at_other_site(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR08: the two clusters share no storage."""
    if vms := ids(vm for vm in design.vms if vm.luns and _own_luns(clusters, vm.node, vm.id) != vm.luns):
        text = msg_n(
            "{vms} has disks that are not stored at its own site.",
            "{vms} have disks that are not stored at their own site.",
            len(vms),
            vms=named(design, vms),
        )
        yield Observation(vms, text, msg("Move each VM to the site of its disks, or give it a volume at its own site."))


def _own_luns(clusters: Clusters, node_id: str, vm_id: str) -> tuple[str, ...]:
    return clusters.cluster_of(node_id).vm(vm_id).luns


@_with_clusters
def version_too_old(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR09: Hyper-V Replica exists from Windows Server 2012 on; other intervals and a day of history need 2012 R2."""
    if old := [node for node in design.nodes if node.os in eras_before(Era.W2012)]:
        yield Observation(
            ids(old),
            msg("{os} on {nodes} has no Hyper-V Replica.", os=facts(old[0].os).label, nodes=named(design, ids(old))),
            msg("Use Windows Server 2012 or later."),
        )
    settings = clusters.settings
    own = {vm.id: schedule_of(settings, vm) for vm in clusters.replicated}
    if vms := tuple(key for key, schedule in own.items() if not settings.offers(schedule.interval_s)):
        text = msg("Hyper-V Replica does not offer the interval that is set for {vms}.", vms=named(design, vms))
        yield Observation(vms, text, msg("Choose 30 seconds, 5 minutes or 15 minutes, or another replication product."))
    if vms := tuple(key for key, schedule in own.items() if schedule.history_h > settings.most_history_h):
        text = msg("Hyper-V Replica does not offer the recovery history that is set for {vms}.", vms=named(design, vms))
        yield Observation(vms, text, msg("Keep at most 24 hours, or choose another replication product."))
    fixed = ids(node for node in design.nodes if node.os is Era.W2012)
    if fixed and set(vms_by_interval(design)) != {USUAL_INTERVAL_S}:
        yield Observation(
            fixed,
            msg("Windows Server 2012 on {nodes} replicates only every 5 minutes.", nodes=named(design, fixed)),
            msg("Choose that interval, or use Windows Server 2012 R2 or later."),
        )
    most = REPLICA_HISTORY_2012.value
    if fixed and (vms := tuple(key for key, schedule in own.items() if schedule.history_h > most)):
        yield Observation(
            (*fixed, *vms),
            msg(
                "Windows Server 2012 on {nodes} keeps at most {most} recovery points besides the latest, but more are "
                "set for {vms}.",
                nodes=named(design, fixed),
                most=most,
                vms=named(design, vms),
            ),
            msg("Shorten the recovery history, or use Windows Server 2012 R2 or later."),
        )


@_with_clusters
def stretched_leftovers(design: Design, _clusters: Clusters) -> Iterator[Observation]:
    """HR10: storage replication, a mediator, host paths to the other site and Cluster Enabler change no result."""
    mirrored = (lun for lun in design.luns if lun.r2 is not None)
    far = (link for link in design.san_links if design.node(link.node).site != design.site_of(link.array))
    unused = ids((*design.replication_links, *design.mediators, *design.consistency_groups, *far, *mirrored))
    has_enabler = design.cluster.enabler.product is not EnablerProduct.NONE
    if unused or has_enabler:
        yield Observation(
            unused,
            msg(
                "These parts of a stretched cluster are not used: {elements}.",
                elements=(*(("Cluster Enabler",) if has_enabler else ()), *named(design, unused)),
            ),
            msg("Remove them; of a volume, remove only its second copy."),
        )


@_with_clusters
def rights_with_running_vms(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR11: disaster-recovery rights are understood to cover only hosts that run no VMs of their own."""
    if clusters.settings.has_recovery_rights and (vms := clusters.standby.vms):
        hosts = tuple(dict.fromkeys(vm.node for vm in vms))
        yield Observation(
            (*hosts, *ids(vms)),
            msg(
                "Disaster-recovery rights are stated, but the standby site runs {vms}. Licences are counted for "
                "{nodes}; any other host that runs a VM needs them too.",
                vms=named(design, ids(vms)),
                nodes=named(design, hosts),
            ),
            msg("Keep these VMs on licensed hosts, and have a licensing partner confirm the rights."),
        )


@_with_clusters
def rights_without_hyper_v(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR18: the exemption of the standby hosts presumes that the Hyper-V role replicates (S533)."""
    exempt = ids(node for node in clusters.standby.nodes if not design.vms_on(node.id))
    if clusters.settings.has_doubtful_rights and exempt:
        yield Observation(
            exempt,
            sentences(
                msg("Disaster-recovery rights are stated for {nodes}.", nodes=named(design, exempt)), RIGHTS_CONDITION
            ),
            msg("License the standby hosts, or have a licensing partner confirm the rights in writing."),
        )


@_with_clusters
def rpo_missed(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR12: an unplanned failover loses one interval, the time to send its changes, and any backlog."""
    load = replica_load(design)
    intervals = {vm.id: schedule_of(clusters.settings, vm).interval_s for vm in clusters.replicated}
    for group, targets in group_targets(design, FailureCase.SITE) if load.keeps_up else ():
        own = {vm.id: intervals[vm.id] for vm in group.vms if vm.id in intervals}
        rpo_s = replace(load, interval_s=max(own.values())).rpo_s if own else 0
        if targets.rpo_s is not None and rpo_s > targets.rpo_s:
            text = msg(
                "The RPO target is {target}, but an unplanned failover loses up to {rpo} of writes.",
                target=exact_duration_text(microseconds(targets.rpo_s)),
                rpo=exact_duration_text(microseconds(rpo_s)),
            )
            subjects = *ids(replica_links(design)), *(own if tier_groups(design) else ())
            usual = replication_analysis_of(design).rpo_remedy
            otherwise = msg("Shorten the interval, or change the target.")
            remedy = bandwidth_remedy(design, ids(replica_links(design)), usual, otherwise)
            yield Observation(subjects, of_group(design, group, text), remedy)


@_with_clusters
def unencrypted(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR13: with Kerberos, replication runs over HTTP; certificates use HTTPS."""
    links = ids(replica_links(design))
    if links and clusters.replicated and clusters.settings.authentication is ReplicaAuthentication.KERBEROS:
        yield Observation(
            links,
            msg(
                "Hyper-V Replica uses Kerberos authentication, so it sends the VMs' data unencrypted over {links}.",
                links=named(design, links),
            ),
            msg("Use certificates unless the link is private or encrypted."),
        )


@_with_clusters
def no_standby_controller(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR14: a failover needs logons and DNS before the replicas run."""
    controllers = ids(vm for vm in design.vms if vm.is_domain_controller)
    is_served = design.cluster.name_services_outside or any(vm.id in controllers for vm in clusters.standby.vms)
    if controllers and not is_served:
        yield Observation(
            controllers,
            msg("All domain controllers run at the primary site: {vms}.", vms=named(design, controllers)),
            msg("Run one at the standby site, for logons and DNS during a failover."),
        )


@_with_clusters
def slow_host_ports(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR15: a host sends or receives the changes of its own VMs or replicas through its management adapter."""
    network, replicated, needs = management_network(design), set(ids(clusters.replicated)), {}
    held = multimap(
        (vm.node, vm.id) for vm in (*clusters.primary.vms, *clusters.with_replicas.vms) if vm.id in replicated
    )
    for node in design.nodes:
        rates = [node.rate_of(nic) for nic in node.nics if network and nic.network == network.id]
        if rates and (needed := replica_load(design, held.get(node.id, ())).needed_mbit) > max(rates):
            needs[node.id] = needed
    if needs:
        yield Observation(
            tuple(needs),
            msg(
                "The management adapter of {nodes} is too slow for replication, which needs up to {needed} a host.",
                nodes=named(design, tuple(needs)),
                needed=rate_text(max(needs.values())),
            ),
            msg("Use faster ports, replicate fewer VMs, or enter a measured change rate."),
        )


@_with_clusters
def unused_replication_network(design: Design, _clusters: Clusters) -> Iterator[Observation]:
    """HR16: replication goes to the name of the host or the broker, which is on the management network."""
    if unused := ids(network for network in design.networks if carried_roles(design, network) != network.roles):
        yield Observation(
            unused,
            msg(
                "Hyper-V Replica does not use these networks: {networks}. It follows the name of the host or the "
                "broker, over the management network.",
                networks=named(design, unused),
            ),
            msg("Remove the network or its Replication role, and size the management network for replication."),
        )


@_with_clusters
def port_closed(design: Design, clusters: Clusters) -> Iterator[Observation]:
    """HR17: a firewall between the sites must allow TCP 80 for Kerberos, or TCP 443 for certificates."""
    for link in replica_links(design) if clusters.replicated else ():
        if link.firewalled and not set(needed_ports(design, link)) <= set(link.open_ports):
            text = msg(
                "The firewall on {link} blocks TCP {port}, which Hyper-V Replica needs. The results assume that it "
                "is open.",
                link=link.name,
                port=str(clusters.settings.authentication.tcp_port),
            )
            yield Observation((link.id,), text, msg("Open this port in both directions."))


_E, _W, _I = Severity.ERROR, Severity.WARNING, Severity.INFO
_OURS, _UNCONFIRMED = Standing.JUDGEMENT, Standing.TO_VERIFY
RULES: tuple[Rule, ...] = (
    Rule("HR01", _E, msg("No path for replication"), no_path, ("S270",)),
    Rule("HR02", _E, msg("Replication never catches up"), never_catches_up, ("S270",), _OURS),
    Rule("HR03", _W, msg("Link too slow for peak and growth"), link_below_need, ("S270",), _OURS),
    Rule("HR04", _E, msg("Too little memory for the replicas"), standby_lacks_memory, (), _OURS),
    Rule("HR05", _E, msg("No room for the replicas' disks"), standby_lacks_storage, ("S272",)),
    Rule("HR06", _W, msg("Little space for replication logs"), little_log_space, ("S274",), _OURS),
    Rule("HR07", _W, msg("VMs or roles without a replica"), without_replica, ("S270", "S269")),
    Rule("HR08", _E, msg("Disks outside the VM's site"), disks_at_other_site, ("S270",)),
    Rule("HR09", _E, msg("Hyper-V Replica or its settings not available"), version_too_old, ("S270", "S410")),
    Rule("HR10", _W, msg("Unused parts of storage replication"), stretched_leftovers, (), _OURS),
    Rule("HR11", _W, msg("Disaster-recovery rights with running VMs"), rights_with_running_vms, (), _UNCONFIRMED),
    Rule("HR12", _W, msg("Replica misses the RPO target"), rpo_missed, ("S270",), _OURS),
    Rule("HR13", _I, msg("Replication unencrypted"), unencrypted, ("S272",)),
    Rule(
        "HR14", _I, msg("No domain controller at the standby site"), no_standby_controller, (), _OURS, judges_names=True
    ),
    Rule("HR15", _W, msg("Host ports too slow for replication"), slow_host_ports, (), _OURS),
    Rule("HR16", _W, msg("Replication network not used"), unused_replication_network, (), _OURS),
    Rule("HR17", _W, msg("Replication port blocked"), port_closed, ("S272",)),
    Rule("HR18", _W, msg("Disaster-recovery rights with another product"), rights_without_hyper_v, (), _UNCONFIRMED),
    Rule("HR19", _E, msg("Availability group under Hyper-V Replica"), replicated_availability_group, ("S269",)),
)
