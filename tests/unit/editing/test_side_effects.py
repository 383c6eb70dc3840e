"""What an edit did beyond what was asked for."""

import pytest

from designer.editing.commands.connections import Connect
from designer.editing.commands.elements import AddElement, RemoveElements, RenameElement
from designer.editing.commands.properties import MoveVms, SetVote
from designer.editing.commands.variants import AddEmptyDesign, RenameDesign
from designer.editing.edit_request import edit_request
from designer.editing.revision.revise import revise
from designer.editing.side_effects import EditEffects, edit_effects, effects_text, has_side_effects
from designer.editing.support.new_elements import ElementKind
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVECLUSTER
from tests.support.product_designs import design_on

DESIGN = design_on(ACTIVECLUSTER).evolve(label="2+2")
ID = DESIGN.id


def after(command):
    return command.apply(Project(designs=(DESIGN,))).design(ID)


def test_a_removed_node_takes_its_paths_moves_its_vms_and_renames_the_variant():
    paths, vms = DESIGN.san_links_of("p1"), DESIGN.vms_on("p1")

    effects = edit_effects(DESIGN, after(RemoveElements(ID, ("p1",))))

    assert vms
    assert effects == EditEffects(
        removed=("p1", *(path.id for path in paths)), moved_vms=tuple(vm.id for vm in vms), is_renamed=True
    )


def test_a_vote_is_lost_and_gained():
    without_vote = after(SetVote(ID, "p2", 0))

    assert edit_effects(DESIGN, without_vote) == EditEffects(lost_vote=("p2",))
    assert edit_effects(without_vote, DESIGN) == EditEffects(gained_vote=("p2",))


@pytest.mark.parametrize(
    ("command", "is_announced"),
    [
        (AddElement(ID, ElementKind.VM, wired=True), False),
        (RemoveElements(ID, (DESIGN.vms[0].id,)), False),
        (MoveVms(ID, (DESIGN.vms_on("p1")[0].id,), "p2"), False),
        (SetVote(ID, "p2", 0), False),
        (RenameElement(ID, "p1", "hv-01"), False),
        (RenameDesign(ID, "Offer"), False),
        (AddElement(ID, ElementKind.NODE, wired=True), True),
        (RemoveElements(ID, ("array-s",)), True),
    ],
)
def test_only_what_was_not_asked_for_is_a_side_effect(command, is_announced):
    edited = after(command)

    assert has_side_effects(edit_effects(DESIGN, edited), edit_request(command, DESIGN, edited)) is is_announced


def test_few_elements_are_named_and_many_are_counted():
    few, many = (after(RemoveElements(ID, tuple(vm.id for vm in DESIGN.vms[:count]))) for count in (2, 3))

    assert all(vm.name in str(effects_text(DESIGN, few)) for vm in DESIGN.vms[:2])
    assert "3 VMs" in str(effects_text(DESIGN, many))


def test_the_site_that_makes_room_for_a_third_node_is_listed():
    widened = after(AddElement(ID, ElementKind.NODE, inside="site-p", wired=True))

    assert edit_effects(DESIGN, widened).pushed == ("site-s",)


def test_the_assumed_distance_and_the_networks_of_the_replication_are_listed():
    project = AddEmptyDesign().apply(Project())
    design_id, effects = project.designs[0].id, []
    parts = [(kind, site_id) for kind in (ElementKind.NODE, ElementKind.ARRAY) for site_id in ("site-p", "site-s")]
    commands = [AddElement(design_id, ElementKind.SITE, wired=True)] * 2
    commands += [AddElement(design_id, kind, inside=site_id, wired=True) for kind, site_id in parts]

    for command in (*commands, Connect(design_id, "array-p", "array-s")):
        before, project = project, revise(project, command, design_id).project
        effects.append(edit_effects(before.designs[0], project.designs[0]))

    assert [at for at, effect in enumerate(effects) if effect.assumes_distance] == [1]
    assert set(effects[-1].replanned_networks) == {"iSCSI A", "iSCSI B", "Array replication"}
