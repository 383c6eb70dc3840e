"""Latency slows Storage Replica down, and an unhealthy pool refuses a drain."""

import pytest

from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import run
from designer.model.array import PairState
from designer.model.products import product_named
from designer.model.scenario import Movement, MovementKind
from tests.support.designs import changed_all
from tests.support.product_designs import design_on
from tests.support.scripts import fails, script

DRAIN = Movement(kind=MovementKind.DRAIN, node="p1")


@pytest.mark.parametrize("product_id", ["storage-replica", "s2d-stretch"])
def test_storage_replica_goes_on_above_five_milliseconds(product_id):
    """A write is 0.5 ms at each site, the RTT, and 8 KiB of 10 bits a byte at 10 Gbit/s, which is 0.008 ms."""
    design = changed_all(design_on(product_named(product_id)), "replication_links", rtt_us=1000, rate_mbit=10_000)
    timeline = run(design, script(None, fails("link:link-replication~latency=5")))

    assert {pair.state for pair in timeline.end.pairs} == {PairState.SYNCHRONIZED}
    assert "takes 7.01\u00a0ms instead of 2.01\u00a0ms" in str(timeline.steps[-1].text)


@pytest.mark.parametrize(("product_id", "nodes"), [("s2d-stretch", 2), ("s2d-stretch", 3), ("s2d-campus", 2)])
def test_a_node_is_not_drained_while_its_pool_rebuilds(product_id, nodes):
    design = design_on(product_named(product_id), nodes=nodes)
    timeline = run(design, script(DRAIN, fails("drive:p2")))

    assert timeline.outcome is RunOutcome.REFUSED
    assert not timeline.end.node("p1").paused
    assert [vm.node for vm in timeline.end.vms] == [vm.node for vm in design.vms]
    assert run(design, script(DRAIN)).outcome is RunOutcome.COMPLETED


def test_a_repair_of_the_other_sites_pool_does_not_stop_a_drain():
    design = design_on(product_named("s2d-stretch"))

    assert run(design, script(DRAIN, fails("drive:s2"))).outcome is RunOutcome.COMPLETED
