"""Twelve stories that clients ask for, played from the command line.

The expected times are sums of the defaults in docs/model/timings.md. Unless a story says otherwise, the design is a 2+2
on Windows Server 2008 R2 with MirrorView and a witness at a third site. Its six VMs alternate between P1 and P2.
"""

import json

import pytest

from tests.support.commands import in_process

pytestmark = pytest.mark.every_case

VMS = [f"vm-0{number}" for number in range(1, 7)]
ON_P1, ON_P2 = VMS[0::2], VMS[1::2]
HOME = ["p1", "p2"] * 3
RESYNC = "repair " + "+".join(f"pair:lun-0{number}" for number in range(1, 7))

# The last memory copy adds at most the downtime target of 30 ms to a blackout.
ACROSS_S = pytest.approx(8.8 + 0.015, abs=0.016)
WITHIN_S = pytest.approx(1.3 + 0.015, abs=0.016)
DETECTION_S = 5 + 2  # missed heartbeats and the regroup
ARBITRATION_S = 2
BOOT_S = 60
START_S = 5 + 1 + BOOT_S  # disk, configuration and boot
PER_FURTHER_VM_S = 1

# Hyper-V Replica, by the formulas of docs/storage/hyper-v-replica.md. Sending a VM's last log takes under two seconds.
REPLICA = "--nodes 2+2 --witness third --era 2025 --storage hyper-v-replica"
REPLICA_FAILOVER_S = 10
NEW_ADDRESSES_S = 300
PLANNED_FAILOVER_S = pytest.approx(BOOT_S / 2 + REPLICA_FAILOVER_S + BOOT_S + NEW_ADDRESSES_S + 1, abs=1)
DISASTER_AND_RETURN = ("fail site:site-p", "failover@1800", "repair site:site-p", "reverse", "planned-failover")


@pytest.fixture(scope="module")
def play(tmp_path_factory):
    folder = tmp_path_factory.mktemp("stories")
    files = {}

    def played(*actions, design="--nodes 2+2 --witness third"):
        if design not in files:
            files[design] = folder / f"{len(files)}.geocluster"
            assert in_process("new", files[design], *design.split()).returncode == 0
        result = in_process("simulate", files[design], "--json", *(f"--do={action}" for action in actions))
        run = json.loads(result.stdout)
        assert result.returncode == (0 if run["outcome"] == "completed" else 1)
        assert run["safety"]["violations"] == []
        return run

    return played


def of_actions(run, key):
    return [action[key] for action in run["actions"]]


def nodes(run):
    return [run["vms"][vm_id]["node"] for vm_id in VMS]


def pairs(run):
    return {(pair["state"], pair["writable"]) for pair in run["pairs"].values()}


def test_1_two_vms_cross_and_one_comes_back(play):
    run = play("migrate vm-01 s1", "migrate vm-02 s2", "migrate vm-01 p1")

    # 4,096 MiB at 94 % of 1 Gbit/s, of which the 10 MiB/s that are dirtied do not count.
    copy_s = 4096 / (0.94 * 1e9 / 8 / 2**20 - 10)
    assert run["total_s"] == pytest.approx(3 * (0.5 + 1.5 + copy_s + 8.8 + 1), rel=0.01)
    assert of_actions(run, "outage_s") == [ACROSS_S] * 3
    assert nodes(run) == ["p1", "s2", *HOME[2:]]
    assert [run["pairs"][lun]["writable"] for lun in ("lun-01", "lun-02")] == ["array-p", "array-s"]
    assert run["outcome"] == "completed"
    assert run["headline"].startswith(
        "All VMs are running, 1 of them on another server. The longest pause was 8.8\u00a0s"
    )


def test_2_a_patched_node_stays_paused_until_it_is_resumed(play):
    restart = ("drain p1", "shutdown p1", "wait 10min", "start p1")

    assert play(*restart)["nodes"]["p1"] == {"state": "up", "paused": True, "switched_off": False}

    run = play(*restart, "resume p1", "drain p2")
    assert of_actions(run, "moved") == [ON_P1, [], [], [], ON_P1, ON_P2]
    assert of_actions(run, "outage_s") == [WITHIN_S, 0, 0, 0, WITHIN_S, WITHIN_S]
    assert (run["outcome"], set(nodes(run))) == ("completed", {"p1"})
    assert run["headline"].endswith("P2 stays paused for maintenance until an administrator resumes it.")


def test_3_a_weekend_at_the_other_site_restarts_no_vm(play):
    run = play("evacuate site-p", "shutdown site-p", "wait 48h", "start site-p", RESYNC, "resume site-p")

    # S1, S2 and the witness have three of five votes.
    assert of_actions(run, "outage_s") == [ACROSS_S, 0, 0, 0, 0, ACROSS_S]
    assert not any(of_actions(run, "restarted"))
    assert (run["outcome"], nodes(run), pairs(run)) == ("completed", HOME, {("Synchronized", "array-p")})


def test_4_without_the_witness_a_lost_site_needs_forced_quorum(play):
    loss = ("fail witness", "fail site:site-p", "repair quorum:s1@1800")
    promotion = "repair " + "+".join(f"promote:lun-0{number}/array-s" for number in range(1, 7))
    run = play(*loss, f"{promotion}@1800", "repair site:site-p+witness", RESYNC, "failback")

    # The secondary has two of five votes. The outcome QT takes 3,686 s: a decision, a check of the copies, the start.
    assert of_actions(run, "outage_s")[3:] == [3686 + 5 * PER_FURTHER_VM_S, 0, 0, ACROSS_S]
    assert of_actions(run, "vms_down") == [[], VMS, VMS, [], [], [], []]
    assert of_actions(run, "lost_s") == [0] * 7
    assert (run["outcome"], nodes(run), pairs(run)) == ("completed", HOME, {("Synchronized", "array-p")})


def test_5_a_migration_that_loses_its_link_succeeds_at_the_second_try(play):
    run = play("migrate vm-01 s1", "fail link:link-lan@20", "repair link:link-lan", "migrate vm-01 s1")

    # The first round takes 37 s, and the primary, which has the core group, wins the witness.
    assert of_actions(run, "stayed") == [["vm-01"], [], [], []]
    assert of_actions(run, "outage_s") == [0, 0, 0, ACROSS_S]
    assert "The migration of VM-01 is cancelled" in run["actions"][0]["text"]
    assert (run["outcome"], run["vms"]["vm-01"]["node"]) == ("completed", "s1")


def test_6_a_planned_failover_goes_out_and_back(play):
    assert play("planned-failover", design=REPLICA)["replica"]["state"] == "reversed"

    # A planned failover has reversed replication itself, so "reverse" has nothing to do.
    run = play("planned-failover", "reverse", "planned-failover", design=REPLICA)
    assert of_actions(run, "outage_s") == [PLANNED_FAILOVER_S, 0, PLANNED_FAILOVER_S]
    assert of_actions(run, "restarted") == [VMS, [], VMS]
    assert of_actions(run, "lost_s") == [0, 0, 0]
    assert (run["outcome"], nodes(run), run["replica"]["state"]) == ("completed", HOME, "replicating")


def test_7_a_drained_node_takes_no_vm_until_it_is_resumed(play):
    design = "--nodes 1+1 --witness third"

    stopped = play("drain p1", "fail node:s1", design=design)
    assert stopped["outcome"] == "stopped"
    assert stopped["headline"].startswith(
        "All VMs are down. The outage began at the step “Failure: server S1”. The servers that could take over are "
        "paused"
    )

    # Both arrays are up, so the storage fails over in 10 s.
    run = play("drain p1", "fail node:s1", "resume p1", design=design)
    assert run["actions"][2]["outage_s"] == DETECTION_S + ARBITRATION_S + 10 + START_S + 5 * PER_FURTHER_VM_S
    assert (run["outcome"], set(nodes(run))) == ("completed", {"p1"})


def test_8_after_a_disaster_the_replicas_return_without_a_second_loss(play):
    run = play(*DISASTER_AND_RETURN, design=REPLICA)

    recovery_s = 1800 + 6 * REPLICA_FAILOVER_S + BOOT_S + NEW_ADDRESSES_S
    assert of_actions(run, "outage_s")[1:] == [recovery_s, 0, 0, PLANNED_FAILOVER_S]
    # The interval of 5 min, and the time to send its log, which on a link that keeps up is less than another.
    lost_s = of_actions(run, "lost_s")
    assert 300 < lost_s.pop(1) < 600
    assert lost_s == [0] * 4
    assert (run["outcome"], nodes(run), run["replica"]["state"]) == ("completed", HOME, "replicating")


def test_9_a_migrated_vm_restarts_beside_its_failed_host(play):
    run = play("migrate vm-01 s1", "fail node:s1", "repair node:s1", "migrate vm-01 s1")

    # Three nodes are a majority without the witness. S2 reaches the writable copy, so the way back is within a site.
    assert of_actions(run, "outage_s") == [ACROSS_S, DETECTION_S + START_S, 0, WITHIN_S]
    assert of_actions(run, "restarted") == [[], ["vm-01"], [], []]
    assert (run["outcome"], nodes(run)) == ("completed", ["s1", *HOME[1:]])


def test_10_one_vm_is_rebalanced_after_a_failover(play):
    run = play("fail node:p1", "migrate vm-03 s1")

    assert of_actions(run, "outage_s") == [DETECTION_S + START_S + 2 * PER_FURTHER_VM_S, ACROSS_S]
    assert of_actions(run, "restarted") == [ON_P1, []]
    assert (run["outcome"], nodes(run)) == ("completed", ["p2", "p2", "s1", "p2", "p2", "p2"])
    assert run["headline"].endswith("P1 is down.")


def test_11_a_copy_that_is_being_resynchronized_cannot_take_over(play):
    outage = ("fail link:link-replication", "wait 1h", "repair link:link-replication")
    run = play(*outage, RESYNC, "fail site:site-p@1", "repair promote:lun-01/array-s")

    # Row D5 of the decision table: a partial copy is refused, also to an administrator.
    assert of_actions(run, "vms_down")[:3] == [[], [], []]
    assert (run["actions"][-1]["refused"], run["actions"][-1]["vms_down"]) == (True, VMS)
    assert (run["outcome"], run["blackout_s"]) == ("stopped", None)
    assert run["headline"].startswith("All VMs are down. The outage began at the step “Failure: Primary site”.")


def test_12_after_a_failback_the_other_site_can_be_lost(play):
    run = play("fail site:site-p", "repair site:site-p", RESYNC, "failback", "fail site:site-s")

    site_loss_s = DETECTION_S + ARBITRATION_S + 20 + START_S + 5 * PER_FURTHER_VM_S
    assert of_actions(run, "outage_s") == [site_loss_s, 0, 0, ACROSS_S, 0]
    assert of_actions(run, "lost_s") == [0] * 5
    assert (run["outcome"], nodes(run)) == ("completed", HOME)
    assert run["headline"].endswith("The secondary site is down. 6 volumes have no up-to-date copy.")


def test_12_with_replicas_the_loss_of_the_standby_only_ends_the_protection(play):
    run = play(*DISASTER_AND_RETURN, "fail site:site-s", design=REPLICA)

    assert (run["actions"][-1]["outage_s"], run["actions"][-1]["lost_s"]) == (0, 0)
    assert (run["outcome"], nodes(run), run["replica"]["behind"]) == ("completed", HOME, VMS)
    assert run["headline"].endswith("The secondary site is down. 6 VMs have no current replica.")
