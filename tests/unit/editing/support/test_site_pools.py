"""Draw and edit Storage Spaces Direct as a site's storage. Two nodes keep two copies, and more keep three."""

import random
from functools import cache
from itertools import permutations

import pytest

from designer.base.errors import EditRefused
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.copying.duplicate import CopyBeside
from designer.editing.support.new_elements import ElementKind
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.witness import WitnessKind
from designer.planning.platforms import platform_of
from designer.planning.storage_choice import usual_choice
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.property.test_drawing_by_hand import DESIGN, SITES, drawing, empty, errors, finished
from tests.property.test_drawing_unstretched import assert_unstretched, parts

POOLED = ("none-s2d", "hyper-v-replica-s2d", "hyper-v-replica-s2d-primary", "other-replication-s2d-secondary")
ADD_NODE = AddElement(DESIGN, ElementKind.NODE, inside="site-p", wired=True)


@cache
def stages(storage: str, primary: int = 2, secondary: int = 2, seed: int = 0) -> tuple[Project, ...]:
    product = product_named(storage)
    drops = [
        drop
        for drop in parts(primary, 0 if product.is_for_one_site else secondary)
        if drop.kind is not ElementKind.ARRAY or SITES[drop.inside] not in product.pooled_sites
    ]
    return tuple(drawing(empty(Era.W2025, product), drops, random.Random(seed)))


def copies(project: Project) -> dict[str, int]:
    return {pool.site: pool.copies for pool in project.design(DESIGN).pools}


@pytest.mark.every_case
@pytest.mark.parametrize("storage", POOLED[:3])
def test_the_steps_alone_lead_to_a_pool_and_to_no_array(storage):
    project = finished(empty(Era.W2025, product_named(storage)))
    design = project.design(DESIGN)

    assert (copies(project), design.arrays, errors(project)) == ({"site-p": 2}, (), [])
    assert design.witness.kind is not WitnessKind.DISK
    assert row(design, "node:p1").verdict.outcome is Outcome.L


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, 4))])
@pytest.mark.parametrize("storage", POOLED)
def test_any_order_gives_each_cluster_its_own_storage(storage, seed):
    project = stages(storage, 3, 2, seed)[-1]
    design = project.design(DESIGN)

    assert (finished(project), errors(project)) == (project, [])
    assert copies(project).items() <= {"site-p": 3, "site-s": 2}.items()
    assert_unstretched(design)
    for node in design.nodes:
        is_pooled = SITES[node.site] in product_named(storage).pooled_sites
        assert (node.site in copies(project), node.drives >= 4, not project.designs[0].san_links_of(node.id)) == (
            is_pooled,
        ) * 3


@pytest.mark.every_case
@pytest.mark.parametrize("adding", [ADD_NODE, CopyBeside(DESIGN, "p1", 200, 0)], ids=["added", "copied"])
@pytest.mark.parametrize("storage", POOLED[:2])
def test_the_pool_goes_with_the_cluster_and_returns_with_it(storage, adding):
    two = RemoveElements(DESIGN, ("p3",)).apply(stages(storage, 3, 1)[-1])
    one = RemoveElements(DESIGN, ("p2",)).apply(two)
    again = adding.apply(one)
    three = adding.apply(again)

    assert [copies(project).get("site-p") for project in (two, one, again, three)] == [2, None, 2, 3]
    assert [errors(project) for project in (two, one, again, three)] == [[]] * 4
    assert [bool(it.design(DESIGN).node("p1").pool_reserve_mib) for it in (one, again)] == [False, True]
    assert all(vm.luns for vm in again.design(DESIGN).vms)


@pytest.mark.every_case
def test_a_third_node_ends_a_nested_mirror_and_a_czech_label_follows():
    design = SetProperty(DESIGN, "pool-p", "copies", 4).apply(stages("none-s2d")[-1]).design(DESIGN)

    project = ADD_NODE.apply(Project(designs=(design.evolve(label="2, jedna lokalita (S2D)"),)))

    assert (copies(project), project.design(DESIGN).label) == ({"site-p": 3}, "3+0 lokální S2D")


@pytest.mark.every_case
def test_a_deleted_pool_is_a_step_again():
    generated = Project(designs=(stages("hyper-v-replica-s2d", 2, 1)[-1].design(DESIGN).evolve(platform=None),))

    project = finished(RemoveElements(DESIGN, ("pool-p",)).apply(generated))

    assert (copies(project), errors(project)) == ({"site-p": 2}, [])


@pytest.mark.every_case
def test_the_site_with_the_pool_takes_no_array():
    project = stages("hyper-v-replica-s2d-primary")[-1]

    with pytest.raises(EditRefused, match="own drives"):
        AddElement(DESIGN, ElementKind.ARRAY, inside="site-p", wired=True).apply(project)


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new"), list(permutations((*POOLED, "none", "other-replication", "activecluster"), 2)))
def test_the_platform_can_change_at_any_time(old, new):
    *half_drawn, whole = stages(old)
    changed = [SetPlatform(DESIGN, Platform(era=Era.W2025, storage=new)).apply(it) for it in (*half_drawn[1::4], whole)]
    changed.append(ChangeStorage(DESIGN, usual_choice(product_named(new), 2, 2)).apply(whole))

    for project in map(finished, changed):
        assert platform_of(project.design(DESIGN)).storage == new
        assert [str(error.message) for error in errors(project)] == []
