"""The steps of the guided tour: text, mode, target, completion test and automatic action."""

from collections.abc import Callable

from msgspec import Struct

from designer.app.document.document_controller import Mode
from designer.app.tour.stage import TourStage
from designer.base.texts import Message, msg


class TourStep(Struct, frozen=True):
    """One card of the tour. It opens ``mode``, and highlights the widget whose object name is ``target``.

    ``prepare`` sets the scene, and ``help`` performs the step for the user. Without that, the button only advances.
    """

    title: Message
    text: Message
    button: Message
    mode: Mode | None = None
    target: str = ""
    is_done: Callable[[TourStage], bool] | None = None
    help: Callable[[TourStage], None] | None = None
    prepare: Callable[[TourStage], None] | None = None


STEPS: tuple[TourStep, ...] = (
    TourStep(
        msg("See it in two minutes"),
        msg("The tour opens a sample. You draw a server, compare three variants, and move a VM between the sites."),
        msg("Start"),
        is_done=TourStage.shows_sample,
        help=TourStage.open_sample,
    ),
    TourStep(
        msg("One cluster, three variants"),
        msg("Each tab is a variant for the same ten VMs. 2+1 has two servers in Praha and one in Kolín."),
        msg("Next"),
        Mode.DESIGN,
        "variants",
    ),
    TourStep(
        msg("Draw a server"),
        msg("Drag Server from the palette into the site Kolín."),
        msg("Do it for me"),
        Mode.DESIGN,
        "palette:node",
        is_done=TourStage.has_drawn_node,
        help=TourStage.draw_node,
        prepare=TourStage.show_recommended,
    ),
    TourStep(
        msg("See what a failure does"),
        msg("The answers on the right follow every edit. Undo the new server with Ctrl+Z, and watch them."),
        msg("Do it for me"),
        Mode.DESIGN,
        "failureCards",
        is_done=TourStage.has_removed_node,
        help=TourStage.undo_drawing,
        prepare=TourStage.show_answers,
    ),
    TourStep(
        msg("Why 2+1"),
        msg("1+1 misses a target, and 2+2 costs a server more."),
        msg("Next"),
        Mode.COMPARE,
        "recommendation",
    ),
    TourStep(
        msg("Drag a VM across"),
        msg("Drag erp-db onto S1, and watch its live migration."),
        msg("Do it for me"),
        is_done=TourStage.has_moved_across,
        help=TourStage.move_across,
        prepare=TourStage.clear_scenario,
    ),
    TourStep(
        msg("Your turn"),
        msg("Export saves this animation; from Design it writes the PDF. The File menu starts your own project."),
        msg("Finish"),
        target="export",
    ),
)
