"""Boxes and arrows in the overview: where they stand, how arrows run, and what edits and failures do to them."""

from itertools import combinations

import pytest

from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.drag_preview import DragPreview
from designer.drawing.diagram.placement import places_of
from designer.drawing.symbols.display_state import DisplayState, Health
from designer.editing.commands.elements import AddElement, ElementKind
from designer.editing.commands.placement import ArrangeDesign, MoveElements
from designer.editing.layout import bounds
from designer.model.layout import Layout, Place
from designer.model.note import Note
from designer.model.surroundings import Arrow, BoxIcon
from designer.planning.blueprint import Blueprint, build
from designer.planning.reshape import Shape, shape_of
from designer.planning.variants import variant_of
from tests.support.builders import project_of
from tests.support.cabled_designs import network_view
from tests.support.pictures import drawn, line_crosses, sample_designs, texts_in
from tests.support.surroundings import ACCESS, BACKUP, COPY, FIREWALL, NIGHTLY, USERS, surrounded

DESIGN = surrounded(build(Blueprint(2, 2, vms=4)))
SAMPLES = sample_designs()


def edited(design, command, *values, **named):
    return command(design.id, *values, **named).apply(project_of(design)).design(design.id)


def path(scene, key):
    return scene.by_key[key].outline.flattened()[0]


def assert_clear(design):
    placing = places_of(design)
    assert not any(a.overlaps(b) for a, b in combinations(placing.sites.values(), 2))
    for box in design.shown_boxes:
        rect, grip = placing.cards[box.id], bounds.boxes(design)[box.id]
        assert (grip.x, grip.y) == (rect.x, rect.y)
        assert [key for key, card in placing.cards.items() if card.overlaps(rect)] == [box.id]
        assert [key for key, site in placing.sites.items() if site.overlaps(rect)] == [box.site] * bool(box.site)


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("design", SAMPLES.values(), ids=SAMPLES)
def test_boxes_stand_free_in_their_sites_and_their_arrows_are_straight(design):
    design = surrounded(design)
    assert_clear(design)
    assert_clear(design.evolve(layout=Layout()))
    scene = drawn(design)
    assert all(len(path(scene, arrow.id)) == 2 for arrow in design.shown_arrows)


def test_tidy_puts_moved_boxes_into_one_row_in_the_order_of_their_arrows():
    moved = edited(DESIGN.evolve(boxes=DESIGN.boxes[::-1]), MoveElements, (BACKUP.id,), -200, 160)
    placing = places_of(edited(moved, ArrangeDesign))
    row = [placing.cards[box.id] for box in (USERS, FIREWALL, BACKUP, COPY)]
    assert sorted(row, key=lambda rect: rect.x) == row
    assert len({rect.y for rect in row}) == 1
    assert placing.sites["site-p"].bottom == placing.sites["site-s"].bottom


@pytest.mark.parametrize("dragged", [COPY.id, "site-s"])
def test_a_box_moves_alone_or_with_its_site(dragged):
    old, new = places_of(DESIGN).cards, places_of(edited(DESIGN, MoveElements, (dragged,), 80, 40)).cards
    assert new[COPY.id] == old[COPY.id].moved(80, 40)
    assert all(new[box.id] == old[box.id] for box in (USERS, FIREWALL, BACKUP))
    preview, _ = DragPreview.begin(drawn(DESIGN), DESIGN, (dragged,)).at(80, 40)
    assert new[COPY.id].grown(1).holds(path(preview, NIGHTLY.id)[-1])


@pytest.mark.parametrize("kind", [ElementKind.NODE, ElementKind.ARRAY])
def test_a_new_card_avoids_a_box_that_stands_in_its_usual_place(kind):
    added = edited(DESIGN, AddElement, kind, inside="site-s")
    slot = added.layout.place_of((added.nodes if kind is ElementKind.NODE else added.arrays)[-1].id)
    design = DESIGN.evolve(layout=DESIGN.layout.with_places(slot.evolve(element=COPY.id)))

    old, new = bounds.boxes(design), bounds.boxes(edited(design, AddElement, kind, inside="site-s"))

    assert new[COPY.id] == old[COPY.id]
    assert not new[slot.element].meets(new[COPY.id])


def test_a_site_that_grows_for_many_boxes_pushes_what_is_below_it():
    boxes = tuple(COPY.evolve(id=f"box-{n}", site=site.id) for n, site in enumerate(DESIGN.sites * 4))
    assert_clear(DESIGN.evolve(boxes=boxes, notes=(Note(id="note-1", text="below"),)))


def test_an_outside_box_goes_below_its_partner_when_the_side_is_taken():
    design = DESIGN.evolve(boxes=(USERS, FIREWALL, BACKUP, COPY.evolve(site=None)))
    start, end = path(drawn(design), NIGHTLY.id)
    assert start.x == end.x
    assert_clear(design)


def test_arrows_go_around_cards_and_keep_their_labels_apart():
    back = Arrow(id="arrow-3", name="restore", a=COPY.id, b=BACKUP.id)
    far = Arrow(id="arrow-4", name="RDP", a=USERS.id, b=DESIGN.nodes[-1].id)
    design = DESIGN.evolve(arrows=(NIGHTLY, back, far))
    scene, cards = drawn(design), [card.grown(-1) for card in places_of(design).cards.values()]
    for arrow in design.arrows:
        others = [*cards, *(item.bounds for item in scene.upper if item.element_id != arrow.id)]
        assert not any(line_crosses(path(scene, arrow.id), rect) for rect in others)
        assert not any(map(scene.by_key[f"{arrow.id}:label"].bounds.overlaps, others))


def test_an_arrow_to_a_vm_of_grouped_nodes_ends_at_its_node():
    design = surrounded(build(Blueprint(6, 1, vms=6)))
    vm = next(vm for vm in design.vms if vm.node == design.nodes[2].id)
    scene = drawn(design.evolve(arrows=(ACCESS.evolve(b=vm.id),)), options=PictureOptions(least_text=20))
    assert scene.by_key[vm.node].bounds.holds(path(scene, ACCESS.id)[-1])


@pytest.mark.parametrize("least", [0, 18, 34, 48])
def test_long_texts_stay_on_the_card(least):
    boxes = [COPY.evolve(id=f"box-{icon}", icon=icon, name="Long name " * 9, detail="x" * 99) for icon in BoxIcon]
    scene = drawn(DESIGN.evolve(boxes=tuple(boxes)), options=PictureOptions(least_text=least))
    for item in (scene.by_key[box.id] for box in boxes):
        assert all(item.bounds.contains(rect) for _, rect in texts_in(item))


def test_a_box_goes_dark_with_its_site_but_not_with_its_nodes():
    scene = drawn(DESIGN, condition=DisplayState(health={"site-s": Health.DOWN}))
    assert [bool(scene.by_key[box.id].marks[0].marks[0].stroke.dash) for box in (BACKUP, COPY)] == [False, True]
    assert scene.by_key[NIGHTLY.id].marks[0].opacity < 1
    assert scene.by_key[ACCESS.id] == drawn(DESIGN).by_key[ACCESS.id]
    nodes_down = DisplayState(health=dict.fromkeys(DESIGN.node_ids, Health.DOWN))
    assert drawn(DESIGN, condition=nodes_down).by_key[COPY.id] == drawn(DESIGN).by_key[COPY.id]


def test_the_network_view_leaves_them_out():
    assert network_view(DESIGN) == network_view(DESIGN.evolve(boxes=(), arrows=()))


def test_a_note_stays_in_its_site_through_tidy_and_in_a_new_variant():
    site = DESIGN.layout.place_of("site-s")
    layout = DESIGN.layout.with_places(Place(element="note-1", x=site.x + 8, y=site.y + 200))
    design = DESIGN.evolve(notes=(Note(id="note-1", text="Tape"),), layout=layout)
    for after in (edited(design, ArrangeDesign), variant_of(design, Shape(4, 3, shape_of(design).witness))):
        assert places_of(after).sites["site-s"].contains(places_of(after).cards["note-1"])
        assert_clear(after)
