"""The risks that remain: failures that leave VMs down or lose data, each with its cause, consequence and remedy."""

from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import groupby
from math import inf

from designer.analysis.outage_causes import Cause, cause_of
from designer.assessment.effects import (
    Effect,
    effect_of,
    evaluated,
    is_single_failure,
    single_effects,
    site_then_node_effects,
)
from designer.assessment.likelihood import Likelihood
from designer.assessment.risk_texts import CAMPUS_CAUSE, CAMPUS_CONSEQUENCE, CAMPUS_REMEDY, consequence, remedy
from designer.base.record import record
from designer.base.texts import Message, msg, msg_n, sentences
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, failing, parse_target
from designer.resilience.cluster.outcome import VmVerdict
from designer.resilience.evaluation.matrix import Row
from designer.resilience.evaluation.single_failures import left_down, losing_writes, worse_ending
from designer.resilience.evaluation.verdict import Verdict
from designer.resilience.storage.failover_table import DataLoss

_REPAIR_S = 8 * 3600
"""The outage that orders a risk whose VMs wait for a repair. It is an assumption, and is never shown."""


@record
class Risk:
    """A harmful failure, or several alike, of which ``effect`` is the gravest.

    ``per_year`` is how often any of them is expected; None without figures. ``cause`` is a capitalised phrase;
    ``consequence`` and ``remedy`` are sentences.
    """

    effect: Effect
    per_year: float | None
    cause: Message
    consequence: Message
    remedy: Message

    @property
    def sentence(self) -> Message:
        return sentences(msg("{cause}.", cause=self.cause), self.consequence, self.remedy)


@record
class _Harm:
    instants: tuple[Instant, ...]
    effect: Effect
    cause: Cause

    @property
    def losses(self) -> frozenset[Loss]:
        return frozenset(loss for instant in self.instants for loss in instant)


def remaining_risks(design: Design, rows: Iterable[Row], likelihood: Likelihood) -> tuple[Risk, ...]:
    """Return the risks, those that lose data first, then by expected downtime.

    The events are the single failures, the matrix ``rows``, and a site followed by a node.
    """
    effects = (
        *single_effects(design).of(),
        *(effect_of(design, parse_target(row.event, design), row.verdict) for row in rows if _harms(row.verdict)),
        *site_then_node_effects(design),
    )
    distinct: dict[tuple[Instant, ...], _Harm] = {}
    for harm in (_harm(design, effect) for effect in effects if _harms(effect.verdict)):
        distinct.setdefault(harm.instants, harm)
    alike: dict[object, list[_Harm]] = {}
    for harm in _minimal(list(distinct.values())):
        kinds = tuple(tuple(loss.kind for loss in instant) for instant in harm.instants)
        alike.setdefault((kinds, harm.cause, harm.effect.verdict.data_loss), []).append(harm)
    risks = (*(_risk(design, harms, likelihood) for harms in alike.values()), *_campus(design, likelihood))
    return tuple(sorted(risks, key=_weight, reverse=True))


def _harms(verdict: Verdict) -> bool:
    ending = worse_ending(verdict)
    return ending.data_loss is not DataLoss.NONE or bool(left_down(ending))


def _harm(design: Design, effect: Effect) -> _Harm:
    """Attribute the effect to a stale copy, which costs most, or else to the obstacle that most of its VMs meet."""
    causes = Counter(cause_of(design, effect.verdict, vm) for vm in _harmed(effect))
    is_stale = effect.verdict.data_loss is DataLoss.SINCE_SUSPEND
    instants = tuple(tuple(_by_element(design, instant)) for instant in parse_target(effect.event, design))
    return _Harm(instants, effect, Cause.STALE_COPY if is_stale else causes.most_common(1)[0][0])


def _harmed(effect: Effect) -> tuple[VmVerdict, ...]:
    return left_down(effect.verdict) or losing_writes(effect.verdict)


def _by_element(design: Design, instant: Instant) -> Iterator[Loss]:
    """Spell out "all nodes of a site", so that it compares with the failures of its nodes."""
    for loss in instant:
        yield from failing(design.nodes_in(loss.id)) if loss.kind is LossKind.NODES else (loss,)


def _minimal(harms: list[_Harm]) -> Iterator[_Harm]:
    """Leave out an event if a part of it is a risk already, unless the whole adds data loss."""
    smaller: list[tuple[frozenset[Loss], bool]] = []
    for _, of_one_size in groupby(sorted(harms, key=_size), key=_size):
        kept = [
            harm
            for harm in of_one_size
            if not any(losses <= harm.losses and loses >= harm.effect.loses_data for losses, loses in smaller)
        ]
        smaller += [(harm.losses, harm.effect.loses_data) for harm in kept]
        yield from kept


def _size(harm: _Harm) -> int:
    return len(harm.losses)


def _risk(design: Design, harms: list[_Harm], likelihood: Likelihood) -> Risk:
    worst = max(harms, key=lambda harm: harm.effect.gravity)
    effect, others = worst.effect, len(harms) - 1
    rates = [rate for harm in harms if (rate := likelihood.per_year(harm.instants)) is not None]
    cause = msg("Failure of {event}", event=effect.title)
    if others:
        cause = msg_n("{cause} (or {n} similar case)", "{cause} (or {n} similar cases)", others, cause=cause)
    return Risk(
        effect,
        sum(rates) if rates else None,
        cause,
        consequence(design, effect, worst.cause),
        remedy(worst.cause, is_single=is_single_failure(design, worst.instants)),
    )


def _campus(design: Design, likelihood: Likelihood) -> Iterator[Risk]:
    """Two racks share one campus, which is taken to fail as often as one site."""
    racks = [site for site in design.sites if site.role is not SiteRole.THIRD]
    if design.pool is not None and design.vms and racks:
        effect = evaluated(design, (failing(racks),))
        yield Risk(effect, likelihood.per_year((failing(racks[:1]),)), CAMPUS_CAUSE, CAMPUS_CONSEQUENCE, CAMPUS_REMEDY)


def _weight(risk: Risk) -> tuple[float, ...]:
    effect = risk.effect
    outage_s = _REPAIR_S if effect.rto_s == inf else effect.rto_s
    return effect.loses_data, (risk.per_year or 0.0) * len(_harmed(effect)) * outage_s, *effect.gravity
