"""The rows of Hyper-V Replica in the guide's summary, edited in place."""

from PySide6.QtCore import QObject, Qt
from PySide6.QtWidgets import QFormLayout

from designer.app.document.document_controller import DocumentController
from designer.app.panels.fields.by_architecture import fields_of
from designer.app.panels.fields.field_table import value_at
from designer.app.panels.fields.replica_fields import MAIN_SETTINGS
from designer.app.panels.properties.field_rows import ROWS
from designer.app.services.context import AppContext
from designer.app.widgets.parts import UNIT, plain_label
from designer.base.errors import DesignerError
from designer.base.texts import msg_n
from designer.drawing.graphics.ink import Role
from designer.editing.commands.properties import SetClusterSetting
from designer.help.cluster_help import CLUSTER_MEANINGS
from designer.model.design import Design
from designer.replica.clusters import clusters_of
from designer.replica.sizing import schedule_of, schedules

_SCHEDULE_ROWS = 2
"""The interval and the history come first."""


class ReplicaRows(QObject):
    """Adds the inspector's editors to a form, with their labels beside them."""

    def __init__(self, controller: DocumentController, context: AppContext, form: QFormLayout) -> None:
        super().__init__(form)
        self._controller = controller
        self._form = form
        self.rows = {spec.path: ROWS[spec.look](spec, context, None) for spec in MAIN_SETTINGS}
        for path, row in self.rows.items():
            title = plain_label(context, row.spec.short, role=Role.DIM)
            title.setAlignment(Qt.AlignmentFlag.AlignTop)
            title.setContentsMargins(0, UNIT, 0, 0)
            meaning = context.text(CLUSTER_MEANINGS[f"ReplicaSettings.{path.removeprefix('replica.')}"].text)
            title.setToolTip(meaning)
            row.describe(meaning)
            row.label.hide()
            row.committed.connect(self._commit)
            form.addRow(title, row)
        self._context = context
        self.exceptions = plain_label(context, "", role=Role.DIM)
        self.exceptions.setWordWrap(True)
        form.insertRow(form.rowCount() - len(MAIN_SETTINGS) + _SCHEDULE_ROWS, self.exceptions)

    def show_design(self, design: Design) -> None:
        usual = schedule_of(clusters_of(design).settings)
        others = sum(len(vms) for schedule, vms in schedules(design).items() if schedule != usual)
        note = msg_n("{n} VM has another interval or history.", "{n} VMs have another interval or history.", others)
        self.exceptions.setText(self._context.text(note) if others else "")
        self._form.setRowVisible(self.exceptions, others > 0)
        used = {spec.path for section in fields_of(design).own_settings(design) for spec in section.fields}
        for path, row in self.rows.items():
            self._form.setRowVisible(row, path in used)
            if path not in used:
                row.discard_input()
            else:
                row.show_values(design, [value_at(design.cluster, path)], (), "")

    def _commit(self, path: str, value: object) -> None:
        row = self.rows[path]
        self._controller.break_merging()
        try:
            self._controller.attempt(SetClusterSetting(self._controller.design_id, path, value))
        except DesignerError as refusal:
            row.refuse(refusal.message)
        else:
            row.refuse(None)
