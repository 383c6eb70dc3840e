"""One box for the witness and the mediator where they stand together, and for a third site that holds nothing else.

The box is still three elements: each name in it selects its own.
"""

from collections.abc import Iterator, Sequence
from copy import replace
from math import ceil

from msgspec import Struct

from designer.base.default_sites import has_default_name
from designer.base.texts import Message, msg, msg_in, with_dot, with_label
from designer.drawing.diagram.placement import Placing
from designer.drawing.graphics.geometry import Point, Rect, translation
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, card
from designer.drawing.graphics.scene import SITE_Z, SceneItem, placed
from designer.drawing.symbols.display_state import DisplayState, Health, down_word
from designer.drawing.symbols.pictograms import scales, target
from designer.drawing.symbols.site import RADIUS, title_text
from designer.drawing.symbols.witness import arbiter_sign, kind_name, mediator_hint
from designer.model.defaults.names import is_typed_mediator
from designer.model.defaults.typed_names import is_typed
from designer.model.design import Design
from designer.model.mediator import Mediator
from designer.model.site import Site, SiteRole
from designer.model.witness import Witness, WitnessKind
from designer.planning.auto_layout import SITE_PADDING, WITNESS_HEIGHT, WITNESS_WIDTH, site_members, witness_site

_LEAST_WIDTH, _LEAST_HEIGHT = WITNESS_WIDTH, WITNESS_HEIGHT + 8
_INSET = 12.0
_LARGEST_LONG_NAME, _WIDEST_SHARED_LINE = 22.0, 260.0
_FACTS = Style(11, role=Role.DIM)


class ArbiterBox(Struct, frozen=True):
    """``site`` is None in the cloud. The witness comes first among the ``arbiters``."""

    site: Site | None
    arbiters: tuple[Witness | Mediator, ...]

    @property
    def is_shared(self) -> bool:
        return len(self.arbiters) > 1

    @property
    def typed_name(self) -> str:
        """The first arbiter's own or product name, which stands below the title; empty if it only says the kind."""
        name = self.arbiters[0].name
        return name if is_typed(name) else ""

    @property
    def typed_arbiters(self) -> tuple[Witness | Mediator, ...]:
        """The arbiters whose names are written out: the first with a ``typed_name``, and a mediator that was named."""
        first = self.arbiters[:1] if self.typed_name else ()
        return (*first, *(mediator for mediator in self.arbiters[1:] if is_typed_mediator(mediator.name)))

    @property
    def place(self) -> Message | str:
        return title_text(self.site.name, self.site.place) if self.site else msg_in("kind of witness", "cloud")

    @property
    def ids(self) -> tuple[str, ...]:
        return tuple(element.id for element in (self.site, *self.arbiters) if element is not None)


def arbiter_box(design: Design) -> ArbiterBox | None:
    """Return the design's box; None if its witness and mediator each have a card of their own."""

    def arbiters_at(site_id: str | None) -> tuple[Witness | Mediator, ...]:
        witness = (design.witness,) if design.witness is not None and witness_site(design) == site_id else ()
        return (*witness, *(mediator for mediator in design.mediators[:1] if mediator.site == site_id))

    third = design.site_with_role(SiteRole.THIRD)
    if third is not None and 0 < len(arbiters_at(third.id)) == len(site_members(design, third.id)):
        return ArbiterBox(third, arbiters_at(third.id))
    is_in_cloud = design.witness is not None and design.witness.kind is WitnessKind.CLOUD
    return ArbiterBox(None, arbiters_at(None)) if is_in_cloud and witness_site(design) is None else None


def is_boxed(design: Design, element_id: str) -> bool:
    """Whether the element is drawn as part of the box, whose size follows its text."""
    box = arbiter_box(design)
    return box is not None and element_id in box.ids


def moved_as_one(design: Design, element_ids: Sequence[str]) -> tuple[str, ...]:
    """Return what a drag of these elements moves: the whole box in place of a name in it."""
    box = arbiter_box(design)
    if box is None or set(box.ids).isdisjoint(element_ids):
        return tuple(element_ids)
    return (*(box.ids[:1] if box.site else box.ids), *(key for key in element_ids if key not in box.ids))


def boxed(placing: Placing, box: ArbiterBox | None, lettering: Lettering) -> Placing:
    """Give every member the rectangle of the box, which stands on the card of the first and grows with its text."""
    if box is None:
        return placing
    anchor, style = placing.cards[box.arbiters[0].id], _name_style(lettering)
    if box.site is not None and isinstance(box.arbiters[0], Mediator):
        # A deleted witness leaves its place below the mediator free, and the box stays there.
        free_height = placing.sites[box.site.id].bottom - SITE_PADDING - anchor.bottom
        if free_height == WITNESS_HEIGHT + SITE_PADDING:
            anchor = anchor.moved(0, free_height)
    words = sum(lettering.width(text, style) + _space(lettering) for text in _words(box))
    listed = _listed(box, lettering)
    lines: list[Message | str] = [arbiter.name for arbiter in listed]
    if box.typed_name and not listed:
        lines.append(_joined(box.typed_name, box.place))
    elif box.site is not None and (listed or not has_default_name([box.site.name])):
        lines.append(box.site.name)
    for_lines = lettering if box.typed_name and not listed else _for_long_names(lettering)
    words = max([words, *(ceil(for_lines.width(text, _FACTS)) + 1 for text in lines)])
    widest = 2 * _LEAST_WIDTH * lettering.weight
    width = min(max(_LEAST_WIDTH, words + 2 * _INSET), widest) + _sign_room(lettering)
    height = max(_LEAST_HEIGHT, 2.6 * style.size + 2 * _INSET)
    bottom = anchor.bottom + min((height - _LEAST_HEIGHT) / 2, SITE_PADDING)  # no lower than its site's frame
    height += len(listed) * _pitch(for_lines)
    rect = Rect(anchor.centre.x - width / 2, bottom - height, width, height)
    rect = _moved_clear(
        rect, anchor, (*placing.frames, *(card for key, card in placing.cards.items() if key not in box.ids))
    )
    sites = placing.sites | ({box.site.id: rect} if box.site else {})
    return replace(placing, sites=sites, cards=placing.cards | {arbiter.id: rect for arbiter in box.arbiters})


def _moved_clear(rect: Rect, anchor: Rect, others: Sequence[Rect]) -> Rect:
    """Move the grown box sideways off its neighbours, as far as it still covers the ``anchor`` that it grew from."""
    beside = [other for other in others if other.y < rect.bottom and rect.y < other.bottom]
    x = min([rect.x, *(other.x - _INSET - rect.width for other in beside if other.x >= anchor.right)])
    x = max([x, *(other.right + _INSET for other in beside if other.right <= anchor.x)])
    return replace(rect, x=min(max(x, min(anchor.right - rect.width, rect.x)), max(anchor.x, rect.x)))


def box_items(
    box: ArbiterBox, rect: Rect, condition: DisplayState, lettering: Lettering, *, votes: Message | None
) -> Iterator[SceneItem]:
    """Yield the frame with the place and the ``votes``, and the name of each arbiter."""
    failed = [arbiter for arbiter in box.arbiters if condition.health_of(arbiter.id).is_down]
    is_off = all(condition.health_of(arbiter.id) is Health.OFF for arbiter in failed)
    health = Health.OFF if is_off else Health.DOWN
    role = health.role_or(Role.THIRD) if len(failed) == len(box.arbiters) else Role.THIRD
    state = votes
    why = down_word(health)
    if failed:
        state = with_label(_kind(failed[0]), why)
    if (box.site is not None and condition.health_of(box.site.id).is_down) or failed[1:]:
        state = why
    listed = _listed(box, lettering)
    for_lines = _for_long_names(lettering) if listed else lettering
    pitch = _pitch(for_lines)
    texts = _last_lines(box, "" if listed else box.typed_name, state, has_failed=bool(failed))
    usual_height = rect.height - len(listed) * pitch
    indent, side = _sign_room(lettering), _sign_room(lettering) - _INSET / 2
    style = replace(_FACTS, role=health.role_or(Role.DIM)) if failed else _FACTS
    room = rect.width - indent - 2 * _INSET
    rows = [Rect(indent + _INSET, 0.7 * usual_height + (n - 0.5) * pitch, room, pitch) for n in range(len(listed) + 1)]
    tint = TINT_OF[role] if role is Role.THIRD else health.tint_or(Role.TRACK)
    sign = scales if isinstance(box.arbiters[0], Witness) else target
    last_line = for_lines.whole(for_lines.fitting(texts, style, room), rows[-1], style, anchor="middle")
    frame = (
        card(Rect(0, 0, rect.width, rect.height), RADIUS, tint, Stroke(role, lettering.weight)),
        *arbiter_sign(sign, Rect(_INSET, (rect.height - side) / 2, side, side), role),
        *last_line,
    )
    first, *others = _names(box, rect, condition, lettering, middle=rect.y + 0.34 * usual_height)
    if box.site is None:
        name = Group(first.marks, translation(-rect.x, -rect.y))
        yield replace(first, marks=placed("", (*frame, name), rect, RADIUS).marks, title=box.arbiters[0].name)
    else:
        yield placed(box.site.id, frame, rect, RADIUS, z=SITE_Z, title=box.site.name)
        yield first
        left = _INSET
        if box.typed_name and not failed and not listed:  # a click on the name selects the witness
            left = last_line[0].origin.x + min(lettering.width(box.typed_name, style), last_line[0].width)
        top = rect.bottom - 0.44 * usual_height
        line = Rect(rect.x + left, top, rect.width - _INSET - left, 0.3 * usual_height)
        yield placed(f"{box.site.id}:place", (), line, 4, element_id=box.site.id, part_of=first.key, hint=texts[0])
    yield from (replace(other, part_of=first.key) for other in others)
    for arbiter, row in zip(listed, rows, strict=False):
        marks = for_lines.whole(arbiter.name, Rect(0, 0, room, pitch), _FACTS, anchor="middle")
        yield placed(
            f"{arbiter.id}:name", marks, row.moved(rect.x, rect.y), 4, element_id=arbiter.id, part_of=first.key
        )


def _listed(box: ArbiterBox, lettering: Lettering) -> tuple[Witness | Mediator, ...]:
    """Return the arbiters whose names have a line of their own, since they cannot share that of the place."""
    usual = replace(lettering, least=0.0)
    is_short = usual.width(_joined(box.typed_name, box.place), _FACTS) <= _WIDEST_SHARED_LINE
    return () if is_short and box.typed_arbiters == box.arbiters[:1] else box.typed_arbiters


def _last_lines(box: ArbiterBox, name: str, state: Message | None, *, has_failed: bool) -> tuple[Message | str, ...]:
    """``FSW01 · Brno · 1 vote`` and its shorter forms. A failure outlasts the names, and they outlast the vote."""
    unnamed: tuple[Message | str, ...] = (box.place,)
    if state is not None:
        unnamed = (_joined(box.place, state), state) if box.ids[1:] else (state,)
    if box.site is not None and not has_failed and not has_default_name([box.site.name]):
        unnamed = (unnamed[0], box.place, box.site.name)
    if not name:
        return unnamed
    fullest = _joined(name, unnamed[0])
    return (fullest, *unnamed) if has_failed else (fullest, _joined(name, box.place))


def _joined(name: Message | str, facts: Message | str) -> Message:
    return with_dot(name, facts)


def _names(
    box: ArbiterBox, rect: Rect, condition: DisplayState, lettering: Lettering, *, middle: float
) -> Iterator[SceneItem]:
    """Set the names in one centred line. The first stands for the whole box, and the second for itself."""
    style, words, space = _name_style(lettering), _words(box), _space(lettering)
    room = rect.width - _sign_room(lettering)
    widths = [min(lettering.width(text, style), room - 2 * _INSET) for text in words]
    left = rect.right - (room + sum(widths) + space * (len(words) - 1)) / 2
    for number, (arbiter, text, width) in enumerate(zip(box.arbiters, words, widths, strict=True)):
        part = Rect(left, middle - 0.6 * style.size, width, 1.2 * style.size) if number else rect
        own = replace(style, role=condition.health_of(arbiter.id).role_or(style.role))
        at = Point(left - part.x, baseline(middle, style.size) - part.y)
        hint = _hint(arbiter)
        yield placed(
            arbiter.id, (lettering.line(text, at, own, room=width + 1),), part, 4 if number else RADIUS, hint=hint
        )
        left += width + space


def _words(box: ArbiterBox) -> tuple[Message | str, ...]:
    if box.is_shared:
        return msg_in("before “mediator”", "Witness and"), msg_in("after “Witness and”", "mediator")
    return (_kind(box.arbiters[0]) if box.typed_name else box.arbiters[0].name,)


def _kind(arbiter: Witness | Mediator) -> Message:
    return msg("Witness") if isinstance(arbiter, Witness) else msg("Mediator")


def _hint(arbiter: Witness | Mediator) -> Message:
    if isinstance(arbiter, Witness):
        return msg("{name} – {facts}", name=arbiter.name, facts=kind_name(arbiter.kind, mirrored=arbiter.mirrored))
    return mediator_hint(arbiter.name, in_cloud=arbiter.site is None)


def _name_style(lettering: Lettering) -> Style:
    return Style(max(13.0, 1.08 * lettering.least), Face.SEMIBOLD, Role.THIRD)


def _sign_room(lettering: Lettering) -> float:
    """Return the width that the sign takes at the left of the box."""
    return 20 + 1.7 * _name_style(lettering).size


def _for_long_names(lettering: Lettering) -> Lettering:
    """Limit the text's growth, or the box of a small diagram would be as large as a site."""
    return replace(lettering, least=min(lettering.least, _LARGEST_LONG_NAME))


def _pitch(lettering: Lettering) -> float:
    return 1.25 * lettering.size(_FACTS)


def _space(lettering: Lettering) -> float:
    return 0.32 * _name_style(lettering).size
