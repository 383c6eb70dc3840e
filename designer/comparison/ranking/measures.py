"""The figures by which variants rank. Each belongs to one row of the overview, and less is better."""

from collections.abc import Callable, Sequence
from enum import StrEnum
from math import floor, inf
from operator import attrgetter

from designer.analysis.availability.outages import Minutes
from designer.analysis.headroom import after_growth
from designer.assessment.assess import Assessment
from designer.assessment.effect import Recovery, WorstCase
from designer.assessment.effects import FailureKind
from designer.assessment.memory_left import Fit
from designer.base.record import record
from designer.base.texts import Decimal, Message, msg
from designer.base.units import duration_text, memory_text, microseconds, percent_text, rounded_s
from designer.comparison.ties import tied
from designer.model.site import SiteRole
from designer.storage.racks import SiteText, worded_for


class OverviewTopic(StrEnum):
    """The rows of the overview, in display order."""

    TARGETS = "targets"
    HARDWARE = "hardware"
    COST = "cost"
    NODE = "node"
    SITE = "site"
    LINK = "link"
    SITE_THEN_NODE = "site-then-node"
    SITE_SWITCH = "site-switch"
    LINK_NEED = "link-need"
    HEADROOM = "headroom"
    DOWNTIME = "downtime"
    WARNINGS = "warnings"


@record
class Measure:
    """``claim`` says, without a subject, how a variant with this ``figure`` is ahead; ``shown`` formats the figure.

    An estimate has ``bounds``, and is ahead only by more than its error.
    """

    topic: OverviewTopic
    figure: Callable[[Assessment], float]
    claim: Callable[[Assessment], Message | SiteText]
    shown: Callable[[float], Message] | None = None
    bounds: Callable[[Assessment], tuple[float, float]] | None = None

    def sort_keys(self, variants: Sequence[Assessment]) -> list[float]:
        return tied([*map(self.bounds, variants)]) if self.bounds else [*map(self.figure, variants)]

    def is_ahead(self, variant: Assessment, rival: Assessment) -> bool:
        mine, theirs = self.sort_keys((variant, rival))
        return mine < theirs

    def advantage(self, variant: Assessment, rival: Assessment) -> Message:
        claim = worded_for(self.claim(variant), variant.design, rival.design)
        if self.shown is None:
            return claim
        mine, theirs = self.shown(self.figure(variant)), self.shown(self.figure(rival))
        return msg("{claim} ({mine} against {theirs})", claim=claim, mine=mine, theirs=theirs)


def time_text(time_s: float) -> Message:
    return msg("until repair") if time_s == inf else duration_text(microseconds(time_s))


def free_percent(variant: Assessment) -> int:
    """The memory headroom, rounded down so that a missed target never reads as met."""
    return 0 if variant.headroom is None else max(floor(variant.headroom.percent), 0)


def downtime_s(variant: Assessment) -> float:
    return 0.0 if variant.downtime is None else rounded_s(60 * variant.downtime.total)


def _downtime_bounds_s(variant: Assessment) -> tuple[float, float]:
    """The bounds include the rounded figure, so that downtimes that read the same are tied."""
    minutes, shown = variant.downtime or Minutes(), downtime_s(variant)
    return min(shown, 60 * (minutes.total - minutes.error)), max(shown, 60 * (minutes.total + minutes.error))


def memory_fit(variant: Assessment) -> Fit:
    return max((survivors.memory.fit for survivors in variant.after_site_losses), default=Fit.ENOUGH)


def has_third_site(variant: Assessment) -> bool:
    return variant.design.site_with_role(SiteRole.THIRD) is not None


def licence_measure(variants: Sequence[Assessment]) -> Measure:
    """Count licensed cores, or licences of versions before 2016; physical cores where the variants mix the two."""
    by_core = {bool(variant.hardware.licensed_cores) for variant in variants if variant.design.nodes}
    figure, claim = (
        ("cores", msg("uses fewer cores"))
        if len(by_core) > 1
        else ("licensed_cores", msg("needs licences for fewer cores"))
        if True in by_core
        else ("licences", msg("needs fewer licences"))
    )
    return Measure(OverviewTopic.HARDWARE, attrgetter(f"hardware.{figure}"), lambda _: claim, _number)


def _number(value: float) -> Message:
    return msg("{value}", value=Decimal(value, 0))


@record
class _FailureRow:
    """Builds the measures of a row that shows one kind of failure; ``when`` names it in a subordinate clause."""

    topic: OverviewTopic
    worst: Callable[[Assessment], WorstCase | None]
    when: Message | SiteText

    def off(self) -> Measure:
        return self._measure(
            lambda worst: worst.off_count + len(worst.gravest.left_out) - worst.gravest.planned_off_count,
            lambda when, _: msg("leaves fewer VMs off {when}", when=when),
            _number,
        )

    def in_kind(self) -> tuple[Measure, ...]:
        recovery, loss = attrgetter("recovery"), attrgetter("rpo_s")
        return self.off(), self._measure(recovery, _recovery_claim), self._measure(loss, _loss_claim)

    def in_degree(self) -> tuple[Measure, ...]:
        return (
            self._measure(
                lambda worst: rounded_s(worst.rto_s),
                lambda when, _: msg("recovers sooner {when}", when=when),
                time_text,
            ),
            self._measure(
                attrgetter("gravest.stopped_count"), lambda when, _: msg("stops fewer VMs {when}", when=when), _number
            ),
        )

    def pause(self) -> Measure:
        return self._measure(
            lambda worst: rounded_s(worst.io_pause_s),
            lambda when, _: msg("pauses I/O less {when}", when=when),
            time_text,
        )

    def _measure(
        self,
        read: Callable[[WorstCase], float],
        claim: Callable[[Message, float], Message | SiteText],
        shown: Callable[[float], Message] | None = None,
    ) -> Measure:
        def figure(variant: Assessment) -> float:
            return 0 if (worst := self.worst(variant)) is None else read(worst)

        return Measure(
            self.topic, figure, lambda variant: claim(worded_for(self.when, variant.design), figure(variant)), shown
        )


def _recovery_claim(when: Message, recovery: float) -> Message | SiteText:
    claims: dict[float, Message | SiteText] = {
        Recovery.UNAFFECTED: msg("keeps all VMs running {when}", when=when),
        Recovery.ON_SITE: SiteText(
            msg("restarts the VMs on site {when}", when=when),
            msg("restarts the VMs in the same rack {when}", when=when),
        ),
        Recovery.FAILOVER: msg("fails over automatically {when}", when=when),
        Recovery.MANUAL: msg("can recover without a repair {when}", when=when),
    }
    return claims[recovery]


def _loss_claim(when: Message, rpo_s: float) -> Message:
    return msg("loses less data {when}", when=when) if rpo_s else msg("loses no data {when}", when=when)


def _site_then_node(variant: Assessment) -> WorstCase | None:
    """A single site has no node left to fail, so its loss alone counts."""
    effect = variant.site_then_node
    return variant.singles.worst_case(FailureKind.SITE) if effect is None else WorstCase((effect,))


_NODE = _FailureRow(
    OverviewTopic.NODE, lambda variant: variant.singles.worst_case(FailureKind.NODE), msg("when a node fails")
)
_SITE = _FailureRow(
    OverviewTopic.SITE,
    lambda variant: variant.singles.worst_case(FailureKind.SITE),
    SiteText(msg("when a site is lost"), msg("when a rack is lost")),
)
_LINK = _FailureRow(
    OverviewTopic.LINK, lambda variant: variant.singles.worst_case(FailureKind.LINK), msg("when a link or switch fails")
)
_SITE_THEN_NODE = _FailureRow(
    OverviewTopic.SITE_THEN_NODE,
    _site_then_node,
    SiteText(msg("when a site and then a node fail"), msg("when a rack and then a node fail")),
)

MEMORY = Measure(
    OverviewTopic.HARDWARE,
    attrgetter("hardware.memory_mib"),
    lambda _: msg("needs less memory"),
    lambda mib: memory_text(int(mib)),
)
SERVERS = Measure(OverviewTopic.HARDWARE, attrgetter("hardware.nodes"), lambda _: msg("has fewer servers"), _number)
OFF_AFTER_SITE_AND_NODE = _SITE_THEN_NODE.off()
OUTCOMES: tuple[Measure, ...] = (
    *_NODE.in_kind(),
    *_SITE.in_kind(),
    Measure(
        OverviewTopic.HEADROOM,
        memory_fit,
        lambda _: SiteText(
            msg("has more memory for the VMs when a site is lost"),
            msg("has more memory for the VMs when a rack is lost"),
        ),
    ),
    *_LINK.in_kind(),
    OFF_AFTER_SITE_AND_NODE,
    Measure(
        OverviewTopic.DOWNTIME, downtime_s, lambda _: msg("has less annual downtime"), time_text, _downtime_bounds_s
    ),
    *_NODE.in_degree(),
    *_SITE.in_degree(),
    *_LINK.in_degree(),
    _LINK.pause(),
    Measure(
        OverviewTopic.HEADROOM,
        lambda variant: -free_percent(variant),
        lambda variant: after_growth(variant.design, msg("has more memory headroom")),
        lambda used: percent_text(-used),
    ),
)
"""In order of importance: differences in kind come before those of degree. Times are compared as they are shown."""
