"""The diagram of each storage product, and its round trip through draw.io and GraphML."""

from itertools import combinations

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.diagram.compose import PictureOptions, compose
from designer.drawing.diagram.drag_preview import DragPreview
from designer.drawing.diagram.placement import members_of, places_of
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Path, flattened
from designer.drawing.graphics.ruler import BundledRuler
from designer.drawing.routes.routing import LinkRouter
from designer.drawing.symbols.display_state import AS_DESIGNED, DisplayState, Health
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.model.layout import Layout
from designer.model.storage.catalogue import ACTIVECLUSTER, OFFERED, S2D_CAMPUS, STORAGE_REPLICA
from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_choice import MediatorPlace
from designer.report.diagram.files import DIAGRAM_KINDS, diagram
from tests.support.plain_texts import words
from tests.support.product_designs import design_on

EVERY_PRODUCT = pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)


def _scene(design, condition=AS_DESIGNED, revealed=()):
    options = PictureOptions(revealed=frozenset(revealed))
    return compose(design, BundledRuler(), ENGLISH, options=options, condition=condition)


def _stroke_roles(item):
    return {mark.stroke.role for mark, _ in flattened(item.marks) if isinstance(mark, Path) and mark.stroke}


def _arrowheads(item):
    return sum(mark.fill is not None for mark, _ in flattened(item.marks))


@EVERY_PRODUCT
def test_a_diagram_speaks_of_r1_only_if_its_product_has_one_writable_side_of_that_name(product):
    has_r1 = product.words.source == "R1" and product.arbitration is None

    assert any("R1" in text.split(" · ") for text in words(_scene(design_on(product)))) == has_r1


@pytest.mark.parametrize("witness", WitnessPlace)
@pytest.mark.parametrize("mediator", MediatorPlace)
def test_the_mediator_and_the_witness_overlap_nothing_and_no_path_crosses_a_card(witness, mediator):
    design = design_on(ACTIVECLUSTER, witness=witness, mediator=mediator)
    placing, scene = places_of(design), _scene(design, revealed=["mediator"])

    assert not any(one.overlaps(other, 0) for one, other in combinations(placing.cards.values(), 2))
    for site_id, frame in placing.sites.items():
        assert {key for key, card in placing.cards.items() if card.overlaps(frame, 0)} == set(
            members_of(design, site_id)
        )
    paths = [item for item in scene.items_of("mediator") if item.is_line]
    assert len(paths) == (0 if mediator is MediatorPlace.NONE else 2)
    router = LinkRouter([item.outline.bounds().grown(-1) for item in scene.items if item.key in placing.cards])
    assert all(router.is_free(item.outline.flattened()[0]) for item in scene.items if item.ends and item.is_line)


def test_active_arrays_have_a_two_way_link():
    scene = _scene(design_on(ACTIVECLUSTER))

    assert _arrowheads(scene.by_key["link-replication"]) == 2
    assert words(scene.by_key["link-replication:label"]) == ["sync · 1 ms"]


def test_uniform_paths_of_many_nodes_are_one_line_from_each_site():
    design = design_on(ACTIVECLUSTER, nodes=8)
    scene = _scene(design, revealed=design.by_id)
    remote = [scene.by_key[link.id] for link in design.san_links if link.carried_by]

    assert len(remote) == 16
    assert sum(bool(_stroke_roles(item)) for item in remote) == 2


def test_a_failed_mediator_takes_its_paths_down():
    scene = _scene(design_on(ACTIVECLUSTER), DisplayState(health={"mediator": Health.DOWN}), ["mediator"])

    assert "Third site · Mediator: failed" in words(scene)
    assert scene.by_key["mediator"].is_alarming
    assert _stroke_roles(scene.by_key["mediator:array-p"]) == {Role.FAILED}


def test_the_mediator_follows_its_site_and_its_paths_stretch():
    design = design_on(ACTIVECLUSTER)
    scene = _scene(design, revealed=["mediator"])
    moved, _ = DragPreview.begin(scene, design, [design.mediator.site]).at(40, 0)
    before, after = (one.by_key["mediator:array-p"].outline.flattened()[0] for one in (scene, moved))

    assert moved.by_key["mediator"].bounds == scene.by_key["mediator"].bounds.moved(40, 0)
    assert (after[0].x - before[0].x, after[-1]) == (40, before[-1])


def test_a_mirrored_witness_disk_is_joined_to_both_arrays():
    design = design_on(ACTIVECLUSTER, witness=WitnessPlace.DISK)
    items = _scene(design).items_of(design.witness.id)

    assert {item.ends[1] for item in items if item.is_line} == {"array-p", "array-s"}
    assert "mirrored disk" in " ".join(words(items[-1]))


def test_storage_replica_runs_between_the_volumes_of_the_sites():
    design = design_on(STORAGE_REPLICA)
    scene, cards = _scene(design), places_of(design).cards
    points = scene.by_key["link-replication"].outline.flattened()[0]

    assert cards["array-p"].grown(1).holds(points[0])
    assert cards["array-s"].grown(1).holds(points[-1])
    assert {"Storage Replica · sync", "Source · read/write", "Destination · copy"} <= set(words(scene))


def test_a_pool_spans_both_racks_with_a_copy_of_each_volume_in_each():
    design = design_on(S2D_CAMPUS, copies=4)
    design = design.evolve(nodes=tuple(node.evolve(drives=4, drive_gib=1024) for node in design.nodes))
    scene, placing = _scene(design), places_of(design)
    shown = words(scene.by_key["pool"])

    assert all(placing.cards["pool"].overlaps(placing.sites[site], 0) for site in ("site-p", "site-s"))
    assert [len(scene.symbols_of(lun.id)) for lun in design.luns] == [2] * 4
    # 16 drives, of which 4 are the reserve, hold 4 copies.
    assert "4 volumes · 3 TiB usable of 16 TiB raw" in shown
    assert shown.count("2 copies · 8 drives") == 2
    assert words(scene.by_key[design.nodes[0].id])[1].endswith(" · 4 drives")


@pytest.mark.parametrize("product", [ACTIVECLUSTER, S2D_CAMPUS], ids=lambda product: product.id)
def test_a_csv_shows_how_full_it_is(product):
    design = design_on(product)
    lun = design.luns[0]
    vms = tuple(vm.evolve(luns=(lun.id,), disk_gib=lun.r1.size_gib // 2 * (vm is design.vms[0])) for vm in design.vms)
    hint = _scene(design.evolve(vms=vms)).symbols_of(lun.id)[0].hint

    assert ENGLISH.render(hint).replace("\u00a0", " ") == f"{lun.name} – 50 % full"


@pytest.mark.sweep(every=5)
@EVERY_PRODUCT
@pytest.mark.parametrize("kind", DIAGRAM_KINDS)
def test_an_exported_diagram_comes_back(product, kind):
    design = design_on(product)

    draft = read(Contents("drawing", diagram(design, kind, with_design=True)))[1].drafted(ImportOptions())

    assert [line for line in draft.lines if line.reason is not None] == []
    assert draft.design.evolve(layout=Layout()) == design.evolve(layout=Layout())
    assert places_of(draft.design) == places_of(design)
