"""The outcomes that decide between variants whose costs are tied, and that a dearer variant can buy.

Each is a figure in one row of the overview, and less is better. Only a difference that a client would notice counts:
another kind of outcome, lost data, a tenth of the VMs more that run, or a time that differs by more than a quarter and
by more than a minute. A restart after 2.1 minutes is therefore no better than one after 2.4.
"""

from collections.abc import Callable, Sequence
from copy import replace
from enum import StrEnum
from math import inf
from operator import attrgetter, lt

from msgspec import Struct

from designer.analysis.headroom_texts import todays_load_note
from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.memory_left import Fit
from designer.assessment.recovery import Means
from designer.assessment.worst_case import WorstCase
from designer.base.texts import Decimal, Message, as_message, msg, msg_n, with_commas
from designer.base.units import duration_text, microseconds, rounded_s
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.site import SiteRole

_NOTICEABLE_S, _NOTICEABLE_SHARE = 60, 0.25
NOTICEABLE_VM_PERCENT = 10


class OverviewTopic(StrEnum):
    """The rows of the overview, in display order."""

    TARGETS = "targets"
    HARDWARE = "hardware"
    COST = "cost"
    NODE = "node"
    SITE = "site"
    LINK = "link"
    SITE_THEN_NODE = "site-then-node"
    ENCRYPTION = "encryption"
    SITE_SWITCH = "site-switch"
    CIRCUITS = "circuits"
    HEADROOM = "headroom"
    DOWNTIME = "downtime"
    WARNINGS = "warnings"


class Measure(Struct, frozen=True):
    """One figure by which two variants are compared, such as the recovery time after a lost site. Less is better.

    ``claim`` says, without a subject, how a variant is ahead: "recovers sooner when a site is lost". ``shown`` formats
    the figure.

    ``is_better`` decides whether one figure is noticeably better than another. An estimate has an ``error`` too, and is
    ahead only by more than that. A figure that ``counts_vms`` is ahead only by a tenth of all VMs.
    A lead does not count for a variant that has more of what ``offsets`` it.
    """

    topic: OverviewTopic
    figure: Callable[[Assessment], float]
    claim: Callable[[Assessment], Message | SiteText]
    shown: Callable[[float], Message] | None = None
    is_better: Callable[[float, float], bool] = lt
    error: Callable[[Assessment], float] | None = None
    counts_vms: bool = False
    offsets: Callable[[Assessment], float] | None = None

    def is_ahead(self, variant: Assessment, rival: Assessment) -> bool:
        mine, theirs = self.figure(variant), self.figure(rival)
        if self.error is not None and theirs - mine <= self.error(variant) + self.error(rival):
            return False
        if self.offsets is not None and self.offsets(variant) > self.offsets(rival):
            return False
        if self.counts_vms:
            vm_count = max(len(variant.design.vms), len(rival.design.vms))
            if 100 * (theirs - mine) < NOTICEABLE_VM_PERCENT * vm_count:
                return False
        return self.is_better(mine, theirs)

    def leaders(self, variants: Sequence[Assessment]) -> list[Assessment]:
        """Return the variants that no other is ahead of."""
        return [variant for variant in variants if not any(self.is_ahead(rival, variant) for rival in variants)]

    def advantage(self, variant: Assessment, rival: Assessment) -> Message:
        """Say, without a subject, how the variant is ahead of the rival, with both figures if they can be shown."""
        claim = worded_for(self.claim(variant), variant.design, rival.design)
        if self.topic is OverviewTopic.SITE_THEN_NODE and (basis := todays_load_note(variant.design)):
            claim = with_commas(claim, basis)
        if self.shown is None:
            return claim
        mine, theirs = self.shown(self.figure(variant)), self.shown(self.figure(rival))
        return msg("{claim} ({mine} instead of {theirs})", claim=claim, mine=mine, theirs=theirs)


def is_noticeably_shorter(time_s: float, other_s: float) -> bool:
    if other_s == inf:
        return time_s < inf
    return other_s - time_s > max(_NOTICEABLE_S, _NOTICEABLE_SHARE * other_s)


def _is_none_against_some(figure: float, other: float) -> bool:
    return figure == 0 < other


def _stays_on_site(response: float, other: float) -> bool:
    return (response, other) == (Means.ON_SITE, Means.FAILOVER)


def _needs_less_doing(response: float, other: float) -> bool:
    return response < other and not _stays_on_site(response, other)


def _loses_noticeably_less(rpo_s: float, other_s: float) -> bool:
    """Whether the first data loss is noticeably smaller. No loss at all always beats some loss."""
    return _is_none_against_some(rpo_s, other_s) or is_noticeably_shorter(rpo_s, other_s)


def time_text(time_s: float) -> Message:
    return msg("until repair") if time_s == inf else duration_text(microseconds(time_s))


def downtime_s(variant: Assessment) -> float:
    return 0.0 if variant.downtime is None else rounded_s(60 * variant.downtime.total)


def _downtime_error_s(variant: Assessment) -> float:
    return 0.0 if variant.downtime is None else 60 * variant.downtime.error


def memory_fit(variant: Assessment) -> Fit:
    return max((survivors.memory.fit for survivors in variant.after_site_losses), default=Fit.ENOUGH)


def has_third_site(variant: Assessment) -> bool:
    return variant.design.site_with_role(SiteRole.THIRD) is not None


def _vm_count(value: float) -> Message:
    return msg_n("{n} VM", "{n} VMs", round(value))


def _number(value: float) -> Message:
    return as_message(Decimal(value, 0))


class _FailureRow(Struct, frozen=True):
    """Builds the measures of a row that shows one kind of failure; ``when`` names it in a subordinate clause."""

    topic: OverviewTopic
    worst: Callable[[Assessment], WorstCase | None]
    when: Message | SiteText

    def protected_off(self) -> Measure:
        """Build the measure of the VMs that stay off, without those that rely on backup, whichever site is lost."""
        return self._fewer_off(lambda worst: max(effect.protected_off_count for effect in worst.effects))

    def in_kind(self) -> tuple[Measure, ...]:
        """Build the measures of the kind of outcome: any VM off, how many, the way of recovery, and lost data."""
        fewer_off = self._fewer_off(attrgetter("unplanned_off_count"))
        # That a single failure leaves any VM off is another kind of outcome, however few they are.
        none_off = replace(fewer_off, counts_vms=False, is_better=_is_none_against_some)
        recovery = self._measure(attrgetter("response"), _recovery_claim, is_better=_needs_less_doing)
        loss = self._measure(attrgetter("lossiest.final_rpo_s"), _loss_claim, is_better=_loses_noticeably_less)
        return none_off, fewer_off, recovery, loss

    def restart_place(self) -> Measure:
        """Build the measure that prefers a restart on site to an automatic failover.

        It is separate from :meth:`in_kind` because it matters less: both variants recover without an administrator.
        """
        return self._measure(attrgetter("response"), _recovery_claim, is_better=_stays_on_site)

    def recovery_time(self) -> Measure:
        return self._measure(
            lambda worst: rounded_s(worst.latest.judged_rto_s),
            lambda when, _: msg("recovers sooner {when}", when=when),
            time_text,
            is_noticeably_shorter,
        )

    def pause(self) -> Measure:
        return self._measure(
            lambda worst: rounded_s(worst.io_pause_s),
            lambda when, _: msg("pauses I/O less {when}", when=when),
            time_text,
            is_noticeably_shorter,
        )

    def _fewer_off(self, count: Callable[[WorstCase], float]) -> Measure:
        measure = self._measure(count, lambda when, _: msg("leaves fewer VMs down {when}", when=when), _vm_count)
        return replace(measure, counts_vms=True)

    def _measure(
        self,
        read: Callable[[WorstCase], float],
        claim: Callable[[Message, float], Message | SiteText],
        shown: Callable[[float], Message] | None = None,
        is_better: Callable[[float, float], bool] = lt,
    ) -> Measure:
        def figure(variant: Assessment) -> float:
            return 0 if (worst := self.worst(variant)) is None else read(worst)

        def claim_of(variant: Assessment) -> Message | SiteText:
            return claim(worded_for(self.when, variant.design), figure(variant))

        return Measure(self.topic, figure, claim_of, shown, is_better)


def _recovery_claim(when: Message, recovery: float) -> Message | SiteText:
    claims: dict[float, Message | SiteText] = {
        Means.UNAFFECTED: msg("keeps all VMs running {when}", when=when),
        Means.ON_SITE: SiteText(
            msg("restarts the VMs on site {when}", when=when),
            msg("restarts the VMs in the same rack {when}", when=when),
        ),
        Means.FAILOVER: msg("fails over automatically {when}", when=when),
        Means.MANUAL: msg("can recover without a repair {when}", when=when),
    }
    return claims[recovery]


def _loss_claim(when: Message, rpo_s: float) -> Message:
    return msg("loses less data {when}", when=when) if rpo_s else msg("loses no data {when}", when=when)


def _site_then_node(variant: Assessment) -> WorstCase | None:
    """Return the worst case of losing a site and then a node.

    A design with a single site has no node left to fail, so the loss of the site alone counts.
    """
    effect = variant.site_then_node
    return variant.singles.worst_case(FailureKind.SITE) if effect is None else WorstCase((effect,))


_NODE = _FailureRow(
    OverviewTopic.NODE, lambda variant: variant.singles.worst_case(FailureKind.NODE), msg("when a server fails")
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
    SiteText(msg("if a server fails after a site is lost"), msg("if a server fails after a rack is lost")),
)

SERVERS = Measure(
    OverviewTopic.HARDWARE,
    attrgetter("hardware.nodes"),
    lambda _: msg("has fewer servers"),
    _number,
    offsets=lambda variant: len(variant.design.arrays),
)
"""Fewer servers are less to look after, unless arrays take their place."""
DOWNTIME = Measure(
    OverviewTopic.DOWNTIME,
    downtime_s,
    lambda _: msg("has less annual downtime"),
    time_text,
    is_noticeably_shorter,
    _downtime_error_s,
)
"""The annual downtime rests on assumed failure rates, so it is shown, but breaks no tie and justifies no step."""
FAST_WRITES = Measure(
    OverviewTopic.WARNINGS,
    lambda variant: variant.slower_writes is not None,
    lambda _: msg("writes faster, since it waits for no distant mirror"),
)
"""A client notices slow writes every day, and a failure seldom, so this comes first."""
_FAILURES_IN_KIND: tuple[Measure, ...] = (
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
    _NODE.restart_place(),
    *_LINK.in_kind(),
    _LINK.restart_place(),
    _SITE_THEN_NODE.protected_off(),
)
OUTCOME_TIMES = (_NODE.recovery_time(), _SITE.recovery_time(), _LINK.recovery_time(), _LINK.pause())
FAILURE_OUTCOMES = (*_FAILURES_IN_KIND, *OUTCOME_TIMES)
OUTCOMES_IN_KIND = (FAST_WRITES, *_FAILURES_IN_KIND)
OUTCOMES = (*OUTCOMES_IN_KIND, *OUTCOME_TIMES)
"""In order of importance: differences in kind come before those of degree. Times are compared as they are shown."""
