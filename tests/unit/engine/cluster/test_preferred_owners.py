"""To which node a group goes: owners in the order in which they are preferred (docs/model/failover.md)."""

import pytest

from designer.model.design import Design
from designer.model.scenario import Action
from designer.resilience.evaluation.matrix import row
from tests.support.designs import with_settings
from tests.support.scripts import fails, ran, repairs, with_share

DESIGN = with_share(vms=1)


def preferring(*nodes: str) -> Design:
    return DESIGN.evolve(groups=(DESIGN.groups[0].evolve(preferred_owners=nodes),))


def ends_on(design: Design, *actions: Action) -> str | None:
    return ran(design, None, *actions).end.vm("vm-01").node


@pytest.mark.parametrize(
    ("owners", "expected"),
    [(("p1", "p2", "s1", "s2"), "p2"), (("p1", "s2", "p2", "s1"), "s2"), (("p1",), "p2"), ((), "p2")],
)
def test_a_lost_node_passes_the_group_to_the_next_preferred_owner(owners, expected):
    """Who is not in the list comes after it, the neighbour at the same storage first."""
    design = preferring(*owners)

    assert row(design, "node:p1").verdict.vms[0].node == expected
    assert ends_on(design, fails("node:p1")) == expected


@pytest.mark.parametrize(("delayed", "expected"), [(True, "s2"), (False, "p1")])
def test_away_from_home_delay_failback_keeps_the_group_at_its_side(delayed, expected):
    """Both nodes of the primary site fail and come back; then the node fails to which the machine has gone."""
    design = with_settings(preferring("p1", "p2", "s1", "s2"), "enabler", delay_failback=delayed)

    assert ends_on(design, fails("nodes:site-p"), repairs("nodes:site-p", 600), fails("node:s1", 1200)) == expected


def hosting(**lists: tuple[str, ...]) -> Design:
    """The design with possible owners for single resources of its group."""
    group = DESIGN.groups[0]
    changes = {name: getattr(group, name).evolve(possible_owners=nodes) for name, nodes in lists.items()}
    return DESIGN.evolve(groups=(group.evolve(**changes),))


def test_a_group_goes_only_where_all_its_resources_may_be():
    """The disk may be on P1, P2 and S2, the configuration on P1, S1 and S2: in common are P1 and S2.

    See docs/model/failover.md.
    """
    design = hosting(disk_resource=("p1", "p2", "s2"), configuration_resource=("p1", "s1", "s2"))

    assert row(design, "node:p1").verdict.vms[0].node == "s2"
    assert ends_on(design, fails("node:p1")) == "s2"


def test_a_resource_that_is_tied_to_its_node_ties_the_group():
    design = hosting(vm_resource=("p1",))

    verdict = row(design, "node:p1").verdict
    timeline = ran(design, None, fails("node:p1"))

    assert (verdict.outcome.value, timeline.outcome.value) == ("O", "stopped")
    assert "possible owners" in str(verdict.reason)
    assert "possible owners" in str(timeline.steps[-1].text)
