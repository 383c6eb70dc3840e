"""The chart of the live migration shows the steps of the run that the assessment has its pause from."""

import pytest

from designer.assets.translations import translator
from designer.base.texts import ENGLISH
from designer.base.units import duration_text, microseconds
from designer.drawing.graphics.marks import text_bounds, texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.engine.kernel.step_kind import StepKind
from designer.model.project import Project
from designer.model.workload import FurtherResource
from designer.planning.blueprint import Blueprint
from designer.report.content import Callout, Figure, Paragraph
from designer.report.sections.hld.live_migration import live_migration_section
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all, sound, with_settings
from tests.support.documents import gather
from tests.support.estates import estate
from tests.support.shipped import sample_project

VM, CONFIGURATION = "Virtual Machine", "Virtual Machine Configuration"
DISK, ENABLER = "Physical Disk", "Cluster Enabler"


def article():
    return sample_project("article").main_design()


def on(product):
    return lambda: estate(product, (2, 2), 2)


def replicated_disks():
    """Storage Replica with a disk for each VM, which moves with it."""
    design = estate("storage-replica", (2, 2), 1)
    return changed_all(design, "luns", csv=False)


WITHOUT_ENABLER = {
    "replicated disks": replicated_disks,
    "replicated volumes": on("storage-replica"),
    "active-active": on("activecluster"),
    "campus": on("s2d-campus"),
}
ORDER = [VM, CONFIGURATION, DISK, ENABLER]


def variant_of(design, language=ENGLISH):
    return gather(Project(designs=(design,)), language, BundledRuler()).chosen


def chart_of(variant):
    (figure,) = (block for block in live_migration_section(variant).blocks if isinstance(block, Figure))
    return figure.scene


def words(item):
    return " ".join(text.text for text, _ in texts_of(item.marks))


def step_times(run, kind):
    """Return the time of each resource's step of this kind, in the order of the run."""
    return {step.after.partition(":")[0]: step.time_us for step in run.steps if step.kind is kind}


def pause_of(run):
    paused = next(step for step in run.steps if step.kind is StepKind.FINAL_COPY)
    running = next(step for step in run.steps if step.kind is StepKind.VM_RUNNING)
    return paused.time_us, running.time_us


def time_at(x, bar, start_us, end_us):
    """Read the time at ``x`` off a bar that lasts from ``start_us`` to ``end_us``."""
    return pytest.approx(start_us + (x - bar.x) / bar.width * (end_us - start_us), abs=10)


@pytest.mark.slow
def test_the_bars_end_and_begin_at_the_steps_of_the_run():
    variant = variant_of(article())
    run, items = variant.longest_pause_run, chart_of(variant).by_key
    offline, online = step_times(run, StepKind.RESOURCE_OFFLINE), step_times(run, StepKind.RESOURCE_ONLINE)
    pause = (items["pause"].bounds, *pause_of(run))

    assert list(offline) == ORDER == list(reversed(online))
    assert sorted(ORDER, key=lambda name: items[f"source:{name}"].bounds.y) == ORDER
    for name in ORDER:
        source, target = items[f"source:{name}"].bounds, items[f"target:{name}"].bounds
        assert (time_at(source.x, *pause), time_at(source.right, *pause)) == (pause[1], offline[name])
        assert (time_at(target.x, *pause), time_at(target.right, *pause)) == (online[name], pause[2])
    assert "the mirror reverses" in words(items["storage"])


@pytest.mark.slow
def test_the_storage_swaps_while_every_resource_is_offline():
    variant = variant_of(article())
    run, items = variant.longest_pause_run, chart_of(variant).by_key
    swap, pause = items["storage"].bounds, (items["pause"].bounds, *pause_of(run))
    times = {step.kind: step.time_us for step in run.steps}

    assert time_at(swap.x, *pause) == times[StepKind.STORAGE_FAILOVER]
    assert time_at(swap.right, *pause) == times[StepKind.IN_SYNC]
    for name in ORDER:
        assert items[f"source:{name}"].bounds.right <= swap.x + 1e-6
        assert items[f"target:{name}"].bounds.x >= swap.right - 1e-6
        assert words(items[f"offline:{name}"]) == "offline"


@pytest.mark.slow
def test_the_whole_move_and_the_axis_are_to_scale():
    variant = variant_of(article())
    run, items = variant.longest_pause_run, chart_of(variant).by_key
    move, pause = (items["move"].bounds, 0, run.total_us), items["move:pause"].bounds
    start_us, end_us = pause_of(run)
    ticks = [text for text, _ in texts_of(items["axis"].marks)]

    assert (time_at(pause.x, *move), time_at(pause.right, *move)) == (start_us, end_us)
    assert len(ticks) >= 4
    for tick in ticks:
        value, unit = tick.text.split()
        tick_us = float(value) * {"ms": 1e3, "s": 1e6}[unit]
        assert time_at(tick.origin.x + tick.width / 2, items["pause"].bounds, 0, end_us - start_us) == tick_us


@pytest.mark.slow
def test_the_chapter_has_the_pause_of_the_vm_that_pauses_longest():
    variant = variant_of(changed(sound(), "vms", "vm-02", dirty_mib_s=2000))
    longest = duration_text(microseconds(variant.assessment.site_switch.downtime_s))
    assert duration_text(variant.migration.blackout_us) != longest

    _, opening, figure = live_migration_section(variant).blocks

    assert str(longest) in str(opening.text)
    assert words(figure.scene.by_key["name:pause"]).split()[-2:] == str(longest).split()
    assert "VM-02" in str(figure.caption)


@pytest.mark.slow
def test_a_resource_that_needs_the_vm_goes_offline_first_and_stays_so_during_the_pause():
    agent = FurtherResource(id="agent", name="Backup agent")
    variant = variant_of(changed_all(sound(), "groups", further_resources=(agent,)))

    items = chart_of(variant).by_key

    assert words(items["name:agent"]) == "Backup agent"
    assert items["offline:agent"].bounds.right == pytest.approx(items["pause"].bounds.right)
    assert "target:agent" not in items


@pytest.mark.slow
def test_a_pause_that_breaks_connections_says_so():
    slow_arrays = with_settings(sound(), "timings", role_change_ms=60_000)

    for design, breaks in ((sound(), False), (slow_arrays, True)):
        _, opening, _ = live_migration_section(variant_of(design)).blocks
        assert ("connections" in str(opening.text)) is breaks


@pytest.mark.slow
@pytest.mark.parametrize("storage", WITHOUT_ENABLER)
def test_without_a_cluster_enabler_the_chapter_explains_and_gives_only_the_pause(storage):
    variant = variant_of(WITHOUT_ENABLER[storage]())

    explanation, pause, own_caption = live_migration_section(variant).blocks

    assert not any(map(str.isdigit, str(explanation.text)))
    assert "pause" in str(pause.text)
    assert (own_caption.name, own_caption.is_optional) == ("pause-chart", True)
    paused_us, running_us = pause_of(variant.longest_pause_run)
    assert 0 < paused_us < running_us  # the memory is copied first, as the explanation says


@pytest.mark.slow
def test_a_migration_that_fails_or_cannot_begin_has_its_reason_and_no_chart():
    shared_disk = changed_all(built(Blueprint(1, 1, vms=2)), "vms", luns=("lun-01",))
    without_links = built(Blueprint(2, 2)).evolve(network_links=())

    for design, reason in ((shared_disk, "also runs on LUN-01"), (without_links, "majority")):
        (callout,) = live_migration_section(variant_of(design)).blocks
        assert reason in str(callout.text)


@pytest.mark.slow
def test_the_chart_of_one_vm_does_not_hide_that_another_cannot_move():
    design = built(Blueprint(1, 1, vms=3))
    design = changed(changed(design, "vms", "vm-02", luns=("lun-01",)), "vms", "vm-03", dirty_mib_s=2000)

    blocks = live_migration_section(variant_of(design)).blocks

    assert [type(block) for block in blocks] == [Paragraph, Paragraph, Figure, Callout]
    assert "pauses" not in str(blocks[1].text)


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "cs"])
def test_long_names_neither_overlap_nor_silence_the_storage(language):
    design = article()
    for collection in ("nodes", "arrays"):
        for part in getattr(design, collection):
            design = changed(design, collection, part.id, name=f"hyperv-{part.id}.production.hospital-praha.example")

    scene = chart_of(variant_of(design, translator(language)))

    boxes = [text_bounds(text) for text, _ in texts_of(scene.marks)]
    assert not any(box.overlaps(other) for place, box in enumerate(boxes) for other in boxes[:place])
    assert scene.bounds.width <= 591
    assert words(scene.by_key["storage"])
    assert words(scene.by_key["legend"]).count("hospital-praha.example") == 2
