"""The runbook's table by architecture."""

from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.model.replica import ReplicaProduct
from designer.runbook.by_architecture.procedures import DesignProcedures
from designer.runbook.by_architecture.stretched import StretchedProcedures
from designer.runbook.by_architecture.unstretched import (
    HyperVReplicaProcedures,
    OneSiteProcedures,
    TwoClusterProcedures,
)
from designer.runbook.dialect import Dialect

_PROCEDURES: dict[Architecture, type[DesignProcedures]] = {
    Architecture.ONE_SITE: OneSiteProcedures,
    Architecture.STRETCHED: StretchedProcedures,
    Architecture.TWO_CLUSTERS: TwoClusterProcedures,
}


def procedures_of(design: Design, dialect: Dialect, *, times_moves: bool = True) -> DesignProcedures:
    if design.replica and design.replica.product is not ReplicaProduct.OTHER:
        return HyperVReplicaProcedures(design, dialect, times_moves)
    return _PROCEDURES[design.architecture](design, dialect, times_moves)
