"""Cases that are easy for one judge to get wrong, each with the time or the result that the manual gives.

Default times: decision 1800 s, swap 10, takeover 20, disk 5, start 66, storage detection 120, 1 for each further group.
"""

import pytest

from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.array import PairState, ReplicationMode, ReplicationTechnology
from designer.model.era import Era
from designer.model.policy import FailoverPolicy
from designer.model.storage.product import HostPaths
from designer.planning.storage_choice import MediatorPlace
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences, started
from tests.support.designs import changed, changed_all
from tests.support.scripts import fails, ran, repairs, running_on, with_share
from tests.support.storage_designs import on_storage

SECOND = 1_000_000


def agreed(design, event):
    """The matrix's verdict, which the simulation must confirm exactly."""
    assert differences(design, event) == []
    return row(design, event).verdict


def spread_on(product_id, nodes=1, **options):
    """One VM at each site, on one CSV."""
    return on_storage(product_id, nodes, nodes, spread=True, volumes=1, **options)


def on_csv(era, **pair):
    return changed_all(with_share(2, 2, era=era, vms=1, policy=FailoverPolicy.RESTRICT), "luns", csv=True, **pair)


@pytest.mark.parametrize("state", [PairState.SYNC_IN_PROGRESS, PairState.R1_UPDATING])
def test_a_resync_ends_while_the_administrator_decides(state):
    """100 GiB take 215 s at 4,000 Mbit/s."""
    design = started(with_share(1, 3, vms=1, policy=FailoverPolicy.RESTRICT), state=state, writable="array-p")

    assert agreed(design, "node:p1").rto_us == (1800 + 10 + 66) * SECOND


def test_an_administrator_moves_a_group_without_failovers_and_needs_no_swap_beside_its_array():
    design = started(with_share(2, 2, vms=1), threshold=0)

    assert agreed(design, "node:p1").rto_us == (1800 + 66) * SECOND
    assert running_on(ran(design, None, fails("node:p1"), repairs("vm:vm-01", 100))) == {"vm-01": "p2"}


def test_a_promotion_also_moves_a_group_without_failovers():
    design = started(with_share(1, 1, vms=1, policy=FailoverPolicy.RESTRICT), threshold=0)

    assert running_on(ran(design, None, fails("node:p1"), repairs("promote:lun-01/array-s", 100))) == {"vm-01": "s1"}


def test_failovers_count_across_a_sequence():
    design = started(with_share(3, 2, vms=1), threshold=1)

    assert agreed(design, "node:p1>node:p2").outcome is Outcome.M_X


def test_the_next_failure_does_not_wait_for_the_retry_of_a_group_that_has_given_up():
    """The attempt on P2 uses the only failover, and the group gives up after 120 s."""
    design, event = started(with_share(2, 2, vms=1), threshold=1), "fabric:site-p>node:s2"

    assert next(step.time_us for step in ran(design, None, fails(event)).steps if step.subject == "s2") == 120 * SECOND
    assert agreed(design, event).outcome is Outcome.M_X


@pytest.mark.parametrize("era", [Era.W2012R2, Era.W2022])
def test_after_a_promotion_the_vm_boots_at_the_promoted_copy_even_if_it_was_paused(era):
    verdict = agreed(on_csv(era), "fabric:site-p")

    assert (verdict.vms[0].node, verdict.rto_us) == ("s1", (1800 + 10 + 66) * SECOND)


def test_a_vm_continues_when_another_has_failed_their_volume_over():
    """Detection 20 + 2 + 2 s, resiliency period 10 s."""
    design = spread_on("storage-replica")

    assert [vm.rto_us / SECOND for vm in agreed(design, "site:site-p").vms] == [34 + 20 + 66, 34 + 20 + 5]
    assert ran(design, None, fails("site:site-p")).end.vm("vm-02").outage_us == (34 + 20 + 5) * SECOND


def test_it_boots_again_if_that_failover_loses_writes():
    verdict = agreed(spread_on("storage-replica"), "race:site-s+link:link-lan+link:link-replication")

    assert (verdict.data_loss, verdict.rto_us) == (DataLoss.SECONDS, (34 + 20 + 5 + 66) * SECOND)


def test_a_volume_fails_over_once():
    """VM-02 is paused, and has the volume back after 145 s. The cluster waits for P1 until 20 + 2 + 240 s."""
    design = with_share(2, 3, era=Era.W2022)
    design = design.evolve(
        luns=(design.luns[0].evolve(csv=True, technology=ReplicationTechnology.STORAGE_REPLICA),),
        vms=tuple(vm.evolve(luns=("lun-01",)) for vm in design.vms),
    )
    design = changed(design, "groups", "group-01", preferred_owners=("p1", "s1"))

    assert agreed(design, "node:p1+array:array-p").rto_us == (262 + 66) * SECOND


@pytest.mark.every_case
def test_a_source_that_writes_alone_until_quorum_is_lost_loses_those_writes():
    design = changed(spread_on("s2d-stretch"), "luns", "lun-01", writable="pool-s")
    design = changed(design, "groups", "group-01", possible_owners=("p1",), preferred_owners=("p1",))
    verdict = agreed(design, "witness+link:link-lan+link:link-replication")

    assert (verdict.outcome, verdict.data_loss) == (Outcome.QT, DataLoss.SECONDS)


@pytest.mark.every_case
def test_the_array_that_wins_outside_the_quorum_takes_writes_that_a_promotion_loses():
    design = spread_on("vplex-metro", mediator=MediatorPlace.SECONDARY, paths=HostPaths.LOCAL)

    assert agreed(design, "race:site-p+link:link-replication+link:link-lan").data_loss is DataLoss.SECONDS


@pytest.mark.every_case
def test_a_sequence_keeps_the_data_loss_and_the_time_of_its_first_failure():
    design = started(with_share(2, 2, vms=1), mode=ReplicationMode.ASYNC)
    verdict = agreed(design, "fabric:site-p>node:p1")

    assert (verdict.data_loss, verdict.rto_us) == (DataLoss.SECONDS, (120 + 10 + 66) * SECOND)
    assert agreed(with_share(3, 2, vms=1), "link:san-p1>node:p2").rto_us == (60 + 30 + 66) * SECOND


def test_after_forced_quorum_a_group_stays_on_its_owner():
    design = changed(with_share(2, 2, vms=1), "groups", "group-01", preferred_owners=("p2", "p1"))

    assert agreed(design, "site:site-s+witness").vms[0].node == "p1"


@pytest.mark.parametrize(("event", "waits_s"), [("path:site-p", 0), ("node:p1", 10 + 2 + 240)])
def test_a_vm_that_is_off_waits_only_for_a_regroup_and_for_its_owner(event, waits_s):
    design = started(with_share(2, 3, era=Era.W2016, vms=1), state=PairState.FAILED_OVER)

    assert agreed(design, event).rto_us == (waits_s + 66) * SECOND


def test_a_vm_that_never_ran_stays_off_after_forced_quorum_and_loses_its_data_with_both_arrays():
    design = started(with_share(2, 2, vms=1), state=PairState.INVALID, writable="array-s")
    forced = fails("site:site-p+witness"), repairs("quorum:s1", 1800)

    assert running_on(ran(started(design, state=PairState.FAILED_OVER), None, *forced)) == {}
    assert agreed(design, "array:array-p+array:array-s").data_loss is DataLoss.POSSIBLE


def test_a_backlog_that_was_copied_before_the_second_failure_is_not_copied_again():
    design = started(with_share(1, 1, vms=1), state=PairState.R1_UPDATING, writable="array-p", stale_s=1000)

    assert agreed(design, "witness>node:p1").rto_us == (1800 + 10 + 66) * SECOND


def test_an_administrator_resumes_only_one_side_of_a_stopped_active_active_volume():
    verdict = agreed(spread_on("snapmirror-active-sync", paths=HostPaths.LOCAL), "link:link-replication+mediator")

    assert ([vm.node for vm in verdict.vms], verdict.rto_us) == (["p1", "p1"], (1800 + 20 + 1 + 66) * SECOND)


def test_a_start_in_redirected_access_survives_an_unrelated_failure():
    """No node can mount the volume anew, but P2 still has it. P1 is given up after 20 + 2 + 240 s."""
    design = on_csv(Era.W2022, technology=ReplicationTechnology.VPLEX_METRO, state=PairState.INVALID)
    vm = ran(design, None, fails("node:p1"), fails("path:site-s", 280)).end.vms[0]

    assert (vm.node, vm.through, vm.outage_us) == ("s1", "p2", (262 + 66) * SECOND)


def test_pools_without_quorum_stop_replicating():
    verdict = agreed(spread_on("s2d-stretch", nodes=2), "witness+node:p1+node:s1")

    assert (verdict.after.pair("lun-01").state, verdict.unprotected) == (PairState.PARTITIONED, False)


def test_the_last_vm_to_get_its_storage_need_not_be_the_last_to_boot():
    """Nine VMs go to S1, whose ninth waits 8 s for storage and half a boot. The tenth boots on S2 after 9 s."""
    design = with_share(2, 2, vms=10)
    owners = [("p1", "p2", "s1")] * 9 + [("p1", "p2", "s2")]
    groups = (
        group.evolve(preferred_owners=nodes, possible_owners=nodes)
        for group, nodes in zip(design.groups, owners, strict=True)
    )

    assert agreed(design.evolve(groups=tuple(groups)), "site:site-p").rto_us == (95 + 8 + 30) * SECOND
