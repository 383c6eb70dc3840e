"""Few nodes and VMs are named, many are counted: a person says "all 16 nodes of the primary site"."""

import pytest

from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.matrix import row
from designer.resilience.evaluation.name_lists import hosts_text, named, nodes_opening, nodes_text


@pytest.fixture(scope="module")
def large() -> Design:
    return build(Blueprint(6, 5, witness=WitnessPlace.THIRD, vms=20))


def test_few_nodes_are_named(large: Design) -> None:
    assert ENGLISH.render(nodes_text(large, ("p1", "s1"))) == "P1 and S1"


def test_many_nodes_are_counted_by_site(large: Design) -> None:
    primary = tuple(node.id for node in large.nodes_in("site-p"))
    secondary = tuple(node.id for node in large.nodes_in("site-s"))

    assert ENGLISH.render(nodes_text(large, primary)) == "all 6 servers of the primary site"
    assert (
        ENGLISH.render(nodes_opening(large, primary + secondary[1:]))
        == "All 6 servers of the primary site and 4 of 5 servers of the secondary site"
    )
    assert ENGLISH.render(hosts_text(large, secondary)) == "the 5 servers of the secondary site"


def test_of_many_vms_some_are_named(large: Design) -> None:
    names = named(large, [vm.id for vm in large.vms])

    assert [ENGLISH.render(name) for name in names] == [*(f"VM-0{number}" for number in range(1, 7)), "14 more"]


def test_the_reason_of_a_loss_counts_nodes_too(large: Design) -> None:
    """11 nodes and a witness; after the site, 5 nodes and the witness are left, where 12 votes take 7."""
    reason = str(row(large, "nodes:site-s").verdict.reason)

    assert reason.startswith("All 6 servers of the primary site ")
    assert "P2" not in reason
