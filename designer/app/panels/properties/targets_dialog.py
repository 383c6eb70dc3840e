"""The Targets dialog: sets the targets of all variants at once."""

from PySide6.QtWidgets import QCheckBox, QGridLayout, QLineEdit, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import container, grid
from designer.app.panels.fields.field_spec import EditorKind, FieldSpec
from designer.app.panels.fields.field_table import cluster_sections, value_at
from designer.app.panels.properties.field_help import meaning_of
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.parts import PADDING, UNIT, plain_label, push_button, separator
from designer.base.errors import EditRefused
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face, Role
from designer.editing.commands.targets import set_targets
from designer.model.policy import ClusterSettings, FailureCase

_CASES = msg("A component fails"), msg("A site or its storage is lost")
_BY_CASE = (
    (msg("RTO"), "targets.recovery_s", "targets.site_recovery_s"),
    (msg("RPO"), "targets.data_loss_s", "targets.site_data_loss_s"),
    (msg("Recovery must be automatic"), "targets.automatic_recovery", "quorum.automatic_failover_wanted"),
)
_GROUPS = (
    ("targets.covers_site_loss", "targets.restart_on_site", "targets.headroom_percent"),
    ("targets.availability_percent", "targets.blackout_ms", "targets.write_ms"),
)
_FIELD_WIDTH = 170


class TargetsDialog(Dialog):
    """Starts from the targets of one variant. An empty field means that there is no such target."""

    def __init__(self, controller: DocumentController, context: AppContext, design_id: str, parent: QWidget) -> None:
        super().__init__(parent, "targets", context.text(msg("Targets")))
        self._controller = controller
        self._context = context
        self._specs = {spec.path: spec for section in cluster_sections() for spec in section.fields}
        self.fields: dict[str, QLineEdit | QCheckBox] = {}
        self.state = plain_label(context, "", role=Role.DIM)
        self.error = plain_label(context, "", role=Role.FAILED, wrap=True)
        self.restore = push_button(context, msg("Restore defaults"), self._restore_defaults)
        self.ok = push_button(context, msg("OK"), self._apply, accent=True)
        cancel = push_button(context, msg("Cancel"), self.reject)
        self.lay_out(self.state, self._build_form(), self.error, acting=[self.restore], ending=[cancel, self.ok])
        self.ok.setDefault(True)
        self.finished.connect(self.deleteLater)
        self._show(controller.project.design(design_id).cluster)
        self.fields["targets.recovery_s"].setFocus()

    def _build_form(self) -> QWidget:
        context = self._context
        cells = grid(spacing=(PADDING + UNIT, 2 * UNIT))
        for column, case in enumerate(_CASES, start=1):
            cells.addWidget(plain_label(context, case, face=Face.SEMIBOLD), 0, column)
        for title, *paths in _BY_CASE:
            self._add_row(cells, title, paths)
        for group in _GROUPS:
            cells.addWidget(separator(context), cells.rowCount(), 0, 1, -1)
            for path in group:
                self._add_row(cells, self._specs[path].short, [path])
        return container(cells)

    def _add_row(self, grid: QGridLayout, title: Message | str, paths: list[str]) -> None:
        row, label = grid.rowCount(), plain_label(self._context, title)
        grid.addWidget(label, row, 0)
        for column, path in enumerate(paths, start=1):
            self.fields[path] = self._build_field(self._specs[path])
            grid.addWidget(self.fields[path], row, column, 1, len(_CASES) // len(paths))
        label.setBuddy(self.fields[paths[0]])

    def _build_field(self, spec: FieldSpec) -> QLineEdit | QCheckBox:
        field: QLineEdit | QCheckBox
        if spec.look is EditorKind.YES_NO:
            field = QCheckBox()
            field.toggled.connect(self._show_state)
        else:
            field = QLineEdit()
            field.setMinimumWidth(_FIELD_WIDTH)
            field.setPlaceholderText(self._context.text(msg("not set")))
            field.textChanged.connect(self._show_state)
        field.setAccessibleName(self._context.text(spec.text))
        if (meaning := meaning_of(ClusterSettings(), spec.path)) is not None:
            field.setToolTip(self._context.text(meaning.text))
        return field

    def _show(self, cluster: ClusterSettings) -> None:
        site = cluster.evolve(targets=cluster.targets.evolve(covers_site_loss=True)).recovery_targets(FailureCase.SITE)
        stated = cluster.evolve(targets=cluster.targets.evolve(site_recovery_s=site.rto_s, site_data_loss_s=site.rpo_s))
        for path, field in self.fields.items():
            value = value_at(stated, path)
            if isinstance(field, QCheckBox):
                field.setChecked(bool(value))
            elif isinstance(value, int | float):
                field.setText(self._specs[path].quantity.shown(value, self._context.translator))
            else:
                field.clear()
        self._show_state()

    def _restore_defaults(self) -> None:
        self.ok.setFocus()  # the pressed button is about to be disabled
        self._show(ClusterSettings())

    def _show_state(self) -> None:
        defaults = ClusterSettings()
        try:
            is_default = all(self._value(path) == value_at(defaults, path) for path in self.fields)
        except ValueError:
            is_default = False
        scope = msg("These are the defaults. A change applies to all variants.")
        self.state.setText(self._context.text(scope if is_default else msg("OK sets these targets for all variants.")))
        self.restore.setEnabled(not is_default)
        self.error.clear()
        for *_, of_site in _BY_CASE:
            self.fields[of_site].setEnabled(bool(self._value("targets.covers_site_loss")))

    def _value(self, path: str) -> float | None:
        """Raises ``ValueError`` for text that is no quantity."""
        field = self.fields[path]
        if isinstance(field, QCheckBox):
            return field.isChecked()
        text = field.text().strip()
        return self._specs[path].quantity.parse(text, self._context.translator.language) if text else None

    def _apply(self) -> None:
        values = {}
        for path, field in self.fields.items():
            try:
                values[path] = self._value(path)
            except ValueError:
                field.setFocus()
                self._refuse(self._specs[path].quantity.refusal())
                return
        try:
            self._controller.attempt(set_targets(self._controller.project, values))
        except EditRefused as refusal:
            self._refuse(refusal.message)
        else:
            self.accept()

    def _refuse(self, reason: Message) -> None:
        self.error.setText(self._context.text(reason))
        announce(self.error, self.error.text())
