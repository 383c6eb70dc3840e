"""What every runbook promises, whatever its storage product and Windows version."""

import re
from collections.abc import Callable
from copy import replace

import pytest

from designer.base.texts import ENGLISH
from designer.infrastructure.storage.lookup import kind_of
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.model.policy import EnablerProduct
from designer.model.products import product_named
from designer.model.storage.catalogue import OFFERED, PRODUCTS
from designer.model.storage.product import StorageProduct
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from designer.resilience.cluster.outcome import MANUAL, Outcome
from designer.resilience.evaluation.matrix import matrix, row
from designer.runbook.assemble import assemble
from designer.runbook.steps import Runbook, RunbookStep, StaffRole
from designer.runbook.writers.markdown import markdown
from designer.runbook.writers.script import script
from tests.support.added_roles import project_with_roles
from tests.support.designs import changed_all, with_settings
from tests.support.networked import with_two_vms

pytestmark = pytest.mark.every_case


def on(product: StorageProduct, witness: WitnessPlace = WitnessPlace.THIRD) -> Design:
    blueprint = Blueprint(2, 2, era=Era.W2025, witness=witness, vms=2)
    if product not in OFFERED:
        return changed_all(build(blueprint), "luns", technology=product.technology)
    return build(replace(blueprint, storage=StorageChoice(product, volumes=2)))


DESIGNS: dict[str, Callable[[], Design]] = {
    **{product.id: lambda product=product: on(product) for product in PRODUCTS},
    **{f"{product.id}-no-witness": lambda product=product: on(product, WitnessPlace.NONE) for product in PRODUCTS},
    "iscsi": lambda: with_two_vms("storage-replica", "converged", san=SanProtocol.ISCSI),
    "lbfo": lambda: with_two_vms("srdf-ce", "converged", Era.W2012R2),
    "roce": lambda: with_two_vms("s2d-stretch", "separate-storage"),
    "roles": lambda: project_with_roles().designs[0],
    "2008r2": lambda: build(Blueprint(2, 1, era=Era.W2008R2SP1, vms=2)),
    "2012r2": lambda: build(Blueprint(2, 1, era=Era.W2012R2, vms=2)),
    "no-enabler": lambda: with_settings(build(Blueprint(2, 2, vms=2)), "enabler", product=EnablerProduct.NONE),
}
QUICK = {"activecluster", "storage-replica", "s2d-campus", "srdf-ce-no-witness", "2008r2", "iscsi"}


@pytest.fixture(
    scope="module", params=[pytest.param(name, marks=() if name in QUICK else pytest.mark.slow) for name in DESIGNS]
)
def runbook(request: pytest.FixtureRequest) -> Runbook:
    return assemble(DESIGNS[request.param]())


@pytest.fixture
def steps(runbook: Runbook) -> list[RunbookStep]:
    return [step for procedure in runbook.procedures for step in procedure.steps]


def titles(steps: list[RunbookStep], is_wrong: Callable[[RunbookStep], object]) -> list[str]:
    return [str(step.title) for step in steps if is_wrong(step)]


@pytest.mark.every_case
def test_every_step_of_an_administrator_says_where_it_runs(steps: list[RunbookStep]) -> None:
    """Decisions and announcements involve no machine."""
    assert (
        titles(steps, lambda it: it.is_done and it.owner not in {StaffRole.LEAD, StaffRole.USERS} and not it.places)
        == []
    )


def test_a_command_for_another_console_names_that_console(steps: list[RunbookStep]) -> None:
    def is_unplaced(step: RunbookStep) -> bool:
        return any(it.by_hand and not (it.runs_on or step.runs_on) for it in (*step.commands, *step.checks))

    assert titles(steps, is_unplaced) == []


def test_every_wait_has_a_state_a_limit_and_a_consequence(steps: list[RunbookStep]) -> None:
    def is_complete(step: RunbookStep) -> bool:
        return bool(step.seen and step.wait and step.wait.limit_us > (step.time_us or 0) and str(step.wait.otherwise))

    waits = [step for step in steps if step.wait or "wait " in f"{step.title} ".lower()]

    assert waits
    assert titles(waits, lambda it: not is_complete(it)) == []


def test_every_command_is_published_and_cites_its_source(steps: list[RunbookStep]) -> None:
    commands = [command for step in steps for command in (*step.commands, *step.checks)]

    assert [command.text for command in commands if not (command.is_confirmed and command.references)] == []


CREATES = re.compile(r"\b(?:New-|Add-|Initialize-|Format-Vol|Connect-Iscsi|Enable-Cluster|Rename-|Set-VMKeyP)[\w-]*")
REPEATABLE = re.compile(r"New-Object|New-Item .*-Force|Add-WindowsFeature|Get-ClusterAvailableDisk .*Add-ClusterDisk")
"""These create nothing in the cluster, or by themselves skip what exists."""


def test_build_creates_nothing_without_looking_for_it_first(runbook: Runbook) -> None:
    guarded = {}
    for command in (command for step in runbook.procedures[0].steps for command in step.commands):
        enclosing: dict[int, str] = {}
        for line in command.text.splitlines():
            depth = len(line) - len(line.lstrip())
            enclosing = {at: text for at, text in enclosing.items() if at < depth} | {depth: line.strip()}
            if CREATES.search(line) and not REPEATABLE.search(line):
                guarded[line] = any(re.match(r"if \((-not |\(Get-)", text) for text in enclosing.values())

    assert any("New-Cluster " in line for line in guarded)
    assert [line for line, is_guarded in guarded.items() if not is_guarded] == []


def test_every_manual_recovery_of_the_failure_table_has_a_procedure(runbook: Runbook) -> None:
    design, procedures = runbook.design, {procedure.word: procedure.steps for procedure in runbook.procedures}
    verdicts = (it for row in matrix(design) for it in (row.verdict, *(branch for _, branch in row.verdict.branches)))
    manual = {(vm.outcome, vm.vm, vm.node) for it in verdicts for vm in it.vms if vm.outcome in MANUAL and vm.node}

    def text(word: str, title: str) -> str:
        chosen = [step for step in procedures[word] if str(step.title).startswith(title)]
        return " ".join(str(it) for step in chosen for it in (*step.points, *(own.text for own in step.commands)))

    assert manual
    for outcome, vm_id, node_id in manual:
        site = design.site(design.node(node_id).site)
        if outcome in {Outcome.Q, Outcome.QX, Outcome.QT}:
            assert re.search(r"-Name \$env:COMPUTERNAME -(Force|Fix)Quorum", text("Quorum", "Force quorum"))
        for lun in map(design.lun, design.vm(vm_id).luns if outcome is not Outcome.Q else ()):
            if kind_of(design, lun).has_mediator or design.site_of(lun.writable_array) != site.id:
                assert lun.name in text("Storage", f"Make the copies at the {site.name.lower()} writable"), (
                    outcome,
                    site.name,
                )
        assert design.group_of(vm_id).name in text("Storage", "Start the VMs")


@pytest.mark.slow
def test_the_manual_procedures_allow_the_times_of_the_failure_table() -> None:
    design = on(product_named("srdf-ce"), WitnessPlace.NONE)
    design = with_settings(design, "timings", manual_decision_ms=7 * 60_000, manual_storage_ms=11 * 60_000)

    procedures = {procedure.word: procedure for procedure in assemble(design).procedures}

    assert sum(step.time_us or 0 for step in procedures["Quorum"].steps) == 7 * 60_000_000
    assert re.search(r"7\smin for the decision, and 11\smin more", markdown(assemble(design), ENGLISH))
    for word, site in (("Loss", "site-p"), ("LossSecondary", "site-s")):
        assert procedures[word].time_us == (row(design, f"site:{site}").verdict.outage_us or None)
    assert procedures["Loss"].time_us > 7 * 60_000_000


def test_only_a_step_with_items_ends_when_they_are_complete(steps: list[RunbookStep]) -> None:
    assert titles(steps, lambda it: "All items" in str(it.exit_criteria) and not it.points) == []


@pytest.mark.every_case
def test_checklist_and_script_show_places_and_time_limits() -> None:
    runbook = assemble(DESIGNS["2012r2"]())

    for text in (markdown(runbook, ENGLISH), script(runbook, ENGLISH)):
        assert "Where: every server." in text
        assert "(estimate). If it is exceeded: Check the Cluster service" in text
