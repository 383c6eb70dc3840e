"""A new variant is compared with the others before it has an id of its own."""

from designer.editing.requirements.differences import has_same_vms
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built


def test_designs_with_the_same_id_can_have_other_vms():
    design, larger = built(Blueprint(2, 1, vms=2)), built(Blueprint(2, 1, vms=3))

    assert design.id == larger.id
    assert not has_same_vms(design, larger)
