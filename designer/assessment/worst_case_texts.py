"""The words that say which failure a worst case is, and which other failures are worse in part."""

from math import inf

from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, single_kind
from designer.assessment.recovery_texts import loss_note, means_cell, outage_cell
from designer.base.texts import Message, msg, with_aside, with_commas
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import failure_in_sentence, parse_target

OTHER_SITE = SiteText(msg("restart at the other site"), msg("restart in the other rack"))


def event_name(design: Design, effect: Effect) -> Message:
    """Name what fails, for use inside a sentence."""
    return failure_in_sentence(design, parse_target(effect.event, design))


def lost_site_name(design: Design, site_loss: Effect) -> str:
    ((loss,),) = parse_target(site_loss.event, design)
    return design.name_of(loss.id)


def worst_event_sentence(name: Message) -> Message:
    """Say that a result describes the failure with this :func:`event_name`."""
    return msg("The worst case is the loss of {event}.", event=name)


def other_failure_note(design: Design, effect: Effect, worst: Effect) -> Message:
    """Give the result of a failure that is not the ``worst``, in a clause that names it."""
    recovery, event = effect.recovery, event_name(design, effect)
    is_node_elsewhere = effect.changes_site and single_kind(design, effect) is FailureKind.NODE
    has_outage_time = 0 < recovery.time_s < inf
    if has_outage_time and recovery.is_automatic:
        time = outage_cell(recovery)
        if is_node_elsewhere and effect.longest_s <= worst.longest_s:  # a second, shorter time would only puzzle
            move = SiteText(
                msg("after losing {event}, the VMs change site", event=event),
                msg("after losing {event}, the VMs change rack", event=event),
            )
            clause = worded_for(move, design)
        elif is_node_elsewhere:
            restart = SiteText(
                msg("after losing {event}, VMs restart at the other site in {time}", event=event, time=time),
                msg("after losing {event}, VMs restart in the other rack in {time}", event=event, time=time),
            )
            clause = worded_for(restart, design)
        else:
            clause = msg("after losing {event}, VMs recover automatically in {time}", event=event, time=time)
        loss = loss_note(recovery)
        return with_aside(clause, loss) if loss else clause

    place = worded_for(OTHER_SITE, design) if is_node_elsewhere else None
    automatic = None if is_node_elsewhere else msg("automatic recovery")
    result = with_commas(automatic if recovery.is_automatic else means_cell(recovery), place, loss_note(recovery))
    if not has_outage_time:
        return msg("after losing {event}: {result}", event=event, result=result)
    stop = msg("after losing {event}, VMs stop for {time}", event=event, time=outage_cell(recovery))
    return with_aside(stop, result)
