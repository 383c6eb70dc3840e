"""Find the sizes in a list of VMs that are not understood, can be read in two ways, or are implausible."""

import re
from collections.abc import Iterator

from designer.base.texts import Message, msg
from designer.base.units import memory_text
from designer.importing.column_mapping import Field
from designer.importing.parsing.table import InventoryRow, text_of
from designer.importing.parsing.units import LEAST_MIB_PER_VCPU
from designer.importing.readers.list_columns import MappedTable

NOT_UNDERSTOOD = msg("A size or quantity in each is not understood, and is not read.")
_GROUPED = re.compile(r"[1-9][.,]\d{3}")
_MOST_MIB_PER_VCPU = 128 * 1024
_LEAST_DISK_MIB, _MOST_DISK_MIB = 10 * 1024, 64 << 20
"""The latter is the limit of a VHDX file."""


def size_problems(mapped: MappedTable) -> Iterator[tuple[InventoryRow, Message, Message]]:
    """Yield the rows with a problem, worded for that row and for many."""
    odd_units = wrong_units(mapped)
    for row in mapped.table:
        if problems := next(_cell_problems(mapped, row), None):
            yield row, *problems
            continue
        for field, problem in _implausible(mapped, row):
            if field not in odd_units:
                yield row, problem, msg("Their sizes are implausible for their vCPUs.")


def wrong_units(mapped: MappedTable) -> dict[Field, Message]:
    """Return the sizes that are implausible in most rows, which points to their unit, each with an example."""
    problems: dict[Field, list[Message]] = {Field.MEMORY: [], Field.DISK: []}
    rows = list(filter(mapped.name, mapped.table))
    for row in rows:
        for field, problem in _implausible(mapped, row):
            problems[field].append(problem)
    return {field: own[0] for field, own in problems.items() if len(own) > max(1, len(rows) / 2)}


def _cell_problems(mapped: MappedTable, row: InventoryRow) -> Iterator[tuple[Message, Message]]:
    for field, text in mapped.unreadable(row):
        has_other_disks = field is Field.DISK and mapped.size_mib(row, field) is not None
        if any(map(str.isdigit, text)) or (mapped.name(row) and not has_other_disks):
            problem = msg("“{text}” is not understood as a size or quantity, and is not read.", text=text[:40])
            yield problem, NOT_UNDERSTOOD
    for column in mapped.columns.get(Field.DISK, ()):
        text = text_of(row.at(column))
        is_in_gib = column.unit in {"gb", "gib"}
        if is_in_gib and _GROUPED.fullmatch(text) and (row.size_at(column) or 0) < _LEAST_DISK_MIB:
            problem = msg(
                "“{text}” is read as a decimal number. If it means thousands, remove the separator.", text=text
            )
            yield (
                problem,
                msg("Their disk sizes are read as decimal numbers. If they mean thousands, remove the separator."),
            )


def _implausible(mapped: MappedTable, row: InventoryRow) -> Iterator[tuple[Field, Message]]:
    vcpus, memory_mib = mapped.vcpus(row), mapped.size_mib(row, Field.MEMORY)
    if vcpus and memory_mib:
        # Many vCPUs with less than half a GiB each suggest swapped columns, unless the memory may grow.
        may_grow = not mapped.columns.keys().isdisjoint({Field.DYNAMIC, Field.MAXIMUM, Field.ASSIGNED})
        least_mib = LEAST_MIB_PER_VCPU / 2 if may_grow else 512 if vcpus >= 8 else LEAST_MIB_PER_VCPU
        if not least_mib <= memory_mib / vcpus < _MOST_MIB_PER_VCPU:
            memory = memory_text(round(memory_mib))
            yield Field.MEMORY, msg("{memory} of memory is implausible (vCPUs: {vcpus}).", memory=memory, vcpus=vcpus)
    disk_mib = mapped.size_mib(row, Field.DISK)
    is_guessed = any(column.position in mapped.guessed for column in mapped.columns.get(Field.DISK, ()))
    least_mib = min(_LEAST_DISK_MIB * (3 if is_guessed else 1), memory_mib or 0)
    if disk_mib and mapped.name(row) and not least_mib <= disk_mib <= _MOST_DISK_MIB:
        yield Field.DISK, msg("A disk size of {disk} is implausible.", disk=memory_text(round(disk_mib)))
