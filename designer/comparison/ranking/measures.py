"""The measures that rank variants, in order of importance. Each belongs to one row of the overview."""

from collections.abc import Callable
from enum import Enum, StrEnum, auto
from math import floor, inf
from operator import attrgetter

from designer.analysis.bom.costs import money_text
from designer.assessment.rack_words import SiteText, worded_for
from designer.assessment.targets import TargetCheck
from designer.base.record import record
from designer.base.texts import Decimal, Message, msg, msg_in, msg_n
from designer.base.units import duration_text, memory_text, microseconds, percent_text
from designer.comparison.criterion import HEADROOM
from designer.comparison.ranking.scorecard import Failure, Recovery, Scorecard


class Topic(StrEnum):
    """The rows of the overview, in display order."""

    HARDWARE = "hardware"
    COST = "cost"
    TARGETS = "targets"
    NODE = "node"
    SITE = "site"
    LINK = "link"
    SITE_THEN_NODE = "site-then-node"
    HEADROOM = "headroom"
    DOWNTIME = "downtime"
    WARNINGS = "warnings"


class Question(StrEnum):
    """The groups of measures that a user can dismiss, in order of importance. Projects store the values.

    Targets come first, because they are commitments to users. Cost comes last, so that nothing is saved at the expense
    of resilience.
    """

    PROMISES = "targets"
    NODE = "node-loss"
    SITE = "site-loss"
    MEMORY = "not-started-after-site-loss"
    LAN = "lan-cut"
    HEADROOM = HEADROOM
    WARNINGS = "warnings"
    SERVERS = "nodes"


class Tier(Enum):
    """``ESSENTIAL`` is a difference in kind, ``EXPENSE`` what has to be bought, and ``DEGREE`` only breaks ties."""

    ESSENTIAL = auto()
    EXPENSE = auto()
    DEGREE = auto()


@record
class Measure:
    """A ``figure`` of which less is better. ``claim`` is a predicate that says how a variant is ahead of another.

    ``shown`` formats the figure where the claim is followed by both values; those that read the same count as equal.
    """

    topic: Topic
    question: Question | None
    tier: Tier
    figure: Callable[[Scorecard], float]
    claim: Callable[[Scorecard, Scorecard], Message | SiteText]
    shown: Callable[[float], Message] | None = None

    def is_ahead(self, card: Scorecard, other: Scorecard) -> bool:
        mine, theirs = self.figure(card), self.figure(other)
        return mine < theirs and (self.shown is None or str(self.shown(mine)) != str(self.shown(theirs)))

    def advantage(self, card: Scorecard, other: Scorecard) -> Message:
        """Return the claim with its figures, without a subject."""
        claim = worded_for(self.claim(card, other), card.design, other.design)
        if self.shown is None:
            return claim
        mine, theirs = self.shown(self.figure(card)), self.shown(self.figure(other))
        return msg("{claim} ({mine} against {theirs})", claim=claim, mine=mine, theirs=theirs)


def time_text(time_s: float) -> Message:
    return msg("until repair") if time_s == inf else duration_text(microseconds(time_s))


def free_percent(card: Scorecard) -> int:
    """The memory headroom, rounded down so that a missed target never reads as met."""
    room = card.assessment.headroom
    return 0 if room is None else max(floor(room.percent), 0)


def downtime_s(card: Scorecard) -> float:
    downtime = card.assessment.downtime
    return 0.0 if downtime is None else 60 * downtime.total


def target_name(check: TargetCheck) -> Message:
    """Name a target after "the target for"."""
    return {
        "automatic-recovery": msg_in("target for", "automatic recovery"),
        "rto": msg_in("target for", "RTO"),
        "rpo": msg_in("target for", "RPO"),
        "blackout": msg_in("target for", "migration blackout"),
        "headroom": msg_in("target for", "memory headroom"),
        "availability": msg_in("target for", "availability"),
        "write-latency": msg_in("target for", "write latency"),
        "latency-limit": msg_in("target for", "link latency"),
    }.get(check.id, check.title)


def _number(value: float) -> Message:
    return msg("{value}", value=Decimal(value, 0))


@record
class _FailureRow:
    """Builds the measures of a row that shows one failure; ``when`` names it in a subordinate clause."""

    topic: Topic
    question: Question | None
    failure: Callable[[Scorecard], Failure | None]
    when: Message | SiteText

    def recovery(self) -> Measure:
        figure = self._figure(attrgetter("recovery"))

        def claim(card: Scorecard, other: Scorecard) -> Message | SiteText:
            when = self._when(card, other)
            claims: dict[Recovery, Message | SiteText] = {
                Recovery.UNAFFECTED: msg("keeps all VMs running {when}", when=when),
                Recovery.ON_SITE: SiteText(
                    msg("restarts the VMs on site {when}", when=when),
                    msg("restarts the VMs in the same rack {when}", when=when),
                ),
                Recovery.FAILOVER: msg("fails over automatically {when}", when=when),
                Recovery.MANUAL: msg("can recover without a repair {when}", when=when),
            }
            return claims[Recovery(int(figure(card)))]

        return Measure(self.topic, self.question, Tier.ESSENTIAL, figure, claim)

    def data_loss(self) -> Measure:
        figure = self._figure(attrgetter("effect.rpo_s"))

        def claim(card: Scorecard, other: Scorecard) -> Message:
            when = self._when(card, other)
            return msg("loses less data {when}", when=when) if figure(card) else msg("loses no data {when}", when=when)

        return Measure(self.topic, self.question, Tier.ESSENTIAL, figure, claim)

    def off(self, question: Question | None, tier: Tier = Tier.ESSENTIAL) -> Measure:
        def claim(*cards: Scorecard) -> Message:
            return msg("leaves fewer VMs off {when}", when=self._when(*cards))

        return Measure(self.topic, question, tier, self._figure(attrgetter("off")), claim, _number)

    def degrees(self) -> tuple[Measure, ...]:
        def sooner(*cards: Scorecard) -> Message:
            return msg("recovers sooner {when}", when=self._when(*cards))

        def fewer(*cards: Scorecard) -> Message:
            return msg("stops fewer VMs {when}", when=self._when(*cards))

        time, stopped = self._figure(attrgetter("effect.rto_s")), self._figure(attrgetter("stopped"))
        return (
            Measure(self.topic, self.question, Tier.DEGREE, stopped, fewer, _number),
            Measure(self.topic, self.question, Tier.DEGREE, time, sooner, time_text),
        )

    def _when(self, *cards: Scorecard) -> Message:
        return worded_for(self.when, *(card.design for card in cards))

    def _figure(self, read: Callable[[Failure], float]) -> Callable[[Scorecard], float]:
        return lambda card: 0 if (failure := self.failure(card)) is None else read(failure)


def _meets_targets(card: Scorecard, other: Scorecard) -> Message:
    if not card.missed_service_targets:
        return msg_n(
            "meets the target for {targets}",
            "meets the targets for {targets}",
            len(other.missed_service_targets),
            targets=tuple(map(target_name, other.missed_service_targets)),
        )
    return msg("misses fewer targets")


def _avoids(mine: tuple[Message, ...], theirs: tuple[Message, ...]) -> Message:
    titles = tuple(msg("“{title}”", title=title) for title in theirs if title not in mine)
    return msg_n("avoids the finding {titles}", "avoids the findings {titles}", len(titles), titles=titles)


def _costs_less(card: Scorecard, other: Scorecard) -> Message:
    currency = "" if card.assessment.cost is None else card.assessment.cost.currency
    return msg("costs {amount} less", amount=money_text((other.price or 0) - (card.price or 0), currency))


def _fewer_servers(card: Scorecard, other: Scorecard) -> Message:
    mine, theirs = (max((node.memory_mib for node in of.design.nodes), default=0) for of in (card, other))
    if mine > theirs:
        return msg("has fewer but larger servers to house and patch")
    return msg("has fewer servers to house and patch")


_NODE = _FailureRow(Topic.NODE, Question.NODE, attrgetter("node"), msg("when a node fails"))
_SITE = _FailureRow(
    Topic.SITE, Question.SITE, attrgetter("site"), SiteText(msg("when a site fails"), msg("when a rack fails"))
)
_LINK = _FailureRow(Topic.LINK, Question.LAN, attrgetter("link"), msg("when a link is cut"))
_SITE_THEN_NODE = _FailureRow(
    Topic.SITE_THEN_NODE,
    None,
    attrgetter("site_then_node"),
    SiteText(msg("when a site and then a node fail"), msg("when a rack and then a node fail")),
)

PRICE = Measure(Topic.COST, Question.SERVERS, Tier.EXPENSE, lambda card: card.price or 0, _costs_less)
LICENCES = Measure(
    Topic.HARDWARE,
    Question.SERVERS,
    Tier.EXPENSE,
    attrgetter("server_licences"),
    lambda *_: msg("needs fewer licences"),
    _number,
)
CORES = Measure(
    Topic.HARDWARE,
    Question.SERVERS,
    Tier.EXPENSE,
    lambda card: card.licensed_cores or card.assessment.hardware.cores,
    lambda card, _: msg("needs licences for fewer cores") if card.licensed_cores else msg("uses fewer cores"),
    _number,
)
MEMORY = Measure(
    Topic.HARDWARE,
    Question.SERVERS,
    Tier.EXPENSE,
    attrgetter("assessment.hardware.memory_mib"),
    lambda *_: msg("requires less memory"),
    lambda mib: memory_text(int(mib)),
)

MEASURES: tuple[Measure, ...] = (
    Measure(
        Topic.TARGETS, Question.PROMISES, Tier.ESSENTIAL, lambda card: len(card.missed_service_targets), _meets_targets
    ),
    _NODE.off(Question.NODE),
    _NODE.recovery(),
    _NODE.data_loss(),
    _SITE.recovery(),
    _SITE.data_loss(),
    _SITE.off(Question.MEMORY),
    Measure(
        Topic.HEADROOM,
        Question.MEMORY,
        Tier.ESSENTIAL,
        attrgetter("fit"),
        lambda *_: SiteText(
            msg("has more memory for the VMs when a site fails"), msg("has more memory for the VMs when a rack fails")
        ),
    ),
    _LINK.off(Question.LAN),
    _LINK.recovery(),
    _LINK.data_loss(),
    Measure(
        Topic.HEADROOM,
        Question.HEADROOM,
        Tier.ESSENTIAL,
        attrgetter("misses_headroom"),
        lambda *_: msg("keeps the required memory headroom"),
    ),
    Measure(
        Topic.WARNINGS,
        Question.WARNINGS,
        Tier.ESSENTIAL,
        lambda card: len(card.errors),
        lambda card, other: _avoids(card.errors, other.errors),
    ),
    Measure(
        Topic.WARNINGS,
        Question.WARNINGS,
        Tier.ESSENTIAL,
        lambda card: len(card.warnings),
        lambda card, other: _avoids(card.warnings, other.warnings),
    ),
    PRICE,
    LICENCES,
    CORES,
    MEMORY,
    Measure(
        Topic.HARDWARE, Question.SERVERS, Tier.EXPENSE, attrgetter("assessment.hardware.nodes"), _fewer_servers, _number
    ),
    Measure(Topic.DOWNTIME, None, Tier.DEGREE, downtime_s, lambda *_: msg("has less annual downtime"), time_text),
    *_NODE.degrees(),
    *_SITE.degrees()[::-1],
    *_LINK.degrees()[::-1],
    _SITE_THEN_NODE.off(None, Tier.DEGREE),
    Measure(
        Topic.HEADROOM,
        Question.HEADROOM,
        Tier.DEGREE,
        lambda card: -free_percent(card),
        lambda *_: msg("has more memory headroom"),
        lambda used: percent_text(-used),
    ),
)
