"""Which requirements have a row in the overview, what the row is called, and what stands for a variant without it."""

from collections.abc import Sequence

from designer.assessment.requirement_table.failure_results import SUBJECTS
from designer.assessment.requirement_table.memory_row import memory_subject
from designer.assessment.requirement_table.move_rows import SITE_SWITCH
from designer.assessment.requirement_table.patching_row import PATCHING
from designer.assessment.requirement_table.row import NOT_ASSESSED, RowId
from designer.assessment.requirement_table.table import RequirementTable
from designer.base.texts import Message, msg
from designer.infrastructure.storage.racks import is_campus_among_sites, worded_for
from designer.model.design import Design

_FIXED_IDS = (
    RowId.SERVER,
    RowId.PATCHING,
    RowId.COMPONENT,
    RowId.SITE,
    RowId.MEMORY,
    RowId.THEN_SERVER,
    RowId.SITE_SWITCH,
)
_OF_TWO_SITES = frozenset({RowId.THEN_SERVER, RowId.SITE_SWITCH})
_ALWAYS_NEWS = frozenset({RowId.RANSOMWARE, RowId.VOTES})
"""The subjects that the overview has as soon as one variant has a row for them."""
_NOT_REPLICATED = msg("nothing is replicated")
_WITHOUT_ROW = {
    RowId.RUNNING: msg("all VMs run"),
    RowId.COMPONENT: msg("no such part is drawn"),
    RowId.RANSOMWARE: msg("no backup is planned"),
    RowId.EVACUATION: msg("not possible by live migration"),
    RowId.CPU: msg("sufficient, and no target is set"),
    RowId.DISK: msg("sufficient, and no target is set"),
    RowId.DATA_REDUCTION: msg("none is assumed"),
    RowId.BANDWIDTH: _NOT_REPLICATED,
    RowId.DISTANCE: msg("no limit is exceeded"),
    RowId.LATENCY: msg("no limit applies"),
    RowId.WRITE_LATENCY: msg("not noticeably slowed"),
    RowId.STORAGE: msg("accepted by the client"),
    RowId.WINDOWS: msg("suits the storage, and is supported"),
    RowId.VENDOR_SUPPORT: msg("no confirmation is needed"),
    RowId.VOTES: msg("set as Microsoft advises"),
}


def fixed_ids(designs: Sequence[Design]) -> list[RowId]:
    """Return the subjects that an overview of these variants has, whatever their results are."""
    has_two_sites = not all(design.is_single_site for design in designs)
    return [row_id for row_id in _FIXED_IDS if has_two_sites or row_id not in _OF_TWO_SITES]


def overview_ids(designs: Sequence[Design], tables: Sequence[RequirementTable]) -> list[RowId]:
    """Return the subjects of the overview, in the order of the table of requirements."""
    shown_ids = set(fixed_ids(designs))
    for table in tables:
        for row in table.rows:
            slows_writes = row.kind == "slowed"
            if not row.is_finding and (row.is_open_point or row.id in _ALWAYS_NEWS or slows_writes):
                shown_ids.add(RowId(row.id))
    return [row_id for row_id in RowId if row_id in shown_ids]


def title_of(row_id: RowId, designs: Sequence[Design], tables: Sequence[RequirementTable]) -> Message:
    """Name the subject. Beside variants with two sites, neither racks nor a single site decide its name."""
    if row_id in SUBJECTS:
        return worded_for(SUBJECTS[row_id], *designs)
    if row_id is RowId.SITE_SWITCH:
        return worded_for(SITE_SWITCH, *designs)
    if row_id is RowId.PATCHING:
        return PATCHING

    def is_unusual(design: Design) -> tuple[bool, bool]:
        return design.is_single_site, is_campus_among_sites(design, designs)

    if row_id is RowId.MEMORY:
        return memory_subject(min(designs, key=is_unusual))
    with_row = [(design, table) for design, table in zip(designs, tables, strict=True) if table.of(row_id)]
    _, table = min(with_row, key=lambda pair: is_unusual(pair[0]))
    return table.of(row_id)[0].subject


def text_without_row(design: Design, row_id: RowId) -> Message:
    """Say what holds for a variant whose table has no row for this subject."""
    if design.is_single_site and row_id in {RowId.SITE_SWITCH, RowId.EVACUATION}:
        return msg("not possible with one site")
    if row_id is RowId.VOTES and all(node.votes for node in design.nodes):
        return msg("every server has a vote")
    return _WITHOUT_ROW.get(row_id, NOT_ASSESSED)
