"""A small design for each seed. The seed chooses the product, so that a few seeds cover every architecture."""

from copy import replace
from functools import cache
from random import Random

from designer.model.array import ReplicationMode
from designer.model.era import Era
from designer.model.storage.catalogue import CHOICES, NO_REPLICATION, S2D_CAMPUS, S2D_STRETCH, STORAGE_REPLICA
from designer.model.workload import StartPriority
from designer.planning.advice import advised, witnesses_for
from designer.planning.blueprint import Blueprint, NetworkLayout, WitnessPlace
from designer.planning.generate import generate
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.priorities import crowded
from tests.support.restores import with_policy
from tests.support.tiers import ERP, STANDARD, TEST, tiered

PRODUCT_COUNT = len(CHOICES)


@cache
def seeded_design(seed):
    random = Random(seed)
    design = built(_blueprint(CHOICES[seed % PRODUCT_COUNT], random))
    if random.random() < 0.5:
        design = generate(tiered(design, (ERP, slice(2)), (STANDARD, slice(2, 4)), (TEST, slice(-2, None))))
    if random.random() < 0.5:
        design = with_policy(design)
    return _with_oddity(design, random)


def _blueprint(product, random):
    counts = ((1, 1), (2, 1), (2, 2), (3, 2))
    if product == NO_REPLICATION:
        counts = ((2, 0), (3, 0))
    elif product in (S2D_CAMPUS, S2D_STRETCH):
        counts = ((2, 2), (3, 3))
    witnesses = witnesses_for(Era.W2025, product)
    witness = WitnessPlace.THIRD if WitnessPlace.THIRD in witnesses and random.random() < 0.5 else None
    blueprint = Blueprint(
        *random.choice(counts),
        witness or random.choice(witnesses),
        vms=random.randint(6, 10),
        era=Era.W2025,
        storage=StorageChoice(product),
        spread=random.random() < 0.5,
        network=random.choice((None, NetworkLayout.CONVERGED)),
    )
    return replace(advised(blueprint), witness=blueprint.witness)


def _with_oddity(design, random):
    """Give half of the designs something that a grown cluster has: little memory, a test VM, or a lagging copy."""
    oddity = random.randrange(6)
    if oddity == 0:
        return crowded(design, random)
    if oddity == 1:
        first, *others = design.vms
        return design.evolve(vms=(first.evolve(priority=StartPriority.NONE), *others))
    if oddity == 2 and design.luns and design.luns[0].technology is STORAGE_REPLICA.technology:
        first, *others = design.luns
        return design.evolve(luns=(first.evolve(mode=ReplicationMode.ASYNC, cycle_s=30), *others))
    return design
