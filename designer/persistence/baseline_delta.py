"""Delta encoding of baselines against the current designs, so that a baseline stores only what differs.

Each baseline design is encoded against the project's design with the same id: unchanged fields are omitted, and
unchanged list elements are replaced by their id. A design that the project no longer has is stored in full. Both
directions work on plain JSON values and rely only on ``id``, so schema changes do not affect this module.
"""

from typing import Any

_Plain = dict[str, Any]


class BrokenBaselineError(KeyError):
    """A stored baseline that is malformed, or refers to a missing element."""


def compress_baselines(document: _Plain) -> _Plain:
    """Return a copy of the document with its baselines delta-encoded."""
    baselines = document.get("kept_baselines")
    if not baselines:
        return document
    designs = _by_id(document["designs"])
    return document | {
        "kept_baselines": [
            baseline | {"designs": [_delta(design, designs.get(design["id"])) for design in baseline["designs"]]}
            for baseline in baselines
        ]
    }


def expand_baselines(document: _Plain) -> _Plain:
    """Return the document with its baselines expanded. Raises ``BrokenBaselineError``."""
    baselines, present = document.get("kept_baselines"), document.get("designs")
    if not baselines or not isinstance(present, list):
        return document
    if not isinstance(baselines, list) or not all(map(_has_designs, baselines)):
        raise BrokenBaselineError
    designs = _by_id(present)
    return document | {
        "kept_baselines": [
            baseline | {"designs": [_apply_delta(design, designs.get(design["id"])) for design in baseline["designs"]]}
            for baseline in baselines
        ]
    }


def _delta(old: _Plain, now: _Plain | None) -> _Plain:
    if now is None:
        return old
    return {"id": old["id"]} | {
        key: _compress_list(value, now.get(key)) for key, value in old.items() if key not in now or value != now[key]
    }


def _compress_list(old: object, now: object) -> object:
    """Replace unchanged list elements with their ids; return any other value as it is."""
    if not isinstance(old, list) or not isinstance(now, list):
        return old
    known = _by_id(now)
    return [item["id"] if _has_id(item) and known.get(item["id"]) == item else item for item in old]


def _apply_delta(short: _Plain, now: _Plain | None) -> _Plain:
    if now is None:
        return short
    return now | {key: _expand_list(value, now.get(key)) for key, value in short.items()}


def _expand_list(short: object, now: object) -> object:
    """Replace the ids in a list with the current elements."""
    if not isinstance(short, list) or not isinstance(now, list):
        return short
    known = _by_id(now)
    if known and any(isinstance(item, str) and item not in known for item in short):
        raise BrokenBaselineError
    return [known[item] if isinstance(item, str) and known else item for item in short]


def _by_id(values: list[Any]) -> dict[str, Any]:
    return {item["id"]: item for item in values if _has_id(item)}


def _has_designs(baseline: object) -> bool:
    designs = baseline.get("designs") if isinstance(baseline, dict) else None
    return isinstance(designs, list) and all(map(_can_be_looked_up, designs))


def _can_be_looked_up(design: object) -> bool:
    """An id that is no text is left for validation, so that a rescue loses only that design."""
    return isinstance(design, dict) and "id" in design and not isinstance(design["id"], list | dict)


def _has_id(value: object) -> bool:
    return isinstance(value, dict) and isinstance(value.get("id"), str)
