"""The interface through which tools query the canvas and preview and commit commands."""

from typing import Any, Protocol

from designer.app.canvas.placer import Placeable, Placer
from designer.base.texts import Message
from designer.drawing.clicked_part import ClickedPart
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.scene import Scene
from designer.drawing.views.forms import FormChange
from designer.editing.undo.command import Command
from designer.model.design import Design
from designer.model.project import Project
from designer.model.view import View


class Creating(Command, Protocol):
    """A command that creates an element and knows its id in advance."""

    def new_id(self, project: Project) -> str: ...


class ToolHost(Protocol):
    """The canvas as tools see it. Tools never modify canvas items or the document directly."""

    @property
    def design(self) -> Design | None:
        """The current variant, without any preview."""
        ...

    @property
    def picture(self) -> Scene:
        """The scene on display, including any preview."""
        ...

    @property
    def shown_view(self) -> View: ...

    @property
    def to_stored(self) -> FormChange:
        """Leads from a place on the screen of the network or storage view to the one that the design stores."""
        ...

    def placing_command(self, design: Design, placeable: Placeable, at: Point, *, settles: bool = False) -> Creating:
        """Return the command that puts the palette entry at this point of the shown view."""
        ...

    @property
    def selection(self) -> tuple[str, ...]: ...

    @property
    def snaps(self) -> bool: ...

    @property
    def placer(self) -> Placer: ...

    @property
    def handled(self) -> str | None:
        """The element whose connection handles are shown."""
        ...

    def band_touches(self, *, is_leftward: bool) -> bool:
        """Return whether a rubber band dragged in this direction also selects the elements it only touches."""
        ...

    def elements_in(self, band: Rect, *, touched: bool) -> tuple[str, ...]:
        """Return the elements inside the band; with ``touched``, also those it intersects."""
        ...

    def element_at(self, point: Point) -> str | None:
        """Return the topmost element at the point."""
        ...

    def pointer_place(self) -> Point:
        """Return where a new element goes: at the pointer, else at the selection, else in the centre of the view."""
        ...

    @property
    def uses_auto_placement(self) -> bool:
        """Whether the layout should position a new element, because the pointer does not."""
        ...

    def select(self, element_ids: tuple[str, ...]) -> None: ...

    def preview(self, command: Command | None) -> Message | None:
        """Show the command's result without applying it (None ends the preview); return the reason if it is refused."""
        ...

    def commit(self, command: Command) -> bool:
        """Run the command as a separate undo step; return whether it succeeded."""
        ...

    def nudge(self, command: Command) -> bool:
        """Run the command of an auto-repeating key, merging quick repeats into one undo step."""
        ...

    def commit_new(self, command: Creating) -> bool:
        """Run a command that creates an element, and select that element."""
        ...

    def commit_copies(self, command: Command) -> bool:
        """Run a command that creates copies, and select them."""
        ...

    def adorn(self, **changes: Any) -> None:  # noqa: ANN401 - fields of Adornments
        """Update fields of the adornments drawn over the diagram."""
        ...

    def show_hint(self, message: Message | None, *, beside: str | None = None) -> None:
        """Show a hint at the pointer or below an element; None hides it."""
        ...

    def reveal(self, element_ids: tuple[str, ...]) -> None:
        """Scroll the elements into view."""
        ...

    def commit_placed(self, placeable: Placeable, command: Creating, *, asks: bool) -> bool:
        """Add a palette entry as ``commit_new`` does, then ask for its text or, with ``asks``, how many VMs."""
        ...

    def start_link(self, name: str, at: Point) -> None:
        """Switch to the connector, with a line begun at the element here, if any."""
        ...

    def rename(self, element_id: str, *, typed: str = "") -> None:
        """Start inline editing of the element's name, which the ``typed`` text replaces."""
        ...

    def part_at(self, point: Point) -> ClickedPart | None:
        """Return the part of the topmost pickable symbol at the point."""
        ...

    def open_part(self, part: ClickedPart, *, edits: bool) -> None:
        """Show the part's field or list; ``edits`` also gives it the focus."""
        ...

    def offer_insert(self, at: Point, connected_to: str | None = None) -> None:
        """Open the insert menu at this point; the new element is connected to ``connected_to`` if given."""
        ...

    def show_properties(self) -> None:
        """Move the focus to the inspector."""
        ...

    def trigger_key(self, keys: str) -> bool:
        """Trigger the action of a key that works only on the canvas, such as Home."""
        ...

    def finish_tool(self) -> None:
        """Switch back to the select tool."""
        ...
