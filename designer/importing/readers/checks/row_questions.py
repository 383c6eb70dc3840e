"""Question the rows of a list that may be misread, and apply the user's choices of rows.

Each check yields *doubts*: a row, and a concern such as "hidden" or "total". The user answers for one row, as in
``--row 5=skip``, or for all rows with a concern, as in ``--row hidden=skip``; the answer for the row wins. A doubt
without an answer becomes a question. Its row is read meanwhile, unless it is certainly a total or its name is struck
through. Two kinds have no reading meanwhile and need an answer: a name that stands for several VMs, and joined disks.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from copy import replace
from functools import partial
from itertools import pairwise

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.base.units import memory_text
from designer.importing.column_mapping import ColumnChoices, Concern, DiskReading, Field, RowChoice
from designer.importing.parsing.name_ranges import vms_named
from designer.importing.parsing.table import GROUP_ROW, STRUCK_ROW, TOTAL_ROW, InventoryRow, InventoryTable
from designer.importing.questions import Answer, Question, row_key
from designer.importing.readers.checks.sizes import NOT_UNDERSTOOD, size_problems
from designer.importing.readers.checks.totals import Total, name_shape, totals_in
from designer.importing.readers.joined_disks import JoinedDisks
from designer.importing.readers.list_columns import MappedTable
from designer.importing.readers.unread_sizes import unread_sizes
from designer.importing.readers.vm_lists import disk_subtotals

_MOST_APART = 5
"""More rows with the same kind of problem share one question."""
_MOST_ASSUMED = 50
"""So many certain totals get a question each, and the further ones share one."""
_LEFT_OUT = msg("left out on request")
_LABELS = {RowChoice.TAKE: msg("Take as it is"), RowChoice.SKIP: msg("Leave out")}
_LABELS_OF_SEVERAL = {
    RowChoice.EXPAND: msg("Take as several VMs"),
    RowChoice.TAKE: msg("Take as one VM"),
    RowChoice.SKIP: msg("Leave out"),
}
_SKIP_REASONS = {Concern.TOTAL: TOTAL_ROW, Concern.STRUCK: STRUCK_ROW}


class TableLocation(Struct, frozen=True):
    """A table's sheet, the numbers of its hidden rows, and the positions of its struck-through cells by row."""

    sheet: str
    hidden: frozenset[int]
    struck: Mapping[int, frozenset[int]]


class _Doubt(Struct, frozen=True):
    """A row's problem, and its wording for many rows. ``is_skipped`` means that the row is certainly no entry."""

    row: InventoryRow
    concern: Concern
    problem: Message
    shared: Message
    is_skipped: bool = False


def row_keys(sheet: str, number: int) -> tuple[str, str]:
    """Return the two ways to name a row in a choice, in lower case."""
    return f"{sheet.casefold()}:{number}", str(number)


def checked_rows(
    mapped: MappedTable,
    place: TableLocation,
    choices: ColumnChoices,
    map_again: Callable[[InventoryTable], MappedTable],
) -> tuple[MappedTable, list[Question]]:
    """Leave out the totals and the rows that the user skips, and return the questions about the others."""
    answers = _RowAnswers(mapped, place.sheet, choices)

    def without_skipped(latest: MappedTable, doubts: Sequence[_Doubt]) -> MappedTable:
        reasons = {doubt.row.number: _SKIP_REASONS[doubt.concern] for doubt in doubts if doubt.concern in _SKIP_REASONS}
        verdicts = _verdicts(mapped, answers.decisions(doubts), reasons)
        if verdicts == latest.table.verdicts:
            return latest
        again = map_again(replace(mapped.table, verdicts=verdicts))
        # Disks that were added up no longer look joined.
        return replace(
            again, joined=(*(joined for joined in mapped.joined if len(joined.readings) == 1), *again.joined)
        )

    # 1. The totals and the struck rows go first, because they distort the guess of a column's unit.
    rows = {row.number: row for row in mapped.table}
    doubts = [_total(rows[total.number], total) for total in totals_in(mapped)]
    doubts += _struck_rows(mapped, place)
    without_totals = without_skipped(mapped, doubts)

    # 2. Check the remaining rows. None is questioned as a total twice.
    raised = {(doubt.row.number, doubt.concern) for doubt in doubts}
    doubts += [doubt for doubt in _doubts(without_totals, place) if (doubt.row.number, doubt.concern) not in raised]
    checked = without_skipped(without_totals, doubts)

    # 3. Ask what the user has not answered.
    decisions = answers.decisions(doubts)
    open_doubts = [doubt for doubt in doubts if answers.is_open(doubt, decisions)]
    questions = list(_questions(open_doubts, checked, place.sheet))
    questions += (_joined_question(joined, place.sheet) for joined in checked.joined if len(joined.readings) > 1)
    expanded = frozenset(number for number, choice in decisions.items() if choice is RowChoice.EXPAND)
    # Whoever takes a row in spite of its struck name takes its sizes too.
    taken = {doubt.row.number for doubt in doubts if doubt.concern is Concern.STRUCK and doubt.is_skipped}
    struck = {number: cells for number, cells in place.struck.items() if number not in taken}
    return replace(checked, expanded=expanded, sheet=place.sheet, struck=struck), questions


class _RowAnswers:
    """The user's choices for the rows of one table."""

    def __init__(self, mapped: MappedTable, sheet: str, choices: ColumnChoices) -> None:
        self._by_key = {key.casefold(): choice for key, choice in choices.rows}
        self._by_row: dict[int, RowChoice] = {}
        for row, _ in mapped.table.judged_rows:
            for key in row_keys(sheet, row.number):
                if key in self._by_key:
                    self._by_row.setdefault(row.number, self._by_key[key])

    def decisions(self, doubts: Sequence[_Doubt]) -> dict[int, RowChoice]:
        """Return what is done with each row that has an answer or is certainly no entry."""
        decisions = dict(self._by_row)
        for doubt in doubts:
            number = doubt.row.number
            if number in self._by_row:
                continue
            choice = self._by_key.get(doubt.concern)
            if doubt.is_skipped and (choice is None or doubt.concern is not Concern.STRUCK):
                choice = RowChoice.SKIP
            # Of a row's several doubts, the first that does more than take the row decides.
            if choice is not None and decisions.get(number, RowChoice.TAKE) is RowChoice.TAKE:
                decisions[number] = choice
        return decisions

    def is_open(self, doubt: _Doubt, decisions: Mapping[int, RowChoice]) -> bool:
        if doubt.row.number in self._by_row:
            return False
        if doubt.concern is Concern.STRUCK:  # a struck size is asked about with the missing ones
            return doubt.is_skipped and doubt.concern not in self._by_key
        if doubt.is_skipped:  # nobody asked to leave it out, so the user is warned
            return True
        is_left_out = decisions.get(doubt.row.number) is RowChoice.SKIP
        return doubt.concern not in self._by_key and not is_left_out


def _verdicts(
    mapped: MappedTable, decisions: Mapping[int, RowChoice], reasons: Mapping[int, Message]
) -> dict[int, Message | None]:
    """Say why the skipped rows are no entries. A VM's further disks go with it."""
    verdicts: dict[int, Message | None] = {}
    is_owner_skipped = False
    for row, reason in mapped.table.judged_rows:
        choice = decisions.get(row.number)
        is_named = bool(mapped.name(row))
        goes_with_owner = is_owner_skipped and not is_named and choice is None
        is_skipped = choice is RowChoice.SKIP or goes_with_owner
        if is_named:
            is_owner_skipped = is_skipped

        # A verdict overrules the table's own judgement of the row.
        if is_skipped and reason is None:
            verdicts[row.number] = reasons.get(row.number, _LEFT_OUT)
        elif not is_skipped and reason is not None and choice is not None:
            verdicts[row.number] = None
    return verdicts


def _total(row: InventoryRow, total: Total) -> _Doubt:
    first, last = str(total.first), str(total.last)
    if first == last:
        problem = msg("Its figures equal those of row {first}, so it may be a subtotal.", first=first)
    elif total.is_exact:
        problem = msg("Its figures equal the sums of rows {first} to {last}, like a total.", first=first, last=last)
    else:
        problem = msg(
            "Its figures are near or above the sums of rows {first} to {last}, like a total with growth.",
            first=first,
            last=last,
        )
    shared = msg("Their figures match the sums of neighbouring rows, like totals.")
    return _Doubt(row, Concern.TOTAL, problem, shared, total.is_certain)


def _struck_rows(mapped: MappedTable, place: TableLocation) -> Iterator[_Doubt]:
    """Yield the rows whose name is struck through, to be skipped, and those with a struck size."""
    names = mapped.columns.get(Field.HOST if mapped.has_hosts else Field.NAME, ())
    problem, shared = msg("It is struck through, and is left out."), msg("They are struck through, and are left out.")
    for row in mapped.table:
        if struck := place.struck.get(row.number):
            is_name_struck = any(column.position in struck for column in names)
            if is_name_struck or any(cell.is_struck for cell in unread_sizes(row, mapped.columns, struck)):
                yield _Doubt(row, Concern.STRUCK, problem, shared, is_skipped=is_name_struck)


def _doubts(mapped: MappedTable, place: TableLocation) -> Iterator[_Doubt]:
    for row in mapped.table:
        if row.number in place.hidden:
            yield _Doubt(row, Concern.HIDDEN, msg("It is hidden, but is read."), msg("They are hidden, but are read."))
    if not mapped.has_vms:
        return
    for row in disk_subtotals(mapped):
        problem = msg("Its disk equals the sum of the disks above it, like a subtotal, but is read as a further disk.")
        yield _Doubt(row, Concern.TOTAL, problem, msg("Their disks may be subtotals, but are read as further disks."))
    for row, problem, shared in size_problems(mapped):
        yield _Doubt(row, Concern.SIZE, problem, shared)
    yield from _outsiders(mapped)
    yield from _several(mapped)
    if mapped.has_sizes and Field.QUANTITY not in mapped.columns:
        yield from _repeated(mapped)


def _outsiders(mapped: MappedTable) -> Iterator[_Doubt]:
    """Question the VMs that look like notes under the last total, and the notes that look like VMs."""
    judged = mapped.table.judged_rows
    totals = [row.number for row, reason in judged if reason == TOTAL_ROW]
    shapes = {name_shape(mapped.name(row)) for row in mapped.table if not totals or row.number < totals[0]}
    for row, reason in judged:
        name = mapped.name(row)
        is_like_vms = name_shape(name) in shapes
        if reason == GROUP_ROW and is_like_vms and re.fullmatch(r"[^\W\d][\w.-]*\d", name):
            shared = msg("They have only a name, and are not read.")
            yield _Doubt(row, Concern.SIZE, msg("It has only a name, and is not read."), shared)
        is_below = bool(totals and shapes) and row.number > totals[-1] and not is_like_vms
        if reason is None and name and (is_below or "%" in name):
            problem = msg("It looks like a calculation beside the list, but is read as a VM.")
            yield _Doubt(row, Concern.TOTAL, problem, msg("They look like calculations, but are read as VMs."))


def _several(mapped: MappedTable) -> Iterator[_Doubt]:
    """Question the names of several VMs, unless “web01-04” is how the list names one: then “web01-05” is there too."""
    names = [mapped.name(row) for row in mapped.table]
    prefixes = Counter(name.rpartition("-")[0].casefold() for name in set(names))
    is_convention = any(count > 1 and re.search(r"\d$", prefix) for prefix, count in prefixes.items())
    # Nor is “2 Mail” a multiple between “1 Web” and “3 Files”.
    leading = [int(match[1]) for name in names if (match := re.match(r"(\d{1,4})\s", name))]
    are_numbered = len(leading) > 2 and all(later == earlier + 1 for earlier, later in pairwise(leading))
    for row, name in zip(mapped.table, names, strict=True):
        is_counted = (mapped.count(row, Field.QUANTITY) or 0) > 1 or (are_numbered and name[:1].isdigit())
        several = None if is_counted else vms_named(name)
        if several is not None and not (several.may_be_one and is_convention):
            problem = msg("The name looks like several VMs ({count}).", count=several.count)
            yield _Doubt(row, Concern.SEVERAL, problem, msg("Each name looks like several VMs."))


def _repeated(mapped: MappedTable) -> Iterator[_Doubt]:
    """Question the namesakes that differ in size and in nothing else that tells VMs apart."""
    first: dict[tuple[str, ...], tuple[InventoryRow, tuple[object, ...]]] = {}
    for row in filter(mapped.name, mapped.table):
        fields = (Field.NAME, Field.KEY, Field.HOST, Field.SITE, Field.CLUSTER, Field.ADDRESS)
        size = mapped.vcpus(row), mapped.size_mib(row, Field.MEMORY)
        earlier, known = first.setdefault(tuple(mapped.text(row, field).casefold() for field in fields), (row, size))
        if any(own and other and own != other for own, other in zip(size, known, strict=True)):
            problem = msg("Row {number} has the same name and other sizes; both are read.", number=str(earlier.number))
            shared = msg("Earlier rows have the same names and other sizes; all are read.")
            yield _Doubt(row, Concern.REPEATED, problem, shared)


def _questions(doubts: Sequence[_Doubt], mapped: MappedTable, sheet: str) -> Iterator[Question]:
    groups = defaultdict[tuple[Concern, Message, bool], list[_Doubt]](list)
    for doubt in doubts:
        groups[doubt.concern, doubt.shared, doubt.is_skipped].append(doubt)
    for (concern, shared, is_skipped), group in groups.items():
        question = partial(
            Question, sheet=sheet, is_required=concern is Concern.SEVERAL, is_about_unread_cell=shared == NOT_UNDERSTOOD
        )
        if len(group) > _MOST_APART and not (is_skipped and concern is Concern.TOTAL):
            answers, rows = _answers([concern], concern), tuple(doubt.row.number for doubt in group)
            yield question(shared, answers, rows=rows, assumed=answers[-1] if is_skipped else None)
            continue
        for doubt in group[:_MOST_ASSUMED]:
            number, name = doubt.row.number, mapped.name(doubt.row)[:60]
            answers = _answers([row_key(sheet, number)], concern)
            yield question(
                doubt.problem, answers, rows=(number,), name=name, assumed=answers[-1] if is_skipped else None
            )
        if further := tuple(doubt.row.number for doubt in group[_MOST_ASSUMED:]):
            answers = _answers([row_key(sheet, number) for number in further], concern)
            yield question(shared, answers, rows=further, assumed=answers[-1])


def _answers(keys: Sequence[str], concern: Concern) -> tuple[Answer, ...]:
    labels = _LABELS_OF_SEVERAL if concern is Concern.SEVERAL else _LABELS
    return tuple(
        Answer(label, ColumnChoices(rows=tuple((str(key), choice) for key in keys))) for choice, label in labels.items()
    )


def _joined_question(joined: JoinedDisks, sheet: str) -> Question:
    answers = []
    for reading, size_mib in joined.readings.items():
        size = memory_text(round(size_mib))
        labels = {
            DiskReading.SUM: msg("Several disks: {size}", size=size),
            DiskReading.DECIMAL: msg("A decimal number: {size}", size=size),
            DiskReading.THOUSANDS: msg("Thousands: {size}", size=size),
            DiskReading.TOTAL: msg("Used and total: {size}", size=size),
        }
        answers.append(Answer(labels[reading], ColumnChoices(joined_disks=reading)))
    problem = msg(
        "“{text}” under “{column}” may be one disk or several.", text=joined.example[:40], column=joined.heading
    )
    return Question(problem, tuple(answers), sheet, joined.rows, joined.heading, is_required=True)
