"""Editing what stands around the cluster."""

import pytest

from designer.assets.translations import translator
from designer.base.errors import EditRefused
from designer.editing.commands.connections import AddArrow, Connect, MoveEnd
from designer.editing.commands.elements import AddElement, RemoveElements, RenameElement
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.surroundings import SetBoxIcon
from designer.editing.copying import clipboard
from designer.editing.copying.cut_restore import Cutting
from designer.editing.copying.duplicate import CopyElements
from designer.editing.layout import bounds
from designer.editing.support.new_elements import ElementKind
from designer.model.defaults.names import default_names_in
from designer.model.surroundings import BoxIcon
from tests.support.builders import project_of, two_plus_one
from tests.support.surroundings import ACCESS, BACKUP, COPY, FIREWALL, NIGHTLY, USERS, surrounded

BARE = two_plus_one()
FULL, ID = surrounded(BARE), BARE.id


def edited(design, *commands):
    project = project_of(design, FULL.evolve(id="other", label="Other"))
    for command in commands:
        project = command.apply(project)
    return project.design(ID)


def test_new_ids_avoid_those_of_other_variants():
    pasting = clipboard.Paste(ID, clipboard.copy(FULL, (BACKUP.id, COPY.id)))
    design = edited(BARE, AddElement(ID, ElementKind.BOX), Connect(ID, "p1", "box-5"), pasting)
    assert [(it.id, it.a, it.b) for it in design.arrows] == [("arrow-3", "p1", "box-5"), ("arrow-4", "box-6", "box-7")]


def test_only_a_default_name_follows_the_icon():
    czech = default_names_in(translator("cs"))
    icons = (SetBoxIcon(ID, box.id, BoxIcon.USERS, czech) for box in (FIREWALL, COPY))
    assert [box.name for box in edited(FULL, *icons).boxes[1::2]] == ["Uživatelé", "Backup copy"]


@pytest.mark.parametrize("ends", ["p1 p1", "p1 site-p", "box-1 box-2", "box-1 arrow-2", "box-1 nothing"])
def test_an_arrow_that_could_not_be_seen_is_refused(ends):
    with pytest.raises(EditRefused):
        edited(FULL, AddArrow(ID, *ends.split()))


def test_an_arrow_is_reconnected_reversed_and_left_without_label():
    key = NIGHTLY.id
    design = edited(FULL, MoveEnd(ID, key, COPY.id, "s1"), SetProperty(ID, key, "a", "s1"), RenameElement(ID, key, ""))
    assert design.find(key) == NIGHTLY.evolve(a="s1", b=BACKUP.id, name="")


def test_a_box_takes_its_arrows_along_but_a_site_only_hides_them():
    design = edited(FULL, RemoveElements(ID, (USERS.id, "site-s")))
    assert (design.boxes, design.arrows, design.shown_arrows) == ((FIREWALL, BACKUP, COPY), (NIGHTLY,), ())


def test_cut_and_paste_moves_a_box_with_its_arrow():
    ids = (USERS.id,)
    rest = edited(FULL, RemoveElements(ID, ids))
    design = edited(
        rest, clipboard.Paste(ID, clipboard.cut(FULL, ids), inside="site-s", cutting=Cutting(FULL, rest, ids))
    )
    assert (design.find(USERS.id).site, design.arrows) == ("site-s", (ACCESS, NIGHTLY))


def test_a_pasted_site_does_not_double_the_shared_boxes():
    design = edited(FULL, RemoveElements(ID, ("site-s",)), clipboard.Paste(ID, clipboard.copy(FULL, ("site-s",))))
    assert design.shown_boxes == FULL.boxes


def test_a_copy_dragged_out_of_the_site_is_outside():
    assert edited(FULL, CopyElements(ID, (BACKUP.id,), 0, 600)).find("box-5").site is None


@pytest.mark.parametrize("site_id", ["site-s", None])
def test_a_box_is_drawn_at_the_site_that_is_chosen(site_id):
    design = edited(FULL, SetProperty(ID, BACKUP.id, "site", site_id))
    card = bounds.boxes(design)[BACKUP.id]
    assert getattr(bounds.site_at(design, card.x, card.y), "id", None) == site_id
