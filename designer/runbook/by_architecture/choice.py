"""The runbook's table by architecture."""

from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.runbook.by_architecture.procedures import DesignProcedures
from designer.runbook.by_architecture.stretched import StretchedProcedures
from designer.runbook.by_architecture.unstretched import OneSiteProcedures, TwoClusterProcedures
from designer.runbook.dialect import Dialect

_PROCEDURES: dict[Architecture, type[DesignProcedures]] = {
    Architecture.ONE_SITE: OneSiteProcedures,
    Architecture.STRETCHED: StretchedProcedures,
    Architecture.TWO_CLUSTERS: TwoClusterProcedures,
}


def procedures_of(design: Design, dialect: Dialect) -> DesignProcedures:
    return _PROCEDURES[design.architecture](design, dialect)
