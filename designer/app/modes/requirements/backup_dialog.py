"""The form of the backup policy: what the client asks for, its size and restore time, and the folded assumptions."""

from enum import StrEnum

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QCheckBox, QFormLayout, QHBoxLayout, QLayout, QLineEdit, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, form, gap, grows, row
from designer.app.modes.requirements.backup_result import backup_result
from designer.app.modes.requirements.fact_editor import FirstClickSelects
from designer.app.panels.properties.fold import Fold
from designer.app.runtime.screens import available_geometry
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import ChoiceBox, choose, set_choices
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import plain_label, styled_label
from designer.base import quantities as q
from designer.base.errors import DesignerError
from designer.base.field_types import field_type
from designer.base.texts import Message, msg, with_label
from designer.drawing.graphics.ink import Face
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import BACKUP
from designer.editing.undo.command import refusal
from designer.model.backup import BackupPolicy, CopyPlace, RepositoryPlace
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.cluster_help import CLUSTER_MEANINGS
from designer.model.labels.field_labels import field_error_of, field_label
from designer.model.site import SiteRole

_DAILY = ("retention_days", "monthly_points", "yearly_points", "repository_place", "copy_place", "copy_mbit", "owned")
_RANSOMWARE = ("repository_immutable_days", "immutable_days", "offline_days")
_DATA = ("restore_mb_s", "change_percent", "used_percent", "reduction", "block_cloning")
_WINDOWS = ("backup_window_s", "copy_window_s")
_WAITS = ("replacement_wait_s", "clean_up_wait_s")
_WHEN_EMPTY = {"copy_mbit": msg("automatic"), "change_percent": msg("from the VMs' writes")}
_DEFAULTS = BackupPolicy()
_FIELD_WIDTH = 160


class BackupDialog(Dialog):
    """The inputs are kept by the names of the policy's fields. An emptied line returns to its default."""

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        design_id: str,
        policy: BackupPolicy,
        *,
        parent: QWidget,
    ) -> None:
        super().__init__(parent, "backupDialog", context.text(BACKUP.title))
        self._controller = controller
        self._context = context
        self._design_id = design_id
        # A policy without a copy may state the repository's lock in the copy's field.
        self._policy = policy.evolve(
            repository_immutable_days=policy.repository_lock_days, immutable_days=policy.copy_lock_days
        )
        self.lines: dict[str, QLineEdit] = {}
        self.places: dict[str, ChoiceBox] = {}
        self.ticks: dict[str, QCheckBox] = {}
        self.outcome = styled_label(wrap=True)
        stated = self._stated_part()
        assumed = self._assumed_part()
        self.assumptions = Fold(context, msg("Assumptions"), {}, lambda body: body.addLayout(assumed), parent=None)
        self.assumptions.build()
        self.error = styled_label(role="error", wrap=True)
        self.buttons = ButtonBox(self, context, msg("OK"), self._submit)
        layout = column(stated, self.assumptions, self.error, self.buttons, margins=16, spacing=10)
        layout.setSizeConstraint(QLayout.SizeConstraint.SetFixedSize)  # the dialog follows the fold
        self.setLayout(layout)
        self.places["copy_place"].currentIndexChanged.connect(self._enable_copy_lines)
        for line in self.lines.values():
            line.textChanged.connect(self._show_outcome)
        for box in self.places.values():
            box.currentIndexChanged.connect(self._show_outcome)
        for tick in self.ticks.values():
            tick.toggled.connect(self._show_outcome)
        self._enable_copy_lines()
        self._show_outcome()
        self.lines["retention_days"].selectAll()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Move up if the unfolded assumptions push the buttons off the screen."""
        super().resizeEvent(event)
        overhang = self.frameGeometry().bottom() - available_geometry(self).bottom()
        if self.isVisible() and overhang > 0:
            self.move(self.x(), max(0, self.y() - overhang))

    def _stated_part(self) -> QHBoxLayout:
        daily = self._form(msg("Daily backup of all VMs"), _DAILY)
        ransomware = self._form(msg("Against ransomware"), _RANSOMWARE)
        head = plain_label(self._context, msg("Result"), face=Face.SEMIBOLD)
        right = column(ransomware, gap(12), head, self.outcome, STRETCH, spacing=4)
        return row(grows(daily), grows(right), spacing=32)

    def _assumed_part(self) -> QHBoxLayout:
        data = self._form(msg("Data and rates"), _DATA)
        windows = self._form(msg("Time windows"), _WINDOWS)
        waits = self._form(msg("Before a restore can begin"), _WAITS)
        return row(grows(data), grows(column(windows, waits, spacing=12)), spacing=32)

    def _form(self, title: Message, names: tuple[str, ...]) -> QFormLayout:
        layout = form(spacing=(12, 8))
        layout.addRow(plain_label(self._context, title, face=Face.SEMIBOLD))
        for name in names:
            label = self._context.text(field_label(name))
            field = self._input(name, label)
            field.setAccessibleName(label)
            field.setToolTip(self._context.text(CLUSTER_MEANINGS[f"BackupPolicy.{name}"].text))
            layout.addRow("" if name in self.ticks else label, field)
        return layout

    def _input(self, name: str, label: str) -> QWidget:
        value = getattr(self._policy, name)
        if isinstance(value, bool):
            tick = self.ticks[name] = QCheckBox(label)
            tick.setChecked(value)
            return tick
        if isinstance(value, StrEnum):
            box = self.places[name] = ChoiceBox()
            set_choices(box, self._context, {place.value: self._place_name(place) for place in type(value)})
            choose(box, value.value)
            return box
        line = self.lines[name] = QLineEdit(self._shown(self._policy, name))
        when_empty = self._shown(_DEFAULTS, name) or _WHEN_EMPTY.get(name, msg("not set"))
        line.setPlaceholderText(self._context.text(when_empty))
        line.setMinimumWidth(_FIELD_WIDTH)
        line.installEventFilter(FirstClickSelects(line))
        return line

    def _place_name(self, place: StrEnum) -> Message | str:
        """Return the name of the site that the choice stands for, if the variant has that site."""
        if isinstance(place, RepositoryPlace):
            site = self._controller.project.design(self._design_id).site_with_role(SiteRole(place.value))
            if site is not None:
                return site.name
        return name_of_choice(place)

    def _shown(self, policy: BackupPolicy, name: str) -> str:
        value = getattr(policy, name)
        is_unset = not value and value == getattr(_DEFAULTS, name)
        return "" if is_unset else _quantity_of(name).shown(value, self._context.translator)

    def _enable_copy_lines(self) -> None:
        has_copy = self.places["copy_place"].currentData() != CopyPlace.NONE
        for name in ("copy_mbit", "copy_window_s", "immutable_days"):
            self.lines[name].setEnabled(has_copy)

    def _show_outcome(self) -> None:
        """Follow the typing; while a value is impossible, there is no result."""
        try:
            policy = self._edited_policy(selects_error=False)
        except DesignerError as error:
            self.outcome.setText(self._context.text(error.message))
            return
        design = BACKUP.write(self._controller.project.design(self._design_id), {"": policy})
        self.outcome.setText(self._context.text(backup_result(design, self._context.translator)))

    def _submit(self) -> None:
        try:
            self._controller.attempt(SetFact(self._design_id, BACKUP.id, self._edited_policy(selects_error=True)))
        except DesignerError as error:
            self.error.setText(self._context.text(error.message))
            announce(self, self.error.text())
        else:
            self.accept()

    def _edited_policy(self, *, selects_error: bool) -> BackupPolicy:
        policy = self._policy.evolve(**{name: tick.isChecked() for name, tick in self.ticks.items()})
        for name, box in self.places.items():
            place_type = type(getattr(policy, name))
            policy = policy.evolve(**{name: place_type(box.currentData())})
        for name, line in self.lines.items():
            # A line shows its value rounded, so an untouched one is not read back.
            if line.isEnabled() and line.text() != self._shown(self._policy, name):
                policy = self._with_typed_value(policy, name, selects_error=selects_error)
        return policy.evolve(immutable_days=policy.copy_lock_days)

    def _with_typed_value(self, policy: BackupPolicy, name: str, *, selects_error: bool) -> BackupPolicy:
        """Raises ``EditRefused`` for an impossible value."""
        line = self.lines[name]
        quantity = _quantity_of(name)
        if not line.text().strip():
            return policy.with_fields_of(_DEFAULTS, (name,))
        try:
            value = quantity.parse(line.text(), self._context.translator.language, over=self._shown(policy, name))
            return policy.evolve(**{name: value})
        except (ValueError, OverflowError) as error:
            if selects_error:
                self.assumptions.open_around(line)
                line.setFocus()
                line.selectAll()
            misfit = field_error_of(error)
            reason = misfit.problem if misfit else quantity.refusal()
            raise refusal("value-refused", with_label(field_label(name), reason)) from None


def _quantity_of(name: str) -> q.Quantity:
    """Return the units of a field of the policy. A bare number in a window or a wait means hours."""
    return q.LONG_TIME if name in _WINDOWS + _WAITS else field_type(BackupPolicy, name).quantity
