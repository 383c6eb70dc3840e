"""Designs with a network layout."""

from functools import cache
from typing import NamedTuple

from designer.editing.commands.elements import RemoveElements, RenameElement
from designer.editing.commands.network import SetNetworkLayout
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVECLUSTER
from designer.model.storage.product import StorageProduct
from designer.model.switch import NetworkLayout
from designer.planning.advice import advised
from designer.planning.arithmetic.vm_mix import GENERAL
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.generate import generate
from designer.planning.network.layouts import layout_for
from designer.planning.storage_choice import StorageChoice, usual_choice
from designer.planning.structure.by_architecture import structure_of
from tests.support.blueprints import built
from tests.support.shipped import sample_project


def networked(product: StorageProduct = ACTIVECLUSTER, layout: NetworkLayout | None = None) -> Design:
    """Return 2+2 as ``new --storage --network`` makes it; by default with the suitable layout."""
    era, storage = product.usual_era, usual_choice(product, 2, 2)
    network = layout or layout_for(product, era)
    return built(advised(Blueprint(2, 2, WitnessPlace.THIRD, era=era, storage=storage, network=network)))


class Form(NamedTuple):
    product: str
    primary: int
    secondary: int

    @property
    def choice(self):
        return usual_choice(product_named(self.product), self.primary, self.secondary)


@cache
def fresh(form, network=None, san=SanProtocol.FC, witness=WitnessPlace.CLOUD):
    """Return eight VMs on hardware that is sized for them."""
    options = {"era": Era.W2025, "vms": 8, "mix": GENERAL, "storage": form.choice, "network": network}
    san = san if form.choice.product.array else SanProtocol.FC
    return generate(built(advised(Blueprint(form.primary, form.secondary, witness, san=san, **options))))


def sound(form):
    """Return ``fresh`` with the targets that are usual for its architecture, all of which it meets."""
    design = fresh(form)
    return generate(design.evolve(cluster=structure_of(design).with_usual_targets(design.cluster)))


def with_two_vms(product: str, layout: str, era: Era = Era.W2025, *, san: SanProtocol = SanProtocol.FC) -> Design:
    """Return 2+2 with a workload small enough to build against the mocks."""
    storage = StorageChoice(product_named(product), volumes=2)
    return built(
        Blueprint(2, 2, WitnessPlace.THIRD, era=era, vms=2, storage=storage, network=NetworkLayout(layout), san=san)
    )


def sample_on_one_lan(name: str) -> Project:
    """Return a sample without its switches and its second route."""
    project = sample_project(name)
    for design in project.designs:
        project = SetNetworkLayout(design.id, None).apply(project)
        project = RemoveElements(design.id, ("link-lan-b",)).apply(project)
        project = RenameElement(design.id, "link-lan", "LAN").apply(project)
    return project


def cabling(design: Design, node_id: str) -> list[str | None]:
    return [port.switch for port in design.node(node_id).ports]


def ports_by_network(design: Design) -> dict[str, str]:
    return {nic.network: nic.port for nic in design.nodes[0].nics}
