"""The user's hardware presets, stored beside the preferences rather than in a project."""

import json
from pathlib import Path

from designer.base.record import record
from designer.persistence.files import write_atomically

_FORMAT = "geocluster/presets/1"
_MAX_PRESETS = 500

Plain = str | int | float | bool | None | list[str]


@record
class UserPreset:
    """Named field values for a ``node`` or an ``array``, in the format of a project file."""

    kind: str
    name: str
    facts: tuple[tuple[str, Plain], ...]


def load_user_presets(path: Path) -> tuple[UserPreset, ...]:
    """Load the presets in file order, skipping invalid entries; empty if the file cannot be read."""
    try:
        document = json.loads(path.read_text("utf-8"))
        listed = document["presets"] if document["format"] == _FORMAT else []
    except (OSError, ValueError, KeyError, TypeError, RecursionError):
        return ()
    presets = [_preset(entry) for entry in listed[:_MAX_PRESETS]] if isinstance(listed, list) else []
    return tuple(preset for preset in presets if preset is not None)


def save_user_presets(path: Path, presets: tuple[UserPreset, ...]) -> None:
    """Write the presets. Raises ``OSError``."""
    listed = [{"kind": preset.kind, "name": preset.name, "facts": dict(preset.facts)} for preset in presets]
    path.parent.mkdir(parents=True, exist_ok=True)
    text = json.dumps({"format": _FORMAT, "presets": listed}, ensure_ascii=False, indent=1)
    write_atomically(text.encode() + b"\n", path)


def _preset(raw: object) -> UserPreset | None:
    if not isinstance(raw, dict) or raw.get("kind") not in {"node", "array"}:
        return None
    name, facts = raw.get("name"), raw.get("facts")
    if not isinstance(name, str) or not name.strip() or not isinstance(facts, dict):
        return None
    return UserPreset(str(raw["kind"]), name, tuple((str(key), value) for key, value in facts.items()))
