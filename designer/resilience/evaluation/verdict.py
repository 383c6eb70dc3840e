"""Evaluate failures: the outcome for each VM, its explanation, and the cluster's condition afterwards.

The steps are numbered as in docs/model/failures.md. A test checks that the simulation engine agrees with them.
"""

from collections.abc import Callable, Sequence
from copy import replace
from functools import cache

from designer.base.texts import Message, sentences
from designer.infrastructure.storage.pair import after_manual_change, apply_consistency_groups, handled_together
from designer.infrastructure.storage.pool_texts import pool_text
from designer.infrastructure.storage.volumes import is_data_lost
from designer.model.array import PairState
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.resilience.cluster.condition import Case, Condition, at_start, case_of_loss, is_unprotected
from designer.resilience.cluster.fault_syntax import Instant, LossKind, newly_down
from designer.resilience.cluster.outcome import Outcome, VmVerdict, affected, notable
from designer.resilience.cluster.votes import Quorum, count_votes
from designer.resilience.evaluation.arbitration import arbitration_text, with_io_pauses
from designer.resilience.evaluation.configured_off import waiting_by_own_setting
from designer.resilience.evaluation.disconnected import migrate_disconnected
from designer.resilience.evaluation.reasons import reason
from designer.resilience.evaluation.recovery import RecoveryState
from designer.resilience.evaluation.restarts import fail_over_faulty_groups, restart_stopped
from designer.resilience.evaluation.settling import settle, with_last_writes
from designer.resilience.evaluation.start_times import time_starts
from designer.resilience.evaluation.staying import continue_paused, keep_running, with_path_pauses
from designer.resilience.evaluation.summary import Verdict, as_outage_if_all_off, summed_up, with_uncovered, worst_of
from designer.resilience.evaluation.two_clusters import join_verdicts
from designer.resilience.failover.options import has_lossy_option
from designer.resilience.failover.placement import surviving_nodes
from designer.resilience.failover.planned_off import off_as_planned
from designer.resilience.failover.resync_wait import copied_us


def evaluate(design: Design, instants: Sequence[Instant], condition: Condition | None = None) -> Verdict:
    """Evaluate ``instants`` in order, letting the cluster settle after each.

    Starts from ``condition``, by default the design's initial condition. A VM's outcome is its worst over all instants.
    """
    return _evaluate_from(design, at_start(design) if condition is None else condition, tuple(instants), ())


def evaluate_next(design: Design, earlier: Verdict, instant: Instant) -> Verdict:
    """Continue an evaluation that was no race with one more instant, without repeating it."""
    return _evaluate_from(design, earlier.after, (instant,), earlier.vms)


def first_verdicts(design: Design) -> Callable[[Instant], Verdict]:
    """Return a function that evaluates a failure of the healthy design, and remembers its verdicts."""
    start = at_start(design)
    return cache(lambda instant: evaluate(design, (instant,), start))


def evaluate_in_turn(design: Design, instants: Sequence[Instant], verdict_of: Callable[[Instant], Verdict]) -> Verdict:
    """Do what :func:`evaluate` does, and take the first failure from :func:`first_verdicts` unless it is a race."""
    first, rest = verdict_of(instants[0]), tuple(instants[1:])
    if not rest:
        return first
    return evaluate(design, instants) if first.branches else _evaluate_from(design, first.after, rest, first.vms)


def recover_vms(case: Case, quorum: Quorum, earlier: tuple[VmVerdict, ...] = ()) -> tuple[VmVerdict, ...]:
    """Return only the VMs' verdicts after :func:`apply_instant`: no settling, path pauses, reason or second ending."""
    _, vms = _recover(case, replace(quorum, winners=quorum.winners[:1]))
    return _with_planned_off_uncovered(case, tuple(map(worst_of, earlier, vms, strict=True)) if earlier else vms)


def can_lose_data(design: Design, before: Condition, instant: Instant) -> bool:
    """Whether the failure might lose data, by a quick test that places no VMs.

    If it is False, no VM loses data, whichever partition keeps quorum.
    """
    if design.replica is not None:
        return True
    case, quorum = apply_instant(design, before, instant)
    if case.down.enablers or is_data_lost(design, case.down, design.classes.luns.members):
        return True
    return any(has_lossy_option(case, standing.nodes) for standing in quorum.standings)


def apply_instant(design: Design, before: Condition, instant: Instant) -> tuple[Case, Quorum]:
    """Apply an instant's faults and return the resulting case and its vote count."""
    before = _apply_manual_changes(design, before, instant)
    case = case_of_loss(design, before, before.down.plus(newly_down(design, before.down, instant)))
    return case, count_votes(design, before.votes, case.down)


def _evaluate_from(
    design: Design, before: Condition, instants: tuple[Instant, ...], earlier: tuple[VmVerdict, ...]
) -> Verdict:
    """Find the partition with quorum, and evaluate each ending if there is a race for the witness."""
    if design.replica is not None:
        joined = join_verdicts(design, before, instants[0], earlier, evaluate=evaluate)
        return _evaluate_from(design, joined.after, instants[1:], joined.vms) if instants[1:] else joined
    case, quorum = apply_instant(design, before, instants[0])  # 1. Quorum
    if not quorum.is_race or case.down.first:
        return _evaluate_case(case, replace(quorum, winners=quorum.winners[:1]), instants[1:], earlier)
    branches = []
    for winner in quorum.winners:
        won = replace(quorum, winners=(winner,))
        branches.append((_side(design, winner), _evaluate_case(case, won, instants[1:], earlier)))
    default, first = branches[0]
    explanation = reason(design, quorum, first.vms, unprotected=first.unprotected, pool=_pool_text(case, quorum))
    return replace(
        first,
        outcome=Outcome.R,
        reason=sentences(explanation, first.arbitration),
        quorum=quorum,
        branches=tuple(sorted(branches, key=lambda branch: branch[0])),
        default=default,
    )


def _recover(case: Case, quorum: Quorum, *, is_unattended: bool = False) -> tuple[RecoveryState, tuple[VmVerdict, ...]]:
    if copied := copied_us(case, quorum):
        case = replace(case, copied=copied)
    case = with_last_writes(case, quorum)
    recovery = keep_running(case, quorum)  # 2. Storage
    recovery.is_unattended = is_unattended
    continue_paused(recovery)
    starts = restart_stopped(recovery)  # 3. Failover kind, 4. Policy, 5. Memory
    time_starts(recovery, starts)  # 6. Times
    fail_over_faulty_groups(recovery)
    migrate_disconnected(recovery)
    return recovery, with_io_pauses(case, recovery.all_verdicts())


def _evaluate_case(case: Case, quorum: Quorum, rest: tuple[Instant, ...], earlier: tuple[VmVerdict, ...]) -> Verdict:
    recovery, vms = _recover(case, quorum)
    settling = vms
    if recovery.preempts_manually:  # the cluster settles before an administrator's start displaces any VM
        recovery, settling = _recover(case, quorum, is_unattended=True)
    case, vms = recovery.case, with_path_pauses(case, vms)
    after = settle(recovery, affected(settling))  # 7. Settling
    if earlier:
        vms = tuple(map(worst_of, earlier, vms, strict=True))
    return _evaluate_from(case.design, after, rest, vms) if rest else _verdict(case, quorum, vms, after)


def _with_planned_off_uncovered(case: Case, vms: tuple[VmVerdict, ...]) -> tuple[VmVerdict, ...]:
    """Mark the VMs that may stay off, by their tier or by their own start priority."""
    planned = off_as_planned(case.design, case.down, (vm.vm for vm in notable(vms) if vm.stays_down))
    return with_uncovered(vms, planned.union(vm.vm for vm in waiting_by_own_setting(case.design, vms)))


def _verdict(case: Case, quorum: Quorum, vms: tuple[VmVerdict, ...], after: Condition) -> Verdict:
    """Sum up the VMs' verdicts, and explain them."""
    vms = _with_planned_off_uncovered(case, vms)
    unprotected = is_unprotected(case, after)  # 8. Protection
    arbitration, pool = arbitration_text(case, vms, after), _pool_text(case, quorum)
    explanation = reason(case.design, quorum, vms, unprotected=unprotected, pool=pool)
    verdict = summed_up(vms, quorum, after, reason=sentences(explanation, arbitration), unprotected=unprotected)
    return replace(as_outage_if_all_off(case.design, verdict), arbitration=arbitration, pool=pool)


def _apply_manual_changes(design: Design, before: Condition, instant: Instant) -> Condition:
    """Apply the manual suspends and splits that the instant names."""
    states = {
        lun_id: _MANUAL_PAIR_STATES[loss.kind]
        for loss in instant
        if loss.kind in _MANUAL_PAIR_STATES
        for lun_id in handled_together(design, loss.id)
    }
    if not states:
        return before
    pairs = tuple(
        after_manual_change(design.lun(pair.lun), pair, states[pair.lun]) if pair.lun in states else pair
        for pair in before.pairs
    )
    return replace(before, pairs=apply_consistency_groups(design, pairs))


_MANUAL_PAIR_STATES = {LossKind.PAIR: PairState.SUSPENDED, LossKind.SPLIT: PairState.SPLIT}


def _pool_text(case: Case, quorum: Quorum) -> Message | None:
    if not case.design.pools:
        return None
    return pool_text(case.design, case.down, quorum.active_members, surviving_nodes(case, quorum, {}))


def _side(design: Design, winner: tuple[str, ...]) -> str:
    """Return ``primary`` or ``secondary``, the site of the winning nodes."""
    sites = {design.node(node_id).site for node_id in winner}
    primary = design.site_with_role(SiteRole.PRIMARY)
    return "primary" if primary is not None and primary.id in sites else "secondary"
