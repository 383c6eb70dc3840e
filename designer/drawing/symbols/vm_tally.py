"""VMs counted by state, and the line that a node shows in place of their chips: ``39 running, 1 down``."""

from collections import Counter
from collections.abc import Iterable, Sequence
from functools import lru_cache

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.geometry import Point, Rect, translation
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, bounds_of, texts_of
from designer.drawing.graphics.ruler import ELLIPSIS
from designer.drawing.symbols.display_state import STATUS_ROLE, VmStatus
from designer.drawing.symbols.vm import vm_count

_COUNTED = (
    (VmStatus.RUNNING, msg_in("count of VMs", "running")),
    (VmStatus.PENDING, msg_in("count of VMs", "starting")),
    (VmStatus.PAUSED, msg_in("count of VMs", "paused")),
    (VmStatus.UNREACHABLE, msg_in("count of VMs", "unreachable")),
    (VmStatus.RESTORING, msg_in("count of VMs", "being restored")),
    (VmStatus.ENCRYPTED, msg_in("count of VMs", "encrypted")),
    (VmStatus.FAILED, msg_in("count of VMs", "down")),
    (VmStatus.OFFLINE, msg_in("count of VMs", "off as planned")),
)
_SHORT = {VmStatus.OFFLINE: msg_in("count of VMs", "off")}
_SPACE = 0.25
_OVERHANG = 8.0
"""What two lines may take of the margins above and below their box."""


class StatusCount(Struct, frozen=True):
    status: VmStatus
    number: int
    name: Message


def tally(statuses: Iterable[VmStatus], planned: int = 0) -> tuple[StatusCount, ...]:
    """Count the running VMs, and then those of each other state that occurs; ``planned`` are off as planned."""
    counts = Counter[VmStatus](VmStatus.FAILED if status is VmStatus.OFFLINE else status for status in statuses)
    counts.update({VmStatus.FAILED: -planned, VmStatus.OFFLINE: planned})
    return tuple(
        StatusCount(status, counts[status], name)
        for status, name in _COUNTED
        if counts[status] or status is VmStatus.RUNNING
    )


def tally_marks(
    whole: Message, statuses: Iterable[VmStatus], box: Rect, lettering: Lettering, *, planned: int = 0
) -> tuple[Mark, ...]:
    """Draw the longest form that fits. While all VMs run, it is ``whole``, such as ``20 VMs``."""
    running, *others = tally(statuses, planned)
    if not others:
        return _plain_count(whole, box, lettering)
    return _aligned(_by_state(running, others, box, lettering), box, lettering)


@lru_cache(maxsize=512)
def _plain_count(whole: Message, box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    style = Style(lettering.size(Style(11)), Face.MEDIUM, Role.DIM)
    y = baseline(box.height / 2, style.size)
    if lettering.is_bare:
        return (lettering.line(whole, Point(box.width / 2, y), style, anchor="middle", room=box.width),)
    return (lettering.line(whole, Point(box.width, y), style, anchor="end", room=box.width),)


def _aligned(marks: tuple[Mark, ...], box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    """Centre the marks below the name of a node that has no card."""
    if not lettering.is_bare:
        return marks
    return (Group(marks, translation(box.width / 2 - bounds_of(marks).centre.x, 0)),)


def _by_state(running: StatusCount, others: Sequence[StatusCount], box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    counts = [running, *others] if running.number else list(others)
    full = {it.status: msg("{n} {state}", n=it.number, state=it.name) for it in counts}
    short = {it.status: msg("{n} {state}", n=it.number, state=_SHORT.get(it.status, it.name)) for it in counts}
    share = msg("{n} of {all}", n=running.number, all=sum(count.number for count in counts))
    if not counts[1:]:
        return _first_that_fits((*full.values(), *short.values(), share), others[0].status, box, lettering)
    forms = (full, short, {VmStatus.RUNNING: msg("{n} {state}", n=share, state=running.name)})
    drawn = filter(None, (_listed(form, box, lettering) for form in forms))
    return next(drawn, None) or vm_count(share, counts[0].status, box, lettering)


def _listed(parts: dict[VmStatus, Message], box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    """Write the parts with commas, each in the colour of its state, and wrap them; nothing if they do not fit."""
    size, x, row = lettering.size(Style(11)), 0.0, 0
    placed: list[tuple[str, Style, float, int]] = []
    for number, (status, part) in enumerate(parts.items(), 1):
        text = lettering.translator.render(part) + ("," if number < len(parts) else "")
        style = Style(size, Face.MEDIUM, Role.TEXT if status is VmStatus.RUNNING else STATUS_ROLE[status])
        if x + (width := lettering.width(text, style)) > box.width:
            x, row = 0.0, row + 1
        if width > box.width or (row and (row + 1) * size > box.height + _OVERHANG):
            return ()
        placed.append((text, style, x, row))
        x += width + _SPACE * size
    y = baseline((box.height - row * size) / 2, size)
    return tuple(lettering.line(text, Point(x, y + at * size), style) for text, style, x, at in placed)


def replica_texts(count: int, running: Message | None = None) -> tuple[Message, ...]:
    """``60 replicas, off`` and its shorter forms; after the ``running`` VMs, if there are any."""
    forms = (msg_n("{n} replica, off", "{n} replicas, off", count), msg_n("{n} replica", "{n} replicas", count))
    if running is None:
        return forms
    return (*(msg("{first} + {second}", first=running, second=form) for form in forms), running)


def replica_marks(count: int, running: Message | None, box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    status = VmStatus.OFFLINE if running is None else VmStatus.RUNNING
    return _aligned(_first_that_fits(replica_texts(count, running), status, box, lettering), box, lettering)


def isolated_copy_texts(count: int) -> tuple[Message, ...]:
    """Return ``40 test copies`` and its shorter form."""
    return msg_n("{n} test copy", "{n} test copies", count), msg_n("{n} in test", "{n} in test", count)


def isolated_copy_marks(statuses: Sequence[VmStatus], box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    """Count a node's test copies, with the sign for starting until all of them run."""
    status = VmStatus.PENDING if VmStatus.PENDING in statuses else VmStatus.RUNNING
    return _aligned(_first_that_fits(isolated_copy_texts(len(statuses)), status, box, lettering), box, lettering)


def _first_that_fits(forms: Sequence[Message], status: VmStatus, box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    drawn = [vm_count(form, status, box, lettering) for form in forms]
    return next((marks for marks in drawn if all(ELLIPSIS not in text.text for text, _ in texts_of(marks))), drawn[-1])
