"""The diagram shows the names that were typed and the distance that was stated, and nothing that only is a default."""

from itertools import combinations

import pytest

from designer.assessment.missing_vote import missing_vote_text
from designer.base.texts import ENGLISH
from designer.drawing.clicked_part import part_at
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.vm_key import with_vm_key
from designer.drawing.graphics.marks import flattened
from designer.drawing.graphics.whole_names import cut_texts
from designer.drawing.symbols.display_state import DisplayState, VmDisplayState, VmStatus
from designer.drawing.symbols.icons import scales_icon
from designer.drawing.views.view import compose_view
from designer.editing.commands.elements import renamed
from designer.model.layout import Layout
from designer.model.requirements import USUAL_DISTANCE_KM
from designer.model.view import View
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.sizing.distance import with_site_distance
from tests.support.pictures import RULER, drawn, sample_designs, texts_in
from tests.support.plain_texts import words
from tests.support.surroundings import annotated

DESIGN = build(Blueprint(2, 1, WitnessPlace.THIRD))
SAMPLES = sample_designs()


def with_vms_on_p1(*names):
    design = build(Blueprint(2, 1, vms=len(names)))
    return design.evolve(vms=tuple(vm.evolve(name=name, node="p1") for vm, name in zip(design.vms, names, strict=True)))


def at_size(design, least_text=12, **more):
    return drawn(design, options=PictureOptions(least_text=least_text), **more)


@pytest.mark.parametrize("least_text", [12, 14, 16])
def test_a_long_name_stays_whole_where_there_is_room(least_text):
    scene = at_size(with_vms_on_p1("FRA-SQL-PRD01", "dc01", "files"), least_text)

    assert words(scene, "vm-01", "vm-02", "vm-03") == ["FRA-SQL-PRD01", "dc01", "files"]


@pytest.mark.parametrize("least_text", [0, 12, 14, 16, 18])
def test_a_card_names_three_vms_of_fifteen_characters(least_text):
    names = ["LDS-SQLPROD-001", "LDS-SQLPROD-002", "LDS-SQLPROD-003"]
    scene = at_size(with_vms_on_p1(*names), least_text)

    card = scene.by_key["p1"].outline.bounds()
    chips = [scene.by_key[key].outline.bounds() for key in ("vm-01", "vm-02", "vm-03")]
    assert [words(scene, key)[-1] for key in ("vm-01", "vm-02", "vm-03")] == names
    assert all(map(card.contains, chips))
    assert not any(first.overlaps(second) for first, second in combinations(chips, 2))


def test_an_ordinary_name_is_counted_rather_than_shortened():
    scene = at_size(with_vms_on_p1(*(f"LDS-SQLPROD-00{number}" for number in range(1, 5))), 16)

    assert words(scene, "vm-03", "p1:more") == ["LDS-SQLPROD-003", "+1"]


def test_an_array_gives_an_ordinary_name_a_second_line():
    arrays = tuple(array.evolve(name="LDS-STORAGE-001") for array in DESIGN.arrays)

    assert words(at_size(DESIGN.evolve(arrays=arrays), 20), "array-p") == ["LDS-STORAGE-", "001"]


def test_a_switch_is_as_wide_as_an_ordinary_name():
    design = SAMPLES["three-variants-one-plus-one"]
    design = design.evolve(switches=tuple(switch.evolve(name="LDS-CORESW-0001") for switch in design.switches))

    assert "LDS-CORESW-0001" not in cut_texts(compose_view(design, View.NETWORK, RULER, ENGLISH))


def test_paper_names_below_the_diagram_the_vms_that_a_card_only_counts():
    design = with_vms_on_p1("PACS-APP01", "PACS-APP02", "PACS-APP03")
    small, large = at_size(design, 24), at_size(design, 12)

    assert words(with_vm_key(small, design, RULER), "vms:key") == ["P1: PACS-APP01, PACS-APP02, PACS-APP03"]
    assert with_vm_key(large, design, RULER) is large


def test_a_long_name_of_a_vm_is_whole_and_the_vms_that_it_displaces_are_counted():
    long_name = "PRG-SQL-PRODUCTION-REPORTING-01"
    scene = at_size(with_vms_on_p1(long_name, "dc01", "files", "erp-app", "mail"))

    assert words(scene, "vm-01", "vm-02", "vm-03", "vm-04", "p1:more") == [long_name, "dc01", "files", "erp-app", "+1"]


@pytest.mark.parametrize("element_id", ["site-s", "p1", "array-p", "witness", "site-w"])
def test_a_long_name_is_whole_at_every_zoom(element_id):
    name = "Offenbach Ausweichrechenzentrum Süd (H3)"
    design = renamed(DESIGN, element_id, name)

    for least_text in (0, *range(11, 49)):
        assert name.replace(" ", "") in "".join(words(at_size(design, least_text))).replace(" ", ""), least_text


@pytest.mark.parametrize("least_text", [0, 12, 17])
def test_a_crowded_node_names_those_that_fit_and_counts_the_rest(least_text):
    design = with_vms_on_p1(*(f"app-{number}" for number in range(20)))
    scene = at_size(design, least_text)

    named = [vm.id for vm in design.vms if vm.id in scene.by_key]
    boxes = [scene.by_key[key].outline.bounds() for key in (*named, "p1:more")]
    assert named
    assert words(scene, "p1:more") == [f"+{20 - len(named)}"]
    assert all(map(scene.by_key["p1"].bounds.contains, boxes))
    assert not any(first.overlaps(second) for first, second in combinations(boxes, 2))


def test_the_count_never_hides_a_vm_that_is_down():
    design = with_vms_on_p1(*(f"app-{number}" for number in range(20)))

    def with_down(vms):
        return at_size(design, condition=DisplayState(vms={vm.id: VmDisplayState("p1", VmStatus.FAILED) for vm in vms}))

    assert words(with_down(design.vms[-1:]), design.vms[-1].id) == ["app-19"]
    assert words(with_down(design.vms[5:]), "p1:more") == ["5 running,", "15 down"]


def test_the_link_says_a_stated_distance_but_not_the_default():
    assert words(at_size(with_site_distance(DESIGN, 60)), "link-replication:label") == ["synchronous · 60 km"]
    assert "km" not in " ".join(words(at_size(with_site_distance(DESIGN, USUAL_DISTANCE_KM))))


@pytest.mark.parametrize(
    "sample", ["stretch-or-replicate-three-plus-two", "s2d-campus-two-plus-two", "storage-replica-two-plus-two"]
)
def test_every_kind_of_replication_says_the_distance_once(sample):
    assert " ".join(words(at_size(with_site_distance(SAMPLES[sample], 7)))).count("7 km") == 1


@pytest.mark.parametrize("sample", ["three-variants-two-plus-one", "stretch-or-replicate-three-plus-two"])
def test_a_typed_name_of_a_link_is_shown_and_a_generated_one_is_not(sample):
    design = SAMPLES[sample]
    first, *others = design.network_links
    typed = design.evolve(
        network_links=(first.evolve(name="Dark fibre"), *others),
        replication_links=tuple(link.evolve(name="DWDM ring") for link in design.replication_links),
    )

    assert {"Dark fibre", *(link.name for link in typed.replication_links)} <= set(words(at_size(typed)))
    assert {"LAN A", "LAN B", "Replication"}.isdisjoint(words(at_size(design)))


@pytest.mark.parametrize("sample", ["three-variants-two-plus-one", "active-active-two-plus-two"])
def test_the_witness_shows_its_typed_name_and_its_title_stands_for_that_name(sample):
    design = SAMPLES[sample]
    design = design.evolve(witness=design.witness.evolve(name="FSW01"))
    scene = at_size(design)
    witness = scene.by_key[design.witness.id]
    ((_, title),) = texts_in(witness)

    assert words(scene, design.witness.site)[0].startswith(f"FSW01 · {design.name_of(design.witness.site)}")
    assert part_at(design, witness, title.centre, ENGLISH.render).is_name("FSW01")


def test_a_mediator_alone_does_not_look_like_a_witness():
    design = SAMPLES["active-active-two-plus-two"].evolve(witness=None, layout=Layout())
    curves = [getattr(mark, "curve", None) for mark, _ in flattened(drawn(design).marks)]

    assert scales_icon()[0].curve not in curves


def test_a_missing_vote_is_explained_by_what_it_achieves():
    balanced = build(Blueprint(2, 1, WitnessPlace.THIRD, no_votes=("p2",)))
    lopsided = build(Blueprint(2, 1, WitnessPlace.THIRD, no_votes=("s1",)))

    assert "both sites have equal votes" in ENGLISH.render(missing_vote_text(balanced, balanced.node("p2")))
    assert "equal" not in ENGLISH.render(missing_vote_text(lopsided, lopsided.node("s1")))
    assert missing_vote_text(balanced, balanced.node("p1")) is None


@pytest.mark.slow
def test_a_small_diagram_keeps_the_distance_and_the_words_of_a_note():
    design = annotated(with_site_distance(DESIGN, 60))
    note = design.notes[0].evolve(text="Dark fibre over two routes, ordered for March")
    scene = at_size(design.evolve(notes=(note, *design.notes[1:])), 26)

    assert "60 km" in " ".join(words(scene, "link-replication:label"))
    assert note.text not in cut_texts(scene)
    assert " ".join(words(scene, note.id)) == note.text


@pytest.mark.parametrize("name", ["P2", "PRG-HV-NODE02"])
def test_a_missing_vote_costs_a_card_none_of_its_facts(name):
    def card(votes):
        nodes = tuple(node.evolve(name=name, votes=votes) if node.id == "p2" else node for node in DESIGN.nodes)
        return words(at_size(DESIGN.evolve(nodes=nodes), 14), "p2")

    assert sorted(card(0)) == sorted([*card(1), "no vote"])


def test_one_long_name_among_many_does_not_crowd_the_chips():
    short_names = [f"VM-0{number}" for number in range(2, 10)]
    usual = at_size(with_vms_on_p1("VM-01", *short_names), 14)
    scene = at_size(with_vms_on_p1("NIS-Databaze-Produkce", *short_names), 14)

    chip, usual_chip = scene.by_key["vm-01"].outline.bounds(), usual.by_key["vm-01"].outline.bounds()
    assert words(scene, "vm-01") == ["NIS-Databaze-Produkce"]
    assert (chip.x, chip.y, chip.height) == (usual_chip.x, usual_chip.y, usual_chip.height)
