"""Designs on Storage Replica."""

from designer.engine.kernel.timeline import Timeline
from designer.model.array import PairState
from designer.model.design import Design
from designer.model.era import Era
from designer.model.products import product_named
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built


def replicated(*shape: int, vms: int = 2, volumes: int = 1, product: str = "storage-replica") -> Design:
    """A cluster, 2+2 by default, whose VMs and volumes are all at the primary site."""
    storage = StorageChoice(product_named(product), volumes=volumes)
    return built(Blueprint(*(shape or (2, 2)), era=Era.W2025, witness=WitnessPlace.CLOUD, vms=vms, storage=storage))


def sources(timeline: Timeline) -> list[tuple[str | None, PairState]]:
    """The writable array and the state of each replicated volume at the end."""
    return [(pair.writable, pair.state) for pair in timeline.end.pairs if pair.target is not None]
