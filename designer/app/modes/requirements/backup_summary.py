"""The line of the Requirements page that states, sums up and removes the backup policy."""

from PySide6.QtWidgets import QSizePolicy, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, gap, grows, row
from designer.app.modes.requirements.backup_dialog import BackupDialog
from designer.app.modes.requirements.difference_note import DifferenceNote
from designer.app.modes.requirements.fact_editor import FIRST_VARIANT, LABEL_WIDTH
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.parts import UNIT, named, push_button, styled_label
from designer.base.texts import Message, msg
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import BACKUP
from designer.editing.undo.macro import MacroCommand
from designer.model.backup import SOUND_POLICY, BackupPolicy
from designer.model.design import Design

_ADD = msg("Add backup")
_REMOVE = msg("Remove the backup policy")


class BackupSummary(QWidget):
    """One ``button`` first adds the policy and then edits it, so that it keeps the focus."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._design_id = ""
        self._policy: BackupPolicy | None = None
        title = styled_label(context.text(BACKUP.title), role="dim", wrap=True)
        title.setFixedWidth(LABEL_WIDTH)
        self.text = styled_label(wrap=True)
        self.note = DifferenceNote(controller, context)
        self.button = named(push_button(context, _ADD, self._add_or_edit), "fact:backup", context.text(_ADD))
        self.remove = named(push_button(context, msg("Remove"), self._remove), "removeBackup", context.text(_REMOVE))
        # The button keeps its place and width, or a double click on Add would reach Remove.
        self.button.setMinimumWidth(self.button.sizeHint().width())
        self.setLayout(column(row(title, grows(self.text), self.remove, gap(UNIT), self.button), self.note, spacing=2))
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)

    def show_design(self, design: Design) -> None:
        text = self._context.text
        policy = design.cluster.requirements.backup
        self._design_id = design.id
        self._policy = policy
        self.text.setText(text(BACKUP.text(policy) if policy else msg("None. Backup is not part of this design.")))
        self.button.setText(text(msg("Edit…") if policy else _ADD))
        self.button.setAccessibleName(text(BACKUP.title if policy else _ADD))
        self.button.setAccessibleDescription(self.text.text())
        self.remove.setVisible(policy is not None)

    def _add_or_edit(self) -> None:
        if self._policy is None:
            self._state(SOUND_POLICY, _ADD)
            announce(self.button, self._context.text(BACKUP.text(SOUND_POLICY)))
        else:
            BackupDialog(
                self._controller, self._context, self._design_id, self._policy, parent=self.window()
            ).open_once()

    def _remove(self) -> None:
        self.button.setFocus()
        self._state(None, _REMOVE)

    def _state(self, policy: BackupPolicy | None, label: Message) -> None:
        preparation = () if self._controller.project.designs else (FIRST_VARIANT,)
        self._controller.run(MacroCommand((*preparation, SetFact(self._design_id, BACKUP.id, policy)), label))
