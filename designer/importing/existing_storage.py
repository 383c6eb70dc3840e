"""The storage of hosts that are imported as they are: the product that the architect names, or else a placeholder.

No inventory says how arrays replicate, or whether they have a mediator. So the design gets neither a mediator nor a
third site, and without a named product its storage is marked as unknown.

Some products replicate either synchronously or asynchronously. The design takes the mode from the source if that gives
one mode for everything. With two modes, or none, the mode is unknown. Only the collector reads that of each volume.
"""

from copy import replace

from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.importing.draft import ImportOptions
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import GenericArrays
from designer.model.products import generic_product, has_unknown_storage, needed_licences
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import StorageProduct
from designer.model.unknowns import volumes_of_unknown_mode
from designer.planning.extent import node_counts
from designer.planning.storage_choice import MediatorPlace, StorageChoice, misfit, usual_choice
from designer.planning.structure.storage_change import with_storage

NAMEABLE_PRODUCTS = OFFERED
"""The products that existing hosts can be said to have. The import makes one stretched cluster of them."""


def stated_storage(
    recognised: StorageChoice | None, options: ImportOptions, design: Design, era: Era
) -> StorageChoice | None:
    """Return the storage that the architect names, or else the collected. Raises ``DesignerError`` if it cannot be."""
    product = options.storage
    if product is None or (recognised is not None and recognised.product.plain_id == product.plain_id):
        return recognised
    if product not in NAMEABLE_PRODUCTS:
        message = msg(
            "The hosts are imported as one stretched cluster, which cannot have “{product}”. Import them without it, "
            "and then choose it for the variant.",
            product=product.title,
        )
        raise DesignerError("storage-misfit", message)
    choice = replace(usual_choice(product, *node_counts(design)), mediator=MediatorPlace.NONE)
    if reason := misfit(choice, era):
        raise DesignerError("storage-misfit", reason)
    return choice


def on_unknown_storage(design: Design, options: ImportOptions) -> Design:
    """Put the design on placeholders, which behave like generic active-active arrays."""
    unknown = GenericArrays(is_unknown=True)
    design = with_storage(design, StorageChoice(generic_product(unknown), mediator=MediatorPlace.NONE), options.wording)
    return design.evolve(cluster=design.cluster.evolve(generic_arrays=unknown))


def with_stated_mode(design: Design, modes: frozenset[ReplicationMode]) -> Design:
    """Give the volumes the one replication mode that the source states, or else mark their mode as unknown."""
    if modes == {ReplicationMode.SYNC}:
        return design
    marked = design.evolve(cluster=design.cluster.evolve(is_replication_mode_unknown=True))
    if has_unknown_storage(design) or not design.luns:  # the mark takes effect once there is a product with volumes
        return marked
    lun_ids = set(volumes_of_unknown_mode(marked))
    if not lun_ids:  # the product is always synchronous
        return design
    if modes != {ReplicationMode.ASYNC}:
        return marked
    luns = tuple(lun.evolve(mode=ReplicationMode.ASYNC) if lun.id in lun_ids else lun for lun in design.luns)
    design = design.evolve(luns=luns)
    arrays = tuple(array.evolve(licences=needed_licences(design, array.id)) for array in design.arrays)
    return design.evolve(arrays=arrays)


def storage_assumptions(product: StorageProduct, *, has_volumes: bool) -> tuple[Message, ...]:
    """Say what the design adds to the product that the architect has named."""
    mirrored = msg("The inventory does not describe the volumes, so every VM is assumed to have a copy at each site.")
    if has_volumes:
        mirrored = msg(
            "Windows cannot see which volumes are replicated, so each is assumed to have a copy at each site."
        )
    if product.arbitration is None:
        return (mirrored,)
    return mirrored, msg("The inventory does not say whether the arrays have a mediator, so the design has none.")
