"""The explanation of an outcome: quorum, storage, memory and replication, in that order."""

from collections.abc import Callable

from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import US_PER_S, seconds_text
from designer.help.role_wording import for_roles
from designer.model.design import Design
from designer.model.policy import FailoverPolicy
from designer.resilience.cluster.outcome import RANK, Outcome, VmVerdict, affected
from designer.resilience.cluster.votes import Quorum
from designer.resilience.evaluation.name_lists import hosts_text, named
from designer.resilience.evaluation.role_reasons import ROLE_REASONS
from designer.resilience.evaluation.vote_texts import quorum_text
from designer.resilience.failover.options import is_configured, is_started_by_hand, policy_of
from designer.resilience.storage.replica_wording import in_replica_words, uses_replica_only
from designer.resilience.storage.storage_replica import is_replica


def reason(
    design: Design, quorum: Quorum | None, vms: tuple[VmVerdict, ...], *, unprotected: bool, pool: Message | None = None
) -> Message:
    """Explain the VMs' outcomes in a few sentences. ``pool`` describes the storage pool, if there is one.

    Without ``quorum`` the votes are left out.
    """
    touched = affected(vms)
    stopped = {vm.vm for vm in touched}
    carried = _redirected_text(design, [vm for vm in vms if vm.vm not in stopped])
    text = sentences(
        None if quorum is None else quorum_text(design, quorum),
        _move_text(design, touched, unharmed=len(vms) - len(touched)) if touched or carried is None else None,
        _redirected_afterwards_text(design, touched),
        carried,
        _resiliency_wait_text(touched),
        _memory_text(design, touched),
        msg("Replication has stopped: the data is unprotected until the pair is synchronized again.")
        if unprotected and not design.pools
        else None,
        pool,
    )
    if not all(design.vm(vm.vm).is_vm for vm in touched or vms):
        text = for_roles(text, ROLE_REASONS)
    return in_replica_words(text) if uses_replica_only(design) else text


def _move_text(design: Design, touched: tuple[VmVerdict, ...], *, unharmed: int) -> Message | None:
    """Describe the VMs' outcomes, worst first, and how many were already down."""
    ran = tuple(vm for vm in touched if not vm.never_ran)
    standing = len(touched) - len(ran)
    if not standing:
        return _outcomes_text(design, ran)
    return sentences(_outcomes_text(design, ran) if ran or unharmed else None, never_running_text(standing))


def never_running_text(count: int) -> Message:
    """State that some VMs cannot run even without a failure."""
    return msg_n(
        "{n} VM cannot run at all in this variant as designed.",
        "{n} VMs cannot run at all in this variant as designed.",
        count,
    )


def _outcomes_text(design: Design, touched: tuple[VmVerdict, ...]) -> Message | None:
    """Build one sentence per group of VMs with the same outcome. VMs that lack memory are reported separately."""
    if not touched:
        return msg("No VM is affected.")
    groups: dict[object, list[VmVerdict]] = {}
    for vm in sorted(touched, key=lambda verdict: RANK[verdict.outcome], reverse=True):
        if not vm.has_no_room:
            groups.setdefault(vm.broken or _text_of(design, vm), []).append(vm)
    follows_forced_quorum = _force_there in groups or _force_and_check in groups
    texts = [
        _also_forced(len(vms)) if text is _force_here and follows_forced_quorum else _group_text(design, vms)
        for text, vms in groups.items()
    ]
    return sentences(*texts) if texts else None


def _group_text(design: Design, alike: list[VmVerdict]) -> Message:
    hosts = tuple(dict.fromkeys(vm.node for vm in alike if vm.node))
    return _text_of(design, alike[0])(len(alike), hosts_text(design, hosts))


def _redirected_text(design: Design, vms: list[VmVerdict]) -> Message | None:
    """Describe the VMs that keep running, more slowly, in CSV redirected access."""
    carried = [vm.through for vm in vms if vm.through]
    if not carried:
        return None
    return msg_n(
        "{n} VM keeps running with redirected access: its I/O goes over the cluster network to {nodes}, which is "
        "slower.",
        "{n} VMs keep running with redirected access: their I/O goes over the cluster network to {nodes}, which is "
        "slower.",
        len(carried),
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
        "The RTO includes {time} of waiting for unresponsive nodes (the resiliency period).",
        time=seconds_text(held / US_PER_S, 0),
    )


def _text_of(design: Design, vm: VmVerdict) -> Callable[[int, Message], Message]:
    """Choose the sentence for VMs with this verdict."""
    if vm.broken:
        return lambda count, _: _kept_down(count, vm.broken)
    by_hand = vm.over_limit and is_started_by_hand(design, design.vm(vm.vm))
    for applies, text in (
        (vm.paused and vm.io_pause_us, _paused_by_arrays),
        (vm.paused, _paused),
        (by_hand, _no_auto_start),
        (vm.over_limit, _no_failover_left),
        (vm.tied, _no_owner),
        (vm.bound, _kept_by_another),
        (vm.halted, _stopped_by_domino),
    ):
        if applies:
            return text
    if vm.outcome in {Outcome.M_X, Outcome.M_T}:
        return _manual_failover_text(design, vm)
    if vm.outcome is Outcome.L and vm.row in _OPEN_SIDES:
        return _at_open_side
    return _TEXTS[vm.outcome]


def _manual_failover_text(design: Design, vm: VmVerdict) -> Callable[[int, Message], Message]:
    """Choose why the failover is manual: a stale copy, the restart action, or no automatic R1/R2 swap."""
    if vm.outcome is Outcome.M_T and vm.row in _BY_COPY:
        return _BY_COPY[vm.row]
    if vm.by_settings:
        return _stays_failed
    group = design.group_of(vm.vm)
    by_windows = any(is_replica(design.lun(lun_id)) for lun_id in design.vm(vm.vm).luns)
    if by_windows or group is None or not is_configured(design, group):
        return _no_automatic_swap
    if vm.node is not None and not design.node(vm.node).cluster_enabler_installed:
        return _no_automatic_swap
    return _manual_swap if policy_of(design, group) is FailoverPolicy.RESTRICT else _manual_when_link_down


def _kept_down(count: int, resource: str) -> Message:
    return msg_n(
        "{n} VM stays down until {resource} is repaired: the cluster has tried it on every node it is allowed to.",
        "{n} VMs stay down until {resource} is repaired: the cluster has tried it on every node it is allowed to.",
        count,
        resource=resource,
    )


def _local(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM restarts on {where}; no storage failover is needed.",
        "{n} VMs restart on {where}; no storage failover is needed.",
        count,
        where=where,
    )


def _at_open_side(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM restarts on {where}, where its storage is already writable.",
        "{n} VMs restart on {where}, where their storage is already writable.",
        count,
        where=where,
    )


def _swap(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM restarts on {where} after the R1/R2 roles are swapped.",
        "{n} VMs restart on {where} after the R1/R2 roles are swapped.",
        count,
        where=where,
    )


def _storage_failover(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM restarts on {where}: the other array is unreachable, so the local copy, which was in sync, is made "
        "writable.",
        "{n} VMs restart on {where}: the other array is unreachable, so the local copy, which was in sync, is made "
        "writable.",
        count,
        where=where,
    )


def _split_brain(count: int, where: Message) -> Message:
    return sentences(
        _storage_failover(count, where),
        msg(
            "Nodes that lost quorum keep writing to the old side for some seconds (split brain): those writes are "
            "lost and the copies diverge."
        ),
    )


def _manual_swap(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM could run on {where}, but the group policy requires manual failover between sites.",
        "{n} VMs could run on {where}, but the group policy requires manual failover between sites.",
        count,
        where=where,
    )


def _no_automatic_swap(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM could run on {where}, but nothing fails the storage over automatically: an administrator must do it.",
        "{n} VMs could run on {where}, but nothing fails the storage over automatically: an administrator must do it.",
        count,
        where=where,
    )


def _manual_when_link_down(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM could run on {where}, but the other array is unreachable, and Cluster Enabler is set to manual "
        "failover in that case.",
        "{n} VMs could run on {where}, but the other array is unreachable, and Cluster Enabler is set to manual "
        "failover in that case.",
        count,
        where=where,
    )


def _stays_failed(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM could run on {where}, but the restart action of its resources does not allow failover: an "
        "administrator must start it.",
        "{n} VMs could run on {where}, but the restart action of their resources does not allow failover: an "
        "administrator must start them.",
        count,
        where=where,
    )


def _stale_copy(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM could run on {where}, but its copy is stale because replication stopped earlier: an administrator "
        "must accept the data loss.",
        "{n} VMs could run on {where}, but their copies are stale because replication stopped earlier: an "
        "administrator must accept the data loss.",
        count,
        where=where,
    )


def _lagging_copy(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM could run on {where}, but its asynchronous copy is up to two cycles behind: an administrator must "
        "accept the data loss.",
        "{n} VMs could run on {where}, but their asynchronous copies are up to two cycles behind: an administrator "
        "must accept the data loss.",
        count,
        where=where,
    )


def _suspended(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM could run on {where}, but the storage there has suspended I/O: an administrator must resume it.",
        "{n} VMs could run on {where}, but the storage there has suspended I/O: an administrator must resume it.",
        count,
        where=where,
    )


def _no_auto_start(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM could run on {where}, but is set not to start automatically.",
        "{n} VMs could run on {where}, but are set not to start automatically.",
        count,
        where=where,
    )


def _no_failover_left(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM could run on {where}, but its group has reached its failover threshold: an administrator must start "
        "it.",
        "{n} VMs could run on {where}, but their groups have reached their failover threshold: an administrator must "
        "start them.",
        count,
        where=where,
    )


def _force_here(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM is down until an administrator forces quorum on {where}, where its storage is writable.",
        "{n} VMs are down until an administrator forces quorum on {where}, where their storage is writable.",
        count,
        where=where,
    )


def _also_forced(count: int) -> Message:
    return msg_n(
        "Another {n} starts as soon as quorum is forced, because its storage is already writable there.",
        "Another {n} start as soon as quorum is forced, because their storage is already writable there.",
        count,
    )


def _force_there(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM is down until an administrator forces quorum on {where}; then the R1/R2 roles are swapped.",
        "{n} VMs are down until an administrator forces quorum on {where}; then the R1/R2 roles are swapped.",
        count,
        where=where,
    )


def _force_and_check(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM is down until an administrator forces quorum on {where} and decides to use the copy there.",
        "{n} VMs are down until an administrator forces quorum on {where} and decides to use the copy there.",
        count,
        where=where,
    )


def _outage(count: int, _where: Message) -> Message:
    return msg_n(
        "{n} VM is down until repair: no surviving node can reach a usable copy of its storage.",
        "{n} VMs are down until repair: no surviving node can reach a usable copy of their storage.",
        count,
    )


def _stopped_by_domino(count: int, _where: Message) -> Message:
    return msg_n(
        "{n} VM is down until repair: writes to its storage cannot be mirrored, so domino mode blocks it at both "
        "sites.",
        "{n} VMs are down until repair: writes to their storage cannot be mirrored, so domino mode blocks it at both "
        "sites.",
        count,
    )


def _paused(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM is paused on {where} until its CSV has failed over to the other array; it resumes without a reboot.",
        "{n} VMs are paused on {where} until their CSVs have failed over to the other array; they resume without a "
        "reboot.",
        count,
        where=where,
    )


def _paused_by_arrays(count: int, where: Message) -> Message:
    return msg_n(
        "{n} VM is paused on {where} because the arbitration exceeds the disk timeout; it resumes without a reboot.",
        "{n} VMs are paused on {where} because the arbitration exceeds the disk timeout; they resume without a reboot.",
        count,
        where=where,
    )


def _no_owner(count: int, _where: Message) -> Message:
    return msg_n(
        "{n} VM is down until repair: none of its possible owners is left.",
        "{n} VMs are down until repair: none of their possible owners is left.",
        count,
    )


def _kept_by_another(count: int, _where: Message) -> Message:
    return msg_n(
        "{n} VM is down until repair: another VM holds their shared storage on the other side.",
        "{n} VMs are down until repair: other VMs hold their shared storage on the other side.",
        count,
    )


_BY_COPY = {"D7": _stale_copy, "D12": _lagging_copy, "D16": _suspended}
"""Rows of the storage decision table that require a manual start to protect the data."""

_OPEN_SIDES = frozenset({"D14", "D15"})
"""Rows for an active-active pair that is synchronized, and for its winning side."""

_TEXTS = {
    Outcome.L: _local,
    Outcome.X: _swap,
    Outcome.T: _storage_failover,
    Outcome.T_SPLIT: _split_brain,
    Outcome.Q: _force_here,
    Outcome.QX: _force_there,
    Outcome.QT: _force_and_check,
    Outcome.O: _outage,
}


def _memory_text(design: Design, vms: tuple[VmVerdict, ...]) -> Message | None:
    off = [vm.vm for vm in vms if vm.has_no_room]
    if not off:
        return None
    return msg_n(
        "{n} VM does not fit into memory: {vms}.",
        "{n} VMs do not fit into memory: {vms}.",
        len(off),
        vms=named(design, off),
    )
