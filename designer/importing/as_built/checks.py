"""One line of the as-built comparison, and the ways in which values are compared and printed."""

from collections.abc import Callable, Iterable
from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message, msg, yes_or_no
from designer.base.units import US_PER_MS, exact_duration_text, memory_text

Text = Message | str
_SIZE_TOLERANCE = 0.02
"""Windows reports less than the nominal size, because firmware and partition tables take their share."""


class CheckTopic(StrEnum):
    """The part of the design that a check belongs to."""

    CLUSTER = "cluster"
    NODES = "nodes"
    NETWORKS = "networks"
    STORAGE = "storage"
    VMS = "vms"

    @property
    def label(self) -> Message:
        return _LABELS[self]


_LABELS = {
    CheckTopic.CLUSTER: msg("Cluster"),
    CheckTopic.NODES: msg("Servers"),
    CheckTopic.NETWORKS: msg("Networks"),
    CheckTopic.STORAGE: msg("Storage"),
    CheckTopic.VMS: msg("VMs"),
}


class Check(Struct, frozen=True):
    """A setting of ``subject`` as designed and as found; ``found`` is None if the collector did not report it."""

    topic: CheckTopic
    subject: str
    item: Text
    designed: Text
    found: Text | None
    is_equal: bool

    @property
    def is_different(self) -> bool:
        return self.found is not None and not self.is_equal


class ElementChecker(Struct, frozen=True):
    """Makes the checks of one element."""

    topic: CheckTopic
    name: str

    def value[T](self, item: Text, designed: T, built: T | None, show: Callable[[T], Text] = str) -> Check:
        return self.judged(item, show(designed), None if built is None else show(built), is_equal=designed == built)

    def judged(self, item: Text, designed: Text, built: Text | None, *, is_equal: bool) -> Check:
        return Check(self.topic, self.name, item, designed, built, is_equal and built is not None)

    def flag(self, item: Text, *, designed: bool, built: bool | None) -> Check:
        return self.value(item, designed, built, yes_or_no)

    def exists(self, *, designed: bool = True, built: bool | None) -> Check:
        return self.flag(msg("Exists"), designed=designed, built=built)

    def word(self, item: Text, designed: str, built: str | None) -> Check:
        """Compare names as Windows does, ignoring case."""
        return self.names(item, filter(None, (designed,)), None if built is None else filter(None, (built,)))

    def names(
        self, item: Text, designed: Iterable[str], built: Iterable[str] | None, *, ordered: bool = False
    ) -> Check:
        lists = tuple(designed), tuple(built or ())
        keys = [[name.casefold() for name in names] for names in lists]
        wanted, seen = (", ".join(names) or msg("none") for names in lists)
        is_equal = keys[0] == keys[1] if ordered else set(keys[0]) == set(keys[1])
        return self.judged(item, wanted, None if built is None else seen, is_equal=is_equal)

    def time(self, item: Text, designed: int, built: int | None, *, unit_ms: int = 1) -> Check:
        return self.value(item, designed, built, lambda value: exact_duration_text(value * unit_ms * US_PER_MS))

    def capacity(self, item: Text, designed_mib: int, found_mib: int | None) -> Check:
        """Compare the size of hardware or of a volume with its nominal size."""
        if found_mib is None:
            return self.value(item, designed_mib, None, memory_text)
        is_equal = abs(found_mib - designed_mib) <= designed_mib * _SIZE_TOLERANCE
        return self.judged(item, memory_text(designed_mib), memory_text(found_mib), is_equal=is_equal)
