"""What a failure does to a design, in figures and in words, and the worst single failure of each kind."""

from collections.abc import Iterable
from enum import StrEnum
from math import inf

from designer.analysis.design_cache import cached_per_design
from designer.assessment.outcome_words import Impact, impact_of
from designer.base.record import record
from designer.base.texts import Message
from designer.base.units import seconds
from designer.model.array import Array, ReplicationMode
from designer.model.design import Design, Element
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.reference import limits
from designer.model.site import Site, SiteRole
from designer.model.witness import Witness
from designer.resilience.cluster.fault_syntax import Instant, LossKind, describe, failing, format_target
from designer.resilience.cluster.outcome import RANK, Outcome, affected
from designer.resilience.evaluation.single_failures import left_down, single_failures, worse_ending
from designer.resilience.evaluation.verdict import Verdict
from designer.resilience.storage.failover_table import DataLoss


class FailureKind(StrEnum):
    """What fails. ``LINK`` joins the cluster's two sites; ``PATH`` leads to storage or to the third site.

    ``ARBITER`` is the witness, the mediator or the third site that holds them.
    """

    NODE = "node"
    SITE = "site"
    LINK = "link"
    ARRAY = "array"
    PATH = "path"
    ARBITER = "arbiter"


@record
class Effect:
    """The effect of the fault expression ``event``. ``verdict`` is the worse ending where ``is_race``.

    ``rto_s`` is the time until the last VM runs again, and ``rpo_s`` the age of the newest write that is sure to
    survive. Each is infinite where it has no bound.
    """

    event: str
    title: Message
    verdict: Verdict
    is_race: bool
    impact: Impact
    rto_s: float
    rpo_s: float

    @property
    def stopped_count(self) -> int:
        """The number of VMs that stop, whether or not they restart."""
        return sum(not vm.never_ran for vm in affected(self.verdict.vms))

    @property
    def is_automatic(self) -> bool:
        """Whether every VM keeps running or recovers without an administrator."""
        return not left_down(self.verdict)

    @property
    def gravity(self) -> tuple[float, ...]:
        """Sort key; higher is worse."""
        return not self.is_automatic, self.rpo_s, self.rto_s, self.stopped_count, RANK[self.verdict.outcome]


@record
class SingleEffects:
    """The effect of every single failure of a design, in the order of its elements."""

    by_kind: tuple[tuple[FailureKind, Effect], ...]

    def of(self, *kinds: FailureKind) -> tuple[Effect, ...]:
        """Return the effects of these kinds of failure, by default of all."""
        return tuple(effect for kind, effect in self.by_kind if not kinds or kind in kinds)

    def worst(self, *kinds: FailureKind) -> Effect | None:
        """Return the gravest effect of these kinds, the first of equals; None if nothing of these kinds can fail."""
        return worst_effect(self.of(*kinds))


@cached_per_design
def single_effects(design: Design) -> SingleEffects:
    """Evaluate every single failure. This needs neither a simulation nor the availability model."""
    return SingleEffects(
        tuple(
            (_kind(found.element), _effect(design, (failing((found.element,)),), found.verdict, is_race=found.is_race))
            for found in single_failures(design)
        )
    )


def effect_of(design: Design, instants: tuple[Instant, ...], verdict: Verdict) -> Effect:
    """Describe any event from its verdict, which may be a race."""
    return _effect(design, instants, worse_ending(verdict), is_race=bool(verdict.branches))


def worst_effect(effects: Iterable[Effect]) -> Effect | None:
    return max(effects, key=lambda effect: effect.gravity, default=None)


def _effect(design: Design, instants: tuple[Instant, ...], ending: Verdict, *, is_race: bool) -> Effect:
    return Effect(
        event=format_target(instants),
        title=describe(design, instants),
        verdict=ending,
        is_race=is_race,
        impact=impact_of(design, ending),
        rto_s=inf if ending.rto_us is None or ending.not_started else seconds(ending.rto_us),
        rpo_s=_recovery_point_s(design, instants, ending),
    )


def _recovery_point_s(design: Design, instants: tuple[Instant, ...], ending: Verdict) -> float:
    """An asynchronous replica lags by its cycles. Lost storage that leaves a VM without any copy has no bound."""
    if ending.data_loss is DataLoss.NONE:
        loses_storage = any(loss.kind in {LossKind.SITE, LossKind.ARRAY} for instant in instants for loss in instant)
        is_stranded = any(vm.outcome is Outcome.O and not vm.halted for vm in left_down(ending))
        return inf if loses_storage and is_stranded else 0.0
    cycle_s = max((lun.cycle_s for lun in design.luns if lun.mode is ReplicationMode.ASYNC), default=0)
    return limits.ASYNC_CYCLES.value * cycle_s if ending.data_loss is DataLoss.SECONDS and cycle_s else inf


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
        case NetworkLink() | ReplicationLink():
            return FailureKind.LINK
    return FailureKind.PATH
