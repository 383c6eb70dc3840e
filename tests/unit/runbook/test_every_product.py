"""What every runbook promises, whatever its storage product and Windows version."""

from collections.abc import Callable
from dataclasses import replace

import pytest

from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import EnablerProduct
from designer.model.storage.catalogue import OFFERED, PRODUCTS
from designer.model.storage.product import StorageProduct
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_change import StorageChoice
from designer.runbook.assemble import assemble
from designer.runbook.steps import Role, Step
from designer.runbook.writers.markdown import markdown
from designer.runbook.writers.script import script
from tests.support.designs import changed_all, with_settings


def on(product: StorageProduct, witness: WitnessPlace = WitnessPlace.THIRD) -> Design:
    blueprint = Blueprint(2, 2, era=Era.W2025, witness=witness, vms=2)
    if product not in OFFERED:
        return changed_all(build(blueprint), "luns", technology=product.technology)
    return build(replace(blueprint, storage=StorageChoice(product, volumes=2)))


DESIGNS: dict[str, Callable[[], Design]] = {
    **{product.id: lambda product=product: on(product) for product in PRODUCTS},
    **{f"{product.id}-no-witness": lambda product=product: on(product, WitnessPlace.NONE) for product in PRODUCTS},
    "2008r2": lambda: build(Blueprint(2, 1, era=Era.W2008R2SP1, vms=2)),
    "2012r2": lambda: build(Blueprint(2, 1, era=Era.W2012R2, vms=2)),
    "no-enabler": lambda: with_settings(build(Blueprint(2, 2, vms=2)), "enabler", product=EnablerProduct.NONE),
}
QUICK = {"activecluster", "storage-replica", "s2d-campus", "srdf-ce-no-witness", "2008r2"}


@pytest.fixture(
    scope="module", params=[pytest.param(name, marks=() if name in QUICK else pytest.mark.slow) for name in DESIGNS]
)
def steps(request: pytest.FixtureRequest) -> list[Step]:
    return [step for procedure in assemble(DESIGNS[request.param]()).procedures for step in procedure.steps]


def titles(steps: list[Step], is_wrong: Callable[[Step], object]) -> list[str]:
    return [str(step.title) for step in steps if is_wrong(step)]


def test_every_step_of_an_administrator_says_where_it_runs(steps: list[Step]) -> None:
    """Decisions and announcements involve no machine."""
    assert titles(steps, lambda it: it.is_done and it.owner not in {Role.LEAD, Role.USERS} and not it.places) == []


def test_a_command_for_another_console_names_that_console(steps: list[Step]) -> None:
    def is_unplaced(step: Step) -> bool:
        return any(it.by_hand and not (it.runs_on or step.runs_on) for it in (*step.commands, *step.looks))

    assert titles(steps, is_unplaced) == []


def test_every_wait_has_a_state_a_limit_and_a_consequence(steps: list[Step]) -> None:
    def is_complete(step: Step) -> bool:
        return bool(step.seen and step.wait and step.wait.limit_us > (step.time_us or 0) and str(step.wait.otherwise))

    waits = [step for step in steps if step.wait or "wait " in f"{step.title} ".lower()]

    assert waits
    assert titles(waits, lambda it: not is_complete(it)) == []


def test_every_command_is_published_and_cites_its_source(steps: list[Step]) -> None:
    commands = [command for step in steps for command in (*step.commands, *step.looks)]

    assert [command.text for command in commands if not (command.is_confirmed and command.references)] == []


def test_checklist_and_script_show_places_and_time_limits() -> None:
    runbook = assemble(DESIGNS["2012r2"]())

    for text in (markdown(runbook, ENGLISH), script(runbook, ENGLISH)):
        assert "Where: every node." in text
        assert "(estimate). If it is exceeded: Check the Cluster service" in text
