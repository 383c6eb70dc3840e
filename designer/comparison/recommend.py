"""Recommend a design by lexicographic ranking rather than a score; the user can dismiss any criterion."""

from collections.abc import Collection, Mapping, Sequence
from enum import StrEnum

from designer.analysis.headroom import missed_headroom, verdict_text, worst_headroom
from designer.assessment.outcome_words import changes_site
from designer.base.record import record
from designer.base.texts import Message, msg, msg_n, sentences
from designer.comparison.automatic_failover import FailoverAdvice, failover_advice
from designer.comparison.criterion import HEADROOM, Criterion
from designer.comparison.drawbacks import clearly_worst, missed_targets
from designer.comparison.memory_left import Fit, MemoryLeft, memory_left, shortage, squeezed
from designer.comparison.metrics import least_memory, of_kind, severity, worst
from designer.model.design import Design
from designer.resilience.cluster.condition import at_start
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.cluster.outcome import AUTOMATIC, Outcome
from designer.resilience.evaluation.matrix import Row
from designer.resilience.evaluation.reasons import never_running_text
from designer.resilience.evaluation.verdict import Verdict


class Question(StrEnum):
    """Ranking questions in priority order; each value is the id of its criterion.

    Targets come first, because they are commitments to users. Headroom comes after the failure outcomes and before the
    node count, so that no server is saved at its expense.
    """

    PROMISES = "targets"
    NODE = "node-loss"
    SITE = "site-loss"
    MEMORY = "not-started-after-site-loss"
    LAN = "lan-cut"
    HEADROOM = HEADROOM
    SERVERS = "nodes"


CRITERIA_OF: Mapping[Question, tuple[str, ...]] = {
    Question.PROMISES: (),
    Question.NODE: ("node-loss", "rto-node-s"),
    Question.SITE: ("site-loss", "votes-left-after-site-loss", "rto-site-s"),
    Question.MEMORY: ("not-started-after-site-loss", "memory-after-site-loss"),
    Question.LAN: ("lan-cut",),
    Question.HEADROOM: (HEADROOM,),
    Question.SERVERS: ("nodes", "licences"),
}
"""The criteria behind each question; dismissing the question dismisses them too."""


@record
class Reason:
    """An argument for the recommended design.

    ``instead`` is the design that would win if this question were dismissed; None if the result would not change.
    """

    question: Question
    text: Message
    instead: str | None = None


@record
class Recommendation:
    """The top-ranked design with its advantages (``grounds``) and trade-offs (``price``).

    ``dismissed`` are the questions that the user excluded. ``takeover`` is the change needed for automatic site
    failover; None if it is unnecessary or impossible.
    """

    design: str
    grounds: tuple[Reason, ...]
    price: tuple[Message, ...]
    dismissed: tuple[Question, ...] = ()
    takeover: FailoverAdvice | None = None

    @property
    def reasons(self) -> tuple[Message, ...]:
        """The grounds as sentences."""
        return tuple(ground.text for ground in self.grounds)


@record
class _Facts:
    """Ranking inputs of one design."""

    design: Design
    place: int
    """Column index in the comparison."""
    node: Verdict | None
    site: Row | None
    lan: Verdict | None
    idle: int
    """Number of VMs that cannot run as designed, and that no failure therefore affects."""
    broken: tuple[Message, ...] | None
    """Criteria whose target is missed; None if no target is set."""
    memory: MemoryLeft | None
    """Memory use after the tightest site failure."""
    lacks_headroom: bool

    def answer(self, question: Question) -> tuple[int, ...]:
        """Return the sort key for a question; lower is better."""
        match question:
            case Question.PROMISES:
                return (len(self.broken or ()),)
            case Question.NODE:
                return (_rank(self.node),)
            case Question.SITE:
                return (_rank(self.loss),)
            case Question.MEMORY:
                return (0, 0) if self.memory is None else (self.memory.fit, len(self.memory.off))
            case Question.LAN:
                return (_rank(self.lan),)
            case Question.HEADROOM:
                return (int(self.lacks_headroom),)
            case Question.SERVERS:
                return (len(self.design.nodes),)

    @property
    def loss(self) -> Verdict | None:
        """The verdict of the worse site failure."""
        return None if self.site is None else self.site.verdict


def recommend(
    columns: Sequence[tuple[Design, tuple[Row, ...]]],
    dismissed: Collection[str] = (),
    criteria: Sequence[Criterion] = (),
) -> Recommendation | None:
    """Recommend a design; None if no design has nodes at both sites.

    The first :class:`Question` with a difference decides, skipping those in ``dismissed``; on a tie the first design
    wins. ``criteria``, for the same columns, supply missed targets and the criteria in which the design is clearly
    worst, which are trade-offs whatever is dismissed. A design with VMs that cannot start ranks last.
    """
    known = [
        _facts(design, rows, place, missed_targets(criteria, place))
        for place, (design, rows) in enumerate(columns)
        if rows
    ]
    if not known:
        return None
    asked = tuple(candidate for candidate in Question if candidate.value not in dismissed)
    best = _top_ranked(known, asked)
    others = [facts for facts in known if facts is not best and facts.idle <= best.idle]
    unfit = [facts for facts in known if facts.idle > best.idle]
    grounds = []
    for question in asked:
        text = _reason(question, best, others)
        if text is not None:
            without = _top_ranked(known, tuple(other for other in asked if other is not question))
            grounds.append(Reason(question, text, None if without is best else without.design.id))
    takeover = failover_advice(best.design) if Question.SITE in asked else None
    unmentioned = [criterion for criterion in criteria if criterion.id not in _covered_criteria(best, asked)]
    worst_in = clearly_worst(unmentioned, best.place, [(other.place, other.design.label) for other in others])
    price = tuple(dict.fromkeys((*_trade_offs(best, others, takeover, asked), *worst_in, *map(_exclusion_text, unfit))))
    left_out = tuple(candidate for candidate in Question if candidate.value in dismissed)
    return Recommendation(best.design.id, tuple(grounds), price, left_out, takeover)


def question_words(question: Question) -> Message:
    return {
        Question.PROMISES: msg("whether time targets are met"),
        Question.NODE: msg("the outcome of a node failure"),
        Question.SITE: msg("the outcome of a site failure"),
        Question.MEMORY: msg("whether all VMs fit into memory after a site failure"),
        Question.LAN: msg("the outcome of an inter-site LAN failure"),
        Question.HEADROOM: msg("whether the memory headroom target is met"),
        Question.SERVERS: msg("the number of servers"),
    }[question]


def _top_ranked(known: Sequence[_Facts], asked: Sequence[Question]) -> _Facts:
    return min(known, key=lambda facts: (facts.idle, *(facts.answer(question) for question in asked)))


def _facts(design: Design, rows: tuple[Row, ...], place: int, broken: tuple[Message, ...] | None) -> _Facts:
    node = worst(of_kind(design, rows, LossKind.NODE))
    lines = "+".join(f"link:{link.id}" for link in design.network_links)
    lan = next((row for row in rows if row.event == lines), None)
    sites = of_kind(design, rows, LossKind.SITE)
    tightest = least_memory(design, sites)
    return _Facts(
        design=design,
        place=place,
        node=node.verdict if node else None,
        site=worst(sites),
        lan=lan.verdict if lan else None,
        idle=len(at_start(design).idle),
        broken=broken,
        memory=memory_left(design, tightest.verdict) if tightest else None,
        lacks_headroom=missed_headroom(design) is not None,
    )


def _rank(verdict: Verdict | None) -> int:
    return -1 if verdict is None else severity(verdict)


def _reason(question: Question, best: _Facts, others: list[_Facts]) -> Message | None:
    """Return the best design's advantage on this question; None if it has none."""
    beaten = tuple(other.design.label for other in others if other.answer(question) > best.answer(question))
    match question:
        case Question.PROMISES:
            return _target_reason(best, beaten)
        case Question.NODE:
            return _failure_reason(msg("Node failure"), best.design, best.node, beaten)
        case Question.SITE:
            return _failure_reason(msg("Site failure"), best.design, best.loss, beaten)
        case Question.MEMORY:
            return _memory_reason(best, beaten)
        case Question.LAN:
            return _failure_reason(msg("Inter-site LAN failure"), best.design, best.lan, beaten)
        case Question.HEADROOM:
            return _headroom_reason(best, beaten)
        case Question.SERVERS:
            return msg("It needs fewer servers than {others}.", others=beaten) if beaten else None


def _target_reason(best: _Facts, beaten: tuple[str, ...]) -> Message | None:
    if best.broken is None or best.broken:
        return None
    if not beaten:
        return msg("Time targets are met.")
    return msg_n(
        "Time targets are met; {others} misses some.",
        "Time targets are met; {others} miss some.",
        len(beaten),
        others=beaten,
    )


def _failure_reason(event: Message, design: Design, verdict: Verdict | None, beaten: tuple[str, ...]) -> Message | None:
    """An outcome is an advantage if recovery is automatic; any other only in comparison with a worse one."""
    if verdict is None:
        return None
    if not is_survived(verdict.outcome) or verdict.outcome is Outcome.T_SPLIT:
        return msg("{event}: less impact than in {others}.", event=event, others=beaten) if beaten else None
    words = outcome_words(verdict.outcome)
    if verdict.outcome is Outcome.L:
        words = outcome_words(Outcome.T) if changes_site(design, verdict) else msg("VMs restart on site")
    if not beaten:
        return msg("{event}: {what}.", event=event, what=words)
    return msg_n(
        "{event}: {what}; {others} does worse.",
        "{event}: {what}; {others} do worse.",
        len(beaten),
        event=event,
        what=words,
        others=beaten,
    )


def _memory_reason(best: _Facts, beaten: tuple[str, ...]) -> Message | None:
    """Memory is an advantage if every VM gets its target allocation, or if other designs do worse."""
    left = best.memory
    if left is None or not left.nodes or left.fit is Fit.OFF or (left.fit is not Fit.ENOUGH and not beaten):
        return None
    if left.fit is not Fit.ENOUGH:
        return msg("After a site failure, the VMs get more memory than in {others}.", others=beaten)
    if beaten:
        return msg("All VMs fit into memory after a site failure; in {others} some do not.", others=beaten)
    if any(node.squeezed for node in left.nodes):
        return None
    return msg("All VMs fit into memory after a site failure.")


def _headroom_reason(best: _Facts, beaten: tuple[str, ...]) -> Message | None:
    """Headroom is an advantage only if another design misses the target."""
    room = worst_headroom(best.design)
    if room is None or not beaten or best.design.cluster.targets.headroom_percent is None:
        return None
    others = msg_n("{others} misses the target.", "{others} miss the target.", len(beaten), others=beaten)
    return sentences(verdict_text(best.design, room), others)


def _headroom_trade_off(best: _Facts, others: list[_Facts]) -> Message | None:
    """Describe a missed headroom target, and which other designs meet theirs."""
    room = missed_headroom(best.design)
    if room is None:
        return None
    meeting = tuple(
        other.design.label
        for other in others
        if not other.lacks_headroom and other.design.cluster.targets.headroom_percent is not None
    )
    beside = None
    if meeting:
        beside = msg_n("{others} meets the target.", "{others} meet the target.", len(meeting), others=meeting)
    elif others and all(other.lacks_headroom for other in others):
        beside = msg("No variant meets the target.")
    return sentences(verdict_text(best.design, room), beside)


def is_survived(outcome: Outcome) -> bool:
    """Whether all VMs keep running or recover automatically."""
    return outcome is Outcome.N or outcome in AUTOMATIC


def _trade_offs(
    best: _Facts, others: list[_Facts], takeover: FailoverAdvice | None, asked: Collection[Question]
) -> tuple[Message, ...]:
    """List the trade-offs for the questions ``asked``."""
    found = []
    if best.idle:
        found.append(never_running_text(best.idle))
    if best.broken and Question.PROMISES in asked:
        found.append(missed_targets_text(best.broken))
    if best.site is not None and best.site.verdict.is_manual and Question.SITE in asked:
        found.append(_manual_failover_text(best.site, others))
        if takeover is not None:
            found.append(takeover.sentence)
    found += _capacity_trade_offs(best, others, asked)
    if Question.LAN in asked and (lan := _lan_trade_off(best, others)) is not None:
        found.append(lan)
    fewer = tuple(other.design.label for other in others if len(other.design.nodes) < len(best.design.nodes))
    if fewer and Question.SERVERS in asked:
        found.append(msg("It needs more servers than {others}.", others=fewer))
    return tuple(found)


def _lan_trade_off(best: _Facts, others: list[_Facts]) -> Message | None:
    """Name a race for the witness and the designs that do better, in one sentence."""
    better = tuple(other.design.label for other in others if _rank(other.lan) < _rank(best.lan))
    is_race = best.lan is not None and best.lan.outcome is Outcome.R
    if not better:
        return msg("If only the inter-site LAN fails, both sites race for the witness.") if is_race else None
    if is_race:
        return msg_n(
            "If only the inter-site LAN fails, both sites race for the witness; {others} does better.",
            "If only the inter-site LAN fails, both sites race for the witness; {others} do better.",
            len(better),
            others=better,
        )
    return msg_n(
        "If only the inter-site LAN fails, {others} does better.",
        "If only the inter-site LAN fails, {others} do better.",
        len(better),
        others=better,
    )


def _capacity_trade_offs(best: _Facts, others: list[_Facts], asked: Collection[Question]) -> list[Message]:
    """A shortage of memory, and missed headroom or else reliance on Dynamic Memory, which it would repeat."""
    found = []
    headroom = _headroom_trade_off(best, others) if Question.HEADROOM in asked else None
    if best.memory is not None and Question.MEMORY in asked:
        if best.memory.fit is not Fit.ENOUGH:
            found.append(_memory_trade_off(best.design, best.memory))
        elif headroom is None and (reduced := squeezed(best.design, best.memory)):
            found.append(sentences(*reduced))
    if headroom is not None:
        found.append(headroom)
    return found


def _covered_criteria(best: _Facts, asked: Collection[Question]) -> set[str]:
    """Return the criteria that already have their own trade-off sentence."""
    covered = {Question.LAN, Question.HEADROOM, Question.SERVERS}
    if best.loss is not None and best.loss.is_manual:
        covered.add(Question.SITE)
    if best.memory is not None and best.memory.fit is not Fit.ENOUGH:
        covered.add(Question.MEMORY)
    return {criterion for question in covered.intersection(asked) for criterion in CRITERIA_OF[question]}


def _memory_trade_off(design: Design, left: MemoryLeft) -> Message:
    """Describe the VMs that stay off or lack memory after a site failure."""
    if left.off:
        off = tuple(map(design.name_of, left.off))
        return msg_n(
            "After a site failure, {vms} does not fit into memory.",
            "After a site failure, {vms} do not fit into memory.",
            len(off),
            vms=off,
        )
    return sentences(msg("Memory is insufficient after a site failure."), shortage(design, left))


def missed_targets_text(criteria: tuple[Message, ...]) -> Message:
    return msg("Targets missed: {criteria}.", criteria=criteria)


def _exclusion_text(facts: _Facts) -> Message:
    """Explain why a design is excluded: failures cannot affect VMs that never run."""
    return msg_n(
        "{label} is excluded: {n} VM cannot run as designed, so the failure outcomes are not meaningful.",
        "{label} is excluded: {n} VMs cannot run as designed, so the failure outcomes are not meaningful.",
        facts.idle,
        label=facts.design.label,
    )


def _manual_failover_text(site: Row, others: list[_Facts]) -> Message:
    """Explain that site failover is manual, with the vote count if quorum is lost."""
    quorum = site.verdict.quorum
    most = max((standing.own + int(standing.reaches_witness) for standing in quorum.standings), default=0)
    automatic = tuple(other.design.label for other in others if other.loss is not None and not other.loss.is_manual)
    if automatic:
        start = msg(
            "If {site} fails, the VMs need manual failover; in {others} they do not.",
            site=site.title,
            others=automatic,
        )
    elif not others or any(other.loss is None for other in others):
        start = msg("If {site} fails, the VMs need manual failover.", site=site.title)
    else:
        start = msg("If {site} fails, the VMs need manual failover in every variant.", site=site.title)
    if quorum.winners:
        return start
    votes = msg_n(
        "This variant is left with {have} vote of {total}; quorum needs {need}.",
        "This variant is left with {have} votes of {total}; quorum needs {need}.",
        most,
        have=most,
        total=quorum.total,
        need=quorum.need,
    )
    return sentences(start, votes)


def outcome_words(outcome: Outcome) -> Message:
    """Describe an outcome code in a few words."""
    return _WORDS[outcome]


_WORDS: dict[Outcome, Message] = {
    Outcome.N: msg("no impact"),
    Outcome.L: msg("restart on the same storage"),
    Outcome.X: msg("restart at the other site, storage switched over"),
    Outcome.T: msg("automatic failover to the other site"),
    Outcome.T_SPLIT: msg("failover with a risk of split brain"),
    Outcome.M_X: msg("manual restart at the other site"),
    Outcome.M_T: msg("manual failover to the other site"),
    Outcome.Q: msg("quorum lost; force quorum where the data is"),
    Outcome.QX: msg("quorum lost; force quorum at the other site"),
    Outcome.QT: msg("quorum lost; force quorum and decide on storage failover"),
    Outcome.O: msg("outage until repair"),
    Outcome.R: msg("race for the witness"),
}
