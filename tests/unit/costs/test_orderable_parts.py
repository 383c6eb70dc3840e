"""Every line of the bill names something that a supplier can quote."""

from copy import replace

import pytest

from designer.costs.bom_item import PartGroup
from designer.costs.parts import parts_of
from designer.editing.commands.properties import SetProperty
from designer.model.drives import drive_text
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.model.prices import NO_PRICES
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.storage.catalogue import OFFERED
from designer.planning.advice import todays_blueprint
from designer.planning.reshape import Shape
from designer.planning.sizing.array_need import ordered_gib
from designer.planning.sizing.nodes import NodeNeed
from designer.planning.storage_choice import usual_choice
from designer.planning.variants import variant_of
from designer.report.sections.inventory.materials import bill_list
from tests.support.blueprints import built


def usual(product="active-active", **changes):
    storage = usual_choice(product_named(product), 2, 2)
    return built(replace(todays_blueprint(), storage=storage, vms=12, mix=None, **changes))


def counts(design, product):
    return {part.kind: part.count for part in parts_of(design) if part.kind.startswith(product)}


def test_a_product_of_today_names_no_model():
    models = [product.array[1] for product in OFFERED if product.array and product.usual_era is Era.W2025]

    assert "".join(models).isalpha()


@pytest.mark.parametrize("product", ["active-active", "storage-replica", "hyper-v-replica"])
@pytest.mark.parametrize("primary", [2, 3])
def test_the_same_vms_get_the_same_arrays(product, primary):
    design = usual(product, primary=primary)

    # 12 × 100 GiB, grown by 20 % and 80 % full, is 1,800 GiB. Four CSVs can add 500 GiB each.
    assert [ordered_gib(design, array) for array in design.arrays] == [4096, 4096]


@pytest.mark.parametrize("san", SanProtocol)
def test_the_workbook_has_the_words_of_the_price_table(san):
    design = usual(san=san)
    equipment = {PartGroup.SERVERS, PartGroup.ARRAYS, PartGroup.SWITCHES}
    titles = {part.title for part in parts_of(design) if part.group in equipment or part.kind.startswith("fabric")}

    assert titles <= {row[1] for row in bill_list(design, NO_PRICES).rows}


def test_an_array_names_its_host_ports():
    (array,) = (part for part in parts_of(usual()) if part.group is PartGroup.ARRAYS)

    assert "4 × iSCSI 25\u00a0Gbit/s for hosts" in str(array.title)


def test_a_typed_number_of_ports_stays_while_the_others_grow():
    design = usual()
    project = SetProperty(design.id, "switch-p-a", "ports", 32).apply(Project(designs=(design,)))

    # Ten nodes take 20 ports of each switch, and the array, the peer, the route and the uplink nine.
    assert [switch.ports for switch in variant_of(project.designs[0], Shape(10, 2)).switches] == [32, 48, 24, 24]


def test_fibre_channel_switches_follow_their_ports_except_in_an_earlier_design():
    design = usual("storage-replica", san=SanProtocol.FC)

    assert counts(design, "fabric") == {"fabric/8": 4}  # two nodes and two controllers on each
    assert counts(design.evolve(orders_by_need=False), "fabric") == {"fabric": 4}


def test_a_design_without_a_network_saves_no_switches():
    bare = usual("storage-replica", san=SanProtocol.FC, network=None)
    cabled = usual("storage-replica", san=SanProtocol.FC)

    assert counts(bare, "switch") == counts(cabled, "switch") == {"switch/12/": 4}


@pytest.mark.parametrize(
    ("drive_gib", "owned", "text"),
    [(1788, False, "1.92 TB NVMe SSD"), (14_305, True, "15.36 TB drive"), (2000, False, "2,000 GiB SSD")],
)
def test_drives_are_named_as_sold(drive_gib, owned, text):
    node = usual().nodes[0].evolve(drive_gib=drive_gib, owned=owned)

    assert str(drive_text(node)).split() == text.split()


def test_a_server_has_a_core_for_each_vcpu_of_the_widest_vm():
    assert NodeNeed(memory_mib=1024, shared_cores=10, widest=24).size(Era.W2025).cores == 32
