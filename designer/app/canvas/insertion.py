"""Builds the single command that inserts an element: into a site of any view, or connected to an existing one."""

from contextlib import suppress
from math import hypot

from designer.app.canvas.placer import PLACEABLES, Placeable, PlannedEntry
from designer.app.canvas.tools.host import Creating
from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.scene import SITE_Z, Scene
from designer.editing.commands.connections import Connect
from designer.editing.layout.bounds import boxes
from designer.editing.support.allowed_connections import are_connected
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.macro import MacroCommand
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.node import Node
from designer.model.project import Project

_HOST_TYPES: dict[ElementKind | PlannedEntry, type[Element]] = {ElementKind.VM: Node, ElementKind.LUN: Array}
"""Kinds that are connected by being hosted on an element, and the type of that host."""


def insertion(
    project: Project,
    design: Design,
    placeable: Placeable,
    at: Point,
    *,
    joined_to: str | None = None,
    settles: bool = False,
) -> Creating:
    """Return a command that places the element and, in the same undo step, connects it to ``joined_to``."""
    source = None if joined_to is None else design.find(joined_to)
    if source is None:
        return placeable.command(design, round(at.x), round(at.y), settles=settles)
    carrier = _HOST_TYPES.get(placeable.kind)
    if carrier is not None and isinstance(source, carrier):
        home = boxes(design)[source.id]
        return placeable.command(design, home.x + home.width // 2, home.y + home.height // 2)
    placing = placeable.command(design, round(at.x), round(at.y))
    new_id = placing.new_id(project)
    if are_connected(placing.apply(project).design(design.id), source.id, new_id):
        return placing
    name = msg("Add {what} to {element}", what=placeable.text, element=design.name_of(source.id))
    return MacroCommand((placing, Connect(design.id, source.id, new_id)), name, makes=new_id)


def insertion_at_nearest_site(design: Design, placeable: Placeable, picture: Scene, at: Point) -> Creating:
    """Return the command for a point of the network or storage view, where the point only chooses the site."""
    sites = [item for item in picture.items if item.z == SITE_Z and item.element_id in design.by_id]
    if not sites or not placeable.goes_into_site:
        return placeable.command(design, 0, 0, settles=True)
    nearest = min(sites, key=lambda item: _distance(item.bounds, at))
    return placeable.command_in_site(design, nearest.element_id)


def _distance(rect: Rect, point: Point) -> float:
    return hypot(max(rect.x - point.x, 0, point.x - rect.right), max(rect.y - point.y, 0, point.y - rect.bottom))


def joinable(project: Project, design: Design, at: Point, source: str) -> tuple[Placeable, ...]:
    """Return what can be placed here and connected to ``source``, by a dry run of each command."""

    def is_possible(placeable: Placeable) -> bool:
        if isinstance(placeable.kind, PlannedEntry):
            return False
        carrier = _HOST_TYPES.get(placeable.kind)
        if carrier is not None and not isinstance(design.find(source), carrier):
            return False
        try:
            insertion(project, design, placeable, at, joined_to=source).apply(project)
        except DesignerError:
            return False
        return True

    return tuple(placeable for placeable in PLACEABLES if is_possible(placeable))


def addable_to_site(project: Project, design: Design, site_id: str) -> tuple[Placeable, ...]:
    """Return what can be added to the site, by a dry run of each command."""
    addable = []
    for placeable in PLACEABLES:
        if placeable.goes_into_site:
            with suppress(DesignerError):
                placeable.command_in_site(design, site_id).apply(project)
                addable.append(placeable)
    return tuple(addable)
