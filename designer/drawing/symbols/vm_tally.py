"""VMs counted by state, and the line that a node shows in place of their chips: ``20 + 20 starting``."""

from collections import Counter
from collections.abc import Iterable, Sequence
from functools import reduce

from designer.base.record import record
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Mark, texts_of
from designer.drawing.graphics.ruler import ELLIPSIS
from designer.drawing.symbols.display_state import VmStatus
from designer.drawing.symbols.vm import vm_count

_COUNTED = (
    (VmStatus.RUNNING, msg_in("count of VMs", "running")),
    (VmStatus.PENDING, msg_in("count of VMs", "starting")),
    (VmStatus.PAUSED, msg_in("count of VMs", "paused")),
    (VmStatus.FAILED, msg_in("count of VMs", "down")),
)


@record
class StatusCount:
    status: VmStatus
    number: int
    name: Message


def tally(statuses: Iterable[VmStatus]) -> tuple[StatusCount, ...]:
    """Count the running VMs, and then those of each other state that occurs."""
    counts = Counter[VmStatus](VmStatus.FAILED if status is VmStatus.OFFLINE else status for status in statuses)
    return tuple(
        StatusCount(status, counts[status], name)
        for status, name in _COUNTED
        if counts[status] or status is VmStatus.RUNNING
    )


def _added(running: int, parts: Sequence[Message]) -> Message:
    def add(first: Message | int, second: Message) -> Message:
        return msg("{first} + {second}", first=first, second=second)

    return reduce(add, parts[1:], add(running, parts[0]) if running else parts[0])


def tally_marks(whole: Message, statuses: Iterable[VmStatus], box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw the longest form that fits. ``whole``, such as ``20 VMs``, is shown while all of them run."""
    running, *others = tally(statuses)
    if not others:
        return vm_count(whole, VmStatus.RUNNING, box, lettering)
    parts = [msg("{n} {state}", n=count.number, state=count.name) for count in others]
    total = running.number + sum(count.number for count in others)
    forms = (
        _added(running.number, parts),
        _added(running.number, parts[:1]),
        msg("{n} of {all}", n=running.number, all=total),
    )
    return _first_that_fits(forms, others[0].status, box, lettering)


def replica_texts(count: int, running: Message | None = None) -> tuple[Message, ...]:
    """``60 replicas, off`` and its shorter forms; after the ``running`` VMs, if there are any."""
    forms = (msg_n("{n} replica, off", "{n} replicas, off", count), msg_n("{n} replica", "{n} replicas", count))
    if running is None:
        return forms
    return (*(msg("{first} + {second}", first=running, second=form) for form in forms), running)


def replica_marks(count: int, running: Message | None, box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    status = VmStatus.OFFLINE if running is None else VmStatus.RUNNING
    return _first_that_fits(replica_texts(count, running), status, box, lettering)


def _first_that_fits(forms: Sequence[Message], status: VmStatus, box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    drawn = [vm_count(form, status, box, lettering) for form in forms]
    return next((marks for marks in drawn if all(ELLIPSIS not in text.text for text, _ in texts_of(marks))), drawn[-1])
