"""Storage Replica in a stretch cluster: the replication direction follows the owner of the disk.

The nodes replicate, and each site's nodes see only their own copy. A VM on a Cluster Shared Volume can run at either
site: away from the source, its I/O is redirected over the link.

Moving the disk, manually or by failover, also moves the replication source
and the log volumes; there is no Cluster Enabler (S56). Unpublished details are assumed to be as for arrays: the
duration, and that only a fully synchronized copy comes online automatically.
"""

from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.products import switching_of
from designer.model.storage.product import Switching
from designer.storage.lookup import kind_of


def is_replica(lun: LunPair) -> bool:
    """Whether the LUN is replicated by Storage Replica."""
    return lun.r2 is not None and switching_of(lun) is Switching.CLUSTER


def reverses_automatically(design: Design, lun: LunPair) -> bool:
    return kind_of(design, lun).reverses_automatically(design, lun)
