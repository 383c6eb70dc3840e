"""A node that is added in any way continues its site's names, and may own what its peers may."""

import pytest

from designer.editing.commands.elements import AddElement
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.copying.duplicate import CopyElements
from designer.editing.support.new_elements import ElementKind
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVECLUSTER
from tests.support.product_designs import design_on
from tests.support.unstretched import replicated

NAMES = {"p1": "OLD-01", "p2": "PRG-HV09", "s1": "BRN-HV01", "s2": "BRN-HV02"}


@pytest.mark.parametrize("build", [lambda: design_on(ACTIVECLUSTER), lambda: replicated(2, 2)])
@pytest.mark.parametrize(
    "add",
    [
        lambda design: AddElement(design.id, ElementKind.NODE, inside="site-p", wired=True),
        lambda design: CopyElements(design.id, ("p1",)),
        lambda design: Paste(design.id, copy(design, ("s1",)), inside="site-p"),
    ],
)
def test_an_added_node_is_named_and_owns_like_its_peers(build, add):
    design = build()
    design = design.evolve(nodes=tuple(node.evolve(name=NAMES[node.id]) for node in design.nodes))

    (after,) = add(design).apply(Project(designs=(design,))).designs

    assert after.node("p3").name == "PRG-HV10"
    assert all("p3" in group.possible_owners and "p3" in group.preferred_owners[:3] for group in after.groups)


def test_one_renamed_node_of_three_starts_no_series():
    design = replicated(3, 2)
    design = design.evolve(nodes=(design.nodes[0].evolve(name="OLD-01"), *design.nodes[1:]))

    (after,) = AddElement(design.id, ElementKind.NODE, inside="site-p").apply(Project(designs=(design,))).designs

    assert after.node("p4").name == "P4"
