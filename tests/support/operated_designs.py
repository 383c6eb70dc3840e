"""Small designs of every kind, by seed, for the tests that operate a cluster at random."""

from random import Random

from designer.model.design import Design
from designer.model.era import Era
from designer.model.storage.catalogue import OFFERED
from designer.planning.advice import witnesses_for
from designer.planning.blueprint import Blueprint
from designer.planning.storage_choice import MediatorPlace, StorageChoice
from tests.support.blueprints import built
from tests.support.clusters import real_cluster
from tests.support.designs import changed_all, with_settings
from tests.support.mixed_workloads import mixed_workloads
from tests.support.roles import with_role
from tests.support.unstretched import single_site


def operated_design(seed: int) -> Design:
    """Every other seed goes through the storage products; the rest have older versions, odd VMs or one site."""
    chance = Random(seed)
    if seed % 2 == 0:
        design = _on_product(OFFERED[seed // 2 % len(OFFERED)], chance)
    elif seed % 8 == 1:
        design = mixed_workloads(chance)
    elif seed % 8 == 3:
        design = single_site(chance.randint(2, 3), vms=4)
    else:
        design = real_cluster(seed)
    if chance.random() < 1 / 4:
        design = changed_all(design, "groups", auto_failback=True)
    if chance.random() < 1 / 4:
        design = with_settings(design, "quorum", dynamic=False)
    return with_role(design) if chance.random() < 1 / 6 else design


def _on_product(product, chance):
    nodes = chance.randint(1, 2)
    storage = StorageChoice(product, volumes=chance.randint(1, 2), mediator=chance.choice(tuple(MediatorPlace)))
    witness = chance.choice(witnesses_for(Era.W2025, product))
    memory_mib = chance.choice((None, None, 16_384))
    spread = chance.random() < 1 / 2
    return built(
        Blueprint(
            nodes, nodes, witness, era=Era.W2025, vms=4, storage=storage, spread=spread, node_memory_mib=memory_mib
        )
    )
