"""Collect the rows of one variant, and its open points."""

from collections.abc import Iterable, Sequence
from copy import replace

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import cannot_mirror
from designer.assessment.requirement_table.capacity_rows import capacity_rows
from designer.assessment.requirement_table.condition_rows import condition_rows, error_rows, warning_rows
from designer.assessment.requirement_table.failure_rows import (
    ransomware_row,
    single_failure_rows,
    then_server_row,
    unworkable,
    with_lagging_replicas,
)
from designer.assessment.requirement_table.link_rows import link_rows
from designer.assessment.requirement_table.move_rows import evacuation_row, has_evacuation_target, site_switch_row
from designer.assessment.requirement_table.patching_row import patching_row
from designer.assessment.requirement_table.row import FailureFigures, RequirementRow, RowId, Status, gravity_of
from designer.assessment.requirement_table.unknown_rows import unknown_capacity_rows, without_unknown_results
from designer.base.texts import Message
from designer.infrastructure.two_clusters.sizing import replicated_vms

_POSITIONS = {row_id.value: position for position, row_id in enumerate(RowId)}
_NEEDS_SECOND_COPY = frozenset({RowId.THEN_SERVER, RowId.SITE_SWITCH, RowId.EVACUATION})


class OpenPoint(Struct, frozen=True):
    """The open and missed rows that one action settles. Rows that are only their consequences are not listed."""

    action: Message
    status: Status
    rows: tuple[RequirementRow, ...]


class RequirementTable(Struct, frozen=True):
    """The rows of a variant, in the order in which they are shown. ``totals`` serve :meth:`overall`."""

    rows: tuple[RequirementRow, ...]
    totals: tuple[RequirementRow, ...] = ()

    def of(self, row_id: str) -> tuple[RequirementRow, ...]:
        """Return the rows of one subject: one for each tier, or one, or none."""
        return tuple(row for row in self.rows if row.id == row_id)

    def overall(self, row_id: str) -> RequirementRow | None:
        """Return one row for a subject, with the worst result and status of its tiers; None if it has no row."""
        rows = self.of(row_id)
        total = next((total for total in self.totals if total.id == row_id), None)
        if total is None:
            return next(iter(rows), None)
        gravest = max(rows, key=lambda row: gravity_of(row.status))
        return replace(total, status=gravest.status, action=gravest.action, is_consequence=gravest.is_consequence)

    def summed_up(self, point: OpenPoint) -> tuple[RequirementRow, ...]:
        """Return the point's rows, with one for a subject whose tiers all fall short of the same target."""
        rows: list[RequirementRow] = []
        for row_id in dict.fromkeys(row.id for row in point.rows):
            own = tuple(row for row in point.rows if row.id == row_id)
            overall = self.overall(row_id)
            if overall and own == self.of(row_id) and len({(row.required, row.status) for row in own}) == 1:
                own = (replace(overall, required=own[0].required),)
            rows += own
        return tuple(rows)

    @property
    def status(self) -> Status | None:
        """The gravest status of any row."""
        return max((row.status for row in self.rows), key=gravity_of, default=None)

    @property
    def limited_failover(self) -> FailureFigures | None:
        """The figures of a lost site, if its failover cannot work or its replicas lack bandwidth."""
        return next((row.figures for row in self.of(RowId.SITE) if row.figures and row.figures.is_limited), None)

    @property
    def cannot_fail_over(self) -> bool:
        return self.limited_failover is not None and self.limited_failover.recovery is None

    @property
    def has_lagging_replicas(self) -> bool:
        """Whether the link is too slow for the replicas, so that no figure holds for the data that a failover loses."""
        return self.limited_failover is not None and not self.cannot_fail_over

    @property
    def open_points(self) -> tuple[OpenPoint, ...]:
        """The missed points, and then the open ones."""
        rows_by_action: dict[Message, list[RequirementRow]] = {}
        for row in self.rows:
            if row.is_open_point and row.action is not None:
                rows_by_action.setdefault(row.action, []).append(row)

        points = []
        for action, rows in rows_by_action.items():
            is_missed = any(row.status is Status.MISSED for row in rows)
            causes = [row for row in rows if not row.is_consequence]
            points.append(OpenPoint(action, Status.MISSED if is_missed else Status.OPEN, tuple(causes or rows)))
        return tuple(sorted(points, key=lambda point: point.status is not Status.MISSED))


def requirement_table(variant: Assessment) -> RequirementTable:
    """Return all rows that the variant has by itself."""
    return variant.derived(_whole_table)


def judged_table(variant: Assessment) -> RequirementTable:
    """Return the table without the rows that have no status and take long: the second failure, and planned moves."""
    return variant.derived(_judged_table)


def position_of(row_id: str) -> int:
    """Return a key that sorts subjects in the order of the table."""
    return _POSITIONS.get(row_id, len(_POSITIONS))


def table_without_move(variant: Assessment) -> RequirementTable:
    """Return the table without the rows for planned moves, unless they have a target."""
    return variant.derived(_table_without_move)


def table_before_downtime(variant: Assessment) -> RequirementTable:
    """Return :func:`table_without_evacuation` without the row for availability, which takes longest of all."""
    if variant.design.cluster.targets.availability_percent is None:
        return table_without_evacuation(variant)
    return variant.derived(_table_before_downtime)


def table_without_evacuation(variant: Assessment) -> RequirementTable:
    """Return the table without the row for emptying a site, which needs a long simulation, unless it has a target."""
    return variant.derived(_table_without_evacuation)


def _whole_table(variant: Assessment) -> RequirementTable:
    table = table_without_evacuation(variant)
    return table if table.of(RowId.EVACUATION) else _with_row(variant, table, evacuation_row(variant))


def _table_without_evacuation(variant: Assessment) -> RequirementTable:
    table = table_without_move(variant)
    return table if table.of(RowId.SITE_SWITCH) else _with_row(variant, table, site_switch_row(variant))


def _table_without_move(variant: Assessment) -> RequirementTable:
    return _with_row(variant, judged_table(variant), then_server_row(variant))


def _table_before_downtime(variant: Assessment) -> RequirementTable:
    return table_without_evacuation(variant.without_availability_check())


def _with_row(variant: Assessment, table: RequirementTable, row: RequirementRow | None) -> RequirementTable:
    added = _resting_on(variant, table.rows, filter(None, [row]))
    return replace(table, rows=_in_order((*table.rows, *added)))


def _judged_table(variant: Assessment) -> RequirementTable:
    failures = single_failure_rows(variant)
    candidates = [*failures.rows, patching_row(variant), *condition_rows(variant)]
    if variant.design.vms:
        candidates += [ransomware_row(variant), *link_rows(variant), *capacity_rows(variant)]
    if variant.design.cluster.targets.blackout_ms is not None:
        candidates.append(site_switch_row(variant))
    if has_evacuation_target(variant.design):
        candidates.append(evacuation_row(variant))

    rows = list(filter(None, candidates))
    rows += list(unknown_capacity_rows(variant.design, rows))
    rows = _resting_on(variant, without_unknown_results(variant.design, rows), rows)
    missed_ids = {row.id for row in rows if row.status is Status.MISSED}
    totals = _resting_on(variant, rows, failures.totals)
    findings = (*error_rows(variant, missed_ids), *warning_rows(variant, {row.id for row in rows if row.is_open_point}))
    return RequirementTable(_in_order((*rows, *findings)), tuple(totals))


def _in_order(rows: Iterable[RequirementRow]) -> tuple[RequirementRow, ...]:
    return tuple(sorted(rows, key=lambda row: position_of(row.id)))


def _resting_on(
    variant: Assessment, judged: Sequence[RequirementRow], rows: Iterable[RequirementRow]
) -> list[RequirementRow]:
    """Return the ``rows`` without the results that rest on something unknown, or on a missed row among ``judged``."""
    rows = without_unknown_results(variant.design, rows)
    missed = {row.id: row for row in judged if row.status is Status.MISSED and not row.is_consequence}
    fatal_ids = [RowId.WINDOWS, RowId.DISTANCE, RowId.LATENCY]
    if cannot_mirror(variant.design, variant.demand):
        fatal_ids.insert(0, RowId.BANDWIDTH)

    if cause := next((missed[row_id] for row_id in fatal_ids if row_id in missed), None):
        return [unworkable(row, cause) if _needs_second_copy(row) else row for row in rows]

    link = missed.get(RowId.BANDWIDTH)
    if link is not None and replicated_vms(variant.design) and variant.lacks_bandwidth:
        return [with_lagging_replicas(row, link) if _fails_over(row) else row for row in rows]
    return list(rows)


def _needs_second_copy(row: RequirementRow) -> bool:
    return row.id in _NEEDS_SECOND_COPY or _fails_over(row)


def _fails_over(row: RequirementRow) -> bool:
    """Whether the row's VMs come back from their copies at the other site."""
    figures = row.figures
    if figures is None or figures.recovery is None or figures.recovery.needs_backup:
        return False
    return row.id in {RowId.SITE, RowId.THEN_SERVER} or figures.changes_site
