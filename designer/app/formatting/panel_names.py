"""Names and titles of the dock panels by side, in tab order; importable without building them."""

from designer.base.texts import Message, msg, msg_in

PANELS: dict[str, dict[str, Message]] = {
    "left": {"model": msg_in("panel", "Model")},
    "right": {"inspector": msg("Inspector")},
    "bottom": {
        "problems": msg("Problems"),
        "votes": msg("Vote table"),
        "capacity": msg_in("section", "Capacity"),
        "tables": msg("Tables"),
        "notes": msg("Notes"),
    },
}
