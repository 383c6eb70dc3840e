"""Released tables by replication technology, derived from the product records."""

from designer.analysis.product_labels import replication_label
from designer.model.array import ArrayFamily, ReplicationLicence, ReplicationMode, ReplicationTechnology
from designer.model.products import native_product, product_for
from designer.model.reference.limits import Limit
from designer.model.storage.catalogue import PRODUCTS
from designer.model.storage.product import Switching


def _switched_by(*kinds: Switching) -> frozenset[ReplicationTechnology]:
    return frozenset(product.technology for product in PRODUCTS if product.switching in kinds)


SECOND_CONTROL = _switched_by(Switching.CLUSTER, Switching.EXTERNAL)
ACTIVE_ACTIVE = _switched_by(Switching.BOTH_ACTIVE)
SELF_SWITCHING = SECOND_CONTROL | ACTIVE_ACTIVE
BY_ARRAYS = frozenset(product.technology for product in PRODUCTS if product.licences)
TECHNOLOGY_LABELS = {product.technology: product.label for product in PRODUCTS if product.technology in SELF_SWITCHING}


def longest_rtt(
    technology: ReplicationTechnology, family: ArrayFamily, mode: ReplicationMode
) -> tuple[str, Limit[int]] | None:
    """Return the replication product and its maximum RTT in µs; None if no limit is known."""
    product = product_for(technology, family)
    most = product.longest_rtt_us(mode)
    return None if most is None else (str(replication_label(product, mode)), most)


def needed_licence(family: ArrayFamily, mode: ReplicationMode) -> ReplicationLicence | None:
    """The feature an array needs to replicate in this mode; None for families without a known one."""
    return native_product(family).licence(mode)
