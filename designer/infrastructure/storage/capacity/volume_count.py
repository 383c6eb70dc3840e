"""How many volumes a cluster with Storage Spaces Direct should have (S100).

Microsoft gives one number for the cluster. We count every virtual disk of the design towards it, so a CSV that Storage
Replica copies to a second pool takes four: itself, its copy, and a log beside each.
"""

from collections.abc import Sequence

from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.selection import replica_volumes
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.era import Era
from designer.model.reference import limits


def advised_volume_count(design: Design) -> int:
    return (limits.POOL_VOLUMES_2016 if Era.W2016 in design.eras else limits.POOL_VOLUMES).value


def room_for_csvs(design: Design, csvs: Sequence[LunPair]) -> int:
    """Return how many such CSVs can take the place of these, beside the other volumes of their pools."""
    model = csvs[0]
    left_out = log_volumes(design).union(lun.id for lun in csvs)
    others = [lun for lun in design.luns if lun.id not in left_out and lun.arrays & model.arrays]
    free = advised_volume_count(design) - sum(_volumes_taken(design, lun) for lun in others)
    return max(free, 0) // _volumes_taken(design, model)


def _volumes_taken(design: Design, lun: LunPair) -> int:
    has_logs = lun in replica_volumes(design)
    return len(lun.copies) * (2 if has_logs else 1)
