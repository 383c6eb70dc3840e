"""The one notice after an edit. It says which variants the edit reached and what followed, and offers the alternatives.

A fact gives "The change to Growth also applies to 3+3. 2+2: Memory per node 512 GiB → 768 GiB.", with
"Change only this variant" and "Keep previous sizes". Equipment gives "Array capacity: changed only in 2+2.", with
"Apply to all variants". Such an offer amends the edit, which stays one undo step. An edit with side effects lists them,
and offers Undo.
"""

from collections.abc import Callable, Collection
from copy import replace
from functools import partial

from designer.analysis.design_cache import is_equal_but_for
from designer.app.document.hardware_notices import has_other_product
from designer.app.document.size_texts import (
    SizeChanges,
    lost_prices_text,
    overridden_sizes_text,
    size_phrases,
    sizes_text,
)
from designer.app.services.notices import Notice, NoticeSeverity
from designer.base.texts import Message, msg, msg_n, sentences
from designer.costs.lost_prices import lost_prices
from designer.editing.edit_request import edit_request
from designer.editing.requirements.like_for_like.commands import MakeEqual
from designer.editing.requirements.like_for_like.edited import edited_equipment
from designer.editing.requirements.like_for_like.unequal import MAKE_AUTOMATIC
from designer.editing.requirements.out_of_date import can_be_sized
from designer.editing.revision.following import has_same_inputs
from designer.editing.revision.revise import RevisedProject
from designer.editing.side_effects import EditEffects, edit_effects, effects_text, has_side_effects
from designer.editing.support.lookups import design_for_label
from designer.editing.undo.command import Command
from designer.editing.unfinished import missing_steps
from designer.model.design import Design
from designer.model.ownership import owned_ids
from designer.model.project import Project

_MOST_NAMED = 3
_PRESENTATION = frozenset({"label", "typed_label", "description", "layout", "is_proposal", "boxes", "arrows"})
"""The fields of a design that nobody expects to reach another variant, or that are shared with a notice of theirs."""


def shared_notice(revision: RevisedProject, shown: str, keep_to_one: Callable[[], object]) -> Notice:
    """Say what was shared. The offer names the edited variant if that is not the one shown."""
    message = _also_changed_text(revision.facts, revision.project, revision.reached)
    edited = next(design for design in revision.before_sharing.designs if design not in revision.before.designs)
    offer = msg("Change only this variant") if edited.id == shown else msg("Change only {label}", label=edited.label)
    return Notice(message, action_text=offer, action=keep_to_one)


def local_notice(revision: RevisedProject, amend: Callable[[Command], object]) -> Notice | None:
    """Say that an edit stayed in its variant. ``amend`` makes one more command part of the edit."""
    edited = _only_edited_design(revision)
    if edited is None:
        return None
    before, after = revision.before.design(edited.id), revision.project.design(edited.id)
    equipment = edited_equipment(before, after, revision.project.designs)
    if not equipment.titles:
        return Notice(_changed_only_text(after))
    notice = Notice(msg("{what}: changed only in {label}.", what=equipment.titles, label=after.label))
    if equipment.apply_to_all is not None:
        notice = notice.with_offer(msg("Apply to all variants"), partial(amend, equipment.apply_to_all))
    if equipment.make_automatic is not None:
        notice = notice.with_offer(MAKE_AUTOMATIC, partial(amend, equipment.make_automatic))
    return notice


def with_reach(notice: Notice, revision: RevisedProject) -> Notice:
    """Add to a caller's own notice of the edit which variants that reached."""
    if revision.facts:
        return _with_text(notice, _also_changed_text(revision.facts, revision.project, revision.reached))
    edited = _only_edited_design(revision)
    return notice if edited is None else _with_text(notice, _changed_only_text(revision.project.design(edited.id)))


def equalised_notice(command: MakeEqual, project: Project) -> Notice:
    """Say which variants have got the equipment of which."""
    sources = _labels(project, [copy.source_id for copy in command.copies])
    targets = _labels(project, [copy.target_id for copy in command.copies])
    message = msg("{what}: copied from {sources} to {targets}.", what=command.titles, sources=sources, targets=targets)
    return Notice(message, NoticeSeverity.DONE)


def side_effects_text(
    command: Command, revision: RevisedProject, design_id: str, makes: str | None = None
) -> Message | None:
    """List what the edit did to this variant, unless all of that was asked for."""
    before, after = design_for_label(revision.before, design_id), design_for_label(revision.project, design_id)
    if before is None or after is None or before is after:
        return None
    effects = edit_effects(before, after)
    if effects == EditEffects() or not has_side_effects(effects, edit_request(command, before, after, makes)):
        return None
    return effects_text(before, after)


def with_followed_sizes(
    notice: Notice | None, revision: RevisedProject, shown: str, keep_sizes: Callable[[], object]
) -> Notice | None:
    """Add the set sizes that the edit has overridden, and the hardware that has followed it, if any."""
    if overridden := overridden_sizes_text(revision.before, revision.project):
        notice = _with_text(notice, overridden)
    changes = _size_changes(revision.before, revision.before_following, revision.project)
    if not changes:
        return _with_lost_prices(notice, revision.before, revision.project)
    text = sizes_text(revision.before, revision.project, changes, shown)
    return _extended(notice, text, msg("Keep previous sizes"), keep_sizes)


def with_kept_values(notice: Notice | None, revision: RevisedProject, update: Callable[[], object]) -> Notice | None:
    """Add that the edit has set the values that were out of date, if it has."""
    if not revision.stale_ids:
        return notice
    text = msg("Outdated stored values were kept.")
    return _extended(notice, text, msg("Update them"), update)


def updated_notice(before: Project, after: Project, shown: str) -> Notice:
    """Say what an update that the architect asked for did to the hardware."""
    changes = _size_changes(before, before, after)
    if not changes:
        return Notice(msg("The automatic values are up to date. The hardware stays the same."))
    return Notice(sizes_text(before, after, changes, shown), is_long=True)


def _also_changed_text(facts: tuple[Message, ...], project: Project, reached: Collection[str]) -> Message:
    if len(reached) <= _MOST_NAMED:
        return msg("The change to {facts} also applies to {labels}.", facts=facts, labels=_labels(project, reached))
    return msg_n(
        "The change to {facts} also applies to {n} other variant.",
        "The change to {facts} also applies to {n} other variants.",
        len(reached),
        facts=facts,
    )


def _changed_only_text(design: Design) -> Message:
    return msg("Changed only in {label}.", label=design.label)


def _labels(project: Project, design_ids: Collection[str]) -> tuple[str, ...]:
    return tuple(design.label for design in project.designs if design.id in design_ids)


def _only_edited_design(revision: RevisedProject) -> Design | None:
    """Return the one variant of several in which the edit changed more than its looks, unless it is being drawn."""
    before, after = revision.before.designs, revision.before_following.designs
    if len(after) < 2 or [design.id for design in before] != [design.id for design in after]:
        return None
    edited = []
    for old, new in zip(before, after, strict=True):
        if not is_equal_but_for((old,), (new,), _PRESENTATION):
            edited.append(new)
    if len(edited) != 1 or _is_being_drawn(revision.before.design(edited[0].id), edited[0]):
        return None
    return edited[0]


def _with_lost_prices(notice: Notice | None, before: Project, after: Project) -> Notice | None:
    """The edit itself can end a quotation too, as another Windows version ends that of the licences."""
    if not before.prices.items:
        return notice
    old_by_id = {design.id: design for design in before.designs}
    edited = [design.id for design in after.designs if not has_same_inputs(old_by_id.get(design.id, design), design)]
    text = lost_prices_text([price for design_id in edited for price in lost_prices(before, after, design_id)])
    return notice if text is None else _with_text(notice, text)


def _size_changes(before: Project, edited: Project, generated: Project) -> SizeChanges:
    """Compare ``edited`` with ``generated``.

    What did not exist ``before`` the edit had no size to speak of, and nor had what now replaces owned equipment.
    """
    old_by_id = {design.id: design for design in before.designs}
    changes = {}
    for design in edited.designs:
        old = old_by_id.get(design.id)
        new = generated.design(design.id)
        if old is None or new is design:
            continue
        known_ids = (old.by_id.keys() & design.by_id.keys()).difference(owned_ids(old))
        phrases = size_phrases(design, new, known_ids)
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
