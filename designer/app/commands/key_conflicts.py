"""Validate custom keyboard shortcuts: conflicts and reserved keys."""

from collections.abc import Mapping

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence

from designer.app.commands.actions import with_custom_shortcuts
from designer.base.texts import Message, msg


def key_refusal(action_id: str, keys: str, own: Mapping[str, str]) -> Message | None:
    """Return why the shortcut cannot be assigned (in use, reserved, or it types text), or None."""
    wanted = QKeySequence(keys)
    if wanted.isEmpty():
        return None
    if (taken := _conflict(action_id, keys, own)) is not None:
        return taken
    first = wanted[0]  # type: ignore[index]  # the stubs of PySide6 lack it
    held = first.keyboardModifiers() & ~Qt.KeyboardModifier.ShiftModifier
    is_function_key = Qt.Key.Key_F1 <= first.key() <= Qt.Key.Key_F35
    if held == Qt.KeyboardModifier.NoModifier and not is_function_key:
        return msg("{keys} types text. Add Ctrl or Alt, or use a function key.", keys=_native(keys))
    if held == Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.AltModifier:
        return msg("Ctrl+Alt types characters on many keyboard layouts. Choose another shortcut.")
    return _reserved(first.key(), first.keyboardModifiers(), _native(keys))


def _reserved(key: Qt.Key, held: Qt.KeyboardModifier, keys: str) -> Message | None:
    """Refuse keys reserved for the canvas or the menus. All Alt+letter keys are, as mnemonics vary by language."""
    if Qt.Key.Key_Left <= key <= Qt.Key.Key_Down:
        return msg("{keys} is reserved for the canvas, like all arrow keys.", keys=keys)
    with_alt = held == Qt.KeyboardModifier.AltModifier and (Qt.Key.Key_A <= key <= Qt.Key.Key_Z or key == Qt.Key.Key_F4)
    if with_alt or (key == Qt.Key.Key_F10 and not held & ~Qt.KeyboardModifier.ShiftModifier):
        return msg("{keys} is reserved for the window and its menus. Choose another shortcut.", keys=keys)
    return None


def default_shortcut_refusal(action_id: str, own: Mapping[str, str]) -> Message | None:
    """Return why the default shortcut cannot be restored (it is assigned to another action), or None."""
    usual = (keys for spec in with_custom_shortcuts({}) if spec.id == action_id for keys in spec.keys)
    return next(filter(None, (_conflict(action_id, keys, own) for keys in usual)), None)


def _conflict(action_id: str, keys: str, own: Mapping[str, str]) -> Message | None:
    for spec in with_custom_shortcuts({}):
        claimed = [own[spec.id]] if spec.id in own else list(spec.keys)
        if spec.id != action_id and any(QKeySequence(assigned) == QKeySequence(keys) for assigned in claimed):
            return msg("{keys} is already assigned to “{action}”.", keys=_native(keys), action=spec.text)
    return None


def _native(keys: str) -> str:
    return QKeySequence(keys).toString(QKeySequence.SequenceFormat.NativeText)
