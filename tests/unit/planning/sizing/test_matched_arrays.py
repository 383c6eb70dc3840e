"""Mirrored arrays within a tenth of each other get one size."""

import pytest

from designer.model.product_size import ListedArray
from designer.model.set_values import as_set
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate
from designer.planning.sizing.capacity import with_sized_arrays
from designer.planning.structure.volumes import resized
from tests.support.designs import changed_all
from tests.support.routes import between_sites
from tests.support.tiers import TEST, tiered

TIB = 1024


def holding(mirrored_tib, local_tib):
    """Return a design with mirrored volumes, and one that only the primary array holds. Their sizes are set."""
    design = between_sites("activecluster")
    mirrored, local, *others = (as_set(resized(lun, 1), ValueKind.VOLUME_SIZE) for lun in design.luns)
    mirrored = resized(mirrored, mirrored_tib * TIB - len(others))
    local = local.evolve(r1=mirrored.r1.evolve(size_gib=local_tib * TIB), r2=None)
    return design.evolve(luns=(mirrored, local, *others))


def planned_tib(design):
    return [array.planned_gib / TIB for array in with_sized_arrays(design).arrays]


@pytest.mark.parametrize(("mirrored", "local", "sizes"), [(26, 1, [27, 27]), (27, 3, [30, 30]), (26, 3, [29, 26])])
def test_the_smaller_array_grows_by_a_tenth_of_the_larger_at_most(mirrored, local, sizes):
    assert planned_tib(holding(mirrored, local)) == sizes


def test_a_set_size_stays():
    design = holding(26, 1)
    primary, secondary = design.arrays
    secondary = as_set(secondary.evolve(planned_gib=26 * TIB), ValueKind.VOLUME_SIZE)

    assert planned_tib(design.evolve(arrays=(primary, secondary))) == [27, 26]


@pytest.mark.parametrize(("is_owned", "secondary_tib"), [(False, 28), (True, 26)])
def test_an_entered_capacity_is_matched_only_if_that_array_is_bought_too(is_owned, secondary_tib):
    design = holding(26, 1)
    primary, secondary = design.arrays
    primary = primary.evolve(usable_gib=28 * TIB, owned=is_owned)

    assert planned_tib(design.evolve(arrays=(primary, secondary)))[1] == secondary_tib


@pytest.mark.parametrize("product", ["activecluster", "hyper-v-replica"])
@pytest.mark.parametrize(("from_backup", "are_equal"), [(2, True), (10, False)])
def test_vms_that_stay_at_one_site_shrink_the_second_array_only_if_they_are_many(product, from_backup, are_equal):
    """Of 40 equal VMs, two hold a twentieth of the data, and ten a quarter."""
    design = changed_all(between_sites(product, vms=40), "vms", disk_gib=2000)

    primary_tib, secondary_tib = planned_tib(generate(tiered(design, (TEST, slice(from_backup)))))

    assert (primary_tib == secondary_tib) == are_equal


@pytest.mark.parametrize(("spare_gib", "is_larger"), [(0, False), (-1, True)])
def test_the_reserve_for_other_placements_does_not_buy_the_next_listed_array(spare_gib, is_larger):
    design = generate(between_sites("activecluster"))
    volumes_gib = sum(lun.r1.size_gib for lun in design.luns)
    sizes = (volumes_gib + spare_gib, 2 * volumes_gib)
    family = design.arrays[0].family
    arrays = tuple(ListedArray(capacity_gib=gib, includes_mirroring=True, family=family) for gib in sizes)
    listed = design.evolve(listed_sizes=design.listed_sizes.evolve(arrays=arrays))

    assert min(planned_tib(design)) * TIB > volumes_gib
    assert planned_tib(listed) == [sizes[is_larger] / TIB] * 2
