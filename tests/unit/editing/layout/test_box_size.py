"""A box keeps the size that the user gives it, and covers nothing."""

from copy import replace
from itertools import combinations

import pytest

from designer.base.errors import EditRefused
from designer.editing.commands.placement import ArrangeDesign, SetLocked
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.surroundings import ResizeBox
from designer.editing.layout import bounds
from designer.editing.layout.shifting import with_boxes_pinned
from designer.editing.revision.revise import revise
from designer.model.design import Design
from designer.planning.reshape import reshape, shape_of
from tests.support.builders import project_of, two_plus_one
from tests.support.edits import applied
from tests.support.surroundings import BACKUP, COPY, FIREWALL, USERS, surrounded

DESIGN = surrounded(two_plus_one())
RECTS = bounds.boxes(DESIGN)


def resizing(box_id, width, height):
    return ResizeBox(DESIGN.id, box_id, RECTS[box_id].x, RECTS[box_id].y, width, height)


def after(*commands):
    return applied(DESIGN, *commands)


def size_of(design, box_id):
    rect = bounds.boxes(design)[box_id]
    return rect.width, rect.height


def overlaps(design: Design):
    """Return the pairs of symbols that meet, apart from a site and its members."""
    rects = bounds.boxes(design)
    nested = {frozenset((site.id, key)) for site in design.sites for key in bounds.members_of(design, site.id)}
    return [(a, b) for a, b in combinations(rects, 2) if rects[a].meets(rects[b]) and frozenset((a, b)) not in nested]


@pytest.mark.parametrize("box", [USERS, FIREWALL, COPY], ids=lambda box: box.name)
@pytest.mark.parametrize("size", [(96, 48), (320, 240), (1200, 160)], ids=str)
def test_the_size_survives_tidy_and_another_number_of_nodes(box, size):
    sized = DESIGN.evolve(
        boxes=tuple(other.evolve(width=size[0], height=size[1]) if other == box else other for other in DESIGN.boxes)
    )
    tidied = ArrangeDesign(DESIGN.id).apply(project_of(sized)).design(DESIGN.id)
    grown = reshape(tidied, replace(shape_of(tidied), secondary=3))

    for design in (sized, tidied, grown):
        assert size_of(design, box.id) == size
        assert overlaps(design) == []


def test_the_size_survives_a_change_of_site():
    design = after(resizing(COPY.id, 304, 120), SetProperty(DESIGN.id, COPY.id, "site", None))

    assert size_of(design, COPY.id) == (304, 120)


def test_a_box_can_be_stretched_over_another_symbol():
    old = RECTS[COPY.id]

    design = after(ResizeBox(DESIGN.id, COPY.id, old.x, old.y - 300, old.width, old.height + 300))

    rect = bounds.boxes(design)[COPY.id]
    assert (rect.x, rect.y, rect.bottom) == (old.x, old.y - 300, old.bottom)
    assert bounds.boxes(design)["array-s"] == RECTS["array-s"]


def test_the_other_variants_get_the_size_and_make_room():
    box = max(FIREWALL, BACKUP, key=lambda box: RECTS[box.id].x)
    pinned = with_boxes_pinned(DESIGN)
    project = project_of(pinned, pinned.evolve(id="other", label="Other"))

    revised = revise(project, resizing(box.id, 408, 200)).project

    for design in revised.designs:
        assert size_of(design, box.id) == (408, 200)
        assert bounds.boxes(design)["site-s"].x > RECTS["site-s"].x
        assert overlaps(design) == []


def test_a_locked_box_keeps_its_size():
    with pytest.raises(EditRefused, match="locked"):
        after(SetLocked(DESIGN.id, (COPY.id,), locked=True), resizing(COPY.id, 304, 120))
