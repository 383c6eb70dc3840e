"""The bandwidth between the sites is one figure, wherever the document prints it."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.report.sections.hld.core_network import client_topics
from designer.report.sections.hld.route_traffic import route_traffic_table
from tests.support.evidence import evidence_of
from tests.support.plain_texts import plain
from tests.support.scene_dump import dump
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
    assert plain(row.result).endswith(f" {needed}")
    assert f" {needed}." in order


@pytest.mark.slow
def test_the_diagram_of_two_clusters_has_the_same_figure():
    design = DESIGNS["wan"]()
    scene = evidence_of(design).chosen.scene

    assert f"needs {traffic_of(design)['Needed']}" in dump(scene).replace(r"\xa0", " ")
