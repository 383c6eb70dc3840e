"""Edit together the routes that the diagram draws as one line, such as “LAN 2 × 25 Gbit/s”."""

from designer.base.texts import msg
from designer.editing.commands.properties import SetProperty
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.help.field_labels import field_label
from designer.model.design import Design
from designer.model.link import NetworkLink


def set_on_routes(design: Design, link: NetworkLink, name: str, value: object) -> Command:
    """Set a field of the link, and of its equal routes that have the same value."""
    alike = (route for route in _equal_routes(design, link) if getattr(route, name) == getattr(link, name))
    own, *others = (SetProperty(design.id, route.id, name, value) for route in (link, *alike))
    label = msg("Set {field} of the routes", field=field_label(name))
    return MacroCommand((own, *others), label, merge_key=own.merge_key) if others else own


def _equal_routes(design: Design, link: NetworkLink) -> list[NetworkLink]:
    """Return the other routes that the first one stands for. A later route stands only for itself."""
    first, *others = (route for route in design.network_links if {route.a, route.b} == {link.a, link.b})
    is_one_line = design.replica is None and all(route.rate_mbit == link.rate_mbit for route in others)
    return others if is_one_line and first.id == link.id else []
