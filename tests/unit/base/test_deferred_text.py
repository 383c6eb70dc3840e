"""A deferred message is worded once, when it is read, and is then like any other."""

from copy import deepcopy
from dataclasses import replace
from unittest.mock import Mock

from designer.base.deferred_text import deferred
from designer.base.texts import Message, msg_n, sentences

PLAIN = msg_n("{n} more", "{n} more", 3)


def test_it_is_worded_once_and_not_before_it_is_read():
    compose = Mock(return_value=PLAIN)
    both = sentences(deferred(compose), PLAIN)
    assert compose.call_count == 0

    assert [str(both), str(both)] == ["3 more 3 more"] * 2
    assert compose.call_count == 1


def test_it_equals_the_plain_message_and_no_other():
    assert deferred(lambda: PLAIN) == PLAIN
    assert {PLAIN: "found"}[deferred(lambda: PLAIN)] == "found"
    assert deferred(lambda: PLAIN) != replace(PLAIN, plural=None)


def test_it_reaches_another_process_as_the_plain_message():
    received = deepcopy(deferred(lambda: PLAIN))  # takes it apart as pickling does

    assert type(received) is Message
    assert received == PLAIN


def test_its_parameters_can_be_replaced():
    assert str(replace(deferred(lambda: PLAIN), params=(("n", 4),))) == "4 more"
