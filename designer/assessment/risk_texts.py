"""What a class of failure does, worded for the client."""

from collections.abc import Iterator, Sequence
from math import inf

from designer.analysis.outage_causes import Cause
from designer.assessment.by_architecture import failure_words_of
from designer.assessment.effect import Effect, WorstCase
from designer.assessment.failure_classes import FailureClass
from designer.assessment.failure_lines import TierLine
from designer.assessment.failure_names import event_name
from designer.assessment.outcome_words import left_out_note, stay_off_note
from designer.assessment.stopped_replication import lone_replicators_text
from designer.assessment.targets import rpo_text, rto_text
from designer.base.texts import Message, capitalised, msg, msg_n, sentences
from designer.help.role_texts import has_only_vms
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import parse_target
from designer.storage.failover_table import DataLoss
from designer.storage.racks import SiteText, worded_for

_OF_PLACE = {Cause.NO_STORAGE, Cause.NO_OWNER}
_ONLY_IN_RACE = SiteText(
    msg("This happens only if the wrong site wins the race for the witness."),
    msg("This happens only if the wrong rack wins the race for the witness."),
)
_WORSE_IN_RACE = msg("That is the worse case; the result depends on which side wins the race for the witness.")
_DATA_LOSSES = {
    DataLoss.SECONDS: msg("The last seconds of writes can be lost."),
    DataLoss.SINCE_SUSPEND: msg("Writes since replication stopped are lost."),
}


def what_happens(design: Design, failure: FailureClass) -> Message:
    """Say in a sentence or two what a class does to the VMs that the design covers, without time and loss of data."""
    worst = failure.worst
    effect = worst.gravest
    if effect.is_harmful:
        return _harm(design, failure)
    if effect.stopped_count:
        is_exposed = effect.needs_resync and effect.on_site_count
        exposure = msg("They are unprotected until resynchronized.") if is_exposed else None
        return sentences(*_recoveries(design, effect), exposure, lone_replicators_text(design, worst.effects))
    running = msg("The VMs keep running.")
    if worst.io_pause_s:
        running = msg("The VMs keep running; disks pause for {time}.", time=worst.io_pause_text)
    notes = dict.fromkeys(effect.protection_note for effect in worst.effects if effect.protection_note)
    return sentences(running, *(msg("{title}.", title=capitalised(note)) for note in notes))


def who_stays_off(design: Design, line: TierLine, lines: Sequence[TierLine]) -> Message:
    """Count the VMs that a line leaves out, and name their site if another of the ``lines`` tells of the other one."""
    note = left_out_note(len(line.effect.left_out), line.effect.planned_off_count)
    same_tiers = (other for other in lines if other is not line and set(other.tiers) & set(line.tiers))
    if all(other.effect.left_out for other in same_tiers):
        return msg("{title}.", title=note)
    site = design.site(design.node(design.vm(line.effect.left_out[0]).node).site)
    return msg("If {site} is hit, {harm}.", site=failure_words_of(design).site_name(design, site), harm=note)


def _harm(design: Design, failure: FailureClass) -> Message:
    """Give the cause, with the VMs that restart in spite of it, or with those that stay off if not all do.

    If the events of the class differ in their cause, each cause is told with an event for which it holds.
    """
    worst = failure.worst
    is_some_off = 0 < worst.off_count < len(design.vms)
    mechanisms = failure_words_of(design).mechanisms
    causes = [] if failure.cause is None else [failure.cause]
    if worst.rpo_s and worst.lossiest.splits_brain and Cause.SPLIT_BRAIN not in causes:
        causes.append(Cause.SPLIT_BRAIN)
    told = [mechanisms[cause] for cause in causes]
    if causes == [Cause.SUSPENDED] and worst.lossiest.data_loss is DataLoss.SECONDS:
        told.append(msg("Forcing them online discards the last writes at the other site."))

    most_off = _most_off(worst)
    are_kept_local = all(design.vm(vm_id).kept_local for vm_id in most_off.left_off)
    if is_some_off and failure.cause in _OF_PLACE and are_kept_local:
        told[0] = msg_n("{n} VM cannot leave its site.", "{n} VMs cannot leave their site.", worst.off_count)
        told.extend(_also_down(most_off))
    elif is_some_off:
        told.append(msg("{title}.", title=stay_off_note(design, worst.off_count)))
        told.extend(_also_down(most_off))

    restarts = _recoveries(design, worst.gravest) if worst.gravest.is_automatic else ()
    harm = sentences(*restarts, *told, _race_condition(design, worst))

    others: dict[Cause, Message] = {}
    for example in failure.examples:
        if example.tier is None and example.cause not in causes:
            # The table's figure is that of the worst case.
            time = rto_text(example.effect)
            outage = (
                msg("In this case the outage is {time}.", time=time) if 0 < example.effect.rto_s < worst.rto_s else None
            )
            others.setdefault(
                example.cause, _in_case(design, example.effect, sentences(mechanisms[example.cause], outage))
            )
    return sentences(_in_case(design, worst.gravest, harm), *others.values()) if others else harm


def _in_case(design: Design, effect: Effect, harm: Message) -> Message:
    event = event_name(design, parse_target(effect.event, design))
    return msg("{title}: {value}", title=capitalised(event), value=harm)


def consequence(design: Design, worst: WorstCase) -> Message:
    """Say how many VMs stay down and until when, and which data is lost."""
    if restore := worst.deciding_restore:
        return sentences(restore.sentence, *_also_down(_most_off(worst)))
    outage = None
    if worst.off_count:
        outage = _off_and_waiting(design, worst)
    elif worst.rto_s == inf:
        outage = msg("VMs are unreachable until the repair.")
    elif waiting := max(effect.down_count for effect in worst.effects):
        outage = _wait(design, waiting, rto_text(worst.slowest))
    # VMs that stay off as planned in another failure of the class must not seem to add to this one's counts.
    counted = _most_off(worst)
    left_out = left_out_text(counted if counted.by_tier else worst.gravest)
    race = _race_condition(design, worst)
    if _needs_lost_race(worst):
        return sentences(outage, _data_loss(worst), left_out, race)
    # Both endings do harm. The VMs are counted for the worse one, but data may be lost in either.
    return sentences(outage, race if outage else None, _data_loss(worst), left_out)


def left_out_text(effect: Effect) -> Message | None:
    return msg("{title}.", title=effect.left_out_result) if effect.left_out_result else None


def _most_off(worst: WorstCase) -> Effect:
    """Return the failure that leaves most VMs off; those that should survive count first."""

    def counts(effect: Effect) -> tuple[int, int, int]:
        return len(effect.left_off) - effect.left_off_from_backup, len(effect.left_off), effect.down_count

    return max(worst.effects, key=counts)


def _race_condition(design: Design, worst: WorstCase) -> Message | None:
    """Say that the harm is that of one ending, if a race for the witness decides every harmful failure."""
    if _needs_lost_race(worst):
        return worded_for(_ONLY_IN_RACE, design)
    if all(effect.is_race for effect in worst.effects if effect.is_harmful):
        return _WORSE_IN_RACE
    return None


def _needs_lost_race(worst: WorstCase) -> bool:
    return all(effect.can_end_well for effect in worst.effects if effect.is_harmful)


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
    if effect.final_rpo_s < inf:
        return msg("Up to {time} of writes are lost.", time=rpo_text(effect))
    return _DATA_LOSSES.get(effect.data_loss, msg("The data may have to be restored from a backup."))


def _off_and_waiting(design: Design, worst: WorstCase) -> Message:
    """The VMs that rely on backup are counted apart, as in Compare."""
    effect = _most_off(worst)
    from_backup = effect.left_off_from_backup
    protected = len(effect.left_off) - from_backup
    counts = []
    if protected:
        counts.append(_stay_off(design, protected))
    if from_backup:
        counts.append(
            msg_n("{n} VM that relies on backup stays off.", "{n} VMs that rely on backup stay off.", from_backup)
        )
    others_restart = effect.moved_count and not protected and not effect.waiting_count
    # After several failures the count includes the VMs that the first one moved, and a race has another count too.
    has_one_count = effect.case is not None and not effect.is_race
    if from_backup and others_restart and has_one_count:
        counts.append(worded_for(_restart(effect.moved_count, is_on_site=False), design))
    return sentences(*counts, *_also_down(effect))


def _also_down(effect: Effect) -> Iterator[Message]:
    """Count the VMs that are down beside those that stay off."""
    if count := effect.unreachable_count:
        yield msg_n("{n} VM is unreachable.", "{n} VMs are unreachable.", count)
    if count := effect.waiting_count:
        yield msg_n("Another {n} waits for an administrator.", "Another {n} wait for an administrator.", count)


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
