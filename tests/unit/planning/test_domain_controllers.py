"""Each site gets a domain controller, and the runbook knows them by the same rule."""

import pytest

from designer.model.era import Era
from designer.model.site import SiteRole
from designer.planning.blueprint import Blueprint, build
from designer.planning.generate import generate
from designer.runbook.dialect import dialect_of
from designer.runbook.procedures.power import cold_start_procedure, shutdown_procedure
from tests.support.tiers import STANDARD, TEST, tiered


def with_controllers(*, spreads_vms=True, second_home=None):
    """Equal VMs alternate between the sites, so the second and the fourth would meet."""
    design = build(Blueprint(2, 2, vms=8, era=Era.W2025))
    vms = list(design.vms)
    vms[1] = vms[1].renamed("DC01")
    vms[3] = vms[3].renamed("DC02").evolve(home_site=second_home)
    return design.evolve(vms=tuple(vms), cluster=design.cluster.evolve(spreads_vms=spreads_vms))


def controller_sites(design):
    return [design.node(vm.node).site for vm in design.vms if vm.name.startswith("DC")]


@pytest.mark.parametrize("has_tiers", [False, True])
def test_spread_controllers_and_their_volumes_are_at_different_sites(has_tiers):
    design = with_controllers()
    design = generate(tiered(design, (STANDARD, slice(6)), (TEST, slice(6, 8))) if has_tiers else design)
    volumes = [design.lun(vm.luns[0]) for vm in design.vms if vm.name.startswith("DC")]

    assert controller_sites(design) == ["site-p", "site-s"]
    assert [design.array(volume.r1.array).site for volume in volumes] == ["site-p", "site-s"]
    assert generate(design) is design


def test_a_free_controller_avoids_the_site_of_a_bound_one():
    assert controller_sites(generate(with_controllers(second_home=SiteRole.PRIMARY))) == ["site-s", "site-p"]


def test_controllers_stay_with_vms_that_are_not_spread():
    assert controller_sites(generate(with_controllers(spreads_vms=False))) == ["site-p", "site-p"]


@pytest.mark.parametrize(("make", "order"), [(shutdown_procedure, "stop last"), (cold_start_procedure, "start first")])
def test_controllers_known_by_name_stop_last_and_start_first(make, order):
    design = with_controllers()
    notes = [str(note) for step in make(design, dialect_of(design)).steps for note in step.notes]

    assert f"Domain controllers and DNS servers {order}: DC01 and DC02." in notes
