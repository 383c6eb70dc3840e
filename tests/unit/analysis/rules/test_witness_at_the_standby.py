"""The WAN is a link of the whole design, and also the primary cluster's path to its witness."""

import re

import pytest

from tests.support.commands import in_process


@pytest.mark.every_case
def test_the_availability_is_estimated(tmp_path):
    path = tmp_path / "design.geocluster"
    in_process("new", path, "--nodes", "2+1", "--vms", "2", "--storage", "hyper-v-replica", "--witness", "secondary")

    result = in_process("availability", path)

    assert result.returncode == 0
    assert re.search(r"99\.\d+\s%", result.stdout.decode())
