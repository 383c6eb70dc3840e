"""The caption of a whole phase of a failure: what the cluster does, and in short what happens meanwhile."""

from collections.abc import Iterator
from dataclasses import replace

from designer.base.texts import Message, msg, sentences
from designer.base.units import duration_text
from designer.film.captions import caption_of
from designer.film.storage_captions import new_source_text, separation_caption
from designer.film.topics import Caption, Passage, Topic
from designer.model.design import Design

_LEADS = (
    Topic.FAULT,
    Topic.FORCED_QUORUM,
    Topic.PROMOTION,
    Topic.RESUMPTION,
    Topic.OPERATION,
    Topic.BOOT,
    Topic.QUORUM,
    Topic.NODES_AWAITED,
)
"""The first of these topics that a phase has gives it its title."""
_ASIDES = (
    Topic.PREEMPTION,
    Topic.VMS_DOWN,
    Topic.VMS_FROZEN,
    Topic.DECISION,
    Topic.REPLICATION_STOPS,
    Topic.IO_PAUSE,
    Topic.ARBITRATION,
    Topic.POOL,
    Topic.TAKEOVER,
    Topic.HEARTBEATS,
    Topic.OTHER,
)
_MOST_SENTENCES = 4


def chapter_caption(design: Design, chapter: Passage) -> Caption:
    """Return the caption of joined passages, or of a single one."""
    if not chapter.parts:
        return caption_of(design, chapter)
    topics = [part.topic for part in chapter.parts]
    is_waiting = topics[0] in {Topic.ADMINISTRATOR, Topic.DECISION}
    lead = topics[0] if is_waiting else next((topic for topic in _LEADS if topic in topics), topics[0])
    title, detail = caption_of(design, replace(chapter, topic=lead) if lead is Topic.BOOT else _about(chapter, lead))
    if detail is not None and any(detail is step.text for step in chapter.steps):
        detail = msg("{title}.", title=detail)
    asides = [
        text
        for topic in _ASIDES
        if topic in topics and topic is not lead
        for text in _aside(design, _about(chapter, topic))
    ]
    is_displaced = asides and (lead is Topic.BOOT or (lead is Topic.FAULT and _is_plain(design, chapter.parts[0])))
    details = asides if is_displaced or detail is None else [detail, *asides]
    return title, sentences(*details[:_MOST_SENTENCES]) if details else None


def _is_plain(design: Design, fault: Passage) -> bool:
    """Whether the title and the picture say all about a failure."""
    return len(fault.steps) == 1 and all(switch.id != fault.steps[0].subject for switch in design.switches)


def _about(chapter: Passage, topic: Topic) -> Passage:
    """Return the chapter's steps on one topic as a passage."""
    parts = [part for part in chapter.parts if part.topic is topic]
    if topic in {Topic.OTHER, Topic.POOL}:
        return parts[0]
    return Passage(topic, chapter.indices, tuple(step for part in parts for step in part.steps), parts[0].before)


def _aside(design: Design, passage: Passage) -> Iterator[Message]:
    title, detail = caption_of(design, passage)
    separation = separation_caption(design, passage)
    if passage.topic is Topic.TAKEOVER:
        remark = new_source_text(design, passage)
    elif passage.topic is Topic.IO_PAUSE:
        remark = msg(
            "I/O pauses for up to {time}.", time=duration_text(max(step.duration_us for step in passage.steps))
        )
    elif separation is not None:
        remark = detail
    else:
        remark = msg("{title}.", title=passage.steps[-1].text if passage.topic is Topic.ARBITRATION else title)
    if remark is not None:
        yield remark
