"""The cards of the two arbiters: the cluster's witness and the arrays' mediator."""

from collections.abc import Callable, Sequence
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in, with_dot
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import STACK_LEADING, Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card
from designer.drawing.symbols.display_state import Health, down_word
from designer.drawing.symbols.node import votes_text
from designer.drawing.symbols.pictograms import cross, scales, target
from designer.model.defaults.names import is_typed_mediator
from designer.model.defaults.typed_names import is_typed
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.witness import WitnessKind
from designer.planning.auto_layout import WITNESS_HEIGHT, WITNESS_WIDTH

_RADIUS = 8.0
_SIGN = Rect(8, 10, 36, 36)
_FACTS_UP_TO = 22.0
_NAME = Style(12.5, Face.SEMIBOLD)
_FACTS = Style(11, role=Role.DIM)

Sign = Callable[[Rect, Role], tuple[Mark, ...]]


class WitnessLook(Struct, frozen=True):
    """What the witness card shows."""

    name: str
    kind: WitnessKind
    votes: int
    configured: int
    health: Health = Health.UP
    mirrored: bool = False
    is_location_unknown: bool = False
    moved_to: str = ""
    """The name of the site to which the share has moved with its VM. The card stays behind, and is grey."""


def witness_card(look: WitnessLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a witness, corner at the origin."""
    down = look.health.is_down
    role = look.health.role_or(Role.THIRD)
    state = down_word(look.health) if down else votes_text(look.votes, look.configured)
    facts = with_dot(kind_name(look.kind, mirrored=look.mirrored), state)
    if look.is_location_unknown and not down:
        facts = msg("location unknown")
    if look.moved_to and not down:
        role, facts, state = Role.OFFLINE, msg("now at {site}", site=look.moved_to), msg_in("witness", "moved")
    is_share_path = look.name.startswith("\\\\")
    short_name = look.name if is_typed(look.name) and not is_share_path else msg("Witness")
    return _small_card((look.name, short_name), (facts, state), role, scales, lettering=lettering)


def mediator_card(name: str, health: Health, lettering: Lettering, *, in_cloud: bool) -> tuple[Mark, ...]:
    """The marks of a mediator, corner at the origin."""
    down = health.is_down
    role = health.role_or(Role.REPLICATION)
    names = (name,) if is_typed_mediator(name) else (msg("Mediator"),)
    facts = (down_word(health),) if down else _mediator_facts(name, in_cloud=in_cloud)
    return _small_card(names, facts, role, target, lettering=lettering)


def arbiter_sign(sign: Sign, box: Rect, role: Role) -> tuple[Mark, ...]:
    """Draw the scales or the target; that of a failed arbiter is grey and crossed out."""
    if role is not Role.FAILED:
        return sign(box, role)
    return (Group((*sign(box, Role.OFFLINE), cross(box.centre, 0.3 * box.height))),)


def mediator_hint(name: str, *, in_cloud: bool) -> Message:
    title = name if is_typed_mediator(name) else msg("Mediator")
    return msg("{name} – {facts}", name=title, facts=_mediator_facts(name, in_cloud=in_cloud)[0])


def _mediator_facts(name: str, *, in_cloud: bool) -> tuple[Message | str, ...]:
    """Explain a mediator's title, longest first: a typed name by the kind, and the kind by the vendor's product."""
    explanation: Message | str = msg("for the arrays")
    if is_typed_mediator(name):
        explanation = msg_in("kind", "mediator")
    elif is_typed(name):
        explanation = name
    if not in_cloud:
        return (explanation,)
    return with_dot(explanation, msg_in("kind of witness", "cloud")), explanation


def _small_card(
    names: Sequence[Message | str], facts: Sequence[Message | str], role: Role, sign: Sign, *, lettering: Lettering
) -> tuple[Mark, ...]:
    """Draw the card; ``names`` and ``facts`` are longest first, and only a brief card uses the shorter names."""
    box = Rect(0, 0, WITNESS_WIDTH, WITNESS_HEIGHT)
    outline = Stroke(role, (1.6 if role is Role.FAILED else 1.0) * lettering.weight)
    marks = [card(box, _RADIUS, Role.PANEL, outline), *arbiter_sign(sign, _SIGN, role)]
    style = Style(_NAME.size, _NAME.face, role)
    left, pitch = _SIGN.right + 6, 8 + 0.72 * lettering.size(_NAME)
    room = WITNESS_WIDTH - 5 - left
    name = lettering.fitting(names if lettering.is_brief else names[:1], style, room)
    is_long = lettering.width(name, style) > room
    if lettering.is_bare and is_long and not isinstance(name, str):
        centred = _SIGN.moved(box.centre.x - _SIGN.centre.x, 0)  # the sign says as much as the word for its kind
        return (marks[0], *arbiter_sign(sign, centred, role))

    name_room = Rect(left, 3, room, box.height - 6)
    has_facts = lettering.least <= _FACTS_UP_TO and lettering.width(facts[-1], _FACTS) <= room
    name_height = len(lettering.rows(name, style, room)) * STACK_LEADING * lettering.size(style)
    below: list[Mark] = []
    if has_facts and (not is_long or name_height + lettering.size(_FACTS) <= name_room.height):
        middle = name_room.bottom - lettering.size(_FACTS) / 2 if is_long else box.centre.y + pitch / 2
        at = Point(left, baseline(middle, lettering.size(_FACTS)))
        below.append(lettering.line(lettering.fitting(facts, _FACTS, room), at, _FACTS, room=room))
        name_room = replace(name_room, height=name_room.height - (lettering.size(_FACTS) if is_long else pitch))
    return (*marks, *lettering.whole(name, name_room, style), *below)


def kind_name(kind: WitnessKind, *, mirrored: bool = False) -> Message:
    if kind is WitnessKind.DISK and mirrored:
        return msg_in("kind of witness", "mirrored disk")
    return phrase_of_choice(kind)
