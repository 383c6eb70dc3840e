"""A risk's consequence and remedy, worded for the client."""

from designer.analysis.caveats import has_synchronous_replica
from designer.analysis.outage_causes import Cause, remedy_for
from designer.assessment.effects import Effect
from designer.base.texts import Message, msg, msg_n, sentences
from designer.model.design import Design
from designer.model.help.role_texts import has_only_vms
from designer.resilience.evaluation.single_failures import left_down
from designer.resilience.storage.failover_table import DataLoss

CAMPUS_CAUSE = msg("Loss of the whole campus")
CAMPUS_CONSEQUENCE = msg(
    "Both racks stand on one campus, so a power failure, fire or flood can stop every VM and destroy every copy of "
    "the data."
)
CAMPUS_REMEDY = msg("Keep backups or a replica at a distant site, and rehearse the restore.")

_MECHANISMS = {
    Cause.NOT_CLUSTERED: msg("The cluster restarts only VMs that are clustered roles."),
    Cause.NO_NODE: msg("No node is left."),
    Cause.QUORUM: msg("The cluster loses quorum."),
    Cause.MEMORY: msg("The remaining nodes have too little memory."),
    Cause.NO_OWNER: msg("No possible owner is left."),
    Cause.NO_RESTART: msg("The failover settings prevent a restart."),
    Cause.TIMEOUT: msg("A resource does not come online within its timeout."),
    Cause.DOMINO: msg("Domino mode blocks the storage at both sites."),
    Cause.SHARED_STORAGE: msg("Storage that several VMs share is held at the other site."),
    Cause.NO_STORAGE: msg("No remaining node can use the storage."),
    Cause.STALE_COPY: msg("The remaining copy is out of date."),
    Cause.SUSPENDED: msg("To prevent split brain, the array at the remaining nodes suspends its volumes."),
    Cause.MANUAL_FAILOVER: msg("The failover does not start by itself."),
    Cause.SPLIT_BRAIN: msg("For a short time both sites write to their own copy."),
}
_DATA_LOSSES = {
    DataLoss.SECONDS: msg("The last seconds of writes reach only one copy, and are lost."),
    DataLoss.SINCE_SUSPEND: msg("Everything written since replication stopped is lost."),
    DataLoss.POSSIBLE: msg("Acknowledged writes may be lost."),
}
_ASSUMED_LOSS = msg("This is assumed, to be cautious; Microsoft states no loss.")
_DOUBLE_FAILURE_REMEDIES = {
    Cause.NO_NODE: msg("Give each site at least two nodes."),
    Cause.QUORUM: msg("Monitor the witness and the links, repair a first failure at once, and rehearse forced quorum."),
    Cause.MEMORY: msg("Give the important VMs a high priority, or add memory or a node at each site."),
    Cause.NO_STORAGE: msg("Repair a first failure at once, and keep backups on separate storage."),
    Cause.STALE_COPY: msg("Raise an alarm when replication stops, and give it a second, separate route."),
    Cause.SUSPENDED: msg(
        "Monitor the links and the mediator, keep their routes apart, and rehearse forcing a volume online."
    ),
    Cause.MANUAL_FAILOVER: msg("Repair a first failure at once, and rehearse the manual failover."),
    Cause.SPLIT_BRAIN: msg("Run the links between the sites over separate routes."),
}
"""The remedies for a single failure add redundancy, which a design that needs two failures has already."""


def consequence(design: Design, effect: Effect, cause: Cause) -> Message:
    """Say what goes wrong, how many VMs stay down and until when, and which data is lost."""
    off = len(effect.left_off)
    waiting = len(left_down(effect.verdict)) - off
    return sentences(
        _MECHANISMS[cause],
        _stay_off(design, off) if off else None,
        _wait(design, waiting) if waiting else None,
        _DATA_LOSSES.get(effect.verdict.data_loss),
        _ASSUMED_LOSS if cause is Cause.SPLIT_BRAIN and has_synchronous_replica(design) else None,
    )


def remedy(cause: Cause, *, is_single: bool) -> Message:
    return remedy_for(cause) if is_single else _DOUBLE_FAILURE_REMEDIES.get(cause, remedy_for(cause))


def _stay_off(design: Design, count: int) -> Message:
    if has_only_vms(design):
        return msg_n("{n} VM stays off until the repair.", "{n} VMs stay off until the repair.", count)
    return msg_n("{n} role stays off until the repair.", "{n} roles stay off until the repair.", count)


def _wait(design: Design, count: int) -> Message:
    if has_only_vms(design):
        return msg_n("{n} VM waits for an administrator.", "{n} VMs wait for an administrator.", count)
    return msg_n("{n} role waits for an administrator.", "{n} roles wait for an administrator.", count)
