"""What moves with a server or a site in an editable diagram."""

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.nesting import nested_items
from designer.drawing.graphics.ruler import BundledRuler
from designer.drawing.views.view import exported_view
from designer.model.view import View
from tests.support import shipped


def scene_of(view):
    design = shipped.sample_project("article").design("two-plus-one")
    return exported_view(design, view, BundledRuler(), ENGLISH)


def holders(nested, holder=None):
    found = {}
    for entry in nested:
        found[entry.item.key] = holder
        found |= holders(entry.held, entry.item.key)
    return found


def test_a_site_holds_its_servers_and_a_server_its_vms():
    holder = holders(nested_items(scene_of(View.OVERVIEW)))
    assert (holder["vm-01"], holder["p1"], holder["site-p"]) == ("p1", "site-p", None)
    assert (holder["lun-01@array-s"], holder["array-s"]) == ("array-s", "site-s")


def test_a_link_between_the_sites_belongs_to_neither():
    holder = holders(nested_items(scene_of(View.OVERVIEW)))
    assert (holder["link-lan"], holder["link-lan:label"], holder["san-p1"]) == (None, None, "site-p")


def test_a_port_moves_with_its_array():
    assert holders(nested_items(scene_of(View.STORAGE)))["array-p:A0"] == "array-p"


@pytest.mark.parametrize("view", View)
def test_every_item_is_there_once(view):
    scene = scene_of(view)
    keys, waiting = [], list(nested_items(scene))
    while waiting:
        nested = waiting.pop()
        keys.append(nested.item.key)
        waiting += nested.held

    assert sorted(keys) == sorted(item.key for item in scene.items)
