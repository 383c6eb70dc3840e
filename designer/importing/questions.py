"""A doubt about how a list was read, with the choices that settle it."""

from copy import replace

from msgspec import Struct

from designer.base.texts import Message, as_message, msg
from designer.importing.column_mapping import ColumnChoices, GivenSize

_MOST_NAMED = 5


def row_key(sheet: str, number: int) -> str:
    """Name a row in a choice."""
    return f"{sheet}:{number}" if sheet else str(number)


class Answer(Struct, frozen=True):
    """One way to settle a question."""

    label: Message
    choices: ColumnChoices


class Question(Struct, frozen=True):
    """A ``problem`` with a sheet, its ``rows`` by number, or its ``column``. ``name`` is that of a single row.

    The ``assumed`` answer is so likely that the reader has applied it and does not warn. A question that
    ``is_required`` has no reading meanwhile, so the import waits. The user may also answer with a size of their own for
    the VMs of its ``entry``.
    """

    problem: Message
    answers: tuple[Answer, ...]
    sheet: str = ""
    rows: tuple[int, ...] = ()
    column: str = ""
    name: str = ""
    assumed: Answer | None = None
    is_required: bool = False
    entry: tuple[GivenSize, ...] = ()
    is_about_unread_cell: bool = False

    def place(self, *, is_anonymous: bool = False) -> Message:
        """Say where the problem is; if ``is_anonymous``, without the names of the sheet and the row."""
        if self.name and not self.rows:
            return as_message(self.name)
        if not self.rows and not self.column:
            return msg("Workbook") if is_anonymous else msg("Sheet “{sheet}”", sheet=self.sheet)
        numbers: tuple[str | Message, ...] = tuple(map(str, self.rows[:_MOST_NAMED]))
        if len(self.rows) > _MOST_NAMED:
            numbers += (msg("{count} more", count=len(self.rows) - _MOST_NAMED),)
        if not self.rows:
            place = msg("Column “{column}”", column=self.column)
        elif len(self.rows) > 1:
            place = msg("Rows {numbers}", numbers=numbers)
        elif self.name and not is_anonymous:
            place = msg("Row {number} ({name})", number=numbers[0], name=self.name)
        else:
            place = msg("Row {number}", number=numbers[0])
        is_in_sheet = self.sheet and not is_anonymous
        return msg("{place} of sheet “{sheet}”", place=place, sheet=self.sheet) if is_in_sheet else place

    def entered(self, choices: ColumnChoices) -> float | None:
        """Return the size that the choices give the VMs of the ``entry``."""
        return next((given.amount for given in choices.sizes if replace(given, amount=None) in self.entry), None)

    def chosen(self, choices: ColumnChoices) -> int:
        """Return the index of the answer that the choices include, or -1. A size of the user's own comes last."""
        included = (at for at, answer in enumerate(self.answers) if choices.updated(answer.choices) == choices)
        return next(included, len(self.answers) if self.entered(choices) else -1)

    def warning(self, *, is_anonymous: bool = False) -> Message:
        return msg("Warning: {place}: {problem}", place=self.place(is_anonymous=is_anonymous), problem=self.problem)
