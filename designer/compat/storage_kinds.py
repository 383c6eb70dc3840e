"""Released questions about a LUN's replication, which the kinds in :mod:`designer.storage` now answer."""

from collections.abc import Collection

from designer.model.array import LunPair, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.products import product_for
from designer.storage.failover_table import CopyAge
from designer.storage.lookup import kind_for, kind_of
from designer.storage.pair import PairStatus, resumes_automatically
from designer.topology.down import Down

resumes_by_itself = resumes_automatically


def is_active(lun: LunPair) -> bool:
    return (
        lun.r2 is not None and lun.mode is ReplicationMode.SYNC and kind_for(product_for(lun.technology)).has_mediator
    )


def is_replica(lun: LunPair) -> bool:
    return lun.r2 is not None and kind_for(product_for(lun.technology)).replicates_by_nodes


def turns_with_owner(design: Design, lun: LunPair) -> bool:
    return kind_of(design, lun).reverses_automatically(design, lun)


def open_sides(  # noqa: PLR0917 - as released
    design: Design, lun: LunPair, state: PairState, preferred: str, lost: Down | Collection[str], *, replicating: bool
) -> tuple[str, ...]:
    down = lost if isinstance(lost, Down) else Down(arrays=frozenset(lost))
    pair = PairStatus(lun.id, state, preferred, CopyAge.EQUAL)
    return kind_of(design, lun).writable_stores(design, down, lun, pair, replicating=replicating)
