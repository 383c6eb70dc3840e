"""A long command on several lines is the same command to PowerShell, which joins them by its own rules."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.planning.blueprint import Blueprint, build
from designer.runbook.quoting import listed
from designer.runbook.writers.line_breaks import wrap_command
from tests.support.runbook_texts import all_steps


def joined(lines: list[str]) -> str:
    """The command as PowerShell reads it: a line goes on behind a backtick at its end, a comma or a pipe."""
    return re.sub(r"(?: `|(?<=[,|]))\n +", " ", "\n".join(lines))


@pytest.mark.slow
def test_every_command_of_a_runbook_is_read_back_whole() -> None:
    steps = all_steps(build(Blueprint(3, 3, vms=9)))
    commands = [command.text for step in steps for command in (*step.commands, *step.checks)]

    for command in commands:
        lines = wrap_command(command, 50)
        assert joined(lines) == joined([command])
        assert max(map(len, lines)) <= 50


def test_a_line_ends_behind_a_comma_rather_than_with_a_backtick() -> None:
    """A blank behind a backtick, which some readers copy along, would end the command there."""
    assert wrap_command("Get-ClusterGroup -Name 'sql-01', 'web-01', 'app-01'", 44) == [
        "Get-ClusterGroup -Name 'sql-01', 'web-01',",
        "    'app-01'",
    ]


@given(st.lists(st.text("ab '\u2019\",|", min_size=1, max_size=12), min_size=1, max_size=6), st.integers(20, 60))
def test_no_name_is_cut(names: list[str], longest: int) -> None:
    lines = wrap_command(f"Get-ClusterGroup -Name {listed(names)} -Cluster 'C'", longest)

    for name in names:
        assert any(listed([name]) in line for line in lines)


@pytest.mark.parametrize("longest", [20, 40])
def test_a_comment_goes_on_as_a_comment(longest: int) -> None:
    lines = wrap_command("# the address of the cluster, one for each subnet", longest)

    assert len(lines) > 1
    assert all(line.startswith("# ") and len(line) <= longest for line in lines)
