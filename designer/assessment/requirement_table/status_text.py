"""The word for a row's status that the client reads."""

from designer.assessment.requirement_table.row import RequirementRow, Status
from designer.base.texts import Message, msg, msg_in


def status_text(row: RequirementRow) -> Message:
    """An error and the loss of all data are as grave as a missed target, but are not called one."""
    if row.is_total_loss:
        return msg("total data loss")
    if row.is_finding and row.status is Status.MISSED:
        return msg_in("severity", "error")
    return (row.status or Status.OPEN).label
