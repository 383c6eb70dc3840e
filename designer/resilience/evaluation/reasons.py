"""The explanation of an outcome: quorum, storage, memory and replication, in that order."""

from copy import replace

from designer.base.grouping import multimap
from designer.base.texts import Message, msg, msg_n, sentences, with_full_stop
from designer.base.units import US_PER_S, seconds_text
from designer.infrastructure.storage.failover_table import NO_COPY_ROW
from designer.infrastructure.storage.lookup import kind_of, kinds_of
from designer.infrastructure.storage.path_failover import path_pause_text
from designer.infrastructure.storage.volumes import needs_cluster
from designer.model.design import Design
from designer.model.labels.role_texts import counted
from designer.model.policy import FailoverPolicy
from designer.model.tiers import is_from_backup
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.misfit_texts import LACKS
from designer.resilience.cluster.outcome import RANK, Outcome, VmVerdict, affected, grounds_of, notable
from designer.resilience.cluster.votes import Quorum
from designer.resilience.evaluation import outcome_sentences as say
from designer.resilience.evaluation.by_architecture import failure_model_of
from designer.resilience.evaluation.configured_off import configured_off_note, off_as_configured
from designer.resilience.evaluation.name_lists import hosts_text, named
from designer.resilience.evaluation.vote_texts import quorum_text
from designer.resilience.failover.options import is_configured, policy_of
from designer.resilience.failover.planned_off import planned_off_text

_BY_OUTCOME = {
    Outcome.X: say.SWAP,
    Outcome.T: say.STORAGE_FAILOVER,
    Outcome.T_SPLIT: say.STORAGE_FAILOVER,
    Outcome.Q: say.FORCE_HERE,
    Outcome.QX: say.FORCE_THERE,
    Outcome.QT: say.FORCE_AND_CHECK,
    Outcome.O: say.OUTAGE,
}
_BY_OUTCOME_IF_NODES_REPLICATE = _BY_OUTCOME | {
    Outcome.X: say.REVERSAL,
    Outcome.T: say.DESTINATION_ONLINE,
    Outcome.T_SPLIT: say.DESTINATION_ONLINE,
    Outcome.QX: say.FORCE_AND_REVERSE,
}
_BY_COPY = {"D7": say.STALE_COPY, "D12": say.LAGGING_COPY, "D16": say.SUSPENDED}
"""Rows of the storage decision table that require a manual start to protect the data."""

_OPEN_SIDES = frozenset({"D14", "D15"})
"""Rows for an active-active pair that is synchronized, and for its winning side."""


def reason(
    design: Design, quorum: Quorum | None, vms: tuple[VmVerdict, ...], *, unprotected: bool, pool: Message | None = None
) -> Message:
    """Explain the VMs' outcomes in a few sentences. ``pool`` describes the storage pool, if there is one.

    Without ``quorum`` the votes are left out. The text speaks of roles if one that it concerns is not a VM.
    """
    touched = affected(vms)
    kind_of_vm = design.classes.vm_kinds.of
    kinds = {kind_of_vm[vm.vm] for vm in touched or vms}
    roles = not all(vm.is_vm for vm in design.vms_by_id(kinds))
    redirected = _redirected_text(design, vms, roles=roles)
    pause = path_pause_text(max((vm.path_pause_us for vm in notable(vms)), default=0)) if design.uses_iscsi else None
    planned_off = _allowed_off_text(design, vms)
    misfits = multimap((vm.misfit or Misfit.MEMORY, vm.vm) for vm in touched if vm.has_no_room and not vm.displaced)

    texts: list[Message | None] = []
    if quorum is not None:
        texts.append(quorum_text(design, quorum))
    # "No VM is affected" would contradict each of these three.
    has_side_effects = any((redirected, pause, planned_off))
    if touched or not has_side_effects:
        unharmed = 0 if planned_off else len(vms) - len(touched)
        texts.append(_move_text(design, touched, unharmed, roles=roles))
    texts += [_redirected_afterwards_text(design, touched), redirected, pause, _resiliency_wait_text(touched)]
    for misfit, vm_ids in sorted(misfits.items()):
        texts.append(_misfit_text(design, misfit, vm_ids, roles=roles))
    texts += [_displaced_text(design, touched), planned_off]
    if unprotected:
        texts.append(_unprotected_text(design))
    return sentences(*texts, pool)


def _allowed_off_text(design: Design, vms: tuple[VmVerdict, ...]) -> Message | None:
    """Say which VMs stay off as their tier plans, or as they are configured."""
    left_off = [design.vm(vm.vm) for vm in notable(vms) if vm.uncovered and vm.stays_down]
    count = sum(is_from_backup(design, vm) for vm in left_off)
    configured = configured_off_note(design, off_as_configured(design, vms))
    if not (count or configured):
        return None
    return sentences(planned_off_text(count) if count else None, configured and with_full_stop(configured))


def _move_text(design: Design, touched: tuple[VmVerdict, ...], unharmed: int, *, roles: bool) -> Message | None:
    """Describe the VMs' outcomes, worst first, and how many were already down."""
    ran = tuple(vm for vm in touched if not vm.never_ran)
    never_ran = len(touched) - len(ran)
    if not never_ran:
        return _outcomes_text(design, ran, roles=roles)
    outcomes = _outcomes_text(design, ran, roles=roles) if ran or unharmed else None
    return sentences(outcomes, never_running_text(never_ran, roles=roles))


def never_running_text(count: int, *, roles: bool = False) -> Message:
    """State that some VMs cannot run even without a failure."""
    return msg_n(
        "{who} cannot run at all in this variant as designed.",
        "{who} cannot run at all in this variant as designed.",
        count,
        who=counted(count, roles=roles),
    )


def _outcomes_text(design: Design, touched: tuple[VmVerdict, ...], *, roles: bool) -> Message | None:
    """Build one sentence per group of VMs with the same outcome. VMs that fit nowhere are reported separately."""
    if not touched:
        return msg("No role is affected.") if roles else msg("No VM is affected.")
    groups: dict[tuple[Message, str, Message | None], list[VmVerdict]] = {}
    kind_of_vm, by_grounds = design.classes.vm_kinds.of, dict[object, list[VmVerdict]]()
    bare = {node.id for node in design.nodes if not node.cluster_enabler_installed}
    for vm in sorted(touched, key=lambda verdict: RANK[verdict.outcome], reverse=True):
        if not vm.has_no_room and not (vm.displaced and vm.outcome is Outcome.L):
            grounds = kind_of_vm[vm.vm], vm.node in bare, grounds_of(vm)
            if grounds not in by_grounds:
                by_grounds[grounds] = groups.setdefault(_wording(design, vm), [])
            by_grounds[grounds].append(vm)
    is_forced = any(key[0] in {say.FORCE_THERE, say.FORCE_AND_REVERSE, say.FORCE_AND_CHECK} for key in groups)
    texts = []
    for (sentence, resource, warning), alike in groups.items():
        where = hosts_text(design, tuple(dict.fromkeys(vm.node for vm in alike if vm.node)))
        params = (
            ("n", len(alike)),
            ("who", counted(len(alike), roles=roles)),
            ("where", where),
            ("resource", resource),
        )
        chosen = say.ALSO_FORCED if is_forced and sentence is say.FORCE_HERE else sentence
        texts.append(sentences(replace(chosen, params=params), warning))
    return sentences(*texts) if texts else None


def _wording(design: Design, vm: VmVerdict) -> tuple[Message, str, Message | None]:
    """Return the verdict's sentence, the faulty resource that it names, and a warning of split brain."""
    sentence = _sentence_for(design, vm)
    splits = vm.outcome is Outcome.T_SPLIT and sentence in {say.STORAGE_FAILOVER, say.DESTINATION_ONLINE}
    return sentence, vm.broken, _split_brain_text(design, vm) if splits else None


def _redirected_text(design: Design, vms: tuple[VmVerdict, ...], *, roles: bool) -> Message | None:
    """Describe the VMs that keep running, more slowly, in CSV redirected access."""
    carried = [vm.through for vm in notable(vms) if vm.through and vm.outcome is Outcome.N]
    if not carried:
        return None
    return msg_n(
        "{who} keeps running with redirected access: its I/O goes over the cluster network to {nodes}, which is "
        "slower.",
        "{who} keep running with redirected access: their I/O goes over the cluster network to {nodes}, which is "
        "slower.",
        len(carried),
        who=counted(len(carried), roles=roles),
        nodes=tuple(dict.fromkeys(map(design.name_of, carried))),
    )


def _redirected_afterwards_text(design: Design, touched: tuple[VmVerdict, ...]) -> Message | None:
    """Describe the paused or restarted VMs that end in CSV redirected access."""
    carried = [vm.through for vm in touched if vm.through]
    if not carried:
        return None
    nodes = tuple(dict.fromkeys(map(design.name_of, carried)))
    if len(carried) == len(touched):
        return msg(
            "Afterwards access is redirected: I/O goes over the cluster network to {nodes}, which is slower.",
            nodes=nodes,
        )
    return msg_n(
        "Afterwards {n} of them uses redirected access: I/O goes over the cluster network to {nodes}, which is slower.",
        "Afterwards {n} of them use redirected access: I/O goes over the cluster network to {nodes}, which is slower.",
        len(carried),
        nodes=nodes,
    )


def _resiliency_wait_text(vms: tuple[VmVerdict, ...]) -> Message | None:
    """From 2016 on: how long the cluster waits for lost nodes."""
    held = max((vm.held_us for vm in vms if vm.started), default=0)
    if not held:
        return None
    return msg(
        "The RTO includes {time} of waiting for unresponsive servers (the resiliency period).",
        time=seconds_text(held / US_PER_S, 0),
    )


def _sentence_for(design: Design, vm: VmVerdict) -> Message:
    """Choose the sentence for VMs with this verdict."""
    for applies, text in (
        (vm.disconnected and vm.outcome is Outcome.O and not vm.started, say.NO_SWITCH),
        (vm.disconnected, say.UNREACHABLE if vm.outcome is Outcome.O else say.MIGRATED),
        (vm.broken, say.KEPT_DOWN),
        (vm.paused and vm.io_pause_us, say.PAUSED_BY_ARRAYS),
        (vm.paused and needs_cluster(design, design.vm(vm.vm).luns), say.PAUSED_BY_POOL),
        (vm.paused, say.PAUSED),
        (vm.over_limit, say.NO_FAILOVER_LEFT),
        (vm.tied, say.NO_OWNER),
        (vm.bound, say.KEPT_BY_ANOTHER),
        (vm.halted, say.STOPPED_BY_DOMINO),
        (vm.row == NO_COPY_ROW, say.NO_COPY),
    ):
        if applies:
            return text
    if vm.outcome in {Outcome.M_X, Outcome.M_T}:
        return _manual_failover_sentence(design, vm)
    if vm.outcome is Outcome.L:
        return say.AT_OPEN_SIDE if vm.row in _OPEN_SIDES else failure_model_of(design).restart_sentence
    return (_BY_OUTCOME_IF_NODES_REPLICATE if _nodes_replicate(design, vm) else _BY_OUTCOME)[vm.outcome]


def _manual_failover_sentence(design: Design, vm: VmVerdict) -> Message:
    """Choose why the failover is manual: a stale copy, the restart action, or no automatic R1/R2 swap."""
    if vm.outcome is Outcome.M_T and vm.row in _BY_COPY:
        return _BY_COPY[vm.row]
    if vm.by_settings:
        return say.STAYS_FAILED
    group = design.group_of(vm.vm)
    if _nodes_replicate(design, vm) or group is None or not is_configured(design, group):
        return say.NO_AUTOMATIC_SWAP
    if vm.node is not None and not design.node(vm.node).cluster_enabler_installed:
        return say.NO_AUTOMATIC_SWAP
    return say.MANUAL_SWAP if policy_of(design, group) is FailoverPolicy.RESTRICT else say.MANUAL_WHEN_LINK_DOWN


def _nodes_replicate(design: Design, vm: VmVerdict) -> bool:
    return any(kind_of(design, design.lun(lun_id)).replicates_by_nodes for lun_id in design.vm(vm.vm).luns)


def _split_brain_text(design: Design, vm: VmVerdict) -> Message:
    if _nodes_replicate(design, vm):
        return msg(
            "Servers that lose quorum are assumed to write to the old source for some seconds without replication "
            "(split brain); those writes are lost."
        )
    return msg(
        "Servers that lost quorum keep writing to the old side for some seconds (split brain): those writes are lost "
        "and the copies diverge."
    )


def _unprotected_text(design: Design) -> Message | None:
    """Say that replication has stopped; None if the storage has no replica."""
    kinds = [kind for kind in kinds_of(design) if kind.has_replica]
    if not kinds:
        return None
    if all(kind.replicates_by_nodes for kind in kinds):
        return msg(
            "Storage Replica has stopped: it needs a server with storage at each site, and the links between them. "
            "The data is unprotected until it has caught up."
        )
    return msg("Replication has stopped: the data is unprotected until the pair is synchronized again.")


def _displaced_text(design: Design, touched: tuple[VmVerdict, ...]) -> Message | None:
    """Name the VMs that give way to those of higher priority, and say what becomes of them."""
    displaced = [vm for vm in touched if vm.displaced]
    restored = [vm.vm for vm in displaced if vm.started]
    off = [vm.vm for vm in displaced if not vm.started]
    texts = []
    if restored:
        text = msg_n(
            "{n} VM of lower priority is saved to free memory, and restored on another server: {vms}.",
            "{n} VMs of lower priority are saved to free memory, and restored on other servers: {vms}.",
            len(restored),
            vms=named(design, restored),
        )
        texts.append(text)
    if off:
        text = msg_n(
            "{n} VM of lower priority is saved to free memory, and stays off: {vms}.",
            "{n} VMs of lower priority are saved to free memory, and stay off: {vms}.",
            len(off),
            vms=named(design, off),
        )
        texts.append(text)
    return sentences(*texts) if texts else None


def _misfit_text(design: Design, misfit: Misfit, off: list[str], *, roles: bool) -> Message:
    if misfit is not Misfit.MEMORY:
        return sentences(msg("Cannot be placed: {vms}.", vms=named(design, off)), LACKS[misfit])
    return msg_n(
        "{who} does not fit into memory: {vms}.",
        "{who} do not fit into memory: {vms}.",
        len(off),
        who=counted(len(off), roles=roles),
        vms=named(design, off),
    )
