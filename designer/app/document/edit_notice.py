"""The one notice after an edit. It says what the edit did beyond what was asked, and offers to take each part back.

For example: "Growth: also changed in 1 other variant. 2+2: 512 → 768 GiB a server.", with "Only in this variant" and
"Keep the sizes". Such an offer amends the edit, which stays one undo step.
"""

from collections.abc import Callable
from dataclasses import replace

from designer.app.document.hardware_notices import has_other_product
from designer.app.document.size_texts import SizeChanges, lost_prices_text, size_phrases, sizes_text
from designer.app.services.notices import Notice
from designer.base.texts import Message, msg, msg_n, sentences
from designer.costs.lost_prices import lost_prices
from designer.editing.unfinished import missing_steps
from designer.model.design import Design
from designer.model.project import Project
from designer.requirements.out_of_date import can_be_sized
from designer.revision.following import has_same_inputs
from designer.revision.revise import RevisedProject


def shared_notice(revision: RevisedProject, shown: str, keep_to_one: Callable[[], object]) -> Notice:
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


def with_followed_sizes(
    notice: Notice | None, revision: RevisedProject, shown: str, keep_sizes: Callable[[], object]
) -> Notice | None:
    """Add the hardware that has followed the edit, if any."""
    changes = _size_changes(revision.before, revision.before_following, revision.project)
    if not changes:
        return _with_lost_prices(notice, revision.before, revision.project)
    text = sizes_text(revision.before, revision.project, changes, shown)
    return _extended(notice, text, msg("Keep the sizes"), keep_sizes)


def with_kept_values(notice: Notice | None, revision: RevisedProject, update: Callable[[], object]) -> Notice | None:
    """Add that the edit has set the values that were out of date, if it has."""
    if not revision.kept:
        return notice
    text = msg("Outdated stored values were kept.")
    return _extended(notice, text, msg("Update them"), update)


def updated_notice(before: Project, after: Project, shown: str) -> Notice:
    """Say what an update that the architect asked for did to the hardware."""
    changes = _size_changes(before, before, after)
    if not changes:
        return Notice(msg("The automatic values are up to date. The hardware stays the same."))
    return Notice(sizes_text(before, after, changes, shown), is_long=True)


def _with_lost_prices(notice: Notice | None, before: Project, after: Project) -> Notice | None:
    """The edit itself can end a quotation too, as another Windows version ends that of the licences."""
    if not before.prices.items:
        return notice
    old_by_id = {design.id: design for design in before.designs}
    edited = [design.id for design in after.designs if not has_same_inputs(old_by_id.get(design.id, design), design)]
    text = lost_prices_text([price for design_id in edited for price in lost_prices(before, after, design_id)])
    return notice if text is None else _with_text(notice, text)


def _size_changes(before: Project, edited: Project, generated: Project) -> SizeChanges:
    """Compare ``edited`` with ``generated``. What did not exist ``before`` the edit had no size to speak of."""
    old_by_id = {design.id: design for design in before.designs}
    changes = {}
    for design in edited.designs:
        old = old_by_id.get(design.id)
        new = generated.design(design.id)
        if old is None or new is design:
            continue
        phrases = size_phrases(design, new, old.by_id.keys() & design.by_id.keys())
        # The notice of another product lists the sizes itself.
        if phrases and not _is_being_drawn(old, design) and not has_other_product(old, design):
            changes[design.id] = phrases
    return changes


def _is_being_drawn(before: Design, edited: Design) -> bool:
    """Whether the design gets its first sizes, or one more element while it is incomplete."""
    has_new_elements = bool(edited.by_id.keys() - before.by_id.keys())
    return not can_be_sized(before) or (has_new_elements and bool(missing_steps(before)))


def _extended(notice: Notice | None, text: Message, offer: Message, action: Callable[[], object]) -> Notice:
    return _with_text(notice, text).with_offer(offer, action)


def _with_text(notice: Notice | None, text: Message) -> Notice:
    longer = Notice(text) if notice is None else replace(notice, message=sentences(notice.message, text))
    return replace(longer, is_long=True)
