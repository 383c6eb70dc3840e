"""Share boxes and arrows between variants. Two are the same if their ids and names are. Repositories are not shared."""

from collections.abc import Iterator, Sequence

from designer.editing.layout import bounds
from designer.editing.layout.framing import members_of, without_members
from designer.editing.layout.settling import kept_apart
from designer.editing.layout.shifting import pinned, with_places
from designer.model.design import Design
from designer.model.project import Project
from designer.model.surroundings import Arrow, ExternalBox
from designer.planning.carried_annotations import carried_places
from designer.planning.footprints import box_size
from designer.planning.frames import framable
from designer.planning.repository_boxes import repository_boxes


def with_edited_surroundings(design: Design, before: Design, after: Design) -> Design:
    """Repeat in ``design`` what another variant's edit did to its boxes and arrows, where the two agreed."""
    edited = _with_edited_parts(design, before, after)
    if not edited.floating_ids:
        return edited
    return _with_floating_places(edited, before, after)


def _with_floating_places(design: Design, before: Design, after: Design) -> Design:
    """Let frames, the boxes in them and the boxes of other views follow, since they have no automatic place."""
    shared = {box.id for box in design.boxes if box in after.boxes and not bounds.is_locked(design, box.id)}
    concerned = {}
    for key in shared & design.floating_ids:
        if design.layout.place_of(key) is None or _is_redrawn(before, after, key):
            concerned[key] = _own_members(design, before, after, key)
    carried = carried_places(after, design, concerned) if concerned else []
    changed = [place for place in carried if place != design.layout.place_of(place.element)]
    if not changed:
        return design
    return kept_apart(design, pinned(design, with_places(design, changed)))


def _is_redrawn(before: Design, after: Design, box_id: str) -> bool:
    """Whether the edit placed the box. It did not if a frame merely followed a part of the cluster, or lost one."""
    if after.layout.place_of(box_id) == before.layout.place_of(box_id):
        return False
    was = before.find(box_id)
    if not isinstance(was, ExternalBox) or not was.is_frame:
        return True
    old = bounds.boxes(before)
    new = bounds.boxes(after)
    if box_id not in old or box_id not in new:  # it is left out of the edited variant, or was
        return False
    old_members = members_of(before, box_id)
    if after.by_id.keys() & old_members != after.by_id.keys() & members_of(after, box_id):
        return True
    holds_cluster = any(before.view_of(key) is None for key in old_members)
    have_symbols_moved = framable(before, old, was.view) != framable(after, new, was.view)
    return old[box_id] != new[box_id] and not (holds_cluster and have_symbols_moved)


def _own_members(design: Design, before: Design, after: Design, frame_id: str) -> tuple[str, ...]:
    """Return the frame's members that the edited variant lacks. They stay unless the edit took others out."""
    has_lost_some = not set(members_of(before, frame_id)) <= set(members_of(after, frame_id))
    if has_lost_some:
        return ()
    return tuple(key for key in members_of(design, frame_id) if key not in after.by_id)


def _with_edited_parts(design: Design, before: Design, after: Design) -> Design:
    if _parts(before) == _parts(after):
        return design
    boxes = (*_edited(design, _shared_boxes(design), before, _shared_boxes(after)), *repository_boxes(design))
    edited = _with_parts(design, boxes, tuple(_edited(design, design.arrows, before, after.arrows)))
    sizes = {box.id: box_size(box) for box in design.boxes}
    is_resized = any(box.id in sizes and box_size(box) != sizes[box.id] for box in boxes)
    return kept_apart(design, edited) if is_resized else edited


def takes_part_field(other: Design, part: ExternalBox | Arrow, path: str) -> bool:
    """Whether an edit of this field of a box or an arrow reaches the ``other`` variant."""
    name = path.partition(".")[0]
    twin = next((twin for twin in _parts(other) if (twin.id, twin.name) == (part.id, part.name)), None)
    return twin is not None and getattr(twin, name, None) == getattr(part, name, None)


def with_inherited_surroundings(design: Design, others: Sequence[Design]) -> Design:
    """Give a new variant that has no boxes or arrows those of the first of the ``others``."""
    if not others or _parts(design):
        return design
    # A copy of a variant without boxes and arrows stays without them.
    may_be_such_a_copy = bool(design.nodes) and any(not _parts(other) for other in others)
    if may_be_such_a_copy:
        return design
    return with_edited_surroundings(design, design, others[0])


def without_unseen_surroundings(project: Project) -> Project:
    """Drop the boxes and arrows whose site or end no variant has."""
    shown = {it.id for design in project.designs for it in design.shown_boxes + design.shown_arrows}
    for design in project.designs:
        if any(it.id not in shown for it in _parts(design)):
            boxes = tuple(it for it in design.boxes if it.id in shown or it.is_repository)
            project = project.with_design(
                _with_parts(design, boxes, tuple(it for it in design.arrows if it.id in shown))
            )
    return project


def _parts(design: Design) -> tuple[ExternalBox | Arrow, ...]:
    return _shared_boxes(design) + design.arrows


def _shared_boxes(design: Design) -> tuple[ExternalBox, ...]:
    return tuple(box for box in design.boxes if not box.is_repository)


def _edited[Part: (ExternalBox, Arrow)](
    design: Design, own: Sequence[Part], before: Design, after: Sequence[Part]
) -> Iterator[Part]:
    edited = {it.id: it for it in after}
    for part in own:
        old = before.find(part.id)
        if not isinstance(old, type(part)) or old.name != part.name:
            yield part
        elif (new := edited.get(part.id)) is not None:
            agreed = (name for name in type(part).model_fields if getattr(part, name) == getattr(old, name))
            yield part.evolve(**{name: getattr(new, name) for name in agreed})
    yield from (it for it in after if it.id not in before.by_id and it.id not in design.by_id)


def _with_parts(design: Design, boxes: tuple[ExternalBox, ...], arrows: tuple[Arrow, ...]) -> Design:
    """A box loses its position if it changes its site or ceases to be a frame. No note points at what has gone."""
    if set(boxes) == set(design.boxes) and arrows == design.arrows:
        return design
    sites = {box.id: box.site for box in design.boxes}
    placed = {box.id for box in boxes if sites.get(box.id) == box.site} | {arrow.id for arrow in arrows}
    were_frames = {box.id for box in design.boxes if box.is_frame}
    are_frames = {box.id for box in boxes if box.is_frame}
    placed -= were_frames - are_frames
    gone = {it.id for it in _parts(design)} - {it.id for it in boxes + arrows}
    layout = without_members(design, gone).without(frozenset(it.id for it in _parts(design)) - placed)
    notes = tuple(note.evolve(about=None) if note.about in gone else note for note in design.notes)
    return design.evolve(boxes=boxes, arrows=arrows, notes=notes, layout=layout)
