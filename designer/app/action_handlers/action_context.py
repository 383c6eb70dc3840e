"""Collect the application state that enables and disables actions."""

from designer.app.action_handlers.applicability import refusals
from designer.app.commands.actions import ActionState
from designer.app.document.document_controller import DocumentController, HistoryState, Mode
from designer.editing.layout import bounds
from designer.model.view import View


def action_state_of(
    controller: DocumentController, state: HistoryState, view: View, *, plays_jointly: bool
) -> ActionState:
    """Return the current state; ``plays_jointly`` is true while Compare plays runs of all variants."""
    design = controller.design
    selection = controller.selection if controller.mode is Mode.DESIGN else ()
    chosen = () if design is None else tuple(design.by_id[element_id] for element_id in selection)
    return ActionState(
        is_open=controller.is_open,
        has_design=design is not None,
        mode=controller.mode,
        selected=len(chosen),
        placed=sum(bounds.has_place(element) for element in chosen),
        kinds=frozenset(type(element).__name__ for element in chosen),
        designs=len(controller.project.designs),
        can_undo=state.undo is not None,
        can_redo=state.redo is not None,
        has_problems=bool(controller.judgement.findings),
        has_run=plays_jointly or (controller.mode is Mode.SIMULATE and controller.timeline is not None),
        refusals=() if design is None else refusals(controller.project, design, chosen, view),
    )
