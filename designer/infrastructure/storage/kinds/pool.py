"""A Storage Spaces Direct pool over two racks (docs/storage/s2d-campus.md)."""

from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.pair import PairStatus
from designer.infrastructure.storage.pool_repair import is_pool_unprotected
from designer.infrastructure.topology.down import Down
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.policy import FailoverPolicy


class CampusPool(StorageKind):
    has_arrays = False
    is_protected = True
    has_one_source = False
    spans_racks = True

    def sites_with_copy(self, design: Design, lun: LunPair) -> set[str]:
        return {node.site for node in design.nodes}

    def owner_site(self, design: Design, lun: LunPair) -> None:
        return None

    def is_csv(self, lun: LunPair) -> bool:
        return True

    def outlasts_site(self, design: Design, lun: LunPair, down: Down, policy: FailoverPolicy) -> bool:
        """Whether the pool survives the loss of a rack, for which it needs half of its nodes' drives."""
        return 2 * len(down.nodes) <= len(design.nodes)

    def is_unprotected(self, design: Design, down: Down, pair: PairStatus, *, replicating: bool) -> bool:
        return is_pool_unprotected(design, down)
