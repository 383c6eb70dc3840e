"""Rules for Storage Replica: Windows editions, log volumes and wiring (docs/model/links.md)."""

from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids, links_between
from designer.analysis.rule import Observation, Rule
from designer.base.texts import msg, msg_n
from designer.infrastructure.storage.capacity.usage import log_volumes
from designer.infrastructure.storage.selection import replica_volumes
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.link import PLAIN_IP_PROTOCOLS
from designer.model.node import Edition
from designer.model.reference import limits
from designer.resilience.evaluation.name_lists import named


def windows_without_replica(design: Design) -> Iterator[Observation]:
    """ST31: Storage Replica came with 2016 Datacenter; since 2019 Standard replicates one volume of 2 TB at most."""
    luns = replica_volumes(design)
    if not luns:
        return
    old = [node for node in design.nodes if not facts(node.os).storage_replica]
    if old:
        yield Observation(
            (*ids(old), *ids(luns)),
            msg(
                "Storage Replica is selected for {luns}, but is not available on {nodes} ({system}).",
                luns=named(design, ids(luns)),
                nodes=named(design, ids(old)),
                system=facts(old[0].os).label,
            ),
            msg("Use Windows Server 2016 or later on all servers, or use array-based replication."),
        )
    lesser = [node for node in design.nodes if node not in old and node.edition is not Edition.DATACENTER]
    able = all(node.edition is Edition.STANDARD and node.os is not Era.W2016 for node in lesser)
    fits_standard = len(luns) == 1 and luns[0].r1.size_gib <= limits.STANDARD_REPLICA_GIB.value
    if lesser and not (able and fits_standard):
        yield Observation(
            (*ids(lesser), *ids(luns)),
            msg(
                "Storage Replica requires the Datacenter edition. From 2019 on, Standard supports one volume of up to "
                "{most}\u00a0TB; {nodes} would have to replicate {luns}.",
                most=limits.STANDARD_REPLICA_GIB.value // 1024,
                nodes=named(design, ids(lesser)),
                luns=named(design, ids(luns)),
            ),
            msg("Use the Datacenter edition on all servers."),
        )


def no_log_volume(design: Design) -> Iterator[Observation]:
    """ST32: each replication group needs a dedicated log volume at each site."""
    for array, (needed, there) in log_volumes(design).items():
        if there < needed:
            text = msg_n(
                "{array} has {n} Storage Replica replication group and {there} log LUNs. A partnership requires a "
                "log volume at each site.",
                "{array} has {n} Storage Replica replication groups and {there} log LUNs. Each partnership "
                "requires its own log volume at each site.",
                needed,
                array=design.name_of(array),
                there=there,
            )
            remedy = msg(
                "For each group, add an unreplicated flash LUN of at least {size}\u00a0GiB to {array}, and keep "
                "VMs off it.",
                array=design.name_of(array),
                size=limits.REPLICA_LOG_GIB.value,
            )
            yield Observation((array,), text, remedy)


def replica_not_over_smb(design: Design) -> Iterator[Observation]:
    """ST36: the nodes replicate, over SMB; a storage link between the arrays carries nothing for them.

    An iSCSI link is a plain IP link, so it carries SMB too.
    """
    for first, second in dict.fromkeys(tuple(sorted(lun.arrays)) for lun in replica_volumes(design)):
        links = links_between(design, (first, second))
        if links and all(link.protocol not in PLAIN_IP_PROTOCOLS for link in links):
            protocols = dict.fromkeys(link.protocol for link in links)
            text = msg(
                "Storage Replica cannot use {links} ({protocols}): it replicates from server to server over SMB, on "
                "an IP network.",
                links=tuple(link.name for link in links),
                protocols=tuple(map(name_of_choice, protocols)),
            )
            remedy = msg(
                "Set the protocol to SMB. If replication shares the inter-site LAN, select that as its carrier."
            )
            yield Observation(tuple(link.id for link in links), text, remedy)


def both_sites_storage_visible(design: Design) -> Iterator[Observation]:
    """ST37: a stretch cluster needs asymmetric storage, which only the nodes of its own site can see."""
    arrays = {array for lun in replica_volumes(design) for array in lun.arrays}
    remote = [
        link
        for link in design.san_links
        if link.array in arrays and design.array(link.array).site != design.node(link.node).site
    ]
    if remote:
        yield Observation(
            tuple(link.id for link in remote),
            msg(
                "Host paths lead from {nodes} to the other site's storage. With Storage Replica, each site's storage "
                "may be visible only to the servers of that site.",
                nodes=named(design, dict.fromkeys(link.node for link in remote)),
            ),
            msg("Remove the host paths to the other site's array."),
        )


RULES: tuple[Rule, ...] = (
    Rule("ST31", Severity.ERROR, msg("Storage Replica not available"), windows_without_replica, ("S56",)),
    Rule("ST32", Severity.WARNING, msg("No log volume for Storage Replica"), no_log_volume, ("S56",)),
    Rule("ST36", Severity.ERROR, msg("Storage Replica without an SMB link"), replica_not_over_smb, ("S56",)),
    Rule("ST37", Severity.ERROR, msg("Storage visible from both sites"), both_sites_storage_visible, ("S56",)),
)
