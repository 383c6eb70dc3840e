"""Say things once: a caveat where it first applies, and a sentence that many rows share in the table's note."""

from collections import Counter
from collections.abc import Callable, Collection, Iterator
from copy import replace
from string import ascii_lowercase

from msgspec import structs

from designer.base.texts import Message, as_message, msg, sentences, sentences_in
from designer.report.content import Block, Bullets, Landscape, Paragraph, Section, Table, Text

_SHARED_FROM_ROWS = 7


def without_repetition(blocks: tuple[Block, ...], caveats: Collection[Message]) -> tuple[Block, ...]:
    """Keep the first mention of each caveat, and move the sentences that a table repeats into its note."""
    stated: set[Message] = set()

    def is_new(sentence: Message) -> bool:
        if sentence in stated:
            return False
        if sentence in caveats:
            stated.add(sentence)
        return True

    return tuple(_shortened(blocks, is_new))


def _shortened(blocks: tuple[Block, ...], is_new: Callable[[Message], bool]) -> Iterator[Block]:
    for block in blocks:
        match block:
            case Section() | Landscape():
                inner = tuple(_shortened(block.blocks, is_new))
                if inner or not block.blocks:
                    yield structs.replace(block, blocks=inner)
            case Paragraph():
                if (text := _kept(block.text, is_new)) or not block.text:
                    yield replace(block, text=text)
            case Bullets():
                if items := tuple(kept for item in block.items if (kept := _kept(item, is_new))):
                    yield replace(block, items=items)
            case Table():
                yield _with_notes(replace(block, note=_kept(block.note, is_new)))
            case _:
                yield block


def _kept(text: Text, is_kept: Callable[[Message], bool]) -> Text:
    if isinstance(text, str):
        return text
    parts = sentences_in(text)
    kept = [part for part in parts if is_kept(part)]
    if len(kept) == len(parts):
        return text
    return sentences(*kept) if kept else ""


def _with_notes(table: Table) -> Table:
    cells = (cell for row in table.rows if isinstance(row, tuple) for cell in row if isinstance(cell, Message))
    counts = Counter(sentence for cell in cells for sentence in _later_sentences(cell))
    shared = (sentence for sentence, count in counts.items() if count >= _SHARED_FROM_ROWS)
    letters = dict(zip(shared, ascii_lowercase, strict=False))
    if not letters:
        return table
    rows = tuple(
        tuple(_referring(cell, letters) if isinstance(cell, Message) else cell for cell in row)
        if isinstance(row, tuple)
        else row
        for row in table.rows
    )
    notes = (msg("({letter}) {note}", letter=letter, note=sentence) for sentence, letter in letters.items())
    return replace(table, rows=rows, note=sentences(*notes, as_message(table.note) if table.note else None))


def _later_sentences(text: Message) -> Iterator[Message]:
    """Yield the sentences that follow another one, also in quoted texts. A first sentence always stays in its row."""
    parts = sentences_in(text)
    yield from parts[1:]
    for _, value in parts[0].params if parts else ():
        if isinstance(value, Message):
            yield from _later_sentences(value)


def _referring(text: Message, letters: dict[Message, str]) -> Message:
    """Replace the shared sentences by a reference to their notes."""
    if not any(sentence in letters for sentence in _later_sentences(text)):
        return text
    first, *later = sentences_in(text)
    params = tuple(
        (name, _referring(value, letters) if isinstance(value, Message) else value) for name, value in first.params
    )
    marks = tuple(f"({letter})" for sentence, letter in letters.items() if sentence in later)
    return sentences(
        replace(first, params=params),
        *(sentence for sentence in later if sentence not in letters),
        msg("See {notes} below the table.", notes=marks) if marks else None,
    )
