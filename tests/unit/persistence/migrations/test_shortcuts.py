"""A custom shortcut of an action that was replaced opens its successor."""

import pytest

from designer.persistence.key_sets import load_keys, save_keys


@pytest.mark.parametrize(
    ("stored", "loaded"),
    [
        ({"variant.document": "Ctrl+Shift+Y", "file.save": ""}, {"mode.document": "Ctrl+Shift+Y", "file.save": ""}),
        ({"variant.empty": "Ctrl+E", "variant.propose": "Ctrl+U"}, {"variant.new": "Ctrl+U"}),
        ({"variant.empty": "Ctrl+E", "variant.new": "Ctrl+U"}, {"variant.new": "Ctrl+U"}),
        ({"tool.arrow": "Ctrl+R"}, {"tool.link": "Ctrl+R"}),
        ({"variant.document": ""}, {}),
    ],
)
def test_a_successor_takes_the_shortcut_unless_it_has_its_own(stored, loaded, tmp_path):
    save_keys(tmp_path / "keys.json", stored)

    assert load_keys(tmp_path / "keys.json") == loaded
