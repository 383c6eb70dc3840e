"""A pool at each site, joined by Storage Replica, in the evaluator and the engine (docs/storage/s2d-stretch.md)."""

import pytest

from designer.analysis.run import analyse
from designer.base.errors import IntegrityBroken
from designer.engine.verify.explore import with_first_vms
from designer.infrastructure.storage.capacity.pool_capacity import capacity_of
from designer.model.array import PairState, ReplicationMode, ReplicationTechnology
from designer.model.storage.catalogue import OFFERED, S2D_STRETCH
from designer.planning.storage_choice import usual_choice
from designer.planning.structure.storage_change import with_storage
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences
from tests.support.designs import changed_all
from tests.support.pool_designs import stretch, with_nodes
from tests.support.scripts import changes, fails, ran, repairs
from tests.support.whole_runs import explore
from tests.unit.engine.test_agreement import same_end

LINE = "link:link-replication+link:link-lan"
LOSSES = [
    # nodes at a site, event, outcome, unprotected, data loss
    (2, "node:p1", "L", False, "none"),
    (2, "nodes:site-s", "N", True, "none"),
    (2, "drive:s1+drive:s2", "N", True, "none"),
    (2, "drive:p1+drive:p2", "T", True, "none"),
    (2, "site:site-p", "T", True, "none"),
    (2, "link:link-replication", "N", True, "none"),
    (2, f"race:site-p+{LINE}", "N", True, "none"),
    (2, "witness", "N", False, "none"),
    (2, f"{LINE}+witness", "Q", True, "none"),
    (2, f"witness>{LINE}", "N", True, "none"),
    # Each pool counts its own drives: 3 of 8 and 4 of 12 are less than half.
    (2, "node:p1+node:s1", "L", False, "none"),
    (2, "node:p2+drive:p1", "T", True, "none"),
    (3, "node:p1+node:p2", "T", True, "none"),
    (3, "node:s1+node:s2", "N", True, "none"),
    # A three-way mirror survives two faults.
    (3, "drive:p1+drive:p2", "N", False, "none"),
    (4, "node:p1+node:p2", "L", False, "none"),
]


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize(("nodes", "event", "outcome", "unprotected", "loss"), LOSSES)
def test_loss_table(nodes, event, outcome, unprotected, loss):
    design = stretch(nodes)
    verdict = row(design, event).verdict

    assert (verdict.outcome.value, verdict.unprotected, verdict.data_loss.value) == (outcome, unprotected, loss)
    assert differences(design, event) == []


def test_the_vms_of_a_failed_node_stay_at_their_site():
    end = ran(stretch(), None, fails("node:p1")).end

    assert ({vm.node for vm in end.vms}, end.pair("lun-01").writable) == ({"p2"}, "pool-p")


def test_vms_outlive_their_pool_by_redirected_access():
    end = ran(stretch(), None, fails("drive:p1+drive:p2")).end

    assert [(vm.node, vm.restarted) for vm in end.vms] == [("p1", False), ("p2", False)]
    assert (end.pair("lun-01").writable, end.pools_offline) == ("pool-s", ("pool-p",))


@pytest.mark.every_case
def test_asynchronous_replication_loses_the_last_writes_with_the_source_site():
    design = changed_all(stretch(), "luns", mode=ReplicationMode.ASYNC)

    assert row(design, "site:site-p").verdict.data_loss.value == "seconds"
    assert differences(design, "site:site-p") == []


@pytest.mark.parametrize(("event", "source"), [(LINE, "pool-p"), ("nodes:site-s", "pool-p"), ("site:site-p", "pool-s")])
def test_replication_resumes_by_itself(event, source):
    end = ran(stretch(), None, fails(event), repairs(event, 900)).end
    pair = end.pair("lun-01")

    assert (pair.state, pair.writable, end.pools_offline) == (PairState.SYNCHRONIZED, source, ())


def test_a_source_that_is_cut_off_writes_alone_until_it_loses_quorum():
    design, event = stretch(spread=True), f"race:site-p+{LINE}"

    assert row(design, event).verdict.data_loss.value == "seconds"
    assert differences(design, event) == []


def test_a_pool_repairs_only_its_own_nodes():
    timeline = ran(stretch(), None, fails("node:p1"), repairs("node:p1", 900))

    assert (changes(timeline, "pool-p"), changes(timeline, "pool-s")) == (["Degraded", "In Service", "Healthy"], [])


@pytest.mark.parametrize(("nodes", "raw_gib", "usable_gib"), [(2, 8000, 3000), (3, 12_000, 3000)])
def test_a_pool_holds_its_own_drives_less_one_for_each_node(nodes, raw_gib, usable_gib):
    design = with_nodes(stretch(nodes), drives=4, drive_gib=1000)
    capacity = capacity_of(design, design.pools[1])

    assert (capacity.raw_gib, capacity.usable_gib) == (raw_gib, usable_gib)


@pytest.mark.parametrize(("rtt_us", "expected"), [(5000, False), (5001, True)])
def test_synchronous_replication_allows_5_ms(rtt_us, expected):
    design = changed_all(stretch(), "replication_links", rtt_us=rtt_us)

    assert ("ST13" in {finding.rule for finding in analyse(design)}) is expected


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("other", OFFERED, ids=lambda product: product.id)
def test_a_change_of_product_and_back_leaves_no_error(other):
    there = with_storage(stretch(), usual_choice(other, 2, 2))
    back = with_storage(there, usual_choice(S2D_STRETCH, 2, 2))

    assert [finding.rule for finding in analyse(back) if finding.severity == "error"] == []
    assert ([link.id for link in back.replication_links], len(back.luns)) == (["link-replication"], 12)


def test_pools_neither_overlap_nor_replicate_like_arrays():
    with pytest.raises(IntegrityBroken, match="only one storage pool"):
        stretch(site="site-p")
    with pytest.raises(IntegrityBroken):
        changed_all(stretch(), "luns", technology=ReplicationTechnology.SRDF_METRO)


@pytest.mark.slow
@pytest.mark.parametrize(("nodes", "spread"), [(2, False), (3, True)])
def test_engine_and_evaluator_agree_on_the_matrix(nodes, spread):
    same_end(stretch(nodes, vms=4, spread=spread))


@pytest.mark.release
def test_single_faults_violate_nothing():
    found = explore(with_first_vms(stretch(), 1))

    assert found.runs
    assert (found.violations, found.dead_ends) == ((), ())
