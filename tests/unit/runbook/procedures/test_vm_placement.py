"""What Build and the moves do so that VMs start, and stay where they are put."""

import pytest

from designer.base.texts import ENGLISH
from designer.engine.typical_migration import typical_migration
from designer.model.design import Design
from designer.model.era import Era
from designer.model.vm_generation import vm_generation
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.runbook.assemble import assemble
from designer.runbook.timing.rehearsal import ends_of, simulate_evacuation
from designer.runbook.writers.markdown import markdown
from tests.support.designs import changed, changed_all
from tests.support.storage_designs import on_storage


def on(product: str = "activecluster", era: Era = Era.W2025) -> Design:
    return on_storage(product, witness=WitnessPlace.NONE, era=era, vms=3, volumes=1)


def commands(design: Design, word: str) -> str:
    procedure = next(procedure for procedure in assemble(design).procedures if procedure.word == word)
    return "\n".join(command.text for step in procedure.steps for command in step.commands)


@pytest.mark.slow
@pytest.mark.parametrize(("word", "node"), [("Move", "S1"), ("Return", "P1")])
def test_an_active_active_volume_moves_before_its_vms(word: str, node: str) -> None:
    before_the_vms = commands(on(), word).split("Move-ClusterVirtualMachineRole")[0]

    assert f"Move-ClusterSharedVolume -Name 'CSV-01' -Node '{node}'" in before_the_vms


@pytest.mark.slow
def test_a_volume_belongs_at_the_site_of_most_of_its_vms() -> None:
    design = changed(changed_all(on(), "vms", node="s1"), "vms", "vm-01", node="p1")

    assert "Move-ClusterSharedVolume -Name 'CSV-01' -Node 'S1'" in commands(design, "Build")
    assert "Windows will also migrate VM-01 to" in markdown(assemble(design), ENGLISH)


@pytest.mark.slow
@pytest.mark.parametrize(("product", "is_skipped"), [("activecluster", False), ("storage-replica", True)])
def test_storage_tests_are_skipped_only_without_shared_disks(product: str, *, is_skipped: bool) -> None:
    assert ("-Ignore" in commands(on(product), "Build")) is is_skipped


@pytest.mark.parametrize(
    ("guest", "generation"),
    [
        ("Windows Server 2008 R2 SP1", 1),
        ("Microsoft Windows 7 (64-bit)", 1),
        ("Windows 10 (32-bit)", 1),
        ("CentOS 5.11", 1),
        ("Windows Server 2012", 2),
        ("Red Hat Enterprise Linux 7.5", 2),
        ("Ubuntu 22.04", 2),
    ],
)
def test_the_generation_follows_microsofts_table_of_guests(guest: str, generation: int) -> None:
    assert vm_generation(on().vms[0].evolve(guest_os=guest)) == generation


@pytest.mark.slow
def test_generations_and_balancing_appear_with_their_windows_versions() -> None:
    old, r2, new = (commands(on("srdf-ce", era), "Build") for era in (Era.W2012, Era.W2012R2, Era.W2016))

    assert ["-Generation" in text for text in (old, r2, new)] == [False, True, True]
    assert ["AutoBalancerMode = 0" in text for text in (old, r2, new)] == [False, False, True]


@pytest.mark.slow
def test_a_vm_that_is_too_large_for_generation_1_is_named() -> None:
    design = changed(on(), "vms", "vm-01", vcpus=65, guest_os="Windows Server 2008 R2")

    assert "which is too little for VM-01" in markdown(assemble(design), ENGLISH)


@pytest.mark.slow
def test_a_volume_prefers_its_repaired_site_only_after_the_nodes_have_joined() -> None:
    before, _, after = commands(on(), "Return").partition("Start-ClusterNode")

    assert "| Get-ClusterGroup).PreferredSite = 'Secondary site'" in before
    assert "| Get-ClusterGroup).PreferredSite = 'Primary site'" in after


@pytest.mark.parametrize(
    ("partner_node", "expected"), [("s1", {"vm-01": "s2"}), ("p2", {"vm-01": "s1", "vm-02": "s2"})]
)
def test_a_planned_move_avoids_the_node_where_a_partner_runs_or_has_gone(partner_node: str, expected: dict) -> None:
    design = build(Blueprint(2, 2, era=Era.W2025, vms=2, spread=partner_node == "s1"))
    design = changed_all(design, "groups", anti_affinity=("web",), preferred_owners=("p1", "p2", "s1", "s2"))
    assert design.vm("vm-02").node == partner_node

    moves = simulate_evacuation(design, ends_of(design)).each

    assert {move.vm.id: move.to.id for move in moves} == expected
    assert typical_migration(design).sequence[0].to == expected["vm-01"]
