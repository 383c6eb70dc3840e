"""``geocluster new`` with one site and no product."""

from designer.persistence.files import load
from tests.support.commands import in_process


def test_one_site_on_a_current_version_gets_the_array_and_settings_of_no_replication(tmp_path):
    for name, *options in (("implied",), ("given", "--storage", "none", "--lm-mbit", "1000")):
        in_process("new", tmp_path / name, "--nodes", "3+0", "--era", "2025", *options)

    assert load(tmp_path / "implied") == load(tmp_path / "given")
