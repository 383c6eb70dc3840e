"""The steps for active-active arrays, compared with the vendors' procedures (S180 to S186)."""

from functools import cache

import pytest

from designer.model.design import Design
from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_choice import MediatorPlace
from designer.runbook.assemble import assemble
from designer.runbook.products.vendor_commands import ARRAY_COMMANDS
from designer.runbook.steps import RunbookStep, StaffRole
from tests.support.designs import changed_all, with_settings
from tests.support.storage_designs import on_storage

NETAPP, HPE = "snapmirror-active-sync", "peer-persistence"


def on(product: str, mediator: MediatorPlace = MediatorPlace.THIRD) -> Design:
    return on_storage(product, witness=WitnessPlace.NONE, volumes=1, mediator=mediator)


@cache
def array_steps(product: str, mediator: MediatorPlace = MediatorPlace.THIRD) -> dict[str, list[RunbookStep]]:
    procedures = assemble(on(product, mediator)).procedures
    return {one.word: [step for step in one.steps if step.owner is StaffRole.STORAGE] for one in procedures}


def typed(steps: list[RunbookStep]) -> list[tuple[str, str]]:
    """Each command line that changes something, with its array."""
    commands = (command for step in steps for command in step.commands if command.runs_on)
    return [(str(it.runs_on), line) for it in commands for line in it.text.split("\n") if not line.endswith("show")]


def points(steps: list[RunbookStep]) -> str:
    return " ".join(str(point) for step in steps for point in step.points)


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("mediator", [MediatorPlace.THIRD, MediatorPlace.NONE])
@pytest.mark.parametrize("product", ARRAY_COMMANDS)
def test_every_array_step_names_its_array_and_cites_its_commands(product: str, mediator: MediatorPlace) -> None:
    steps = [step for procedure in array_steps(product, mediator).values() for step in procedure]
    steps = [step for step in steps if str(step.title).startswith(ARRAY_WORK)]

    assert len(steps) >= 4
    assert [str(step.title) for step in steps if "Array " not in str(step.runs_on)] == []
    assert all(it.is_confirmed and it.by_hand for step in steps for it in (*step.commands, *step.checks))


ARRAY_WORK = ("Connect", "Set up", "Mirror", "Make", "Check that the arrays", "Check which", "Re", "Wait", "Keep")


@pytest.mark.every_case
def test_hpe_restarts_after_a_link_failure_and_shares_the_wwn() -> None:
    building = array_steps(HPE)["Build"]

    assert ("Array P", "setrcopygroup pol auto_recover 'CSV-01'") in typed(building)
    assert "create a target" in points(building)
    assert "same WWN" in points(building)


@pytest.mark.every_case
def test_hpe_recovers_and_restores_on_the_survivor_and_switches_over_on_the_primary() -> None:
    assert typed(array_steps(HPE)["Move"]) == [("Array P", "setrcopygroup switchover 'CSV-01'")]
    assert typed(array_steps(HPE)["Return"]) == [
        ("Array S", f"setrcopygroup {action} 'CSV-01'") for action in ("recover", "restore", "switchover")
    ]


@pytest.mark.every_case
def test_netapp_is_built_in_the_vendors_order_on_the_right_arrays() -> None:
    building = array_steps(NETAPP)["Build"]

    assert [(array, line.split(" -")[0]) for array, line in typed(building)] == [
        ("Array P and Array S", "security certificate install"),
        ("Array P", "snapmirror mediator add"),
        ("Array S", "snapmirror create"),
        ("Array S", "snapmirror initialize"),
    ]
    assert all(words in points(building) for words in ("9.15.1", "peer their SVMs", "type DP"))


@pytest.mark.every_case
def test_netapp_fails_over_on_the_destination_and_only_with_a_mediator() -> None:
    without = array_steps(NETAPP, MediatorPlace.NONE)

    assert [array for word in ("Move", "Return") for array, _ in typed(array_steps(NETAPP)[word])] == [
        "Array S",
        "Array P",
    ]
    assert typed(without["Move"] + without["Return"]) == []
    assert "Keep the array of the primary site running" in [str(step.title) for step in without["Move"]]


@pytest.mark.every_case
def test_netapps_cloud_mediator_has_its_own_command_and_release() -> None:
    building = array_steps(NETAPP, MediatorPlace.CLOUD)["Build"]

    assert "-type cloud" in typed(building)[0][1]
    assert "9.17.1" in points(building)


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("mediator", "state"), [(MediatorPlace.THIRD, "ActiveActive"), (MediatorPlace.NONE, "ActiveBias")]
)
def test_srdf_metro_waits_for_the_state_that_its_witness_allows(mediator: MediatorPlace, state: str) -> None:
    seen = {str(step.seen) for steps in array_steps("srdf-metro", mediator).values() for step in steps}

    assert {text.split(". ")[-1] for text in seen if "Active" in text} == {f"Every volume is in the state “{state}”."}


@pytest.mark.every_case
def test_the_mediator_and_the_transport_are_set_for_pure() -> None:
    building = points(array_steps("activecluster")["Build"])

    assert building.index("set its mediator") < building.index("stretch the pod")
    assert "The connection uses Fibre Channel." in building


@pytest.mark.every_case
def test_a_pods_preference_follows_a_planned_move_only_if_it_has_one() -> None:
    racing = assemble(changed_all(on("activecluster"), "luns", no_preference=True)).procedures
    steps = array_steps("activecluster")

    moved = [step for word in ("Move", "Return") for step in steps[word] if "failover preference" in points([step])]
    assert [str(step.runs_on) for step in moved] == ["Array S", "Array P"]
    assert not any(str(step.title).endswith("preferred side of the volumes") for one in racing for step in one.steps)


@pytest.mark.every_case
def test_powerstore_names_the_release_that_replicates_over_fibre_channel() -> None:
    assert "PowerStoreOS 4.4" in points(array_steps("powerstore-metro")["Build"])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("product", "preferred", "follows"),
    [("activecluster", "site-p", True), ("activecluster", None, False), (NETAPP, "site-p", False)],
)
def test_the_clusters_preferred_site_changes_only_with_that_of_the_arrays(product, preferred, follows) -> None:
    design = with_settings(on(product, MediatorPlace.NONE), "quorum", preferred_site=preferred)
    steps = ((it.word, step) for it in assemble(design).procedures[1:] for step in it.steps)

    setting = "(Get-Cluster).PreferredSite"
    sites = {word: it.text.split("'")[1] for word, step in steps for it in step.commands if setting in it.text}
    assert sites == ({"Move": "Secondary site", "Return": "Primary site"} if follows else {})


@pytest.mark.every_case
def test_a_copy_that_mirroring_creates_is_not_prepared() -> None:
    assert "GiB on Array P only" in points(array_steps("activecluster")["Build"])
    assert "GiB on Array S" not in points(array_steps("activecluster")["Build"])
    assert "GiB on Array S" in points(array_steps(HPE)["Build"])
