"""Repeat an edit of Today in the variants that change it.

It is a three-way merge, field by field, of the elements that have the same id. Say that S1 and S2 were recorded with
256 GiB, and that a variant gives S2 768 GiB. If both are corrected to 384 GiB, the variant's S1 follows and
its S2 stays.
"""

from designer.base.errors import IntegrityBroken
from designer.base.frozen import Frozen
from designer.editing.layout.settling import kept_apart
from designer.editing.support.removal import without
from designer.model.design import COLLECTIONS, Design
from designer.model.health import as_healthy
from designer.model.project import Project

_SETTINGS = ("cluster", "witness", "platform", "network_layout", "san")
_NAMED_BY = ("id", "network", "name")
"""The fields by which the members of a list are matched: elements, a node's adapters, and its ports."""


def with_corrections(before: Project, project: Project) -> Project:
    """Return the project in which the linked variants have what the edit did to Today."""
    old, new = before.today, project.today
    if old is None or new is None or old is new or old.id != new.id:
        return project
    # What is down or suspended today is repaired in the variants.
    old, new = as_healthy(old), as_healthy(new)
    for design in project.designs:
        if design.changes_today and (corrected := _corrected(design, old, new)) != design:
            project = project.with_design(kept_apart(design, corrected))
    return project


def _corrected(design: Design, old: Design, new: Design) -> Design:
    fields = {name: _merged(getattr(design, name), getattr(old, name), getattr(new, name)) for name in _SETTINGS}
    for name in COLLECTIONS:
        fields[name] = _merged(getattr(design, name), getattr(old, name), getattr(new, name))
    added_places = [place for place in new.layout.places if place.element not in old.by_id | design.by_id]
    layout = new.layout if design.layout == old.layout else design.layout.with_places(*added_places)
    try:
        return design.evolve(**fields, layout=layout)
    except IntegrityBroken:
        # The variant has built on what Today has lost, or lacks what the correction refers to.
        return without(design, tuple(key for key in old.by_id if key in design.by_id and key not in new.by_id))


def _merged[Value](own: Value, old: Value, new: Value) -> Value:
    """Return ``own`` with each part that went from ``old`` to ``new``, as far as it had the old value."""
    if new in (old, own):
        return own
    if own == old:
        return new
    if isinstance(own, Frozen) and type(own) is type(old) is type(new):
        names = type(own).model_fields
        return own.evolve(**{name: _merged(*(getattr(part, name) for part in (own, old, new))) for name in names})
    if isinstance(own, tuple) and isinstance(old, tuple) and isinstance(new, tuple):
        key = next((name for name in _NAMED_BY if hasattr((*old, *new)[0], name)), None)
        if key is not None:
            return _merged_members(own, old, new, key)  # type: ignore[return-value]  # a tuple of the same members
    return own


def _merged_members(
    own: tuple[Frozen, ...], old: tuple[Frozen, ...], new: tuple[Frozen, ...], key: str
) -> tuple[Frozen, ...]:
    mine, before, after = ({getattr(member, key): member for member in members} for members in (own, old, new))
    merged = []
    for name, member in mine.items():
        if name not in before:
            merged.append(member)
        elif name in after:
            merged.append(_merged(member, before[name], after[name]))
    merged += [member for name, member in after.items() if name not in before and name not in mine]
    return tuple(merged)
