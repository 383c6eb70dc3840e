"""The Build procedure: its order, its values as Microsoft's reference defines them, and its length."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.model.era import Era
from designer.model.workload import FurtherKind, FurtherResource, ResourceSettings, StartPriority
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.runbook import cmdlets
from designer.runbook.assemble import assemble
from designer.runbook.dialect import Dialect, dialect_of
from designer.runbook.loops import repeated
from designer.runbook.procedures import building
from designer.runbook.provisioning.groups import failback_text
from designer.runbook.writers.markdown import markdown
from tests.support.designs import changed, changed_all, with_settings
from tests.support.scripts import design
from tests.support.storage_designs import on_storage
from tests.unit.runbook.products.test_storage_products import is_in_order
from tests.unit.runbook.products.test_storage_products import text as product_text


def commands(subject: Design) -> str:
    return "\n".join(one.text for step in building.build(subject, dialect_of(subject)).steps for one in step.commands)


def one_vm() -> Design:
    return design(1, 1, vms=1, era=Era.W2019)


def test_a_vm_is_created_where_its_disk_is_online_and_started_last() -> None:
    assert is_in_order(
        commands(one_vm()),
        "Add-Computer",
        "New-VMSwitch",
        "Format-Volume",
        "New-Cluster ",
        "Add-ClusterDisk",
        "Move-ClusterGroup -Name $Available.Name -Node 'P1'",
        "Start-ClusterResource -Name 'LUN-01'",
        "New-VM -ComputerName 'P1' -Name 'VM-01'",
        "Add-ClusterVirtualMachineRole",
        "Set-VMMemory",
        "Start-ClusterGroup -Name 'VM-01'",
    )


def test_the_witness_disk_is_a_cluster_disk_before_it_becomes_the_witness() -> None:
    text = commands(design(1, 1, vms=1, era=Era.W2019, witness=WitnessPlace.DISK))

    assert is_in_order(text, "Add-ClusterDisk", "-DiskWitness")


def test_group_settings_have_the_values_of_the_reference() -> None:
    subject = changed_all(one_vm(), "vms", priority=StartPriority.HIGH)
    never = ResourceSettings(retry_period_ms=None)
    subject = changed_all(subject, "groups", failback_start_h=22, failback_end_h=4, vm_resource=never)
    text = commands(with_settings(subject, "resiliency", storage_timeout_s=600))

    assert "$Group.Priority = 3000" in text
    assert "$Group.FailbackWindowStart = 22\n$Group.FailbackWindowEnd = 4" in text
    assert "4294967295" in text
    assert "-AutomaticCriticalErrorActionTimeout 10\n" in text


def test_a_dependency_keeps_the_built_in_ones() -> None:
    extra = FurtherResource(id="extra", name="Agent", kind=FurtherKind.GENERIC_SERVICE)
    needs = ResourceSettings(depends_on=(("extra",),))
    text = commands(changed_all(one_vm(), "groups", further_resources=(extra,), vm_resource=needs))

    assert is_in_order(
        text,
        "Add-ClusterResource -Name 'Agent' -ResourceType 'Generic Service' -Group 'VM-01'",
        "-Resource 'Virtual Machine VM-01' -Dependency '([Virtual Machine Configuration VM-01]) and ([Agent])'",
    )


def test_a_drain_is_awaited() -> None:
    assert cmdlets.pause(one_vm().nodes[:1], Dialect.W2012R2).text == "Suspend-ClusterNode -Name 'P1' -Drain -Wait"


@pytest.mark.every_case
@pytest.mark.parametrize(("era", "is_needed"), [(Era.W2008R2SP1, True), (Era.W2012, False)])
def test_powershell_2_imports_the_module(era: Era, *, is_needed: bool) -> None:
    text = markdown(assemble(design(1, 1, vms=1, era=era)), ENGLISH)

    assert ("Import-Module FailoverClusters" in text.partition("Test-Cluster")[0]) is is_needed


@pytest.mark.parametrize("era", [Era.W2008R2SP1, Era.W2012, Era.W2025])
def test_microsoft_s_documented_cmdlets_are_not_marked_as_unverified(era: Era) -> None:
    subject = design(1, 1, vms=1, era=era)
    steps = building.build(subject, dialect_of(subject)).steps

    assert all(one.is_confirmed for step in steps for one in step.commands)


@pytest.mark.every_case
def test_the_topology_test_has_its_folder_and_separate_placeholders() -> None:
    text = product_text("storage-replica", "Build")

    assert is_in_order(text, "New-Item -Path 'C:\\Temp'", "Test-SRTopology")
    assert set(re.findall("-SourceVolumeName ('.*?')", text)).isdisjoint(
        re.findall("-DestinationVolumeName ('.*?')", text)
    )


@pytest.mark.every_case
def test_failback_is_called_automatic_only_where_it_is() -> None:
    delayed = changed(design(2, 1, vms=2), "groups", design(2, 1, vms=2).groups[0].id, auto_failback=True)
    automatic = with_settings(delayed, "enabler", delay_failback=False)

    assert "Failback is not automatic" in str(failback_text(delayed, delayed.sites[0]))
    assert "Automatic failback is on for VM-01." in str(failback_text(automatic, automatic.sites[0]))
    assert "not automatic" not in markdown(assemble(automatic), ENGLISH)


@pytest.mark.every_case
@pytest.mark.parametrize("era", [Era.W2008R2SP1, Era.W2025])
def test_more_vms_and_luns_add_data_but_no_commands(era: Era) -> None:
    few, many = (commands(build(Blueprint(2, 2, era=era, vms=vms))) for vms in (60, 120))

    assert re.findall(r"\b[A-Z][a-z]+-[A-Z][A-Za-z]+", few) == re.findall(r"\b[A-Z][a-z]+-[A-Z][A-Za-z]+", many)


@pytest.mark.slow
@pytest.mark.parametrize("product", ["mirrorview-ce", "peer-persistence"])
def test_no_procedure_repeats_an_array_command_for_each_lun(product: str) -> None:
    subject = on_storage(product, 1, 1, WitnessPlace.NONE, era=Era.W2019, vms=14, volumes=28)
    steps = (step for procedure in assemble(subject).procedures for step in procedure.steps)
    texts = (one.text for step in steps for one in (*step.commands, *step.checks))

    assert 0 < max(len(re.findall("naviseccli|symrdf|setrcopygroup", text)) for text in texts) <= 4


def test_a_loop_has_a_column_only_for_what_differs() -> None:
    rows = [{"Name": "'a'", "Size": "1", "Node": "'$Size'"}, {"Name": "'b'", "Size": "2", "Node": "'$Size'"}]

    assert repeated(rows, "One $Name $Size", "Two $Node").split("\n") == [
        "$Rows = @(('a', 1), ('b', 2))",
        "foreach ($Row in $Rows) {",
        "    $Name, $Size = $Row",
        "    One $Name $Size",
        "    Two '$Size'",
        "}",
    ]
