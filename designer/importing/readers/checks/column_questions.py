"""Question the columns and sheets of a list of VMs: what is not read, not understood, or read twice."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from designer.base.texts import Message, msg, msg_n, sentences
from designer.importing.column_mapping import ColumnChoices, Concern, Field, RowChoice
from designer.importing.parsing.column_values import holds_power_states
from designer.importing.parsing.heading_words import ColumnResource, words_of
from designer.importing.parsing.power_states import Power, power_of
from designer.importing.parsing.table import InventoryColumn, InventoryRow, is_blank, number, text_of
from designer.importing.questions import Answer, Question
from designer.importing.readers.checks.sizes import wrong_units
from designer.importing.readers.host_lists import may_be_hosts
from designer.importing.readers.list_columns import MappedTable, chosen_fields
from designer.importing.readers.size_columns import (
    RESOURCES,
    count_in,
    disk_columns,
    field_named_by,
    holds_amounts,
    holds_units,
    is_usage,
    row_totals,
)
from designer.importing.scope.doubts import names_property, says, sheet_name_questions

_MOST_STATES = 8
_FIGURE = re.compile(r"[~≈x×]?\s*\d[\d\s'’]*(?:[.,]\d+){0,2}\s*(?![mg]hz)[^\W\d]{0,6}", re.IGNORECASE)
_DIGIT_NEAR_START = re.compile(r"[\Wx]*\d", re.IGNORECASE)
"""A quick test, which most texts fail."""
_NO_SIZES = frozenset({"id", "vmid", "pid", "vlan", "version", "generation", "uptime", "port", "nics"})
_ATTRIBUTE = (
    r"tier|rpo|rto|sla|criticality|importance|class|level|priorit[ya]|retention|owner|cost|price|phone|year|date|wave"
    r"|phase|rack|days|hours|env|environment|prostredi"
    r"|kriticnost|kritikalita|dulezitost|trida|retence|vlastnik|stredisko|cena|telefon|rok|datum|vlna"
)
_OFFERED = (Field.DISK, Field.MEMORY, Field.VCPUS, Field.QUANTITY)


def column_questions(mapped: MappedTable, sheet: str, choices: ColumnChoices) -> Iterator[Question]:
    if not mapped.has_vms:
        return
    table, chosen = mapped.table, chosen_fields(mapped.table, choices)
    rows = list(table)
    read = {column.position for own in mapped.columns.values() for column in own}
    if Field.DISK not in chosen.values():  # single disks are read, or else their total is
        read |= set(disk_columns(table, rows, None, range(len(table.labels))))
    if Field.QUANTITY in mapped.columns:
        read |= row_totals(table)
    for place, heading in enumerate(table.labels):
        if place not in read and place not in chosen and (problem := _unread_problem(mapped, rows, place)):
            yield Question(problem, tuple(_column_answers(mapped, place)), sheet, column=heading)
    for field, example in wrong_units(mapped).items():
        if field not in dict(choices.units):
            answers = tuple(
                Answer(msg("Read in {unit}", unit=unit), ColumnChoices(units=((field, unit),)))
                for unit in ("MiB", "GiB", "TiB")
            )
            problem = sentences(msg("The unit may be wrong."), example)
            yield Question(problem, answers, sheet, column=mapped.heading(field))
    for field in RESOURCES if Field.QUANTITY in mapped.columns else ():
        first = mapped.columns[field][0].position if field in mapped.columns else None
        if first is not None and first not in chosen and words_of(table.labels[first]).is_total:
            problem = msg(
                "Its numbers are read as sizes of one VM and multiplied by “{quantity}”. If they are totals of the "
                "row, add columns for one VM.",
                quantity=mapped.heading(Field.QUANTITY),
            )
            answer = Answer(msg("Take as it is"), ColumnChoices(((_key(mapped, first), field),)))
            yield Question(problem, (answer,), sheet, column=table.labels[first])
    yield from _host_list_questions(mapped, chosen, sheet)
    yield from _state_questions(mapped, rows, sheet)
    yield from _unread_state_questions(mapped, read | chosen.keys(), sheet)


def sheet_questions(tables: Sequence[tuple[str, MappedTable]], choices: ColumnChoices) -> Iterator[Question]:
    """Question each sheet that gives sizes for VMs which an earlier sheet gives too, or whose name excludes it."""
    sheets = tuple(dict.fromkeys(sheet for sheet, _ in tables))
    if not choices.sheets:
        yield from sheet_name_questions(sheets, [sheet for sheet, mapped in tables if mapped.has_vms])
    if (Concern.REPEATED, RowChoice.TAKE) in choices.rows:
        return
    first_sheet: dict[tuple[str, Field], str] = {}
    repeated = defaultdict[tuple[str, str], set[str]](set)
    for sheet, mapped in tables:
        fields = mapped.columns.keys() & {Field.MEMORY, Field.VCPUS} if mapped.has_vms else ()
        names = filter(None, (mapped.name(row).casefold() for row in mapped.table))
        for name, field in ((name, field) for name in names for field in fields):
            if (earlier := first_sheet.setdefault((name, field), sheet)) != sheet:
                repeated[earlier, sheet].add(name)
    for pair, shared in repeated.items():
        problem = msg_n(
            "{n} of its VMs is on an earlier sheet too. Where the rows differ, both are read.",
            "{n} of its VMs are on an earlier sheet too. Where the rows differ, both are read.",
            len(shared),
        )
        without = (
            Answer(
                msg("Leave out sheet “{sheet}”", sheet=dropped),
                ColumnChoices(sheets=tuple(sheet for sheet in sheets if sheet != dropped)),
            )
            for dropped in pair
        )
        both = ColumnChoices(sheets=sheets, rows=((Concern.REPEATED.value, RowChoice.TAKE),))
        yield Question(problem, (*without, Answer(msg("Read both sheets"), both)), pair[1])


def _unread_problem(mapped: MappedTable, rows: Sequence[InventoryRow], place: int) -> Message | None:
    table = mapped.table
    if is_usage(table, place) or not _NO_SIZES.isdisjoint(words_of(table.labels[place]).words):
        return None
    heading, named = table.labels[place], field_named_by(table.labels[place])
    is_attribute = says(heading, _ATTRIBUTE) and (says(heading, "(tier|class)$") or not (named or table.unit_at(place)))
    if is_attribute or (
        says(heading, "^host") and named in {Field.MEMORY, Field.VCPUS}
    ):  # vCenter's “Host Mem” is usage
        return None
    if holds_units(rows, place):
        return msg("It holds units, but is not read.")
    cells = [cell for row in rows if not is_blank(cell := row.at(InventoryColumn(place)))]
    if _are_mostly_figures(cells):
        is_share = all(0 < (number(cell) or 0) < 1 for cell in cells) and table.unit_at(place) is None
        is_harmless = (
            is_share
            or _is_other_figure(mapped, rows, place)
            or _numbers_rows(cells, place)
            or _is_part(mapped, rows, place)
        )
        return None if is_harmless else msg("It holds numbers that could change a size, but is not read.")
    return None


def _are_mostly_figures(cells: Sequence[object]) -> bool:
    figures = 0
    for cell, count in Counter(map(str, cells)).items():
        if _DIGIT_NEAR_START.match(cell):
            text = text_of(cell)[:200]
            figures += count if number(text) is not None or _FIGURE.fullmatch(text) else 0
    return 2 * figures >= len(cells) > 0


def _is_other_figure(mapped: MappedTable, rows: Sequence[InventoryRow], place: int) -> bool:
    """In a list that has every size, bare numbers under a heading that names none are ids, ports or costs."""
    table = mapped.table
    has_every_size = {Field.MEMORY, Field.DISK} <= mapped.columns.keys() and any(map(mapped.vcpus, rows))
    cells = (row.at(InventoryColumn(place)) for row in rows)
    are_bare = table.unit_at(place) is None and all(is_blank(cell) or number(cell) is not None for cell in cells)
    has_heading = any(table.heads[place : place + 1])
    return has_every_size and are_bare and has_heading and field_named_by(table.labels[place]) is None


def _numbers_rows(cells: Sequence[object], place: int) -> bool:
    """Return whether the column counts the rows: the first rises, and any other goes up in steps of one."""
    numbers = [number(text_of(cell).rstrip(".")) or 0 for cell in cells]
    steps = [later - earlier for earlier, later in pairwise(numbers) if later != 1 or earlier == 1]
    return all(step > 0 for step in steps) if place == 0 else len(steps) > 2 and set(steps) == {1}


def _is_part(mapped: MappedTable, rows: Sequence[InventoryRow], place: int) -> bool:
    """Return whether the column counts sockets, cores or disks of which the total is read."""
    field = field_named_by(mapped.table.labels[place])
    if field is None or field is Field.MEMORY or field not in mapped.columns:
        return False
    total = words_of(mapped.heading(field))
    is_total = total.is_total or total.is_allocation
    counts = [(count_in(row.at(InventoryColumn(place))) or 0, mapped.vcpus(row) or 0) for row in rows]
    if field is Field.DISK:
        is_count = not holds_amounts(mapped.table, rows, place, field)
        return is_count and (is_total or all(count <= 1 for count, _ in counts))
    has_factors = sum(words_of(heading).resource is ColumnResource.CPU for heading in mapped.table.labels) > 2
    is_total = is_total or has_factors or not {"vcpu", "vcpus"}.isdisjoint(total.words)
    is_namesake = words_of(mapped.table.labels[place]).words == total.words  # of a second table beside the first
    return not is_namesake and all(count <= (vcpus if is_total else 1) for count, vcpus in counts)


def _column_answers(mapped: MappedTable, place: int) -> Iterator[Answer]:
    key, named = _key(mapped, place), field_named_by(mapped.table.labels[place])
    yield Answer(msg("Ignore the column"), ColumnChoices(((key, None),)))
    for field in (named,) if named else _OFFERED:
        others = [_key(mapped, column.position) for column in mapped.columns.get(field, ())]
        if field is Field.DISK and others:
            yield Answer(msg("Add to the disks"), ColumnChoices(tuple((own, field) for own in (*others, key))))
        if named or not others:
            choices = ColumnChoices((*((other, None) for other in others), (key, field)))
            yield Answer(msg("Read as: {field}", field=field.label), choices)
    if named is Field.VCPUS and Field.VCPUS in mapped.columns:
        sockets = _key(mapped, mapped.columns[Field.VCPUS][0].position)
        choices = ColumnChoices(((sockets, Field.SOCKETS), (key, Field.CORES_PER_SOCKET)))
        yield Answer(msg("Multiply by “{column}”", column=mapped.heading(Field.VCPUS)), choices)


def _key(mapped: MappedTable, place: int) -> str:
    """Name a column in a choice: by its heading, or by its number if another has the same."""
    labels = mapped.table.labels
    is_unique = len(chosen_fields(mapped.table, ColumnChoices(((labels[place], None),)))) == 1
    return labels[place] if is_unique else f"#{place + 1}"


def _host_list_questions(mapped: MappedTable, chosen: Mapping[int, Field | None], sheet: str) -> Iterator[Question]:
    places = {field: [column.position for column in own] for field, own in mapped.columns.items()}
    if Field.NAME not in chosen.values() and may_be_hosts(mapped.table, places):
        key = _key(mapped, places[Field.NAME][0])
        answers = (
            Answer(msg("Read as hosts"), ColumnChoices(((key, Field.HOST),))),
            Answer(msg("Read as VMs"), ColumnChoices(((key, Field.NAME),))),
        )
        problem = msg("Its entries have the names and the memory of hosts, but are read as VMs.")
        yield Question(problem, answers, sheet, column=mapped.heading(Field.NAME))


def _unread_state_questions(mapped: MappedTable, settled: set[int], sheet: str) -> Iterator[Question]:
    """Ask about on and off under a heading that does not say of what, unless another column gives the power state."""
    table = mapped.table
    if any(holds_power_states(table, column.position) for column in mapped.columns.get(Field.STATE, ())):
        return
    for place, heading in enumerate(table.labels):
        if place in settled or names_property(heading) or not holds_power_states(table, place):
            continue
        states = {power_of(text_of(row.at(InventoryColumn(place)))) for row in table}
        if {Power.ON, Power.OFF} <= states:
            key = _key(mapped, place)
            answers = (
                Answer(msg("Ignore the column"), ColumnChoices(((key, None),))),
                Answer(msg("Read as: {field}", field=Field.STATE.label), ColumnChoices(((key, Field.STATE),))),
            )
            yield Question(msg("It may mark powered-off VMs, but is not read."), answers, sheet, column=heading)


def _state_questions(mapped: MappedTable, rows: Sequence[InventoryRow], sheet: str) -> Iterator[Question]:
    by_state = defaultdict[str, list[InventoryRow]](list)
    for row in rows:
        by_state[mapped.text(row, Field.STATE).casefold()].append(row)
    unknown = [own for state, own in by_state.items() if power_of(state, mapped.states) is None]
    if len(unknown) > _MOST_STATES:
        ignore = ColumnChoices(((_key(mapped, mapped.columns[Field.STATE][0].position), None),))
        problem = msg("Many of its states are not understood; their VMs are read as running.")
        yield Question(problem, (Answer(msg("Ignore the column"), ignore),), sheet, column=mapped.heading(Field.STATE))
        return
    for own in unknown:
        state = mapped.text(own[0], Field.STATE)
        answers = (
            Answer(msg("Read as running"), ColumnChoices(states=((state, True),))),
            Answer(msg("Read as powered off"), ColumnChoices(states=((state, False),))),
        )
        problem = msg("The state “{state}” is not understood, and is read as running.", state=state[:40])
        numbers = tuple(row.number for row in own)
        yield Question(problem, answers, sheet, numbers, mapped.heading(Field.STATE), mapped.name(own[0])[:60])
