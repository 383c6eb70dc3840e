"""Metamorphic relations. They need no oracle, so they also catch a mistake that engine and evaluator share."""

import json
import re
from random import Random

import pypdfium2
import pytest

from designer.assets.translations import translator
from designer.base.units import US_PER_S, duration_text
from designer.cli.main import main
from designer.comparison.compare import figures
from designer.infrastructure.storage.arbitration import is_active_active
from designer.model.era import Era, facts
from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.matrix import matrix
from tests.support.clusters import real_cluster, uneven
from tests.support.designs import changed, changed_all, with_settings
from tests.support.mixed_workloads import on_volumes

SEEDS = range(2 * len(Era))
WORST_CASES = ("node-loss", "site-loss", "lan-cut", "rto-node-s", "rto-site-s", "not-started-after-site-loss")
WORST_CASES += ("memory-after-site-loss", "memory-headroom", "votes-left-after-site-loss", "blackout-s")


@pytest.fixture
def geocluster(tmp_path, capsys):
    """Run a command on a design and return its JSON answer, or the bytes of the file that it writes."""

    def call(design, command, *options, output=None):
        path = tmp_path / "design.geocluster"
        save(Project(designs=(design,)), path)
        main([command, str(path), *options, *(("-o", str(tmp_path / output)) if output else ("--json",))])
        printed = capsys.readouterr().out
        return (tmp_path / output).read_bytes() if output else json.loads(printed)

    return call


def rtos(design):
    return {row.event: row.verdict.rto_us for row in matrix(design)}


def with_another_writer(design):
    """The design with a copy of its first VM on the same LUN, which becomes a CSV."""
    design = changed(design, "luns", "lun-01", csv=True)
    vm = design.vms[0].evolve(id="vm-extra", name="Extra", memory=design.vms[0].memory.evolve(startup_mib=512))
    group = design.groups[0].evolve(id="group-extra", name="Extra", vm=vm.id)
    return design.evolve(vms=(*design.vms, vm), groups=(*design.groups, group))


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_another_writing_vm_never_lowers_the_data_lost(seed, geocluster):
    design = changed_all(changed(real_cluster(seed), "luns", "lun-01", csv=True), "vms", disk_gib=40)
    disaster = ("--fail", "link:link-replication@0", "--fail", "site:site-p@600")
    disaster += ("--repair", "quorum:s1@1000", "--repair", "promote:lun-01/array-s@1100")

    before, after = (
        geocluster(variant, "simulate", *disaster)["pairs"]["lun-01"]
        for variant in (design, with_another_writer(design))
    )

    assert after["lost_mib"] > before["lost_mib"] > 0
    # Nothing is written while active-active arrays arbitrate after the loss of the link.
    paused_s = 15 if is_active_active(design.luns[0]) else 0
    assert after["lost_s"] == before["lost_s"] >= 600 - paused_s


@pytest.mark.sweep(every=35)
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize(
    ("part", "setting", "short", "long"),
    [
        ("resiliency", "period_s", 0, 240),
        ("heartbeat", "same_subnet_threshold", 5, 10),
        ("heartbeat", "cross_site_threshold", 20, 40),
        ("timings", "disk_io_timeout_ms", 30_000, 90_000),
        ("timings", "manual_decision_ms", 60_000, 3_600_000),
    ],
)
def test_a_longer_wait_never_lowers_an_rto(seed, part, setting, short, long):
    before, after = (rtos(with_settings(real_cluster(seed), part, **{setting: value})) for value in (short, long))

    lowered = {event for event, rto in before.items() if None not in (rto, after[event]) and after[event] < rto}
    assert lowered == set()


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_the_resiliency_period_adds_to_the_rto_of_a_node_where_windows_has_it(seed):
    design = real_cluster(seed)
    before, after = (with_settings(design, "resiliency", period_s=period) for period in (0, 240))
    row = next(row for row in matrix(after) if row.event == f"node:{design.vms[0].node}")

    added = row.verdict.rto_us - rtos(before)[row.event]

    if facts(design.nodes[0].os).vm_resiliency and not row.verdict.is_manual:
        assert added == 240 * US_PER_S
    elif not facts(design.nodes[0].os).vm_resiliency:
        assert added == 0


@pytest.mark.sweep(every=20)
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("collection", ["nodes", "vms"])
def test_reordering_changes_no_worst_case(seed, collection):
    design = real_cluster(seed)
    elements = getattr(design, collection)
    orders = (elements[::-1], tuple(Random(seed).sample(elements, len(elements))))

    def worst(variant):
        return {criterion.id: criterion.cells[0].value for criterion in figures(variant, WORST_CASES)}

    assert [worst(design.evolve(**{collection: order})) for order in orders] == [worst(design)] * 2


@pytest.mark.parametrize(("era", "volumes"), [(Era.W2008R2SP1, 0), (Era.W2022, 2)])
@pytest.mark.slow
def test_the_rto_of_a_site_is_the_same_in_every_output(era, volumes, geocluster):
    design = uneven(build(Blueprint(2, 2, WitnessPlace.THIRD, vms=5, era=era)), Random(0))
    design = on_volumes(design, volumes) if volumes else design

    times_s = {row["id"]: row["rto_s"] for row in geocluster(design, "failures")["events"] if row["rto_s"]}
    rto_s = times_s["site:site-p"]
    site_or_storage_s = max(time_s for event, time_s in times_s.items() if re.fullmatch(r"(site|array):[\w-]+", event))
    criteria = {criterion["id"]: criterion["values"] for criterion in geocluster(design, "compare")["criteria"]}
    simulated = geocluster(design, "simulate", "--fail", "site:site-p")
    runbook = geocluster(design, "runbook", output="runbook.md").decode()
    with pypdfium2.PdfDocument(geocluster(design, "report", output="report.pdf")) as document:
        pages = [page.get_textpage().get_text_range() for page in document]

    assert criteria["rto-site-s"][design.id] == site_or_storage_s
    assert (simulated["outcome"], simulated["blackout_s"]) == ("recovered", rto_s)
    of_site, of_either = (
        " ".join(translator("en").render(duration_text(round(time_s * US_PER_S))).split())
        for time_s in (rto_s, site_or_storage_s)
    )
    assert f"site failure (worst case) | {of_site}" in " ".join(runbook.split())
    lost = "a site or its storage" if site_or_storage_s > rto_s else "a site"
    assert f"{of_either} of downtime if {lost} is lost" in " ".join(" ".join(pages).split())
