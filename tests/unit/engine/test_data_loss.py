"""Data loss on shared LUNs is write rate times time, summed over the VMs that write."""

from random import Random

import pytest

from designer.engine.kernel.timeline import Timeline
from designer.infrastructure.storage.arbitration import is_active_active
from designer.model.array import ReplicationMode, ReplicationTechnology
from designer.model.design import Design
from designer.model.scenario import Action
from tests.support.designs import with_settings
from tests.support.scripts import fails, ran, repairs, with_share

US = 1_000_000
CUT = fails("link:link-replication")
DISASTER = (fails("site:site-p", 3600), repairs("promote:lun-01/array-s", 3700))
ASYNC = {"mode": ReplicationMode.ASYNC}


def shared(*rates: float, nodes: int = 1, **lun: object) -> Design:
    """One VM for each rate in MiB/s, all on one CSV, whose write rate is the sum."""
    base = with_share(nodes, nodes, vms=len(rates))
    vms = tuple(vm.evolve(luns=("lun-01",)) for vm in base.vms)
    return base.evolve(vms=vms, luns=(base.luns[0].evolve(csv=True, write_mib_s=float(sum(rates)), **lun),))


def lost(timeline: Timeline, place: int = 0) -> tuple[float, float]:
    """MiB and seconds lost with a pair."""
    account = timeline.end.writes[place]
    return account.lost / (1024 * US), account.lost_us / US


@pytest.mark.parametrize("technology", list(ReplicationTechnology))
def test_a_rolling_disaster_loses_what_both_vms_wrote(technology):
    """2 × 10 MiB/s × 3,600 s, less the 30 s for which active-active arrays pause I/O after the cut."""
    design = with_settings(shared(10, 10, technology=technology), "timings", io_pause_ms=30_000)
    mib, seconds, gib = (71_400, 3570, 69.7) if is_active_active(design.luns[0]) else (72_000, 3600, 70.3)

    timeline = ran(design, None, CUT, *DISASTER)

    assert lost(timeline) == (mib, seconds)
    assert any(f"Data lost: {gib}\u00a0GiB" in str(step.text) for step in timeline.steps)


@pytest.mark.parametrize("unrelated", ["witness", "path:site-p", "node:s2", "nic:p1/net-client"])
def test_an_unrelated_fault_in_between_changes_nothing(unrelated):
    timeline = ran(shared(10, 10, nodes=2), None, CUT, fails(unrelated, 1800), repairs(unrelated, 1900), *DISASTER)

    assert lost(timeline) == (72_000, 3600)


@pytest.mark.parametrize("fault", ["array:array-p", "fabric:site-p", "nodes:site-p"])
def test_writes_count_until_the_storage_or_the_nodes_are_lost(fault):
    """2 × 10 MiB/s × 3,000 s."""
    assert lost(ran(shared(10, 10), None, CUT, fails(fault, 3000), *DISASTER)) == (60_000, 3000)


def test_each_lun_of_a_vm_counts_whether_it_is_shared_or_not():
    """3 MiB/s to the first VM's own LUN and 5 MiB/s to the one that both use, for 3,600 s."""
    base = with_share(1, 1, vms=2)
    design = base.evolve(
        vms=(base.vms[0].evolve(luns=("lun-01", "lun-02")), base.vms[1]),
        luns=(base.luns[0].evolve(write_mib_s=3.0), base.luns[1].evolve(write_mib_s=5.0, csv=True)),
    )

    timeline = ran(design, None, CUT, *DISASTER, repairs("promote:lun-02/array-s", 3700))

    assert (lost(timeline, 0), lost(timeline, 1)) == ((10_800, 3600), (18_000, 3600))


@pytest.mark.parametrize("at_s", [0, 10, 3600])
def test_an_asynchronous_pair_loses_two_cycles_of_both_vms(at_s):
    """2 × 10 MiB/s × 60 s; the VMs were writing before the run began."""
    assert lost(ran(shared(10, 10, **ASYNC), None, fails("site:site-p", at_s), DISASTER[1])) == (1200, 60)


def test_an_asynchronous_pair_loses_the_last_writes_of_a_vm_that_has_stopped():
    """10 MiB/s for 58 of the last 60 s, and 10 MiB/s for all of them."""
    timeline = ran(shared(10, 10, nodes=2, **ASYNC), None, fails("node:p1", 3598), *DISASTER)

    assert lost(timeline) == (1180, 60)


def test_a_resync_copies_what_both_vms_wrote():
    """20 MiB/s × 200 s over 476.84 − 20 MiB/s, although a fabric path failed meanwhile."""
    actions = (CUT, fails("path:site-p", 50), repairs("link:link-replication", 100), repairs("pair:lun-01", 200))

    timeline = ran(shared(10, 10), None, *actions)

    copying = next(step for step in timeline.steps if step.phase.value == "resync" and step.duration_us)
    assert copying.duration_us / US == pytest.approx(4000 / 456.837, rel=1e-4)


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("seed", range(24))
def test_another_writing_vm_never_lowers_the_data_lost(seed):
    random = Random(seed)
    rates = [random.randint(1, 40) for _ in range(random.randint(2, 4))]
    lun = random.choice([ASYNC, *({"technology": technology} for technology in ReplicationTechnology)])
    actions: list[Action] = [fails(random.choice(["node:p1", "path:site-p", "vm:vm-01"]), random.randint(3570, 3599))]
    if lun is not ASYNC:
        actions.append(fails("link:link-replication", random.randint(0, 3000)))

    fewer, more = (ran(shared(*some, nodes=2, **lun), None, *actions, *DISASTER) for some in (rates[:-1], rates))

    assert 0 < lost(fewer)[0] <= lost(more)[0]
