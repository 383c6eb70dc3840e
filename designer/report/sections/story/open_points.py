"""The open points as the summary and the last slide show them, and the rows that warn without being open.

A point is what one action settles. It has a line for each subject, so the tiers of one failure share a line, and so do
the design's errors.
"""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.drawbacks import maintenance_drawback
from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.condition_rows import is_about_enabler_name
from designer.assessment.requirement_table.row import NO_TARGET, RequirementRow, RowId, Status, gravity_of
from designer.assessment.requirement_table.table import OpenPoint, RequirementTable
from designer.assessment.stopped_replication import lone_replicators_text
from designer.base.grouping import group_by
from designer.base.texts import (
    Message,
    msg,
    msg_n,
    sentences,
    with_aside,
    with_full_stop,
    with_label,
    with_semicolons,
)
from designer.model.tiers import tier_title
from designer.report.content import Cell, Column, Row, Table, Tone

OPEN_POINTS = msg("Open points")
_MOST_LINES, _MOST_RESULTS = 5, 3
_COLUMNS = (Column(msg("Subject"), share=3), Column(msg("Result"), share=4), Column(msg("Action"), share=4))
_SELF_EXPLANATORY = frozenset({RowId.RUNNING, RowId.DATA_REDUCTION, RowId.VENDOR_SUPPORT})


class PointLine(Struct, frozen=True):
    """One subject of an open point. ``label`` words its status, unless the subject says all, as errors do."""

    subject: Message
    result: Message
    status: Status
    label: Message | None = None


class ShownPoint(Struct, frozen=True):
    """An open point, with its gravest line first."""

    action: Message
    lines: tuple[PointLine, ...]


def all_points(table: RequirementTable) -> list[ShownPoint]:
    return [ShownPoint(point.action, _lines(point, table)) for point in table.open_points]


def leading_points(table: RequirementTable) -> list[ShownPoint]:
    """Return the points for which a page has room, the missed ones first."""
    points = all_points(table)[:_MOST_LINES]
    while len(points) > 1 and sum(len(point.lines) for point in points) > _MOST_LINES:
        points.pop()
    return points


def further_points_text(table: RequirementTable) -> Message | None:
    """Count the points that do not lead, and say how many of them are missed targets, errors or a loss of all data."""
    further = table.open_points[len(leading_points(table)) :]
    if not further:
        return None
    if serious := sum(point.status is Status.MISSED for point in further):
        return msg("Further open points: {count}, of which {serious} serious.", count=len(further), serious=serious)
    return msg_n("{n} more point is open.", "{n} more points are open.", len(further))


def open_points_table(table: RequirementTable) -> Table:
    rows: list[Row] = []
    for point in leading_points(table):
        action = Cell(point.action)
        for line in point.lines:
            tone = Tone.BAD if line.status is Status.MISSED else Tone.CAUTION
            rows.append((Cell(line.subject, tone, strong=True), Cell(line.result), action))
            action = Cell(msg("As above"))
    return Table("", _COLUMNS, tuple(rows), further_points_text(table) or "", name="open-points", has_marks=True)


def point_items(table: RequirementTable) -> tuple[Message, ...]:
    """Return the items of a slide's list: each point's subjects with their status, and its action."""
    items = []
    for point in leading_points(table):
        subjects = [with_aside(line.subject, line.label) if line.label else line.subject for line in point.lines]
        items.append(sentences(with_full_stop(with_semicolons(*subjects)), with_full_stop(point.action)))
    further = further_points_text(table)
    return (*items, further) if further else tuple(items)


def warning_texts(chosen: Assessment, table: RequirementTable) -> Iterator[Message | None]:
    """Yield a text for each row that warns of something, but is no open point."""
    rows = [row for row in table.rows if not row.is_open_point]
    for row in rows:
        match row.id, row.kind:
            case RowId.MEMORY, "squeezed":
                yield msg(
                    "After the worst single failure, Dynamic Memory must give the VMs less memory so that they all fit."
                )
            case RowId.WINDOWS, "ended":
                yield msg("Support for {version} has ended.", version=row.result)
            case RowId.WINDOWS, "ending":
                yield msg("Support for {version} ends this year.", version=row.result)
            case RowId.WRITE_LATENCY, "slowed" if row.status is None:
                yield msg("The distance between the sites slows every write, to {time}.", time=row.result)
            case RowId.RANSOMWARE, "restored" if row.action:
                yield sentences(msg("A restore after ransomware can be made faster."), with_full_stop(row.action))
            case RowId.PATCHING, "single":
                yield maintenance_drawback(chosen.design)
            case RowId.PATCHING, "unprotected":
                yield lone_replicators_text(chosen.design, chosen.singles.of())
    # The document describes the Cluster Enabler that fits the arrays, so another name in the design is no risk.
    accepted = [row for row in rows if row.kind == "accepted" and not is_about_enabler_name(row)]
    if titles := tuple(msg("“{title}”", title=row.subject) for row in accepted):
        yield msg_n(
            "The chapter on the design explains why the finding {titles} is accepted.",
            "The chapter on the design explains why the findings {titles} are accepted.",
            len(titles),
            titles=titles,
        )


def _lines(point: OpenPoint, table: RequirementTable) -> tuple[PointLine, ...]:
    errors = [row for row in point.rows if row.kind == "error" and row.action == actions.CORRECT_ERROR]
    others = [row for row in point.rows if row not in errors]
    lines = [_subject_line(rows, table) for rows in group_by(others, lambda row: row.id).values()]
    if errors:
        lines.append(_errors_line(errors))
    return tuple(sorted(lines, key=lambda line: line.status is not Status.MISSED))


def _errors_line(errors: Sequence[RequirementRow]) -> PointLine:
    titles = [row.subject for row in errors[:_MOST_RESULTS]]
    if more := len(errors) - len(titles):
        titles.append(msg_n("{n} more", "{n} more", more))
    subject = msg_n("{n} design error", "{n} design errors", len(errors))
    return PointLine(subject, with_semicolons(*titles), Status.MISSED)


def _subject_line(rows: Sequence[RequirementRow], table: RequirementTable) -> PointLine:
    """Join the tiers of one subject. Where they have too many different results, the worst of all tiers stands."""
    gravest = max(rows, key=lambda row: gravity_of(row.status))
    status = gravest.status or Status.OPEN
    label = gravest.status_text
    if len(rows) == 1:
        return PointLine(gravest.title, _explained_result(gravest), status, label)

    if len({_explained_result(row) for row in rows}) == 1:
        subject = with_label(gravest.subject, _tiers(rows))
        return PointLine(subject, _explained_result(gravest), status, label)

    alike = group_by(rows, lambda row: row.whole_result)
    if len(alike) > _MOST_RESULTS:
        return PointLine(gravest.subject, (table.overall(gravest.id) or gravest).whole_result, status, label)
    results = [with_label(_tiers(same), result) for result, same in alike.items()]
    return PointLine(gravest.subject, with_semicolons(*results), status, label)


def _tiers(rows: Sequence[RequirementRow]) -> tuple[Message | str, ...]:
    return tuple(tier_title(row.tier or "") for row in rows)


def _explained_result(row: RequirementRow) -> Message:
    """Add what is required, where the result alone does not show what is wrong."""
    is_assumed_input = row.action == actions.CONFIRM_SIZES
    is_plain = row.id in _SELF_EXPLANATORY or row.kind.startswith(("error", "warning", "OUTAGE", "unworkable"))
    if is_plain or is_assumed_input or row.required == NO_TARGET or row.action == actions.REPLICATE:
        return row.whole_result
    return msg("{result}. Target: {required}", result=row.whole_result, required=row.required)
