"""Memory as bars: demand, buffer and free memory make up the node, and what is lacking stands beyond it."""

import pytest

from designer.analysis.figures.memory import memory_figures
from designer.base.texts import ENGLISH
from designer.drawing.charts.memory_bars import memory_bars
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.workload import MemoryKind, VmMemory
from designer.planning.blueprint import Blueprint, build

LETTERING = Lettering(BundledRuler(), ENGLISH)


def drawn(design, lost):
    after = next(figure for figure in memory_figures(design) if figure.lost == lost)
    nodes = [(node.node, design.name_of(node.node), node) for node in after.nodes]
    return after, memory_bars(LETTERING, nodes, 500.0)


def long(scene, key):
    return scene.by_key[key].marks[0].curve.bounds().width


def test_held_and_free_are_in_proportion():
    after, scene = drawn(build(Blueprint(2, 2)), None)
    node = next(node for node in after.nodes if node.shares)

    ratio = long(scene, f"part:{node.node}:0") / long(scene, f"part:{node.node}:2")
    assert ratio == pytest.approx(node.assigned_mib / node.free_mib)


def test_every_node_that_is_left_has_a_bar_that_shows_its_use():
    """Six VMs of 4 GiB with 41 MiB of overhead each; static memory is no pressure where most of the node is free."""
    after, scene = drawn(build(Blueprint(2, 1)), "site-p")
    texts = {text.text for text, _ in texts_of(scene.marks)}

    assert [node.node for node in after.nodes] == ["s1"]
    assert "24.3 of 92.8\u00a0GiB" in texts


def dynamic(secondary_gib):
    """Four VMs that demand 8 GiB each and have a buffer of 20 %."""
    memory = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=1024, demand_mib=8192, maximum_mib=16_384, buffer_percent=20)
    design = build(Blueprint(2, 1, vms=4, secondary_memory_mib=secondary_gib * 1024))
    return design.evolve(vms=tuple(vm.evolve(memory=memory) for vm in design.vms))


def lengths_mib(secondary_gib):
    """The node after the site loss and the parts of its bar in MiB; the first three span its available memory."""
    after, scene = drawn(dynamic(secondary_gib), "site-p")
    (node,) = after.nodes
    parts = [long(scene, key) if (key := f"part:s1:{number}") in scene.by_key else 0 for number in range(4)]
    return node, [part * node.available_mib / sum(parts[:3]) for part in parts]


def test_the_first_part_ends_at_the_figure_beside_the_bar_and_the_buffer_follows():
    node, (needed, buffer, _, lacking) = lengths_mib(64)

    assert needed == pytest.approx(node.needed_mib)
    assert buffer == pytest.approx(4 * 8192 * 0.2, abs=4)
    assert lacking == 0


def test_demand_that_does_not_fit_stands_beyond_the_node():
    node, (needed, _, _, lacking) = lengths_mib(24)

    assert needed == pytest.approx(node.available_mib)
    assert needed + lacking == pytest.approx(node.needed_mib)
