"""The closing caption says why VMs stay down."""

import pytest

from designer.engine.run import run
from designer.engine.status.ending import ending_of
from designer.model.scenario import Action, ActionKind, Scenario
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import changed

SITE_LOSS = Scenario(id="site", name="Site", actions=(Action(kind=ActionKind.FAIL, target="site:site-p"),))


@pytest.mark.parametrize(
    ("witness", "reason"),
    [
        (WitnessPlace.THIRD, "The remaining servers do not have enough free memory."),
        (WitnessPlace.NONE, "The primary site is down. The cluster has no quorum."),
    ],
)
def test_memory_is_named_only_where_it_keeps_the_vms_down(witness: WitnessPlace, reason: str) -> None:
    """Four VMs of 8 GiB do not fit into 24 GiB. Without a witness they lack quorum before they lack memory."""
    design = changed(built(Blueprint(1, 1, witness, vms=4, vm_memory_mib=8192)), "nodes", "s1", memory_mib=24 * 1024)

    assert str(ending_of(design, run(design, SITE_LOSS)).detail).startswith(reason)


@pytest.mark.parametrize(("target", "winner"), [("link:link-lan", "P1"), ("link:link-lan+race:site-s", "S1")])
def test_one_ending_of_a_race_names_the_other(target: str, winner: str) -> None:
    design = built(Blueprint(1, 1, WitnessPlace.THIRD, vms=1))
    scenario = SITE_LOSS.evolve(actions=(Action(kind=ActionKind.FAIL, target=target),))

    detail = str(ending_of(design, run(design, scenario))[1])

    assert detail.endswith(
        f"If the other side had reached the witness first, {winner} would be out of the cluster instead."
    )
