"""A widget that is being destroyed still sends events, even to a filter whose instance Python has cleared."""

import pytest
from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QFocusEvent, QHideEvent

from designer.app.document.document_controller import Mode


@pytest.mark.slow
def test_no_filter_reads_its_attributes_for_the_events_of_a_closing_window(window):
    for mode in Mode:
        window.actions_set.trigger(f"mode.{mode.value}")
    filters = [child for child in window.findChildren(QObject) if "eventFilter" in vars(type(child))]

    assert len({type(child) for child in filters}) > 5
    for child in filters:
        attributes = dict(vars(child))
        vars(child).clear()
        try:
            for event in (QHideEvent(), QFocusEvent(QEvent.Type.FocusOut), QEvent(QEvent.Type.ChildRemoved)):
                assert not child.eventFilter(window, event)
        finally:
            vars(child).update(attributes)
