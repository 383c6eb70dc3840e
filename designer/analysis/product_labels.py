"""The names of replication products and their licences, as findings, bills and runbooks give them."""

from designer.base.texts import Message, msg
from designer.infrastructure.storage.lookup import kind_for
from designer.model.array import ReplicationLicence, ReplicationMode
from designer.model.policy import EnablerProduct
from designer.model.storage.catalogue import PRODUCTS
from designer.model.storage.product import StorageProduct

LICENCE_LABELS: dict[ReplicationLicence, str] = {
    ReplicationLicence.MIRRORVIEW_S: "MirrorView/S",
    ReplicationLicence.MIRRORVIEW_A: "MirrorView/A",
    ReplicationLicence.SRDF_S: "SRDF/S",
    ReplicationLicence.SRDF_A: "SRDF/A",
    ReplicationLicence.SRDF_METRO: "SRDF/Metro",
}
ENABLER_LABELS: dict[EnablerProduct, str] = {
    product.enabler: product.label for product in PRODUCTS if product.enabler is not EnablerProduct.NONE
}


def replication_label(product: StorageProduct, mode: ReplicationMode) -> Message | str:
    """Return the name of what replicates: the array feature under a Cluster Enabler, otherwise the product."""
    licence = product.licence(mode) if kind_for(product).needs_enabler else None
    return product.name if licence is None else LICENCE_LABELS[licence]


RIGHTS_CONDITION = msg(
    "The rights are understood to exempt a standby host only if the Hyper-V role replicates the VMs. Here another "
    "product does, so the standby hosts probably need licences too."
)
