"""The engine and the evaluator come to the same end, for every event of every design: two ways to one answer."""

import pytest

from designer.model.array import ConsistencyGroup, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import LinkProtocol
from designer.model.policy import FailoverPolicy
from designer.model.workload import FurtherKind, FurtherResource, RestartAction
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import events_of, row
from tests.support.agreement import differences, rto_bound_us, started
from tests.support.designs import changed
from tests.support.scripts import fails, ran, with_share
from tests.unit.engine.kernel.test_pending_timeout import with_resource

STATES = tuple(PairState)
SYNC, ASYNC = ReplicationMode.SYNC, ReplicationMode.ASYNC
STARTS = [(state, SYNC, False) for state in STATES]
STARTS += [(state, ASYNC, False) for state in (PairState.SYNCHRONIZED, PairState.SYNC_IN_PROGRESS)]
STARTS += [(state, SYNC, True) for state in (PairState.SYNCHRONIZED, PairState.SYNC_IN_PROGRESS, PairState.PARTITIONED)]
STARTS += [(PairState.CONSISTENT, ASYNC, True)]
WITNESSES = (WitnessPlace.NONE, WitnessPlace.THIRD, WitnessPlace.PRIMARY, WitnessPlace.SECONDARY, WitnessPlace.DISK)


def same_end(design: Design, *events: str) -> None:
    for event in events or events_of(design):
        assert differences(design, event) == [], event


@pytest.mark.slow
@pytest.mark.parametrize("witness", WITNESSES)
@pytest.mark.parametrize("shape", [(1, 1), (2, 2), (2, 1)])
@pytest.mark.parametrize("policy", FailoverPolicy)
def test_static_votes(shape, witness, policy):
    same_end(build(Blueprint(*shape, witness=witness, policy=policy)))


@pytest.mark.slow
@pytest.mark.parametrize("witness", WITNESSES)
@pytest.mark.parametrize("shape", [(1, 1), (2, 2), (2, 1)])
@pytest.mark.parametrize("era", [Era.W2012, Era.W2012R2, Era.W2016])
def test_dynamic_votes(shape, witness, era):
    same_end(build(Blueprint(*shape, witness=witness, era=era)))


@pytest.mark.slow
@pytest.mark.parametrize("era", [Era.W2012, Era.W2012R2, Era.W2016])
def test_a_witness_that_members_cannot_reach(era):
    beside = build(Blueprint(2, 1, witness=WitnessPlace.SECONDARY, era=era))
    same_end(beside, "link:link-lan>node:p2", "link:link-lan>node:p1", "link:link-lan+witness>node:p2")
    away = build(Blueprint(2, 2, witness=WitnessPlace.THIRD, era=era))
    same_end(
        away, *(f"link:path-p+link:path-s>node:{first}>node:{then}" for first, then in (("s2", "p2"), ("p1", "s1")))
    )


def test_lost_adapters():
    of = build(Blueprint(2, 1, witness=WitnessPlace.THIRD))
    for node in of.nodes:
        same_end(of, *(f"nic:{node.id}/{nic.network}" for nic in node.nics))
        same_end(of, "+".join(f"nic:{node.id}/{nic.network}" for nic in node.nics))


@pytest.mark.slow
@pytest.mark.parametrize("witness", [WitnessPlace.NONE, WitnessPlace.THIRD])
@pytest.mark.parametrize("shape", [(1, 1), (2, 2), (2, 1)])
@pytest.mark.parametrize("policy", FailoverPolicy)
def test_stopped_services_and_crashed_guests(shape, witness, policy):
    of = build(Blueprint(*shape, witness=witness, policy=policy))
    services = tuple(f"enabler:{node.id}" for node in of.nodes)
    together = ("+".join(services), "enabler:p1+link:link-replication", "enabler:p1>node:s1", "enabler:s1>site:site-p")

    same_end(of, *services, *together, "enabler:p1+fabric:site-p")
    same_end(of, "vm:vm-01", "vm:vm-01+vm:vm-02", "vm:vm-01+node:p1", "vm:vm-01>node:p1", "node:s1>vm:vm-01")


@pytest.mark.every_case
def test_guests_that_crash_with_something_else_or_once_more():
    """With its disk a guest is as lost as any; the second crash within a quarter of an hour is passed on."""
    of = build(Blueprint(2, 1, witness=WitnessPlace.THIRD, vms=2))

    same_end(of, "vm:vm-01+array:array-p", "vm:vm-01+fabric:site-p", "vm:vm-02+link:san-p2", "enabler:p1+vm:vm-01")
    same_end(of, "vm:vm-01>vm:vm-01", "vm:vm-01>node:s1>vm:vm-01", "enabler:p2+node:p1", "link:san-p2+node:p1")


@pytest.mark.slow
def test_a_removed_vote():
    same_end(build(Blueprint(2, 1, witness=WitnessPlace.THIRD, no_votes=("p2",))))


def test_a_small_survivor():
    design = build(Blueprint(2, 1, witness=WitnessPlace.THIRD, no_votes=("p2",), secondary_memory_mib=16_384))
    verdict = row(design, "site:site-p").verdict
    timeline = ran(design, None, fails("site:site-p"))

    assert verdict.not_started == tuple(vm.id for vm in timeline.end.vms if vm.waits_for is not None)
    assert len(verdict.not_started) == 3


@pytest.mark.slow
def test_a_witness_disk_is_lost_with_the_paths_to_it():
    """One voting node and the disk: 2 votes, 2 needed; without its disk the cluster stops."""
    blueprint = Blueprint(1, 2, era=Era.W2012, witness=WitnessPlace.DISK, vms=2, no_votes=("s2", "p1"))
    design = build(blueprint)

    assert row(design, "fabric:site-p").verdict.outcome is Outcome.QX
    same_end(design)


@pytest.mark.slow
def test_two_nodes_lost_together_are_noticed_when_the_first_is():
    """2016: P1 is missed after 10 s by its neighbour, S1 after 20 s by nobody near; the regroup finds both gone.

    10 + 2 + 2 for the witness + 240 of waiting + 66, one VM.
    """
    design = build(Blueprint(3, 1, era=Era.W2016, witness=WitnessPlace.CLOUD, vms=1))

    assert row(design, "node:p1+node:s1").verdict.rto_us == 320_000_000
    same_end(design)


@pytest.mark.slow
@pytest.mark.parametrize(("state", "mode", "domino"), STARTS)
@pytest.mark.parametrize(("shape", "witness"), [((1, 1), WitnessPlace.SECONDARY), ((2, 1), WitnessPlace.NONE)])
def test_every_pair_state_at_the_start(state, mode, domino, shape, witness):
    """The writable side is drawn once at each array; a VM drawn away from it is off, and no loss concerns it."""
    of = build(Blueprint(*shape, witness=witness, vms=2))
    for writable in (None, "array-s"):
        same_end(started(of, state=state, mode=mode, domino=domino, writable=writable))


@pytest.mark.slow
@pytest.mark.parametrize("state", [PairState.SYNC_IN_PROGRESS, PairState.R1_UPDATING])
@pytest.mark.parametrize("stale_s", [0, 1_000, 20_000])
@pytest.mark.parametrize("shape", [(1, 1), (2, 1)])
def test_copies_that_are_not_whole_yet_are_waited_for(state, stale_s, shape):
    """Rows D5 and D11, with less and with more to copy than the cluster takes to answer."""
    of = build(Blueprint(*shape, witness=WitnessPlace.THIRD, vms=3))
    home = "array-p" if state is PairState.R1_UPDATING else None

    same_end(started(of, state=state, stale_s=stale_s, writable=home))


@pytest.mark.parametrize("era", [Era.W2008R2SP1, Era.W2016])
@pytest.mark.parametrize("shape", [(1, 1), (2, 2)])
def test_both_branches_of_a_race_can_be_played(shape, era):
    """The side that the scenario names wins; its branch is the one that the matrix shows beside the default."""
    of = build(Blueprint(*shape, witness=WitnessPlace.THIRD, vms=2, era=era))
    branches = dict(row(of, "link:link-lan").verdict.branches)

    assert row(of, "race:site-s+link:link-lan").verdict.vms == branches["secondary"].vms
    assert row(of, "race:site-p+link:link-lan").verdict.vms == branches["primary"].vms
    same_end(of, "race:site-s+link:link-lan", "race:site-s+link:link-lan+link:link-replication", "race:site-s>node:p1")


@pytest.mark.slow
@pytest.mark.parametrize("state", [PairState.SYNC_IN_PROGRESS, PairState.R1_UPDATING, PairState.FAILED_OVER])
@pytest.mark.parametrize("rate_mbit", [100, 300])
def test_copies_over_an_ip_line_that_is_slower_than_their_own(state, rate_mbit):
    """What carries a replication line limits it: rows D5, D10 and D11 wait for as long as the slower one takes."""
    of = build(Blueprint(2, 1, witness=WitnessPlace.THIRD, vms=3))
    of = changed(of, "replication_links", "link-replication", protocol=LinkProtocol.FCIP, carried_by="link-lan")
    of = changed(of, "network_links", "link-lan", rate_mbit=rate_mbit)
    home = "array-p" if state is PairState.R1_UPDATING else None

    of = started(of, state=state, stale_s=1_000, writable=home)

    for event in events_of(of):  # what is written between two failures is copied back, and spreads the starts
        assert differences(of, event, bound_us=rto_bound_us(of) if ">" in event else 0) == [], event


@pytest.mark.slow
@pytest.mark.parametrize("state", STATES)
@pytest.mark.parametrize("era", [Era.W2012, Era.W2012R2, Era.W2016])
def test_every_pair_state_with_dynamic_votes(state, era):
    same_end(started(build(Blueprint(2, 2, witness=WitnessPlace.THIRD, era=era, vms=2)), state=state))


@pytest.mark.slow
@pytest.mark.parametrize("state", [PairState.SYNCHRONIZED, PairState.SUSPENDED, PairState.FAILED_OVER])
@pytest.mark.parametrize("policy", FailoverPolicy)
@pytest.mark.parametrize("threshold", [None, 0, 1])
def test_policies_and_failover_limits(state, policy, threshold):
    """Also without a take-over by itself while the line is down (docs/model/failures.md; S35)."""
    of = build(Blueprint(2, 2, witness=WitnessPlace.THIRD, policy=policy, vms=2))
    for alone in (True, False):
        same_end(started(of, state=state, alone=alone, threshold=threshold))


@pytest.mark.slow
def test_a_second_loss_finds_what_the_first_has_left():
    events = ("link:link-replication>site:site-p", "array:array-s>node:p1", "array:array-p>site:site-s")
    events += ("pair:lun-01>site:site-p", "split:lun-01>nodes:site-p", "pair:lun-02+site:site-p", "enabler:p1>node:s1")
    of = build(Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=2))
    for domino in (False, True):
        for mode in ReplicationMode:
            same_end(started(of, domino=domino, mode=mode), *events)


@pytest.mark.every_case
@pytest.mark.parametrize("policy", FailoverPolicy)
def test_arrays_that_do_not_exchange_their_roles(policy):
    """Row D4: nobody waits and nothing is lost, but the pair is not mirrored afterwards."""
    of = build(Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=2, policy=policy))
    verdict = row(of, "swap:lun-01+nodes:site-p").verdict

    same_end(of, "swap:lun-01", "swap:lun-01+nodes:site-p", "swap:lun-01+site:site-p", "swap:lun-01>nodes:site-p")
    same_end(started(of, state=PairState.FAILED_OVER), "swap:lun-01+nodes:site-s")
    assert verdict.outcome is (Outcome.X if policy is FailoverPolicy.AUTO else Outcome.M_X)
    assert verdict.unprotected is (policy is FailoverPolicy.AUTO)


@pytest.mark.slow
@pytest.mark.parametrize("policy", FailoverPolicy)
@pytest.mark.parametrize("shape", [(1, 1), (2, 2), (2, 1)])
def test_resources_that_cannot_work(shape, policy):
    """What the VM rests on keeps it down; what stands beside it takes it from node to node, saved and restored."""
    of = build(Blueprint(*shape, witness=WitnessPlace.THIRD, policy=policy, vms=2))
    name = FurtherResource(id="name", name="Name", kind=FurtherKind.NETWORK_NAME)
    first = of.groups[0]
    for needs in ((), (("name",),)):
        vm_resource = first.vm_resource.evolve(depends_on=needs)
        group = first.evolve(further_resources=(name,), vm_resource=vm_resource)
        carried = of.evolve(groups=(group, *of.groups[1:]))
        same_end(carried, *(f"resource:{group.id}/{key}" for key in group.settings))
        verdict = row(carried, f"resource:{group.id}/name").verdict
        assert (verdict.outcome is Outcome.O) is bool(needs)


SLOW = [("vm", 50_000), ("configuration", 500), ("disk", 4_000)]
SLOW += [("enabler", 4_000), ("enabler", 7_000), ("enabler", 15_000)]


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize(("resource", "limit_ms"), SLOW)
@pytest.mark.parametrize("shape", [(1, 1), (2, 2)])
def test_resources_that_are_terminated_on_their_way(shape, resource, limit_ms):
    """Boot 60 s, configuration 1 s, disk 5 s, roles 10 s with the link up and 20 s without the other array."""
    of = with_resource(with_share(*shape, vms=1), resource, pending_timeout_ms=limit_ms)

    same_end(of, "node:p1", "nodes:site-p", "site:site-p", "vm:vm-01", "fabric:site-p", "array:array-p")


@pytest.mark.slow
def test_consistency_groups_act_as_one():
    of = build(Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=2))
    first, second = of.luns
    third = second.evolve(id="lun-03", name="LUN-03")
    groups = tuple(lun.evolve(consistency_group="set") for lun in (first, third))
    vms = (of.vms[0].evolve(luns=("lun-01", "lun-03")), of.vms[1])
    of = of.evolve(
        luns=(groups[0], second, groups[1]), vms=vms, consistency_groups=(ConsistencyGroup(id="set", name="S"),)
    )

    same_end(of)
    same_end(of, "pair:lun-03>site:site-p", "pair:lun-01>node:p1", "split:lun-03>nodes:site-p")


@pytest.mark.slow
def test_a_vm_on_an_asynchronous_and_a_synchronous_lun():
    of = build(Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=2))
    first, second = of.luns
    vm = of.vms[0].evolve(luns=("lun-01", "lun-02"))
    of = of.evolve(luns=(first.evolve(mode=ReplicationMode.ASYNC), second), vms=(vm,), groups=of.groups[:1])

    same_end(of)


@pytest.mark.slow
@pytest.mark.parametrize("action", RestartAction)
@pytest.mark.parametrize("threshold", [0, 1, 3])
@pytest.mark.parametrize("shape", [(2, 2), (2, 1)])
def test_settings_of_resources(shape, threshold, action):
    """Restarts in place lengthen the time; without a failover a person has to act."""
    of = build(Blueprint(*shape, witness=WitnessPlace.THIRD, vms=2))
    settings = {"restart_threshold": threshold, "restart_action": action, "restart_delay_ms": 2_000}
    groups = tuple(
        group.evolve(
            vm_resource=group.vm_resource.evolve(**settings),
            disk_resource=group.disk_resource.evolve(**settings),
            enabler_resource=group.enabler_resource.evolve(**settings, looks_alive_ms=9_000),
        )
        for group in of.groups
    )
    of = of.evolve(groups=groups)

    same_end(of, "vm:vm-01", "enabler:p1", "fabric:site-p", "array:array-p", "node:p1", "site:site-p")


def test_a_vm_that_crosses_the_sites_does_not_wait_for_those_behind_it():
    """Noticed after 5 s, regrouped after 7; roles 10 s, disk 5, configuration 1, boot 60: 83 s.

    Its neighbour begins a second later and has no roles to wait for: 74 s.
    """
    of = changed(with_share(2, 2, vms=3), "groups", "group-01", preferred_owners=("p1", "s1"))

    assert row(of, "node:p1").verdict.rto_us == 83_000_000
    assert differences(of, "node:p1") == []
