"""Long collections of a state, kept in chunks so that consecutive states share all but the chunk that changed."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import accumulate, chain
from typing import overload

CHUNK_LENGTH = 32
"""A collection up to this length is a plain tuple."""


class Rope[Part](Sequence[Part]):
    """An immutable sequence of two or more chunks (a rope of two levels). It equals the tuple of its parts.

    ``starts`` holds the position of each chunk's first part, and then the length.
    """

    __slots__ = ("chunks", "starts")

    def __init__(self, chunks: tuple[tuple[Part, ...], ...], starts: tuple[int, ...] = ()) -> None:
        self.chunks = chunks
        self.starts = starts or (0, *accumulate(map(len, chunks)))

    def __len__(self) -> int:
        return self.starts[-1]

    def __iter__(self) -> Iterator[Part]:
        return chain.from_iterable(self.chunks)

    @overload
    def __getitem__(self, place: int) -> Part: ...

    @overload
    def __getitem__(self, place: slice) -> tuple[Part, ...]: ...

    def __getitem__(self, place: int | slice) -> Part | tuple[Part, ...]:
        if type(place) is not int or place < 0:
            return tuple(self)[place]
        index = bisect_right(self.starts, place) - 1
        return self.chunks[index][place - self.starts[index]]

    def __add__(self, other: Sequence[Part]) -> tuple[Part, ...]:
        return (*self, *other)

    def __radd__(self, other: Sequence[Part]) -> tuple[Part, ...]:
        return (*other, *self)

    def __eq__(self, other: object) -> bool:
        if isinstance(other, Rope) and other.starts == self.starts:
            return other.chunks == self.chunks
        return isinstance(other, tuple | Rope) and len(other) == len(self) and tuple(other) == tuple(self)

    def __hash__(self) -> int:
        return hash(tuple(self))

    def __repr__(self) -> str:
        return repr(tuple(self))


def spliced[Part](parts: Sequence[Part], place: int, removed: int, *new: Part) -> Sequence[Part]:
    """Return ``parts`` with ``new`` instead of ``removed`` parts at ``place``: none or one."""
    if type(parts) is not Rope:
        edited = list(parts)
        edited[place : place + removed] = new
        return tuple(edited) if len(edited) <= CHUNK_LENGTH else Rope(_chunks_of(tuple(edited)))
    chunks = list(parts.chunks)
    index = bisect_right(parts.starts, place, 0, len(chunks)) - 1
    edited, offset = list(chunks[index]), place - parts.starts[index]
    edited[offset : offset + removed] = new
    if len(new) == removed:
        chunks[index] = tuple(edited)
        return Rope(tuple(chunks), parts.starts)
    chunks[index : index + 1] = _chunks_of(tuple(edited))
    return Rope(tuple(chunks)) if len(chunks) > 1 else chunks[0]


def _chunks_of[Part](parts: tuple[Part, ...]) -> tuple[tuple[Part, ...], ...]:
    return tuple(parts[start : start + CHUNK_LENGTH] for start in range(0, len(parts), CHUNK_LENGTH))
