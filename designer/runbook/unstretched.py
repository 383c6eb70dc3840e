"""The procedures of a design that is not stretched: a single site, or two clusters with Hyper-V Replica."""

from collections.abc import Iterator

from designer.model.design import Design
from designer.replica.clusters import clusters_of, each_cluster
from designer.runbook.dialect import Dialect
from designer.runbook.procedures.building import build
from designer.runbook.procedures.within_site import NODE, local_procedures
from designer.runbook.provisioning.single_host import FOLDER
from designer.runbook.steps import RunbookProcedure, ScriptParameter
from designer.runbook.two_clusters import commands
from designer.runbook.two_clusters.operations import console_of, replica_procedures, run_from
from designer.runbook.two_clusters.setup import build_procedures, replication_procedure


def has_replication(design: Design) -> bool:
    """Whether there are VMs to replicate and nodes to receive them."""
    return design.replica is not None and bool(clusters_of(design).replicated and clusters_of(design).standby.nodes)


def building_procedures(design: Design, dialect: Dialect) -> Iterator[RunbookProcedure]:
    if design.replica is None:
        yield build(design, dialect)
        return
    clusters = clusters_of(design)
    yield from build_procedures(clusters, dialect)
    if has_replication(design):
        yield run_from(console_of(clusters), replication_procedure(clusters, dialect))


def operating_procedures(design: Design, dialect: Dialect) -> Iterator[RunbookProcedure]:
    if has_replication(design):
        yield from replica_procedures(clusters_of(design))
    yield from local_procedures(design, each_cluster(design), dialect)


def parameters(design: Design) -> tuple[ScriptParameter, ...]:
    return FOLDER, NODE, *(commands.parameters(clusters_of(design)) if design.replica else ())
