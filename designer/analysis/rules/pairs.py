"""Rules about LUNs, their copies and consistency groups (docs/rules.md)."""

from collections.abc import Iterator

from designer.analysis.by_architecture import analysis_of
from designer.analysis.finding import Severity, SharedCause
from designer.analysis.lookups import copy_arrays, groups_with_vm, ids, owner_sites, owners, pairs
from designer.analysis.rule import Observation, Rule
from designer.analysis.tier_findings import group_targets, of_group
from designer.base.grouping import group_by, multimap
from designer.base.texts import Param, msg, msg_n
from designer.infrastructure.storage.access import reachable_arrays
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.selection import configured_kind, enabler_pairs
from designer.infrastructure.storage.volumes import pairs_at_start
from designer.infrastructure.topology.down import Down
from designer.model.array import (
    MIRRORVIEW_FAMILIES,
    DiskType,
    LunPair,
    PairState,
    ReplicationMode,
)
from designer.model.design import Design
from designer.model.policy import EnablerProduct, FailureCase
from designer.model.products import (
    words_of,
)
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.model.tiers import TierGroup, is_from_backup, tier_groups
from designer.planning.sizing.array_need import needed_gib
from designer.resilience.cluster.condition import idle_vms
from designer.resilience.evaluation.name_lists import named

_STEADY = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})
"""Healthy pair states; products use either name for an asynchronous pair."""

_RETURNING = frozenset({PairState.FAILED_OVER, PairState.R1_UPDATING, PairState.R1_UPDATED})
"""States in which production runs at R2 and may go back to R1 (D9 to D11 of docs/model/storage.md#decision-table)."""


def unequal_copies(design: Design) -> Iterator[Observation]:
    """ST04: mirrors need equal capacity. SRDF accepts a larger R2, but the roles then cannot be swapped."""
    for lun in pairs(design):
        if lun.r2 is not None and lun.r1.size_gib != lun.r2.size_gib:
            text = msg(
                "The copies of {lun} differ in size: {first}\u00a0GiB on {first_array}, {second}\u00a0GiB on "
                "{second_array}. The pair cannot be mirrored in both directions.",
                lun=lun.name,
                first=lun.r1.size_gib,
                first_array=design.name_of(lun.r1.array),
                second=lun.r2.size_gib,
                second_array=design.name_of(lun.r2.array),
            )
            yield Observation((lun.id,), text, msg("Give both copies the same size."))


def data_at_one_site(design: Design) -> Iterator[Observation]:
    """ST05: a VM needs a LUN, and a copy of each of its LUNs at every site where its group can run."""
    bare_vms = tuple(vm for group, vm in groups_with_vm(design) if not vm.luns and len(owners(design, group)) > 1)
    if bare_vms and design.pools:
        text = msg(
            "No volume holds the data of {roles}, so no other server can take over.", roles=named(design, ids(bare_vms))
        )
        yield Observation(ids(bare_vms), text, msg("Assign a volume of the pool to each."))
    elif bare_vms:
        text = msg_n(
            "{vms} has no LUN. Its data is available only on its own server, so it cannot start after a failover.",
            "{vms} have no LUN. Their data is available only on their own servers, so they cannot start after a "
            "failover.",
            len(bare_vms),
            vms=named(design, ids(bare_vms)),
        )
        yield Observation(ids(bare_vms), text, analysis_of(design).vm_lun_remedy)
    held = {lun.id: kind_of(design, lun).sites_with_copy(design, lun) for lun in design.luns}
    for group, vm in groups_with_vm(design):
        sites = owner_sites(design, group)
        for lun in (design.lun(lun_id) for lun_id in vm.luns if not held[lun_id].issuperset(sites)):
            if len(sites) > 1 and not (is_from_backup(design, vm) and design.node(vm.node).site in held[lun.id]):
                bare = [site for site in sites if site not in held[lun.id]]
                text = msg(
                    "{lun} of {vm} has no copy at {sites}, where {group} can run. After a failover to that site, "
                    "the VM has no data and cannot start.",
                    lun=lun.name,
                    vm=vm.name,
                    sites=named(design, bare),
                    group=group.name,
                )
                remedy = msg("Replicate {lun} to an array at {sites}.", lun=lun.name, sites=named(design, bare))
                yield Observation((lun.id, vm.id), text, remedy, cause=_missing_copies(design, bare))


def _missing_copies(design: Design, site_ids: list[str]) -> SharedCause:
    sites = named(design, site_ids)
    return SharedCause(
        msg("Some volumes have no copy at {sites}, so their VMs cannot start at that site.", sites=sites),
        msg("Replicate the volumes to an array at {sites}.", sites=sites),
    )


def shared_luns(design: Design) -> Iterator[Observation]:
    """ST06: without Cluster Shared Volumes, a LUN moves with one VM and disconnects the other VMs on it."""
    by_lun = multimap((lun_id, vm) for _, vm in groups_with_vm(design) for lun_id in vm.luns)
    for lun in design.luns:
        users = by_lun.get(lun.id, [])
        if len(users) < 2 or lun.csv:
            continue
        usage: dict[str, Param] = {"lun": lun.name, "n": len(users), "vms": named(design, ids(users))}
        if configured_kind(lun).needs_enabler:
            text = msg(
                "{lun} is used by {n} groups: {vms}. The Cluster Enabler cannot move the LUN with one VM without "
                "disconnecting the others.",
                **usage,
            )
            remedy = msg("Give each VM its own LUN.")
        else:
            text = msg(
                "{lun} is used by {n} groups: {vms}. Only a Cluster Shared Volume can serve several servers at once.",
                **usage,
            )
            remedy = msg("Make it a Cluster Shared Volume, or give each VM its own LUN.")
        yield Observation((lun.id, *ids(users)), text, remedy)


def dynamic_disks(design: Design) -> Iterator[Observation]:
    """ST09: the cluster and the Cluster Enabler support only basic disks."""
    wrong = [lun for lun in design.luns if lun.disk_type is DiskType.DYNAMIC]
    if wrong:
        yield Observation(
            ids(wrong),
            msg("Dynamic disks are not supported as cluster resources: {luns}.", luns=named(design, ids(wrong))),
            msg("Convert them to basic disks."),
        )


def split_consistency(design: Design) -> Iterator[Observation]:
    """ST10: a cluster group's devices swap roles together, so its LUNs must match one consistency group."""
    users: dict[str, dict[str, None]] = {}
    for group, vm in groups_with_vm(design):
        luns = (design.lun(lun_id) for lun_id in vm.luns)
        held = [lun.consistency_group for lun in luns if _moves_with_group(lun)]
        for name in held:
            if name is not None:
                users.setdefault(name, {})[group.id] = None
        if len(set(held)) > 1:
            text = msg(
                "The LUNs of {group} ({luns}) are not in the same consistency group. They could swap roles at "
                "different times and leave the group split between the sites.",
                group=group.name,
                luns=named(design, vm.luns),
            )
            remedy = msg("Put all LUNs of {group} into one dedicated consistency group.", group=group.name)
            yield Observation((group.id, vm.id, *vm.luns), text, remedy)
    for consistency_group, group_ids in users.items():
        if len(group_ids) > 1:
            text = msg(
                "The consistency group {name} contains LUNs of {n} cluster groups: {groups}. Moving one would "
                "fail over the storage of all.",
                name=design.name_of(consistency_group),
                n=len(group_ids),
                groups=named(design, group_ids),
            )
            remedy = msg("Give each cluster group its own consistency group.")
            yield Observation((consistency_group, *group_ids), text, remedy)


def missing_consistency_group(design: Design) -> Iterator[Observation]:
    """ST11: LUNs of one group without a consistency group may stop at different moments in a rolling failure."""
    for group, vm in groups_with_vm(design):
        luns = [design.lun(lun_id) for lun_id in vm.luns]
        if len(luns) > 1 and all(lun.consistency_group is None for lun in luns) and any(lun.r2 for lun in luns):
            text = msg(
                "{group} has {n} LUNs and no consistency group. In a rolling failure, the remote copies may be "
                "from different points in time.",
                group=group.name,
                n=len(luns),
            )
            remedy = msg("Put the LUNs of {group} into one consistency group.", group=group.name)
            shared_text = msg(
                "VMs have several LUNs and no consistency group. In a rolling failure, the remote copies may "
                "be from different points in time."
            )
            cause = SharedCause(shared_text, msg("Put the LUNs of each VM into one consistency group."))
            yield Observation((group.id, vm.id, *vm.luns), text, remedy, cause=cause)


def rpo_target_missed(design: Design) -> Iterator[Observation]:
    """ST12: an asynchronous copy lags by up to two cycles, so an RPO target of zero is an error.

    Any other target below two cycles is a warning.
    """
    for group, targets in group_targets(design, FailureCase.SITE):
        if targets.rpo_s is not None:
            yield from _lagging(design, group, targets.rpo_s)


def _lagging(design: Design, group: TierGroup, target: int) -> Iterator[Observation]:
    own = {key for vm in group.vms for key in vm.luns} if tier_groups(design) else design.by_id
    asynchronous = (lun for lun in pairs(design) if lun.mode is ReplicationMode.ASYNC and lun.id in own)
    behind = group_by(asynchronous, lambda lun: limits.ASYNC_CYCLES.value * lun.cycle_s)
    for most, luns in behind.items():
        if most > target:
            text = msg(
                "The RPO target is {promised}\u00a0s, but replication is asynchronous for {luns}. A site failure "
                "loses up to {behind}\u00a0s of writes.",
                promised=target,
                luns=named(design, ids(luns)),
                behind=most,
            )
            yield Observation(
                ids(luns),
                of_group(design, group, text),
                msg("Replicate these LUNs synchronously, or set an RPO target that the product can meet."),
                severity=Severity.ERROR if target == 0 else Severity.WARNING,
                limit=limits.ASYNC_CYCLES,
            )


def domino_on(design: Design) -> Iterator[Observation]:
    """ST19: with domino on, the first write that cannot be mirrored also stops the source."""
    wrong = [lun for lun in pairs(design) if lun.domino]
    if wrong:
        yield Observation(
            ids(wrong),
            msg(
                "Domino mode is enabled for {luns}. If the replication link or the remote array fails, these LUNs and "
                "their VMs also stop at the healthy site.",
                luns=named(design, ids(wrong)),
            ),
            msg("Disable domino mode, unless data divergence is worse than an outage."),
        )


def long_group_names(design: Design) -> Iterator[Observation]:
    """ST21: MirrorView limits consistency group names to 32 characters."""
    mirrored = {
        lun.consistency_group
        for lun in pairs(design)
        if lun.consistency_group is not None
        and any(array.family in MIRRORVIEW_FAMILIES for array in copy_arrays(design, lun))
    }
    for group in design.consistency_groups:
        if group.id in mirrored and len(group.name) > limits.GROUP_NAME_LENGTH.value:
            yield Observation(
                (group.id,),
                msg(
                    "The name of the consistency group {name} has {n} characters; MirrorView allows {most}.",
                    name=group.name,
                    n=len(group.name),
                    most=limits.GROUP_NAME_LENGTH.value,
                ),
                msg("Shorten the name."),
            )


def device_in_two_mirrors(design: Design) -> Iterator[Observation]:
    """ST22: a device can belong to only one mirror; the model assumes a single secondary image."""
    users = multimap(((copy.array, copy.device), lun) for lun in pairs(design) for copy in lun.copies if copy.device)
    for (array, device), luns in users.items():
        if len(luns) > 1:
            text = msg(
                "Device {device} of {array} is used in {n} mirrors: {luns}. Only one of them can exist.",
                device=device,
                array=design.name_of(array),
                n=len(luns),
                luns=named(design, ids(luns)),
            )
            yield Observation((*ids(luns), array), text, msg("Give each pair its own devices."))


def both_copies_visible(design: Design) -> Iterator[Observation]:
    """ST23: a host sees two disks with one signature; only the Cluster Enabler keeps the second one write-disabled."""
    unguarded = design.cluster.enabler.product is EnablerProduct.NONE
    bare = [lun for lun in enabler_pairs(design) if unguarded or lun.state is PairState.SPLIT]
    for node in design.nodes if bare else ():
        reached = {san.array for san in design.san_links_of(node.id)}
        seen = [lun for lun in bare if reached.issuperset(copy.array for copy in lun.copies)]
        if seen:
            text = msg(
                "{node} can access both copies of {luns}, and nothing keeps the secondary write-disabled. Windows "
                "would see two disks with the same signature and could write to either.",
                node=node.name,
                luns=named(design, ids(seen)),
            )
            remedy = msg(
                "Mask the secondary images from {node}, or have the Cluster Enabler manage them.", node=node.name
            )
            shared_text = msg(
                "Servers can access both copies of their LUNs, and nothing keeps the secondary write-disabled. "
                "Windows would see two disks with the same signature and could write to either."
            )
            shared_remedy = msg(
                "Mask the secondary images from these servers, or have the Cluster Enabler manage them."
            )
            yield Observation((node.id, *ids(seen)), text, remedy, cause=SharedCause(shared_text, shared_remedy))


def pair_not_steady(design: Design) -> Iterator[Observation]:
    """ST28: the Cluster Enabler refuses planned moves of an unhealthy pair, except for failback to R1."""
    unsteady = [lun for lun in pairs(design) if lun.state not in _STEADY]
    away = [lun for lun in unsteady if lun.state in _RETURNING and configured_kind(lun).needs_enabler]
    wrong = [lun for lun in unsteady if lun not in away]
    if wrong:
        text = msg(
            "Pairs not synchronized at the start: {luns} ({states}). Until they are, planned moves to the other "
            "site are refused.",
            luns=named(design, ids(wrong)),
            states=_states(design, wrong),
        )
        yield Observation(ids(wrong), text, msg("Synchronize the pairs before the cluster goes into service."))
    if away:
        text = msg(
            "Unprotected at the start because of a failover to R2: {luns} ({states}). Failback first copies the "
            "changed data to R1.",
            luns=named(design, ids(away)),
            states=_states(design, away),
        )
        yield Observation(ids(away), text, msg("Update R1 and fail back before the cluster goes into service."))


def vms_away_from_storage(design: Design) -> Iterator[Observation]:
    """ST35: a VM can start only on a node that has access to the writable copies of its LUNs."""
    at_start = pairs_at_start(design)
    written = {pair.lun: pair.writable for pair in at_start}
    stray = set(idle_vms(design, [node.id for node in design.nodes], at_start))
    for node in design.nodes:
        vms = tuple(vm for vm in design.vms if vm.node == node.id and vm.id in stray)
        if not vms:
            continue
        reached = reachable_arrays(design, Down(), node)
        far = {written[lun] for vm in vms for lun in vm.luns} - set(reached)
        arrays = tuple(array.id for array in design.arrays if array.id in far)
        text = msg_n(
            "{vms} is placed on {node}, which has no access to its writable storage on {arrays}. It cannot run in "
            "this variant.",
            "{vms} are placed on {node}, which has no access to their writable storage on {arrays}. They cannot "
            "run in this variant.",
            len(vms),
            vms=named(design, ids(vms)),
            node=node.name,
            arrays=named(design, arrays),
        )
        remedy = msg(
            "Make the copy that {node} can access writable, or start the VMs at the other site.", node=node.name
        )
        shared_text = msg(
            "VMs are placed on servers that have no access to their writable storage on {arrays}. They cannot run in "
            "this variant.",
            arrays=named(design, arrays),
        )
        shared_remedy = msg("Make the copy that these servers can access writable, or start the VMs at the other site.")
        yield Observation(ids(vms), text, remedy, cause=SharedCause(shared_text, shared_remedy))


def volume_overfull(design: Design) -> Iterator[Observation]:
    """ST46: the VMs' disks must fit on their volume."""
    for lun_id, usage in volume_usage(design).items():
        if usage.is_overfull:
            text = msg(
                "The disks of the VMs on {lun} need {used}\u00a0GiB, but it has {size}\u00a0GiB. VMs pause when a "
                "volume is full.",
                lun=design.name_of(lun_id),
                used=usage.used_gib,
                size=usage.size_gib,
            )
            yield Observation((lun_id,), text, msg("Enlarge the volume, or move VMs to another one."))


def array_overfull(design: Design) -> Iterator[Observation]:
    """ST49: the copies on an array must fit into its usable capacity, if that is entered."""
    for array in design.arrays:
        needed = needed_gib(design, array)
        if array.usable_gib is not None and needed > array.usable_gib:
            text = msg(
                "The volumes on {array} need {needed}\u00a0GiB, but its usable capacity is {usable}\u00a0GiB.",
                array=array.name,
                needed=needed,
                usable=array.usable_gib,
            )
            yield Observation((array.id,), text, msg("Add capacity to the array, or reduce its volumes."))


def _moves_with_group(lun: LunPair) -> bool:
    """Whether moving a cluster group to the other site also switches the LUN."""
    kind = configured_kind(lun)
    return not lun.csv if kind.replicates_by_nodes else kind.has_r1_and_r2


def _states(design: Design, luns: list[LunPair]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(words_of(design, lun).state(lun.state) for lun in luns))


_E, _W, _I = Severity.ERROR, Severity.WARNING, Severity.INFO
_VERIFY = Standing.TO_VERIFY
RULES: tuple[Rule, ...] = (
    Rule("ST04", _E, msg("Copies of unequal size"), unequal_copies, ("S37",)),
    Rule("ST05", _E, msg("Some VMs have no copy at the other site"), data_at_one_site, ("S1",)),
    Rule("ST06", _E, msg("LUN shared by several groups"), shared_luns, ("S1",)),
    Rule("ST09", _E, msg("Dynamic disks in the cluster"), dynamic_disks, ("S60",), _VERIFY),
    Rule("ST10", _E, msg("Consistency group and cluster group differ"), split_consistency, ("S35",)),
    Rule("ST11", _W, msg("Several LUNs without a consistency group"), missing_consistency_group, ("S31", "S35")),
    Rule("ST12", _E, msg("RPO target missed"), rpo_target_missed, ("S32",), _VERIFY),
    Rule("ST19", _W, msg("Domino mode enabled"), domino_on, ("S35", "S59")),
    Rule("ST21", _E, msg("Consistency group name too long"), long_group_names, ("S33",), judges_names=True),
    Rule("ST22", _W, msg("Device in two mirrors"), device_in_two_mirrors, ("S33",)),
    Rule("ST23", _E, msg("Both copies visible to a host"), both_copies_visible, ("S37",)),
    Rule("ST28", _I, msg("Pairs not synchronized at the start"), pair_not_steady, ("S21", "S23")),
    Rule("ST35", _E, msg("VMs without access to their storage"), vms_away_from_storage, ("S1",)),
    Rule("ST46", _E, msg("Volume too small for its VMs"), volume_overfull, (), Standing.JUDGEMENT),
    Rule("ST49", _W, msg("Array too small for its volumes"), array_overfull, (), Standing.JUDGEMENT),
)
