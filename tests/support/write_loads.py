"""Designs with a known write load."""

from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import usual_choice
from tests.support.blueprints import built


def designed(product, vms=6, nodes=2):
    """VMs of 80 GiB."""
    storage = usual_choice(product, nodes, nodes)
    return built(advised(Blueprint(nodes, nodes, WitnessPlace.THIRD, vms=vms, era=product.usual_era, storage=storage)))


def with_vms(design, **fields):
    return design.evolve(vms=tuple(vm.evolve(**fields) for vm in design.vms))


def with_settings(design, **fields):
    return design.evolve(cluster=design.cluster.evolve(**fields))


def growing(design, percent=30):
    return with_settings(design, requirements=design.cluster.requirements.evolve(workload_growth_percent=percent))


def writing(design, mib_s=2.0):
    """Every VM writes this much, at all times."""
    return with_vms(design, write_mib_s=mib_s, peak_write_mib_s=mib_s)
