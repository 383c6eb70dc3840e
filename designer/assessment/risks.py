"""The risks that remain: classes of failure that leave VMs down or lose data."""

from collections.abc import Iterator, Sequence
from copy import replace
from math import inf

from msgspec import Struct

from designer.analysis.figures.restores import restore_advice
from designer.assessment import risk_texts
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, evaluated, single_kind
from designer.assessment.failure_classes import FailureClass
from designer.assessment.failure_lines import TierLine
from designer.assessment.failure_names import PartClass, happening
from designer.assessment.likelihood import Likelihood
from designer.assessment.recovery import Recovery, recovery_by
from designer.assessment.recovery_texts import restore_sentence
from designer.assessment.remedies import remedy
from designer.assessment.targets import tier_text
from designer.assessment.worst_case import WorstCase
from designer.base.texts import Message, capitalised, msg, msg_in, sentences, with_label
from designer.infrastructure.storage.racks import shares_one_location, spans_racks
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.tiers import ranked_tiers, tier_groups
from designer.resilience.cluster.fault_syntax import failing

_REPAIR_S = 8 * 3600
"""The outage that orders a risk whose VMs wait for a repair. It is an assumption, and is never shown."""


class Risk(Struct, frozen=True):
    """``name`` is the class and ``cause`` a clause, both in lower case; ``consequence`` and ``remedy`` are sentences.

    A risk is described for the most important tier that it hits, whose place among the tiers is ``tier_rank``.
    ``effect`` is the gravest event, None if the risk is no event. ``harm`` is the tier's expected downtime, in seconds
    a year. ``data_rank`` is 0 if no data is lost, and otherwise higher the more the loss says about the design.
    """

    name: Message
    cause: Message
    consequence: Message
    remedy: Message
    effect: Effect | None
    harm: float
    data_rank: int = 0
    is_repetition: bool = False
    """It reads the same as the loss of a site or its array, which ranks higher."""
    needs_redesign: bool = False
    kind: FailureKind | None = None
    """What fails, if it is a single failure."""
    tier_rank: int = 0
    other_tiers: Message | None = None
    """A sentence that names the other tiers which it hits."""
    key: str = ""
    """What fails, such as ``site-then-server``. Projects store it, with the architect's wording and choice of risks."""
    recovery: Recovery | None = None
    """What becomes of the worst hit among the VMs that should survive a disaster, if that has figures."""

    @property
    def advice(self) -> Message:
        """The remedy beside a recommendation, where a bare "Add a server" would contradict it."""
        if self.needs_redesign:
            return msg("Possible improvement, not included: {change}", change=self.remedy)
        return self.remedy

    @property
    def statement(self) -> Message:
        return with_label(capitalised(self.cause), sentences(self.consequence, self.other_tiers))

    @property
    def sentence(self) -> Message:
        return sentences(self.statement, self.remedy)


def remaining_risks(design: Design, classes: Sequence[FailureClass], likelihood: Likelihood) -> tuple[Risk, ...]:
    """Order them by tier, then by expected harm."""
    risks = (
        *(_risk(design, failure, likelihood) for failure in classes if failure.risky),
        *_campus(design),
    )
    ordered = sorted(risks, key=lambda risk: (risk.tier_rank, -risk.harm))
    marked: list[Risk] = []
    for risk in ordered:
        marked.append(replace(risk, is_repetition=any(_repeats(risk, earlier) for earlier in marked)))
    return tuple(marked)


def _repeats(risk: Risk, earlier: Risk) -> bool:
    """Whether it reads as an earlier loss of a site or its array does."""
    if risk.effect is None or earlier.effect is None or earlier.effect.case is not FailureCase.SITE:
        return False
    return risk.consequence == earlier.consequence


def main_risks(risks: Sequence[Risk], count: int) -> tuple[Risk, ...]:
    """Return the first few; the last gives way if that would leave out every loss of data."""
    risks = [risk for risk in risks if not risk.is_repetition]
    lossy = [risk for risk in risks if risk.data_rank]
    lossiest = max(lossy, key=lambda risk: (-risk.tier_rank, risk.data_rank), default=None)
    if lossiest is None or lossiest in risks[:count]:
        return tuple(risks[:count])
    return *risks[: count - 1], lossiest


def _risk(design: Design, failure: FailureClass, likelihood: Likelihood) -> Risk:
    """Describe the failure for the most important tier that it harms."""
    tiers = ranked_tiers(design)
    tier = next(name for name in tiers if failure.of_tier(name).risky)
    of_all = WorstCase(tuple(effect for _, effect in failure.risky))
    own = failure.of_tier(tier)
    events, effects = zip(*own.risky, strict=True)

    harm = 0.0
    for event, effect in own.risky:
        times_a_year = likelihood.per_year(event) or 0.0
        outage_s = _REPAIR_S if effect.final_rto_s == inf else effect.final_rto_s
        harm += times_a_year * effect.harmed_count * outage_s

    advice = remedy(design, own)
    line = TierLine(() if tier is None else (tier,), WorstCase(effects))
    lesser_loss = msg("Other tiers can lose data.") if of_all.rpo_s and not line.worst.rpo_s else None
    return Risk(
        failure.name,
        happening(design, events),
        sentences(risk_texts.consequence(design, line), lesser_loss),
        advice.text,
        of_all.gravest,
        harm,
        _data_rank(failure) if of_all.rpo_s else 0,
        needs_redesign=advice.is_redesign,
        kind=single_kind(design, of_all.gravest),
        tier_rank=tiers.index(tier),
        other_tiers=_other_tiers_text(of_all, [name for name in tiers if name != tier]),
        key=_failure_key(failure),
        recovery=_reported_recovery(design, failure, of_all),
    )


def _reported_recovery(design: Design, failure: FailureClass, of_all: WorstCase) -> Recovery:
    """Leave out the tiers that rely on backup, unless only they suffer. Their wait would pass for everyone's."""
    groups = tier_groups(design)
    protected = [group.name for group in groups if not group.is_from_backup]
    if len(protected) == len(groups) or not any(failure.of_tier(name).risky for name in protected):
        return of_all.recovery
    return of_all.of_tiers(protected).recovery


def _failure_key(failure: FailureClass) -> str:
    instants = ("-and-".join(part.name.lower().replace("_", "-") for part in parts) for parts in failure.parts)
    return "-then-".join(instants)


def _data_rank(failure: FailureClass) -> int:
    """Rank a failure that loses data; the more the loss says about the design, the higher.

    No mirror survives the loss of both arrays, so that loss says least about the design.
    """
    if failure.is_single:
        return 4
    return 1 if failure.parts == ((PartClass.ARRAYS,),) else 2


def _other_tiers_text(of_all: WorstCase, other_tiers: Sequence[str | None]) -> Message | None:
    harmed = set()
    for effect in of_all.effects:
        for name, on_tier in effect.by_tier:
            if on_tier.is_harmful or on_tier.left_out:
                harmed.add(name)
    names = tuple(tier_text(name) for name in other_tiers if name in harmed)
    return msg("This also affects {tiers}.", tiers=names) if names else None


def campus_loss(design: Design) -> Effect | None:
    """Evaluate the loss of both racks or sites; None unless the design has VMs, and has both in one location."""
    sites = design.data_sites
    if shares_one_location(design) and design.vms and len(sites) > 1:
        return evaluated(design, (failing(sites),))
    return None


def _campus(design: Design) -> Iterator[Risk]:
    """Yield the risk that a disaster strikes the whole campus.

    It has no estimate, since a site's figures count outages, not disasters. No other risk loses more data.
    """
    if effect := campus_loss(design):
        cause = msg("a disaster strikes the whole campus")
        if not spans_racks(design):
            cause = msg("a disaster strikes the campus that holds both sites")
        restore = effect.restore
        unprotected = msg("Every VM can stop, and every copy of the data can be destroyed.")
        yield Risk(
            msg_in("what fails", "the whole campus"),
            cause,
            restore_sentence(restore) if restore else unprotected,
            restore_advice(restore) if restore else msg("Keep backups or a replica at a distant site."),
            effect,
            harm=0.0,
            data_rank=5,
            key="campus",
            recovery=recovery_by(restore) if restore else None,
        )
