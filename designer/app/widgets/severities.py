"""Presentation of a finding's severity: colour, icon and name."""

from PySide6.QtGui import QPixmap

from designer.analysis.finding import Severity
from designer.app.services.context import AppContext
from designer.app.widgets.parts import ICON
from designer.base.texts import Message, msg_in
from designer.drawing.graphics.ink import Role

SEVERITY_ROLE = {Severity.ERROR: Role.FAILED, Severity.WARNING: Role.PENDING, Severity.INFO: Role.PRIMARY}
_ICONS = {Severity.ERROR: "circle-x", Severity.WARNING: "alert-circle", Severity.INFO: "info-circle"}


def severity_pixmap(context: AppContext, severity: Severity) -> QPixmap:
    """Return the severity's icon, in the shape and colour of its badge on the canvas."""
    return context.icons.pixmap(_ICONS[severity], SEVERITY_ROLE[severity], ICON)


def severity_name(severity: Severity) -> Message:
    match severity:
        case Severity.ERROR:
            return msg_in("severity", "Error")
        case Severity.WARNING:
            return msg_in("severity", "Warning")
        case Severity.INFO:
            return msg_in("severity", "Information")
