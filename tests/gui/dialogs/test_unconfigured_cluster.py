"""The new cluster wizard can leave the Cluster Enabler to its own wizard."""

import pytest
from pytestqt.qtbot import QtBot

from designer.app.dialogs.new_cluster import NewClusterDialog
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import choose
from designer.planning.blueprint import build
from tests.support.setups import set_up


@pytest.mark.every_case
def test_the_enabler_is_left_out_only_where_the_storage_has_one(context: AppContext, qtbot: QtBot) -> None:
    dialog = NewClusterDialog(context)
    qtbot.addWidget(dialog)
    assert dialog.unconfigured.isHidden()
    dialog.classic.click()
    assert all(node.cluster_enabler_installed for node in build(dialog.blueprints()[0]).nodes)

    dialog.unconfigured.click()

    design = build(dialog.blueprints()[0])
    assert [node.cluster_enabler_installed for node in design.nodes] == [False] * 3
    assert [group.cluster_enabler_resource for group in design.groups] == [False] * 6

    choose(dialog.era, "2025")
    set_up(dialog.storage.button, "activecluster")
    assert not dialog.blueprints()[0].unconfigured
