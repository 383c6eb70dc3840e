"""All conclusions about one design, computed once (docs/model/assessment.md).

An assessment outlasts the edits that cannot change its conclusions: new names, new prices and a new drawing. So no
conclusion that it caches may depend on a price. Whatever does belongs in ``_Costs``, which is never carried over.
"""

from collections.abc import Callable
from copy import copy, replace
from dataclasses import dataclass, field, fields
from typing import Any

from msgspec import Struct

from designer.analysis.availability.approximations import Approximation, approximations
from designer.analysis.availability.outages import Minutes
from designer.analysis.availability.texts import single_points_text
from designer.analysis.finding import Finding, Severity
from designer.analysis.headroom import Headroom, worst_headroom
from designer.analysis.renaming import new_names, with_names
from designer.analysis.run import RULES, analyse, has_expired
from designer.analysis.single_verdicts import shared_matrix
from designer.assessment.available_bandwidth import bandwidth_limit, cannot_mirror
from designer.assessment.blackout import Blackout
from designer.assessment.demand import Demand, demand_of
from designer.assessment.downtime import SHIPPED, annual_minutes, downtime_of, wiring_if_running
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, SingleEffects, lan_cut, single_effects
from designer.assessment.failure_classes import FailureClass, failure_classes
from designer.assessment.hardware import Hardware, hardware_of
from designer.assessment.latency_limits import LatencyLimits, latency_limits
from designer.assessment.likelihood import Likelihood
from designer.assessment.ransomware import Attack, attack_on
from designer.assessment.risks import Risk, remaining_risks
from designer.assessment.sequences import site_then_node
from designer.assessment.settings import ChangedSetting, changed_settings
from designer.assessment.shortages import PART_BY_TARGET, link_shortage, shortage_checks
from designer.assessment.site_link import SiteSwitch, site_switch, worst_blackout
from designer.assessment.survivors import Survivors, survivors_after
from designer.assessment.targets import TargetCheck, check_targets
from designer.assessment.unknown_checks import without_unknown_verdicts
from designer.assessment.witness_question import depends_on_answer, is_witness_undecided
from designer.base.lazy import cached_property
from designer.base.texts import Message
from designer.costs.bill import CostFigure, costs
from designer.costs.total import TotalCost, comparable_prices, total_of
from designer.editing.quick_fixes.capacity import PART_BY_RULE, SizedPart
from designer.infrastructure.topology.carriers import cable_routes
from designer.model.design import Design
from designer.model.note import SUPPORT_RULE, Waiver
from designer.model.policy import FailureCase
from designer.model.prices import NO_PRICES, PriceList
from designer.model.project import Project
from designer.model.project_data.reliability import TypedReliability
from designer.model.requirements import AcceptedStorage
from designer.model.unknowns import has_unknown_failover, has_unknown_restarts
from designer.resilience.cluster.condition import at_start
from designer.resilience.evaluation.matrix import Row

_VENDOR_RULES = ("ST58", SUPPORT_RULE)
_FAR_MIRROR_RULE = "ST59"


class TargetCompliance(Struct, frozen=True):
    """The conclusions of an :class:`Assessment` that give a variant its standing and depend on its targets."""

    stated_targets: tuple[TargetCheck, ...]
    errors: tuple[Message, ...]
    cannot_mirror: bool


@dataclass
class Assessment:
    """The conclusions about a design. Each is computed on first use, which can take seconds for a large one."""

    design: Design
    reliability: TypedReliability = SHIPPED
    prices: PriceList = NO_PRICES
    _rows: tuple[Row, ...] | None = field(default=None, compare=False, repr=False)
    today: str = field(default="", compare=False)
    """The day, as YYYY-MM-DD, by which waivers may have expired. Without one they all apply."""
    awaits_witness: bool = False
    """Whether the project has yet to decide on a witness; see :mod:`designer.assessment.witness_question`."""
    _derived: dict[object, Any] = field(default_factory=dict, init=False, compare=False, repr=False)
    _costs: _Costs = field(init=False, compare=False, repr=False)

    def __post_init__(self) -> None:
        self._costs = _Costs(self.design, self.prices)

    def derived[Result](self, compute: Callable[..., Result], *arguments: object) -> Result:
        """Return ``compute(self, *arguments)``, computed once. Higher layers cache their own conclusions with this.

        ``compute`` is part of the cache's key, so pass a function or class that is defined at module level: a lambda
        would be a new key each time. It must not read a price, because the result is kept by :meth:`carried_over`.
        """
        question = (compute, *arguments)
        if question not in self._derived:
            self._derived[question] = compute(self, *arguments)
        answer: Result = self._derived[question]
        return answer

    def of_other_design(self, design: Design, prices: PriceList = NO_PRICES) -> Assessment:
        """Return a fresh assessment of another design, for the same project and day."""
        return Assessment(design, self.reliability, prices, today=self.today, awaits_witness=self.awaits_witness)

    def carried_over(self, design: Design, prices: PriceList) -> Assessment:
        """Return the assessment of an edited design at these prices, with the conclusions so far if they hold."""
        carried = self.of_other_design(design, prices)
        names = new_names(self.design, design)
        if names is None or design.waivers != self.design.waivers:
            return carried
        if names and _errors_differ(self.design, design):
            return carried
        for attribute, conclusion in with_names(self._conclusions(), names).items():
            setattr(carried, attribute, conclusion)
        return carried

    def without_matrix(self) -> Assessment:
        """Return a copy for another process. The matrix has a verdict for each VM and failure, so it is large."""
        light = copy(self)
        light._rows = None  # noqa: SLF001 - a copy of this object
        return light

    def take_matrix_of(self, other: Assessment) -> None:
        """Take the matrix of another assessment of the same design, if that has one."""
        if other.has_matrix:
            self._rows = other.matrix()

    def _conclusions(self) -> dict[str, object]:
        """Return all that has been computed so far except the costs, by attribute."""
        # A cached property keeps its value among the attributes. Another thread may be adding one, hence the copy.
        conclusions = vars(self).copy()
        for declared in fields(self):
            del conclusions[declared.name]
        return conclusions | {"_rows": self._rows, "_derived": self._derived.copy()}

    @property
    def compliance(self) -> TargetCompliance:
        return TargetCompliance(self.stated_targets, self.errors, self.cannot_mirror)

    def with_compliance(self, compliance: TargetCompliance) -> Assessment:
        """Return a copy for ranking, whose target checks and errors are those of ``compliance``.

        ``missed_targets`` and ``meets_targets`` follow. All else still describes the design with its own targets,
        ``design`` and ``targets`` too. The copy shares the results of :meth:`derived` with this assessment, so do not
        derive anything from its compliance.
        """
        judged = copy(self)
        # A value that is assigned to a cached property is returned in place of the computed one.
        judged.stated_targets = compliance.stated_targets
        judged.errors = compliance.errors
        judged.cannot_mirror = compliance.cannot_mirror
        return judged

    def without_availability_check(self) -> Assessment:
        """Return a copy whose ``checks`` lack that of availability, and so need not wait for the annual downtime."""
        quick = copy(self)
        quick._derived = {}  # noqa: SLF001 - a copy of this object
        if self.design.vms:
            checks = check_targets(self.design, self.reliability, stated_only=True, with_availability=False)
            quick.checks = self._with_shortages(checks)
        return quick

    def with_vendor_support(self) -> Assessment:
        """Return a copy for ranking, as if the server vendor had confirmed its support for S2D stretch."""
        supported = copy(self)
        supported.awaits_support = False
        return supported

    def with_total(self, total: TotalCost) -> Assessment:
        """Return a copy for ranking, which has another total and this one's other conclusions."""
        costs = _Costs(self.design, self.prices)
        costs.total = total
        repriced = copy(self)
        repriced._costs = costs  # noqa: SLF001 - a copy of this object
        return repriced

    @property
    def expired_waivers(self) -> tuple[Waiver, ...]:
        return tuple(waiver for waiver in self.design.waivers if has_expired(waiver, self.today))

    @property
    def has_matrix(self) -> bool:
        return self._rows is not None

    def matrix(self, progress: Callable[[float], None] | None = None) -> tuple[Row, ...]:
        if self._rows is None:
            self._rows = shared_matrix(self.design, progress)
        return self._rows

    # Failures

    @cached_property
    def singles(self) -> SingleEffects:
        """The effect of every single failure."""
        return single_effects(self.design)

    @cached_property
    def lan_cut(self) -> Effect | None:
        return lan_cut(self.design)

    @cached_property
    def site_then_node(self) -> Effect | None:
        return site_then_node(self.design)

    @cached_property
    def tightest_node_failure(self) -> Survivors | None:
        """The node failure that leaves most VMs off; among equals, the one that leaves a node fullest."""
        failures = sorted(survivors_after(self.design, FailureKind.NODE), key=lambda after: after.effect.event)
        return max(failures, key=lambda after: (len(after.memory.off), after.memory.highest_load), default=None)

    @cached_property
    def after_site_losses(self) -> tuple[Survivors, ...]:
        return survivors_after(self.design, FailureKind.SITE)

    @property
    def tightest_site_loss(self) -> Survivors | None:
        """The loss of a site after which memory is shortest."""
        return max(self.after_site_losses, key=lambda survivors: survivors.memory.gravity, default=None)

    @cached_property
    def attack(self) -> Attack | None:
        """What ransomware does; None without a backup policy."""
        return attack_on(self.design)

    @property
    def single_points_text(self) -> Message:
        return single_points_text(downtime_of(self.design, self.reliability))

    @cached_property
    def failure_classes(self) -> tuple[FailureClass, ...]:
        """The design's failures in classes, for the risks; empty if no VM runs or their results are unknown."""
        if has_unknown_failover(self.design):
            return ()
        return failure_classes(self.design) if self.idle_count < len(self.design.vms) else ()

    @cached_property
    def risks(self) -> tuple[Risk, ...]:
        wiring = wiring_if_running(self.design, self.reliability)
        if wiring is None or has_unknown_failover(self.design):
            return ()
        likelihood = Likelihood(wiring, cable_routes(self.design))
        return remaining_risks(self.design, self.failure_classes, likelihood)

    # Targets and findings

    @cached_property
    def targets(self) -> tuple[TargetCheck, ...]:
        """Every result that can have a target, whether or not it has one."""
        return self._with_shortages(check_targets(self.design, self.reliability))

    @cached_property
    def checks(self) -> tuple[TargetCheck, ...]:
        """The ``targets`` without those that take long and are not set. Outputs quote the table made from these."""
        if not self.design.vms:
            return ()
        return self._with_shortages(check_targets(self.design, self.reliability, stated_only=True))

    @cached_property
    def stated_targets(self) -> tuple[TargetCheck, ...]:
        """The targets that are set and can be judged."""
        return tuple(check for check in self.checks if check.is_met is not None)

    def _with_shortages(self, checks: tuple[TargetCheck, ...]) -> tuple[TargetCheck, ...]:
        if limit := bandwidth_limit(self.design, self.demand):
            checks = *checks, limit.check
        checks = without_unknown_verdicts(self.design, checks)
        shortages = tuple(shortage_checks(self.design, self.demand, self._open_findings, checks))
        return *map(self._unless_undecided, checks), *without_unknown_verdicts(self.design, shortages)

    def _unless_undecided(self, check: TargetCheck) -> TargetCheck:
        is_undecided = self.awaits_witness and depends_on_answer(self.design, check)
        return replace(check, is_met=None) if is_undecided else check

    @property
    def missed_targets(self) -> tuple[TargetCheck, ...]:
        return tuple(check for check in self.stated_targets if not check.is_met)

    @property
    def short_parts(self) -> frozenset[SizedPart]:
        """The parts that a target or a rule finds too small. With any, the variant misses a target."""
        by_rules = {PART_BY_RULE[finding.rule] for finding in self._open_findings if finding.rule in PART_BY_RULE}
        by_targets = {PART_BY_TARGET[check.id] for check in self.missed_targets if check.id in PART_BY_TARGET}
        limit = bandwidth_limit(self.design, self.demand)
        if limit is not None and limit.is_exceeded:  # no link that can be had is large enough
            by_rules.discard(SizedPart.LINKS)
        return frozenset(by_rules | by_targets)

    @property
    def meets_targets(self) -> bool:
        """Whether the design has VMs, all of them can run, and no target is missed.

        It can still have errors, and targets that are not assessed; ``conclusion`` words both.
        """
        return bool(self.design.vms) and not (self.idle_count or self.missed_targets)

    def target(self, target_id: str, case: FailureCase | None = None) -> TargetCheck | None:
        """Return the check with this id, of this case if it has one; None if it does not apply to the design."""
        return next((check for check in self.targets if (check.id, check.case) == (target_id, case)), None)

    @cached_property
    def cannot_mirror(self) -> bool:
        """Whether the available bandwidth is too low for the mirror, on which the recovery from a lost site rests."""
        return cannot_mirror(self.design, self.demand)

    @property
    def lacks_bandwidth(self) -> bool:
        """Whether replication needs more than its link has, even while all paths work."""
        return link_shortage(self.design, self.demand) is not None

    @cached_property
    def idle_count(self) -> int:
        """The number of VMs that cannot run as designed: without quorum or storage, or on a node that is too small."""
        return len(at_start(self.design).idle)

    @cached_property
    def errors(self) -> tuple[Message, ...]:
        """The titles of the rules that find an error which is not waived."""
        broken = {finding.rule for finding in self._open_findings if finding.severity is Severity.ERROR}
        return tuple(rule.title for rule in RULES if rule.id in broken)

    @property
    def unconfirmed_support(self) -> tuple[Finding, ...]:
        """The open findings that need a vendor's confirmation, which the architect records by accepting them."""
        return tuple(finding for finding in self._open_findings if finding.rule in _VENDOR_RULES)

    @cached_property
    def awaits_support(self) -> bool:
        """Whether it is S2D stretch without the server vendor's support, for a client who accepts other storage too."""
        if self.design.cluster.requirements.accepted_storage is AcceptedStorage.S2D:
            return False
        return any(finding.rule == SUPPORT_RULE for finding in self.unconfirmed_support)

    @property
    def vendor_conditions(self) -> tuple[Message, ...]:
        return tuple(finding.remedy for finding in self.unconfirmed_support)

    @property
    def slower_writes(self) -> Message | None:
        """The message on what a distant synchronous mirror adds to a write; None without one, or if accepted."""
        return next((finding.message for finding in self._open_findings if finding.rule == _FAR_MIRROR_RULE), None)

    @property
    def error_findings(self) -> tuple[Finding, ...]:
        """The findings that are errors, also the waived ones."""
        return tuple(finding for finding in self._kept_findings if finding.severity is Severity.ERROR)

    @property
    def _open_findings(self) -> tuple[Finding, ...]:
        return tuple(finding for finding in self._kept_findings if not finding.waived)

    @cached_property
    def _kept_findings(self) -> tuple[Finding, ...]:
        """The errors, the warnings about sizes, and what the advice must mention."""
        counted = []
        for finding in analyse(self.design, self.today):
            is_about_size = finding.rule in PART_BY_RULE and finding.severity is Severity.WARNING
            is_for_advice = finding.rule in {*_VENDOR_RULES, _FAR_MIRROR_RULE}
            if finding.severity is Severity.ERROR or is_about_size or is_for_advice:
                counted.append(finding)
        return tuple(counted)

    # Figures

    @cached_property
    def downtime(self) -> Minutes | None:
        """The mean annual downtime of a VM; None if no VM runs, or if it depends on something unknown."""
        return None if has_unknown_failover(self.design) else annual_minutes(self.design, self.reliability)

    @cached_property
    def approximations(self) -> tuple[Approximation, ...]:
        """The approximations that were made in computing ``downtime``."""
        return () if self.downtime is None else approximations(downtime_of(self.design, self.reliability))

    @cached_property
    def blackout(self) -> Blackout:
        return worst_blackout(self.design)

    @cached_property
    def headroom(self) -> Headroom | None:
        """The memory that stays free after the worst node or site failure; None if no VM runs after a failure."""
        return worst_headroom(self.design)

    @cached_property
    def demand(self) -> Demand:
        return demand_of(self.design)

    @cached_property
    def site_switch(self) -> SiteSwitch | None:
        return None if has_unknown_restarts(self.design) else site_switch(self.design)

    @cached_property
    def latency_limits(self) -> LatencyLimits:
        return latency_limits(self.design)

    @property
    def settings(self) -> tuple[ChangedSetting, ...]:
        """The settings that differ from their defaults.

        They are not cached, because a value can be a site's name, which would outlast a renaming.
        """
        return changed_settings(self.design)

    @cached_property
    def hardware(self) -> Hardware:
        return hardware_of(self.design)

    @property
    def cost(self) -> CostFigure | None:
        """The bill; None until a price is entered."""
        return self._costs.bill

    @property
    def total(self) -> TotalCost:
        """The cost by which variants are ranked: typed prices, and estimates for the rest."""
        return self._costs.total


def assess(design: Design, project: Project, today: str = "") -> Assessment:
    """Assess a design with the project's reliability figures and prices."""
    awaits_witness = is_witness_undecided(project.designs)
    return Assessment(
        design, project.reliability, comparable_prices(project), today=today, awaits_witness=awaits_witness
    )


@dataclass
class _Costs:
    """The conclusions that depend on prices."""

    design: Design
    prices: PriceList

    @cached_property
    def bill(self) -> CostFigure | None:
        return costs(self.design, self.prices)

    @cached_property
    def total(self) -> TotalCost:
        return total_of(self.design, self.prices)


def _errors_differ(before: Design, after: Design) -> bool:
    """Whether new names cause or mend an error."""
    for rule in RULES:
        if rule.judges_names and rule.severity is Severity.ERROR:
            subjects_before = [finding.subjects for finding in rule.findings(before)]
            subjects_after = [finding.subjects for finding in rule.findings(after)]
            if subjects_before != subjects_after:
                return True
    return False
