"""Drop the elements of a cluster in any order: the result fails like the wizard's, and no error is a dead end."""

import random
from collections.abc import Iterator
from copy import replace

import pytest

from designer.analysis.finding import Finding, Severity
from designer.analysis.run import analyse
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.fixes import fix_for
from designer.editing.next_steps import next_steps
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import StorageProduct
from designer.planning.advice import advised, products_for, todays_blueprint
from designer.planning.blueprint import WitnessPlace, build
from designer.planning.network.san import usual_san
from designer.planning.storage_choice import runs_on, usual_choice
from designer.planning.storage_plans import plan_for
from designer.resilience.evaluation.matrix import matrix
from tests.support.drawn_variants import with_outlined_parts

DESIGN = "design-1"
SITES = {"site-p": SiteRole.PRIMARY, "site-s": SiteRole.SECONDARY}


def cases(*quick: str) -> list:
    """Four seeds for every product; the first seed of the named products is quick."""
    return [
        pytest.param(
            product, seed, id=f"{product.id}-{seed}", marks=() if product.id in quick and not seed else pytest.mark.slow
        )
        for product in OFFERED
        for seed in range(4)
    ]


def drops(product: StorageProduct, primary: int, secondary: int, vm_hosts: list[str]) -> list[AddElement]:
    def drop(kind: ElementKind, inside: str | None = None, role: SiteRole | None = None) -> AddElement:
        return AddElement(DESIGN, kind, inside=inside, role=role, wired=True)

    return [
        *(drop(ElementKind.SITE, role=role) for role in SITES.values()),
        *(drop(ElementKind.NODE, site) for site in ["site-p"] * primary + ["site-s"] * secondary),
        *(drop(ElementKind.ARRAY, site) for site in SITES if product.array is not None),
        *(drop(ElementKind.VM, node) for node in vm_hosts),
        drop(ElementKind.WITNESS),
    ]


def drawing(project: Project, waiting: list[AddElement], chance: random.Random) -> Iterator[Project]:
    """Yield the project after each drop, in a random order in which every element has its host."""
    while ready := [drop for drop in waiting if drop.inside is None or drop.inside in project.design(DESIGN).by_id]:
        drop = chance.choice(ready)
        waiting.remove(drop)
        project = revise(project, drop).project
        yield project


def empty(era: Era, product: StorageProduct) -> Project:
    return AddEmptyDesign(platform=Platform(era=era, storage=product.id)).apply(Project())


def errors(project: Project) -> list[Finding]:
    return [finding for finding in analyse(project.design(DESIGN)) if finding.severity is Severity.ERROR]


def finished(project: Project) -> Project:
    """Press the button of the first open step until there is none."""
    for _ in range(8):
        step = next((step for step in next_steps(project.design(DESIGN)) if step.is_due), None)
        if step is None:
            return project
        assert step.command is not None, step.id
        project = revise(project, step.command).project
    pytest.fail("the next steps do not end")


def outcomes(design: Design) -> dict[str, object]:
    return {row.event: (row.verdict.outcome, row.verdict.data_loss, row.verdict.not_started) for row in matrix(design)}


def recovery_times_s(design: Design) -> dict[str, float]:
    return {row.event: (row.verdict.rto_us or 0) / 1e6 for row in matrix(design)}


@pytest.mark.sweep
@pytest.mark.parametrize(("product", "seed"), cases("activecluster", "s2d-campus", "srdf-ce"))
def test_any_order_fails_like_the_wizards_design(product: StorageProduct, seed: int) -> None:
    chance, era = random.Random(f"{product.id}{seed}"), product.usual_era
    shape = chance.choice([shape for shape in ((1, 1), (2, 2), (2, 1)) if plan_for(product).allows(*shape)])
    usual = replace(todays_blueprint(), primary=shape[0], secondary=shape[1], vms=4, era=era, mix=None)
    usual = replace(usual, san=usual_san(product))
    storage, spread = usual_choice(product, *shape), chance.random() < 0.5
    wizards = build(advised(replace(usual, storage=storage, spread=spread, witness=WitnessPlace.THIRD)))

    *_, project = drawing(empty(era, product), drops(product, *shape, [vm.node for vm in wizards.vms]), chance)
    project = with_outlined_parts(project)

    assert finished(project) is project
    assert errors(project) == []
    assert outcomes(project.design(DESIGN)) == outcomes(wizards)
    # The order of the owners may differ, and each of the four VMs that a node starts takes it one more second.
    assert recovery_times_s(project.design(DESIGN)) == pytest.approx(recovery_times_s(wizards), abs=3)


@pytest.mark.slow
@pytest.mark.parametrize(("product", "seed"), cases("srdf-ce"))
def test_no_half_drawn_design_is_a_dead_end(product: StorageProduct, seed: int) -> None:
    chance = random.Random(f"{product.id}{seed}")
    era = chance.choice([era for era in Era if runs_on(product, era)])
    for project in drawing(empty(era, product), drops(product, 2, 1, ["p1", "p2", "s1"]), chance):
        for error in errors(project):
            fix = fix_for(project, DESIGN, error.rule, error.subjects)
            assert fix is not None, (error.rule, error.message)
            left = [(other.rule, other.subjects) for other in errors(fix.apply(project))]
            assert (error.rule, error.subjects) not in left
        assert [error.rule for error in errors(finished(project))] == []


@pytest.mark.slow
@pytest.mark.parametrize(("product", "seed"), cases("s2d-campus"))
def test_the_platform_can_change_at_any_time(product: StorageProduct, seed: int) -> None:
    chance = random.Random(f"{product.id}{seed}")
    era = chance.choice(list(Era))
    wanted = Platform(era=era, storage=chance.choice(products_for(era)).id)
    for project in drawing(empty(product.usual_era, product), drops(product, 2, 2, ["p1", "s1"]), chance):
        done = finished(SetPlatform(DESIGN, wanted).apply(project))
        assert done.design(DESIGN).eras == {era}
        assert {lun.technology for lun in done.design(DESIGN).luns if lun.r2 or lun.csv} == {wanted.product.technology}
        assert [error.rule for error in errors(done)] == []
