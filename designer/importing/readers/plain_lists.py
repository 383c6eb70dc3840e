"""Reader for lists of VMs and hosts that people type or script, as delimited text or on the sheets of a workbook.

A file is cut into *parts*, one for each table on each sheet. A part's columns are mapped to fields, and its rows are
checked, which leaves out totals and raises questions. The parts that list VMs or hosts then make one inventory.

A file may have more rows than a design can have VMs. Its columns are then mapped from the first rows alone, and
``LongList`` narrows the tables to the chosen scope before the rest is read.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from copy import replace
from functools import partial
from pathlib import PurePath

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.importing.column_mapping import (
    NO_CHOICES,
    UNITS,
    ColumnChoices,
    Concern,
    Field,
    MappedColumn,
    RowChoice,
    SheetMapping,
    TableMapping,
)
from designer.importing.inventory import Host, Inventory, Origin, Skipped, Subject
from designer.importing.parsing import errors
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.headings import is_same_heading
from designer.importing.parsing.name_ranges import vms_named
from designer.importing.parsing.table import STRUCK_ROW, InventoryRow, InventoryTable, text_of
from designer.importing.processors import cpu_vendor_of, era_of
from designer.importing.questions import Question
from designer.importing.readers.accounting import sheet_mapping, skipped_rows
from designer.importing.readers.checks.column_questions import column_questions, sheet_questions
from designer.importing.readers.checks.long_lists import SAMPLE_ROWS, LongList
from designer.importing.readers.checks.row_questions import TableLocation, checked_rows, row_keys
from designer.importing.readers.list_columns import MappedTable, chosen_fields, map_table, tables_in
from designer.importing.readers.list_notes import UNIT_NAMES, assumptions_of
from designer.importing.readers.vm_lists import copy_names, is_host, merge_vms
from designer.importing.scope.conditions import in_scope
from designer.importing.selection import OUT_OF_SCOPE
from designer.model.project_data.last_import import ImportAnswers
from designer.planning.blueprint import MAX_VMS

_MOST_PREVIEWED = 50
_NO_HOST = re.compile(r"switch|router|firewall|storage|\bpdu\b|\bups\b|patch|přepínač|\bpole\b", re.IGNORECASE)


class _Part(Struct, frozen=True):
    """A table of a sheet, or a sheet without one; ``reason`` says why it is not read."""

    sheet: str
    mapped: MappedTable | None = None
    reason: Message | None = None
    questions: tuple[Question, ...] = ()
    whole: InventoryTable | None = None
    """The table, while only its first rows are mapped."""


class PlainList:
    """The tables of a file, read with the user's choices."""

    def __init__(self, contents: Contents, choices: ColumnChoices = NO_CHOICES) -> None:
        self._contents = contents
        self._choices = choices
        is_long = sum(len(contents.sheet(name).rows) for name in contents.sheet_names) > MAX_VMS
        parts = [part for name in contents.sheet_names for part in self._parts_of(name, is_sampled=is_long)]
        self._long = _long_list(parts, choices)
        parts = _without_unrelated([self._completed(part) for part in parts])
        self._parts = [self._checked(part) for part in parts]
        self._read = [part.mapped for part in self._parts if part.mapped is not None and part.reason is None]

    @property
    def is_recognised(self) -> bool:
        return bool(self._read)

    @property
    def mapping(self) -> TableMapping:
        return TableMapping(
            tuple(map(_described, self._parts)), is_adjustable=True, scope=self._long.columns if self._long else ()
        )

    def check_choices(self) -> None:
        """Raise ``InventoryUnreadable`` if the user names a sheet, heading or row that the file does not have."""
        names = self._contents.sheet_names
        for sheet in self._choices.sheets:
            if not any(_is_same_sheet(sheet, name) for name in names):
                raise errors.no_such_sheet(self._contents.name, sheet, tuple(filter(None, names)))
        tables = [(part.sheet, part.mapped.table) for part in self._parts if part.mapped is not None]
        for choice in self._choices.columns:
            if not any(chosen_fields(table, ColumnChoices((choice,))) for _, table in tables):
                heads = tuple(head for _, table in tables for head in table.labels)
                raise errors.no_such_column(self._contents.name, choice[0], heads)
        rows = ((sheet, row.number) for sheet, table in tables for row, _ in table.judged_rows)
        keys = {*Concern, *(key for row in rows for key in row_keys(*row))} if self._choices.rows else set()
        for key, _ in self._choices.rows:
            if key.casefold() not in keys:
                raise errors.no_such_row(self._contents.name, key)

    def answers(self) -> ImportAnswers:
        """Return the choices in a form that does not depend on the order of columns and rows."""
        choices, units = self._choices, dict(self._choices.units)
        fields = {
            mapped.table.labels[place]: str(field or "")
            for mapped in self._read
            for place, field in chosen_fields(mapped.table, choices).items()
        }
        rows = {key.casefold(): str(choice) for key, choice in choices.rows}
        named = self._named_rows() if rows else ()
        return ImportAnswers(
            columns=tuple(sorted(fields.items())),
            units=tuple((heading, units[field]) for heading, field in self._sizes().items() if field in units),
            sheets=choices.sheets,
            rows=tuple((name, rows[key]) for name, keys in named for key in reversed(keys) if key in rows),
            states=choices.states,
            joined_disks=choices.joined_disks or "",
        )

    @classmethod
    def recall(cls, contents: Contents, answers: ImportAnswers) -> ColumnChoices:
        """Undo :meth:`answers` for what this file has. Among several sheets, one of the chosen ones must remain."""
        names = contents.sheet_names
        sheets = tuple(sheet for sheet in answers.sheets if any(_is_same_sheet(sheet, name) for name in names))
        choices = replace(
            ColumnChoices.remembered(answers), sheets=sheets or (answers.sheets if len(names) > 1 else ())
        )
        listing, units, rows = cls(contents, choices), dict(answers.units), dict(answers.rows)
        heads = [head for part in listing._parts if part.mapped is not None for head in part.mapped.table.labels]
        return replace(
            choices,
            columns=tuple(pair for pair in choices.columns if any(is_same_heading(pair[0], head) for head in heads)),
            units=tuple((field, units[head]) for head, field in listing._sizes().items() if units.get(head) in UNITS),
            rows=tuple(
                (keys[0].removeprefix(":"), RowChoice(rows[name]))
                for name, keys in listing._named_rows()
                if rows.get(name) in tuple(RowChoice)
            ),
        )

    def _sizes(self) -> dict[str, Field]:
        return {mapped.heading(field): field for mapped in self._read for field in mapped.columns if field.is_size}

    def _named_rows(self) -> Iterator[tuple[str, tuple[str, ...]]]:
        """Yield a lasting name for each row, with its keys in a choice. Namesakes are told apart by their cells."""
        yield from ((f"*{concern}", (str(concern),)) for concern in Concern)
        rows = [
            (part.sheet, part.mapped.name(row), row)
            for part in self._parts
            if part.mapped is not None and part.reason is None
            for row, _ in part.mapped.table.judged_rows
        ]
        uses, seen = Counter(name for _, name, _ in rows), Counter[str]()
        for sheet, name, row in rows:
            text = name if name and uses[name] == 1 else " ".join(sorted(map(text_of, row.cells)))
            seen[text] += 1
            yield f"{text} #{seen[text]}", row_keys(sheet, row.number)

    def inventory(self, product: str) -> Inventory:
        """Read the hosts and VMs. Raises ``InventoryUnreadable`` if there are none or a unit is unclear."""
        self._check_length()
        self._check_units()
        self._check_copies()
        hosts, skipped_hosts = _hosts(self._read)
        guests = merge_vms([mapped for mapped in self._read if mapped.has_vms])
        if not hosts and not guests.machines:
            raise errors.empty(self._contents.name)
        return Inventory(
            Origin(product),
            hosts,
            tuple(guests.machines.values()),
            skipped=(*guests.skipped, *skipped_hosts, *self._unread_rows()),
            assumptions=assumptions_of(self._read),
            questions=self._questions(),
        )

    def _check_length(self) -> None:
        if self._long is None:
            return
        if self._long.is_empty:
            raise errors.nothing_in_scope()
        if self._long.is_too_long:
            raise errors.too_many_vms(self._long.count, MAX_VMS)

    def _check_units(self) -> None:
        for mapped in self._read:
            for place in mapped.mixed:
                raise errors.mixed_units(self._contents.name, mapped.table.heads[place])

    def _check_copies(self) -> None:
        """A row stands for several VMs by its quantity, or by a name such as “web01-04”."""
        with_copies = [mapped for mapped in self._read if Field.QUANTITY in mapped.columns or mapped.expanded]
        copies = sum(_copies(mapped, row) for mapped in with_copies for row in mapped.table)
        if copies > errors.MOST_COPIES:
            first_table = with_copies[0]
            if first_table.expanded:
                raise errors.too_many_in_names(self._contents.name, first_table.heading(Field.NAME))
            raise errors.too_many_copies(self._contents.name, first_table.heading(Field.QUANTITY))

    def _unread_rows(self) -> Iterator[Skipped]:
        """Yield the rows that are no entries, and those by which a long list was narrowed."""
        for mapped in self._read:
            subject = Subject.HOST if mapped.has_hosts else Subject.VM
            yield from (entry for entry in skipped_rows(mapped.table, subject) if entry.reason != STRUCK_ROW)
            struck = (mapped.name(row) for row, reason in mapped.table.judged_rows if reason == STRUCK_ROW)
            yield from (Skipped(subject, name, STRUCK_ROW) for name in dict.fromkeys(struck) if name)
        if self._long:
            for name in self._long.left_out:
                yield Skipped(Subject.VM, name, OUT_OF_SCOPE)

    def _questions(self) -> tuple[Question, ...]:
        sheets = [(part.sheet, part.mapped) for part in self._parts if part.mapped is not None and part.reason is None]
        questions = list(sheet_questions(sheets, self._choices))
        for part in self._parts:
            questions += part.questions
        return tuple(dict.fromkeys(questions))

    def _completed(self, part: _Part) -> _Part:
        if part.whole is None or part.mapped is None or (self._long and self._long.is_too_long):
            return part
        table = self._long.narrowed(part.whole, part.mapped) if self._long and part.mapped.has_vms else part.whole
        return replace(part, mapped=self._mapped(part.sheet, table), whole=None)

    def _checked(self, part: _Part) -> _Part:
        """Check the reading of a table, and apply the user's choices of rows."""
        if part.mapped is None or part.reason is not None:
            return part
        lines = self._contents.sheet(part.sheet)
        place = TableLocation(part.sheet, lines.hidden, lines.struck)
        mapped, row_questions = checked_rows(part.mapped, place, self._choices, partial(self._mapped, part.sheet))
        questions = [*column_questions(mapped, part.sheet, self._choices), *row_questions]
        out_of_scope = self._rows_out_of_scope(mapped)
        relevant = [
            question for question in questions if not question.rows or not out_of_scope.issuperset(question.rows)
        ]
        return replace(part, mapped=mapped, questions=tuple(relevant))

    def _rows_out_of_scope(self, mapped: MappedTable) -> set[int]:
        if not self._choices.where or not mapped.has_vms:
            return set()
        rows = [row for row in mapped.table if mapped.name(row)]
        # Another table may have the column or the value that a condition names.
        conditions = [replace(condition, is_strict=False) for condition in self._choices.where]
        passed = in_scope([mapped.cells(row) for row in rows], conditions)
        return {row.number for row, is_in_scope in zip(rows, passed, strict=True) if not is_in_scope}

    def _mapped(self, sheet: str, table: InventoryTable) -> MappedTable:
        return map_table(table, self._choices, sheet or PurePath(self._contents.name).stem)

    def _parts_of(self, name: str, *, is_sampled: bool) -> Iterator[_Part]:
        book, chosen = self._contents.workbook, self._choices.sheets
        reason = None
        if chosen and not any(_is_same_sheet(sheet, name) for sheet in chosen):
            reason = msg("not selected")
        elif not chosen and book is not None and book.is_hidden(name):
            reason = msg("hidden sheet")
        tables = list(tables_in(self._contents.sheet(name), self._choices))
        if not tables and book is not None:
            yield _Part(name, reason=msg("empty sheet"))
        for table in tables:
            mapped = self._mapped(name, replace(table, rows=table.rows[:SAMPLE_ROWS]) if is_sampled else table)
            is_list = _is_list(mapped) or (mapped.has_vms and bool(chosen or self._choices.columns))
            yield _Part(
                name,
                mapped,
                reason or (None if is_list else msg("no list of VMs or hosts")),
                whole=table if is_sampled else None,
            )


def _long_list(parts: Sequence[_Part], choices: ColumnChoices) -> LongList | None:
    """Return None unless the lists of VMs alone have too many rows."""
    sampled = [(part.whole, part.mapped) for part in parts if part.whole and part.mapped and not part.reason]
    vm_lists = [(table, mapped) for table, mapped in sampled if mapped.has_vms]
    row_count = sum(len(table.rows) for table, _ in vm_lists)
    return LongList(vm_lists, choices) if row_count > MAX_VMS else None


def _copies(mapped: MappedTable, row: InventoryRow) -> int:
    several = vms_named(mapped.name(row), is_requested=True) if row.number in mapped.expanded else None
    return (mapped.count(row, Field.QUANTITY) or 0) if several is None else several.count


def _is_same_sheet(typed: str, name: str) -> bool:
    return typed.strip().casefold() == name.strip().casefold()


def _is_list(mapped: MappedTable) -> bool:
    if mapped.has_hosts:
        return len(mapped.columns) > 1
    return mapped.has_vms and (mapped.has_sizes or Field.DISK in mapped.columns or Field.HOST in mapped.columns)


def _without_unrelated(parts: Sequence[_Part]) -> list[_Part]:
    """Beside proper lists of VMs, read a table of only names and disks if it is about those VMs, not about volumes."""
    vm_names = {name for part in parts for name in _names_in(part, with_sizes=True)}
    if not vm_names:
        return list(parts)
    judged = []
    for part in parts:
        names = _names_in(part, with_sizes=False)
        is_unrelated = bool(names) and names.isdisjoint(vm_names)
        judged.append(replace(part, reason=msg("no list of VMs or hosts")) if is_unrelated else part)
    return judged


def _names_in(part: _Part, *, with_sizes: bool) -> set[str]:
    """Return the names in lower case, if the part is read as a list of VMs with sizes, or as one without."""
    mapped = part.mapped
    if mapped is None or part.reason is not None or not mapped.has_vms or mapped.has_sizes is not with_sizes:
        return set()
    return {mapped.text(row, Field.NAME).casefold() for row in mapped.table}


def _described(part: _Part) -> SheetMapping:
    mapped = part.mapped
    if mapped is None:
        return SheetMapping(part.sheet, reason=part.reason)
    labels = mapped.table.labels
    columns = {
        column.position: MappedColumn(
            labels[column.position],
            field,
            UNIT_NAMES[column.unit or "gib"] if field.is_size else "",
            is_unit_guessed=column.position in mapped.guessed,
            is_used=field is not Field.ROLE or mapped.has_hosts or any(is_host(mapped, row) for row in mapped.table),
        )
        for field, own in mapped.columns.items()
        for column in own
    }
    used = {place: column for place, column in columns.items() if column.is_used}
    in_doubt = {number for question in part.questions for number in question.rows[:_MOST_PREVIEWED]}
    sheet = sheet_mapping(part.sheet, mapped.table, used, in_doubt)
    rows = len(part.whole.rows) if part.whole else sheet.rows
    return replace(sheet, rows=rows, has_hosts=mapped.has_hosts, reason=part.reason)


def _hosts(tables: Sequence[MappedTable]) -> tuple[tuple[Host, ...], list[Skipped]]:
    """Read the lists of hosts, and the rows that a list of VMs marks as hosts."""
    hosts: dict[str, Host] = {}
    skipped = []
    copies = Counter[str]()
    for mapped in tables:
        for row in (row for row in mapped.table if mapped.has_hosts or is_host(mapped, row)):
            name = mapped.name(row)
            if not name:
                skipped.append(Skipped(Subject.HOST, "–", msg("no name")))
            elif _NO_HOST.search(mapped.text(row, Field.ROLE)):
                skipped.append(Skipped(Subject.HOST, name, msg("not a virtualisation host")))
            elif not (names := copy_names(name, mapped.count(row, Field.QUANTITY), copies)):
                skipped.append(Skipped(Subject.HOST, name, msg("quantity is 0")))
            elif any(own.casefold() in hosts for own in names):
                skipped.append(Skipped(Subject.HOST, name, msg("listed more than once")))
            else:
                host = _host(mapped, row, name)
                hosts |= {own.casefold(): host if own == name else replace(host, name=own, address="") for own in names}
    return tuple(hosts.values()), skipped


def _host(mapped: MappedTable, row: InventoryRow, name: str) -> Host:
    sockets, cores = mapped.count(row, Field.SOCKETS), mapped.count(row, Field.CORES) or mapped.count(row, Field.VCPUS)
    if cores and not sockets:
        sockets = 2 - cores % 2
    processor, memory_mib = mapped.text(row, Field.PROCESSOR), mapped.size_mib(row, Field.MEMORY)
    return Host(
        name=name,
        site=mapped.text(row, Field.SITE),
        cluster=mapped.text(row, Field.CLUSTER),
        address=mapped.text(row, Field.ADDRESS),
        hardware=f"{mapped.text(row, Field.MANUFACTURER)} {mapped.text(row, Field.MODEL)}".strip(),
        processor=processor,
        processor_maker=cpu_vendor_of(processor),
        sockets=sockets,
        cores_per_socket=mapped.count(row, Field.CORES_PER_SOCKET) or (cores // sockets if cores and sockets else None),
        memory_mib=None if memory_mib is None else round(memory_mib),
        era=era_of(mapped.text(row, Field.SYSTEM)),
    )
