"""Designs of any product with a chosen number of VMs of 8 GiB."""

from designer.model.design import Design
from designer.model.storage.catalogue import CHOICES
from designer.model.switch import NetworkLayout
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import usual_choice

PRODUCTS = {product.id: product for product in CHOICES}


def estate(product: str, nodes: tuple[int, int], vms: int, **options) -> Design:
    storage = usual_choice(PRODUCTS[product], *nodes)
    usual = {"era": storage.product.usual_era, "witness": WitnessPlace.THIRD, "network": NetworkLayout.CONVERGED}
    return build(advised(Blueprint(*nodes, vms=vms, vm_memory_mib=8192, storage=storage, **usual | options)))
