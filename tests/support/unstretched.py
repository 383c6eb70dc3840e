"""Designs with Hyper-V Replica and at one site."""

from dataclasses import replace

from designer.model.era import Era
from designer.model.replica import ReplicaSettings
from designer.model.storage.catalogue import ACTIVE_ACTIVE
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import MediatorPlace, StorageChoice
from designer.planning.unstretched import at_one_site, with_replica


def _stretched(primary, secondary, vms, witness, **options):
    storage = StorageChoice(ACTIVE_ACTIVE, mediator=MediatorPlace.NONE)
    return build(
        replace(advised(Blueprint(primary, secondary, witness, vms=vms, era=Era.W2025, storage=storage)), **options)
    )


def replicated(primary=3, secondary=2, *, vms=12, witness=WitnessPlace.DISK, settings=None, **options):
    """Return two clusters; ``options`` are those of the blueprint."""
    return with_replica(_stretched(primary, secondary, vms, witness, **options), settings or ReplicaSettings())


def single_site(nodes=3, *, vms=12, witness=WitnessPlace.DISK, **options):
    return at_one_site(_stretched(nodes, 2, vms, witness, **options))
