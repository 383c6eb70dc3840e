"""Find the rows of a list whose figures are the sums of a run of other rows, whatever they are called.

Sums match by chance too: in a list of standard sizes, a medium VM equals two small ones. So a match counts as a total
only with further evidence, and a row that is like the other VMs in name and size raises no question. Runs are found by
binary search in prefix sums.
"""

import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise
from operator import add

from designer.base.record import evolve, record
from designer.inventory.column_mapping import Field
from designer.inventory.parsing.table import InventoryRow, is_blank, names_total
from designer.inventory.readers.list_columns import MappedTable

_FIELDS = (Field.MEMORY, Field.ASSIGNED, Field.VCPUS, Field.SOCKETS, Field.CORES_PER_SOCKET, Field.CORES, Field.DISK,
           Field.QUANTITY)  # fmt: skip
_CERTAIN = 4
"""The points of evidence from which a match is a total."""
_ROUNDING, _USUAL_GROWTH, _MOST_GROWTH = 0.06, 1.55, 2.05
_EQUAL = 0.005
_SEARCHED = 64
"""The most rows of a run that are compared one by one."""
_Figures = tuple[float, ...]


@record
class Total:
    """A row that is, or may be, the total of the rows from ``first`` to ``last``. All three are row numbers."""

    number: int
    first: int
    last: int
    is_certain: bool
    is_exact: bool


@record
class _Entry:
    """A row's figures in GiB or as counts, 0 where it has none. ``weighted`` are those times its quantity."""

    number: int
    name: str
    figures: _Figures
    weighted: _Figures
    size: tuple[int, float]
    filled: frozenset[int]
    stem: str
    shape: tuple[bool, ...]


@record
class _Match:
    """An entry that sums the ``run``. A run ``is_section`` if it starts where a table, a group or a total ends."""

    entry: _Entry
    run: Sequence[_Entry]
    is_section: bool
    ratios: _Figures = ()
    """Of the entry's figures to the sums; empty if they are equal."""


def totals_in(mapped: MappedTable) -> list[Total]:
    """Return the totals below and above their rows, and the rows that may be totals."""
    fields = [field for field in _FIELDS if field in mapped.columns]
    entries = list(_entries(mapped, fields))
    peers = _Peers(entries)
    totals = _below_their_rows(entries, peers)
    rest = [entry for entry in entries if not (entry.number in totals and totals[entry.number].is_certain)]
    above = _below_their_rows(rest[::-1], peers)
    # A row that could well be a VM is questioned only where totals divide the whole list.
    is_closed = bool(entries) and entries[-1].number in totals
    is_headed = bool(rest) and rest[0].number in above and any(own.last == rest[-1].number for own in above.values())
    kept = {}
    for at, entry in enumerate(entries):
        lower, upper = totals.get(entry.number), above.get(entry.number)
        is_odd = (lower or upper) and (peers.stands_out(entry) or peers.has_unusual_size(entry))
        run = entries[max(at - (lower.last - lower.first + 1), 0) : at] if lower else []
        is_multiple = len({other.size for other in run}) == 1 and run[0].shape == entry.shape
        if lower and (lower.is_certain or is_closed or is_odd or not (peers.has_common_size(entry) or is_multiple)):
            kept[entry.number] = lower
        if upper and (upper.is_certain or (entry.number not in kept and (is_headed or is_odd))):
            kept[entry.number] = upper
    # A grand total above subtotals that stand below their rows matches only without them.
    if kept and (top := entries[0].number) not in kept:
        others = [entry for entry in reversed(entries) if entry.number not in kept]
        if (total := _below_their_rows(others, peers).get(top)) is not None:
            kept[top] = total
    for earlier, row in pairwise(mapped.table):  # a total that is repeated has passed for a further disk
        if earlier.number in kept and row.cells == earlier.cells:
            kept.setdefault(row.number, evolve(kept[earlier.number], number=row.number))
    return sorted(kept.values(), key=lambda total: total.number)


def name_shape(name: str) -> tuple[bool, ...]:
    """Describe a name by its digits, spaces and letter case."""
    return any(map(str.isdigit, name)), " " in name, name.islower(), name.isupper()


def _entries(mapped: MappedTable, fields: Sequence[Field]) -> Iterator[_Entry]:
    """Yield the rows with figures. A further disk, under the same name or none, has only that figure and no name."""
    owner = None
    for entry in (_entry(mapped, row, fields) for row in mapped.table):
        has_size = any(entry.size)
        is_same_vm = owner is not None and entry.name == owner.name and Field.QUANTITY not in fields
        if (not entry.name and not has_size) or (owner and is_same_vm and (not has_size or entry.size == owner.size)):
            disk = tuple(figure * (field is Field.DISK) for field, figure in zip(fields, entry.figures, strict=True))
            if any(disk):
                yield evolve(entry, name="", figures=disk, weighted=disk)
        elif entry.name and any(entry.figures):
            owner = entry
            yield entry


def _entry(mapped: MappedTable, row: InventoryRow, fields: Sequence[Field]) -> _Entry:
    values = {
        field: (mapped.size_mib(row, field) or 0) / 1024 if field.is_size else mapped.count(row, field) or 0
        for field in fields
    }
    name, quantity = mapped.name(row), values.get(Field.QUANTITY) or 1
    return _Entry(
        row.number,
        name,
        tuple(values.values()),
        tuple(value if field is Field.QUANTITY else value * quantity for field, value in values.items()),
        (mapped.vcpus(row) or 0, values.get(Field.MEMORY) or values.get(Field.ASSIGNED, 0)),
        frozenset(place for place, cell in enumerate(row.cells) if not is_blank(cell)),
        re.sub(r"\d+", "0", name.casefold()),
        name_shape(name),
    )


class _Sums:
    """The prefix sums of the entries that count as VMs, and the places in them at which a section starts."""

    def __init__(self, *, is_weighted: bool) -> None:
        self._is_weighted = is_weighted
        self._entries: list[_Entry] = []
        self._sums: list[_Figures] = []
        self._starts = {0}
        self._latest = (0, 0)

    def add(self, entry: _Entry) -> None:
        figures = entry.weighted if self._is_weighted else entry.figures
        self._sums = self._sums or [(0.0,) * len(figures)]
        self._sums.append(tuple(map(add, self._sums[-1], figures)))
        self._entries.append(entry)

    def end_section(self) -> None:
        if (start := len(self._entries)) not in self._starts:
            self._starts.add(start)
            self._latest = (start, self._latest[0])

    def exact(self, entry: _Entry) -> Iterator[_Match]:
        """Yield the runs that end here and add up to the entry's figures."""
        lead = next(place for place, figure in enumerate(entry.figures) if figure)
        if self._entries:
            least = self._sums[-1][lead] - entry.figures[lead] - 0.5
            nearest = bisect_left(self._sums, least, key=lambda sums: sums[lead])
            for start in range(nearest, min(nearest + 3, len(self._entries))):
                if all(abs(figure - total) <= 0.5 for figure, total in self._pairs(entry, start)):
                    yield _Match(entry, self._run(start), start in self._starts)

    def rough(self, entry: _Entry) -> Iterator[_Match]:
        """Yield the latest sections and the whole list so far, if the entry is about their sums or more, or two are."""
        for start in dict.fromkeys((*self._latest, 0)):
            pairs = self._pairs(entry, start) if len(self._entries) - start > 1 else ()
            ratios = tuple(figure / total for figure, total in pairs if total)
            if ratios and ((len(ratios) == len(pairs) and min(ratios) >= 0.5) or _has_two_sums(ratios)):
                yield _Match(entry, self._run(start), True, ratios)

    def _pairs(self, entry: _Entry, start: int) -> list[tuple[float, float]]:
        triples = zip(entry.figures, self._sums[-1], self._sums[start], strict=True)
        return [(figure, end - before) for figure, end, before in triples if figure]

    def _run(self, start: int) -> list[_Entry]:
        """Return the entries from ``start``; of a long run only the first and the last ones."""
        return [self._entries[start], *self._entries[max(start + 1, len(self._entries) - _SEARCHED) :]]


class _Peers:
    """What the list's VMs are like, judging by the rows that match no sum of their neighbours."""

    def __init__(self, entries: Sequence[_Entry]) -> None:
        matching = set()
        for ordered in (entries, entries[::-1]):
            sums = _Sums(is_weighted=False)
            for entry in ordered:
                if any(len(match.run) > 1 for match in sums.exact(entry)):
                    matching.add(entry.number)
                sums.add(entry)
        # A grand total matches only once the subtotals are known.
        largest = max(entries, key=lambda entry: entry.size, default=None)
        matching |= {entry.number for entry in (*entries[:1], *entries[-1:]) if entry is largest}
        peers = [entry for entry in entries if entry.name and entry.number not in matching]
        self._numbers = {entry.number for entry in peers}
        self._stems = Counter(entry.stem for entry in peers)
        self._shapes = Counter(entry.shape for entry in peers)
        self._sizes = Counter(entry.size for entry in peers)
        self._filled = Counter(place for entry in peers for place in entry.filled)

    def has_sibling(self, entry: _Entry) -> bool:
        """Return whether another VM has the same name but for its numbers."""
        return self._stems[entry.stem] > self._own(entry)

    def is_numbered_vm(self, entry: _Entry) -> bool:
        return self.has_sibling(entry) and not self.has_gaps(entry) and not names_total(entry.name)

    def has_common_size(self, entry: _Entry) -> bool:
        return self._sizes[entry.size] > self._own(entry)

    def has_odd_name(self, entry: _Entry) -> bool:
        """Return whether most VMs' names are alike in digits, spaces and letter case, and none is like this one."""
        others = len(self._numbers) - self._own(entry)
        return (
            self._shapes[entry.shape] <= self._own(entry)
            and 3 * max(self._shapes.values(), default=0) >= 2 * others > 2
        )

    def has_gaps(self, entry: _Entry) -> bool:
        """Return whether it leaves a cell empty that nearly all VMs fill."""
        most = 0.9 * (len(self._numbers) - self._own(entry))
        return any(count >= most and place not in entry.filled for place, count in self._filled.items())

    def stands_out(self, entry: _Entry) -> bool:
        return self.has_odd_name(entry) or self.has_gaps(entry) or names_total(entry.name)

    def has_unusual_size(self, entry: _Entry) -> bool:
        """Return whether no other VM has its vCPUs and memory, and they are not 2ⁿ or 3 × 2ⁿ as is usual."""
        vcpus, _ = entry.size
        are_usual = vcpus <= 64 and all(bin(round(figure)).strip("0b") in {"", "1", "11"} for figure in entry.size)
        return not are_usual and not self.has_common_size(entry)

    def _own(self, entry: _Entry) -> int:
        return entry.number in self._numbers


def _below_their_rows(entries: Sequence[_Entry], peers: _Peers) -> dict[int, Total]:
    """Find the totals that follow their rows. Sums are kept with and without the rows that may be totals."""
    weightings = (False, True) if any(entry.weighted != entry.figures for entry in entries) else (False,)
    lean, full = ([_Sums(is_weighted=is_weighted) for is_weighted in weightings] for _ in range(2))
    steps = [abs(later.number - earlier.number) for earlier, later in pairwise(entries)]
    least_step = min(steps, default=1)
    totals: dict[int, Total] = {}
    doubtful: list[tuple[_Entry, int]] = []
    for entry, step in zip(entries, (*steps, least_step), strict=False):
        match, points = _best_match(entry, (*lean, *full) if totals else lean, peers)
        if match is not None:
            first, last = sorted((match.run[0].number, match.run[-1].number))
            totals[entry.number] = Total(entry.number, first, last, points >= _CERTAIN, not match.ratios)
            if points < _CERTAIN:
                doubtful.append((entry, points))
        for sums in (*lean, *full) if match is None else full if points < _CERTAIN else ():
            sums.add(entry)
        if match is not None or step > least_step:
            for sums in (*lean, *full):
                sums.end_section()
        if match is not None and points >= _CERTAIN and not match.ratios:
            _settle_within(match, doubtful, totals, peers, is_summed=not _is_in(match, lean))
    return totals


def _is_in(match: _Match, ledgers: Sequence[_Sums]) -> bool:
    return any(other.run[0] is match.run[0] for sums in ledgers for other in sums.exact(match.entry))


def _settle_within(
    match: _Match, doubtful: list[tuple[_Entry, int]], totals: dict[int, Total], peers: _Peers, *, is_summed: bool
) -> None:
    """Let a total decide on the doubtful rows in its run: it counts the VMs, and leaves out the subtotals."""
    low, high = sorted((match.run[0].number, match.entry.number))
    while doubtful and low < doubtful[-1][0].number < high:
        entry, points = doubtful.pop()
        if not is_summed and not peers.is_numbered_vm(entry):
            totals[entry.number] = evolve(totals[entry.number], is_certain=True)
        elif is_summed and points <= 1:  # with more, the total may have been summed over its subtotals
            del totals[entry.number]


def _best_match(entry: _Entry, ledgers: Sequence[_Sums], peers: _Peers) -> tuple[_Match | None, int]:
    """Return the match with the most evidence, if any is worth a question."""
    if not entry.name:
        return None, 0
    matches = [match for sums in ledgers for match in sums.exact(entry) if _is_suspect(match, peers)]
    matches = matches or [match for sums in ledgers for match in sums.rough(entry) if _is_near(match, peers)]
    return max(((match, _evidence(match, peers)) for match in matches), key=lambda pair: pair[1], default=(None, 0))


def _is_suspect(match: _Match, peers: _Peers) -> bool:
    """Return whether an exact match is more than a VM of a standard size."""
    entry = match.entry
    if len(match.run) == 1:
        return match.is_section and (
            peers.has_odd_name(entry) or (peers.stands_out(entry) and entry.size == match.run[0].size)
        )
    likenesses = peers.has_sibling(entry), peers.has_common_size(entry)
    is_one_figure = sum(map(bool, entry.figures)) == 1
    is_ordinary = all(likenesses) if match.is_section else any(likenesses) or is_one_figure
    return not is_ordinary or peers.stands_out(entry)


def _is_near(match: _Match, peers: _Peers) -> bool:
    """Return whether the entry may be a total that is rounded, out of date, or raised by a growth allowance."""
    entry, least, most = match.entry, min(match.ratios), max(match.ratios)
    if peers.has_common_size(entry) and not peers.has_gaps(entry) and not names_total(entry.name):
        return False
    is_odd, is_unusual = peers.stands_out(entry), peers.has_unusual_size(entry)
    if _has_two_sums(match.ratios) and (is_odd or is_unusual):
        return True
    if _is_rounded(match) or (len(match.ratios) > 1 and least > 1 and most / least < 1 + 2 * _ROUNDING):
        return is_unusual or (most < _MOST_GROWTH and is_odd) or (most < _USUAL_GROWTH and not peers.has_sibling(entry))
    pairs = (pair for other in match.run for pair in zip(entry.figures, other.figures, strict=True))
    is_largest = all(own >= other for own, other in pairs if own)
    if most > _MOST_GROWTH or not is_largest:
        return False
    return (is_odd and is_unusual) or (least > 1 - _ROUNDING and (is_odd or is_unusual))


def _has_two_sums(ratios: _Figures) -> bool:
    """Return whether two figures equal their sums. A third may be in another unit, or count more than the VMs."""
    return sum(abs(ratio - 1) < _EQUAL for ratio in ratios) > 1


def _is_rounded(match: _Match) -> bool:
    return all(abs(ratio - 1) < _ROUNDING for ratio in match.ratios)


def _proportions(entry: _Entry) -> _Figures:
    """Return what is the same in all multiples of one size. Such VMs match in every figure if they match in one."""
    return tuple(round(figure / max(entry.figures), 4) for figure in entry.figures)


def _evidence(match: _Match, peers: _Peers) -> int:
    """Count the points for a total. Without a word for it, one that is not about equal to the sums stays in doubt."""
    entry, is_labelled = match.entry, names_total(match.entry.name)
    is_mixed = len(match.run) > 2 and len(set(map(_proportions, match.run))) > 1
    signs = (
        match.is_section,
        len(match.run) > 2,
        is_mixed,
        peers.has_unusual_size(entry),
        peers.has_odd_name(entry),
        peers.has_gaps(entry),
        is_labelled,
    )
    objections = (bool(match.ratios) and not is_labelled, peers.has_sibling(entry), len(entry.figures) == 1)
    points = sum(signs) - sum(objections)
    is_proven = is_mixed and sum(map(bool, entry.figures)) > 2 and not peers.has_common_size(entry)
    is_vm_like = not (peers.has_unusual_size(entry) or peers.has_gaps(entry) or is_labelled or is_proven)
    is_open = (
        is_vm_like or peers.is_numbered_vm(entry) or not match.is_section or not (is_labelled or _is_rounded(match))
    )
    return min(points, _CERTAIN - 1) if is_open else points
