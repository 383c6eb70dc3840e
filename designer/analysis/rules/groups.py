"""Rules for resource groups: dependencies, owners, failover and failback (docs/rules.md)."""

from collections.abc import Iterator
from itertools import combinations

from designer.analysis.by_architecture import across_sites
from designer.analysis.finding import Severity
from designer.analysis.lookups import groups_with_vm, ids, owner_sites, owners
from designer.analysis.rule import Observation, Rule
from designer.base.grouping import multimap
from designer.base.texts import msg
from designer.base.units import seconds_text
from designer.infrastructure.storage.lookup import kind_of
from designer.model.design import Design
from designer.model.policy import EnablerProduct
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.model.services import partnered_ids
from designer.model.tiers import is_from_backup
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.resilience.cluster.admission import Loads, needed_mib
from designer.resilience.evaluation.name_lists import named


def storage_not_switched(design: Design) -> Iterator[Observation]:
    """CL08: a cross-site group needs a Cluster Enabler resource, and its disk must depend on it.

    Otherwise the disk comes online before the R1/R2 swap and is write-disabled.
    """
    crossing = [group for group, vm in groups_with_vm(design) if _crosses(design, group) and _has_pair(design, vm.luns)]
    if design.cluster.enabler.product is EnablerProduct.NONE:
        if crossing:
            text = msg(
                "The design has no Cluster Enabler, yet {groups} can run at both sites on replicated storage. "
                "Nothing would swap the R1/R2 roles during a failover.",
                groups=named(design, ids(crossing)),
            )
            yield Observation(ids(crossing), text, msg("Choose a Cluster Enabler product that supports the arrays."))
        return
    meant = (group for group, vm in groups_with_vm(design) if _crosses(design, group) or not is_from_backup(design, vm))
    lacking = [group for group in meant if not group.cluster_enabler_resource]
    if lacking:
        yield Observation(
            ids(lacking),
            msg(
                "These resource groups have no Cluster Enabler resource: {groups}. Without it, their storage cannot "
                "fail over to the other site.",
                groups=named(design, ids(lacking)),
            ),
            msg(
                "Add the resource to these groups. Use the Configure Cluster Enabler wizard, or run the command "
                "“geocluster configure”."
            ),
        )
    loose = [group for group in design.groups if group.cluster_enabler_resource and not group.disk_depends_on_enabler]
    if loose:
        text = msg(
            "The disks of {groups} do not depend on the Cluster Enabler resource. They would try to come online "
            "before the R1/R2 swap and fail.",
            groups=named(design, ids(loose)),
        )
        yield Observation(ids(loose), text, msg("Make the physical disk depend on the Cluster Enabler resource."))


@across_sites
def no_peer_owner(design: Design) -> Iterator[Observation]:
    """CL10: a group whose possible owners are all at one site cannot leave it. Its service may not need that."""
    partnered = partnered_ids(design)
    held = []
    for group, vm in groups_with_vm(design):
        if not (_crosses(design, group) or is_from_backup(design, vm) or vm.id in partnered):
            held.append(group)
    if held:
        yield Observation(
            ids(held),
            msg(
                "All possible owners of {groups} are at one site. These groups cannot fail over if that site fails.",
                groups=named(design, ids(held)),
            ),
            msg("Use automatic values for the variant: it was sized when these VMs relied on backup.")
            if all(design.vm(group.vm).kept_local for group in held)
            else msg("Add servers of the other site to the possible owners."),
        )


def remote_before_local(design: Design) -> Iterator[Observation]:
    """CL11: owners are tried in order: preferred first, then the other possible ones. Local nodes should come first."""
    known: dict[tuple[frozenset[str] | None, tuple[str, ...], str], bool] = {}  # hundreds of groups are alike
    wrong = []
    for group, vm in groups_with_vm(design):
        home = design.node(vm.node).site
        key = (group.hosts, group.preferred_owners, home)
        if key not in known:
            known[key] = _has_local_first(design, group, home)
        if not known[key]:
            wrong.append(group)
    if wrong:
        yield Observation(
            ids(wrong),
            msg(
                "In {groups}, a remote server is tried before a local one. VMs would fail over to the other site even "
                "though a local server is available.",
                groups=named(design, ids(wrong)),
            ),
            msg("List the local servers first in the preferred owners."),
        )


def failback_on(design: Design) -> Iterator[Observation]:
    """CL12: automatic failback causes a second outage and swaps a pair that may still be resyncing."""
    wrong = [group for group in design.groups if group.auto_failback and group.cluster_enabler_resource]
    if wrong and design.cluster.enabler.product is not EnablerProduct.NONE:
        yield Observation(
            ids(wrong),
            msg(
                "Automatic failback is on for {groups}. When a server returns, its VMs are interrupted a second time, "
                "perhaps before the storage is synchronized.",
                groups=named(design, ids(wrong)),
            ),
            msg("Disable automatic failback and move the groups back manually."),
        )


def failover_threshold_out_of_place(design: Design) -> Iterator[Observation]:
    """CL13: each attempt on a node counts as one failover.

    Below nodes − 1 a group may never reach the other site. Above the number of owners it retries failed nodes.
    """
    for is_low in (True, False):
        wrong = [group for group in design.groups if _misses(design, group, is_low=is_low)]
        if not wrong:
            continue
        thresholds = [group.failover_threshold or 0 for group in wrong]
        yield Observation(
            ids(wrong),
            msg(
                "The failover threshold of {groups} is {allowed} in {hours}\u00a0h, with {nodes} servers to try. A "
                "group can give up before it reaches the other site.",
                groups=named(design, ids(wrong)),
                allowed=min(thresholds),
                hours=min(group.failover_period_h for group in wrong),
                nodes=max(len(owners(design, group)) for group in wrong),
            )
            if is_low
            else msg(
                "The failover threshold of {groups} is {allowed} in {hours}\u00a0h, with {nodes} servers to try. A "
                "group that cannot start on any server cycles through them repeatedly.",
                groups=named(design, ids(wrong)),
                allowed=max(thresholds),
                hours=min(group.failover_period_h for group in wrong),
                nodes=min(len(owners(design, group)) for group in wrong),
            ),
            msg("Leave the failover threshold at its default, number of servers − 1."),
        )


def _misses(design: Design, group: ResourceGroup, *, is_low: bool) -> bool:
    count, threshold = len(owners(design, group)), group.failover_threshold
    if threshold is None:
        return False
    return threshold < count - 1 if is_low else threshold > count


def unsuitable_timeouts(design: Design) -> Iterator[Observation]:
    """CL14: terminating the Cluster Enabler resource during a swap leaves the pair in an intermediate state.

    Its PendingTimeout should be three times the slowest expected swap. No resource's PendingTimeout may exceed its
    DeadlockTimeout, which would terminate it first.
    """
    factor, timings = limits.PENDING_FACTOR.value, design.cluster.timings
    too_short: dict[str, tuple[int, int]] = {}
    for group, vm in groups_with_vm(design):
        given, needed = group.enabler_resource.pending_timeout_ms, factor * timings.longest_enabler_ms(len(vm.luns))
        if group.cluster_enabler_resource and given < needed:
            too_short[group.id] = (given, needed)
    if too_short and design.cluster.enabler.product is not EnablerProduct.NONE:
        given, needed = min(too_short.values())
        yield Observation(
            tuple(too_short),
            msg(
                "The Cluster Enabler resource of {groups} has {given} to come online; an R1/R2 swap can take "
                "{expected}, and {factor} times that is recommended. Terminating it early leaves the pair in an "
                "intermediate state.",
                groups=named(design, too_short),
                given=seconds_text(given / 1000, 0),
                expected=seconds_text(needed / factor / 1000, 0),
                factor=factor,
            ),
            msg("Set its PendingTimeout to at least {needed}.", needed=seconds_text(needed / 1000, 0)),
        )
    cut = [
        group
        for group in design.groups
        if any(resource.pending_timeout_ms > resource.deadlock_timeout_ms for resource in group.settings.values())
    ]
    if cut:
        yield Observation(
            ids(cut),
            msg(
                "A resource of {groups} has a PendingTimeout above its DeadlockTimeout, so it is terminated before "
                "the PendingTimeout expires.",
                groups=named(design, ids(cut)),
            ),
            msg("Raise the DeadlockTimeout to the PendingTimeout."),
        )


def useless_restarts(design: Design) -> Iterator[Observation]:
    """CL15: local restarts do not recover failed storage, and each one delays the failover."""
    most = limits.USEFUL_RESTARTS.value
    excessive = {
        group.id: threshold
        for group in design.groups
        if (threshold := max(group.disk_resource.restart_threshold, group.enabler_resource.restart_threshold)) > most
    }
    if excessive:
        restarts = max(excessive.values())
        yield Observation(
            tuple(excessive),
            msg(
                "A storage resource of {groups} is restarted {n} times before the group fails over. If the storage is "
                "down, each attempt fails and adds {time}.",
                groups=named(design, excessive),
                n=restarts,
                time=seconds_text(design.cluster.timings.local_restart_ms / 1000, 0),
            ),
            msg("Set the RestartThreshold of these resources to {most}.", most=most),
        )


def missing_anti_affinity(design: Design) -> Iterator[Observation]:
    """CL18: VMs of one service need anti-affinity wherever a site has several nodes."""
    if not any(len(design.nodes_in(site.id)) > 1 for site in design.sites):
        return
    services = multimap((vm.service.strip(), (group, vm)) for group, vm in groups_with_vm(design) if vm.service.strip())
    for service, members in services.items():
        together = [pair for pair in combinations(members, 2) if not _kept_apart(pair[0][0], pair[1][0])]
        if together:
            concerned = tuple(dict.fromkeys(vm.id for pair in together for _, vm in pair))
            yield Observation(
                (*concerned, *dict.fromkeys(group.id for pair in together for group, _ in pair)),
                msg(
                    "{vms} provide the service {service} and have no anti-affinity. They can run on the same server, "
                    "whose failure would stop the whole service.",
                    vms=named(design, concerned),
                    service=service,
                ),
                msg("Give their groups a common anti-affinity class."),
            )


def partners_on_one_node(design: Design) -> Iterator[Observation]:
    """CL25: VMs of one anti-affinity class should not be placed on the same node.

    It is only a note if no other node of the site could take one of them away from its partners. A site's only
    node is reported only if VMs run at both sites.
    """
    if not design.kept_apart or len(design.nodes) < 2:
        return
    loads = Loads(design, ((node.id, ids(design.vms_on(node.id))) for node in design.nodes))
    for node in design.nodes:
        together = [vm for vm in design.vms_on(node.id) if design.partners_among(vm.id, loads.vms[node.id])]
        has_choice = len(design.nodes_in(node.site)) > 1 or design.cluster.spreads_vms
        if not together or not has_choice:
            continue
        text = msg(
            "{vms} are placed together on {node} despite their anti-affinity. Its failure stops them all at once.",
            vms=named(design, ids(together)),
            node=node.name,
        )
        if any(_can_run_apart(design, vm, loads) for vm in together):
            yield Observation(ids(together), text, msg("Place them on different servers."))
        else:
            remedy = msg("No other server of the site can keep them apart. Add one, or accept the risk.")
            yield Observation(ids(together), text, remedy, Severity.INFO)


def _can_run_apart(design: Design, vm: VirtualMachine, loads: Loads) -> bool:
    """Whether a possible owner at the VM's site has room for it, and none of its partners."""
    group = design.group_of(vm.id)
    assert group is not None
    for node_id in group.hosts_among(ids(design.nodes_in(design.site_by_node[vm.node]))):
        if loads.admits(node_id, vm, needed_mib(vm)) and not design.partners_among(vm.id, loads.vms[node_id]):
            return True
    return False


def _has_local_first(design: Design, group: ResourceGroup, home: str) -> bool:
    possible = {node.id: node for node in owners(design, group)}
    order = dict.fromkeys((*(name for name in group.preferred_owners if name in possible), *possible))
    places = [possible[name].site == home for name in order]
    return places == sorted(places, reverse=True)


def _crosses(design: Design, group: ResourceGroup) -> bool:
    return len(owner_sites(design, group)) > 1


def _has_pair(design: Design, lun_ids: tuple[str, ...]) -> bool:
    """Return whether any of the LUNs needs the Cluster Enabler to swap its roles."""
    return any(kind_of(design, design.lun(lun_id)).needs_enabler for lun_id in lun_ids)


def _kept_apart(first: ResourceGroup, second: ResourceGroup) -> bool:
    return bool(set(first.anti_affinity) & set(second.anti_affinity))


_E, _W, _I = Severity.ERROR, Severity.WARNING, Severity.INFO
RULES: tuple[Rule, ...] = (
    Rule("CL08", _E, msg("No storage failover for the group"), storage_not_switched, ("S1",)),
    Rule("CL10", _W, msg("No possible owner at the other site"), no_peer_owner, ("S8",)),
    Rule("CL11", _W, msg("Remote owner before local ones"), remote_before_local, ("S8",)),
    Rule("CL12", _W, msg("Automatic failback enabled"), failback_on, ("S21",)),
    Rule("CL13", _W, msg("Unsuitable failover threshold"), failover_threshold_out_of_place, ("S6",)),
    Rule("CL14", _W, msg("Resource timeouts"), unsuitable_timeouts, ("S5",), Standing.JUDGEMENT),
    Rule("CL15", _I, msg("Unnecessary storage restarts"), useless_restarts, ("S5",)),
    Rule("CL18", _I, msg("Service without anti-affinity"), missing_anti_affinity, ("S6",)),
    Rule("CL25", _W, msg("Anti-affinity partners on one server"), partners_on_one_node, ("S6",)),
)
