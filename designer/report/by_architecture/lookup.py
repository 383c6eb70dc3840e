"""Choose the writer of a design's architecture."""

from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.report.by_architecture.base import ArchitectureWriter
from designer.report.by_architecture.one_site import OneSiteWriter
from designer.report.by_architecture.stretched import StretchedWriter
from designer.report.by_architecture.two_clusters import TwoClustersWriter

_WRITERS: dict[Architecture, ArchitectureWriter] = {
    Architecture.ONE_SITE: OneSiteWriter(),
    Architecture.STRETCHED: StretchedWriter(),
    Architecture.TWO_CLUSTERS: TwoClustersWriter(),
}


def writer_of(design: Design) -> ArchitectureWriter:
    return _WRITERS[design.architecture]
