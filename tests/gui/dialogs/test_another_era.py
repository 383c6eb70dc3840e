"""What another Windows version would change is shown before anything changes, and can become a variant."""

import pytest
from PySide6.QtCore import Qt

from designer.app.dialogs.version_change import VersionChangeDialog
from designer.app.document.document_controller import DocumentController
from designer.model.era import Era
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.widgets import exposed


@pytest.fixture
def controller(qapp) -> DocumentController:
    return DocumentController(Project(designs=(build(Blueprint(2, 1, WitnessPlace.THIRD, vms=2)),)))


@pytest.fixture
def dialog(qtbot, controller, context) -> VersionChangeDialog:
    return exposed(qtbot, VersionChangeDialog(controller, context, controller.design))


@pytest.mark.every_case
def test_it_shows_which_findings_go_with_static_votes(qtbot, dialog):
    """QU03 is the trap of a share on top of three votes that never change."""
    dialog.era.setCurrentIndex(dialog.era.findData(Era.W2016))

    qtbot.waitUntil(lambda: "dynamic quorum on" in dialog.summary_label.text(), timeout=10_000)
    rows = {row.cells[1].text: row.cells[0].letter for row in dialog.table.facts.rows}
    assert rows["QU03"] == "−"
    assert all(row.cells[2].text for row in dialog.table.facts.rows)


def test_the_version_of_the_variant_itself_is_not_offered(dialog, controller):
    offered = {Era(dialog.era.itemData(at)) for at in range(dialog.era.count())}

    assert offered == set(Era) - {controller.design.nodes[0].os}


def test_what_it_shows_becomes_a_variant_that_undo_takes_back(qtbot, dialog, controller):
    dialog.era.setCurrentIndex(dialog.era.findData(Era.W2016))
    qtbot.mouseClick(dialog.add, Qt.MouseButton.LeftButton)

    assert [design.label for design in controller.project.designs] == ["2+1", "2+1 on Windows Server 2016"]
    assert {node.os for node in controller.design.nodes} == {Era.W2016}
    assert controller.design.cluster.quorum.dynamic
    controller.undo()
    assert len(controller.project.designs) == 1
