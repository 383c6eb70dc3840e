"""Storage Replica's counterparts of the sentences about replicated arrays, keyed by the English text."""

from collections.abc import Mapping

from designer.base.texts import Message, msg
from designer.help.role_wording import for_roles
from designer.model.design import Design
from designer.resilience.storage.storage_replica import is_replica

REPLICA_WORDING: Mapping[str, Message] = {
    "{pair}: {source} and {target} have lost connectivity": msg(
        "{pair}: Storage Replica stops replicating from {source} to {target}"
    ),
    "Both arrays are up, but no replication path remains between them.": msg(
        "The nodes replicate over SMB. That needs a node with storage at each site, and the links between them."
    ),
    "Writes would be acknowledged only once they are on both arrays.": msg("Writes would reach both sites."),
    "Failover to the other array would be impossible, because its copy would be incomplete.": msg(
        "Failover to the other site would be impossible, because its copy would be incomplete."
    ),
    "Check: the storage of {vm} can move to {target}": msg("Check: {target} can use the storage of {vm}"),
    "Within a site the array does not change; between sites the pair must be Synchronized and the link up.": msg(
        "A CSV stays at its site and is used through redirected access. Any other disk moves with its VM, and must be "
        "in sync to change sites."
    ),
    "The VM would be paused and the R1/R2 swap would fail, causing needless downtime.": msg(
        "The VM would be paused and then find no disk, causing needless downtime."
    ),
    "Automatic failback is disabled, so an administrator starts it when the pairs are Synchronized again.": msg(
        "Automatic failback is disabled, so an administrator starts it when replication has caught up."
    ),
    "The VM would stay down until the other array is back.": msg("The VM would stay down until the source is back."),
    "A role swap of the pair is in progress.": msg("Replication is being reversed."),
    "The arrays have no connectivity to each other.": msg("The nodes cannot replicate between the sites."),
    "R1/R2 swap of {name}": msg("reversal of the replication of {name}"),
    "the R1/R2 roles cannot be swapped": msg("replication cannot be reversed"),
    "This is a storage failover by hand. The R1/R2 roles are swapped only if the other array is reachable.": msg(
        "This is a storage failover by hand. Replication is reversed when the other site is reachable."
    ),
}


def uses_replica_only(design: Design) -> bool:
    """Whether the design has replicated LUNs, and Storage Replica replicates all of them."""
    replicated = (lun for lun in design.luns if lun.r2 is not None)
    first = next(replicated, None)
    return first is not None and is_replica(first) and all(map(is_replica, replicated))


def in_replica_words(message: Message) -> Message:
    """Return the message, and those nested in it, in Storage Replica's terms."""
    return for_roles(message, REPLICA_WORDING)
