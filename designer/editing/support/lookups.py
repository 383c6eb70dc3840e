"""Helpers for commands: look up and replace elements, and name them in undo labels."""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence

from designer.base.errors import EditRefused
from designer.base.grouping import group_by
from designer.base.ids import replace_by_id
from designer.base.texts import Message, msg, msg_n
from designer.editing.layout import bounds
from designer.editing.layout.settling import kept_apart, kept_still
from designer.editing.layout.shifting import pinned
from designer.editing.support.by_architecture import editing_of
from designer.editing.support.variant_labels import with_following_label
from designer.editing.support.witness_name import with_following_witness_name
from designer.editing.undo.command import refusal
from designer.model.defaults.names import box_name, mediator_title
from designer.model.design import COLLECTION_TYPES, Design, Element
from designer.model.link import NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.mediator import Mediator
from designer.model.note import Note
from designer.model.project import Project
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.workload import ResourceGroup
from designer.planning.carried_annotations import without_stale_bends
from designer.planning.network.layouts import with_following_network

LINK_TYPES = (ReplicationLink, NetworkLink, SanLink, WitnessPath, Arrow)
_Merge = Callable[[Sequence[Element], Sequence[Element]], tuple[Element, ...]]
_COLLECTION_OF: dict[type, str] = {kind: name for name, kind in COLLECTION_TYPES.items()}


def in_design(
    project: Project,
    design_id: str,
    change: Callable[[Design], Design],
    dragged: Collection[str] = (),
    *,
    rearranges: bool = False,
) -> Project:
    """Apply a change to one design, and let its network, frames and label follow.

    The symbols that the change does not name stay where they are; ``dragged`` are those that it moves by hand. A change
    that ``rearranges`` the drawing may move any, and leaves no new overlap. Return the same project if nothing changes.
    """
    before = project.design(design_id)
    changed = with_following_network(before, editing_of(change(before)).settled(before))
    changed = with_following_witness_name(before, changed, project.today)
    after = kept_apart(before, pinned(before, changed)) if rearranges else kept_still(before, changed, dragged)
    if after is before or after == before:
        return project
    if (layout := without_stale_bends(before, after, bounds.boxes)) is not after.layout:
        after = after.evolve(layout=layout)
    return project.with_design(with_following_label(project, before, after))


def element_of(design: Design, element_id: str) -> Element:
    """Return the element with this id; raises ``EditRefused``."""
    element = design.find(element_id)
    if element is None:
        raise _unknown(design, element_id)
    return element


def group_with_id(design: Design, group_id: str) -> ResourceGroup:
    """Return the resource group with this id; raises ``EditRefused``."""
    group = design.find(group_id)
    if not isinstance(group, ResourceGroup):
        raise _unknown(design, group_id)
    return group


def box_with_id(design: Design, box_id: str) -> ExternalBox:
    """Return the shown box with this id; raises ``EditRefused``."""
    box = design.find(box_id)
    if not isinstance(box, ExternalBox) or box not in design.shown_boxes:
        raise _unknown(design, box_id)
    return box


def hidden_ids(design: Design) -> set[str]:
    """Return the boxes and arrows that are kept for other variants."""
    return {it.id for it in design.boxes + design.arrows} - {it.id for it in design.shown_boxes + design.shown_arrows}


def shown_elements(design: Design) -> Iterator[Element]:
    hidden = hidden_ids(design)
    return (element for element in design.elements() if element.id not in hidden)


def check_is_link(design: Design, element_id: str) -> None:
    if not isinstance(element_of(design, element_id), LINK_TYPES):
        raise refusal("not-a-line", msg("{what} is not a link.", what=design.name_of(element_id)), element_id)


def _unknown(design: Design, element_id: str) -> EditRefused:
    message = msg("The design {design} has no element “{id}”.", design=design.label, id=element_id)
    return refusal("element-unknown", message, element_id)


def collection_of(element: Element) -> str | None:
    """Return the name of the design's collection for this element; None for the witness."""
    return _COLLECTION_OF.get(type(element))


def with_element(design: Design, *elements: Element) -> Design:
    """Replace the elements that have the same ids."""
    return _merged(design, elements, lambda members, changed: replace_by_id(members, *changed))


def with_new(design: Design, elements: Iterable[Element]) -> Design:
    """Append the elements to their collections in a single update."""
    return _merged(design, elements, lambda members, added: (*members, *added))


def _merged(design: Design, elements: Iterable[Element], merge: _Merge) -> Design:
    """Merge the elements into their collections; a witness takes the place of the design's."""
    changes = {
        name or "witness": merge(getattr(design, name), own) if name else own[-1]
        for name, own in group_by(elements, collection_of).items()
    }
    return design.evolve(**changes)


def in_listing_order(design: Design, element_ids: Iterable[str]) -> tuple[str, ...]:
    """Deduplicate the ids and sort them in the design's listing order. Unknown ids are refused."""
    wanted = set(element_ids)
    for element_id in sorted(wanted):
        element_of(design, element_id)
    return tuple(element_id for element_id in design.by_id if element_id in wanted)


def end_caption(design: Design, element_id: str | None) -> Message | str:
    """Name the end of an arrow, which may be on the empty canvas."""
    return msg("free end") if element_id is None else caption(design, element_id)


def caption(design: Design, element_id: str) -> Message | str:
    """Name an element for an undo label: its name, both ends of a nameless link, or the start of a note."""
    element = design.find(element_id)
    match element:
        case SanLink(node=node, array=array):
            return msg("{a} – {b}", a=design.name_of(node), b=design.name_of(array))
        case Arrow(name="", a=a, b=b) if element in design.shown_arrows:
            return msg("{a} → {b}", a=caption(design, a), b=end_caption(design, b))
        case ExternalBox():
            return box_name(element)
        case Mediator(name=name):
            return mediator_title(name)
        case Note(text=text) if text.strip():
            return shortened(text)
        case _:
            return design.name_of(element_id)


def captions(design: Design | None, element_ids: Sequence[str]) -> Message | str:
    """Return the caption of a single element, or the count of several."""
    if len(element_ids) == 1:
        return caption(design, element_ids[0]) if design is not None else element_ids[0]
    return msg_n("{n} element", "{n} elements", len(element_ids))


def design_for_label(project: Project, design_id: str) -> Design | None:
    """Return the design or None, since labels must never raise."""
    return next((design for design in project.designs if design.id == design_id), None)


def shortened(text: str, most: int = 24) -> str:
    """Return the first line of a text, elided to ``most`` characters."""
    line = text.strip().splitlines()[0] if text.strip() else ""
    return line if len(line) <= most else line[: most - 1].rstrip() + "…"
