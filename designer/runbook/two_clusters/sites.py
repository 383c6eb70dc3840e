"""Build each of the two clusters and connect their sites, whichever product replicates."""

from collections.abc import Callable, Iterable, Iterator

from designer.base.texts import Message, msg, with_label
from designer.base.units import rate_text
from designer.infrastructure.two_clusters.clusters import Clusters, each_cluster, name_of
from designer.infrastructure.two_clusters.links import replica_links
from designer.model.design import Design
from designer.planning.network.addresses import addressed_clusters
from designer.runbook.dialect import Dialect, dialect_of
from designer.runbook.procedures.building import build
from designer.runbook.provisioning.backup import with_backup_step
from designer.runbook.steps import NETWORK_DEVICES, RunbookProcedure, RunbookStep, StaffRole

SET_UP = RunbookProcedure("BuildReplication", msg("Set up replication"), (msg("Once, after both sites are built."),))


def build_procedures(
    clusters: Clusters,
    dialect: Dialect,
    receiving: Callable[[Clusters, Design, Design], Iterable[RunbookStep]] | None = None,
) -> Iterator[RunbookProcedure]:
    """Yield the build of each cluster that has nodes. ``receiving`` prepares a cluster for the other's replicas."""
    primary, standby = (addressed_clusters if clusters.design.switches else each_cluster)(clusters.design)
    if clusters.copies_volumes:  # the arrays create the copies, which must not be formatted
        standby = standby.evolve(luns=tuple(lun for lun in standby.luns if lun.id in clusters.design.by_id))
    for word, cluster, other in (("Build", primary, standby), ("BuildStandby", standby, primary)):
        if cluster.nodes:
            # The newer of two clusters has settings that the older one's dialect lacks, such as VM resiliency.
            own_dialect = dialect_of(cluster) if dialect is dialect_of(clusters.design) else dialect
            own = build(cluster, own_dialect, clusters.design)
            nodes = tuple(node.name for node in cluster.nodes)
            where = msg("These steps concern only {nodes}. Set the variables to this site's values.", nodes=nodes)
            steps = (*own.steps, *(receiving(clusters, cluster, other) if receiving and other.nodes else ()))
            procedure = RunbookProcedure(word, build_title(cluster), (*own.about, where), steps, computers=nodes)
            yield with_backup_step(procedure, clusters.design) if cluster is primary else procedure


def build_title(cluster: Design) -> Message:
    return msg("Build and validate {name}", name=name_of(cluster))


def link_step(clusters: Clusters, *ports: Message) -> RunbookStep:
    links = (with_label(it.name, rate_text(it.rate_mbit)) for it in replica_links(clusters.design))
    routed = msg("The management networks of both sites are routed to each other, and all names resolve at both.")
    return RunbookStep(
        msg("Connect the sites"),
        points=(*links, routed, *ports),
        owner=StaffRole.NETWORK,
        runs_on=NETWORK_DEVICES,
    )
