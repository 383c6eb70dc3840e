"""The risks that remain: failures that leave VMs down or lose data, each with its cause, consequence and remedy."""

from collections import Counter
from collections.abc import Iterable, Iterator
from math import inf

from designer.analysis.outage_causes import Cause, cause_of
from designer.assessment.effects import Effect, SingleEffects, effect_of, evaluated
from designer.assessment.likelihood import Likelihood
from designer.assessment.risk_texts import CAMPUS_CAUSE, CAMPUS_CONSEQUENCE, CAMPUS_REMEDY, consequence, remedy
from designer.base.record import record
from designer.base.texts import Message, msg, msg_n, sentences
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import Instant, Loss, failing, parse_target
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


def remaining_risks(
    design: Design,
    singles: SingleEffects,
    rows: Iterable[Row],
    site_then_node: Effect | None,
    *,
    likelihood: Likelihood,
) -> tuple[Risk, ...]:
    """Collect the risks among the single failures and the matrix ``rows``: data loss first, then expected downtime."""
    effects = (
        *singles.of(),
        *(effect_of(design, parse_target(row.event, design), row.verdict) for row in rows if _harms(row.verdict)),
        *filter(None, [site_then_node]),
    )
    harmful = {effect.event: effect for effect in effects if _harms(effect.verdict)}
    alike: dict[object, list[_Harm]] = {}
    for harm in _minimal([_harm(design, effect) for effect in harmful.values()]):
        kinds = tuple(tuple(loss.kind for loss in instant) for instant in harm.instants)
        alike.setdefault((kinds, harm.cause, harm.effect.verdict.data_loss), []).append(harm)
    risks = (*(_risk(design, harms, singles, likelihood) for harms in alike.values()), *_campus(design, likelihood))
    return tuple(sorted(risks, key=_weight, reverse=True))


def _harms(verdict: Verdict) -> bool:
    ending = worse_ending(verdict)
    return ending.data_loss is not DataLoss.NONE or bool(left_down(ending))


def _harm(design: Design, effect: Effect) -> _Harm:
    """Attribute the effect to the obstacle that most of its VMs meet."""
    harmed = left_down(effect.verdict) or losing_writes(effect.verdict)
    ((cause, _),) = Counter(cause_of(design, effect.verdict, vm) for vm in harmed).most_common(1)
    return _Harm(parse_target(effect.event, design), effect, cause)


def _minimal(harms: list[_Harm]) -> Iterator[_Harm]:
    """Leave out an event if a part of it is a risk already, unless the whole adds data loss."""
    loses_data = {harm.losses: harm.effect.loses_data for harm in harms}
    for harm in harms:
        losses = harm.losses
        parts = (loses for part, loses in loses_data.items() if part < losses)
        if not any(loses >= harm.effect.loses_data for loses in parts):
            yield harm


def _risk(design: Design, harms: list[_Harm], singles: SingleEffects, likelihood: Likelihood) -> Risk:
    worst = max(harms, key=lambda harm: harm.effect.gravity)
    effect, others = worst.effect, len(harms) - 1
    rates = [rate for harm in harms if (rate := likelihood.per_year(harm.instants)) is not None]
    cause = msg("Failure of {event}", event=effect.title)
    if others:
        cause = msg_n("{cause} (or {n} similar case)", "{cause} (or {n} similar cases)", others, cause=cause)
    is_single = any(single.event == effect.event for single in singles.of())
    return Risk(
        effect,
        sum(rates) if rates else None,
        cause,
        consequence(design, effect, worst.cause),
        remedy(worst.cause, is_single=is_single),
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
    harmed = len(left_down(effect.verdict) or losing_writes(effect.verdict))
    return effect.loses_data, (risk.per_year or 0.0) * harmed * outage_s, *effect.gravity
