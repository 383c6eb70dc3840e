"""The notices after a change of product or SAN and after an added node, with the edit that usually follows."""

from collections.abc import Callable, Sequence
from copy import replace
from functools import partial, reduce

from designer.app.services.notices import Notice, NoticeSeverity
from designer.base.texts import msg, sentences
from designer.editing.commands.bulk import SetProperties
from designer.editing.commands.elements import AddElement
from designer.editing.commands.network import SetSan
from designer.editing.hardware.change_lines import main_changes
from designer.editing.support.lookups import design_for_label
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.array import ARRAY_MODEL_FIELDS, Array, ArrayFamily
from designer.model.design import Design
from designer.model.products import products_of, without_replication
from designer.model.project import Project
from designer.planning.network.san import iscsi_misfit
from designer.planning.platforms import configured_platform, platform_of

_Run = Callable[[Command], object]


def hardware_notice(before: Project, after: Project, shown: str, run: _Run) -> Notice | None:
    old, new = design_for_label(before, shown), design_for_label(after, shown)
    if old is None or new is None or old is new or not old.nodes:
        return None
    others = [design for design in after.designs if design is not new]
    if has_other_product(old, new):
        return _product_notice(old, new, others, run)
    has_gained_nodes = old.node_ids < new.node_ids
    return _node_notice(old, new, others, run) if has_gained_nodes and new.vms else None


def has_other_product(old: Design, new: Design) -> bool:
    """Whether the storage product or the SAN protocol differs."""
    has_product = bool((old.luns and new.luns) or (old.platform and new.platform))
    return has_product and (configured_platform(old).storage, old.san) != (configured_platform(new).storage, new.san)


def _product_notice(old: Design, new: Design, others: Sequence[Design], run: _Run) -> Notice | None:
    """Report what has changed, and offer the same for the other variants that still have the old arrays or protocol."""
    notice = _changes_notice(old, new, has_other_variants=bool(others))
    if notice is None or not new.arrays:
        return notice
    with_arrays = [design for design in others if design.arrays]
    steps = _following_steps(old, new, with_arrays)
    if not steps:
        return notice
    outdated_ids = {step.design_id for step in steps}
    labels = tuple(design.label for design in with_arrays if design.id in outdated_ids)
    hint = sentences(notice.hint, msg("Still on the old arrays or SAN protocol: {labels}.", labels=labels))
    command = MacroCommand(steps, msg("Change the arrays and SAN protocol of {labels}", labels=labels))
    return replace(notice, hint=hint, action_text=msg("Change them too"), action=partial(run, command))


def _changes_notice(old: Design, new: Design, *, has_other_variants: bool) -> Notice | None:
    """List the changes. If the product has forced another SAN protocol, that comes first, as a warning."""
    if not (lines := main_changes(old, new)):
        return None
    changes = reduce(sentences, (msg("{what}.", what=line) for line in lines))
    if has_other_variants:
        changes = sentences(msg("Changed only in {label}.", label=new.label), changes)
    has_other_san = new.san is not old.san and bool(new.arrays)
    if has_other_san and (misfit := iscsi_misfit(platform_of(new).product)):
        warning = sentences(misfit, msg("The design now uses Fibre Channel."))
        return Notice(warning, NoticeSeverity.WARNING, hint=changes, is_long=True)
    return Notice(changes, NoticeSeverity.DONE, is_long=True)


def _following_steps(old: Design, new: Design, others: Sequence[Design]) -> tuple[SetProperties | SetSan, ...]:
    """Return the edits that give the other variants the new array model, and then the new SAN protocol."""
    array_steps: list[SetProperties] = []
    san_steps: list[SetSan] = []
    for design in others:
        outdated = _outdated_arrays(design, old, new)
        for array in outdated:
            values = tuple((array.id, field, getattr(new.arrays[0], field)) for field in ARRAY_MODEL_FIELDS)
            array_steps.append(SetProperties(design.id, values))
        follows_san = bool(outdated) or new.san is not old.san
        if follows_san and design.san is not new.san and not iscsi_misfit(platform_of(design).product):
            san_steps.append(SetSan(design.id, new.san))
    return (*array_steps, *san_steps)


def _outdated_arrays(design: Design, old: Design, new: Design) -> list[Array]:
    """Return the arrays of another variant whose family the change has replaced, or that it now gives a name."""
    if products_of(design):  # the arrays belong to its own product
        return []
    replaced = {array.family for array in old.arrays} - {array.family for array in new.arrays}
    names_a_family = bool(replaced) and any(array.family is not ArrayFamily.OTHER for array in new.arrays)
    unnamed = without_replication(None).array
    outdated = []
    for array in design.arrays:
        is_unnamed = (array.family, array.model) == unnamed
        if array.family in replaced or (is_unnamed and names_a_family):
            outdated.append(array)
    return outdated


def _node_notice(old: Design, new: Design, others: Sequence[Design], run: _Run) -> Notice | None:
    added = [node for node in new.nodes if node.id not in old.node_ids]
    steps = [
        AddElement(design.id, ElementKind.NODE, inside=site.id, wired=True)
        for design in others
        for node in added
        if (site := design.site_with_role(new.site(node.site).role)) and design.nodes_in(site.id)
    ]
    if not steps:
        return None
    offer = msg("Add to all variants")
    message = msg("Changed only in {label}.", label=new.label)
    return Notice(message, action_text=offer, action=partial(run, MacroCommand(tuple(steps), offer)))
