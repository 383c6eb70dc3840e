"""Automatic sizes come from the firm's price list. The estates are small enough to size by hand."""

import random

import pytest

from designer.costs.price_changes import PriceChange
from designer.editing.commands.prices import SetCostPeriod, SetPriceList, SetPrices
from designer.editing.commands.properties import SetProperty
from designer.editing.requirements.out_of_date import is_out_of_date
from designer.editing.revision.revise import revise
from designer.editing.undo.macro import MacroCommand
from designer.model.prices import Price
from designer.model.product_size import ProductKind
from designer.model.project import Project
from designer.model.project_data.part_kinds import server_kind
from designer.persistence.codec import decode, encode
from designer.planning.generate import generate
from designer.planning.sizing.array_need import needed_gib, ordered_gib
from designer.planning.sizing.nodes import size_of
from tests.support.estates import estate
from tests.support.price_lists import SMALL_LIST, array, drive, server, with_list
from tests.support.tiers import TEST, tiered

ACTIVE = ProductKind.ACTIVE_ACTIVE_ARRAY


def project_on(product="active-active", nodes=(2, 2), vms=40):
    """Each of the two nodes that survive a site needs 160 GiB and a little for 40 VMs of 8 GiB."""
    return Project(designs=(estate(product, nodes, vms),))


def servers(project):
    return {(size.cores, size.memory_mib // 1024) for size in map(size_of, project.designs[0].nodes)}


def drives(project):
    return {(node.drives, node.drive_gib) for node in project.designs[0].nodes}


def arrays_gib(project):
    design = project.designs[0]
    return {ordered_gib(design, array) for array in design.arrays}


def edited(project, *commands):
    return revise(project, MacroCommand(commands, "edit")).project


def test_the_least_costly_server_that_suffices_is_chosen_even_if_it_is_larger():
    rows = server(24, 128, 5000), server(24, 384, 15_000), server(24, 512, 14_000), server(24, 768, 19_000)

    assert servers(with_list(project_on(), *rows)) == {(24, 512)}


@pytest.mark.parametrize(("price", "cores"), [(21_100, 24), (21_300, 32)])
def test_a_servers_licences_count(price, cores):
    """Eight more cores are four packs at 800, so 32 cores for 18,000 are as dear as 24 for 21,200."""
    rows = server(32, 512, 18_000, 0), server(24, 512, price, 0)

    assert servers(with_list(project_on(), *rows)) == {(cores, 512)}


def test_the_cost_period_can_change_the_choice():
    """Over five years they cost 20,000 and 17,000; over one, 12,000 and 13,000."""
    project = with_list(project_on(), server(24, 384, 10_000, 2000), server(24, 512, 12_000, 1000))

    assert servers(project) == {(24, 512)}
    assert servers(edited(project, SetCostPeriod(1))) == {(24, 384)}


def test_a_typed_price_changes_no_size():
    project = with_list(project_on(), server(24, 384, 10_000), server(24, 512, 12_000))
    design = project.designs[0]

    typed = edited(project, SetPrices((PriceChange(server_kind(design, design.nodes[0]), Price(once=90_000.0)),)))

    assert typed.designs == project.designs


def test_a_server_without_a_price_is_used_too():
    assert servers(with_list(project_on(), server(48, 1024, 0))) == {(48, 1024)}


def test_without_a_row_that_suffices_the_usual_size_stays():
    assert servers(with_list(project_on(), server(64, 128, 9000))) == servers(project_on())


@pytest.mark.every_case
def test_a_set_memory_stays_and_chooses_among_the_rows_that_have_it():
    project = with_list(project_on(), server(24, 384, 10_000), server(48, 768, 30_000), server(32, 768, 20_000))
    design = project.designs[0]

    project = edited(project, *(SetProperty(design.id, node.id, "memory_mib", 768 * 1024) for node in design.nodes))

    assert servers(project) == {(32, 768)}


def test_an_owned_server_keeps_its_size():
    design = project_on().designs[0]
    owning = edited(project_on(), SetProperty(design.id, design.nodes[0].id, "owned", value=True))

    first, *others = with_list(owning, server(40, 640, 10_000)).designs[0].nodes

    assert size_of(first) == size_of(design.nodes[0])
    assert {size_of(node).cores for node in others} == {40}


@pytest.mark.every_case
def test_one_type_of_server_is_one_row_and_no_mix_of_two():
    """A lone standby holds all 320 GiB. The primary nodes alone would take the cheaper row with its more cores."""
    design = estate("hyper-v-replica", (3, 1), 40)
    alike = Project(designs=(generate(design.evolve(cluster=design.cluster.evolve(same_servers=True))),))
    rows = server(48, 256, 5000), server(32, 512, 30_000)

    assert servers(with_list(Project(designs=(design,)), *rows)) == {(48, 256), (32, 512)}
    assert servers(with_list(alike, *rows)) == {(32, 512)}


def test_a_pool_gets_the_least_costly_drives_of_which_24_suffice():
    usual = project_on("s2d-stretch")
    [(count, gib)] = drives(usual)
    too_small_gib = count * gib // 80

    chosen = drives(with_list(usual, drive(too_small_gib, 1), drive(20_000, 900), drive(30_000, 1000)))

    assert chosen == {(4, 20_000)}, "a pool's server has at least four drives"
    assert drives(with_list(usual, drive(too_small_gib, 1))) == drives(usual)


def test_a_single_host_gets_listed_drives_in_pairs():
    project = with_list(project_on("hyper-v-replica", (1, 1), vms=4), drive(50_000, 900))

    assert drives(project) == {(2, 50_000)}


def test_an_array_is_the_least_costly_of_its_kind_however_large():
    [usual_gib] = arrays_gib(project_on())
    rows = (
        array(usual_gib // 2, 10_000, kind=ACTIVE),
        array(usual_gib + 100, 11_000),
        array(usual_gib + 200, 50_000, kind=ACTIVE),
        array(usual_gib + 300, 40_000, kind=ACTIVE),
        array(3 * usual_gib, 60_000, kind=ACTIVE),
    )

    assert arrays_gib(with_list(project_on(), *rows)) == {usual_gib + 300}
    assert arrays_gib(with_list(project_on(), rows[0], rows[1], rows[4])) == {3 * usual_gib}
    assert arrays_gib(with_list(project_on(), rows[0], rows[1])) == {usual_gib}


@pytest.mark.every_case
def test_both_ends_of_an_active_active_mirror_come_from_one_row():
    """Nine in ten VMs are restored from backup, so the second array needs far less than the first."""
    design = generate(tiered(estate("active-active", (3, 3), 40), (TEST, slice(4, 40))))
    project = Project(designs=(design,))
    small_gib, large_gib = sorted(arrays_gib(project))
    assert large_gib > small_gib + 1000

    rows = array(large_gib + 100, 50_000, kind=ACTIVE), array(small_gib + 100, 20_000, kind=ACTIVE)

    assert arrays_gib(with_list(project, *rows)) == {large_gib + 100}


@pytest.mark.parametrize("name", ["Dell PowerStore 500T", "HPE Primera A630", "IBM FlashSystem 5300", "VNX5400"])
def test_an_array_of_another_vendor_is_not_chosen(name):
    project = project_on("activecluster")
    volumes_gib = needed_gib(project.designs[0], project.designs[0].arrays[0])
    dell = array(volumes_gib * 3 // 2, 10_000, kind=ACTIVE, name=name)
    pure = array(volumes_gib * 7 // 4, 90_000, kind=ACTIVE, name="FlashArray//X20")

    assert arrays_gib(with_list(project, dell, pure)) == {pure.size.capacity_gib}


def test_the_order_of_the_rows_does_not_matter():
    rows = [server(cores, gib, 10_000, 0) for cores in (16, 12) for gib in (384, 512)] + list(SMALL_LIST.products)
    shuffled = random.Random(1).sample(rows, len(rows))

    assert with_list(project_on(), *rows).designs == with_list(project_on(), *shuffled).designs


def test_removing_the_list_restores_the_usual_sizes():
    project = revise(project_on("s2d-stretch"), SetCostPeriod(3)).project

    assert edited(with_list(project, *SMALL_LIST.products), SetPriceList(None)) == project


def test_sizes_that_were_not_to_follow_are_out_of_date_also_after_saving():
    project = decode(encode(with_list(project_on(), server(40, 640, 9000), follows=False)), "file")

    assert servers(project) == servers(project_on())
    assert is_out_of_date(project, project.designs[0].id)
