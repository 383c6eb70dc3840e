"""Give the custom shortcuts of actions that were replaced or merged to their successors."""

from collections.abc import Mapping

_SUCCESSORS = {
    "variant.propose": "variant.new",
    "variant.empty": "variant.new",
    "variant.document": "mode.document",
    "file.runbook": "file.export",
    "edit.find": "tools.palette",
    "panel.model": "window.left",
    "panel.inspector": "tools.properties",
    "tool.arrow": "tool.link",
}


def upgraded_shortcuts(stored: Mapping[str, str]) -> dict[str, str]:
    """Return the shortcuts by today's action ids. An action has one custom shortcut, so its own comes first."""
    shortcuts = {action_id: keys for action_id, keys in stored.items() if action_id not in _SUCCESSORS}
    for replaced_id, successor_id in _SUCCESSORS.items():
        if stored.get(replaced_id) and not shortcuts.get(successor_id):
            shortcuts[successor_id] = stored[replaced_id]
    return shortcuts
