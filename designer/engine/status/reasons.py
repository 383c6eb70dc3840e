"""Reasons that an ending and a caption both give: why a VM is off or a node has no vote, and where traffic goes."""

from collections.abc import Collection

from designer.base.texts import Message, msg, msg_n
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState, Waiting
from designer.engine.narration.names import nodes_text
from designer.infrastructure.topology.links import links_in
from designer.model.design import Design
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.misfit_texts import LACKS

WHY_WAITING: dict[Waiting, Message] = {
    Waiting.MEMORY: LACKS[Misfit.MEMORY],
    Waiting.PROCESSORS: LACKS[Misfit.PROCESSORS],
    Waiting.VERSION: LACKS[Misfit.VERSION],
    Waiting.STORAGE: msg("No server that could take over reaches a usable copy of the disks."),
    Waiting.OWNERS: msg("No possible owner is a cluster member."),
    Waiting.PERSON: msg("An administrator must decide whether to use the other copy of the disks."),
    Waiting.COPY: msg("The newest changes must first be copied to the disks at their site."),
    Waiting.THRESHOLD: msg("The failover threshold has been reached, so a manual start is needed."),
    Waiting.ENABLER: msg("No server that could take over runs the Cluster Enabler service."),
    Waiting.RESTARTS: msg("A failed resource has used up its restarts."),
    Waiting.START: msg("The settings require a manual start."),
    Waiting.PAUSED: msg("The servers that could take over are paused or shutting down."),
}


def removed_vote_text(design: Design, node_ids: Collection[str]) -> Message:
    return msg_n(
        "{nodes} has no vote until an administrator gives it back.",
        "{nodes} have no votes until an administrator gives them back.",
        len(node_ids),
        nodes=nodes_text(design, node_ids),
    )


def detour_text(design: Design, before: ClusterState, after: ClusterState) -> Message | None:
    """Name the switches and routes that take over the traffic of those that have failed between two states."""
    old, new = down_of(before), down_of(after)
    teams = ([port.switch for port in node.team] for node in design.nodes if node.id not in new.nodes)
    hit = [team for team in teams if not (new.switches - old.switches).isdisjoint(team)]
    up = {switch.id for switch in design.switches if switch.id not in new.switches and switch.site not in new.sites}
    switches = [switch for team in hit for switch in team if switch is not None and switch in up]
    working = [link for link in design.network_links if links_in(design, new).ip_link_works(link)]
    lost = [link for link in design.network_links if links_in(design, old).ip_link_works(link) and link not in working]
    lost_ends = [{link.a, link.b} for link in lost]
    routes = [link.id for link in working if {link.a, link.b} in lost_ends]
    names = tuple(map(design.name_of, dict.fromkeys((*switches, *routes))))
    return msg("Traffic moves to {names}.", names=names) if names else None
