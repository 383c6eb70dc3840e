"""Small designs on each storage product."""

from hypothesis import strategies as st

from designer.model.array import ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import HostPaths
from designer.planning.advice import witnesses_for
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import MediatorPlace, StorageChoice
from tests.support.blueprints import built


def design_on(product, *, nodes=2, witness=WitnessPlace.THIRD, **options):
    """A Windows Server 2025 design with ``nodes`` at each site; ``options`` are those of the storage."""
    return built(Blueprint(nodes, nodes, era=Era.W2025, witness=witness, storage=StorageChoice(product, **options)))


@st.composite
def offered_designs(draw: st.DrawFn) -> Design:
    """Designs on each offered storage product, also with options that the product does not support."""
    nodes = draw(st.integers(1, 2))
    storage = StorageChoice(
        draw(st.sampled_from(OFFERED)),
        volumes=draw(st.integers(1, 2)),
        paths=draw(st.sampled_from(HostPaths)),
        mediator=draw(st.sampled_from(MediatorPlace)),
        copies=draw(st.sampled_from((2, 2 * nodes))),
    )
    witness = draw(st.sampled_from(witnesses_for(Era.W2025, storage.product)))
    vms, spread = draw(st.integers(1, 4)), draw(st.booleans())
    return built(Blueprint(nodes, nodes, witness, era=Era.W2025, vms=vms, storage=storage, spread=spread))


def with_two_kinds(design: Design, technology: ReplicationTechnology) -> Design:
    """The design with every second LUN replicated by another technology."""
    return design.evolve(
        luns=tuple(lun.evolve(technology=technology) if place % 2 else lun for place, lun in enumerate(design.luns))
    )
