"""Tell which effects of an edit the architect has asked for. All others are side effects, which the window announces.

A command that is not listed here asks for none, so whatever it adds, removes or moves is announced.
"""

from collections.abc import Iterator

from designer.editing.commands.bulk import SetProperties
from designer.editing.commands.elements import AddElement, AddVms, RemoveElements
from designer.editing.commands.properties import MoveVms, SetProperty, SetVote
from designer.editing.commands.variants import RenameDesign
from designer.editing.copying.clipboard import Paste
from designer.editing.copying.duplicate import CopyBeside, CopyElements
from designer.editing.side_effects import EditRequest
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.editing.undo.undo_selection import main_elements
from designer.model.design import Design

_ANNOUNCED_FIELDS = frozenset({"node", "votes"})
_COLLECTIONS = {
    ElementKind.SITE: "sites",
    ElementKind.NODE: "nodes",
    ElementKind.ARRAY: "arrays",
    ElementKind.VM: "vms",
    ElementKind.LUN: "luns",
    ElementKind.NETWORK: "networks",
    ElementKind.CONSISTENCY_GROUP: "consistency_groups",
}
"""The field of the design for each kind of element that a table or an outline adds without selecting it."""


def edit_request(command: Command, before: Design, after: Design, makes: str | None = None) -> EditRequest:
    """Return what the command asks for. ``makes`` is the id of the element that it creates, if the caller knows it."""
    steps = list(_steps(command))
    new_ids = after.by_id.keys() - before.by_id.keys()
    element_ids = set() if makes is None else {makes}
    added_kinds = set()
    for step in steps:
        match step:
            case AddElement(kind=kind) if makes is None:
                added_kinds.add(kind)
            case AddVms():
                added_kinds.add(ElementKind.VM)
            case Paste() | CopyElements() | CopyBeside():
                element_ids.update(main_elements(after, new_ids))
            case RemoveElements(element_ids=ids) | MoveVms(vm_ids=ids):
                element_ids.update(ids)
            case SetVote(node_id=node_id):
                element_ids.add(node_id)
            case SetProperty(element_id=element_id, path=path) if path in _ANNOUNCED_FIELDS:
                element_ids.add(element_id)
            case SetProperties(changes=changes):
                element_ids.update(element_id for element_id, path, _ in changes if path in _ANNOUNCED_FIELDS)
    for kind in added_kinds & _COLLECTIONS.keys():
        element_ids |= new_ids & {element.id for element in getattr(after, _COLLECTIONS[kind])}
    return EditRequest(element_ids, renames=any(isinstance(step, RenameDesign) for step in steps))


def _steps(command: Command) -> Iterator[Command]:
    if isinstance(command, MacroCommand):
        for step in command.commands:
            yield from _steps(step)
    else:
        yield command
