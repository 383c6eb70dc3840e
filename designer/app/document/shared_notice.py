"""The notice after an edit that reached other variants."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from designer.app.services.notices import Notice
from designer.base.texts import msg, msg_n

if TYPE_CHECKING:
    from designer.requirements.revision import RevisedProject


def shared_notice(revision: "RevisedProject", shown: str, keep_to_one: Callable[[], None]) -> Notice:
    """Say what was shared. The offer names the edited variant if that is not the one shown."""
    message = msg_n(
        "{facts}: also changed in {n} other variant.",
        "{facts}: also changed in {n} other variants.",
        len(revision.reached),
        facts=revision.facts,
    )
    edited = next(design for design in revision.before_sharing.designs if design not in revision.before.designs)
    offer = msg("Only in this variant") if edited.id == shown else msg("Only in {label}", label=edited.label)
    return Notice(message, action_text=offer, action=keep_to_one)
