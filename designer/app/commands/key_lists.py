"""List keyboard shortcuts and mouse gestures by menu, and validate an imported set of shortcuts."""

from collections.abc import Mapping

from msgspec import Struct

from designer.app.commands.actions import SPECS, ActionSpec, key_text, with_custom_shortcuts
from designer.app.commands.key_conflicts import key_refusal
from designer.base.texts import Message, msg, msg_in

_MENUS: tuple[tuple[str, Message], ...] = (
    ("file", msg_in("menu", "File")),
    ("edit", msg_in("menu", "Edit")),
    ("view", msg_in("menu", "View")),
    ("mode", msg("Modes")),
    ("tool", msg("Canvas tools")),
    ("insert", msg_in("menu", "Insert")),
    ("arrange", msg_in("menu", "Arrange")),
    ("variant", msg_in("menu", "Variant")),
    ("simulate", msg_in("menu", "Simulate")),
    ("document", msg_in("menu", "Document")),
    ("tools", msg("Search and problems")),
    ("window", msg_in("menu", "Window")),
    ("help", msg_in("menu", "Help")),
)
_CANVAS: tuple[tuple[Message, Message], ...] = (
    (msg("Rename"), msg("Type the new name, double-click, Enter or F2")),
    (msg("Next element"), msg("Tab")),
    (msg("Nearest element in that direction"), msg("Alt + arrows")),
    (msg("Move the selection by 8, 40 or 1"), msg("Arrows, Shift + arrows, Ctrl + arrows")),
    (msg("Bend the selected link"), msg("Arrows")),
    (msg("Resize the selected site, box or note"), msg("Alt + Shift + arrows")),
    (msg("Duplicate the selected server or array with its links"), msg("Ctrl + Shift + arrows")),
    (msg("Zoom at the pointer"), msg("Ctrl + wheel")),
    (msg("Pan"), msg("Middle button, right button, or Space and drag")),
    (msg("Place the new element"), msg("Click or Enter")),
    (msg("Drag without snapping"), msg("Alt while dragging")),
    (msg("Drag along one axis"), msg("Shift while dragging")),
    (msg("Drag a copy"), msg("Ctrl while dragging")),
)
_FIELDS: tuple[tuple[Message, Message], ...] = (
    (msg("Help for the field"), msg("F1, or click its label")),
    (msg("Restore the previous value"), msg("Esc")),
)
_PREVIEW: tuple[tuple[Message, Message], ...] = (
    (msg("Next or previous passage"), msg("Ctrl + down arrow, Ctrl + up arrow")),
    (msg("Reword the passage"), msg("Click, Enter or F2")),
    (msg("Hide the passage"), msg("Delete key")),
    (msg("Deselect the passage"), msg("Esc")),
)


class KeyLine(Struct, frozen=True):
    """One row of the shortcut list; ``action_id`` is empty for a gesture, which cannot be customised."""

    what: Message
    keys: Message | str
    action_id: str = ""


class KeyGroup(Struct, frozen=True):
    """The rows of one menu or part of the window."""

    title: Message
    lines: tuple[KeyLine, ...]


def key_groups(own: Mapping[str, str]) -> tuple[KeyGroup, ...]:
    """Return every action with its shortcuts, custom ones included, followed by the gestures."""
    specs = with_custom_shortcuts(own)
    groups = [
        KeyGroup(
            title, tuple(KeyLine(spec.text, _keys(spec), spec.id) for spec in specs if spec.id.startswith(f"{menu}."))
        )
        for menu, title in _MENUS
    ]
    groups.append(KeyGroup(msg("On the canvas"), tuple(KeyLine(what, keys) for what, keys in _CANVAS)))
    groups.append(KeyGroup(msg("In the inspector"), tuple(KeyLine(what, keys) for what, keys in _FIELDS)))
    groups.append(KeyGroup(msg("In the document's preview"), tuple(KeyLine(what, keys) for what, keys in _PREVIEW)))
    return tuple(groups)


def without_conflicts(wanted: Mapping[str, str]) -> tuple[dict[str, str], tuple[Message, ...]]:
    """Return the valid custom shortcuts, and the reasons for rejecting the rest (unknown action, conflict)."""
    taken = {action: keys for action, keys in wanted.items() if action in SPECS}
    reasons = [msg("There is no action “{name}”.", name=action) for action in wanted if action not in SPECS]
    # A further default key gives way: it may have come from a merged action, whose key the user had freed.
    first_keys = {spec.id: spec.keys[0] for spec in SPECS.values() if spec.keys}
    is_settled = False
    while not is_settled:  # an action that reverts to its default shortcut may cause a new conflict
        is_settled = True
        for action, keys in tuple(taken.items()):
            reason = key_refusal(action, keys, first_keys | taken)
            if reason is not None:
                del taken[action]
                reasons.append(reason)
                is_settled = False
    return taken, tuple(reasons)


def _keys(spec: ActionSpec) -> str:
    """Return the first shortcut and the canvas key."""
    first = key_text(spec)
    return f"{first}, {spec.canvas_key}" if spec.keys and spec.canvas_key else first
