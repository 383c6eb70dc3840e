"""Rules, sizing and the bill of materials on every storage product."""

import re

import pytest

from designer.analysis.caveats import caveats
from designer.analysis.figures.replication_link import rack_loads, write_budget
from designer.analysis.run import analyse
from designer.assessment.sizing_table import line_sizes, purchase_sizes
from designer.costs.licences import licence_counts
from designer.costs.materials import drives
from designer.editing.cluster_enabler.obstacles import find_obstacles
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.infrastructure.storage.racks import rack_links
from designer.model.array import LunCopy, LunPair, PairState
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import Switching
from tests.support.designs import changed_all
from tests.support.findings import found
from tests.support.judging import error_rules
from tests.support.storage_findings import on, preferring

TODAY = [one.id for one in OFFERED if one.switching is not Switching.ENABLER and not one.licences]
SRDF_WORDS = re.compile(r"SRDF|\bR[12]\b|swap|Cluster Enabler|fracture|Failed Over")


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("product", [one.id for one in OFFERED])
def test_new_design_has_no_error(product):
    assert error_rules(on(product)) == []


@pytest.mark.sweep(every=4)
@pytest.mark.parametrize("product", TODAY)
def test_a_poor_design_is_described_without_srdf_words(product):
    design = changed_all(on(product, (1, 1)), "luns", state=PairState.FAILED_OVER, csv=False, write_mib_s=9000.0)
    design = changed_all(changed_all(design, "replication_links", rtt_us=300_000), "network_links", rtt_us=300_000)

    texts = [f"{finding.message} {finding.remedy}" for finding in analyse(design)]
    texts += [f"{row.title} {row.reason}" for row in (*line_sizes(design), *purchase_sizes(design))]
    texts += [str(caveat.text) for caveat in caveats(design)]

    assert {"ST06", "ST15", "ST16"} <= {finding.rule for finding in analyse(design)}
    assert [text for text in texts if SRDF_WORDS.search(text)] == []


@pytest.mark.parametrize("product", TODAY)
def test_only_windows_is_licensed_and_no_enabler_is_needed(product):
    assert [one.product for one in licence_counts(on(product))] == ["Windows Server 2025 Datacenter"]
    assert [obstacle.code for obstacle in find_obstacles(on(product))] == ["not-needed"]


@pytest.mark.parametrize(
    ("product", "most_us", "standing"),
    [("activecluster", 11_000, "to-verify"), ("snapmirror-active-sync", 10_000, "published")],
)
def test_latency_limit_is_the_products(product, most_us, standing):
    assert not found(changed_all(on(product), "replication_links", rtt_us=most_us), "ST13")
    (finding,) = found(changed_all(on(product), "replication_links", rtt_us=most_us + 1), "ST13")
    assert finding.standing == standing
    assert "asynchronous" not in str(finding.remedy)


def test_a_majority_of_nodes_outweighs_the_preferred_site():
    (finding,) = found(preferring("site-p", (1, 4)), "ST39")

    assert finding.subjects == ("site-s", "lun-01")


@pytest.mark.parametrize(("size_gib", "findings"), [(9, 2), (10, 0)])
def test_a_log_volume_needs_the_10_gib_that_microsoft_asks_for(size_gib, findings):
    design = on("storage-replica")
    logs = (LunPair(id=f"log-{a.id}", name=a.id, r1=LunCopy(array=a.id, size_gib=size_gib)) for a in design.arrays)

    assert len(found(design.evolve(luns=(design.luns[0], *logs)), "ST32")) == findings


def test_volume_usage_counts_only_entered_sizes():
    design = on("activecluster")
    design = design.evolve(vms=(design.vms[0].evolve(disk_gib=30), design.vms[1].evolve(disk_gib=None)))

    usage = volume_usage(design)["lun-01"]

    assert (usage.used_gib, usage.unsized) == (30, 1)


@pytest.mark.parametrize(("copies", "mbit"), [(2, 838.86), (4, 1677.72)])
def test_each_copy_in_the_other_rack_crosses_the_link(copies, mbit):
    """100 MiB/s are 838.86 Mbit/s."""
    (load,) = rack_loads(changed_all(on("s2d-campus", copies=copies), "luns", write_mib_s=100.0))

    assert load.average_mbit == pytest.approx(mbit, abs=0.01)


def test_write_to_a_pool_waits_for_flash_in_both_racks():
    """0.5 + 0.5 ms for flash, 0.8 ms RTT, and 81,920 bits at 10 Gbit/s."""
    design = changed_all(on("s2d-campus"), "network_links", rtt_us=800, rate_mbit=10_000)

    assert write_budget(design, rack_links(design)[0]).total_ms == pytest.approx(1.808192)


def test_drives_and_mediator_are_in_the_bill_of_materials():
    (lot,) = drives(changed_all(on("s2d-campus"), "nodes", drives=6, drive_gib=3576))

    assert (lot.count, lot.drive_gib) == (24, 3576)
    assert "ONTAP Mediator" in [str(row.title) for row in purchase_sizes(on("snapmirror-active-sync"))]
