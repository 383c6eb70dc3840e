"""The notices after a change of product or SAN and after an added node, with the edit that usually follows."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial, reduce

from designer.app.services.notices import Notice, NoticeSeverity
from designer.base.texts import msg, sentences
from designer.editing.commands.bulk import SetProperties
from designer.editing.commands.elements import AddElement
from designer.editing.commands.network import SetSan
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.array import ARRAY_MODEL_FIELDS, ArrayFamily
from designer.model.design import Design
from designer.model.products import products_of, without_replication
from designer.model.project import Project
from designer.planning.network.san import iscsi_misfit
from designer.planning.platforms import platform_of
from designer.requirements.changes import hardware_changes

_Run = Callable[[Command], object]


def hardware_notice(before: Project, after: Project, shown: str, run: _Run) -> Notice | None:
    old, new = (next((each for each in project.designs if each.id == shown), None) for project in (before, after))
    if old is None or new is None or old is new or not old.nodes:
        return None
    others = [design for design in after.designs if design is not new]
    if has_other_product(old, new):
        return _product_notice(old, new, others, run)
    return _node_notice(old, new, others, run) if old.node_ids < new.node_ids and new.vms else None


def has_other_product(old: Design, new: Design) -> bool:
    """Whether the storage product or the SAN protocol differs."""
    has_product = bool((old.luns and new.luns) or (old.platform and new.platform))
    return has_product and (platform_of(old).storage, old.san) != (platform_of(new).storage, new.san)


def _product_notice(old: Design, new: Design, others: Sequence[Design], run: _Run) -> Notice | None:
    if not (lines := hardware_changes(old, new)):
        return None
    changes = reduce(sentences, (msg("{what}.", what=line) for line in lines))
    if others:
        changes = sentences(msg("Changed only in {label}.", label=new.label), changes)
    notice = Notice(changes, NoticeSeverity.DONE, is_long=True)
    if new.san is not old.san and new.arrays and (misfit := iscsi_misfit(platform_of(new).product)):
        message = sentences(misfit, msg("The design now uses Fibre Channel."))
        notice = replace(notice, message=message, severity=NoticeSeverity.WARNING, hint=changes)
    gone = {array.family for array in old.arrays} - {array.family for array in new.arrays}
    is_named = bool(gone) and any(array.family is not ArrayFamily.OTHER for array in new.arrays)
    unnamed = without_replication(None).array
    behind = [design for design in others if design.arrays and new.arrays]
    steps: list[SetProperties | SetSan] = [
        SetProperties(
            design.id, tuple((array.id, field, getattr(new.arrays[0], field)) for field in ARRAY_MODEL_FIELDS)
        )
        for design in behind
        if not products_of(design)  # otherwise the arrays belong to its own product
        for array in design.arrays
        if array.family in gone or (is_named and (array.family, array.model) == unnamed)
    ]
    renewed = {step.design_id for step in steps}
    steps += [
        SetSan(design.id, new.san)
        for design in behind
        if design.san is not new.san and (design.id in renewed or new.san is not old.san)
        if not iscsi_misfit(platform_of(design).product)
    ]
    if not steps:
        return notice
    labels = tuple(design.label for design in behind if any(step.design_id == design.id for step in steps))
    hint = sentences(notice.hint, msg("Still on the old arrays or SAN protocol: {labels}.", labels=labels))
    command = MacroCommand(tuple(steps), msg("Change the arrays and SAN protocol of {labels}", labels=labels))
    return replace(notice, hint=hint, action_text=msg("Change them too"), action=partial(run, command))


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
    message = msg("Added only in {label}: {nodes}.", label=new.label, nodes=tuple(node.name for node in added))
    return Notice(message, action_text=offer, action=partial(run, MacroCommand(tuple(steps), offer)))
