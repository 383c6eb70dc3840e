"""Adding, moving, copying and removing elements in designs of every storage product."""

import pytest

from designer.base.errors import EditRefused
from designer.editing.commands.connections import Connect
from designer.editing.commands.elements import AddElement, RemoveElements, RenameElement
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.support.new_elements import ElementKind
from designer.model.design import Design
from designer.model.era import Era
from designer.model.products import product_of
from designer.model.storage.catalogue import ACTIVECLUSTER, OFFERED, S2D_CAMPUS, S2D_STRETCH, STORAGE_REPLICA
from designer.model.workload import WorkloadKind
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from tests.support.edits import applied

SHARING = [product for product in OFFERED if product.uses_csv]


def design_on(product):
    return build(Blueprint(2, 2, vms=4, era=Era.W2025, witness=WitnessPlace.CLOUD, storage=StorageChoice(product)))


def arrays_of(design, node_id):
    return {(link.array, link.carried_by) for link in design.san_links_of(node_id)}


@pytest.mark.parametrize("product", SHARING, ids=lambda product: product.id)
def test_a_new_vm_goes_on_a_csv_and_a_new_volume_is_one(product):
    design = design_on(product)

    with_vm = applied(design, AddElement(design.id, ElementKind.VM))
    volume = applied(design, AddElement(design.id, ElementKind.LUN)).luns[-1]
    with_role = applied(design, AddElement(design.id, ElementKind.VM, workload_kind=WorkloadKind.FILE_SERVER))

    assert with_vm.luns == design.luns
    assert design.lun(with_vm.vms[-1].luns[0]).csv
    assert (volume.csv, volume.name, product_of(design, volume)) == (True, "CSV-05", product)
    disk = with_role.lun(with_role.vms[-1].luns[0])
    assert (disk.csv, product_of(with_role, disk)) == (False, product)


def test_a_csv_outlives_its_last_vm():
    design = design_on(ACTIVECLUSTER)

    assert applied(design, RemoveElements(design.id, tuple(vm.id for vm in design.vms))).luns == design.luns


def test_new_pasted_and_moved_nodes_get_uniform_paths():
    design = design_on(ACTIVECLUSTER)

    added = applied(design, AddElement(design.id, ElementKind.NODE, inside="site-p"))
    pasted = applied(design, Paste(design.id, copy(design, ["p1"])))
    moved = applied(design, SetProperty(design.id, "p2", "site", "site-s"))

    primary = {("array-p", None), ("array-s", "link-replication")}
    assert arrays_of(added, "p3") == arrays_of(pasted, "p3") == arrays_of(moved, "p1") == primary
    assert arrays_of(moved, "p2") == {("array-s", None), ("array-p", "link-replication")}


def test_a_node_pasted_into_a_pool_gets_drives():
    pool = design_on(S2D_CAMPUS)

    pasted = applied(pool, Paste(pool.id, copy(design_on(ACTIVECLUSTER), ["p1"])))

    assert pasted.node("p3").drives == pool.node("p1").drives > 0


@pytest.mark.parametrize(
    "product", [ACTIVECLUSTER, STORAGE_REPLICA, S2D_CAMPUS, S2D_STRETCH], ids=lambda product: product.id
)
def test_any_element_can_be_removed(product):
    design = design_on(product)

    for element in design.elements():
        assert element.id not in applied(design, RemoveElements(design.id, (element.id,))).by_id


def test_the_mediator_is_removed_added_renamed_moved_and_pasted():
    design = design_on(ACTIVECLUSTER)
    key = design.id

    bare = applied(design, SetClusterSetting(key, "metro_witness", value=True), RemoveElements(key, ("mediator",)))
    again = applied(
        bare,
        AddElement(key, ElementKind.MEDIATOR),
        RenameElement(key, "mediator", "Arbiter"),
        SetProperty(key, "mediator", "site", "site-p"),
    )

    assert (bare.mediator, bare.cluster.metro_witness) == (None, False)
    assert bare.witness_paths == design.witness_paths, "the cloud witness still uses them"
    assert (again.mediator.name, again.mediator.site) == ("Arbiter", "site-p")
    assert applied(bare, Paste(key, copy(design, ["mediator"]))).mediator == design.mediator


@pytest.mark.parametrize(("product", "reason"), [(ACTIVECLUSTER, "already has"), (S2D_CAMPUS, "Only active-active")])
def test_a_needless_mediator_is_refused(product, reason):
    design = design_on(product)

    with pytest.raises(EditRefused, match=reason):
        applied(design, AddElement(design.id, ElementKind.MEDIATOR))


def test_a_volume_dropped_at_a_site_is_replicated_from_its_pool():
    design = design_on(S2D_STRETCH)

    for inside in ("site-s", "pool-s"):
        volume = applied(design, AddElement(design.id, ElementKind.LUN, inside=inside)).luns[-1]
        assert [side.array for side in volume.copies] == ["pool-s", "pool-p"]


@pytest.mark.parametrize("source", [S2D_STRETCH, S2D_CAMPUS, ACTIVECLUSTER], ids=lambda product: product.id)
def test_a_volume_pasted_into_a_stretch_cluster_lies_in_both_pools(source):
    design = design_on(S2D_STRETCH)

    volume = applied(design, Paste(design.id, copy(design_on(source), ["lun-01"]))).luns[-1]

    assert (volume.arrays, volume.technology) == ({"pool-p", "pool-s"}, S2D_STRETCH.technology)


@pytest.mark.parametrize("target", [None, S2D_STRETCH, S2D_CAMPUS, ACTIVECLUSTER], ids=lambda one: one and one.id)
def test_all_of_a_stretch_cluster_can_be_pasted(target):
    source = design_on(S2D_STRETCH)
    design = design_on(target) if target else Design(id="empty", label="Empty")

    # A design that has both sites takes only what stands in them.
    chosen = source.by_id.keys() - {site.id for site in design.sites}

    pasted = applied(design, Paste(design.id, copy(source, chosen)))

    assert len(pasted.vms) == len(design.vms) + 4
    assert [pool.site for pool in pasted.pools] == ([None] if target is S2D_CAMPUS else ["site-p", "site-s"])


def test_the_pools_can_be_linked_again():
    design = design_on(S2D_STRETCH)

    linked = applied(design, RemoveElements(design.id, ("link-replication",)), Connect(design.id, "pool-p", "pool-s"))

    assert [(link.a, link.b, link.protocol.value) for link in linked.replication_links] == [("pool-p", "pool-s", "smb")]
