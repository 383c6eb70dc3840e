"""The sentences that explain an outcome, one for each cause.

``{who}`` counts the VMs or roles, and ``{where}`` names their new nodes. The count 0 stands in for theirs.
"""

from designer.base.texts import msg_n

KEPT_DOWN = msg_n(
    "{who} stays down until {resource} is repaired: the cluster has tried it on every server it is allowed to.",
    "{who} stay down until {resource} is repaired: the cluster has tried it on every server it is allowed to.",
    0,
)
MIGRATED = msg_n(
    "{who} loses its network and is unreachable until the cluster has moved it to {where}.",
    "{who} lose their network and are unreachable until the cluster has moved them to {where}.",
    0,
)
UNREACHABLE = msg_n(
    "{who} runs on {where}, but is unreachable until the network there is repaired.",
    "{who} run on {where}, but are unreachable until the network there is repaired.",
    0,
)
NO_SWITCH = msg_n(
    "{who} is down until the network is repaired: forcing quorum on a server without a network does not help.",
    "{who} are down until the network is repaired: forcing quorum on a server without a network does not help.",
    0,
)
LOCAL = msg_n(
    "{who} restarts on {where}; no storage failover is needed.",
    "{who} restart on {where}; no storage failover is needed.",
    0,
)
RESTART = msg_n("{who} restarts on {where}.", "{who} restart on {where}.", 0)
AT_OPEN_SIDE = msg_n(
    "{who} restarts on {where}, where its storage is already writable.",
    "{who} restart on {where}, where their storage is already writable.",
    0,
)
SWAP = msg_n(
    "{who} restarts on {where} after the R1/R2 roles are swapped.",
    "{who} restart on {where} after the R1/R2 roles are swapped.",
    0,
)
REVERSAL = msg_n(
    "{who} restarts on {where} after replication is reversed.",
    "{who} restart on {where} after replication is reversed.",
    0,
)
STORAGE_FAILOVER = msg_n(
    "{who} restarts on {where}: the other array is unreachable, so the local copy, which was in sync, is made "
    "writable.",
    "{who} restart on {where}: the other array is unreachable, so the local copy, which was in sync, is made writable.",
    0,
)
DESTINATION_ONLINE = msg_n(
    "{who} restarts on {where}: the source is unreachable, so the destination volume, which was in sync, comes online.",
    "{who} restart on {where}: the source is unreachable, so the destination volume, which was in sync, comes online.",
    0,
)
MANUAL_SWAP = msg_n(
    "{who} could run on {where}, but the group policy requires manual failover between sites.",
    "{who} could run on {where}, but the group policy requires manual failover between sites.",
    0,
)
NO_AUTOMATIC_SWAP = msg_n(
    "{who} could run on {where}, but nothing fails the storage over automatically: an administrator must do it.",
    "{who} could run on {where}, but nothing fails the storage over automatically: an administrator must do it.",
    0,
)
MANUAL_WHEN_LINK_DOWN = msg_n(
    "{who} could run on {where}, but the other array is unreachable, and Cluster Enabler is set to manual failover in"
    " that case.",
    "{who} could run on {where}, but the other array is unreachable, and Cluster Enabler is set to manual failover in"
    " that case.",
    0,
)
STAYS_FAILED = msg_n(
    "{who} could run on {where}, but the restart action of its resources does not allow failover: an administrator "
    "must start it.",
    "{who} could run on {where}, but the restart action of their resources does not allow failover: an administrator "
    "must start them.",
    0,
)
STALE_COPY = msg_n(
    "{who} could run on {where}, but its copy is stale because replication stopped earlier: an administrator must "
    "accept the data loss.",
    "{who} could run on {where}, but their copies are stale because replication stopped earlier: an administrator "
    "must accept the data loss.",
    0,
)
LAGGING_COPY = msg_n(
    "{who} could run on {where}, but its asynchronous copy is up to two cycles behind: an administrator must accept "
    "the data loss.",
    "{who} could run on {where}, but their asynchronous copies are up to two cycles behind: an administrator must "
    "accept the data loss.",
    0,
)
SUSPENDED = msg_n(
    "{who} could run on {where}, but the storage there has suspended I/O: an administrator must resume it.",
    "{who} could run on {where}, but the storage there has suspended I/O: an administrator must resume it.",
    0,
)
NO_FAILOVER_LEFT = msg_n(
    "{who} could run on {where}, but its group has reached its failover threshold: an administrator must start it.",
    "{who} could run on {where}, but their groups have reached their failover threshold: an administrator must start "
    "them.",
    0,
)
FORCE_HERE = msg_n(
    "{who} is down until an administrator forces quorum on {where}, where its storage is writable.",
    "{who} are down until an administrator forces quorum on {where}, where their storage is writable.",
    0,
)
FORCE_THERE = msg_n(
    "{who} is down until an administrator forces quorum on {where}; then the R1/R2 roles are swapped.",
    "{who} are down until an administrator forces quorum on {where}; then the R1/R2 roles are swapped.",
    0,
)
FORCE_AND_REVERSE = msg_n(
    "{who} is down until an administrator forces quorum on {where}; then replication is reversed.",
    "{who} are down until an administrator forces quorum on {where}; then replication is reversed.",
    0,
)
FORCE_AND_CHECK = msg_n(
    "{who} is down until an administrator forces quorum on {where} and decides to use the copy of the data there.",
    "{who} are down until an administrator forces quorum on {where} and decides to use the copy of the data there.",
    0,
)
OUTAGE = msg_n(
    "{who} is down until repair: no surviving server can reach a usable copy of its storage.",
    "{who} are down until repair: no surviving server can reach a usable copy of their storage.",
    0,
)
NO_COPY = msg_n(
    "{who} is down until repair: the design has no path for replication, so the other site has no copy of its storage.",
    "{who} are down until repair: the design has no path for replication, so the other site has no copy of their "
    "storage.",
    0,
)
STOPPED_BY_DOMINO = msg_n(
    "{who} is down until repair: writes to its storage cannot be mirrored, so domino mode blocks it at both sites.",
    "{who} are down until repair: writes to their storage cannot be mirrored, so domino mode blocks it at both sites.",
    0,
)
PAUSED = msg_n(
    "{who} is paused on {where} until its CSV has failed over to the other array; it resumes without a reboot.",
    "{who} are paused on {where} until their CSVs have failed over to the other array; they resume without a reboot.",
    0,
)
PAUSED_BY_POOL = msg_n(
    "{who} is paused on {where} until its CSV has failed over to the other pool; it resumes without a reboot.",
    "{who} are paused on {where} until their CSVs have failed over to the other pool; they resume without a reboot.",
    0,
)
PAUSED_BY_ARRAYS = msg_n(
    "{who} is paused on {where} because the arbitration exceeds the disk timeout; it resumes without a reboot.",
    "{who} are paused on {where} because the arbitration exceeds the disk timeout; they resume without a reboot.",
    0,
)
NO_OWNER = msg_n(
    "{who} is down until repair: none of its possible owners is left.",
    "{who} are down until repair: none of their possible owners is left.",
    0,
)
KEPT_BY_ANOTHER = msg_n(
    "{who} is down until repair: its shared storage is in use on the other side.",
    "{who} are down until repair: their shared storage is in use on the other side.",
    0,
)
ALSO_FORCED = msg_n(
    "Another {n} starts as soon as quorum is forced, because its storage is already writable there.",
    "Another {n} start as soon as quorum is forced, because their storage is already writable there.",
    0,
)
