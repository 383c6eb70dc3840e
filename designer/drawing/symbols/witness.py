"""The cards of the two arbiters: the cluster's witness and the arrays' mediator."""

from designer.base.record import record
from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.geometry import Point, Rect, Transform
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.icons import cloud_icon, disk_icon, folder_icon, scales_icon
from designer.drawing.symbols.node import votes_text
from designer.model.witness import WitnessKind
from designer.planning.auto_layout import WITNESS_HEIGHT, WITNESS_WIDTH

_RADIUS = 8.0
_TEXT_LEFT = 38.0
_FACTS_UP_TO = 22.0
_NAME = Style(12.5, Face.SEMIBOLD)
_FACTS = Style(11, role=Role.DIM)
_ICONS = {WitnessKind.FILE_SHARE: folder_icon, WitnessKind.DISK: disk_icon, WitnessKind.CLOUD: cloud_icon}


@record
class WitnessLook:
    """What the witness card shows."""

    name: str
    kind: WitnessKind
    votes: int
    configured: int
    health: Health = Health.UP
    mirrored: bool = False


def witness_card(look: WitnessLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a witness, corner at the origin."""
    down = look.health is Health.DOWN
    role = Role.FAILED if down else Role.THIRD
    state = msg_in("state of an element", "failed") if down else votes_text(look.votes, look.configured)
    facts = msg("{kind} · {votes}", kind=kind_name(look.kind, mirrored=look.mirrored), votes=state)
    return _small_card((look.name, msg("Witness")), (facts, state), _ICONS[look.kind](role), role, lettering=lettering)


def mediator_card(name: str, health: Health, lettering: Lettering, *, in_cloud: bool) -> tuple[Mark, ...]:
    """The marks of a mediator, corner at the origin."""
    down = health is Health.DOWN
    role = Role.FAILED if down else Role.REPLICATION
    facts = msg_in("state of an element", "failed") if down else mediator_facts(in_cloud=in_cloud)
    return _small_card(
        (name, msg("Mediator")),
        (facts,) if down else (facts, mediator_facts(in_cloud=False)),
        (cloud_icon if in_cloud else scales_icon)(role),
        role,
        lettering=lettering,
    )


def mediator_facts(*, in_cloud: bool) -> Message:
    return msg("array arbiter · cloud") if in_cloud else msg("array arbiter")


def _small_card(
    names: tuple[str, Message], facts: tuple[Message, ...], icon: tuple[Mark, ...], role: Role, *, lettering: Lettering
) -> tuple[Mark, ...]:
    """Draw the card; ``names`` and ``facts`` are longest first, and only a brief card uses the shorter ones."""
    box = Rect(0, 0, WITNESS_WIDTH, WITNESS_HEIGHT)
    down = role is Role.FAILED
    outline = Stroke(role, (1.6 if down else 1.0) * lettering.weight)
    frame = (card(box, _RADIUS, Role.PANEL, outline),)
    if not lettering.is_brief:
        room = WITNESS_WIDTH - _TEXT_LEFT - 10
        return (
            *frame,
            Group(icon, Transform(e=12, f=19)),
            lettering.line(names[0], Point(_TEXT_LEFT, 25), _NAME, room=room),
            lettering.line(facts[0], Point(_TEXT_LEFT, 41), _FACTS, room=room),
        )
    size, room = lettering.least, WITNESS_WIDTH - 10
    rows = ((names, Style(_NAME.size, _NAME.face, role)), (facts, _FACTS))[: 2 if size <= _FACTS_UP_TO else 1]
    top = box.centre.y - (len(rows) - 1) * (4 + 0.36 * size)
    lines = (
        lettering.line(
            lettering.fitting(texts, style, room),
            Point(box.centre.x, baseline(top + number * (8 + 0.72 * size), size)),
            style,
            anchor="middle",
            room=room,
        )
        for number, (texts, style) in enumerate(rows)
    )
    return (*frame, *lines)


def kind_name(kind: WitnessKind, *, mirrored: bool = False) -> Message:
    match kind:
        case WitnessKind.FILE_SHARE:
            return msg_in("kind of witness", "file share")
        case WitnessKind.DISK if mirrored:
            return msg_in("kind of witness", "mirrored disk")
        case WitnessKind.DISK:
            return msg_in("kind of witness", "disk")
        case WitnessKind.CLOUD:
            return msg_in("kind of witness", "cloud")
