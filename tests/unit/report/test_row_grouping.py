"""Large clusters: equal losses are listed once, and many nodes by their number; small clusters keep every name."""

import pytest

from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.content import Cell
from designer.report.row_grouping import abbreviated_names, merge_failure_rows, merge_identical_rows
from designer.resilience.evaluation.matrix import matrix


@pytest.fixture(scope="module")
def large() -> Design:
    return build(Blueprint(4, 4, witness=WitnessPlace.THIRD, vms=8))


@pytest.mark.every_case
def test_losses_of_nodes_that_do_the_same_are_one_row(large: Design) -> None:
    """4 + 4 nodes and 16 pairs are 24 rows; all are survived, so that three sentences say as much."""
    rows = matrix(large)

    shown = list(merge_failure_rows(large, rows))

    assert [ENGLISH.render(row.title) for row in shown[:3]] == [
        "any server at the primary site",
        "any server at the secondary site",
        "any two servers, one at each site",
    ]
    assert len(shown) == len(rows) - 24 + 3
    assert ENGLISH.render(shown[0].verdict.reason).startswith("For example server P1: ")


def test_a_node_that_differs_keeps_all_of_its_kind_apart(large: Design) -> None:
    """P1 alone carries VMs: its loss restarts them, that of its neighbours is not noticed."""
    crowded = large.evolve(vms=tuple(vm.evolve(node="p1") for vm in large.vms))

    shown = [row.event for row in merge_failure_rows(crowded, matrix(crowded))]

    assert shown[:5] == ["node:p1", "node:p2", "node:p3", "node:p4", "node:s1"]


def test_nodes_of_which_one_has_more_vms_are_one_row_with_the_longest_outage() -> None:
    """Nine VMs on four nodes: P1 has three of them, which take longer to start than two."""
    uneven = build(Blueprint(4, 4, witness=WitnessPlace.THIRD, vms=9))
    rows = matrix(uneven)

    shown = next(merge_failure_rows(uneven, rows))

    assert ENGLISH.render(shown.title) == "any server at the primary site"
    assert shown.verdict.outage_us == max(row.verdict.outage_us or 0 for row in rows[:4])


def test_a_small_cluster_is_described_in_full() -> None:
    design = build(Blueprint(2, 1))
    rows = matrix(design)

    assert list(merge_failure_rows(design, rows)) == list(rows)


def test_of_many_owners_the_first_is_named() -> None:
    assert abbreviated_names(["P1", "P2", "S1"]) == "P1, P2, S1"
    assert ENGLISH.render(abbreviated_names([f"P{number}" for number in range(1, 9)])) == "P1 and 7 more"  # type: ignore[arg-type]  # many
    assert abbreviated_names([]) == "–"


def test_things_that_differ_in_name_alone_are_one_row_where_they_are_many() -> None:
    rows = [(f"P{number}", ("96", "2")) for number in range(1, 12)]
    rows[4] = ("P5", ("64", "2"))

    shown = [tuple(cell.text if isinstance(cell, Cell) else cell for cell in row) for row in merge_identical_rows(rows)]

    assert [(str(name), *cells) for name, *cells in shown] == [("P1 and 9 more", "96", "2"), ("P5", "64", "2")]


def test_few_things_have_a_row_each() -> None:
    assert len(list(merge_identical_rows([("P1", ("96",)), ("P2", ("96",))]))) == 2
