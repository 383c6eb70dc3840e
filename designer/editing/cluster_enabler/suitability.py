"""Whether the Cluster Enabler procedure applies to a design at all. Importable without the rules."""

from designer.analysis.lookups import is_stretched, pairs
from designer.base.texts import Message, msg
from designer.infrastructure.storage.lookup import kind_for
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.products import product_for, products_of
from designer.planning.storage_choice import is_unstretched


def why_unsuitable(design: Design) -> Message | None:
    return why_needless(design) or why_short_of_nodes(design) or why_short_of_arrays(design)


def why_needless(design: Design) -> Message | None:
    if design.replica is not None:
        return msg("This design needs no Cluster Enabler: {product} copies its VMs.", product=design.replica.title)
    if is_unstretched(design):
        return msg("This design needs no Cluster Enabler: it has a single site.")
    products = tuple(product.label for product in products_of(design))
    if not products or any(is_managed(lun) for lun in pairs(design)):
        return None
    return msg(
        "This design needs no Cluster Enabler: failover of its storage is handled by {products}.", products=products
    )


def why_short_of_nodes(design: Design) -> Message | None:
    if is_stretched(design):
        return None
    return msg("The cluster does not have servers at two sites, so there is no site to fail over to.")


def why_short_of_arrays(design: Design) -> Message | None:
    if len({array.site for array in design.arrays}) >= 2:
        return None
    return msg("The design does not have arrays at two sites, so the Cluster Enabler has no pairs to manage.")


def is_managed(lun: LunPair) -> bool:
    """Whether the LUN is a pair whose R1/R2 roles only a Cluster Enabler swaps automatically."""
    return lun.r2 is not None and kind_for(product_for(lun.technology)).needs_enabler
