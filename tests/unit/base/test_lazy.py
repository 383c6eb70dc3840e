from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

from designer.base.lazy import cached_property


class Meeting:
    def __init__(self, barrier):
        self.barrier = barrier

    @cached_property
    def value(self):
        self.barrier.wait(10)
        return object()


def read_at_once(*meetings):
    with ThreadPoolExecutor(2) as threads:
        return list(threads.map(lambda meeting: meeting.value, meetings))


def test_two_threads_compute_the_property_of_two_instances_at_once():
    barrier = Barrier(2)
    first, second = read_at_once(Meeting(barrier), Meeting(barrier))
    assert first is not second


def test_two_threads_get_the_same_value_of_one_instance():
    meeting = Meeting(Barrier(2))
    first, second = read_at_once(meeting, meeting)
    assert first is second is meeting.value
