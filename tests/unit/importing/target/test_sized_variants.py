"""Variants sized for an inventory, against hand arithmetic."""

import re
from collections import Counter
from copy import replace

import pytest

from designer.base.errors import DesignerError
from designer.editing.commands.importing import ImportDesign
from designer.importing.composition import compose
from designer.importing.draft import ImportOptions
from designer.importing.inventory import Host, Inventory, Machine, Origin
from designer.importing.reimport import known_in
from designer.importing.target.proposal import preview
from designer.importing.target_options import Target
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.storage.catalogue import OFFERED
from designer.model.workload import StartPriority
from designer.model.write_load import write_load
from designer.persistence.codec import decode
from designer.planning.arithmetic.hardware import NodeSize
from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_plans import plan_for
from designer.resilience.evaluation.matrix import row
from tests.support.commands import in_process
from tests.support.judging import error_rules

GIB = 1024


def vm(name, gib=16, vcpus=4, disk_gib=200, **more):
    return Machine(name, host="old", processors=vcpus, memory_mib=gib * GIB, disk_mib=disk_gib * GIB, **more)


def inventory(machines):
    return Inventory(Origin("List"), machines=tuple(machines))


def equal(count, **sizes):
    return inventory(vm(f"app{n}", **sizes) for n in range(count))


def mixed(count):
    sizes = ((2, 1, 40), (4, 2, 80), (8, 2, 120), (16, 4, 300), (4, 2, 60), (48, 8, 1500), (8, 4, 100))
    priorities = (None, StartPriority.NONE, StartPriority.HIGH)
    usual = (vm(f"app{n}", *sizes[n % 7], priority=priorities[n % 3]) for n in range(count - 1))
    return inventory((*usual, vm("sql", 300, 32, 6000)))


def drafted(estate, **target):
    return compose(estate, ImportOptions(target=Target(**target)), "list.csv")


def sizes(estate, **target):
    return drafted(estate, **target).sizes


@pytest.mark.parametrize(
    ("nodes", "growth", "ratio", "size"),
    [
        # 40 × (16,384 + 152) = 661,440 MiB and 160 vCPUs. 512 GiB offers 508,544 MiB, 384 GiB 381,312 MiB.
        ((2, 2), 20, 4, NodeSize(2, 16, 512 * GIB)),  # 440,960 MiB and 24 cores
        ((2, 2), 0, 4, NodeSize(2, 16, 384 * GIB)),  # 367,467 MiB and 20 cores
        ((2, 2), 0, 5, NodeSize(2, 8, 384 * GIB)),  # 16 cores
        ((3, 1), 20, 4, NodeSize(2, 24, 1024 * GIB)),  # 881,920 MiB and 48 cores
        ((4, 4), 20, 4, NodeSize(2, 8, 256 * GIB)),  # 220,480 MiB and 12 cores
    ],
)
def test_the_smaller_site_holds_all_vms_with_growth_and_headroom(nodes, growth, ratio, size):
    design = drafted(equal(40), nodes=(nodes,), growth_percent=growth, vcpus_per_core=ratio).design

    assert {NodeSize(node.sockets, node.cores_per_socket, node.memory_mib) for node in design.nodes} == {size}


def test_the_load_after_a_site_loss_is_reported():
    (sized,) = sizes(equal(40), nodes=((2, 2),))

    assert (sized.memory_percent, sized.vcpus_per_core, sized.fits) == (79, 3.0, True)  # 793,728 of 1,017,088 MiB


def test_the_largest_vm_fits_a_node():
    (sized,) = sizes(inventory([vm("sql", 600, 96), vm("web")]), nodes=((8, 8),))

    assert sized.size == NodeSize(2, 48, 768 * GIB)


@pytest.mark.every_case
def test_proposals_start_at_the_fewest_nodes_of_the_given_size():
    """256 GiB offers 254,080 MiB, so 881,920 MiB take four nodes."""
    assert [sized.label for sized in sizes(equal(40), node_size=NodeSize(2, 16, 256 * GIB))] == ["4+4", "5+5", "6+6"]


@pytest.mark.every_case
def test_automatic_proposals_get_smaller_nodes():
    found = [(sized.label, sized.size.memory_mib // GIB) for sized in sizes(equal(40))]

    assert found == [("1+1", 1024), ("2+2", 512), ("3+3", 384)]


def test_too_little_memory_is_built_and_reported():
    draft = drafted(equal(40), nodes=((2, 2),), node_memory_mib=128 * GIB)

    assert {node.memory_mib for node in draft.design.nodes} == {128 * GIB}
    assert not draft.sizes[0].fits
    assert any("misses the sizing targets" in str(text) for text in draft.assumptions)


@pytest.mark.parametrize(
    ("estate", "target", "said"),
    [
        (equal(2, vcpus=8), Target(era=Era.W2008R2SP1), "app0 is too large .* 4 vCPUs"),
        (equal(2, is_dynamic=True), Target(era=Era.W2008R2), "app0 uses Dynamic Memory"),
        (equal(2, gib=300), Target(node_memory_mib=256 * GIB), "does not fit a server"),
        (equal(70, gib=64), Target(((1, 1),), Era.W2012R2), r"at least 2\+2"),
        (equal(2), Target(((33, 32),)), "at most 64 servers"),
        (equal(2), Target(((2, 1),), storage=product_named("s2d-campus")), "two equal racks"),
        (equal(2), Target(era=Era.W2012R2, witness=WitnessPlace.CLOUD), "no cloud witness"),
        (equal(2, is_running=False), Target(), "no running VM"),
    ],
)
def test_what_cannot_be_built_is_refused_with_its_cause(estate, target, said):
    with pytest.raises(DesignerError) as raised:
        preview(estate, ImportOptions(target=target))

    assert re.search(said, str(raised.value.message))


def assert_sound(design, count):
    assert len(design.vms) == count
    assert error_rules(design) == []
    for site in ("site-p", "site-s"):
        assert row(design, f"site:{site}").verdict.not_started == ()


@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)
def test_every_product_survives_the_loss_of_either_site(product):
    fewest = plan_for(product).wanted_nodes(())
    for design in drafted(mixed(30), nodes=((fewest, fewest), (3, 3)), storage=product, growth_percent=0).designs:
        assert_sound(design, 30)


@pytest.mark.every_case
def test_proposals_start_at_the_products_smallest_cluster():
    assert len(drafted(equal(2), storage=product_named("s2d-stretch")).design.nodes) == 4


@pytest.mark.slow
@pytest.mark.parametrize("product", ["activecluster", "storage-replica", "s2d-campus", "srdf-ce"])
def test_a_thousand_vms_survive_the_loss_of_either_site(product):
    assert_sound(drafted(mixed(1000), nodes=((5, 5),), storage=product_named(product)).design, 1000)


def test_csvs_are_filled_by_size_and_leave_room_for_growth():
    estate = inventory([*(vm(f"small{n}", disk_gib=500) for n in range(4)), vm("large", disk_gib=2000)])

    usage = volume_usage(drafted(estate, nodes=((2, 0),), storage=product_named("none"), volumes=2).design)

    assert [(one.used_gib, one.size_gib) for one in usage.values()] == [(2000, 3000)] * 2  # 2,000 × 1.2 ÷ 0.8


def test_vms_are_balanced_and_run_where_their_volume_is_writable():
    design = drafted(equal(24), nodes=((4, 2),), storage=product_named("storage-replica")).design

    assert set(Counter(one.node for one in design.vms).values()) == {4}
    assert all(design.array(design.lun(one.luns[0]).r1.array).site == design.node(one.node).site for one in design.vms)


def test_vms_that_must_be_apart_are():
    estate = inventory([vm("sql", 100), vm("dc1", 4, apart=("dc",)), vm("dc2", 4, apart=("dc",))])

    _, first, second = drafted(estate, nodes=((1, 1),)).design.vms

    assert first.node != second.node


def test_each_replication_path_carries_the_measured_writes():
    """5 × 400 MiB/s is 16.8 Gbit/s, or 30.2 with 20 % growth and the link's margins: 32 Gbit/s for each path."""
    design = drafted(equal(10, write_mib_s=40), nodes=((2, 2),)).design

    assert design.replication_links[0].rate_mbit == 64_000
    assert write_load(design).whole.average_mib_s == 400


def test_the_assumptions_name_what_the_inventory_lacks():
    estate = inventory([replace(vm("web"), disk_mib=None), vm("old", is_running=False)])

    said = " ".join(map(str, drafted(estate, growth_percent=35).assumptions)).replace("\u00a0", " ")

    for part in ("35 % growth", "10 % of its memory", "100 GiB: web", "5 % of the disks a day", "1 powered-off VM"):
        assert part in said


@pytest.mark.every_case
def test_a_second_import_adds_variants_with_the_same_vm_ids():
    first = drafted(equal(3), nodes=((1, 1), (2, 2)))
    project = ImportDesign(first.design, "List", others=first.others, estate=first.estate).apply(Project())
    later = inventory([vm("new"), *equal(3).machines])

    again = compose(later, ImportOptions(known=known_in(project.designs), target=Target(((2, 2), (1, 1)))), "b.csv")
    project = ImportDesign(again.design, "List", others=again.others, estate=again.estate).apply(project)

    assert [design.label for design in project.designs] == ["1+1", "2+2", "2+2 (2)", "1+1 (2)"]
    assert [one.id for one in project.designs[3].vms] == ["vm-04", "vm-01", "vm-02", "vm-03"]
    assert (project.estate.file, project.estate.running) == ("b.csv", 4)


def test_measured_peaks_are_not_added_up():
    """Two paths each carry 5 × 40 MiB/s × 12.6 Mbit/s with margins = 2,520 Mbit/s; the optics start at 8 Gbit/s."""
    measured = (vm("a", write_mib_s=30, peak_write_mib_s=190), vm("b", write_mib_s=10, peak_write_mib_s=180))
    design = drafted(inventory((*measured, vm("c"))), nodes=((2, 2),), volumes=1, growth_percent=0).design

    assert write_load(design).whole.peak_mib_s == pytest.approx(200, abs=1)
    assert [link.rate_mbit for link in design.replication_links] == [16_000]


def at_sites(*names):
    return inventory(vm(f"app{n}", datacenter=name) for n, name in enumerate(names))


def site_names(design):
    return [design.site(design.node(guest.node).site).name for guest in design.vms]


def test_two_named_sites_keep_their_names_and_their_vms():
    names = ["Slough", "London", "London", "London", "London"]

    assert site_names(drafted(at_sites(*names), nodes=((2, 2),)).design) == names


def test_the_sites_of_the_hosts_are_those_of_their_vms():
    hosts = (Host("old", site="Brno"), Host("idle", site="Praha"))
    design = drafted(replace(equal(3), hosts=hosts), nodes=((2, 2),)).design

    assert site_names(design) == ["Brno"] * 3
    assert design.site("site-s").name == "Praha"


def test_the_vms_of_a_third_site_fill_the_emptiest_nodes():
    draft = drafted(at_sites("York", "London", "London", "London", "Slough", "Slough"), nodes=((1, 1),))

    assert site_names(draft.design) == ["Slough", "London", "London", "London", "Slough", "Slough"]
    assert any("names 3 sites" in str(text) for text in draft.assumptions)


def test_pseudonyms_hide_the_names_of_the_sites():
    wishes = ImportOptions(target=Target(nodes=((1, 1),)), pseudonyms=True)
    design = compose(at_sites("London", "London", "Slough"), wishes, "list.csv").design

    assert site_names(design) == ["Primary site", "Primary site", "Secondary site"]


def test_a_pool_at_one_site_gets_drives_for_its_volumes():
    # 100 × 200 GiB × 1.2 ÷ 0.8 = 30,000 GiB. Three copies on 4 × 7 drives, less 4 in reserve, hold only 28,608 GiB.
    design = drafted(equal(100), nodes=((4, 0),), storage=product_named("none-s2d")).design

    assert sum(lun.r1.size_gib for lun in design.luns) == 30_000
    assert {(node.drives, node.drive_gib) for node in design.nodes} == {(8, 3576)}


@pytest.mark.parametrize(
    ("product", "shape", "gib"),
    [
        ("none", (2, 0), [256, 256]),
        ("none-s2d", (2, 0), [384, 384]),
        ("s2d-campus", (1, 1), [384, 384]),
        ("other-replication-s2d", (2, 1), [384, 256]),
        ("hyper-v-replica-s2d-secondary", (3, 2), [256, 384]),
    ],
)
def test_the_listed_and_the_built_nodes_both_allow_for_a_pool(product, shape, gib):
    # 240 GiB of VMs fit a node of 256 GiB, but not beside the pool's 16 GiB.
    estate = equal(30 * max(shape[0] - 1, 1), gib=8)
    draft = drafted(estate, nodes=(shape,), storage=product_named(product), growth_percent=0, headroom_percent=0)

    (listed,), nodes = draft.sizes, draft.design.nodes
    assert [size.memory_mib // GIB for size in (listed.size, listed.standby)] == gib
    assert [node.memory_mib // GIB for node in (nodes[0], nodes[-1])] == gib


@pytest.mark.every_case
def test_proposals_have_the_nodes_that_the_copies_need():
    pool = product_named("none-s2d")

    assert [sized.primary for sized in sizes(equal(5), storage=pool, copies=4)] == [2]
    assert sizes(equal(5), storage=pool, copies=3)[0].primary == 3


@pytest.mark.every_case
def test_the_command_sizes_two_clusters_with_another_product(tmp_path):
    (tmp_path / "vms.csv").write_text("Name,vCPU,Memory GiB,Disk GiB\napp,4,16,200\n", "utf-8")
    words = "import vms.csv -o out.geocluster --nodes auto --site-storage s2d --product-name Nightly --storage"

    assert in_process(*words.split(), "hyper-v-replica", cwd=tmp_path).returncode == 2
    in_process(*words.split(), "other-replication", "--replica-interval", "86400", cwd=tmp_path)

    design = decode((tmp_path / "out.geocluster").read_bytes(), "out").designs[0]
    assert (design.label, design.replica.title, design.replica.interval_s) == ("2+1 DR S2D", "Nightly", 86_400)
