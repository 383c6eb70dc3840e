"""Storage inside the servers: each cluster's own Storage Spaces Direct pool, and a single host's drives."""

from collections.abc import Iterator
from itertools import permutations

from designer.base.texts import Message, msg, sentences, with_semicolons
from designer.base.units import gib_text
from designer.infrastructure.storage.capacity.pool_capacity import capacity_of
from designer.infrastructure.storage.pool_quorum import copies_per_node, serves_pool
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.clusters import local_pools
from designer.infrastructure.two_clusters.own_disks import keeps_logs, mirrored_gib, own_disks_gib
from designer.model.design import Design
from designer.model.drives import drives_text
from designer.model.pool import StoragePool
from designer.report.citations import citations
from designer.report.clusters import hosts_with_own_disks
from designer.report.content import Block, Cell, Column, Paragraph, Table, Text, Tone
from designer.report.row_grouping import name_ranges
from designer.resilience.cluster.votes import count_votes, initial_votes

_FAILURES = {
    msg("One drive fails"): (0, 1),
    msg("One server fails"): (1, 0),
    msg("A server and a drive in another fail"): (1, 1),
    msg("Two servers fail at once"): (2, 0),
}
"""The numbers of failed nodes, and of other nodes with a failed drive."""


def local_storage_blocks(design: Design) -> Iterator[Block]:
    """Yield the principle and a table with a column for each pool, then a paragraph for each single host."""
    if pools := local_pools(design):
        principle = msg(
            "Storage Spaces Direct joins the drives of a cluster's servers into a pool, and mirrors each volume "
            "across these servers. Each of them can use every volume."
        )
        yield Paragraph(sentences(principle, *citations(("S100", "S101"))), name="pool-principle")
        facts = [dict(_pool_facts(cluster, pool)) for cluster, pool in pools]
        columns = Column(msg("Pool")), *(Column(pool.name) for _, pool in pools)
        rows = tuple((Cell(title, strong=True), *(own[title] for own in facts)) for title in facts[0])
        note = msg(
            "Usable capacity is the raw capacity less the reserve, divided by the copies. Each failure is the worst "
            "of its kind."
        )
        yield Table(
            msg("Capacity of the pools, and the failures that they survive"),
            columns,
            rows,
            note,
            whole=True,
            name="pools",
        )
    for host in filter(mirrored_gib, hosts_with_own_disks(design)):
        text = msg(
            "{host} stores VMs on its own drives: {drives}. RAID 1 or 10 is assumed, which gives "
            "{usable} and survives one failed drive.",
            host=host.name,
            drives=drives_text(host),
            usable=gib_text(mirrored_gib(host)),
        )
        yield Paragraph(sentences(text, _need_text(design, host.id)), name=f"own-disks-{host.id}")


def _need_text(design: Design, host_id: str) -> Message | None:
    needed_gib = own_disks_gib(design).get(host_id)
    if not needed_gib:
        return None
    if keeps_logs(design, host_id):
        return msg("The VMs and their replication logs need {size}.", size=gib_text(needed_gib))
    return msg("The VMs need {size}.", size=gib_text(needed_gib))


def pool_notes(design: Design) -> Iterator[Message]:
    """Yield each pool's copies and capacity in a sentence, for the workbook."""
    for cluster, pool in local_pools(design):
        usable = gib_text(capacity_of(cluster, pool).usable_gib)
        yield msg("{pool}: {copies} copies, {usable} usable.", pool=pool.name, copies=pool.copies, usable=usable)


def _pool_facts(cluster: Design, pool: StoragePool) -> Iterator[tuple[Message, Cell | Text]]:
    size = capacity_of(cluster, pool)
    yield msg("Servers"), name_ranges(cluster, [node.id for node in cluster.nodes])
    yield msg("Drives per server"), with_semicolons(*dict.fromkeys(map(drives_text, cluster.nodes)))
    is_nested = copies_per_node(cluster) > 1
    yield msg("Copies"), msg("4 (nested mirror, two in each server)") if is_nested else str(pool.copies)
    yield msg("Raw capacity"), gib_text(size.raw_gib)
    yield msg("Reserve for repairs"), gib_text(size.reserve_gib)
    yield msg("Usable capacity"), gib_text(size.usable_gib)
    yield msg("Allocated to volumes"), Cell(gib_text(size.volumes_gib), Tone.BAD if size.free_gib < 0 else Tone.PLAIN)
    for title, (nodes, drives) in _FAILURES.items():
        yield title, _worst_result(cluster, pool, nodes, drives)


def _worst_result(cluster: Design, pool: StoragePool, nodes: int, drives: int) -> Text:
    """Count the cluster's votes and the pool's as the failure matrix does, for every choice of nodes."""
    votes = initial_votes(cluster)
    downs = {
        Down(nodes=frozenset(ids[:nodes]), drives=frozenset(ids[nodes:]), unrebuilt=frozenset(ids[nodes:]))
        for ids in permutations(cluster.node_ids, nodes + drives)
    }
    if not all(serves_pool(cluster, pool, down, cluster.node_ids - down.nodes) for down in downs):
        return msg("volumes go offline")
    if not all(count_votes(cluster, votes, Down(nodes=lost)).winners for lost in {down.nodes for down in downs}):
        return msg("the cluster loses quorum")
    return msg("volumes stay online") if downs else "–"
