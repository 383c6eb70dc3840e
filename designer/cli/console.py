"""Command output: results on standard output, messages and progress on standard error, tables and JSON."""

import json
import math
import shutil
import sys
import textwrap
from collections.abc import Iterable, Sequence
from contextlib import AbstractContextManager, nullcontext
from itertools import zip_longest
from typing import Protocol

from designer.base.errors import DesignerError
from designer.base.texts import Message, Translator, msg
from designer.cli import streams
from designer.cli.encoding import is_stdout_utf8
from designer.cli.progress_line import ProgressLine
lazy from designer.cli.terminal_table import wrapped_table

_MOST_PADDING = 60
"""A longer cell, such as a list of 400 VMs, shifts the rest of its own row instead of widening every row."""
_GAP = "  "
_DEFAULT_TERMINAL_SIZE = (110, 24)
_CONTROLS = {*range(0x20), *range(0x7F, 0xA0)} - {ord("\n")}
_BIDI_CONTROLS = {0x061C, 0x200E, 0x200F, *range(0x202A, 0x202F), *range(0x2066, 0x206A)}
_REPLACEMENTS = dict.fromkeys(_CONTROLS | _BIDI_CONTROLS, "\ufffd")
"""Control and bidi characters are replaced, so that a name in a file cannot inject terminal escape sequences."""


class AnswerLost(DesignerError):
    """Standard output cannot be written: it is closed or the disk is full."""


class Output(Protocol):
    """A temporary file that replaces the output file once the result has been printed."""

    def put_in_place(self) -> Message | None:
        """Replace the output file, and return a note on what was kept of it, if any. Raises ``DesignerError``."""

    def discard(self) -> None:
        """Delete the temporary file, unless it is already in place."""


class Console:
    """Buffers the result and prints it at the end, so that a failed command leaves standard output empty.

    Output files are put in place afterwards: if printing fails, no file is left behind.
    """

    def __init__(self, translator: Translator, *, max_width: int = sys.maxsize) -> None:
        self.translator = translator
        self._max_width = max_width
        self._answer: list[str] = []
        self._outputs: list[Output] = []
        self.closing_note: Message | None = None
        """Goes to standard error after the result, so that a failed command still prints one sentence."""
        self._progress = ProgressLine()

    def text(self, text: Message | str) -> str:
        """Translate the text into the user's language."""
        return self.translator.render(text)

    def say(self, text: Message | str = "") -> None:
        """Add a paragraph, wrapped to the terminal width."""
        self._answer += _wrapped(self._sanitize(text), self.width) or [""]

    def section(self, text: Message | str, items: Iterable[Message | str] = ()) -> None:
        """Add an empty line, a paragraph, and the list that it introduces."""
        self.line("")
        self.say(text)
        for item in items:
            self.item(item)

    def item(self, text: Message | str, *, marker: str = "- ") -> None:
        """Add a list item, wrapped with a hanging indent."""
        indent = " " * len(marker)
        first, *more = _wrapped(self._sanitize(text), max(self.width - len(marker), 1)) or [""]
        self._answer += [marker + first, *(indent + part for part in more)]

    def line(self, text: Message | str) -> None:
        """Add a line without wrapping."""
        self._answer.append(self._sanitize(text))

    def table(
        self,
        heads: Sequence[Message | str],
        rows: Iterable[Sequence[Message | str]],
        *,
        right: Sequence[int] = (),
        always_wrap: bool = False,
    ) -> None:
        """Add a table; the columns in ``right`` are right-aligned.

        A terminal gets the cells wrapped to its width. A pipe or a file gets whole lines, which can be searched,
        unless ``always_wrap`` is set.
        """
        shown = [[self._sanitize(cell) for cell in row] for row in (heads, *rows)]
        if always_wrap or streams.is_terminal(sys.stdout):
            self._answer += wrapped_table(shown, right, self.width)
        else:
            self._answer += _unwrapped_table(shown, right)

    def json(self, document: dict[str, object]) -> None:
        """Replace the buffered output with a JSON document."""
        self._answer = [json.dumps(_finite(document), ensure_ascii=not is_stdout_utf8(), allow_nan=False, indent=2)]

    def note(self, text: Message | str) -> None:
        """Write a message to standard error immediately."""
        self._progress.write_message(self._sanitize(text))

    def progress(self, text: Message, share: float) -> None:
        """Show progress on standard error, if it is a terminal."""
        if streams.is_terminal(sys.stderr):
            self._progress.show(self._sanitize(text), int(100 * share))

    def working(self, activity: Message) -> AbstractContextManager[None]:
        """Show the activity and the elapsed time while a long block runs, if standard error is a terminal."""
        return self._progress.ticking(self.text(activity)) if streams.is_terminal(sys.stderr) else nullcontext()

    def put_after_answer(self, output: Output) -> None:
        """Defer the output file until the result has been printed."""
        self._outputs.append(output)

    def finish(self) -> None:
        """Print the result, then put the output files in place. Raises ``AnswerLost`` and ``BrokenPipeError``."""
        self._progress.erase()
        try:
            if self._answer:
                streams.write_stdout("\n".join(self._answer) + "\n")
        except BrokenPipeError:
            # The reader closed the pipe early (as head does); the output files are still wanted.
            self._put_in_place()
            raise
        except OSError as error:
            raise AnswerLost("answer-lost", answer_lost()) from error
        self._put_in_place()
        if self.closing_note is not None:
            self.note(self.closing_note)

    def discard(self) -> None:
        """Delete the pending output files."""
        while self._outputs:
            self._outputs.pop().discard()

    def _sanitize(self, text: Message | str) -> str:
        """Translate the text and replace control characters."""
        return self.text(text).translate(_REPLACEMENTS)

    def _put_in_place(self) -> None:
        while self._outputs:
            if kept := self._outputs.pop(0).put_in_place():
                self.note(kept)

    @property
    def width(self) -> int:
        """The width of the output in characters: that of the terminal, up to ``max_width``."""
        return min(shutil.get_terminal_size(_DEFAULT_TERMINAL_SIZE).columns, self._max_width)


def answer_lost() -> Message:
    return msg("Cannot write to standard output: it is closed or the disk is full. Nothing was written.")


def rounded(value: float | None, digits: int = 3) -> float | None:
    """Round a number for JSON to remove floating-point noise."""
    return None if value is None else round(float(value), digits)


def in_seconds(time_us: int | None) -> float | None:
    """Convert microseconds to seconds."""
    return None if time_us is None else time_us / 1_000_000


def _finite(value: object) -> object:
    """Replace NaN and infinities with None, recursively."""
    if isinstance(value, float) and not math.isfinite(value):
        return None
    if isinstance(value, dict):
        return {key: _finite(inner) for key, inner in value.items()}
    if isinstance(value, list | tuple):
        return [_finite(inner) for inner in value]
    return value


def _unwrapped_table(rows: Sequence[Sequence[str]], right: Sequence[int]) -> list[str]:
    """Align the columns. A row takes several lines only if one of its cells has several."""
    widths = []
    for column in zip(*rows, strict=True):
        lengths = [len(line) for cell in column for line in cell.split("\n")]
        widths.append(max((length for length in lengths if length <= _MOST_PADDING), default=_MOST_PADDING))

    headings, *body = rows
    rule = ["-" * width for width in widths]
    lines = []
    for row in (headings, rule, *body):
        for cells in zip_longest(*(cell.split("\n") for cell in row), fillvalue=""):
            aligned = [
                cell.rjust(width) if at in right else cell.ljust(width)
                for at, (cell, width) in enumerate(zip(cells, widths, strict=True))
            ]
            lines.append(_GAP.join(aligned).rstrip())
    return lines


def _wrapped(text: str, width: int) -> list[str]:
    if len(text) <= width and "\n" not in text:
        return [text] if text else []
    return [
        part
        for paragraph in text.split("\n")
        for part in textwrap.wrap(paragraph, width, break_long_words=False, break_on_hyphens=False)
    ]
