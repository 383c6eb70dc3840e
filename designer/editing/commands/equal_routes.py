"""Edit together the routes that the diagram draws as one line, such as “LAN 2 × 25 Gbit/s”."""

from designer.base.texts import msg
from designer.editing.commands.properties import SetProperty
from designer.editing.support.by_architecture import editing_of
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.labels.field_labels import field_label
from designer.model.link import NetworkLink


def set_on_routes(design: Design, link: NetworkLink, name: str, value: object) -> Command:
    """Set a field of the link, and of its equal routes that have the same value."""
    routes = (link, *equal_routes(design, link, name))
    own, *others = (SetProperty(design.id, route.id, name, value) for route in routes)
    label = msg("Set {field} of the routes", field=field_label(name))
    return MacroCommand((own, *others), label, merge_key=own.merge_key) if others else own


def equal_routes(design: Design, link: NetworkLink, name: str) -> list[NetworkLink]:
    """Return the other routes that the link stands for, and that have its value in this field."""
    routes = editing_of(design).routes_drawn_as(link)
    return [route for route in routes if getattr(route, name) == getattr(link, name)]
