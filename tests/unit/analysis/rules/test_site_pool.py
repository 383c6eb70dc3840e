"""Storage inside the hosts of one site. The limits are those of S100, S101, S102 and S110."""

import re

import pytest

from designer.analysis.caveats import caveats
from designer.analysis.run import analyse
from designer.costs.materials import drives
from designer.costs.parts import own_disk_parts, parts_of
from designer.model.era import Era
from designer.model.witness import Witness, WitnessKind
from designer.planning.blueprint import WitnessPlace
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.judging import error_rules
from tests.support.pool_designs import on_site_pools, standby_drives, with_adapters, with_nodes


def severities(design, rule):
    return " ".join(finding.severity for finding in found(design, rule))


@pytest.mark.parametrize("nodes", [(2, 0), (3, 0), (3, 1), (3, 2)])
def test_a_generated_design_has_no_error(nodes):
    assert error_rules(on_site_pools(*nodes)) == []


def test_a_pool_has_at_most_sixteen_nodes():
    design = on_site_pools(16)
    larger = design.evolve(nodes=(*design.nodes, design.nodes[0].evolve(id="p17", name="P17")))

    assert (severities(design, "SD16"), severities(larger, "SD16")) == ("", "error")


@pytest.mark.parametrize(
    ("nodes", "era", "expected"), [(2, Era.W2019, ""), (2, Era.W2016, "error"), (3, Era.W2025, "error")]
)
def test_nesting_needs_two_nodes_and_2019(nodes, era, expected):
    assert severities(with_nodes(on_site_pools(nodes, copies=4), os=era), "SD14") == expected


@pytest.mark.parametrize(("nodes", "expected"), [(2, "error"), (3, "warning"), (4, "warning"), (5, "")])
def test_the_need_for_a_witness_falls_with_the_nodes(nodes, expected):
    assert severities(on_site_pools(nodes, witness=WitnessPlace.NONE), "SD17") == expected


def test_25_gbit_are_only_advised():
    assert severities(with_adapters(on_site_pools(4), 10_000), "SD18") == "info"


@pytest.mark.parametrize(
    ("era", "nodes", "count", "expected"),
    [
        (Era.W2016, 10, 13, ""),
        (Era.W2016, 3, 14, "error"),
        (Era.W2016, 11, 13, "error"),
        (Era.W2019, 10, 52, ""),
        (Era.W2019, 11, 52, "error"),
    ],
)
def test_raw_limits_with_drives_of_7680_gb(era, nodes, count, expected):
    assert severities(with_nodes(on_site_pools(nodes), os=era, drives=count, drive_gib=7153), "SD20") == expected


@pytest.mark.parametrize(("gib", "expected"), [(120, ["error"]), (150, ["warning"]), (180, [])])
def test_the_standbys_pool_must_hold_the_replicas(gib, expected):
    """About 500 GiB of volumes. Eight drives with two copies hold four drives' worth, or three beside the reserve."""
    design = on_site_pools(3, 2)
    for node in ("s1", "s2"):
        design = changed(design, "nodes", node, drives=4, drive_gib=gib)

    assert [finding.severity for finding in analyse(design) if finding.rule == "SD09"] == expected


def test_drives_that_are_too_small_even_unmirrored_are_an_error():
    assert [severities(standby_drives(gib), "ST56") for gib in (199, 200)] == ["error", "warning"]


def test_the_bill_lists_each_drive_once():
    design = with_nodes(standby_drives(900), 3, drives=6, drive_gib=800)
    titles = " ".join(str(part.title) for part in parts_of(design))

    assert re.findall(r"(\d) × (\d+)\sGiB SSD", titles) == [("6", "800"), ("2", "900")]
    assert [(lot.count, lot.drive_gib) for lot in drives(design)] == [(18, 800)]
    assert [part.kind for part in own_disk_parts(design)] == ["own-disks/500"]
    assert "Datacenter" in titles


@pytest.mark.parametrize(
    "edit",
    [
        lambda design: changed_all(design, "vms", luns=()),
        lambda design: with_nodes(design, 1, drives=30),
        lambda design: design.evolve(witness=Witness(id="witness", name="Disk", kind=WitnessKind.DISK)),
    ],
)
def test_nothing_speaks_of_other_storage(edit):
    design = edit(on_site_pools(2, copies=4))
    texts = [f"{finding.message} {finding.remedy}" for finding in analyse(design)]
    texts += [str(caveat.text) for caveat in caveats(design)]

    assert not re.findall("array|LUN|rack|campus|paths to", " ".join(texts))
