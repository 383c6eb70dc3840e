"""Designs with a network layout."""

from designer.model.design import Design
from designer.model.storage.catalogue import ACTIVECLUSTER
from designer.model.storage.product import StorageProduct
from designer.model.switch import NetworkLayout
from designer.planning.advice import advised, usual_choice
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.network.layouts import layout_for


def networked(product: StorageProduct = ACTIVECLUSTER, layout: NetworkLayout | None = None) -> Design:
    """Return 2+2 as ``new --storage --network`` makes it; by default with the suitable layout."""
    era, storage = product.usual_era, usual_choice(product, 2, 2)
    network = layout or layout_for(product, era)
    return build(advised(Blueprint(2, 2, WitnessPlace.THIRD, era=era, storage=storage, network=network)))


def cabling(design: Design, node_id: str) -> list[str | None]:
    return [port.switch for port in design.node(node_id).ports]


def ports_by_network(design: Design) -> dict[str, str]:
    return {nic.network: nic.port for nic in design.nodes[0].nics}
