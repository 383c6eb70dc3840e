"""Take the verdict and the figures from the rows that depend on something unknown.

The rows are first worked out for the placeholders, like any others. If a host's memory is unknown, the row of a failed
server then becomes open, reads "unknown", and asks for that memory.
"""

from collections.abc import Iterable, Iterator

from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.capacity_rows import SUFFICIENT, capacity_subjects
from designer.assessment.requirement_table.row import RequirementRow, RowId, Status
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.unknowns import DECIDE_FAILOVER, DECIDE_REPLICATION, DECIDE_RESTARTS, UNKNOWN, Unknown, unknowns_of
from designer.planning.assumed_sizes import unknown_values

_KIND = "unknown"
_DEPENDS_ON: dict[str, frozenset[Unknown]] = {
    RowId.SERVER: DECIDE_RESTARTS,
    RowId.PATCHING: DECIDE_RESTARTS,
    RowId.COMPONENT: DECIDE_FAILOVER,
    RowId.SITE: DECIDE_FAILOVER,
    RowId.THEN_SERVER: DECIDE_FAILOVER,
    RowId.AVAILABILITY: DECIDE_FAILOVER,
    RowId.SITE_SWITCH: DECIDE_RESTARTS,
    RowId.EVACUATION: DECIDE_RESTARTS | {Unknown.LINK_BANDWIDTH},
    RowId.MEMORY: frozenset({Unknown.HOST_MEMORY}),
    RowId.CPU: frozenset({Unknown.HOST_CORES}),
    RowId.DISK: frozenset({Unknown.STORAGE, Unknown.HOST_DRIVES, Unknown.ARRAY_CAPACITY}),
    RowId.BANDWIDTH: DECIDE_REPLICATION | {Unknown.LINK_BANDWIDTH},
    RowId.LATENCY: DECIDE_REPLICATION | {Unknown.LINK_LATENCY},
    RowId.WRITE_LATENCY: DECIDE_REPLICATION | {Unknown.LINK_LATENCY},
    RowId.STORAGE: frozenset({Unknown.STORAGE}),
}
"""The values without which each row has no result."""
_REQUIRED: dict[str, Message] = {RowId.BANDWIDTH: SUFFICIENT, RowId.LATENCY: msg("within the product's limit")}
"""What is required in the rows whose limits are those of the placeholder."""
_NAMED_IN_OPEN_POINTS = frozenset({RowId.SERVER, RowId.SITE, RowId.MEMORY, RowId.CPU})
"""One unknown value opens many rows. Its open point names only these, unless it opens none of them."""


def is_unknown(row: RequirementRow | None) -> bool:
    return row is not None and row.kind == _KIND


def without_unknown_results(design: Design, rows: Iterable[RequirementRow]) -> list[RequirementRow]:
    """Return the rows, with "unknown" in place of each result that depends on a value which the design lacks."""
    unknowns = unknowns_of(design)
    checked = []
    for row in rows:
        lacking = [unknown for unknown in unknowns if unknown in _DEPENDS_ON.get(row.id, ())]
        # A volume that is too small for its VMs is so on an array of any capacity.
        is_missed_anyway = lacking == [Unknown.ARRAY_CAPACITY] and row.status is Status.MISSED
        checked.append(_as_unknown(design, row, lacking[0]) if lacking and not is_missed_anyway else row)
    return checked


def unknown_capacity_rows(design: Design, rows: Iterable[RequirementRow]) -> Iterator[RequirementRow]:
    """Yield a row for each part of unknown size that has none among ``rows``. It must suffice even without a target."""
    present = {row.id for row in rows}
    unknowns = unknowns_of(design)
    for row_id, subject in capacity_subjects(design).items():
        if design.vms and row_id not in present and not _DEPENDS_ON[row_id].isdisjoint(unknowns):
            yield RequirementRow(row_id, subject, SUFFICIENT, UNKNOWN)


def _as_unknown(design: Design, row: RequirementRow, lacking: Unknown) -> RequirementRow:
    (value,) = unknown_values(design, [lacking])
    return RequirementRow(
        row.id,
        row.subject,
        _REQUIRED.get(row.id, row.required),
        UNKNOWN,
        Status.OPEN,
        actions.provide(value),
        tier=row.tier,
        kind=_KIND,
        assumed_facts=row.assumed_facts,
        is_consequence=row.id not in _NAMED_IN_OPEN_POINTS,
    )
