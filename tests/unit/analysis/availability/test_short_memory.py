"""VMs that find no memory where an administrator has to start them."""

import pytest

from designer.analysis.availability.assess import Study
from designer.analysis.availability.dynamic_votes import solve_markov
from designer.analysis.availability.logic.assumptions import Assumptions
from designer.assets.reliability import reliability
from designer.model.policy import FailoverPolicy
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.matrix import row
from tests.support.designs import changed

NEVER = (1e30, 1e-30)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("witness", "policy"),
    [(WitnessPlace.NONE, FailoverPolicy.AUTO), (WitnessPlace.THIRD, FailoverPolicy.RESTRICT)],
    ids=["forced quorum", "manual failover"],
)
def test_a_manual_start_without_memory_costs_until_the_repair(witness, policy):
    """s1 has room for one of three VMs. The other two stay off for the 4 hours in 47,804 that the site is down."""
    no_votes = () if witness is WitnessPlace.NONE else ("p2",)
    roomy = build(Blueprint(2, 1, witness, no_votes, vms=3, vm_memory_mib=4096, policy=policy))
    design = changed(roomy, "nodes", "s1", memory_mib=8192)
    verdict = row(design, "site:site-p").verdict
    assert (verdict.is_manual, len(verdict.not_started)) == (True, 2)
    found, ample = (Study(one, reliability(), Assumptions(windows_per_year=0)) for one in (design, roomy))

    minutes = found.solve(dict.fromkeys(found.figures(), NEVER) | {"site-p": (47_800.0, 4.0)}).minutes

    assert minutes.repair == pytest.approx(525_600 * 4 / 47_804 * 2 / 3, rel=1e-9)
    assert found.solve().minutes.total > ample.solve().minutes.total
    assert found.exact()[0] == pytest.approx(ample.exact()[0], rel=1e-9)
    assert solve_markov(found).minutes.repair == pytest.approx(found.solve().minutes.repair, rel=0.02)
