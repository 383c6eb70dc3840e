"""Designs of any product with a chosen number of VMs of 8 GiB."""

from designer.model.design import Design
from designer.model.project import Project
from designer.model.storage.catalogue import CHOICES
from designer.model.switch import NetworkLayout
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import usual_choice
from tests.support.blueprints import built

PRODUCTS = {product.id: product for product in CHOICES}


def estate(product: str, nodes: tuple[int, int], vms: int, **options) -> Design:
    storage = usual_choice(PRODUCTS[product], *nodes)
    usual = {"era": storage.product.usual_era, "witness": WitnessPlace.THIRD, "network": NetworkLayout.CONVERGED}
    return built(advised(Blueprint(*nodes, vms=vms, vm_memory_mib=8192, storage=storage, **usual | options)))


def three_architectures(vms: int = 12, nodes: int = 2) -> Project:
    """The same VMs at 30 km as the variants ``stretched``, ``replica`` and ``single``."""
    shapes = {"stretched": ("activecluster", nodes), "replica": ("hyper-v-replica", nodes), "single": ("none", 0)}
    designs = (
        estate(product, (nodes, second), vms, distance_km=30, spread=True).evolve(id=name, label=name)
        for name, (product, second) in shapes.items()
    )
    return Project(designs=tuple(designs))
