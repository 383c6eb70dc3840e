"""Presentation of a finding's severity: colour, icon and name."""

from PySide6.QtGui import QPixmap

from designer.analysis.finding import Severity
from designer.analysis.severity_names import SEVERITY_NAMES
from designer.app.services.context import AppContext
from designer.app.widgets.parts import ICON
from designer.base.texts import Message, capitalised
from designer.drawing.graphics.ink import Role

SEVERITY_ROLE = {Severity.ERROR: Role.FAILED, Severity.WARNING: Role.PENDING, Severity.INFO: Role.PRIMARY}
_ICONS = {Severity.ERROR: "circle-x", Severity.WARNING: "alert-circle", Severity.INFO: "info-circle"}


def severity_pixmap(context: AppContext, severity: Severity) -> QPixmap:
    """Return the severity's icon, in the shape and colour of its badge on the canvas."""
    return context.icons.pixmap(_ICONS[severity], SEVERITY_ROLE[severity], ICON)


def severity_name(severity: Severity) -> Message:
    return capitalised(SEVERITY_NAMES[severity])
