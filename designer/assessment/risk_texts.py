"""What a class of failure does, worded for the client."""

from collections.abc import Iterator
from math import inf

from designer.analysis.outage_causes import Cause
from designer.assessment.by_architecture import failure_words_of
from designer.assessment.effect import Effect, WorstCase
from designer.assessment.failure_classes import FailureClass
from designer.assessment.targets import rpo_text, rto_text
from designer.base.texts import Message, capitalised, msg, msg_n, sentences
from designer.help.role_texts import has_only_vms
from designer.model.design import Design
from designer.storage.failover_table import DataLoss
from designer.storage.racks import SiteText, worded_for

_OF_PLACE = {Cause.NO_STORAGE, Cause.NO_OWNER}
_DATA_LOSSES = {
    DataLoss.SECONDS: msg("The last seconds of writes can be lost."),
    DataLoss.SINCE_SUSPEND: msg("Writes since replication stopped are lost."),
}


def what_happens(design: Design, failure: FailureClass) -> Message:
    """Describe any class in a sentence or two, without its time and its loss of data."""
    worst, effect = failure.worst, failure.worst.gravest
    if failure.cause is not None:
        is_some, most_off = 0 < worst.off_count < len(design.vms), _most_off(worst)
        mechanism = failure_words_of(design).mechanisms[failure.cause]
        if is_some and failure.cause in _OF_PLACE and all(design.vm(key).kept_local for key in most_off.left_off):
            mechanism = msg("VMs that are kept at one site cannot fail over.")
        counts = _off_and_waiting(design, worst) if is_some else None
        others = _recoveries(design, most_off) if is_some and most_off.by_tier else ()
        return _with_race(design, worst, sentences(*others, mechanism, counts, _left_out(design, worst, most_off)))
    most_off = max(worst.effects, key=lambda each: each.planned_off_count)
    planned = (
        _left_out(design, worst, effect if effect.stopped_count else most_off) if most_off.planned_off_count else None
    )
    if effect.stopped_count:
        is_exposed = effect.needs_resync and effect.on_site_count
        exposure = msg("They are unprotected until resynchronized.") if is_exposed else None
        return sentences(*_recoveries(design, effect), exposure, planned)
    notes = dict.fromkeys(effect.protection_note for effect in worst.effects if effect.protection_note)
    running = (
        msg("The VMs keep running; disks pause for {time}.", time=worst.io_pause_text)
        if worst.io_pause_s
        else msg("The VMs keep running.")
    )
    if planned:
        running = (
            msg("The others keep running; disks pause for {time}.", time=worst.io_pause_text)
            if worst.io_pause_s
            else msg("The others keep running.")
        )
    is_all_off = most_off.planned_off_count == len(design.vms)
    notes_text = (msg("{title}.", title=capitalised(note)) for note in notes)
    return sentences(planned, None if is_all_off else running, *notes_text)


def consequence(design: Design, worst: WorstCase) -> Message:
    """Say how many VMs stay down and until when, and which data is lost."""
    outage = None
    if worst.off_count:
        outage = _off_and_waiting(design, worst)
    elif worst.rto_s == inf:
        outage = msg("VMs are unreachable until the repair.")
    elif waiting := max(effect.down_count for effect in worst.effects):
        outage = _wait(design, waiting, rto_text(worst.slowest))
    return _with_race(design, worst, sentences(outage, _data_loss(worst), _left_out(design, worst, _most_off(worst))))


def left_out_text(effect: Effect) -> Message | None:
    return msg("{title}.", title=effect.left_out_note) if effect.left_out_note else None


def _left_out(design: Design, worst: WorstCase, counted: Effect) -> Message | None:
    """VMs that stay off as planned in another failure than the ``counted`` one must not seem to add to its counts."""
    other = max(worst.effects, key=lambda effect: effect.planned_off_count)
    if counted.planned_off_count or not other.planned_off_count:
        return left_out_text(counted if counted.by_tier else worst.gravest)
    site = design.name_of(design.node(design.vm(other.left_out[0]).node).site)
    return msg("If {site} is hit instead, {harm}.", site=site, harm=other.left_out_note or "")


def _most_off(worst: WorstCase) -> Effect:
    return max(worst.effects, key=lambda effect: (len(effect.left_off), effect.down_count))


def _with_race(design: Design, worst: WorstCase, harm: Message) -> Message:
    if not all(effect.can_end_well for effect in worst.effects if effect.is_harmful):
        return harm
    texts = SiteText(
        msg("Only if the wrong site wins the race for the witness: {harm}", harm=harm),
        msg("Only if the wrong rack wins the race for the witness: {harm}", harm=harm),
    )
    return worded_for(texts, design)


def _recoveries(design: Design, effect: Effect) -> Iterator[Message]:
    if count := effect.paused_count:
        yield msg_n(
            "{n} VM pauses while its storage fails over.", "{n} VMs pause while their storage fails over.", count
        )
    if count := effect.migrated_count:
        yield msg_n("{n} VM is unreachable until it is moved.", "{n} VMs are unreachable until they are moved.", count)
    if count := effect.moved_count:
        yield worded_for(_restart(count, is_on_site=False), design)
    if count := effect.on_site_count:
        yield worded_for(_restart(count, is_on_site=True), design)


def _restart(count: int, *, is_on_site: bool) -> SiteText:
    if is_on_site:
        return SiteText(
            msg_n("{n} VM restarts at the same site.", "{n} VMs restart at the same site.", count),
            msg_n("{n} VM restarts in the same rack.", "{n} VMs restart in the same rack.", count),
        )
    return SiteText(
        msg_n("{n} VM restarts at the other site.", "{n} VMs restart at the other site.", count),
        msg_n("{n} VM restarts in the other rack.", "{n} VMs restart in the other rack.", count),
    )


def _data_loss(worst: WorstCase) -> Message | None:
    effect = worst.lossiest
    if not effect.rpo_s:
        return None
    if effect.is_loss_assumed:
        return msg("The last seconds of writes are assumed to be lost.")
    if effect.rpo_s < inf:
        return msg("Up to {time} of writes are lost.", time=rpo_text(effect))
    return _DATA_LOSSES.get(effect.data_loss, msg("The data may have to be restored from a backup."))


def _off_and_waiting(design: Design, worst: WorstCase) -> Message:
    effect = _most_off(worst)
    waiting, cut_off = effect.waiting_count, effect.unreachable_count
    return sentences(
        _stay_off(design, worst.off_count),
        msg_n("{n} VM is unreachable.", "{n} VMs are unreachable.", cut_off) if cut_off else None,
        msg_n("Another {n} waits for an administrator.", "Another {n} wait for an administrator.", waiting)
        if waiting
        else None,
    )


def _stay_off(design: Design, count: int) -> Message:
    if has_only_vms(design):
        return msg_n("{n} VM stays off until the repair.", "{n} VMs stay off until the repair.", count)
    return msg_n("{n} role stays off until the repair.", "{n} roles stay off until the repair.", count)


def _wait(design: Design, count: int, time: Message) -> Message:
    if has_only_vms(design):
        return msg_n(
            "{n} VM waits for an administrator, about {time}.",
            "{n} VMs wait for an administrator, about {time}.",
            count,
            time=time,
        )
    return msg_n(
        "{n} role waits for an administrator, about {time}.",
        "{n} roles wait for an administrator, about {time}.",
        count,
        time=time,
    )
