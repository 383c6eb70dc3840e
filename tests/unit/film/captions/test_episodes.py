"""Captions take their counts, names and times from episodes. ``test_true_statements.py`` checks them in any story."""

import pytest

from designer.engine.status.ending import ending_of
from designer.film.next_action import next_action
from designer.model.storage.catalogue import ACTIVECLUSTER, STORAGE_REPLICA
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.film_beats import beats_of
from tests.support.ledger.designs import design_named
from tests.support.operating import played, sequence
from tests.support.product_designs import design_on
from tests.support.shipped import sample_project
from tests.support.switched import switched
from tests.support.unstretched import replicated

MIRRORED = design_on(ACTIVECLUSTER)
"""Six VMs on P1 and P2, on four volumes. A lost node is noticed after 20 s."""
TWO_CLUSTERS = replicated(2, 2, vms=4)
ARTICLE = sample_project("article")
BOTH_SWITCHES = ("fail switch:switch-p-a", "fail switch:switch-p-b")


def plain(text):
    return str(text or "").replace("\u00a0", " ")


def titles(design, *lines):
    """Return the titles between the opening and the ending."""
    return [plain(beat.title) for beat in beats_of(design, played(design, *lines))[1:-1]]


def captions(design, *lines):
    return " ".join(f"{plain(beat.title)}. {plain(beat.detail)}" for beat in beats_of(design, played(design, *lines)))


def test_a_second_failure_is_found_by_the_same_regroup():
    narrated = titles(MIRRORED, "fail node:s2", "fail node:p1@7")

    assert "P2 and S1 hear nothing from P1 and S2 for 13 s to 20 s" in narrated


def test_a_lost_site_affects_all_its_volumes():
    assert "4 volumes are no longer copied between the sites" in titles(MIRRORED, "fail site:site-p")


def test_parts_that_fail_together_share_a_caption():
    assert titles(MIRRORED, "fail array:array-p+array:array-s")[0] == "Failure: Array P and Array S"


def test_the_migrations_of_a_shutdown_are_narrated_before_the_node_is_off():
    *_, moves, off = titles(MIRRORED, "shutdown p2", "start p2", "shutdown p1")

    assert moves.startswith("6 VMs move to P2 in ")
    assert off == "P1 is switched off"


def test_a_drain_that_a_failure_interrupts_times_each_move_as_a_whole():
    """Three migrations of 30 s each follow one another, and the witness fails in the second."""
    narrated = titles(MIRRORED, "drain p1", "fail witness@40")

    assert narrated[1:4] == [
        "VM-01 moves to P2 in 30 s, without a restart",
        "VM-03 is on the way to P2",
        "Failure: witness",
    ]
    assert narrated[-1] == "2 VMs move to P2 in 1 min, without a restart"


def test_a_copy_that_has_nothing_to_send_gets_no_time():
    assert "took" not in captions(MIRRORED, "fail array:array-s", "repair array:array-s@10")


def test_a_downtime_counts_from_the_failure_even_if_a_repair_falls_into_it():
    """20 s of detection, 2 s of regroup, 40 s of failovers, 1 min of boot and 5 min for DNS are 7 min."""
    narrated = titles(TWO_CLUSTERS, "fail site:site-p", "failover", "repair site:site-p@60")

    assert narrated[-1].startswith("4 VMs run again after ")
    assert narrated[-1].endswith(" to 7 min")


def test_a_node_that_was_dead_has_missed_no_heartbeats_and_runs_no_cluster():
    narrated = captions(TWO_CLUSTERS, "fail site:site-p", "repair node:p1@15")

    assert "The cluster stays stopped" in narrated
    assert "nothing from" not in narrated
    assert "runs again" not in narrated


def test_vms_that_are_cut_off_are_counted_and_never_called_running():
    design = switched("storage-replica", NetworkLayout.SEPARATE_STORAGE)

    assert f"Users can no longer reach {len(design.vms)} VMs on P1 and P2" in titles(design, *BOTH_SWITCHES)


@pytest.mark.slow
def test_switching_both_sites_off_takes_one_caption_for_all_vms():
    narrated = titles(sample_project("active-active").design("two-plus-two"), "shutdown site-s", "shutdown site-p")

    assert [title for title in narrated if "shut down" in title] == ["120 VMs shut down on P1 and P2"]
    assert len(narrated) < 10


def test_a_stopped_cluster_does_not_stop_again():
    narrated = titles(built(Blueprint(2, 2)), "fail link:link-lan", "fail node:s2")

    assert sum(title.startswith("The cluster stops") for title in narrated) == 1
    assert narrated[-1] == "Failure: server S2"


@pytest.mark.parametrize(
    ("design", "lines"),
    [
        (design_on(STORAGE_REPLICA, nodes=1), ("fail node:s1", "drain p1")),
        (ARTICLE.design("two-plus-one"), ("fail array:array-p", "failback")),
    ],
)
def test_moves_that_do_not_happen_get_one_caption_and_none_that_promises_them(design, lines):
    narrated = titles(design, *lines)

    assert [title for title in narrated if "move" in title or "migrate" in title] == [
        "The moves of 6 VMs are cancelled"
    ]


def test_nodes_with_an_outdated_database_are_not_described_as_a_split():
    lines = ("evacuate site-p", "shutdown site-p", "fail node:s1", "start site-p")

    narrated = captions(sample_project("three-variants").design("two-plus-one"), *lines)

    assert "Servers that have missed changes of the cluster cannot use the witness." in narrated
    assert "preferred site" not in narrated
    assert "nothing from" not in narrated


def test_a_rule_is_said_once_in_a_film():
    narrated = captions(MIRRORED, "drain p1", "resume p1", "drain p2")

    assert narrated.count("It keeps its vote") == 1
    assert narrated.count("enters maintenance mode.") == 2


def test_a_site_that_was_repaired_is_not_repaired_again_with_its_node():
    lines = ("fail site:site-p", "repair site:site-p", "fail node:p1")

    assert next_action(MIRRORED, sequence(*lines), played(MIRRORED, *lines)).actions[0].target == "node:p1"


def test_a_failed_resource_is_named_and_its_repair_is_offered():
    target = f"resource:{MIRRORED.groups[0].id}/configuration"
    timeline = played(MIRRORED, f"fail {target}")

    assert "Configuration of VM-01 is down." in plain(ending_of(MIRRORED, timeline).detail)
    assert next_action(MIRRORED, sequence(f"fail {target}"), timeline).actions[0].target == target


def test_a_migration_still_reports_its_pause_if_another_action_begins_before_it_ends():
    alone = beats_of(MIRRORED, played(MIRRORED, "migrate vm-01 p2", "wait 1"))
    [migration] = [beat for beat in alone if "without a restart" in plain(beat.title)]
    [result] = played(MIRRORED, "migrate vm-01 p2").actions

    narrated = captions(MIRRORED, "migrate vm-01 p2", f"fail vm:vm-04@{result.end_us / 1e6 - 0.001:.3f}")

    assert plain(migration.detail).startswith("The longest pause was")
    assert plain(migration.detail) in narrated


def test_a_vm_has_restarted_even_if_another_action_begins_between_its_boot_and_its_first_client():
    """The guests boot for a minute, and their clients then need five minutes to find them."""
    narrated = captions(TWO_CLUSTERS, "planned-failover", "fail node:p1@200", "repair node:p1@10")

    assert "continue without a restart" not in narrated
    assert "run again after" in narrated


def test_a_second_copy_is_said_to_be_back_even_if_the_next_action_begins_at_once():
    narrated = captions(MIRRORED, "fail pair:lun-01", "repair pair:lun-01", "wait 60@0")

    assert "is up to date at both sites again" in narrated


def test_a_migration_reports_its_own_pause_and_not_that_of_the_volume_move_before_it():
    narrated = captions(design_named("operated:522"), "move-volume lun-01 s1")

    assert "2 VMs move to S1 in 1 min, without a restart. The longest pause was 820 ms." in narrated


def test_an_array_is_not_said_to_serve_a_volume_alone_before_it_has_won_the_arbitration():
    narrated = captions(design_named("operated:455"), "fail site:site-s")

    assert narrated.index("Access to LUN-01 stalls") < narrated.index("Only Array P now serves the data of LUN-01")


def test_a_second_copy_is_said_to_be_back_even_if_it_is_lost_again_later():
    """Four volumes are copied before the first action. Two of them lose their protection again when their VMs move."""
    assert "4 volumes are up to date at both sites again" in captions(design_named("operated:489"), "fail node:p1")


@pytest.mark.slow
def test_a_vm_that_moves_to_the_node_which_carried_its_io_is_not_redirected_there():
    design = design_named("operated:1842")

    assert played(design, "wait 1").start.vm("vm-02").through == "p1"
    assert "VM-02 is redirected" not in captions(design, "quick vm-02 p1", "cancel@69.3")


@pytest.mark.slow
def test_a_vote_that_an_administrator_has_removed_is_no_tie_break():
    narrated = captions(design_named("backup-tier"), "vote p1 0", "fail node:p2")

    assert "has lost its majority" in narrated
    assert "tie-break" not in narrated


@pytest.mark.slow
def test_the_outage_of_a_vm_that_needed_the_other_nodes_drives_counts_from_the_cut():
    """The threshold is 20 s, the regroup takes 4 s, the resources 6 s, and the guest boots for 60 s."""
    assert "VM-01 runs again after 1.5 min" in titles(design_named("shaky"), "migrate vm-01 s1", "fail link:link-lan")


@pytest.mark.slow
def test_a_migration_that_ends_after_a_later_failure_still_reports_its_pause():
    narrated = captions(design_named("storage-replica"), "migrate vm-02 p1", "failback", "fail link:path-s@29.752")

    assert "VM-02 moves to S1 in 30 s, without a restart. The longest pause was" in narrated
