"""The waiver dialog: accepts a finding with a reason, an owner and an expiry date."""

from PySide6.QtCore import QDate, Qt
from PySide6.QtWidgets import QFormLayout, QLineEdit, QPlainTextEdit, QWidget

from designer.analysis.finding import Finding
from designer.app.layouts import column, form
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import styled_label
from designer.base.texts import msg, msg_in
from designer.model.note import SUPPORT_RULE, Waiver

_DATE_FORMATS = ("yyyy-M-d", "d.M.yyyy")
"""Dates with slashes are not accepted, because the order of day and month is ambiguous."""


class WaiverDialog(Dialog):
    """Requires a reason before it can be confirmed."""

    def __init__(self, context: AppContext, finding: Finding, parent: QWidget | None = None) -> None:
        super().__init__(parent, "waiver", context.text(msg("Accept {rule}", rule=finding.rule)))
        self.finding = finding
        self._context = context
        self.setMinimumWidth(460)
        what = styled_label(context.text(finding.message), wrap=True)
        self.reason = QPlainTextEdit(tabChangesFocus=True)
        self.reason.setPlaceholderText(context.text(msg("Why this finding is acceptable")))
        self.reason.setFixedHeight(96)
        self.owner = QLineEdit(context.preferences.author)
        self.buttons = ButtonBox(self, context, msg_in("action", "Accept"))
        self.buttons.main.setEnabled(False)
        self.setLayout(column(what, self._form(context), self.buttons, margins=16, spacing=12))
        self.reason.textChanged.connect(self._validate)
        self.expires.textChanged.connect(self._validate)
        self.reason.setFocus()

    def _form(self, context: AppContext) -> QFormLayout:
        self.expires = QLineEdit(placeholderText=context.text(msg("YYYY-MM-DD; leave empty for no expiry")))
        self._error = styled_label(role="error", wrap=True)
        rows = ((msg("Reason"), self.reason), (msg("Accepted by"), self.owner), (msg("Valid until"), self.expires))
        fields = form(*((context.text(name), field) for name, field in rows))
        fields.addRow("", self._error)
        fields.setRowVisible(self.expires, self.finding.rule != SUPPORT_RULE)  # a confirmation does not expire
        return fields

    def waiver(self) -> Waiver:
        """Return the waiver as entered."""
        return Waiver(
            rule=self.finding.rule,
            subjects=self.finding.subjects,
            reason=self.reason.toPlainText().strip(),
            owner=self.owner.text().strip(),
            expires=_parse_date(self.expires.text()) or "",
        )

    def _validate(self) -> None:
        day = _parse_date(self.expires.text())
        fits = day is not None
        self._error.setText("" if fits else self._context.text(msg("Enter a date such as {day}.", day="2027-03-31")))
        if day and day < QDate.currentDate().toString(Qt.DateFormat.ISODate):
            self._error.setText(self._context.text(msg("That date has passed, so the finding stays open.")))
        self.buttons.main.setEnabled(fits and bool(self.reason.toPlainText().strip()))


def _parse_date(typed: str) -> str | None:
    """Normalise a date to YYYY-MM-DD; return an empty string for empty input and None for an invalid date."""
    text = "".join(typed.split())
    days = (QDate.fromString(text, form) for form in _DATE_FORMATS)
    return (
        next((day.toString(Qt.DateFormat.ISODate) for day in days if day.isValid() and day.year() > 0), None)
        if text
        else ""
    )
