"""Repeated lists of names become variables, and the commands keep their meaning."""

import re

from designer.base.texts import msg
from designer.planning.blueprint import Blueprint, build
from designer.runbook.assemble import assemble
from designer.runbook.dialect import dialect_of
from designer.runbook.steps import Runbook, RunbookCommand, RunbookProcedure, RunbookStep
from designer.runbook.writers.name_lists import with_named_lists
from tests.support.unstretched import replicated

NAMES = ", ".join(f"'Tom''s VM, {number}'" for number in range(13))


def shortened(*texts: str) -> tuple[list[str], str]:
    design = build(Blueprint(1, 1))
    procedure = RunbookProcedure(
        "Move", msg("Runbook"), (), (RunbookStep(msg("Runbook"), tuple(map(RunbookCommand, texts))),)
    )
    runbook, definitions = with_named_lists(Runbook(design, dialect_of(design), (), (), (), (procedure,), ()))
    return [command.text for command in runbook.procedures[0].steps[0].commands], definitions


def test_a_repeated_list_is_defined_once_however_it_is_wrapped() -> None:
    wrapped = re.sub(r"', '", "',\n    '", NAMES)

    commands, definitions = shortened(f"Get-ClusterGroup -Name {NAMES} -Cluster 'C'", f"$Names = @({wrapped})")

    assert commands == ["Get-ClusterGroup -Name $List1 -Cluster 'C'", "$Names = @($List1)"]
    assert definitions == f"$List1 = {NAMES}"


def test_single_short_partial_and_remote_lists_stay() -> None:
    texts = [NAMES, "'a', 'b'", "'a', 'b'", f"1, {NAMES}", f"{NAMES}, 1", f"Invoke-Command P1 {{ {NAMES} }}"]

    assert shortened(*texts) == (texts, "")


def test_the_search_for_replicated_vms_is_defined_once() -> None:
    runbook, definitions = with_named_lists(assemble(replicated(2, 2, vms=2)))
    health = next(procedure for procedure in runbook.procedures if procedure.word == "Health")

    assert health.steps[0].looks[0].text == ". Show-VM 'HVCLUSTER'"
    assert "function Show-VM($Of) { $VMs = @(. Find-VM $Of); $VMs | Format-Table Name," in definitions
    assert "function Find-VM($Of) {\n    $Hosts = (Get-ClusterNode -Cluster $Of |" in definitions
