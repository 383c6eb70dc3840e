"""A product brings its arrays and licences, and another array family gets one offer that mends everything."""

from functools import cache

import pytest

from designer.analysis.finding import Finding, Severity
from designer.analysis.run import analyse
from designer.editing.commands.connections import Connect
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement
from designer.editing.commands.properties import SetProperty
from designer.editing.fixes import fix_for
from designer.editing.hardware.change_lines import main_changes
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.model.array import ArrayFamily, ReplicationLicence
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.products import needed_licences
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVE_ACTIVE, MIRRORVIEW_CE, OFFERED, SRDF_CE
from designer.model.storage.product import StorageProduct
from designer.planning.platforms import configured_platform
from tests.support.drawn_variants import with_outlined_parts
from tests.support.edits import edited
from tests.support.shipped import sample_project

ID = "drawn"
WITH_ARRAYS = [product for product in OFFERED if product.array]
NAMED_FAMILIES = [family for family in ArrayFamily if family is not ArrayFamily.OTHER]
OFFERS = {"ST01", "ST02", "ST03", "ST38", "ST60"}


def add(kind: ElementKind, inside: str | None = None) -> AddElement:
    return AddElement(ID, kind, inside=inside, wired=True)


def choose(family: ArrayFamily, *array_ids: str) -> list[Command]:
    return [SetProperty(ID, array_id, "family", family) for array_id in array_ids]


ARRAY_P, ARRAY_S = add(ElementKind.ARRAY, "site-p"), add(ElementKind.ARRAY, "site-s")
LINK = Connect(ID, "array-p", "array-s")
VMS = [add(ElementKind.VM, "site-p"), add(ElementKind.VM, "site-s")]


@cache
def with_nodes(product: StorageProduct) -> Project:
    platform = SetPlatform(ID, Platform(era=product.usual_era, storage=product.id))
    sites = [add(ElementKind.SITE)] * 2
    nodes = [add(ElementKind.NODE, site_id) for site_id in ("site-p", "site-s")] * 2
    empty = Project(designs=(Design(id=ID, label="2+2"),))
    return edited(empty, platform, *sites, *nodes, add(ElementKind.WITNESS))


@cache
def complete(product: StorageProduct) -> Project:
    return with_outlined_parts(edited(with_nodes(product), ARRAY_P, ARRAY_S, *VMS))


def errors_and_offers(project: Project) -> list[Finding]:
    findings = analyse(project.designs[0])
    return [finding for finding in findings if finding.severity is Severity.ERROR or finding.rule in OFFERS]


def mended(project: Project) -> Project:
    (finding,) = errors_and_offers(project)
    return edited(project, fix_for(project, project.designs[0].id, finding.rule, finding.subjects))


def assert_is_sound(project: Project, family: ArrayFamily) -> None:
    design = project.designs[0]
    assert errors_and_offers(project) == []
    assert family in {array.family for array in design.arrays}
    assert {array.family for array in design.arrays} <= configured_platform(design).product.families
    assert design.platform == configured_platform(design)
    for array in design.arrays:
        assert array.licences == needed_licences(design, array.id)


@pytest.mark.parametrize("product", WITH_ARRAYS, ids=lambda product: product.id)
def test_a_product_brings_its_arrays_and_licences(product):
    for before in (with_nodes(product), *map(complete, (SRDF_CE, ACTIVE_ACTIVE))):
        platform = SetPlatform(ID, Platform(era=before.designs[0].platform.era, storage=product.id))
        arrays = () if before.designs[0].arrays else (ARRAY_P, ARRAY_S, LINK)

        project = edited(before, platform, *arrays, *VMS)

        assert errors_and_offers(project) == []
        assert all(array.family in (product.families or ArrayFamily) for array in project.designs[0].arrays)


@pytest.mark.every_case
@pytest.mark.parametrize("family", NAMED_FAMILIES)
@pytest.mark.parametrize("product", WITH_ARRAYS, ids=lambda product: product.id)
def test_another_family_gets_one_offer_that_mends_everything(product, family):
    orders = [
        edited(complete(product), *choose(family, "array-p")),
        edited(complete(product), *choose(family, "array-s")),
        edited(with_nodes(product), ARRAY_P, *choose(family, "array-p"), ARRAY_S, LINK, *VMS),
        edited(with_nodes(product), ARRAY_P, ARRAY_S, LINK, *choose(family, "array-p", "array-s")),
        edited(with_nodes(product), ARRAY_P, ARRAY_S, *choose(family, "array-p", "array-s"), LINK, *VMS),
    ]
    takes_any_array = not product.families and product is not ACTIVE_ACTIVE

    for project in orders:
        assert family in {array.family for array in project.designs[0].arrays}
        assert configured_platform(project.designs[0]).product == product
        if takes_any_array or family in product.families:
            assert errors_and_offers(project) == []
        else:
            assert_is_sound(edited(mended(project), *VMS), family)


@pytest.mark.parametrize("product", [SRDF_CE, MIRRORVIEW_CE], ids=lambda product: product.id)
def test_an_array_of_an_unlisted_family_is_offered_the_generic_product(product):
    after = mended(edited(complete(product), *choose(ArrayFamily.OTHER, "array-s")))

    assert errors_and_offers(after) == []
    assert configured_platform(after.designs[0]).product == ACTIVE_ACTIVE


@pytest.mark.parametrize("product", [SRDF_CE, MIRRORVIEW_CE], ids=lambda product: product.id)
def test_another_mode_brings_its_licence_unless_the_client_owns_the_array(product):
    project = edited(complete(product), SetProperty(ID, "array-s", "owned", value=True))

    project = edited(project, SetProperty(ID, project.designs[0].luns[0].id, "mode", "async"))

    assert [finding.subjects for finding in errors_and_offers(project) if finding.rule == "ST20"] == [("array-s",)]


def test_the_partner_gets_the_chosen_model():
    project = edited(
        complete(SRDF_CE), *choose(ArrayFamily.VNX, "array-s"), SetProperty(ID, "array-s", "model", "VNX5400")
    )

    assert [array.model for array in mended(project).designs[0].arrays] == ["VNX5400", "VNX5400"]


def test_the_notices_name_the_product_of_the_header():
    without_vms = edited(
        with_nodes(SRDF_CE), ARRAY_P, ARRAY_S, LINK, *choose(ArrayFamily.CLARIION, "array-p", "array-s")
    )
    with_vms = edited(without_vms, *VMS)

    assert "Storage product" not in " ".join(map(str, main_changes(without_vms.designs[0], with_vms.designs[0])))
    for project in (without_vms, with_vms):
        first_line = main_changes(project.designs[0], mended(project).designs[0])[0]
        assert str(first_line) == "Storage product: SRDF/CE → MirrorView/CE"


def test_choosing_the_product_that_the_arrays_need_is_the_same_as_the_fix():
    project = edited(complete(SRDF_CE), *choose(ArrayFamily.CLARIION, "array-p", "array-s"))

    chosen = edited(project, SetPlatform(ID, Platform(era=SRDF_CE.usual_era, storage=MIRRORVIEW_CE.id)))

    assert chosen == mended(project)
    assert {array.licences for array in chosen.designs[0].arrays} == {(ReplicationLicence.MIRRORVIEW_S,)}


def test_the_fix_changes_only_the_enabler_of_the_article():
    project = sample_project("article")
    for design in project.designs:
        after = fix_for(project, design.id, "ST01", ("array-p", "array-s")).apply(project).design(design.id)

        enabler = design.cluster.enabler.evolve(product=MIRRORVIEW_CE.enabler)
        assert after == design.evolve(cluster=design.cluster.evolve(enabler=enabler))
