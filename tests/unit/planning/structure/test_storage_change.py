"""Generated designs fit their product, and any design can change its product."""

from copy import replace

import pytest

from designer.assets.samples import sample
from designer.base.errors import DesignerError
from designer.model.era import Era
from designer.model.layout import Place
from designer.model.note import Note, Waiver
from designer.model.products import products_of
from designer.model.storage.catalogue import ACTIVECLUSTER, OFFERED, S2D_CAMPUS, SRDF_CE, STORAGE_REPLICA
from designer.model.storage.product import HostPaths
from designer.model.workload import WorkloadKind
from designer.model.write_load import write_load
from designer.persistence.codec import decode
from designer.planning.advice import advised, check_fit, todays_blueprint
from designer.planning.arithmetic.packing import apportion, drives_for, memory_step_mib, volume_size_gib
from designer.planning.arithmetic.vm_mix import GENERAL, LARGE, MEDIUM, SMALL
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.reshape import Shape, reshape, shapes
from designer.planning.sizing.nodes import Margins
from designer.planning.storage_choice import MediatorPlace, StorageChoice, storage_choice_of, usual_choice
from designer.planning.storage_plans import plan_for
from designer.planning.structure.storage_change import with_storage
from designer.planning.variants import variant_of
from tests.support.blueprints import built
from tests.support.judging import error_rules

each_product = pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)


def made(product, nodes=2, **changes):
    usual = Blueprint(
        nodes, nodes, WitnessPlace.THIRD, era=product.usual_era, storage=usual_choice(product, nodes, nodes)
    )
    return built(advised(replace(usual, **changes)))


@pytest.mark.sweep(every=7)
@each_product
@pytest.mark.parametrize("nodes", [1, 3])
def test_new_design_has_no_error_and_reports_its_choice(product, nodes):
    nodes = plan_for(product).wanted_nodes([nodes])
    design = made(product, nodes, vms=20, mix=GENERAL, spread=True)

    assert error_rules(design) == []
    assert storage_choice_of(design) == usual_choice(product, nodes, nodes)
    assert with_storage(design, storage_choice_of(design)) == design


@pytest.mark.sweep(every=28)
@each_product
@pytest.mark.parametrize("old", [ACTIVECLUSTER, STORAGE_REPLICA, S2D_CAMPUS, SRDF_CE], ids=lambda old: old.id)
def test_product_changes_without_an_error(old, product):
    before = made(old, spread=True)

    after = with_storage(before, usual_choice(product, 2, 2))

    assert products_of(after) == (product,)
    assert [(vm.id, vm.node) for vm in after.vms] == [(vm.id, vm.node) for vm in before.vms]
    assert len(after.luns) == len(made(product).luns)
    assert error_rules(after) == []


def test_vms_are_dealt_round_the_csvs_and_keep_them():
    design = made(ACTIVECLUSTER)

    assert [vm.luns[0] for vm in design.vms] == ["lun-01", "lun-02", "lun-03", "lun-04", "lun-01", "lun-02"]
    assert with_storage(design, StorageChoice(S2D_CAMPUS)).vms == design.vms


@pytest.mark.parametrize("product", [STORAGE_REPLICA, SRDF_CE], ids=lambda product: product.id)
def test_one_sided_volume_has_its_source_at_the_site_of_its_vms(product):
    design = made(product, primary=4, secondary=2, vms=9, spread=True)

    sites = [design.node(vm.node).site for vm in design.vms]
    assert (sites.count("site-p"), sites.count("site-s")) == (6, 3)
    assert [design.array(design.lun(vm.luns[0]).writable_array).site for vm in design.vms] == sites


def test_hardware_follows_the_version_but_plain_defaults_stay():
    plain, today = built(Blueprint(2, 1, era=Era.W2025)), built(todays_blueprint())

    assert plain.nodes[0].cpu_family == "Xeon Gold 6500"
    assert (plain.replication_links[0].rate_mbit, plain.network_links[0].rate_mbit) == (4000, 1000)
    assert plain.nodes[0].memory_mib == 96 * 1024
    assert {nic.rate_mbit for nic in today.nodes[0].nics} == {25_000}
    assert today.network_links[0].rtt_us == 20 * 10 + 100


def test_users_design_keeps_what_still_applies():
    design = decode(sample("article").content, "article").main_design()
    role = design.vms[4].evolve(kind=WorkloadKind.FILE_SERVER, network_name="FS")
    moved = Place(element="p1", x=8, y=400)
    design = design.evolve(
        vms=(*design.vms[:4], role, design.vms[5]),
        luns=tuple(lun.evolve(write_mib_s=10.0) for lun in design.luns),
        nodes=tuple(node.evolve(preset="R760") for node in design.nodes),
        notes=(Note(id="note", text="Slow", about="lun-01"),),
        waivers=(Waiver(rule="ST16", subjects=("lun-06",), reason="Known"), Waiver(rule="QU14", reason="Known")),
        layout=design.layout.with_places(moved),
    )

    after = with_storage(design, StorageChoice(ACTIVECLUSTER, 2, HostPaths.LOCAL, MediatorPlace.CLOUD))

    own = after.lun(after.vm(role.id).luns[0])
    assert (own.name, own.csv, own.r1.size_gib) == ("LUN file-01", False, 900)
    assert [write_load(after).of_luns([lun]).average_mib_s for lun in after.luns if lun.csv] == [30.0, 20.0]
    assert after.layout.place_of("p1") == moved
    assert {node.preset for node in after.nodes} == {"R760"}
    assert [array.name for array in after.arrays] == ["Array P", "Array S"]
    assert (after.notes[0].about, [waiver.rule for waiver in after.waivers]) == (None, ["QU14"])
    assert (after.mediator.site, len(after.witness_paths)) == (None, 2)


@pytest.mark.every_case
def test_other_ids_are_used_as_they_are():
    text = made(SRDF_CE).model_dump_json()
    for old, new in (
        ("site-p", "prague"),
        ("site-s", "brno"),
        ("array-p", "emc-1"),
        ("array-s", "emc-2"),
        ("lun-0", "d"),
    ):
        text = text.replace(f'"{old}', f'"{new}')
    design = type(made(SRDF_CE)).model_validate_json(text)

    after = with_storage(design, StorageChoice(ACTIVECLUSTER))

    assert {lun.arrays for lun in after.luns} == {frozenset({"emc-1", "emc-2"})}
    assert error_rules(after) == error_rules(with_storage(after, StorageChoice(S2D_CAMPUS))) == []


def test_third_site_leaves_with_the_mediator_and_a_pool_has_no_disk_witness():
    design = made(ACTIVECLUSTER, witness=WitnessPlace.DISK)

    pooled = with_storage(design, StorageChoice(S2D_CAMPUS))

    assert design.witness.mirrored
    assert [site.name for site in pooled.sites] == ["Rack 1", "Rack 2"]
    assert (pooled.witness.kind, pooled.cluster.quorum.mode) == ("cloud", "node-and-cloud")


def test_reshaping_keeps_mediator_and_uniform_paths():
    design = reshape(made(ACTIVECLUSTER), Shape(3, 3, WitnessPlace.DISK))

    assert (design.mediator.site, len(design.witness_paths), design.witness.mirrored) == ("site-w", 2, True)
    assert {link.id for link in design.san_links} == {link.id for link in made(ACTIVECLUSTER, 3).san_links}


@pytest.mark.every_case
def test_pool_follows_the_node_count():
    small = variant_of(made(S2D_CAMPUS, vms=60, mix=GENERAL), Shape(1, 1, WitnessPlace.THIRD))

    assert (small.pool.copies, small.network_links[0].rate_mbit) == (2, 100_000)  # the port above 2 × 25 Gbit/s
    assert not [rule for rule in error_rules(small) if rule.startswith("SD")]


def test_sweep_varies_the_product_and_keeps_racks_equal():
    design = made(ACTIVECLUSTER)

    found = shapes(design, 2, 2, ("storage-replica", "s2d-campus"))

    assert {shape.label for shape in found if shape.storage == "s2d-campus"} == {"1+1", "2+2"}
    assert products_of(reshape(design, found[0])) == (STORAGE_REPLICA,)
    with pytest.raises(DesignerError, match="needs Windows Server 2025"):
        shapes(built(Blueprint(1, 1)), 1, 1, ("s2d-campus",))


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"era": Era.W2022}, "needs Windows Server 2025"),
        ({"primary": 3}, "equal racks"),
        ({"witness": WitnessPlace.DISK}, "no disk witness"),
    ],
)
def test_misfit_is_refused(changes, words):
    with pytest.raises(DesignerError, match=words):
        check_fit(replace(Blueprint(2, 2, era=Era.W2025, storage=StorageChoice(S2D_CAMPUS, copies=4)), **changes))


def test_four_copies_fit_one_node_in_each_rack():
    blueprint = Blueprint(1, 1, era=Era.W2025, storage=StorageChoice(S2D_CAMPUS, copies=4))
    check_fit(blueprint)

    assert built(blueprint).pool.copies == 4


def test_racks_have_no_preferred_site_and_sites_get_theirs_back():
    racks = built(Blueprint(2, 2, era=Era.W2025, storage=StorageChoice(S2D_CAMPUS)))

    assert racks.cluster.quorum.preferred_site is None
    assert with_storage(racks, StorageChoice(STORAGE_REPLICA)).cluster.quorum.preferred_site == "site-p"


def test_sizes_by_arithmetic():
    sizes = GENERAL.sizes(120)

    assert [sizes.count(size) for size in (SMALL, MEDIUM, LARGE)] == [72, 36, 12]
    # 1,248 GiB on three nodes with 10 % free are 462 GiB each.
    assert (
        memory_step_mib(Margins(0, 10, 4).need(made(ACTIVECLUSTER, vms=120, mix=GENERAL).vms, 3).memory_mib)
        == 512 * 1024
    )
    assert volume_size_gib(4740, shared=True) == 6000
    # Two copies of 10,000 GiB on two nodes fill six drives each, and one is spare.
    assert drives_for(10_000, 2, 2) == (7, 1788)
    assert apportion({"p": 9, "s": 1, "none": 0}, 3) == ("p", "s", "p")
