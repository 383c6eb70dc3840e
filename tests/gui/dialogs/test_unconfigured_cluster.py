"""The new cluster wizard can leave the Cluster Enabler to its own wizard."""

import pytest

from designer.app.widgets.choice_box import choose
from designer.planning.blueprint import build
from tests.support.setups import set_up


@pytest.mark.every_case
def test_the_enabler_is_left_out_only_where_the_storage_has_one(new_cluster) -> None:
    assert new_cluster.unconfigured.isHidden()
    new_cluster.classic.click()
    assert all(node.cluster_enabler_installed for node in build(new_cluster.blueprints()[0]).nodes)

    new_cluster.unconfigured.click()

    design = build(new_cluster.blueprints()[0])
    assert [node.cluster_enabler_installed for node in design.nodes] == [False] * 3
    assert [group.cluster_enabler_resource for group in design.groups] == [False] * 6

    choose(new_cluster.era, "2025")
    set_up(new_cluster.storage.button, "activecluster")
    assert not new_cluster.blueprints()[0].unconfigured
