"""The figures of one variant that the overview shows and the ranking compares, read from its assessment."""

from collections.abc import Sequence
from enum import IntEnum

from designer.analysis.bom.costs import CostFigure
from designer.analysis.finding import Severity
from designer.analysis.run import RULES, analyse
from designer.assessment.assess import Assessment
from designer.assessment.effects import Effect, FailureKind
from designer.assessment.hardware import hardware_of
from designer.assessment.outcome_words import changes_site
from designer.assessment.targets import TargetCheck
from designer.base.record import record
from designer.base.texts import Message
from designer.comparison.memory_left import Fit, memory_left
from designer.model.design import Design
from designer.resilience.cluster.condition import at_start
from designer.resilience.cluster.outcome import AUTOMATIC, Outcome

_RULES_WITH_OWN_ROWS = ("QU", "ME", "SF")
"""The families of rules on quorum, memory and single failures. Counting their findings would count a fault twice."""


class Recovery(IntEnum):
    """How the VMs come through a failure, best first."""

    UNAFFECTED = 0
    ON_SITE = 1
    FAILOVER = 2
    MANUAL = 3
    OUTAGE = 4


@record
class Failure:
    """The worst failure of one row. Of the ``stopped`` VMs, ``off`` stay down until a repair."""

    effect: Effect
    recovery: Recovery
    stopped: int
    off: int


@record
class Scorecard:
    """A failure is None where the design has nothing of that kind to lose.

    ``idle`` counts the VMs that cannot run as designed, and that no failure therefore affects. ``fit`` is that of the
    tighter site failure. ``errors`` and ``warnings`` are the titles of the rules with open findings. ``price`` is the
    total cost, but only if that of every compared variant covers the same parts. ``licensed_cores`` is 0 unless all
    variants are licensed by core, and ``server_licences`` unless none is.
    """

    assessment: Assessment
    node: Failure | None
    site: Failure | None
    link: Failure | None
    site_then_node: Failure | None
    idle: int
    fit: Fit
    errors: tuple[Message, ...]
    warnings: tuple[Message, ...]
    price: int | None
    licensed_cores: int
    server_licences: int

    @property
    def design(self) -> Design:
        return self.assessment.design

    @property
    def targets(self) -> tuple[TargetCheck, ...]:
        """The targets that are set and can be judged."""
        return tuple(check for check in self.assessment.targets if check.is_met is not None)

    @property
    def missed_service_targets(self) -> tuple[TargetCheck, ...]:
        """The missed targets other than memory headroom, which ranks after the failures."""
        return tuple(check for check in self.assessment.missed_targets if check.id != "headroom")

    @property
    def misses_headroom(self) -> bool:
        return any(check.id == "headroom" for check in self.assessment.missed_targets)


def scorecards(assessments: Sequence[Assessment]) -> tuple[Scorecard, ...]:
    """Return one scorecard for each variant of a comparison."""
    built = [assessment for assessment in assessments if assessment.design.nodes]
    prices = comparable_prices([(assessment.design, assessment.cost) for assessment in assessments])
    by_core = {bool(assessment.hardware.licensed_cores) for assessment in built}
    return tuple(_scorecard(assessment, by_core, price) for assessment, price in zip(assessments, prices, strict=True))


def comparable_prices(costed: Sequence[tuple[Design, CostFigure | None]]) -> tuple[int | None, ...]:
    """Return each variant's total cost, or None for all unless the totals cover the same parts."""
    is_comparable = len({_price_scope(design, cost) for design, cost in costed if design.nodes}) == 1
    return tuple(round(cost.total) if cost is not None and is_comparable else None for _, cost in costed)


def failure_of(design: Design, effect: Effect | None) -> Failure | None:
    if effect is None:
        return None
    return Failure(effect, _recovery(design, effect), effect.stopped_count, len(effect.left_off))


def _price_scope(design: Design, cost: CostFigure | None) -> object:
    """Return what a total covers. Totals with gaps compare only if the gaps hide no difference between the variants."""
    if cost is None:
        return None
    hardware = hardware_of(design)
    lacks_servers = not set(cost.unpriced).isdisjoint(design.node_ids)
    lacks_licences = any(subject not in design.by_id for subject in cost.unpriced)
    gaps = frozenset(cost.unpriced), lacks_servers and hardware.lots, lacks_licences and hardware.licences
    return cost.currency, cost.years, gaps


def _scorecard(assessment: Assessment, by_core: set[bool], price: int | None) -> Scorecard:
    design, singles = assessment.design, assessment.singles
    fits = (memory_left(design, effect.verdict).fit for effect in singles.of(FailureKind.SITE))
    return Scorecard(
        assessment=assessment,
        node=failure_of(design, singles.worst(FailureKind.NODE)),
        site=failure_of(design, singles.worst(FailureKind.SITE)),
        link=failure_of(design, singles.worst(FailureKind.LINK)),
        site_then_node=failure_of(design, assessment.site_then_node),
        idle=len(at_start(design).idle),
        fit=max(fits, default=Fit.ENOUGH),
        errors=_open_findings(design, Severity.ERROR),
        warnings=_open_findings(design, Severity.WARNING),
        price=price,
        licensed_cores=assessment.hardware.licensed_cores if all(by_core) else 0,
        server_licences=0 if any(by_core) else assessment.hardware.licences,
    )


def _recovery(design: Design, effect: Effect) -> Recovery:
    outcome = effect.verdict.outcome
    if outcome is Outcome.N:
        return Recovery.UNAFFECTED
    if outcome is Outcome.L and not changes_site(design, effect.verdict):
        return Recovery.ON_SITE
    if outcome in AUTOMATIC:
        return Recovery.FAILOVER
    return Recovery.OUTAGE if outcome is Outcome.O else Recovery.MANUAL


def _open_findings(design: Design, severity: Severity) -> tuple[Message, ...]:
    broken = {finding.rule for finding in analyse(design) if finding.severity is severity and not finding.waived}
    return tuple(rule.title for rule in RULES if rule.id in broken and not rule.id.startswith(_RULES_WITH_OWN_ROWS))
