"""Small designs on a storage product that is given by its id."""

from designer.model.era import Era
from designer.model.products import product_named
from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_choice import StorageChoice
from tests.support.scripts import design

_OF_THE_STORAGE = ("volumes", "paths", "mediator", "copies")


def on_storage(product_id, primary=2, secondary=2, witness=WitnessPlace.THIRD, *, era=Era.W2025, **options):
    """Return a design with two VMs unless told otherwise. ``options`` are those of the blueprint or of its storage."""
    of_storage = {name: options.pop(name) for name in _OF_THE_STORAGE if name in options}
    storage = StorageChoice(product_named(product_id), **of_storage)
    return design(primary, secondary, witness=witness, era=era, storage=storage, **options)
