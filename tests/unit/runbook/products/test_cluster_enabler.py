"""SRDF/CE and MirrorView/CE: only the commands that the vendor's source shows (S170), and words for the rest."""

import pytest

from designer.model.era import Era
from designer.planning.blueprint import WitnessPlace
from designer.runbook.steps import RunbookStep
from tests.support.runbook_texts import all_steps
from tests.support.storage_designs import on_storage


def steps_of(product: str) -> list[RunbookStep]:
    return all_steps(on_storage(product, 1, 1, WitnessPlace.NONE, era=Era.W2019, vms=14))


@pytest.mark.every_case
def test_an_srdf_failover_is_one_item_in_words_for_the_surviving_array() -> None:
    steps = steps_of("srdf-ce")
    promotion = next(step for step in steps if str(step.title) == "Make the copies at the secondary site writable")

    assert len(promotion.points) == 1
    assert "LUN-14, on Array S: force an SRDF failover" in str(promotion.points[0])
    assert not any("symrdf" in command.text for step in steps for command in (*step.commands, *step.checks))


@pytest.mark.slow
def test_mirrorview_commands_cite_their_source_and_name_their_machine() -> None:
    steps = steps_of("mirrorview-ce")
    commands = [command for step in steps for command in (*step.commands, *step.checks) if "naviseccli" in command.text]

    assert {(command.references, str(command.runs_on)) for command in commands} == {
        (("S170",), "a host with Navisphere Secure CLI")
    }
    assert not any(" -type " in command.text for command in commands)
    assert any("on Array S: force the promotion" in str(point) for step in steps for point in step.points)
