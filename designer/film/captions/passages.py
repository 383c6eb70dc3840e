"""Gather remarks into passages, put these in order, and word them.

A passage plays up to the step of its last remark, so time only advances, and its title is true when it ends. Ten VMs
that boot one after another are one passage. Passages that end with the same step share a caption.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from copy import replace
from dataclasses import dataclass, field
from itertools import groupby, pairwise
from math import inf

from msgspec import Struct

from designer.base.texts import Message, sentences, with_full_stop
from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.lines import ScenarioLine
from designer.engine.status.facts import FactKind
from designer.film.captions.caption import Caption
from designer.film.captions.episodes import Episodes
from designer.film.captions.migration_stages import stage_remarks
from designer.film.captions.remarks import remarks_on
from designer.film.captions.topics import AT_ONCE, Remark, Topic
from designer.film.captions.vote_counts import is_joining
from designer.film.captions.wording import caption_for
from designer.model.array import LunPair

_JOINED_IF_ADJACENT = frozenset({Topic.SWITCHED_OFF, Topic.SWITCHED_ON, Topic.LATER})
"""A site goes off and on part by part, and timers divide a wait."""
_WAITS = frozenset({Topic.IO_HELD, Topic.HEARTBEATS_MISSED, Topic.NODES_AWAITED})
_ABOUT_NO_STEP = frozenset({Topic.LATER, Topic.RESUME_AWAITED})
_WITHOUT_REASON = frozenset({StepKind.QUORUM_RETAINED, StepKind.FAULT, StepKind.REPAIR})
_Gathered = list[Remark]


class Passage(Struct, frozen=True):
    """A stretch of steps that is shown under one caption.

    ``indices`` are those of the steps. ``lead`` is the last of the remarks that give the title, which has come true by
    ``time_us``. A passage that ``is_pause`` begins with the time that passes before its first step, and may have no
    steps at all. ``why`` and ``duration_us`` are as in a ``Beat``.
    """

    indices: range
    title: Message
    detail: Message | None
    lead: Remark
    time_us: int
    is_pause: bool
    why: Message | None
    duration_us: int | None = None


def passages_of(
    episodes: Episodes, lines: Sequence[ScenarioLine], said: set[Message], *, is_closeup: bool
) -> list[Passage]:
    """Divide the steps into passages, each with its caption.

    ``said`` holds the general rules that the film has already given. The rules given here are added to it.
    """
    stages = list(stage_remarks(episodes)) if is_closeup else []
    gathered = list(_in_order(_gather(episodes, lines, remarks_on(episodes, lines, stages))))
    _put_copies_after_join(episodes, gathered)
    passages: list[Passage] = []
    start = episodes.indices.start
    for _, sharing in groupby(gathered, key=lambda remarks: (remarks[-1].step, remarks[0].topic is Topic.LATER)):
        lead, *others = sharing
        caption, last = caption_for(episodes, lead), lead[-1]
        detail = _detail(episodes, caption, others, said)
        is_later = last.topic is Topic.LATER
        time_us = episodes.next_us(last.step) if is_later else episodes.time_us(last.step)
        is_pause = lead[0].step < start if is_later else _is_wait_under_way(episodes, last, start)
        # The clock goes on from where the passage before has stopped it.
        is_pause = is_pause or bool(passages and start <= last.step and passages[-1].time_us < episodes.time_us(start))
        why = caption.rule or _recorded_reason(episodes, last)
        passage = Passage(range(start, last.step + 1), caption.title, detail, last, time_us, is_pause, why)
        if last.topic is Topic.MIGRATION_STAGE:
            since_us = passages[-1].time_us if passages else episodes.time_us(start)
            passage = _as_stage(episodes, passage, since_us)
        passages.append(passage)
        start = last.step + 1
    final = passages.pop()  # it takes the steps that are left
    return [*passages, replace(final, indices=range(final.indices.start, episodes.indices.stop))]


def _recorded_reason(episodes: Episodes, remark: Remark) -> Message | None:
    """Return the engine's reason for the remark's step, if that step is what the remark is about.

    The reason for a kept quorum is about all members, with the votes from before the count, so it fits no caption.
    That for a failure or a repair is only that the scenario asks for it.
    """
    episode, step = remark.episode, episodes.step(remark.step)
    is_turn = remark.topic not in _ABOUT_NO_STEP if episode is None else remark.step in {episode.first, episode.end}
    return step.why if is_turn and step.kind not in _WITHOUT_REASON else None


def _as_stage(episodes: Episodes, passage: Passage, since_us: int) -> Passage:
    """Return the passage of a migration's stage, which lasts until its last step is done.

    Its longest step gives the reason. A stage has no time if it is in a pause that cannot be estimated.
    """
    steps = [episodes.step(index) for index in passage.indices]
    end_us = episodes.next_us(passage.indices[-1]) if steps[-1].duration_us else passage.time_us
    longest = max((step for step in steps if step.phase is steps[-1].phase), key=lambda step: step.duration_us)
    is_unknown = any(step.state.vm(passage.lead.subject).is_unconverged for step in steps)
    duration_us = 0 if is_unknown else end_us - since_us
    return replace(passage, time_us=end_us, why=longest.why, duration_us=duration_us)


def _is_wait_under_way(episodes: Episodes, remark: Remark, start: int) -> bool:
    """Whether the remark is about a wait that passes before the step ``start``, which begins its passage."""
    if remark.topic not in _WAITS or remark.episode is None or start == episodes.indices.start:
        return False
    return remark.episode.first < start and episodes.time_us(start - 1) < episodes.time_us(start)


@dataclass
class _Gathering:
    """Like remarks that are being collected for one passage.

    No remark can join from the step ``until``, at which one of them stops being true.
    """

    remarks: _Gathered = field(default_factory=list)
    subjects: set[str] = field(default_factory=set)
    until: float = inf

    def takes(self, remark: Remark) -> bool:
        """Whether the remark can join. A second remark on the same subject usually begins a new passage."""
        return remark.topic in AT_ONCE or (remark.subject not in self.subjects and remark.step < self.until)


def _gather(episodes: Episodes, lines: Sequence[ScenarioLine], remarks: Sequence[Remark]) -> list[_Gathered]:
    """Group like remarks, one group for each passage.

    A group ends when the actions begin, a part goes down, or the next tier of a restore arrives.
    """
    harms = (episode for episode in episodes.all if episode.fact.kind in {FactKind.FAILED, FactKind.SWITCHED_OFF})
    harmful_steps = sorted({harm.first for harm in harms})
    turns = [next(steps) for _, steps in groupby(harmful_steps, key=episodes.time_us)]
    turns += (index for index in episodes.indices if episodes.step(index).kind is StepKind.DATA_RESTORED)
    turns = sorted((*turns, *(line.result.steps.start for line in lines[:1])))
    gathered: list[_Gathered] = []
    latest: dict[object, _Gathering] = {}
    for remark in sorted(remarks, key=lambda remark: remark.step):
        period = episodes.time_us(remark.step) if remark.topic in AT_ONCE else bisect_right(turns, remark.step)
        failures = bisect_right(harmful_steps, remark.step) if remark.topic is Topic.REPAIRED else 0
        is_volume = isinstance(episodes.design.find(remark.subject), LunPair)
        alone = remark.subject if remark.topic in {Topic.MIGRATION_STAGE, Topic.SWITCHED_ON} else None
        key = remark.topic, period, failures, alone, remark.variant, is_volume
        if key not in latest or not latest[key].takes(remark):
            latest[key] = _Gathering()
            gathered.append(latest[key].remarks)
        gathering = latest[key]
        gathering.remarks.append(remark)
        gathering.subjects.add(remark.subject)
        gathering.until = min(gathering.until, _outdated_from(episodes, remark))
    return gathered


def _outdated_from(episodes: Episodes, remark: Remark) -> float:
    """Return the step at which a copy that has caught up falls behind again."""
    gaps = episodes.of(FactKind.UNPROTECTED, remark.subject) if remark.topic is Topic.COPIES_CURRENT else ()
    return min((gap.first for gap in gaps if gap.first > remark.step), default=inf)


def _in_order(gathered: list[_Gathered]) -> Iterator[_Gathered]:
    ordered = sorted(gathered, key=lambda remarks: (remarks[-1].step, remarks[0].topic.value))
    for topic, adjacent in groupby(ordered, key=lambda remarks: remarks[0].topic):
        if topic in _JOINED_IF_ADJACENT:
            yield [remark for remarks in adjacent for remark in remarks]
        else:
            yield from adjacent


def _put_copies_after_join(episodes: Episodes, gathered: list[_Gathered]) -> None:
    """Let copies that catch up while a node is still joining share the caption of its joining."""
    for place, (copies, count) in enumerate(pairwise(tuple(gathered))):
        is_pair = (copies[0].topic, count[0].topic) == (Topic.COPIES_CURRENT, Topic.VOTE_COUNT)
        if is_pair and is_joining(episodes, copies[-1].step, count[0].step):
            gathered[place : place + 2] = count, [replace(remark, step=count[0].step) for remark in copies]


def _detail(episodes: Episodes, caption: Caption, others: Sequence[_Gathered], said: set[Message]) -> Message | None:
    """Return a passage's second line. If ``others`` end with the same step, it states them instead of the rule."""
    details = [caption.reason]
    for remarks in others:
        other = caption_for(episodes, remarks)
        details += (with_full_stop(other.title), other.reason)
    if not others and caption.rule is not None and caption.rule not in said:
        said.add(caption.rule)
        details.append(caption.rule)
    return sentences(*dict.fromkeys(details)) if any(details) else None
