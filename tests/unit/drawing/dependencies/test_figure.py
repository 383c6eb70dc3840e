"""The drawn dependency tree stays readable for any dependencies among fifteen resources."""

from itertools import combinations
from random import Random

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.dependencies.figure import DependencyItem, tree_figure
from designer.drawing.dependencies.tree import Dependency, DependencyTree, ResourceBox
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import text_bounds, texts_of
from designer.drawing.graphics.ruler import BundledRuler

LETTERING = Lettering(BundledRuler(), ENGLISH)
LONG = "Služba pro zálohování účetních dokladů pobočky Žďár nad Sázavou"


def random_tree(seed: int) -> DependencyTree:
    chance, resources = Random(seed), list[ResourceBox]()
    for number in range(1, 16):
        earlier = [resource.id for resource in resources]
        clauses = {
            tuple(sorted(chance.sample(earlier, min(len(earlier), chance.randint(1, 3)))))
            for _ in range(chance.randint(0, 2) if earlier else 0)
        }
        needs, key = tuple(map(Dependency, sorted(clauses))), f"r{number}"
        resources.append(ResourceBox(key, key, LONG[: chance.randint(3, 63)], "Generic Service", number, False, needs))
    return DependencyTree(tuple(resources))


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("seed", range(12))
def test_nothing_overlaps_and_providers_lie_below(seed):
    tree = random_tree(seed)
    scene = tree_figure(LETTERING, tree).scene
    solid = [item for item in scene.items if not item.is_line]
    points = [point for item in scene.items if item.is_line for point in item.outline.flattened()[0]]

    assert not any(first.bounds.overlaps(second.bounds) for first, second in combinations(solid, 2))
    for item in solid:
        inside = item.bounds.grown(-1.5)
        assert not any(map(inside.holds, points))
        assert all(item.outline.bounds().contains(text_bounds(text)) for text, _ in texts_of(item.marks))
    for resource in tree.resources:
        own = scene.by_key[DependencyItem("box", resource.id).key].bounds
        assert all(scene.by_key[DependencyItem("box", other).key].bounds.y > own.bottom for other in resource.providers)


def test_junctions_carry_their_words():
    providers = tuple(ResourceBox(key, key, key, "", number) for number, key in enumerate("abc", start=1))
    top = ResourceBox("d", "d", "d", "", 4, dependencies=(Dependency(("a", "b")), Dependency(("c",))))
    scene = tree_figure(LETTERING, DependencyTree((*providers, top))).scene

    words = [
        next(texts_of(scene.by_key[part.key].marks))[0].text
        for part in (DependencyItem("and", "d"), DependencyItem("or", "d", 0))
    ]

    assert words == ["AND", "OR"]
