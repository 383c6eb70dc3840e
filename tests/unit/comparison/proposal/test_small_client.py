"""Restart on site is not assumed for at most 20 VMs and 256 GiB in one location."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.drawbacks import maintenance_drawback
from designer.assessment.target_texts import targets_text
from designer.comparison.proposal.propose import proposal_command, propose
from designer.comparison.ranking.common_targets import on_common_targets
from designer.editing.requirements.commands import ConfirmAssumptions, SetFact
from designer.editing.requirements.differences import differences
from designer.editing.requirements.table import CONFIRMED, DISTANCE
from designer.model.project import Project
from designer.model.workload import VmMemory
from designer.persistence.codec import encode
from designer.persistence.files import load
from designer.planning.blueprint import WitnessPlace
from designer.planning.extent import node_counts
from designer.report.versions.changed_requirements import requirement_changes
from tests.support.client_facts import edited, plain
from tests.support.commands import in_process
from tests.support.designs import changed_all
from tests.support.open_questions import project_of, variant_on
from tests.support.recommendations import advice_on
from tests.support.unstretched import replicated

pytestmark = pytest.mark.every_case

MIRROR, TARGET = "storage-replica", "restart-on-site"


def client(vms=12, vm_mib=8192, distance_km=0, nodes=(2, 2)):
    design = changed_all(variant_on(MIRROR, nodes, vms), "vms", memory=VmMemory(startup_mib=vm_mib))
    return DISTANCE.write(design, {"": distance_km})


def in_one_location():
    project = project_of(variant_on(MIRROR), variant_on("none", (2, 0)))
    return edited(project, SetFact(MIRROR, "distance", 0))


def advice_after_proposing(project):
    project = edited(project, proposal_command(propose(project)))
    advice = advice_on(project)
    return project.design(advice.design), advice


@pytest.mark.parametrize(
    ("facts", "is_required"),
    [
        ({"vms": 20}, False),
        ({"vms": 21}, True),
        ({"vms": 16, "vm_mib": 16_384}, False),
        ({"vms": 16, "vm_mib": 16_385}, True),
        ({"distance_km": 1}, True),
        ({"distance_km": None}, True),
    ],
)
def test_the_target_is_dropped_only_within_both_limits_and_in_one_location(facts, is_required):
    design = client(**facts)

    assert design.requires_restart_on_site is is_required
    assert (TARGET in {check.id for check in Assessment(design).stated_targets}) is is_required


def test_the_stored_target_stays_and_returns_with_a_distance():
    project = in_one_location()

    assert project.design(MIRROR).cluster.targets.restart_on_site
    assert not differences(project.designs)
    assert edited(project, SetFact(MIRROR, "distance", 25)).design(MIRROR).requires_restart_on_site


@pytest.mark.parametrize("command", [SetFact(MIRROR, TARGET, value=True), ConfirmAssumptions(MIRROR, (TARGET,))])
def test_a_stated_or_confirmed_target_holds_and_counts_as_a_change(command):
    before = in_one_location()
    after = edited(before, command)

    assert after.design(MIRROR).requires_restart_on_site
    assert len(list(requirement_changes(before.design(MIRROR), after.design(MIRROR)))) == 1


def test_the_limits_are_shown_as_our_assumption():
    assert "(our assumption for up to 20 VMs and 256 GiB in one location)" in plain(targets_text(client()))


def test_a_pair_does_not_win_because_only_its_rival_has_the_target_confirmed():
    pair = Assessment(client(nodes=(1, 1)).evolve(id="pair"))
    rival = Assessment(CONFIRMED.write(client(), {TARGET: True}))

    judged, _ = on_common_targets([pair, rival])

    assert pair.meets_targets
    assert [check.id for check in judged.missed_targets] == [TARGET]


def test_two_single_hosts_are_said_to_stop_their_vms_for_patching():
    assert str(maintenance_drawback(replicated(1, 1, witness=WitnessPlace.NONE))).startswith("Patching stops the VMs")
    assert maintenance_drawback(replicated(2, 1)) is None


def test_a_small_client_gets_a_campus_pair_and_learns_what_it_gives_up():
    winner, advice = advice_after_proposing(in_one_location())

    assert node_counts(winner) == (1, 1)
    assert winner.pool is not None
    assert "While one server is patched, nothing can take over" in str(advice.gives_up[-1])


def test_a_small_client_who_states_the_target_gets_a_second_server():
    winner, _ = advice_after_proposing(edited(in_one_location(), SetFact(MIRROR, TARGET, value=True)))

    assert node_counts(winner)[0] > 1


@pytest.mark.parametrize(("distance_km", "answer"), [(0, "yes"), (25, "no")])
def test_update_states_the_target(tmp_path, distance_km, answer):
    file = tmp_path / "plan.geocluster"
    file.write_bytes(encode(Project(designs=(client(distance_km=distance_km),))))

    done = in_process("update", file, "-o", file, "--restart-on-site", answer)

    assert f"restart at their own site: {answer}".encode() in done.stdout
    assert load(file).designs[0].requires_restart_on_site is (answer == "yes")
