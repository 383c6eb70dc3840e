"""The single outages of a run's VMs, of which there are three kinds.

A VM that continues without a restart before its users' connections time out has only paused. One whose tier relies on
backup is off as planned while its site is lost, and that outage stays planned when a repair ends it. All the others
are the outages by which a design is judged.
"""

from collections.abc import Iterator, Sequence
from enum import StrEnum

from msgspec import Struct

from designer.engine.kernel.state import VmState
from designer.engine.kernel.tracking.differences import changed_places

OutageStart = tuple[str, int]
"""A VM, and the time at which it stopped."""


class OutageKind(StrEnum):
    PAUSE = "pause"
    PLANNED_OFF = "planned-off"
    OUTAGE = "outage"


class EndedOutage(Struct, frozen=True):
    """An outage that is over. ``action`` is the index of the action that caused it.

    If it ``is_unconverged``, it includes the pause of a memory copy that did not converge. Its length is not shown.
    """

    vm: str
    start_us: int
    end_us: int
    kind: OutageKind
    action: int | None = None
    is_unconverged: bool = False

    @property
    def length_us(self) -> int:
        return self.end_us - self.start_us


def outages_ending(
    before: Sequence[VmState], after: Sequence[VmState], action: int | None
) -> Iterator[tuple[VmState, int, int | None]]:
    """Yield the VM as it was before, the start and the causing action of each outage that ends between two states.

    A long I/O pause is only added to its VMs afterwards, by a step of the ``action`` that caused it.
    """
    for place in changed_places(before, after):
        old, new = before[place], after[place]
        if old.down_since_us is not None and new.down_since_us is None:
            yield old, old.down_since_us, old.down_by
        elif new.held_us is not None and new.held_us != old.held_us:
            yield old, new.held_us[0], action
