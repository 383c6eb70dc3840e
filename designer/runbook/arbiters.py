"""The witness and the mediator, which must stay reachable when the sites lose each other.

The design gives each site a path of its own to them. A real network may route both sites through one gateway, above
all with a stretched management subnet. So Build asks for these paths, and the test that cuts the links checks them.
"""

from designer.base.texts import Message, msg_n
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.infrastructure.storage.selection import mirrored_volumes
from designer.infrastructure.two_clusters.clusters import used_witness_paths
from designer.model.design import Design
from designer.model.witness import WitnessKind
from designer.runbook.timing.rehearsal import ends_of


def outside_arbiters(design: Design) -> tuple[str, ...]:
    """Return the names of the witness and the mediator, if both sites reach them without the inter-site links."""
    node_sites = {node.site for node in design.nodes}
    sites_with_path = {path.site for path in used_witness_paths(design)}
    if ends_of(design) is None or not node_sites <= sites_with_path:
        return ()
    witness = design.witness if design.witness and design.witness.kind is not WitnessKind.DISK else None
    mediator = design.mediator if mirrored_volumes(design) else None
    arbiters = [arbiter for arbiter in (witness, mediator) if arbiter is not None]
    return tuple(arbiter.name for arbiter in arbiters if arbiter.site not in node_sites and not arbiter.hosted_by)


def reachable_text(design: Design) -> Message | None:
    """Say what must hold while all inter-site links are down; None if nothing arbitrates from outside."""
    names = outside_arbiters(design)
    if not names:
        return None
    of_sites = msg_n(
        "{names} stays reachable from both sites while the links between them are down.",
        "{names} stay reachable from both sites while the links between them are down.",
        len(names),
        names=names,
    )
    of_racks = msg_n(
        "{names} stays reachable from both racks while the links between them are down.",
        "{names} stay reachable from both racks while the links between them are down.",
        len(names),
        names=names,
    )
    return worded_for(SiteText(of_sites, of_racks), design)
