"""Choose the writer of a design's architecture and, for two clusters, of the product that replicates."""

from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.model.replica import ReplicaProduct
from designer.report.sections.by_architecture.base import ArchitectureWriter
from designer.report.sections.by_architecture.hyper_v_replica import HyperVReplicaWriter
from designer.report.sections.by_architecture.one_site import OneSiteWriter
from designer.report.sections.by_architecture.other_product import OtherProductWriter
from designer.report.sections.by_architecture.stretched import StretchedWriter

_WRITERS: dict[Architecture | ReplicaProduct, ArchitectureWriter] = {
    Architecture.ONE_SITE: OneSiteWriter(),
    Architecture.STRETCHED: StretchedWriter(),
    ReplicaProduct.HYPER_V: HyperVReplicaWriter(),
    ReplicaProduct.OTHER: OtherProductWriter(),
}


def writer_of(design: Design) -> ArchitectureWriter:
    return _WRITERS[design.replica.product if design.replica else design.architecture]
