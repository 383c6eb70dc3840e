"""The capacity and the design rules of a Storage Spaces Direct campus cluster."""

import pytest

from designer.analysis.caveats import Result, caveats
from designer.analysis.run import analyse
from designer.cli.main import main
from designer.infrastructure.storage.capacity.pool_capacity import capacity_of
from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import WitnessPlace
from tests.support.findings import found
from tests.support.pool_designs import AZURE, campus, preferring, with_nodes


@pytest.mark.parametrize(
    ("nodes", "copies", "raw", "reserve", "usable"),
    [(1, 2, 8000, 2000, 3000), (2, 2, 16_000, 4000, 6000), (2, 4, 16_000, 4000, 3000), (5, 4, 40_000, 4000, 9000)],
)
def test_usable_capacity_is_raw_less_the_reserve_over_the_copies(nodes, copies, raw, reserve, usable):
    design = campus(nodes, copies)
    capacity = capacity_of(design, design.pools[0])

    assert (capacity.raw_gib, capacity.reserve_gib, capacity.usable_gib) == (raw, reserve, usable)
    assert capacity.free_gib == usable - 2000


def test_the_smaller_rack_limits_the_capacity():
    design = campus(3, secondary=1)

    assert capacity_of(design, design.pools[0]).most_gib == 4000


@pytest.mark.parametrize(
    ("make", "rule", "severity"),
    [
        (lambda: campus(gib=4000), "SD09", "warning"),
        (lambda: campus(gib=4001), "SD09", "error"),
        (lambda: campus(2, secondary=1), "SD03", "error"),
        (lambda: campus(6), "SD03", "error"),
        (lambda: campus(2, 2, platform=AZURE), "SD07", "error"),
        (lambda: campus(witness=WitnessPlace.NONE), "SD08", "error"),
        (lambda: with_nodes(campus(), 1, drive_gib=2000), "SD06", "warning"),
        (lambda: with_nodes(campus(), drives=0), "SD05", "error"),
        (lambda: preferring(campus(), "site-p"), "QU17", "info"),
        (lambda: preferring(campus(), "site-p"), "QU18", "info"),
    ],
)
def test_findings(make, rule, severity):
    assert [finding.severity for finding in found(make(), rule)] == [severity]


@pytest.mark.parametrize(("nodes", "copies"), [(1, 2), (1, 4), (2, 4)])
def test_a_supported_campus_has_no_error_and_no_array_finding(nodes, copies):
    found = analyse(campus(nodes, copies))

    assert [finding.rule for finding in found if finding.severity == "error" or finding.rule.startswith("ST")] == []


@pytest.mark.parametrize(
    ("nodes", "copies", "expected"), [(2, 2, []), (2, 4, ["pool-four-copies"]), (1, 4, ["pool-nested-mirror"])]
)
def test_results_that_rest_on_microsofts_word_have_a_caveat(nodes, copies, expected):
    found = caveats(campus(nodes, copies), Result.RECOVERY)

    assert [caveat.id for caveat in found if caveat.id.startswith("pool")] == expected


@pytest.mark.parametrize(
    ("event", "words"),
    [("site:site-s then drive:p1", "as Microsoft states"), ("witness then site:site-s", "it may be the other")],
)
def test_a_run_without_impact_has_its_caveat_too(tmp_path, capsys, event, words):
    path = tmp_path / "campus.geocluster"
    save(Project(designs=(campus(2, 4),)), path)

    assert main(["simulate", str(path), "--fail", event]) == 0
    printed = " ".join(capsys.readouterr().out.split())
    assert "No VM was interrupted." in printed
    assert words in printed
