"""The steps of the guided tour: text, target, completion test and automatic action."""

from collections.abc import Callable
from functools import partial

from designer.app.tour.stage import TourStage
from designer.base.record import record
from designer.base.texts import Message, msg


@record
class TourStep:
    """One card of the tour. ``target`` is the object name of the widget to highlight, if any.

    ``help`` performs the step for the user. Without it and ``is_done``, the button only advances.
    """

    title: Message
    text: Message
    button: Message
    target: str
    is_done: Callable[[TourStage], bool] | None = None
    help: Callable[[TourStage], None] | None = None


def _drawing(title: Message, text: Message, entry: str, *parts: str) -> TourStep:
    """Build a step that asks for a palette entry, and is done with the next steps that have the ids ``parts``."""
    is_done, draw = partial(TourStage.has_drawn, parts=parts), partial(TourStage.draw, parts=parts)
    return TourStep(title, text, msg("Do it for me"), f"palette:{entry}", is_done, draw)


STEPS: tuple[TourStep, ...] = (
    TourStep(
        msg("Draw a cluster in two minutes"),
        msg("The tour draws a small two-site cluster with you, and then moves a VM between the sites."),
        msg("Start"),
        "",
        TourStage.is_open,
        TourStage.open_empty,
    ),
    _drawing(
        msg("Draw two sites"),
        msg("Drag Site from the palette onto the canvas, twice. The second site brings the LAN between them."),
        "site",
        "sites",
    ),
    _drawing(
        msg("Add the nodes"),
        msg("Drag a Node into each site. Ctrl+Z undoes any step."),
        "node",
        "nodes",
    ),
    _drawing(
        msg("Add a VM"),
        msg("Drag VM onto a node. It gets its volume as soon as there is storage."),
        "vm",
        "vms",
    ),
    _drawing(
        msg("Add the storage"),
        msg("Drag an Array into each site. The second array brings the replication."),
        "array",
        "storage",
        "replication",
    ),
    _drawing(
        msg("Add a witness"),
        msg("Drag Witness above the sites. On the right, see how it changes what the loss of a site does."),
        "witness",
        "witness",
        "votes",
    ),
    TourStep(
        msg("Play a live migration"),
        msg("The design is complete. See what moving the VM to the other site does to its memory and disks."),
        msg("Play it"),
        "migration",
        TourStage.is_simulating,
        TourStage.migrate,
    ),
    TourStep(
        msg("Hand it over"),
        msg(
            "Export writes the documents, diagrams and animations, and Compare weighs variants against each other. "
            "Ctrl+K finds every command."
        ),
        msg("Finish"),
        "export",
    ),
)
