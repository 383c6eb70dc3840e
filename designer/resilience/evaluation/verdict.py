"""Evaluate failures: the outcome for each VM, its explanation, and the cluster's condition afterwards.

The steps are numbered as in docs/model/failures.md. A test checks that the simulation engine agrees with them.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cache

from designer.base.record import evolve, record
from designer.base.texts import Message, sentences
from designer.model.array import PairState
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.resilience.cluster.condition import Case, Condition, at_start, case_of_loss, is_unprotected
from designer.resilience.cluster.fault_syntax import Instant, LossKind, newly_down
from designer.resilience.cluster.outcome import AUTOMATIC, MANUAL, RANK, Outcome, VmVerdict, affected, worst_outcome
from designer.resilience.cluster.votes import Quorum, count_votes
from designer.resilience.evaluation.arbitration import arbitration_text, with_io_pauses
from designer.resilience.evaluation.disconnected import migrate_disconnected
from designer.resilience.evaluation.reasons import reason
from designer.resilience.evaluation.recovery import Recovery
from designer.resilience.evaluation.restarts import fail_over_faulty_groups, restart_stopped
from designer.resilience.evaluation.settling import settle, with_last_writes
from designer.resilience.evaluation.start_times import time_starts
from designer.resilience.evaluation.staying import continue_paused, keep_running
from designer.resilience.evaluation.two_clusters import join_verdicts
from designer.resilience.failover.options import has_lossy_option
from designer.resilience.failover.placement import Prospect, prospect_of, surviving_nodes
from designer.resilience.failover.resync_wait import copied_us
from designer.resilience.failover.vm_failover import Failovers
from designer.storage.failover_table import LOSS_RANK, DataLoss
from designer.storage.pair import after_manual_change, apply_consistency_groups, handled_together
from designer.storage.pool_texts import pool_text
from designer.storage.volumes import is_data_lost


@record
class Verdict:
    """The verdict for all VMs together: the worst outcome and its details.

    VMs that never ran do not count as survivors. The outcome is that of the others, or ``O`` if there are no others.

    ``rto_us`` is the recovery time of the last VM, including the wait for failed nodes: 0 for N, and None for O or if
    no affected VM fits into memory. For a race (``R``) the other fields describe the default branch, and ``branches``
    maps ``primary`` and ``secondary`` to the verdict if that side wins. ``arbitration`` is the part of the reason that
    explains what active-active arrays do, and ``pool`` the part about the storage pool. ``resync_due`` names the
    VMs that Hyper-V Replica must resynchronize.
    """

    outcome: Outcome
    unprotected: bool
    data_loss: DataLoss
    rto_us: int | None
    not_started: tuple[str, ...]
    reason: Message
    vms: tuple[VmVerdict, ...]
    quorum: Quorum
    after: Condition
    branches: tuple[tuple[str, "Verdict"], ...] = ()
    default: str | None = None
    arbitration: Message | None = None
    pool: Message | None = None
    resync_due: tuple[str, ...] = ()

    @property
    def io_pause_us(self) -> int:
        """How long the I/O of VMs that keep running stops while active-active arrays arbitrate."""
        return max((vm.io_pause_us for vm in self.vms), default=0)

    @property
    def held_us(self) -> int:
        """The part of ``rto_us`` spent waiting for failed nodes (ResiliencyDefaultPeriod)."""
        return max(((vm.rto_us or 0, vm.held_us) for vm in self.vms if vm.started), default=(0, 0))[1]

    @property
    def outage_us(self) -> int | None:
        """The downtime, which equals ``rto_us``."""
        return self.rto_us

    @property
    def is_manual(self) -> bool:
        """Whether recovery needs manual intervention."""
        return self.outcome in MANUAL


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


def evaluate_vms(
    design: Design, before: Condition, instant: Instant, earlier: tuple[VmVerdict, ...] = ()
) -> tuple[VmVerdict, ...]:
    """Return only the VMs' verdicts, which needs no settling, no explanation and no other ending of a race."""
    if design.replica is not None:
        return _evaluate_from(design, before, (instant,), earlier).vms
    case, quorum = apply_instant(design, before, instant)
    _, vms = _recover(case, replace(quorum, winners=quorum.winners[:1]))
    return tuple(map(_worst_of, earlier, vms)) if earlier else vms


def can_lose_data(design: Design, before: Condition, instant: Instant) -> bool:
    """Bound the data loss without placing the VMs: if False, no VM loses data, whichever partition goes on."""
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
        joined = join_verdicts(design, before, instants[0], earlier, evaluate=evaluate, worst_of=_worst_of)
        return _evaluate_from(design, joined.after, instants[1:], joined.vms) if instants[1:] else joined
    case, quorum = apply_instant(design, before, instants[0])  # 1. Quorum
    if not quorum.is_race or case.down.first:
        return _evaluate_case(case, replace(quorum, winners=quorum.winners[:1]), instants[1:], earlier)
    branches = []
    for winner in quorum.winners:
        won = replace(quorum, winners=(winner,))
        branches.append((_side(design, winner), _evaluate_case(case, won, instants[1:], earlier)))
    default, first = branches[0]
    return replace(
        first,
        outcome=Outcome.R,
        reason=sentences(
            reason(design, quorum, first.vms, unprotected=first.unprotected, pool=_pool_text(case, quorum)),
            first.arbitration,
        ),
        quorum=quorum,
        branches=tuple(sorted(branches, key=lambda branch: branch[0])),
        default=default,
    )


def _recover(case: Case, quorum: Quorum) -> tuple[Recovery, tuple[VmVerdict, ...]]:
    case = with_last_writes(_with_resyncs(case, quorum), quorum)
    recovery = keep_running(case, quorum)  # 2. Storage
    continue_paused(recovery)
    starts = restart_stopped(recovery)  # 3. Failover kind, 4. Policy, 5. Memory
    time_starts(recovery, starts)  # 6. Times
    fail_over_faulty_groups(recovery)
    migrate_disconnected(recovery)
    return recovery, with_io_pauses(case, tuple(map(recovery.verdicts.__getitem__, case.before.vm_ids)))


def _evaluate_case(case: Case, quorum: Quorum, rest: tuple[Instant, ...], earlier: tuple[VmVerdict, ...]) -> Verdict:
    recovery, vms = _recover(case, quorum)
    case = recovery.case
    after = settle(case, quorum, affected(vms), recovery.failovers)  # 7. Settling
    if earlier:
        vms = tuple(map(_worst_of, earlier, vms))
    return _evaluate_from(case.design, after, rest, vms) if rest else _verdict(case, quorum, vms, after)


def _verdict(case: Case, quorum: Quorum, vms: tuple[VmVerdict, ...], after: Condition) -> Verdict:
    """Sum up the VMs' verdicts, and explain them."""
    outcome, touched = worst_outcome(vms), affected(vms)
    times = [vm.rto_us for vm in touched if vm.started and vm.rto_us is not None]
    unprotected = is_unprotected(case, after)  # 8. Protection
    arbitration, pool = arbitration_text(case, vms, after), _pool_text(case, quorum)
    return Verdict(
        outcome=outcome,
        unprotected=unprotected,
        data_loss=max((vm.data_loss for vm in touched), key=LOSS_RANK.__getitem__, default=DataLoss.NONE),
        rto_us=None if outcome is Outcome.O or (touched and not times) else max(times, default=0),
        not_started=tuple(vm.vm for vm in touched if vm.has_no_room),
        reason=sentences(reason(case.design, quorum, vms, unprotected=unprotected, pool=pool), arbitration),
        vms=vms,
        quorum=quorum,
        after=after,
        arbitration=arbitration,
        pool=pool,
    )


def prospects(case: Case, quorum: Quorum, nodes: tuple[str, ...]) -> dict[str, Prospect]:
    """Return each VM's options after a node or site failure, ignoring memory. A race goes to the default winner.

    ``nodes`` are the surviving nodes. :func:`designer.resilience.failover.placement.placed` turns the result into the
    same placement as :func:`evaluate`, without times and explanations.
    """
    has_csv = any(lun.csv for lun in case.design.luns)
    recovery = keep_running(_with_resyncs(case, quorum) if has_csv else case, quorum)
    if has_csv:
        continue_paused(recovery)
    found = {vm_id: Prospect(verdict.node) for vm_id, verdict in recovery.verdicts.items()}
    stopped = recovery.undecided()
    failovers = Failovers(case, quorum, nodes, recovery.claims).of(stopped)
    return found | {vm.id: prospect_of(case, quorum, vm, failovers[vm.id].tiers(vm)) for vm in stopped}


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


def _with_resyncs(case: Case, quorum: Quorum) -> Case:
    copied = copied_us(case, quorum)
    return replace(case, copied=copied) if copied else case


def _pool_text(case: Case, quorum: Quorum) -> Message | None:
    if not case.design.pools:
        return None
    return pool_text(case.design, case.down, quorum.living, surviving_nodes(case, quorum, {}))


def _side(design: Design, winner: tuple[str, ...]) -> str:
    """Return ``primary`` or ``secondary``, the site of the winning nodes."""
    sites = {design.node(node_id).site for node_id in winner}
    primary = design.site_with_role(SiteRole.PRIMARY)
    return "primary" if primary is not None and primary.id in sites else "secondary"


def _worst_of(earlier: VmVerdict, now: VmVerdict) -> VmVerdict:
    """Return the VM's present verdict, with the earlier outcome, time, data loss or I/O pause if that was worse."""
    if earlier.io_pause_us > now.io_pause_us:
        now = evolve(now, io_pause_us=earlier.io_pause_us)
    if earlier.outcome is Outcome.N or earlier.never_ran or (earlier.disconnected and earlier.outcome is Outcome.O):
        return now
    if earlier.started and earlier.outcome in AUTOMATIC:  # that recovery has taken place
        now = evolve(now, data_loss=max(earlier.data_loss, now.data_loss, key=LOSS_RANK.__getitem__))
        if now.rto_us is not None and now.rto_us < (earlier.rto_us or 0):
            now = evolve(now, rto_us=earlier.rto_us, held_us=earlier.held_us)
        if RANK[earlier.outcome] > RANK[now.outcome]:
            return evolve(now, outcome=earlier.outcome, row=earlier.row, disconnected=earlier.disconnected)
        return now
    if RANK[earlier.outcome] > RANK[now.outcome]:
        return evolve(now, outcome=earlier.outcome, rto_us=earlier.rto_us, row=earlier.row, held_us=earlier.held_us)
    return now
