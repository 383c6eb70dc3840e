"""What the procedures ask for follows from the design: its votes, its policy, its runs."""

from functools import cache

import pytest

from designer.base.errors import ReportFailed
from designer.base.texts import ENGLISH
from designer.base.units import duration_text
from designer.model.array import ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import EnablerProduct, FailoverPolicy
from designer.resilience.evaluation.matrix import row
from designer.runbook.assemble import assemble
from designer.runbook.steps import Runbook, RunbookProcedure
from tests.support.designs import changed, changed_all, with_settings
from tests.support.runbook_designs import stretched
from tests.support.scripts import design, moves, ran, with_share


@cache
def two_plus_one() -> Runbook:
    return assemble(design(2, 1))


def procedure(runbook: Runbook, word: str) -> RunbookProcedure:
    return next(procedure for procedure in runbook.procedures if procedure.word == word)


def titles(subject: Design | Runbook, word: str) -> list[str]:
    runbook = subject if isinstance(subject, Runbook) else assemble(subject)
    return [str(step.title) for step in procedure(runbook, word).steps]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("planned", "static"),
    [
        ("", " -StaticAddress $ClusterAddress"),
        ("10.0.0.10, 10.1.0.10", " -StaticAddress '10.0.0.10', '10.1.0.10'"),
        ("DHCP", ""),
    ],
)
def test_the_cluster_is_created_with_its_planned_address_and_else_asks_for_one(planned: str, static: str) -> None:
    runbook = assemble(with_settings(design(2, 1), "access_point", address=planned))

    commands = [command.text for step in procedure(runbook, "Build").steps for command in step.commands]
    (create,) = (line for command in commands for line in command.splitlines() if "New-Cluster " in line)
    assert create.endswith(f" -Node 'P1', 'P2', 'S1'{static} -NoStorage")
    assert ("ClusterAddress" in {blank.name for blank in runbook.blanks}) is (planned == "")


@pytest.mark.every_case
def test_without_a_majority_a_person_declares_the_loss_and_forces_quorum() -> None:
    assert titles(two_plus_one(), "Loss") == [
        "Declare a disaster at the primary site",
        "Force quorum on S1",
        "Check how current the copies at the secondary site are",
        "Make the copies at the secondary site writable",
        "Start the VMs that were waiting for storage",
        "Verify that the VMs are running",
    ]


@pytest.mark.every_case
def test_the_steps_of_a_loss_take_together_what_the_failure_table_says() -> None:
    loss = procedure(two_plus_one(), "Loss")
    times = [step.time_us for step in loss.steps if step.time_us]

    assert times[:2] == [1_800_000_000, 1_800_000_000]
    assert sum(times) == loss.time_us == row(design(2, 1), "site:site-p").verdict.outage_us


@pytest.mark.slow
def test_where_the_cluster_takes_over_by_itself_nobody_forces_anything() -> None:
    found = titles(with_share(1, 1), "Loss")

    assert found == [
        "Check whether the VMs have failed over",
        "Decide whether to use the stale copies",
        "Make the copies at the secondary site writable",
        "Start the VMs that were waiting for storage",
        "Verify that the VMs are running",
    ]
    assert "skip the next 3 steps" in str(procedure(assemble(with_share(1, 1)), "Loss").steps[0].notes[0])


@pytest.mark.every_case
def test_a_restricted_policy_leaves_the_copies_to_a_person() -> None:
    found = titles(with_share(1, 1, policy=FailoverPolicy.RESTRICT), "Loss")

    assert found[2:4] == [
        "Make the copies at the secondary site writable",
        "Start the VMs that were waiting for storage",
    ]


@pytest.mark.every_case
@pytest.mark.parametrize("era", [Era.W2008R2SP1, Era.W2019])
def test_a_move_takes_what_the_engine_takes_for_it_alone(era: Era) -> None:
    subject = design(1, 1, era=era)
    timeline = ran(subject, moves())

    (step,) = (step for step in procedure(assemble(subject), "Move").steps if str(step.title) == "Move VM-01 to S1")

    assert step.time_us == timeline.total_us
    assert ENGLISH.render(duration_text(timeline.blackout_us)) in ENGLISH.render(step.notes[0])


@pytest.mark.every_case
def test_a_cut_that_stops_both_sites_is_settled_where_the_storage_is_writable() -> None:
    found = titles(design(1, 1, vms=1), "Cut")

    assert found[:2] == ["Confirm that only the links have failed", "Force quorum on P1"]


def test_vms_go_home_in_the_end() -> None:
    assert {"Move VM-01 to P1", "Move VM-02 to P2"} <= set(titles(two_plus_one(), "Return"))


@pytest.mark.every_case
def test_the_promised_time_to_recover_says_how_long_one_may_hesitate() -> None:
    # 62 min in all, 60 of them for the decision: of two hours promised, two minutes are not left for it.
    subject = with_settings(design(2, 1), "targets", recovery_s=7200)
    needed_us = row(subject, "site:site-p").verdict.outage_us
    assert needed_us is not None
    left = duration_text(7200_000_000 - (needed_us - subject.cluster.timings.manual_decision_ms * 1000))

    notes = [str(note) for note in procedure(assemble(subject), "Loss").steps[0].notes]

    assert f"To meet the RTO target, declare the disaster within {left} of the VMs stopping." in notes


@pytest.mark.every_case
def test_a_promise_that_cannot_be_kept_is_reported() -> None:
    notes = procedure(assemble(with_settings(design(2, 1), "targets", recovery_s=10)), "Loss").steps[0].notes

    assert "cannot be met" in str(notes[-1])


@pytest.mark.every_case
def test_errors_of_the_rules_are_to_be_settled_first() -> None:
    doubled = changed(design(2, 1), "vms", "vm-01", luns=("lun-02",))

    assert any("LUN-02" in str(error) for error in assemble(doubled).errors)


def test_one_site_alone_has_nothing_to_move_to() -> None:
    only = design(1, 1, vms=0)

    assert [procedure.word for procedure in assemble(only).procedures] == ["Build", "Move"]
    assert procedure(assemble(only), "Move").steps == ()


def test_a_design_without_nodes_is_refused_by_its_name() -> None:
    with pytest.raises(ReportFailed, match="Bare"):
        assemble(Design(id="bare", label="Bare"))


@pytest.mark.every_case
def test_where_no_copy_is_left_nobody_forces_anything_in_vain() -> None:
    alone = changed_all(design(2, 1), "luns", r2=None)

    assert titles(alone, "Loss") == ["Notify users that all VMs are down until the repair"]


def commands(runbook: Runbook, word: str, title: str) -> str:
    """What is typed in the steps whose title begins so."""
    steps = (step for step in procedure(runbook, word).steps if str(step.title).startswith(title))
    return "\n".join(command.text for step in steps for command in (*step.commands, *step.checks))


def test_after_a_take_over_the_surviving_array_is_told_to_copy_and_only_after_a_check() -> None:
    """Typed at the array of the lost site, the same command would put old data over new."""
    command_text = commands(two_plus_one(), "Return", "Resume replication")
    check = next(step for step in procedure(two_plus_one(), "Return").steps if "overwritten" in str(step.title))
    order = titles(two_plus_one(), "Return")

    assert "naviseccli -h '<SP of Array S>' mirror -sync -syncimage" in command_text
    assert "<SP of Array P>" not in command_text
    assert check.is_condition
    assert "from Array S shows “Remote Mirror Status: Mirrored”" in str(check.seen)
    assert "from Array P shows “Secondary Copy”" in str(check.seen)
    assert order.index(str(check.title)) < order.index("Resume replication")


def test_after_a_cut_the_copies_go_the_other_way() -> None:
    assert "naviseccli -h '<SP of Array P>'" in commands(two_plus_one(), "Cut", "Resume replication")


@pytest.mark.every_case
def test_returning_nodes_of_2008_r2_may_not_form_a_cluster() -> None:
    """P1 and P2 have two of three votes: started plainly they would run beside S1 (KB2494036)."""
    newer = assemble(design(2, 1, era=Era.W2019))

    assert "net start clussvc /pq" in commands(two_plus_one(), "Return", "Restore the arrays")
    assert "Start-ClusterNode -Name 'P1' -PreventQuorum" in commands(newer, "Return", "Restore the arrays")


@pytest.mark.every_case
def test_disks_that_one_site_sees_are_added_as_their_windows_can() -> None:
    """Get-ClusterAvailableDisk lists them with -All only, which 2008 R2 does not know."""
    older = commands(two_plus_one(), "Build", "Add the LUNs")
    newer = commands(assemble(design(2, 1, era=Era.W2019)), "Build", "Add the LUNs")
    shared = commands(assemble(changed_all(design(2, 1), "luns", r2=None)), "Build", "Add the LUNs")

    assert older == ""
    assert newer == "Get-ClusterAvailableDisk -All | Add-ClusterDisk"
    assert shared == "Get-ClusterAvailableDisk | Add-ClusterDisk"


@pytest.mark.slow
def test_storage_replica_is_tested_and_paired_once_the_roles_have_their_disks() -> None:
    of = changed_all(design(2, 2, era=Era.W2019), "luns", technology=ReplicationTechnology.STORAGE_REPLICA)
    runbook = assemble(with_settings(of, "enabler", product=EnablerProduct.NONE))
    order = titles(runbook, "Build")
    first = procedure(runbook, "Build").steps[0]

    assert order.index("Create the VMs and add them as clustered roles") < order.index("Test the replication topology")
    assert order.index("Test the replication topology") < order.index("Create 2 replication partnerships")
    assert not any("Synchronized" in str(point) for point in first.points), "nothing replicates yet"
    assert "Storage-Replica" in commands(runbook, "Build", "Install")
    assert "('LUN-02', 'P2', '<SOURCE DATA LUN-02>'" in commands(runbook, "Build", "Create 2")
    assert "Resume replication" not in titles(runbook, "Return"), "it resumes automatically"


@pytest.mark.slow
def test_a_cut_of_the_lan_alone_is_not_said_to_stop_replication() -> None:
    lan_only, every_link = map(str, procedure(assemble(stretched(2, 2)), "Cut").about)

    assert "Replication continues." in lan_only
    assert "Replication has stopped" in every_link


@pytest.mark.slow
def test_the_name_of_the_node_is_asked_for_where_it_is_used() -> None:
    runbook = two_plus_one()

    assert "NodeName" not in [blank.name for blank in runbook.blanks_of(procedure(runbook, "Build"))]
    assert [blank.name for blank in runbook.blanks_of(procedure(runbook, "Maintain"))] == ["NodeName"]
