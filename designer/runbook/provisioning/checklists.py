"""Merge checklist items that differ only in the elements they name."""

from collections.abc import Iterable, Iterator

from designer.base.grouping import multimap
from designer.base.texts import Message, with_commas, with_label
from designer.runbook.loops import MOST_LINES


def merged(items: Iterable[tuple[Message | str, Message]], everything: Message | None = None) -> Iterator[Message]:
    """Yield one item for each distinct text, headed by the names that share it.

    ``everything`` replaces a long list of names if all of them share one text.
    """
    alike = multimap((text, name) for name, text in items)
    for text, names in alike.items():
        is_everything = everything is not None and len(alike) == 1 and len(names) > MOST_LINES
        subject = everything if is_everything and everything else with_commas(*names)
        yield with_label(subject, text)
