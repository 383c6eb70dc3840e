"""The words for a live migration that pauses too long, which results, captions and the ending share."""

from collections.abc import Collection

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.engine.narration.names import vms_text
from designer.model.design import Design

SESSIONS_DROP = msg("users' sessions drop")
UNKNOWN_TIME = msg_in("length of a pause", "unknown")
"""Stands in for the length of a pause whose memory copy did not converge."""


def unconverged_clause(design: Design, vm_ids: Collection[str]) -> Message:
    return msg("the memory copy of {what} does not converge", what=vms_text(design, vm_ids))


def unconverged_text(design: Design, vm_ids: Collection[str]) -> Message:
    return msg_n(
        "The memory copy of {what} did not converge, so its downtime cannot be estimated.",
        "The memory copies of {what} did not converge, so their downtime cannot be estimated.",
        len(vm_ids),
        what=vms_text(design, vm_ids),
    )
