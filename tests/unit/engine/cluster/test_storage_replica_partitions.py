"""When a partition costs Storage Replica acknowledged writes, and when it does not."""

import pytest

from designer.assessment.outcome_words import impact_of
from designer.engine.run import run
from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.array import PairState
from designer.model.link import LinkProtocol
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import WitnessPlace
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences
from tests.support.designs import changed_all
from tests.support.scripts import fails, script
from tests.support.storage_findings import on
from tests.support.switched import switched

LAN_CUT = "link:link-lan+race:site-s"
PRODUCTS = ["storage-replica", "s2d-stretch"]


def lost_writes(timeline):
    return sum(writes.lost for writes in timeline.end.writes)


@pytest.mark.parametrize("product", PRODUCTS)
def test_a_replication_link_that_works_carries_every_write_until_quorum_is_lost(product):
    """20 s of missed heartbeats, 2 s of regroup and 2 s of arbitration."""
    design = on(product, witness=WitnessPlace.THIRD)
    verdict, timeline = row(design, LAN_CUT).verdict, run(design, script(None, fails(LAN_CUT)))
    stopped = next(step for step in timeline.steps if step.after == PairState.PARTITIONED.value)

    assert (verdict.outcome, verdict.data_loss, lost_writes(timeline)) == (Outcome.T, DataLoss.NONE, 0)
    assert stopped.time_us == 24_000_000
    assert differences(design, LAN_CUT) == []


@pytest.mark.parametrize("product", PRODUCTS)
def test_without_that_link_the_loss_is_labelled_as_an_assumption(product):
    apart = on(product, witness=WitnessPlace.THIRD)
    carried = changed_all(apart, "replication_links", protocol=LinkProtocol.SMB, carried_by="link-lan")

    for design, event in ((apart, f"link:link-replication+{LAN_CUT}"), (carried, LAN_CUT)):
        verdict = row(design, event).verdict
        assert (verdict.outcome, str(impact_of(design, verdict).notes[0])) == (Outcome.T_SPLIT, "data loss assumed")
        assert lost_writes(run(design, script(None, fails(event)))) > 0


@pytest.mark.parametrize(("nodes", "by_adapters"), [(2, False), (3, False), (2, True)])
def test_nodes_of_one_pool_that_lose_each_other_write_nothing(nodes, by_adapters):
    design = switched("s2d-stretch", NetworkLayout.SEPARATE_STORAGE, (nodes, nodes))
    adapters = (f"nic:{node.id}/{nic.network}" for node in design.nodes_in("site-p") for nic in node.nics)
    event = "+".join(adapters) if by_adapters else "switch:switch-p-a+switch:switch-p-b"
    verdict, timeline = row(design, event).verdict, run(design, script(None, fails(event)))

    assert (verdict.outcome, verdict.data_loss, lost_writes(timeline)) == (Outcome.T, DataLoss.NONE, 0)
    assert timeline.blackout_us == verdict.rto_us
    assert differences(design, event) == []
