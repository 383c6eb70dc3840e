"""Captions for the themes of a scenario. They tell what has changed between the start and the end of a passage."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from designer.base.texts import Message, msg, msg_n, sentence_of, sentences
from designer.base.units import duration_text
from designer.engine.kernel.state import MOVEMENTS, REPLICA, ClusterState, NodeCondition, Phase, ProcedureKind
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step
from designer.engine.narration.by_architecture import missing_replicas
from designer.engine.narration.results import unprotected_storage
from designer.film.captions import caption_of, listed_names, running_text
from designer.film.chapter_captions import chapter_caption
from designer.film.themes import BeatTheme, ThemedPassage
from designer.film.topics import Caption, Passage
from designer.help.role_texts import has_only_vms
from designer.model.array import PairState
from designer.model.design import Design
from designer.storage.capacity.logs import log_volumes

_MINUTE_US = 60 * 1_000_000
_HOUR_US = 60 * _MINUTE_US
_IN_SYNC = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})
_SWITCHING = frozenset({StepKind.SWITCHED_OFF, StepKind.SWITCHED_ON})


def theme_caption(design: Design, themed: ThemedPassage) -> Caption:
    if themed.theme is None:
        return chapter_caption(design, themed.passage)
    return _TELLERS[themed.theme](design, themed.passage)


def later_caption(design: Design, time_us: int, state: ClusterState) -> Caption:
    """Say how much time has passed, and how things stand."""
    if time_us and time_us % _HOUR_US == 0:
        title = msg_n("{n} hour later", "{n} hours later", time_us // _HOUR_US)
    elif 0 < time_us < _HOUR_US and time_us % _MINUTE_US == 0:
        title = msg_n("{n} minute later", "{n} minutes later", time_us // _MINUTE_US)
    else:
        title = msg("{time} later", time=duration_text(time_us))
    running = sentence_of(running_text(state, roles=not has_only_vms(design)))
    return title, sentences(running, unprotected_storage(design, state), *missing_replicas(state))


def _wait(design: Design, passage: Passage) -> Caption:
    return later_caption(design, passage.steps[0].duration_us, passage.after)


def _power(design: Design, passage: Passage) -> Caption:
    """Name the site if that goes off or comes on, and not each of its parts."""
    steps = [step for step in passage.steps if step.kind in {*_SWITCHING, StepKind.REPAIR}]
    site_ids = {site.id for site in design.sites}
    lead = next((step for step in steps if step.subject in site_ids), None)
    also = None
    if lead is None:
        lead, *others = steps
        also = msg("At the same time: {events}.", events=tuple(step.text for step in others)) if others else None
    of_replica = (sentence_of(step.text) for step in passage.steps if step.subject == REPLICA)
    told = (also, *_consequences(design, passage), _finished_resync(design, passage), *of_replica)
    details = [detail for detail in told if detail is not None]
    return lead.text, sentences(*details) if details else None


def _finished_resync(design: Design, passage: Passage) -> Message | None:
    times_us = [step.time_us for step in passage.steps if step.phase is Phase.RESYNC]
    if not times_us or times_us[-1] == times_us[0] or unprotected_storage(design, passage.after):
        return None
    return msg("The copies are resynchronized in {time}.", time=duration_text(times_us[-1] - times_us[0]))


def _consequences(design: Design, passage: Passage) -> Iterator[Message]:
    before, after = passage.before, passage.after
    for old, new in zip(before.quorums, after.quorums, strict=True):
        is_shut_down = all(after.node(node_id).is_switched_off for node_id, _ in new.votes)
        if old.living and not new.living and not is_shut_down:
            yield msg("The cluster has no quorum.")
        elif new.living and new.living != old.living:
            yield msg("The cluster runs on {nodes}.", nodes=listed_names(design, new.living))
    nodes = zip(before.nodes, after.nodes, strict=True)
    returned = [new for old, new in nodes if old.condition is NodeCondition.DOWN and new.condition is not old.condition]
    if paused := [node.id for node in returned if node.paused]:
        yield msg_n(
            "{nodes} is still paused.", "{nodes} are still paused.", len(paused), nodes=listed_names(design, paused)
        )
    if pause_us := max((step.duration_us for step in passage.steps if step.pauses_io), default=0):
        yield msg("I/O pauses for up to {time}.", time=duration_text(pause_us))
    if not unprotected_storage(design, before) and (unprotected := unprotected_storage(design, after)):
        yield unprotected


def _volumes(design: Design, passage: Passage) -> Caption:
    switches = [step for step in passage.steps if step.kind is StepKind.VOLUME_OWNER_CHANGED]
    if not switches:
        return caption_of(design, passage.parts[-1])
    pairs = zip(passage.before.pairs, passage.after.pairs, strict=True)
    writable = {new.id: new.writable for old, new in pairs if new.writable and new.writable != old.writable}
    if not writable:
        return _new_owners(switches)
    volumes = _data_volumes(design, passage, list(writable))
    arrays = writable.values()
    who = design.name_of(volumes[0]) if len(volumes) == 1 else msg_n("{n} volume", "{n} volumes", len(volumes))
    title = msg_n(
        "{who} switches to {arrays}",
        "{who} switch to {arrays}",
        len(volumes),
        who=who,
        arrays=listed_names(design, arrays),
    )
    pause_us = max((step.duration_us for step in passage.steps if step.kind is StepKind.VOLUME_PAUSED), default=0)
    if not pause_us:
        return title, switches[0].why
    return title, msg(
        "Replication is reversed. The VMs keep their memory and wait {time} (assumed) for their disks.",
        time=duration_text(pause_us),
    )


def _new_owners(switches: list[Step]) -> Caption:
    first = switches[0]
    if len(switches) == 1:
        return first.text, first.why
    return msg_n("{n} volume changes its owner", "{n} volumes change their owner", len(switches)), first.why


def _moves(design: Design, passage: Passage) -> Caption:
    title, detail = caption_of(design, replace(passage, parts=()))
    is_done = not any(procedure.kind in MOVEMENTS for procedure in passage.after.procedures)
    took_us = passage.steps[-1].time_us - passage.steps[0].time_us
    if not is_done or not took_us:
        return title, detail
    return title, sentences(detail, msg("The whole move takes {time}.", time=duration_text(took_us)))


def _pool_repair(design: Design, passage: Passage) -> Caption:
    starts = [step for step in passage.steps if step.kind is StepKind.POOL_REPAIR_STARTED]
    if len(starts) < 2:
        return caption_of(design, passage.parts[0])
    nodes = zip(passage.before.nodes, passage.after.nodes, strict=True)
    repaired = [new.id for old, new in nodes if (old.missed_us, old.unrebuilt) != (new.missed_us, new.unrebuilt)]
    if not repaired:
        return caption_of(design, passage.parts[0])
    title = msg("The pool repairs the copies on {nodes}", nodes=listed_names(design, repaired))
    return title, sentences(starts[0].why, _time_taken(passage))


def _time_taken(passage: Passage, since_us: int | None = None) -> Message | None:
    took_us = passage.steps[-1].time_us - (passage.steps[0].time_us if since_us is None else since_us)
    return msg("That takes {time}.", time=duration_text(took_us)) if took_us else None


def _resync(design: Design, passage: Passage) -> Caption:
    under_way = [procedure for procedure in passage.before.procedures if procedure.kind is ProcedureKind.RESYNC]
    subjects = [procedure.subject for procedure in under_way] + [step.subject for step in passage.steps]
    volumes = _data_volumes(design, passage, subjects)
    affected = msg("This affects {luns}.", luns=listed_names(design, volumes))
    since_us = min((procedure.since_us for procedure in under_way), default=None)
    is_done = all(passage.after.pair(volume).state in _IN_SYNC for volume in volumes)
    time = _time_taken(passage, since_us) if is_done else None
    return msg("The copies are being resynchronized"), sentences(affected, time, *_consequences(design, passage))


def _data_volumes(design: Design, passage: Passage, subjects: list[str]) -> list[str]:
    """Return the volumes among the subjects, without the logs of Storage Replica unless there are only those."""
    volumes = [pair.id for pair in passage.after.pairs if pair.id in subjects]
    logs = log_volumes(design)
    return [volume for volume in volumes if volume not in logs] or volumes


_TELLERS: dict[BeatTheme, Callable[[Design, Passage], Caption]] = {
    BeatTheme.WAIT: _wait,
    BeatTheme.POWER: _power,
    BeatTheme.VOLUMES: _volumes,
    BeatTheme.MOVES: _moves,
    BeatTheme.RESYNC: _resync,
    BeatTheme.POOL_REPAIR: _pool_repair,
}
