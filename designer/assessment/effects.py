"""Turn the evaluator's verdicts into effects, and evaluate every single failure."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import replace
from enum import StrEnum
from math import inf

from msgspec import Struct

from designer.analysis.design_cache import is_same_to_rules
from designer.analysis.figures.restores import restore_after
from designer.analysis.recovery_point import loses_only_copy, lost_time_s
from designer.analysis.renaming import memoize_across_names
from designer.analysis.single_verdicts import verdicts_of
from designer.analysis.takeovers import takeovers_in, with_takeovers
from designer.assessment.effect import Effect
from designer.assessment.outcome_words import (
    Impact,
    Judgement,
    impact_of,
    is_loss_assumed,
    is_path_pause,
    planned_off_count,
    protection_note,
)
from designer.assessment.recovery import LostData, Means
from designer.assessment.takeover_texts import takeovers_clause, takeovers_note
from designer.assessment.worst_case import WorstCase, worst_case
from designer.base.grouping import group_by
from designer.base.memoize import memoize
from designer.base.texts import capitalised, msg, sentence_of, sentences
from designer.base.units import seconds
from designer.infrastructure.backup.restore import Restore
from designer.infrastructure.storage.failover_table import LOSS_RANK, DataLoss
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.policy import FailureCase
from designer.model.services import Takeover
from designer.model.site import Site, SiteRole
from designer.model.switch import Switch
from designer.model.tiers import is_from_backup, tier_groups
from designer.model.witness import Witness
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.condition import Condition
from designer.resilience.cluster.fault_syntax import (
    Instant,
    Loss,
    LossKind,
    describe,
    failing,
    format_target,
    parse_target,
    subjects,
)
from designer.resilience.cluster.outcome import AUTOMATIC, WITHOUT_QUORUM, Outcome, VmVerdict
from designer.resilience.cluster.votes import down_at_start
from designer.resilience.evaluation.configured_off import off_as_configured
from designer.resilience.evaluation.single_failures import (
    does_harm,
    failing_elements,
    left_down,
    losing_writes,
    route_losses,
    with_winner,
    with_worse_winner,
    worse_ending,
)
from designer.resilience.evaluation.summary import Verdict, at_other_site, changes_site, only_of
from designer.resilience.evaluation.verdict import evaluate

_RACE = SiteText(
    msg("The sites race for the witness; this is the worse ending."),
    msg("The racks race for the witness; this is the worse ending."),
)


class FailureKind(StrEnum):
    """What fails. ``LINK`` joins the two sites, or is a switch; ``PATH`` leads to storage or to the third site.

    ``ARRAY`` is also a drive of the pool. ``ARBITER`` is the witness, the mediator or the third site that holds them.
    """

    NODE = "node"
    SITE = "site"
    LINK = "link"
    ARRAY = "array"
    PATH = "path"
    ARBITER = "arbiter"


CONNECTION_KINDS = (FailureKind.LINK, FailureKind.PATH, FailureKind.ARBITER)
"""What the interface calls "a link, switch or witness"."""


class Evaluation(Struct, frozen=True):
    """An effect with the verdict that it came from, for the assessment's own use. ``verdict`` is never a race."""

    instants: tuple[Instant, ...]
    verdict: Verdict
    effect: Effect

    def judged_verdict(self, design: Design) -> Verdict:
        """Return it without the members whose partners take over."""
        return with_takeovers(design, self.verdict, self.effect.case)


class SingleEffects(Struct, frozen=True):
    """The effect of every single failure of a design, in the order of its elements."""

    by_kind: tuple[tuple[FailureKind, Effect], ...]

    def of(self, *kinds: FailureKind) -> tuple[Effect, ...]:
        """Return the effects of these kinds of failure, by default of all."""
        return tuple(effect for kind, effect in self.by_kind if not kinds or kind in kinds)

    def in_case(self, case: FailureCase) -> tuple[Effect, ...]:
        return tuple(effect for _, effect in self.by_kind if effect.case is case)

    def worst_case(self, *kinds: FailureKind) -> WorstCase | None:
        """Summarise these kinds of failure; None if nothing of these kinds can fail."""
        return worst_case(self.of(*kinds))

    def worst_on_card(self, kind: FailureKind) -> WorstCase | None:
        """Summarise the failures that the card of this kind stands for. That of the links covers all connections."""
        kinds = CONNECTION_KINDS if kind is FailureKind.LINK else (kind,)
        # Of equally harmless failures the first is shown, so the links come before the witness.
        return worst_case(tuple(effect for own_kind in kinds for effect in self.of(own_kind)))

    def worst(self, *kinds: FailureKind) -> Effect | None:
        """Return the gravest effect of these kinds."""
        summary = self.worst_case(*kinds)
        return None if summary is None else summary.gravest


@memoize_across_names
def single_evaluations(design: Design) -> tuple[tuple[FailureKind, Evaluation], ...]:
    verdict_of = verdicts_of(design)
    losses = single_losses(design)
    # The window checks the rules at the same time, and they ask for these verdicts from the first to the last.
    # From opposite ends the two share the work; in the same order both would evaluate each failure.
    verdicts = {loss: verdict_of((loss,)) for loss in reversed(list(losses))}
    return tuple((kind, evaluation_of(design, ((loss,),), verdicts[loss])) for loss, kind in losses.items())


def site_evaluations(design: Design) -> list[Evaluation]:
    """Evaluate the loss of each of the two sites, without the work of all other single failures."""
    verdict_of = verdicts_of(design)
    losses = [loss for loss, kind in single_losses(design).items() if kind is FailureKind.SITE]
    return [evaluation_of(design, ((loss,),), verdict_of((loss,))) for loss in losses]


def single_effects(design: Design) -> SingleEffects:
    """Evaluate every single failure. This needs neither a simulation nor the availability model."""
    return SingleEffects(tuple((kind, evaluation.effect) for kind, evaluation in single_evaluations(design)))


def lan_cut(design: Design) -> Effect | None:
    """Evaluate the loss of all IP links between the sites; None without any."""
    cut = failing(design.network_links)
    return effect_of(design, (cut,), verdicts_of(design)(cut)) if cut else None


def evaluated(design: Design, instants: tuple[Instant, ...], start: Condition | None = None) -> Effect:
    """Evaluate any event, from ``start`` or the design's initial condition."""
    return effect_of(design, instants, evaluate(design, instants, start))


def evaluation_of(design: Design, instants: tuple[Instant, ...], verdict: Verdict) -> Evaluation:
    return Evaluation(instants, worse_ending(verdict), effect_of(design, instants, verdict))


def effect_of(design: Design, instants: tuple[Instant, ...], verdict: Verdict) -> Effect:
    """Describe any event from its verdict, which may be a race."""
    verdict = with_takeovers(design, verdict, _case(design, instants))
    restore = restore_after(design, worse_ending(verdict))
    by_tier = tuple(
        (group.name, _with_restore(design, instants, only_of(verdict, {vm.id for vm in group.vms}), restore))
        for group in tier_groups(design)
    )
    effect = _with_restore(design, instants, verdict, restore)
    if not by_tier:
        return effect
    has_endings = len(by_tier) > 1 and bool(verdict.branches)
    endings = tuple(_effects_of_endings(design, instants, verdict)) if has_endings else ()
    return replace(effect, by_tier=by_tier, endings=endings)


def _effects_of_endings(design: Design, instants: tuple[Instant, ...], race: Verdict) -> Iterator[Effect]:
    for side, branch in race.branches:
        fault = format_target(with_winner(design, instants, side))
        for ending in _endings(branch):
            yield replace(effect_of(design, instants, ending), fault=fault)


def _with_restore(design: Design, instants: tuple[Instant, ...], verdict: Verdict, restore: Restore | None) -> Effect:
    """Describe the verdict, with the part of the restore that concerns its VMs."""
    effect = _effect(design, instants, verdict)
    if restore is None:
        return effect
    vm_ids = {vm.vm for vm in verdict.vms}
    effect = replace(effect, restore=restore.of_vms(vm_ids))
    covered = effect.covered_restore
    if covered is None:
        return effect
    others = _effect(design, instants, only_of(verdict, vm_ids.difference(covered.vms)))
    rto_s = max(covered.last.rto_s, others.rto_s if others.stopped_count else 0)
    return replace(effect, final_rto_s=rto_s, final_rpo_s=max(covered.last.rpo_s, others.rpo_s))


def _effect(design: Design, instants: tuple[Instant, ...], verdict: Verdict) -> Effect:
    """Describe the worse ending of the verdict. :class:`Effect` explains the words for the groups of VMs."""
    worse = worse_ending(verdict)
    endings = tuple(_endings(verdict))
    is_race = bool(verdict.branches)
    moves = changes_site(design, worse)
    vms = _stopped_vms(design, worse)
    outage_s = max(inf if ending.rto_us is None else seconds(ending.rto_us) for ending in endings)
    rto_s = inf if any(map(_leaves_vm_without_node, endings)) else outage_s
    rpo_s = recovery_point_s(design, verdict)
    takeovers = _takeovers(design, endings)
    takeovers_text = sentence_of(takeovers_clause(takeovers)) if takeovers else None
    return Effect(
        # The failure and its outcome
        event=format_target(instants),
        fault=format_target(with_worse_winner(design, instants, verdict)),
        title=describe(design, instants),
        case=_case(design, instants),
        reason=sentences(worse.reason, worded_for(_RACE, design) if is_race else None, takeovers_text),
        impact=_with_takeover_words(impact_of(design, worse), worse, takeovers),
        outcome=worse.outcome,
        response=_response(worse.outcome, moves=moves),
        changes_site=moves,
        is_race=is_race,
        can_end_well=is_race and not all(map(does_harm, endings)),
        loses_quorum=any(vm.outcome in WITHOUT_QUORUM for vm in vms.stopped) and _has_lost_quorum(worse),
        is_idle=bool(worse.vms) and all(vm.never_ran for vm in worse.vms),
        # Times
        rto_s=rto_s,
        final_rto_s=rto_s,
        outage_s=outage_s,
        restart_s=seconds(max((vm.rto_us or 0 for vm in vms.stopped if vm.started), default=0)),
        io_pause_s=seconds(worse.io_pause_us),
        is_path_pause=design.uses_iscsi and is_path_pause(worse),
        # Data
        rpo_s=rpo_s,
        final_rpo_s=rpo_s,
        data_loss=worse.data_loss,
        lost_data=_lost_data(design, endings) if rpo_s else LostData.NONE,
        is_loss_assumed=is_loss_assumed(design, worse),
        splits_brain=any(vm.outcome is Outcome.T_SPLIT for vm in vms.stopped),
        protection_note=protection_note(design, worse),
        needs_resync=bool(worse.resync_due),
        # The VMs that are hit, and those of them that recover automatically
        stopped_count=len(vms.stopped),
        harmed_count=len(vms.down or losing_writes(worse)),
        is_only_pause=bool(vms.stopped) and all(vm.paused for vm in vms.stopped),
        paused_count=len(vms.paused),
        migrated_count=len(vms.migrated),
        moved_count=len(list(at_other_site(design, vms.restarted))) if moves else 0,
        # Those that do not
        down_count=len(vms.down),
        unreachable_count=len(vms.unreachable),
        left_off=tuple(vm.id for vm in vms.left_off),
        left_off_from_backup=len([vm for vm in vms.left_off if is_from_backup(design, vm)]),
        not_started=worse.not_started,
        misfits=worse.misfits,
        # The VMs that the design does not mean to recover
        left_out=worse.left_out,
        off_as_configured=off_as_configured(design, worse.vms),
        planned_off_count=planned_off_count(design, worse),
        loses_only_copy=loses_only_copy(design, worse.left_out, worse.after),
        takeovers=takeovers,
    )


def _has_lost_quorum(ending: Verdict) -> bool:
    """Whether nodes of the VMs' cluster run without quorum."""
    return bool(ending.quorum.standings) and not ending.quorum.winners


def _takeovers(design: Design, endings: Iterable[Verdict]) -> tuple[Takeover, ...]:
    """Return each member's slowest takeover in any ending of a race."""
    found = [takeover for ending in endings for takeover in takeovers_in(design, ending)]
    by_member = group_by(found, lambda takeover: takeover.member)
    return tuple(max(own, key=lambda takeover: (takeover.time_s, takeover.loss_s)) for own in by_member.values())


def _with_takeover_words(impact: Impact, ending: Verdict, takeovers: Sequence[Takeover]) -> Impact:
    note = takeovers_note(takeovers)
    if note is None:
        return impact
    if ending.outcome is not Outcome.N or ending.left_out:
        return replace(impact, notes=(*impact.notes, note))
    tone = Judgement.GOOD if all(takeover.is_automatic for takeover in takeovers) else Judgement.DOUBTFUL
    return Impact(capitalised(note), tone, impact.notes)


class _StoppedVms(Struct, frozen=True):
    """The ``stopped`` VMs by what becomes of them. Each is ``paused``, ``migrated``, ``restarted`` or ``down``.

    ``unreachable`` and ``left_off`` are parts of ``down``.
    """

    stopped: Sequence[VmVerdict]
    paused: Sequence[VmVerdict]
    migrated: Sequence[VmVerdict]
    restarted: Sequence[VmVerdict]
    down: Sequence[VmVerdict]
    unreachable: Sequence[VmVerdict]
    left_off: Sequence[VirtualMachine]


def _stopped_vms(design: Design, ending: Verdict) -> _StoppedVms:
    stopped = [vm for vm in ending.affected if not vm.never_ran]
    recovered = [vm for vm in stopped if vm.started and vm.outcome in AUTOMATIC]
    down = left_down(ending)
    return _StoppedVms(
        stopped=stopped,
        paused=[vm for vm in recovered if vm.paused],
        migrated=[vm for vm in recovered if vm.disconnected and not vm.paused],
        restarted=[vm for vm in recovered if not vm.disconnected and not vm.paused],
        down=down,
        unreachable=[vm for vm in down if vm.started and vm.outcome is Outcome.O],
        left_off=design.vms_by_id(vm.vm for vm in down if not vm.started),
    )


def _leaves_vm_without_node(ending: Verdict) -> bool:
    """Whether a VM fits on no node, apart from those that did not even fit on their own before the failure."""
    return not ending.after.unfit.issuperset(ending.not_started)


def single_kind(design: Design, effect: Effect) -> FailureKind | None:
    """Return what has failed; None unless it is a single failure."""
    if effect.case is None:
        return None
    ((loss,),) = parse_target(effect.event, design)
    return single_losses(design).get(loss)


def recovery_point_s(design: Design, verdict: Verdict) -> float:
    """Return the age of the newest write that is sure to survive, in any ending of a race."""
    return max(lost_time_s(design, ending) for ending in _endings(verdict))


@memoize(same=is_same_to_rules)
def single_losses(design: Design) -> Mapping[Loss, FailureKind]:
    """List the single failures: each element, then the parts that are none, such as a cable route or a drive.

    What is down already cannot fail.
    """
    down = down_at_start(design)
    failed = down.nodes | ({design.witness.id} if design.witness and down.witness else set())
    working = (element for element in failing_elements(design) if element.id not in failed)
    with_drives = (node for node in subjects(design, LossKind.DRIVE) if node.id not in failed)
    return {
        **{loss: _kind(element) for element in working for loss in failing((element,))},
        **dict.fromkeys(route_losses(design), FailureKind.LINK),
        **{Loss(LossKind.PATH, site.id): FailureKind.PATH for site in design.sites if design.arrays_in(site.id)},
        **{Loss(LossKind.DRIVE, node.id): FailureKind.ARRAY for node in with_drives},
    }


def _case(design: Design, instants: tuple[Instant, ...]) -> FailureCase | None:
    kind = single_losses(design).get(instants[0][0]) if sum(map(len, instants)) == 1 else None
    if kind is None:
        return None
    is_site = kind is FailureKind.SITE or instants[0][0].kind is LossKind.ARRAY
    return FailureCase.SITE if is_site else FailureCase.COMPONENT


def _response(outcome: Outcome, *, moves: bool) -> Means:
    if outcome is Outcome.N:
        return Means.UNAFFECTED
    if outcome in AUTOMATIC:
        return Means.ON_SITE if outcome is Outcome.L and not moves else Means.FAILOVER
    return Means.OUTAGE if outcome is Outcome.O else Means.MANUAL


def _lost_data(design: Design, endings: Iterable[Verdict]) -> LostData:
    lossiest = max(endings, key=lambda ending: LOSS_RANK[ending.data_loss])
    if lossiest.data_loss is DataLoss.SECONDS:
        return LostData.ASSUMED_SECONDS if is_loss_assumed(design, lossiest) else LostData.SECONDS
    return LostData.UNREPLICATED if lossiest.data_loss is DataLoss.SINCE_SUSPEND else LostData.POSSIBLE


def _endings(verdict: Verdict) -> Iterator[Verdict]:
    if not verdict.branches:
        yield verdict
    for _, branch in verdict.branches:
        yield from _endings(branch)


def _kind(element: Element) -> FailureKind:
    match element:
        case Node():
            return FailureKind.NODE
        case Site(role=SiteRole.THIRD) | Witness() | Mediator():
            return FailureKind.ARBITER
        case Site():
            return FailureKind.SITE
        case Array():
            return FailureKind.ARRAY
        case NetworkLink() | ReplicationLink() | Switch():
            return FailureKind.LINK
    return FailureKind.PATH
