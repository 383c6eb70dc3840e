"""Merge checklist items that differ only in the elements they name."""

from collections.abc import Iterable, Iterator, Sequence

from designer.base.grouping import multimap
from designer.base.texts import Message, msg
from designer.runbook.loops import MOST_LINES


def _joined(names: Sequence[Message | str]) -> Message | str:
    """Separate the names by commas, and leave each translatable. Halving keeps the nesting shallow."""
    if len(names) == 1:
        return names[0]
    half = len(names) // 2
    return msg("{first}, {second}", first=_joined(names[:half]), second=_joined(names[half:]))


def merged(items: Iterable[tuple[Message | str, Message]], everything: Message | None = None) -> Iterator[Message]:
    """Yield one item for each distinct text, headed by the names that share it.

    ``everything`` replaces a long list of names if all of them share one text.
    """
    alike = multimap((text, name) for name, text in items)
    for text, names in alike.items():
        is_everything = everything is not None and len(alike) == 1 and len(names) > MOST_LINES
        yield msg("{name}: {value}", name=everything if is_everything and everything else _joined(names), value=text)
