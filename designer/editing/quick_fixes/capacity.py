"""Quick fixes for a part that is too small. They take the sizes of Resize, but shrink nothing."""

from collections.abc import Iterator
from functools import partial
from math import prod
from operator import attrgetter

from designer.base.texts import Message, msg
from designer.editing.quick_fixes.builder import FixBuilder, MakeFix
from designer.model.design import Design
from designer.planning.sizing.sized import SizedPart, sized

PART_BY_RULE = {
    **dict.fromkeys(("ME01", "ME11", "HR04"), SizedPart.MEMORY),
    "ME14": SizedPart.CPU,
    **dict.fromkeys(("ST46", "ST49", "ST55", "ST56", "SD09"), SizedPart.VOLUMES),
    **dict.fromkeys(("ST16", "ST18", "SD10", "HR02", "HR03"), SizedPart.LINKS),
}
_SIZES = (
    ("nodes", "memory_mib"),
    ("nodes", "sockets", "cores_per_socket"),
    ("nodes", "drives", "drive_gib"),
    ("arrays", "usable_gib"),
    ("luns", "r1.size_gib"),
    ("luns", "r2.size_gib"),
    ("network_links", "rate_mbit"),
    ("replication_links", "rate_mbit"),
)
"""A collection, and the fields whose product is one size of its elements."""


def enlargements(before: Design, after: Design) -> Iterator[tuple[str, str, int]]:
    """Yield the element, field and new value of each size that grew."""
    for collection, *paths in _SIZES:
        for element in getattr(after, collection):
            pair = before.find(element.id), element
            if all(getattr(each, paths[0].partition(".")[0], None) is not None for each in pair):
                old, new = ([attrgetter(path)(each) for path in paths] for each in pair)
                if prod(new) > prod(old):
                    yield from ((element.id, path, value) for path, value in zip(paths, new, strict=True))


def _enlarge(part: SizedPart, steps: FixBuilder, subjects: tuple[str, ...]) -> Message:  # noqa: ARG001 - fix signature
    changes = list(enlargements(steps.design, sized(steps.design, frozenset({part}))))
    for change in changes:
        steps.set(*change)
    return msg("Enlarge {what}", what=steps.named(dict.fromkeys(key for key, _, _ in changes)))


CAPACITY_FIXES: dict[str, MakeFix] = {rule: partial(_enlarge, part) for rule, part in PART_BY_RULE.items()}
