"""The results that an issued version keeps: rows of its table of requirements, in words and as values to compare.

These are the failures, whose figures the summary quotes, and whatever else is missed. A later release may word a row
differently, so Changes calls it recalculated only if its values differ.
"""

from math import inf

from designer.assessment.assess import Assessment
from designer.assessment.recovery import Means
from designer.assessment.requirement_table.row import RequirementRow, RowId, Status
from designer.assessment.requirement_table.table import requirement_table
from designer.base.texts import Message, with_aside, with_full_stop, with_label
from designer.infrastructure.backup.restore import estimate_text
from designer.model.project_data.baseline import IssuedDocument, ResultValues

_FAILURE_IDS = frozenset({RowId.SERVER, RowId.COMPONENT, RowId.SITE, RowId.THEN_SERVER})
_OUTCOMES = {
    Means.UNAFFECTED: "unaffected",
    Means.ON_SITE: "automatic",
    Means.FAILOVER: "automatic",
    Means.MANUAL: "manual",
    Means.OUTAGE: "outage",
    Means.UNREACHABLE: "outage",
    Means.RESTORE: "restore",
    Means.LOST: "restore",
}
"""The word under which an issued version stores each means of recovery. Projects hold these words, so keep them."""


def rows_by_key(assessment: Assessment) -> dict[str, RequirementRow]:
    """Return one row for each subject, under the key that a version stores it by."""
    if not assessment.design.vms:
        return {}
    table = requirement_table(assessment)
    rows = (table.overall(row.id) for row in table.rows)
    return {f"row-{row.id}": row for row in rows if row is not None}


def kept_rows(assessment: Assessment) -> dict[str, RequirementRow]:
    """Return those of the rows that a version keeps."""
    rows = rows_by_key(assessment)
    return {key: row for key, row in rows.items() if row.id in _FAILURE_IDS or row.status is Status.MISSED}


def result_text(row: RequirementRow) -> Message:
    """Quote the row's result, and say if it is missed. Whether it is open depends on the other variants too."""
    if row.status is Status.MISSED:
        return with_aside(row.whole_result, row.status_text)
    return row.whole_result


def printed_results(assessment: Assessment) -> dict[str, Message]:
    """Return a sentence for each row that a version keeps."""
    rows = kept_rows(assessment)
    return {key: with_full_stop(with_label(row.subject, result_text(row))) for key, row in rows.items()}


def result_values(assessment: Assessment) -> tuple[ResultValues, ...]:
    """Return the same rows as values, for a version to store and to compare later."""
    return tuple(_values(key, row) for key, row in kept_rows(assessment).items())


def differing_results(issued: IssuedDocument, assessment: Assessment) -> set[str]:
    """Return the keys of the results that now have other values than in the version.

    A version that kept none of these rows has nothing to compare.
    """
    then = {values.key: values for values in issued.result_values}
    now = {values.key: values for values in result_values(assessment)}
    if then.keys().isdisjoint(now):
        return set()
    differing = then.keys() ^ now.keys()

    # A difference that is too small to change the words does not count either.
    printed, words = issued.results_in("en"), printed_results(assessment)
    for key in then.keys() & now.keys():
        if printed.get(key) != str(words[key]) and not _agree(then[key], now[key]):
            differing.add(key)
    return differing


def _values(key: str, row: RequirementRow) -> ResultValues:
    recovery = row.figures.recovery if row.figures else None
    outcomes = [_OUTCOMES[recovery.means]] if recovery else []
    if row.status is Status.MISSED:
        outcomes.append(row.status.value)
    values = ResultValues(key=key, outcome=", ".join(outcomes))
    if recovery is None:
        return values

    times_s = {float(time_s) for time_s in (recovery.time_s, recovery.loss_s) if 0 < time_s < inf}
    return values.evolve(count=recovery.count, times_s=tuple(sorted(times_s)))


def _agree(then: ResultValues, now: ResultValues) -> bool:
    """Whether a result's stored values still hold. Times are compared as they are printed, to two digits."""
    times_then = {str(estimate_text(time_s)) for time_s in then.times_s}
    times_now = {str(estimate_text(time_s)) for time_s in now.times_s}
    return (then.outcome, then.count, times_then) == (now.outcome, now.count, times_now)
