"""The acceptance tests that pull one redundant cable."""

from designer.assessment.effects import evaluated
from designer.model.switch import NetworkLayout
from designer.planning.network.cables import CableUse, cables_of
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.matrix import row
from designer.runbook.acceptance.cable_pulls import cable_pulls
from designer.runbook.acceptance.plan import plan_tests, whole_plan
from tests.support.designs import changed_all
from tests.support.runbook_designs import on_s2d, stretched


def cabled(product="srdf-ce"):
    return stretched(2, 2, product, network=NetworkLayout.CONVERGED)


def uses(design):
    return [cables_of(design)[pull.number - 1].use for pull in cable_pulls(design)]


def test_the_pulls_follow_the_other_tests_and_name_their_ports() -> None:
    design = cabled()
    rows = [row(design, "node:p1"), row(design, "node:p2")]

    *others, uplink, peer, isl, _site_move = whole_plan(design, rows, None)

    assert tuple(others) == plan_tests(design, rows, None)
    assert [uplink.id, peer.id, isl.id] == ["T-03", "T-04", "T-05"]
    # From the last of 12 ports down: two peer cables, the route, the uplink.
    assert "port 9" in str(uplink.step)
    assert "port 12" in str(peer.step)
    assert "FC P-A" in str(isl.step)
    # The VMs survive even the whole switch and the whole fabric on which these cables end.
    for event in (f"switch:{design.switches[0].id}", "path:site-p"):
        assert evaluated(design, parse_target(event, design)).rto_s == 0
    assert all("the VMs keep running" in str(test.expected) for test in (uplink, peer, isl))


def test_only_cables_with_a_partner_are_pulled() -> None:
    assert uses(cabled()) == [CableUse.UPLINK, CableUse.PEER, CableUse.ISL]
    assert uses(changed_all(cabled(), "replication_links", paths=1)) == [CableUse.UPLINK, CableUse.PEER]
    assert uses(on_s2d(2, 0)) == [CableUse.UPLINK, CableUse.PEER]
    assert uses(stretched(2, 2)) == []
