"""Edit together the routes that the diagram draws as one line, such as “LAN 2 × 25 Gbit/s”."""

from collections.abc import Collection

from designer.base.texts import Message, msg
from designer.editing.commands.automatic import UpdateAutomatic
from designer.editing.commands.properties import SetProperty
from designer.editing.support.by_architecture import editing_of
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.help.field_labels import field_label
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.value_kind import ValueKind
from designer.topology.carriers import carriers_of, is_on_routes


def set_on_routes(design: Design, link: NetworkLink, name: str, value: object) -> Command:
    """Set a field of the link, and of its equal routes that have the same value."""
    routes = (link, *equal_routes(design, link, name))
    own, *others = (SetProperty(design.id, route.id, name, value) for route in routes)
    label = msg("Set {field} of the routes", field=field_label(name))
    command: Command = MacroCommand((own, *others), label, merge_key=own.merge_key) if others else own
    return with_following_limits(design, (link.id,), command, label) if name == "rate_mbit" else command


def equal_routes(design: Design, link: NetworkLink, name: str) -> list[NetworkLink]:
    """Return the other routes that the link stands for, and that have its value in this field."""
    routes = editing_of(design).routes_drawn_as(link)
    return [route for route in routes if getattr(route, name) == getattr(link, name)]


def with_following_limits(design: Design, route_ids: Collection[str], command: Command, label: Message) -> Command:
    """Extend a command that changes the routes' bandwidth to the replication links on them.

    Such a link is no hardware, and its automatic limit would otherwise keep it at the routes' former bandwidth.
    """
    limits = []
    for link in design.replication_links:
        is_affected = any(route.id in route_ids for route in carriers_of(design, link))
        if is_affected and is_on_routes(design, link):
            limits.append((link.id, ValueKind.BANDWIDTH))
    if not limits:
        return command
    return MacroCommand((command, UpdateAutomatic(design.id, tuple(limits))), label, merge_key=command.merge_key)
