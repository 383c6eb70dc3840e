"""Whether the second site of a design holds any of its data, whatever the architecture."""

from collections.abc import Iterable

from designer.infrastructure.storage.copies import has_second_copy, never_copied
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design


def lacks_replication_path(design: Design) -> bool:
    """Whether the design asks for a copy that nothing can carry to the other site."""
    clusters = clusters_of(design)
    if clusters.replicated:
        return not clusters.has_path
    return bool(never_copied(design, design.classes.luns.counts))


def nodes_near_data(design: Design, node_ids: Iterable[str]) -> list[str]:
    """Return those of the nodes that would have VMs to start after quorum is forced.

    Without a path for replication, a site that runs no VMs has none of their data.
    """
    if not lacks_replication_path(design):
        return list(node_ids)
    homes = {design.node(vm.node).site for vm in design.vms}
    return [node_id for node_id in node_ids if design.node(node_id).site in homes]


def copies_any_data(design: Design) -> bool:
    """Whether some volume or VM has a copy at the other site."""
    if clusters_of(design).copied:
        return True
    return any(has_second_copy(design, design.lun(lun_id)) for lun_id in design.classes.luns.counts)
