"""The runbook's chapter and its two files come from one assembly."""

from unittest.mock import patch

import pytest

from designer.planning.blueprint import Blueprint
from designer.report.chapter import Chapter
from designer.report.handover.export import export_handover
from designer.report.handover.order import Deliverable, HandoverOrder
from designer.runbook.by_architecture.choice import procedures_of
from tests.support.blueprints import built
from tests.support.builders import project_of


@pytest.mark.slow
def test_an_export_assembles_the_runbook_once(tmp_path):
    ticks = {Deliverable.LLD: ("pdf",), Deliverable.RUNBOOK: ("md", "ps1")}
    order = HandoverOrder(folder=tmp_path, ticks=ticks, without=frozenset(Chapter) - {Chapter.RUNBOOK})

    with patch("designer.runbook.assemble.procedures_of", wraps=procedures_of) as assembly:
        export_handover(project_of(built(Blueprint(1, 1, vms=1))), order)

    assert assembly.call_count == 1
