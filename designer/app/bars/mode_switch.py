"""The modes as one segmented control."""

from PySide6.QtWidgets import QWidget

from designer.app.commands.actions import ActionSet
from designer.app.commands.segments import ActionSegments
from designer.app.document.document_controller import Mode
from designer.app.services.context import AppContext
from designer.base.texts import msg


class ModeSwitch(ActionSegments):
    def __init__(self, context: AppContext, actions: ActionSet, parent: QWidget | None = None) -> None:
        super().__init__({f"mode:{mode.value}": actions.action(f"mode.{mode.value}") for mode in Mode}, parent)
        self.setAccessibleName(context.text(msg("Mode")))
