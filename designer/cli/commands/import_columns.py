"""The options of ``geocluster import`` that correct how a list is read, and the account of how it was read."""

import csv
import io
import re
import shlex
from argparse import Namespace
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import zip_longest
from pathlib import Path

from designer.base.errors import DesignerError
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, with_label
from designer.cli.console import Console
from designer.cli.usage import Options, UsageError, one_of, shortened
from designer.importing.column_mapping import (
    UNITS,
    ColumnChoices,
    DiskReading,
    Field,
    GivenSize,
    MappedColumn,
    RowChoice,
    RowCondition,
    TableMapping,
)
from designer.importing.missing_sizes import AnswersNeeded, amount_from
from designer.importing.parsing.contents import MOST_BYTES, Contents
from designer.importing.parsing.errors import too_large
from designer.importing.parsing.table import plain_head, text_of
from designer.importing.questions import Question
from designer.model.design import Design
from designer.model.tiers import tier_groups
from designer.model.workload import SizeKind
from designer.persistence.files import read_bytes, shortened_name

_IGNORE, _DEFAULT = "ignore", "default"
_MAX_SHOWN = 12
_MAX_TIER_LIST = 10_000


def add_column_options(options: Options) -> None:
    encoding = msg("encoding of a text file, such as windows-1252 (default: detected)")
    options.option("--encoding", metavar="NAME", about=encoding)
    about = msg("what a column of a list holds, as in “Guest=name” or “Size=ignore”; repeatable")
    options.repeatable("--column", metavar="HEADING=FIELD", about=about)
    about = msg("unit of a list's sizes, as in “memory=GiB” or “disk=MiB”; repeatable")
    options.repeatable("--unit", metavar="FIELD=UNIT", about=about)
    options.repeatable("--sheet", metavar="NAME", about=msg("read only this sheet; repeatable"))
    about = msg("what to do with a row of a list, as in “5=skip”, “Praha:5=take” or “several=expand”; repeatable")
    options.repeatable("--row", metavar="ROW=take|skip|expand", about=about)
    about = msg("a size that the inventory lacks, as in “sql:memory=512GiB” or “*:disk=default”; repeatable")
    options.repeatable("--size", metavar="VM:FIELD=SIZE", about=about)
    options.choice("--joined-disks", DiskReading, about=msg("how to read a disk size such as “60,100” or “60/100”"))
    about = msg("what a state in a list means, as in “Stored=off”; repeatable")
    options.repeatable("--state", metavar="TEXT=on|off", about=about)
    about = msg("take only the rows with this value, as in “Type=Virtual”; repeatable")
    options.repeatable("--where", metavar="HEADING=VALUE", about=about)
    about = msg("start order of the inventory's tiers, the most important first, as in “Vital,Major,Minor”")
    options.option("--tier-order", metavar="NAME,NAME", about=about)


def inventory_contents(arguments: Namespace, console: Console) -> Contents:
    name = shortened_name(arguments.inventory)
    data = read_bytes(Path(arguments.inventory), name, MOST_BYTES, too_large)
    return Contents(name, data, arguments.encoding, console.translator.language)


def note_guessed_encoding(contents: Contents, console: Console) -> None:
    """Write to standard error at once, so that the note also explains a refusal of misread headings."""
    if note := contents.guess_note(msg("If that is wrong, choose another encoding with --encoding.")):
        console.note(note)


def column_choices(arguments: Namespace) -> ColumnChoices:
    """Parse the options. Raises ``UsageError``."""
    return ColumnChoices(
        tuple(map(_column, arguments.column)),
        tuple(map(_unit, arguments.unit)),
        tuple(arguments.sheet),
        tuple(map(_row, arguments.row)),
        tuple(map(_state, arguments.state)),
        _conditions(arguments.where),
        tuple(arguments.cluster),
        tuple(arguments.exclude_vm),
        _tier_names(arguments.tier_order or ""),
        sizes=tuple(map(_size, arguments.size)),
        joined_disks=DiskReading(arguments.joined_disks) if arguments.joined_disks else None,
    )


def _options(choices: ColumnChoices) -> list[tuple[str, str]]:
    """Undo :func:`column_choices`."""
    return [
        *(("--column", f"{heading}={field or _IGNORE}") for heading, field in choices.columns),
        *(("--unit", f"{field}={unit}") for field, unit in choices.units),
        *(("--sheet", sheet) for sheet in choices.sheets),
        *(("--row", f"{row}={choice}") for row, choice in choices.rows),
        *(("--state", f"{state}={'on' if is_running else 'off'}") for state, is_running in choices.states),
        *(("--where", f"{it.heading}={value}") for it in choices.where for value in it.values),
        *((("--tier-order", _tier_list(choices.tier_order)),) if choices.tier_order else ()),
        *(("--exclude-vm", name) for name in choices.excluded),
        *(("--size", f"{given.vms}:{given.size}={_amount_text(given)}") for given in choices.sizes),
        *((("--joined-disks", choices.joined_disks),) if choices.joined_disks else ()),
    ]


def _tier_names(text: str) -> tuple[str, ...]:
    """Read a line of CSV, in which a name with a comma is in double quotes."""
    names = next(csv.reader([text_of(text)[:_MAX_TIER_LIST]], skipinitialspace=True), [])
    return tuple(name.strip() for name in names if name.strip())


def _tier_list(names: tuple[str, ...]) -> str:
    """Write the line of CSV that :func:`_tier_names` reads."""
    line = io.StringIO()
    csv.writer(line, lineterminator="").writerow(names)
    return line.getvalue()


def _conditions(texts: list[str]) -> tuple[RowCondition, ...]:
    """An empty value stands for empty cells."""
    pairs = (text.split("=", 1) if "=" in text[1:] else _pair("--where", "HEADING=VALUE", text) for text in texts)
    groups = group_by(pairs, lambda pair: plain_head(pair[0])).values()
    return tuple(RowCondition(own[0][0].strip(), tuple(text_of(it) for _, it in own), is_strict=True) for own in groups)


def _column(text: str) -> tuple[str, Field | None]:
    heading, name = _pair("--column", "HEADING=FIELD", text)
    name = one_of("--column FIELD", *(field.value for field in Field), _IGNORE)(name)
    return heading, None if name == _IGNORE else Field(name)


def _unit(text: str) -> tuple[Field, str]:
    name, unit = _pair("--unit", "FIELD=UNIT", text)
    field = Field(one_of("--unit FIELD", *(field.value for field in Field if field.is_size))(name))
    spelt = (known for known in UNITS if unit.casefold() in {known.casefold(), known.casefold().replace("i", "")})
    return field, one_of("--unit UNIT", *UNITS)(next(spelt, unit))


def _row(text: str) -> tuple[str, RowChoice]:
    row, name = _pair("--row", "ROW=take|skip|expand", text)
    return row, RowChoice(one_of("--row", *(choice.value for choice in RowChoice))(name))


def _size(text: str) -> GivenSize:
    place, value = _pair("--size", "VM:FIELD=SIZE", text)
    vms, _, name = place.rpartition(":")
    size = SizeKind(one_of("--size FIELD", *(size.value for size in SizeKind))(name)) if vms else None
    amount = None if size is None else amount_from(value, size)
    if size is None or (amount is None and value.casefold() != _DEFAULT):
        message = msg(
            "{option} takes {form}, not “{text}”.", option="--size", form="VM:FIELD=SIZE", text=shortened(text)
        )
        raise UsageError("usage", message)
    return GivenSize(vms, size, amount)


def _amount_text(given: GivenSize) -> str:
    """Write the value that :func:`_size` reads."""
    if given.amount is None:
        return _DEFAULT
    amount = round(given.amount)
    if given.size is SizeKind.VCPUS:
        return str(amount)
    return f"{amount}MiB" if amount % 1024 else f"{amount // 1024}GiB"


def _state(text: str) -> tuple[str, bool]:
    state, name = _pair("--state", "TEXT=on|off", text)
    return state, one_of("--state", "on", "off")(name) == "on"


def _pair(option: str, form: str, text: str) -> tuple[str, str]:
    left, _, right = (part.strip() for part in text.rpartition("="))
    if not left or not right:
        message = msg("{option} takes {form}, not “{text}”.", option=option, form=form, text=shortened(text))
        raise UsageError("usage", message)
    return left, right


def mapping_document(mapping: TableMapping) -> dict[str, object]:
    """Return the JSON keys that say how the columns and sheets were read."""
    return {
        "columns": [
            {
                "sheet": sheet.name or None,
                "heading": column.heading,
                "field": column.field.value,
                "unit": column.unit or None,
                "unit_guessed": column.is_unit_guessed,
            }
            for sheet in mapping.sheets
            for column in sheet.columns
            if sheet.reason is None and column.field is not None
        ],
        "unused_columns": list(mapping.unused_columns),
        "unused_sheets": list(mapping.unused_sheets),
    }


def question_document(question: Question, console: Console) -> dict[str, object]:
    answers = []
    for answer in question.answers:
        options = [word for pair in _options(answer.choices) for word in pair]
        answers.append({"label": console.text(answer.label), "options": options})
    return {
        "sheet": question.sheet or None,
        "rows": list(question.rows),
        "column": question.column or None,
        "problem": console.text(question.problem),
        "answers": answers,
    }


def print_warnings(warnings: tuple[Message, ...], questions: tuple[Question, ...], console: Console) -> None:
    for warning, question in zip_longest(warnings, questions):
        console.say(warning)
        if question is not None:
            print_answers(question, console)


def print_answers(question: Question, console: Console) -> None:
    """Name the options that settle a question, quoted so that they can be pasted into a shell."""
    for answer in question.answers:
        console.line(_answer_line(answer.label, _options(answer.choices), console))
        if answer.choices.tier_order:
            correction = msg("To correct it, repeat the command with that option and the names in the right order.")
            console.line(f"  {console.text(correction)}")


@contextmanager
def naming_answers(console: Console) -> Iterator[None]:
    """If the import needs answers, name each question with its options on standard error, and stop."""
    try:
        yield
    except AnswersNeeded as needed:
        for question in needed.questions:
            console.note(with_label(question.place(), question.problem))
            if question.entry:
                options = [("--size", f"{given.vms}:{given.size}=SIZE") for given in question.entry]
                console.note(_answer_line(msg("Give the size"), options, console))
            for answer in question.answers:
                console.note(_answer_line(answer.label, _options(answer.choices), console))
        hint = msg("Nothing was written. Repeat the command with the options of your choice.")
        raise DesignerError(needed.code, needed.message, hint=hint) from None


def _answer_line(label: Message, options: list[tuple[str, str]], console: Console) -> str:
    words = (f"{flag} {_quoted(value)}" for flag, value in options)
    return f"  {console.text(label)}: {' '.join(words)}"


def print_tier_order(design: Design, console: Console) -> None:
    if groups := tier_groups(design):
        console.say(msg("Start order of the tiers: {names}.", names=tuple(group.title for group in groups)))


def _quoted(value: str) -> str:
    if re.fullmatch(r"[\w=.-]+", value):
        return value
    # Within double quotes, Bash and PowerShell still expand these characters.
    return shlex.quote(value) if re.search(r'[!$`"\\]', value) else f'"{value}"'


def print_mapping(mapping: TableMapping, console: Console) -> None:
    """Show the field of each column of a list, and name the columns and sheets that were not read."""
    read = (column for sheet in mapping.sheets if sheet.reason is None for column in sheet.columns)
    rows = list(dict.fromkeys((column.heading, _read_as(column)) for column in read if column.field is not None))
    if rows:
        console.table((msg("column"), msg("read as")), rows)
        console.line("")
    sheets = tuple(f"{sheet.name} ({sheet.rows})" for sheet in mapping.sheets if sheet.name and not sheet.reason)
    if mapping.is_adjustable and len(sheets) > 1:
        console.say(msg("Sheets read, with their rows: {names}.", names=_few(sheets)))
    if mapping.unused_columns:
        console.say(msg("Columns not read: {names}.", names=_few(mapping.unused_columns)))
    if mapping.unused_sheets:
        console.say(msg("Sheets not read: {names}.", names=_few(mapping.unused_sheets)))
    if mapping.unused_columns or mapping.unused_sheets:
        console.line("")


def _read_as(column: MappedColumn) -> str:
    return f"{column.field} ({column.unit})" if column.unit else str(column.field)


def _few(names: tuple[str, ...]) -> tuple[str | Message, ...]:
    more = len(names) - _MAX_SHOWN
    return names if more <= 0 else (*names[:_MAX_SHOWN], msg_n("{n} more", "{n} more", more))
