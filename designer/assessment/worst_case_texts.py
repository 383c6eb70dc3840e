"""The words that say which failure a worst case is, and which other failures are worse in part."""

from math import inf

from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, single_kind
from designer.assessment.recovery_texts import loss_note, means_cell, outage_cell
from designer.base.texts import Message, msg, with_commas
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
    return msg("Worst case: {event}.", event=name)


def other_failure_note(design: Design, effect: Effect) -> Message:
    """Give the result of a failure that is not the worst, in a clause that names it."""
    recovery = effect.recovery
    downtime = outage_cell(recovery) if recovery.time_s < inf else None
    is_node_elsewhere = effect.changes_site and single_kind(design, effect) is FailureKind.NODE
    means = None if is_node_elsewhere and recovery.is_automatic else means_cell(recovery)
    place = worded_for(OTHER_SITE, design) if is_node_elsewhere else None
    result = with_commas(downtime, means, place, loss_note(recovery))
    return msg("after the failure of {event}: {result}", event=event_name(design, effect), result=result)
