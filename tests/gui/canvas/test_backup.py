"""The palette's Backup comes where it is dropped, and neither it nor a change of its policy moves anything else."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from designer.app.modes.requirements.backup_dialog import BackupDialog
from designer.app.widgets.choice_box import choose
from designer.drawing.graphics.geometry import Point
from designer.editing.commands.elements import RenameElement
from designer.editing.layout.bounds import boxes
from designer.editing.requirements.commands import SetFact
from designer.model.backup import SOUND_POLICY, CopyPlace, RepositoryPlace
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.first_drawing import drop, take
from tests.support.hand import Hand

pytestmark = pytest.mark.slow
_MAIN, _COPY = "repository-main", "repository-copy"


@pytest.fixture
def window(open_window):
    """Two drawn sites, each with a node, an array, and room for a second node."""
    window = open_window(Project(designs=(Design(id="d", label="d"),)))
    take(window, "sites", "nodes", "storage")
    assert not window.rail.buttons["backup"].isEnabled()
    assert "VMs" in window.rail.buttons["backup"].toolTip()
    take(window, "vms")
    QTest.keyClick(window.focusWidget(), Qt.Key.Key_Escape)
    return window


def drop_beside_node(window, site_id):
    node = boxes(window.canvas.design)[window.canvas.design.nodes_in(site_id)[0].id]
    point = Point(node.right + 130, node.y + 60)
    drop(window, "backup", Hand(window.canvas).at(point))
    return point


def cards(design):
    return {element.id: boxes(design)[element.id] for element in (*design.nodes, *design.arrays)}


def test_the_backup_comes_where_it_is_dropped_and_its_copy_is_announced(window, workspace):
    before, notices = window.canvas.design, []
    primary, secondary = before.sites
    workspace.controller.noticed.connect(notices.append)

    point = drop_beside_node(window, secondary.id)

    design = window.canvas.design
    box = boxes(design)[_MAIN]
    assert (design.by_id[_MAIN].site, design.by_id[_COPY].site) == (secondary.id, primary.id)
    assert (box.x + box.width / 2, box.y + box.height / 2) == pytest.approx(tuple(point), abs=8)
    assert boxes(design)[secondary.id] == boxes(before)[secondary.id]
    assert cards(design) == cards(before)
    assert window.canvas.host.selection == (_MAIN,)
    assert primary.name.lower() in str(notices[-1].message)
    workspace.controller.undo()
    assert window.canvas.design == before


def test_the_dialog_names_the_sites_and_the_repositories_swap_their_places(window, workspace):
    primary, secondary = window.canvas.design.sites
    workspace.controller.run(RenameElement("d", primary.id, "Brno"))
    drop_beside_node(window, primary.id)
    before = boxes(window.canvas.design)

    window.rail.buttons["backup"].click()
    dialog = window.findChild(BackupDialog)
    places = dialog.places["repository_place"]
    assert [places.itemText(index) for index in range(2)] == ["Brno", secondary.name]
    choose(places, "secondary")
    dialog.buttons.accepted.emit()

    assert boxes(window.canvas.design) == before | {_MAIN: before[_COPY], _COPY: before[_MAIN]}


def test_no_change_of_the_policy_moves_a_card_or_grows_a_site_again(open_window, workspace):
    window = open_window(Project(designs=(built(Blueprint(2, 2)),)))
    start = window.canvas.design
    workspace.controller.run(SetFact(start.id, "backup", SOUND_POLICY))
    assert cards(window.canvas.design) == cards(start)
    before = boxes(window.canvas.design)

    at_secondary = SOUND_POLICY.evolve(repository_place=RepositoryPlace.SECONDARY)
    outside, alone = (SOUND_POLICY.evolve(copy_place=place) for place in (CopyPlace.OUTSIDE, CopyPlace.NONE))
    for policy in (at_secondary, outside, alone, SOUND_POLICY, None):
        workspace.controller.run(SetFact(start.id, "backup", policy))
        after = boxes(window.canvas.design)
        assert {key: after[key] for key in boxes(start)} == {key: before[key] for key in boxes(start)}, policy
