"""The wording of a run for clustered roles that are not VMs.

Steps, captions and summaries are written for VMs. Where such a text is about another role, its counterpart here takes
its place, with the same parameters. Counts say “roles”, which in a cluster includes the VMs.
"""

from collections.abc import Mapping

from designer.base.texts import Message, Param, msg, msg_n
from designer.help.role_texts import has_only_vms
from designer.model.design import Design

ROLE_WORDING: Mapping[str, Message] = {
    "A timely live migration would have kept it running.": msg(
        "A planned move in time would have shortened the downtime."
    ),
    "The VM's files would not be accessible from this node.": msg(
        "The service's data would not be accessible from this node."
    ),
    "The disk is online, so the VM's configuration can be read from it.": msg(
        "An IP address is online, so the name can be registered in DNS."
    ),
    "The VM would not be registered on the node.": msg("Clients could not find the service by its name."),
    "{vm} boots on {node}": msg("The service of {vm} starts on {node}"),
    "Its memory state is lost; the disk is crash-consistent, or as the shutdown left it.": msg(
        "All its dependencies are online. Its start time is an assumption."
    ),
    "The VM would stay down until started manually.": msg("The service would stay down until started manually."),
    "No clustered VM may run outside the partition with quorum, because another node may start it.": msg(
        "No role may run outside the partition with quorum, because another node may start it."
    ),
    "The VM would run on both sides, on diverging copies (split brain).": msg(
        "The service would run on both sides, on diverging copies (split brain)."
    ),
    "The R1/R2 roles are already set, so a running VM does not need the service. Its resource stays "
    "online until all restarts allowed by its threshold have failed.": msg(
        "R1 and R2 are already set, so a running group does not need Cluster Enabler. Its resource stays "
        "online until all restarts allowed by its threshold have failed."
    ),
    "An agent crash would take down a VM whose storage is healthy.": msg(
        "An agent crash would take down a group whose storage is healthy."
    ),
    "The resource would have failed and the VM gone down.": msg(
        "The resource would have failed and the group gone down."
    ),
    "guest OS of {name}": msg("service of {name}"),
    "The guest OS of {vm} crashes": msg("The service of {vm} crashes"),
    "The cluster detects this from the VM's state and first restarts the resource on the same node.": msg(
        "The cluster detects this from the service's state and first restarts the resource on the same node."
    ),
    "Dependents go offline first, then providers; a running VM is saved, according to its offline action.": msg(
        "Dependents go offline first, then providers; a running service is stopped."
    ),
    "The VM is offline, so its configuration, which is stored on the disk, can follow.": msg(
        "The service is offline, so its network name can be released."
    ),
    "The disk could not be released while the configuration has files open on it.": msg(
        "Two nodes would answer to the same name."
    ),
    "A migration requires both nodes to be in the cluster and the target to be a possible owner.": msg(
        "A move requires both nodes to be in the cluster and the target to be a possible owner."
    ),
    "A planned migration needs the currently assigned memory, not the startup memory. If not enough is "
    "free, memory is reclaimed from Dynamic Memory VMs on the target.": msg(
        "The service takes its memory from the host, next to the other groups there."
    ),
    "The migration would be refused, although a failover, which boots with startup memory, may fit.": msg(
        "The target would run out of memory."
    ),
    "The VM would be paused and the R1/R2 swap would fail, causing needless downtime.": msg(
        "The service would be stopped and the R1/R2 swap would fail, causing needless downtime."
    ),
    "The guest OS of {vm} shuts down": msg("The service of {vm} stops"),
    "A planned move is a normal shutdown and start: no memory is transferred. The blackout begins here.": msg(
        "The service closes its files and disconnects its clients. The downtime begins here."
    ),
    "Turning the VM off without a shutdown would leave its file system in need of a check.": msg(
        "Its disk would go offline with files still open."
    ),
    "Dependents go offline first, and nothing depends on the VM.": msg(
        "Dependents go offline first, and nothing that is online depends on the service."
    ),
    "Its configuration and disk would go offline while the VM still uses them.": msg(
        "Its network name and disk would go offline while the service still uses them."
    ),
    "{source} frees the memory and removes the configuration of {vm}": msg("{source} frees the memory of {vm}"),
    "The VM runs on another node, so the source no longer needs them.": msg("The service runs on another node now."),
    "An orphaned configuration would stay on the source, which causes only a warning.": msg(
        "The memory would not be available to other groups."
    ),
    "The nodes cannot communicate; an orphaned configuration stays on the source until it is back.": msg(
        "The nodes cannot communicate."
    ),
    "Its memory and configuration would be removed now.": msg("Its memory would be freed now."),
    "The migration of {vm} to {target} is complete": msg("The move of {vm} to {target} is complete"),
    "A queued migration could not start.": msg("The next group in the queue could not move."),
    "The migration of {vm} has failed: {reason}": msg("The move of {vm} has failed: {reason}"),
    "The migration of {vm} is refused: {reason}": msg("The move of {vm} is refused: {reason}"),
    "The migration of {vm} is cancelled: {reason}": msg("The move of {vm} is cancelled: {reason}"),
    "The migration of {vm} is rolled back: {reason}": msg("The move of {vm} is rolled back: {reason}"),
    "{vm} is running on {node} again; the migration has been rolled back": msg(
        "{vm} is running on {node} again; the move has been rolled back"
    ),
    "{source} and {target} cannot communicate: the migration of {vm} waits": msg(
        "{source} and {target} cannot communicate: the move of {vm} waits"
    ),
    "The memory state is lost at this point, so the guest must boot again.": msg(
        "The service is down and must be started again."
    ),
    "Before the memory handover, the VM would have kept running on the source.": msg(
        "The service would have come online on the target."
    ),
    "This step needs both nodes; regroup decides which stays in the cluster, and the VM stays on its "
    "current node.": msg(
        "This step needs both nodes; regroup decides which stays in the cluster, and the group stays on its "
        "current node."
    ),
    "Both nodes could claim the group, and the VM would run twice (split brain).": msg(
        "Both nodes could claim the group, and the service would run twice (split brain)."
    ),
    "The VM keeps running on {source}; nothing has been handed over yet.": msg(
        "The service keeps running on {source}; nothing has been handed over yet."
    ),
    "The VM would be stopped for a migration that cannot succeed.": msg(
        "The service would be stopped for a move that cannot succeed."
    ),
    "The VM would stay down until an administrator intervenes.": msg(
        "The service would stay down until an administrator intervenes."
    ),
    "The VM would have stayed down until an administrator intervened.": msg(
        "The service would stay down until an administrator intervenes."
    ),
    "The guest was shut down; it boots on the node where the group comes online.": msg(
        "The service was stopped; it starts on the node where the group comes online."
    ),
    "The VM would boot on the target.": msg("The service would have come online on the target."),
    "The VM would stay on the node it failed over to.": msg("The group would stay on the node it failed over to."),
    "The failback would interrupt the VM while it is in use.": msg(
        "The failback would interrupt the service while it is in use."
    ),
    "The group would fail back immediately and interrupt the VM a second time.": msg(
        "The group would fail back immediately and interrupt the service a second time."
    ),
    "the VM lost its disk": msg("the group lost its disk"),
    "it is not a clustered VM": msg("it has no cluster group"),
    "VM running": msg("service running"),
    "All VMs run again after manual intervention or a repair.": msg(
        "All roles run again after manual intervention or a repair."
    ),
    "Completed: all VMs are running at their destination.": msg(
        "Completed: all roles are running at their destination."
    ),
    "Cancelled: the VM kept running at the source without interruption.": msg(
        "Cancelled: the role kept running at the source without interruption."
    ),
    "The migration failed; the VM was interrupted.": msg("The move failed; the role was interrupted."),
    "Rejected: the migration did not start.": msg("Rejected: the move did not start."),
    "No VM was affected.": msg("No role was affected."),
    "All VMs recovered automatically.": msg("All roles recovered automatically."),
    "VMs stay down until manual intervention or a repair.": msg(
        "Roles stay down until manual intervention or a repair."
    ),
    "Cancelled; no VM was interrupted": msg("Cancelled; no role was interrupted"),
    "No VM is interrupted": msg("No role is interrupted"),
    "All VMs recovered after {time}": msg("All roles recovered after {time}"),
    "{n} VM is down until manual intervention": msg_n(
        "{n} role is down until manual intervention", "{n} roles are down until manual intervention", 0
    ),
    "All VMs start.": msg("All roles start."),
    "The migration completed, but a later failure took VMs down.": msg(
        "The move completed, but a later failure took roles down."
    ),
    "The simulation ends after {total}; VMs are still down.": msg(
        "The simulation ends after {total}; roles are still down."
    ),
    "Total time {total}; longest VM downtime {blackout}.": msg("Total time {total}; longest downtime {blackout}."),
    "{n} VM is not running at the end: {names}.": msg_n(
        "{n} role is not running at the end: {names}.", "{n} roles are not running at the end: {names}.", 0
    ),
    "The TCP sessions of {n} VM are dropped: {names}.": msg_n(
        "The TCP sessions of {n} role are dropped: {names}.", "The TCP sessions of {n} roles are dropped: {names}.", 0
    ),
}
"""The counterparts by the English text that is said of a VM."""


def worded_for(design: Design, message: Message) -> Message:
    """Return a summary of the whole design, which says “roles” unless all of them are VMs."""
    return message if has_only_vms(design) else for_roles(message)


def for_roles(message: Message, wording: Mapping[str, Message] = ROLE_WORDING) -> Message:
    """Return the message, and those nested in it, as said of roles; texts that fit both are kept."""

    def nested(value: Param) -> Param:
        if isinstance(value, tuple):
            return tuple(for_roles(part, wording) if isinstance(part, Message) else part for part in value)
        return for_roles(value, wording) if isinstance(value, Message) else value

    said = wording.get(message.text, message)
    return Message(said.text, tuple((name, nested(value)) for name, value in message.params), said.plural, said.context)
