"""Designs with switches, and their network view."""

from designer.base.texts import ENGLISH, Translator
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.graphics.scene import Scene
from designer.drawing.symbols.display_state import DisplayState, Health
from designer.drawing.views.view import compose_view
from designer.model.design import Design
from designer.model.era import Era
from designer.model.storage.product import StorageProduct
from designer.model.switch import NetworkLayout
from designer.model.view import View
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.pictures import RULER


def cabled(nodes: int, product: StorageProduct, layout: NetworkLayout | None = NetworkLayout.CONVERGED) -> Design:
    storage = StorageChoice(product)
    return built(Blueprint(nodes, nodes, WitnessPlace.THIRD, era=Era.W2025, storage=storage, network=layout))


def on_one_switch(design: Design, node_id: str) -> Design:
    """The design with all ports of a primary node cabled to the first switch."""
    old = design.node(node_id)
    new = old.evolve(ports=tuple(port.evolve(switch="switch-p-a") for port in old.ports))
    return design.evolve(nodes=tuple(new if node is old else node for node in design.nodes))


def network_view(design: Design, *down: str, least: float = 0.0, translator: Translator = ENGLISH) -> Scene:
    options, condition = PictureOptions(least_text=least), DisplayState(health=dict.fromkeys(down, Health.DOWN))
    return compose_view(design, View.NETWORK, RULER, translator, options=options, condition=condition)
