"""The runbook's table by kind of storage."""

from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.kinds.active_active import ActiveActive
from designer.infrastructure.storage.kinds.pool import CampusPool
from designer.infrastructure.storage.kinds.storage_replica import StorageReplica
from designer.infrastructure.storage.kinds.stretched_pools import StretchedPools
from designer.infrastructure.storage.lookup import built_kinds
from designer.infrastructure.two_clusters.clusters import local_pools
from designer.model.design import Design
from designer.runbook.products.active_active import ActiveActiveSteps
from designer.runbook.products.pool import CampusSteps, LocalPoolSteps
from designer.runbook.products.replica import ReplicaSteps
from designer.runbook.products.site_pools import SitePoolSteps
from designer.runbook.products.storage_steps import StorageSteps

_STEPS: dict[type[StorageKind], tuple[StorageSteps, ...]] = {
    CampusPool: (CampusSteps(),),
    ActiveActive: (ActiveActiveSteps(),),
    StorageReplica: (ReplicaSteps(),),
    StretchedPools: (SitePoolSteps(), ReplicaSteps()),
}
"""A kind that combines others lists the steps of each. Array pairs need only the procedures' own steps."""


def storage_steps(design: Design) -> tuple[StorageSteps, ...]:
    """Return the entries of the design's kinds, in the table's order."""
    if local_pools(design):
        return (LocalPoolSteps(),)
    used = built_kinds(design)
    return tuple(steps for kind, entry in _STEPS.items() if kind in used for steps in entry)
