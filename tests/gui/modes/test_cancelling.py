"""Compare and Document say that their task was cancelled, and offer to run it again."""

from collections.abc import Iterator

import pytest
from PySide6.QtCore import Qt

from designer.app.modes.compare.compare_page import ComparePage
from designer.app.modes.compare.comparer import CHANNEL
from designer.app.modes.document.document_page import PREVIEW, DocumentPage
from designer.app.runtime.background import TaskRunner
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.immediate import HeldExecutor


@pytest.fixture
def tasks(qapp) -> Iterator[TaskRunner]:
    runner = TaskRunner(HeldExecutor(), HeldExecutor())
    yield runner
    runner.shutdown()


@pytest.fixture
def project() -> Project:
    return Project(title="T", designs=(build(Blueprint(1, 1)), build(Blueprint(2, 1))))


@pytest.mark.every_case
@pytest.mark.parametrize(("kind", "channel"), [(ComparePage, CHANNEL), (DocumentPage, PREVIEW)])
def test_a_cancelled_task_can_be_run_again(controller, context, qtbot, kind, channel):
    page = kind(controller, context)
    qtbot.addWidget(page)
    page.show()
    page.refresh()

    context.tasks.cancel_shown()
    assert (context.tasks.is_busy(channel), page.again.isVisible()) == (False, True)

    qtbot.mouseClick(page.again, Qt.MouseButton.LeftButton)
    assert (context.tasks.is_busy(channel), page.again.isVisible()) == (True, False)
