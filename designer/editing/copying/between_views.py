"""Copied boxes, arrows and notes are pasted into the view that is shown, whichever they were copied from."""

import json

from designer.editing.copying.clipboard import fragment_of
from designer.model.note import Note
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.view import View


def holds_only_annotations(text: str) -> bool:
    """Whether the clipboard text has elements, and none that is part of the cluster."""
    fragment = fragment_of(text)
    return fragment is not None and all(isinstance(it, ExternalBox | Arrow | Note) for it in fragment.elements)


def for_view(text: str, view: View) -> str:
    """Return the text of copied annotations as if they had been copied from the view.

    One that changes its view loses its site, and an arrow comes along only with both of its ends.
    """
    document = json.loads(text)
    collections = document["elements"]
    copied_ids = {member["id"] for members in collections.values() for member in members}
    is_changed = False
    for name, members in collections.items():
        for member in [member for member in members if member.get("view", View.OVERVIEW) != view]:
            is_changed = True
            member["view"] = view.value
            if name == "boxes":
                member["site"] = None
            if name == "arrows" and not copied_ids >= {member["a"], member.get("b") or member["a"]}:
                members.remove(member)
    return json.dumps(document | {"routes": []}, ensure_ascii=False) if is_changed else text
