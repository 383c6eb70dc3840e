"""The words for an action's result and for the ending of a run."""

import pytest

from designer.cli.actions import typed_action
from designer.engine.narration.results import result_text
from designer.engine.run import run
from designer.engine.status.ending import ending_of
from designer.model.scenario import Scenario
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.roles import with_role
from tests.support.tiers import TEST, tiered

DESIGN = built(Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=2))


def narrated(design, *commands):
    """Return the text of each action, and then the ending's title and detail."""
    sequence = tuple(typed_action(command, design) for command in commands)
    timeline = run(design, Scenario(id="s", name="S", sequence=sequence))
    texts = (*(result_text(design, result) for result in timeline.actions), *ending_of(design, timeline))
    return [text and str(text).replace("\u00a0", " ") for text in texts]


def test_a_wait_does_not_repeat_its_time():
    assert narrated(DESIGN, "wait 20min") == [
        "No outage.",
        "All VMs are running on their original servers",
        "No VM was interrupted.",
    ]


def test_the_longest_outage_belongs_to_the_action_during_which_it_began():
    *_, title, detail = narrated(DESIGN, "migrate vm-01 s1", "shutdown vm-02", "wait 8h", "start vm-02")

    assert title == "All VMs are running, 1 of them on another server"
    assert detail == "The longest downtime was 8 h. It began at the step “Shut down VM-02”."


@pytest.mark.slow
def test_the_vms_that_stay_have_a_reason_and_a_long_list_is_shortened():
    design = built(Blueprint(1, 1, witness=WitnessPlace.THIRD, vms=8))

    _, second, _, detail = narrated(design, "drain s1", "drain p1")

    assert second.startswith("The migration of VM-01 is refused: the destination, S1, is paused.")
    assert "Not moved either: VM-02, VM-03, VM-04, and 4 more." in second
    assert detail == (
        "No VM was interrupted. The cluster did not complete “Drain P1”. The migration of VM-01 is refused: the "
        "destination, S1, is paused. P1 and S1 stay paused for maintenance until an administrator resumes them."
    )


def test_a_role_that_is_no_vm_is_called_a_role():
    assert narrated(with_role(), "fail nodes:site-p+nodes:site-s")[1] == "All roles are down"


@pytest.mark.parametrize("commands", [("shutdown vm-01", "fail site:site-p"), ("shutdown site-s", "shutdown site-p")])
def test_what_was_switched_off_is_not_restored_from_backup(commands):
    design = tiered(built(Blueprint(2, 2, vms=2)), (TEST, slice(0, 1)))

    assert "backup" not in narrated(design, *commands)[-1]
