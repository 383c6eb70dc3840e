"""The steps of the guided tour: text, target, completion test and automatic action."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QRect

from designer.app.document.document_controller import Mode
from designer.app.tour.stage import Stage
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.model.layout import Layout

SAMPLE = "article"
CHAPTERS = 5


@record
class Step:
    """One card of the tour. Without ``is_done``, the step ends only when the user clicks the button.

    ``is_done`` also receives the layout at the start of the step. ``help`` performs the step for the user; if it is
    None, the button only advances.
    """

    chapter: int
    title: Message
    text: Callable[[Stage], Message]
    button: Message
    area: Callable[[Stage], QRect | None]
    is_done: Callable[[Stage, Layout | None], bool] | None = None
    help: Callable[[Stage], None] | None = None


def _fixed_text(text: Message) -> Callable[[Stage], Message]:
    return lambda _stage: text


def _drag_text(stage: Stage) -> Message:
    return msg(
        "Drag {node} to a new position. Its links follow, no result changes, and Ctrl+Z undoes any step.",
        node=stage.node_name,
    )


def _part(name: str) -> Callable[[Stage], QRect | None]:
    return lambda stage: stage.area_of(name)


def _mode_step(chapter: int, mode: Mode, title: Message, text: Message, *, button: Message) -> Step:
    """Build a step that switches to another mode."""
    return Step(
        chapter,
        title,
        _fixed_text(text),
        button,
        _part(f"mode:{mode.value}"),
        is_done=lambda stage, _: stage.mode is mode,
        help=lambda stage: stage.go_to(mode),
    )


STEPS: tuple[Step, ...] = (
    Step(
        1,
        msg("From diagram to document in five steps"),
        _fixed_text(
            msg(
                "The tour uses the design of a real cluster. Open this sample; it is a copy, so you can change it "
                "freely."
            )
        ),
        msg("Open it"),
        _part(f"sample:{SAMPLE}"),
        is_done=lambda stage, _: stage.is_open,
        help=partial(Stage.press, name=f"sample:{SAMPLE}"),
    ),
    Step(
        2,
        msg("Move a node"),
        _drag_text,
        msg("Move it for me"),
        Stage.area_of_node,
        is_done=lambda stage, before: stage.layout != before,
        help=Stage.move_node,
    ),
    _mode_step(
        3,
        Mode.SIMULATE,
        msg("Run a simulation"),
        msg("What does a Live Migration to the other site do to memory, disks and arrays? Simulate computes it."),
        button=msg("Go to Simulate"),
    ),
    Step(
        3,
        msg("Play it"),
        _fixed_text(msg("Memory is copied first; then the VM, disk and array switch over in sequence. Press Play.")),
        msg("Play it"),
        _part("playButton"),
        is_done=lambda stage, _: stage.has_played,
        help=Stage.play,
    ),
    Step(
        3,
        msg("Every step is explained"),
        _fixed_text(
            msg(
                "See why it happens, what would happen without it, and the source. F8 steps forward, Shift+F8 steps "
                "back, and a click on a coloured phase jumps to it."
            )
        ),
        msg("Next"),
        _part("runDetails"),
    ),
    _mode_step(
        4,
        Mode.COMPARE,
        msg("Which variant is best?"),
        msg("The project has three variants. Compare evaluates every failure in each of them."),
        button=msg("Go to Compare"),
    ),
    Step(
        4,
        msg("See the impact of each failure"),
        _fixed_text(
            msg(
                "Each column is a variant, with the recommendation on the right. Click a row for its details, or play "
                "a failure in all variants at once."
            )
        ),
        msg("Next"),
        _part("overviewTable"),
    ),
    _mode_step(
        5,
        Mode.DOCUMENT,
        msg("Generate the document"),
        msg("Diagrams, comparison, failures and findings are already in one document, in English or Czech."),
        button=msg("Go to Document"),
    ),
    Step(
        5,
        msg("Export it for the customer"),
        _fixed_text(
            msg(
                "This button exports the PDF; Ctrl+P prints it. That completes the tour. You can restart it from the "
                "Help menu, which also lists keyboard shortcuts and a glossary."
            )
        ),
        msg("Finish"),
        _part("exportDocument"),
    ),
)
