"""The names of replication products, as findings, bills and runbooks give them."""

from designer.base.texts import Message, msg
from designer.infrastructure.storage.lookup import kind_for
from designer.model.array import ReplicationMode
from designer.model.labels.choice_labels import name_of_choice
from designer.model.storage.product import StorageProduct


def replication_label(product: StorageProduct, mode: ReplicationMode) -> Message | str:
    """Return the name of what replicates: the array feature under a Cluster Enabler, otherwise the product."""
    licence = product.licence(mode) if kind_for(product).needs_enabler else None
    return product.name if licence is None else name_of_choice(licence)


RIGHTS_CONDITION = msg(
    "The rights are understood to exempt a standby host only if the Hyper-V role replicates the VMs. Here another "
    "product does, so the standby hosts probably need licences too."
)
