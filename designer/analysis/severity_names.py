"""The names of the findings' severities, for the window, the terminal and the documents."""

from designer.analysis.finding import Severity
from designer.base.texts import Message, msg, msg_in

SEVERITY_NAMES: dict[Severity, Message] = {
    Severity.ERROR: msg_in("severity", "error"),
    Severity.WARNING: msg_in("severity", "warning"),
    Severity.INFO: msg_in("severity", "remark"),
}
SEVERITY_HEADINGS: dict[Severity, Message] = {
    Severity.ERROR: msg("Errors"),
    Severity.WARNING: msg("Warnings"),
    Severity.INFO: msg("Remarks"),
}
