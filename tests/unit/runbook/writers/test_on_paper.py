"""The printed runbook leaves long lists of data to the script, and keeps short ones."""

import pytest

from designer.runbook.assemble import assemble
from designer.runbook.loops import array_lines, repeated
from designer.runbook.writers.on_paper import function_definitions, shortened
from tests.support.unstretched import replicated


def names(count: int) -> list[str]:
    """With its comma and space, each takes 21 characters: 14 fit in three lines of 100."""
    return [f"'Tom''s VM, no. {number:02d}'" for number in range(count)]


def test_a_list_of_more_than_three_lines_is_left_out() -> None:
    assert shortened(f"Get-ClusterGroup -Name {', '.join(names(20))} -Cluster 'C'") == (
        "Get-ClusterGroup -Name @([...]) -Cluster 'C'"
    )
    assert shortened(f"$Names = {array_lines(names(20))}") == "$Names = @()\n$Names += @([...])"
    assert shortened(f"$Names = @({', '.join(names(20))})") == "$Names = @()\n$Names += @([...])"


def test_a_long_table_is_left_out_whole_and_its_loop_stays() -> None:
    rows = [{"Name": name, "Count": str(number)} for number, name in enumerate(names(20))]

    assert shortened(repeated(rows, "Set-VMProcessor $Name -Count $Count")).split("\n") == [
        "$Rows = @()",
        "$Rows += @([...])",
        "foreach ($Row in $Rows) {",
        "    $Name, $Count = $Row",
        "    Set-VMProcessor $Name -Count $Count",
        "}",
    ]


def test_short_lists_and_those_to_fill_in_by_hand_stay() -> None:
    short, by_hand = ", ".join(names(14)), ", ".join((*names(20), "'<LUN>'"))

    assert shortened(short) == short
    assert shortened(by_hand) == by_hand
    assert all(name in shortened(array_lines(names(14))) for name in names(14))


@pytest.mark.every_case
def test_the_search_for_replicated_vms_is_defined_once() -> None:
    runbook = assemble(replicated(2, 2, vms=2))
    definitions = function_definitions(runbook)
    health = next(procedure for procedure in runbook.procedures if procedure.word == "Health")

    assert shortened(health.steps[0].checks[0].text) == ". Show-VM 'HVCLUSTER'"
    assert "function Show-VM($Of) { $VMs = @(. Find-VM $Of); $VMs | Format-Table Name," in definitions
    assert "function Find-VM($Of) {\n    $Hosts = (Get-ClusterNode -Cluster $Of |" in definitions
