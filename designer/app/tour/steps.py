"""The steps of the guided tour: text, mode, target, completion test and automatic action."""

from collections.abc import Callable

from designer.app.document.document_controller import Mode
from designer.app.tour.stage import TourStage
from designer.base.record import record
from designer.base.texts import Message, msg


@record
class TourStep:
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
        msg("The tour opens a sample, compares its three variants, and moves a VM between the sites."),
        msg("Start"),
        is_done=TourStage.shows_sample,
        help=TourStage.open_sample,
    ),
    TourStep(
        msg("One cluster, three variants"),
        msg("Each tab is a variant for the same ten VMs. 2+1 has two nodes in Praha and one in Kolín."),
        msg("Next"),
        Mode.DESIGN,
        "variants",
    ),
    TourStep(
        msg("See what a failure does"),
        msg("These answers follow every edit of the diagram. A click on one plays that failure."),
        msg("Next"),
        Mode.DESIGN,
        "failureCards",
    ),
    TourStep(
        msg("Why 2+1"),
        msg("1+1 misses a target, and 2+2 costs a server more."),
        msg("Next"),
        Mode.COMPARE,
        "recommendation",
    ),
    TourStep(
        msg("Hand it over"),
        msg("Export writes the documents, diagrams and animations."),
        msg("Next"),
        Mode.COMPARE,
        "export",
    ),
    TourStep(
        msg("Drag a VM across"),
        msg("This second sample is a real cluster. Drag sql-01 onto S1, and see what happens to its memory and disks."),
        msg("Do it for me"),
        is_done=TourStage.has_moved_across,
        help=TourStage.move_across,
        prepare=TourStage.show_article,
    ),
    TourStep(
        msg("And back"),
        msg("Drag it back onto P1. A right-click on anything shows what else can be done to it."),
        msg("Do it for me"),
        Mode.SIMULATE,
        is_done=TourStage.has_moved_back,
        help=TourStage.move_back,
    ),
    TourStep(
        msg("Your turn"),
        msg("Change this sample, or start your own project from the File menu. Ctrl+K finds every command."),
        msg("Finish"),
    ),
)
