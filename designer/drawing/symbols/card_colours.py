"""The roles in which a coloured box or note is drawn. There is no red, because that means a failure."""

from msgspec import Struct

from designer.drawing.graphics.ink import Role
from designer.model.colour import CardColour


class CardInk(Struct, frozen=True):
    fill: Role
    outline: Role


CARD_INKS = {
    CardColour.GREY: CardInk(Role.TRACK, Role.OFFLINE),
    CardColour.BLUE: CardInk(Role.PRIMARY_TINT, Role.PRIMARY),
    CardColour.TEAL: CardInk(Role.SECONDARY_TINT, Role.SECONDARY),
    CardColour.ORANGE: CardInk(Role.REPLICATION_TINT, Role.REPLICATION),
    CardColour.PURPLE: CardInk(Role.THIRD_TINT, Role.THIRD),
}
"""The text on all of them is ``Role.TEXT``. The outline sets a card off from a site of the same tint."""
