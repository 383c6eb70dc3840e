"""Undo and redo for a dialog that edits the project directly."""

from PySide6.QtCore import QObject

from designer.app.document.document_controller import DocumentChange, DocumentController
from designer.editing.undo.command import Command


class DialogHistory(QObject):
    """The project's undo steps that one dialog has made since the last change from elsewhere.

    Create it before connecting to ``document_changed``, so that it is current when the dialog refreshes.
    """

    def __init__(self, controller: DocumentController, dialog: QObject) -> None:
        super().__init__(dialog)
        self._controller = controller
        self._oldest = self._newest = controller.project
        self._is_stepping = False
        controller.document_changed.connect(self._follow)

    @property
    def can_undo(self) -> bool:
        return self._controller.project is not self._oldest and self._controller.session.can_undo

    @property
    def can_redo(self) -> bool:
        return self._controller.project is not self._newest and self._controller.session.can_redo

    def attempt(self, command: Command) -> None:
        """Run an edit of the dialog; raise ``DesignerError`` on refusal."""
        if not self.can_undo:
            self._controller.break_merging()
            self._oldest = self._controller.project
        self._controller.attempt(command, self)

    def undo(self) -> None:
        if self.can_undo:
            self._is_stepping = True
            self._controller.undo()
            self._is_stepping = False

    def redo(self) -> None:
        if self.can_redo:
            self._is_stepping = True
            self._controller.redo()
            self._is_stepping = False

    def _follow(self, change: DocumentChange) -> None:
        if change.initiator is self:
            self._newest = change.after
        elif not self._is_stepping:
            self._oldest = self._newest = change.after
