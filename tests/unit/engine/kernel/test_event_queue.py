"""The total order of events."""

import pytest

from designer.engine.kernel.event_queue import EventQueue, Priority
from designer.engine.kernel.events import Advance


def taken(agenda: EventQueue) -> list[int]:
    return [agenda.take().event.serial for _ in range(len(agenda))]


def test_time_comes_before_priority_and_priority_before_entry():
    agenda = EventQueue()
    agenda.enter(2, Priority.FAULT, Advance(1))
    agenda.enter(1, Priority.WORKLOAD, Advance(2))
    agenda.enter(1, Priority.STORAGE, Advance(3))
    agenda.enter(1, Priority.STORAGE, Advance(4))

    assert agenda.next_us == 1
    assert taken(agenda) == [3, 4, 2, 1]


def test_an_empty_agenda_has_no_next_event():
    agenda = EventQueue()

    assert agenda.next_us is None
    with pytest.raises(IndexError):
        agenda.take()
