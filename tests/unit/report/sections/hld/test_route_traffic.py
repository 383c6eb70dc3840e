"""The bandwidth between the sites is one figure, wherever the document prints it."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.model.set_values import with_automatic
from designer.model.value_kind import ValueKind
from designer.planning.sizing.links import with_sized_links
from designer.report.sections.hld.core_network import client_topics
from designer.report.sections.hld.route_traffic import route_traffic_table
from tests.support.evidence import evidence_of
from tests.support.plain_texts import plain
from tests.support.scene_dump import dump
from tests.support.shipped import sample_project
from tests.support.storage_findings import on
from tests.support.switched import switched
from tests.support.unstretched import ten_terabytes
from tests.support.write_loads import writing
from tests.unit.report.sections.hld.test_backup import backed_up
from tests.unit.report.sections.hld.test_design_chapters import numbers, rows

DESIGNS = {
    "wan": lambda: backed_up(ten_terabytes()),
    "route": lambda: backed_up(writing(switched("storage-replica"), 100)),
    "racks": lambda: on("s2d-campus"),
    "own links": lambda: writing(on("activecluster"), 100),
}


def mbit(rate):
    return numbers(rate)[0] * (1000 if "Gbit/s" in rate else 1)


def traffic_of(design):
    return {title: cells[-1] for title, cells in rows(route_traffic_table(Assessment(design)), "Traffic").items()}


@pytest.mark.every_case
@pytest.mark.parametrize("case", DESIGNS)
def test_the_traffic_adds_up_to_the_figure_of_the_requirement_and_of_the_order(case):
    design = DESIGNS[case]()
    (row,) = judged_table(Assessment(design)).of(RowId.BANDWIDTH)
    parts = traffic_of(design)
    needed = parts.pop("Needed")
    order = " ".join(plain(text) for _, text in client_topics(design))

    # The sum is rounded up to two digits, and each part to a whole Mbit/s.
    assert mbit(needed) / 1.1 <= sum(map(mbit, parts.values())) < mbit(needed) + len(parts)
    assert f" {needed}," in order or f" {needed}." in order
    # The requirement judges the steady traffic, and calls it the need only if there is no other.
    steady = [rate for title, rate in parts.items() if title not in {"Live migration", "Reserve"}]
    judged = mbit(plain(row.result))
    assert judged / 1.1 <= sum(map(mbit, steady)) < judged + len(steady)
    assert not plain(row.result).startswith("needs") or plain(row.result).endswith(f" {needed}")


@pytest.mark.slow
def test_the_need_of_a_route_includes_the_migration_for_which_it_was_made_faster():
    """The sample's database does not migrate at 5 Gbit/s, and the next speed of a circuit is 10 Gbit/s."""
    parts = traffic_of(sample_project("three-variants").main_design())

    assert mbit(parts["Needed"]) == 10_000
    assert mbit(parts["Live migration"]) > 5000


@pytest.mark.slow
def test_the_diagram_of_two_clusters_has_the_same_figure():
    design = DESIGNS["wan"]()
    scene = evidence_of(design).chosen.scene

    assert f"needs {traffic_of(design)['Needed']}" in dump(scene).replace(r"\xa0", " ")


@pytest.mark.parametrize(("write_mib_s", "left_out"), [(0.1, "The storage"), (40, "The LAN")])
def test_the_circuits_that_the_table_leaves_out_have_their_reason_below_it(write_mib_s, left_out):
    design = with_sized_links(with_automatic(writing(on("activecluster"), write_mib_s), [ValueKind.BANDWIDTH]))

    note = plain(route_traffic_table(Assessment(design)).note)

    assert f"{left_out} has circuits of its own" in note
    assert "8 Gbit/s" in note  # optics for 32 Gbit/s also run at 16 and 8, and either load needs less
