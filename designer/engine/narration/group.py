"""Step explanations for cluster groups: resource states, ownership, restarts, and guests stopping and starting."""

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.base.units import seconds_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.state import Phase, ResourceKind, ResourceStatus
from designer.engine.kernel.step_kind import StepKind

_MOVE_SOURCE = "docs/model/migration.md; S1, S12"
_RESOURCE_STEPS = {
    ResourceTrigger.TAKE_OFFLINE: (
        StepKind.RESOURCE_GOING_OFFLINE,
        msg("{resource} of {vm} is taken offline on {node}"),
    ),
    ResourceTrigger.REPORT_OFFLINE: (StepKind.RESOURCE_OFFLINE, msg("{resource} of {vm} is offline on {node}")),
    ResourceTrigger.BRING_ONLINE: (
        StepKind.RESOURCE_GOING_ONLINE,
        msg("{resource} of {vm} is brought online on {node}"),
    ),
    ResourceTrigger.REPORT_ONLINE: (StepKind.RESOURCE_ONLINE, msg("{resource} of {vm} is online on {node}")),
}


def status_text(name: str, status: ResourceStatus) -> str:
    """Format a resource and its state for a step's before and after values."""
    return f"{name}: {status.label}"


def explain_resource_change(  # noqa: PLR0913 - the facts of one transition
    vm: str, node: str, kind: str, trigger: str, *, phase: Phase, name: str = "", is_vm: bool = True
) -> Narration:
    """Explain a resource's state transition on a node; ``name`` is its display name."""
    step, sentence = _RESOURCE_STEPS[ResourceTrigger(trigger)]
    text = replace(sentence, params=(("resource", name or str(kind)), ("vm", vm), ("node", node)))
    down = trigger in {ResourceTrigger.TAKE_OFFLINE, ResourceTrigger.REPORT_OFFLINE}
    source = "docs/model/failover.md; S8" if phase is Phase.RESTART else _MOVE_SOURCE
    return Narration(text, *_why_and_otherwise(kind, down=down, is_vm=is_vm), source, step)


def _why_and_otherwise(kind: str, *, down: bool, is_vm: bool) -> tuple[Message, Message]:
    if kind not in set(ResourceKind):
        return _FURTHER_OFFLINE if down else _FURTHER_ONLINE
    offline, online = (_OFFLINE_WHY, _ONLINE_WHY) if is_vm else (_SERVICE_OFFLINE_WHY, _SERVICE_ONLINE_WHY)
    return (offline if down else online)[ResourceKind(kind)]


_OFFLINE_WHY: dict[ResourceKind, tuple[Message, Message]] = {
    ResourceKind.VM: (
        msg("Dependents go offline first, and nothing depends on the VM."),
        msg("Its configuration and disk would go offline while the VM still uses them."),
    ),
    ResourceKind.CONFIGURATION: (
        msg("The VM is offline, so its configuration, which is stored on the disk, can follow."),
        msg("The disk could not be released while the configuration has files open on it."),
    ),
    ResourceKind.DISK: (
        msg("Nothing uses the disk any more: its handle is closed and its reservation released."),
        msg("Both servers would mount the same volume and corrupt its file system."),
    ),
    ResourceKind.ENABLER: (
        msg("The disk that depends on it is offline. Going offline does not affect the arrays."),
        msg("The group could not leave the server, because one of its resources would still be online there."),
    ),
}


_FURTHER_OFFLINE = (
    msg("No online resource depends on it any more, and a group moves with all its resources."),
    msg("It would stay online on a server that no longer owns its group."),
)


_FURTHER_ONLINE = (
    msg("Its dependency expression is satisfied: at least one resource of each clause is online."),
    msg("Its dependents could not come online, and the group would be only partially online."),
)


_ONLINE_WHY: dict[ResourceKind, tuple[Message, Message]] = {
    ResourceKind.ENABLER: (
        msg("Providers come online first; the Cluster Enabler makes sure that this side's copy is writable."),
        msg("The disk would come online on a write-disabled copy and fail."),
    ),
    ResourceKind.DISK: (
        msg("The storage is ready on this side: the disk is reserved and its volume mounted."),
        msg("The VM's files would not be accessible from this server."),
    ),
    ResourceKind.CONFIGURATION: (
        msg("The disk is online, so the VM's configuration can be read from it."),
        msg("The VM would not be registered on the server."),
    ),
    ResourceKind.VM: (
        msg("All dependencies of the VM are online."),
        msg("The cluster would consider the VM offline and would not monitor it."),
    ),
}


_SERVICE_OFFLINE_WHY = _OFFLINE_WHY | {
    ResourceKind.VM: (
        msg("Dependents go offline first, and nothing that is online depends on the service."),
        msg("Its network name and disk would go offline while the service still uses them."),
    ),
    ResourceKind.CONFIGURATION: (
        msg("The service is offline, so its network name can be released."),
        msg("Two servers would answer to the same name."),
    ),
}
"""In a role that is not a VM, the service stands for the VM and the network name for its configuration."""

_SERVICE_ONLINE_WHY = _ONLINE_WHY | {
    ResourceKind.DISK: (
        msg("The storage is ready on this side: the disk is reserved and its volume mounted."),
        msg("The service's data would not be accessible from this server."),
    ),
    ResourceKind.CONFIGURATION: (
        msg("An IP address is online, so the name can be registered in DNS."),
        msg("Clients could not find the service by its name."),
    ),
}


def explain_owner_change(vm: str, source: str, target: str) -> Narration:
    return Narration(
        msg("Ownership of the {vm} group moves from {source} to {target}", vm=vm, source=source, target=target),
        msg("All resources of a group are on one server, and all of them are offline now."),
        msg("The resources could not come online on the other server."),
        "docs/model/failover.md; S8",
        StepKind.OWNER_CHANGED,
    )


def explain_group_offline(vm: str, node: str) -> Narration:
    return Narration(
        msg("The group of {vm} is offline on {node}", vm=vm, node=node),
        msg("All resources of a group are on one server, so all go offline before the owner changes."),
        msg("Two servers would use the same resources."),
        "docs/model/failover.md; S8",
        StepKind.GROUP_OFFLINE,
    )


def explain_termination(vm: str, node: str, name: str, *, limit_us: int, deadlock: bool, online: bool) -> Narration:
    """Explain that a resource exceeded PendingTimeout or DeadlockTimeout."""
    time = seconds_text(limit_us / 1_000_000)
    if deadlock:
        text = msg(
            "{resource} of {vm} is terminated on {node}: its call does not return", resource=name, vm=vm, node=node
        )
        why = msg(
            "After {time} a call counts as deadlocked: the process that hosts the resource is terminated and "
            "restarted.",
            time=time,
        )
    else:
        text = msg(
            "{resource} of {vm} is terminated on {node}: its pending timeout has expired",
            resource=name,
            vm=vm,
            node=node,
        )
        why = msg("A pending resource must report within {time}, or the cluster terminates it.", time=time)
    otherwise = (
        msg("The group would stay pending indefinitely, with no recovery attempt.")
        if online
        else msg("The group could not leave the server.")
    )
    return Narration(text, why, otherwise, "docs/model/failover.md; S5", StepKind.RESOURCE_TERMINATED)


def explain_left_failed(vm: str, kind: str, node: str) -> Narration:
    """Explain that a resource whose restart action excludes failover has used up its restarts."""
    return Narration(
        msg("{resource} of {vm} stays failed on {node}", resource=str(kind), vm=vm, node=node),
        msg("Its restart action does not fail the group over."),
        msg("If the restart action allowed failover, another server would be tried."),
        "docs/model/failover.md; S5",
        StepKind.RESOURCE_LEFT_FAILED,
    )


def explain_given_up(vm: str) -> Narration:
    return _explain_last_attempt(msg("{vm}: restart attempts on this array are exhausted", vm=vm))


def explain_restarts_over(vm: str, node: str) -> Narration:
    return _explain_last_attempt(msg("{vm}: restart attempts on {node} are exhausted", vm=vm, node=node))


def explain_no_service(vm: str, node: str) -> Narration:
    text = msg("{vm}: the Cluster Enabler service has not recovered on {node}", vm=vm, node=node)
    return _explain_last_attempt(text)


def _explain_last_attempt(text: Message) -> Narration:
    return Narration(
        text,
        msg("A group that has used up its restarts fails over, if another server can bring it online."),
        msg("The cluster would keep retrying in the same place."),
        "docs/model/failover.md, docs/model/failures.md; S5, S6",
        StepKind.RESTARTS_EXHAUSTED,
    )


def explain_disk_back(vm: str, node: str) -> Narration:
    """Explain that the storage came back during the restart attempts of a failed disk."""
    return Narration(
        msg("{node} regains access to the disk of {vm}", node=node, vm=vm),
        msg("The restart attempts end as soon as the disk responds."),
        msg("The restart attempts would run out."),
        "docs/model/failover.md; S5",
        StepKind.DISK_RECOVERED,
    )


def explain_retry(vm: str) -> Narration:
    return Narration(
        msg("The cluster retries starting {vm}", vm=vm),
        msg("The retry period after failure has elapsed; failovers older than the failover period no longer count."),
        msg("A failed group would stay offline permanently."),
        "docs/model/failover.md; S5, S6",
        StepKind.GROUP_RETRIED,
    )


def explain_failback_window(vm: str) -> Narration:
    return Narration(
        msg("The failback window of the {vm} group opens", vm=vm),
        msg("The cluster now checks whether the preferred owner is available."),
        msg("The group would stay on its current server until moved manually."),
        "docs/model/failover.md; S6",
        StepKind.FAILBACK_WINDOW_OPENED,
    )


def explain_service_restart(vm: str, node: str) -> Narration:
    return Narration(
        msg("The Cluster Enabler service is restarted on {node}; {vm} keeps running", node=node, vm=vm),
        msg(
            "R1 and R2 are already set, so a running group does not need Cluster Enabler. Its resource stays "
            "online until all restarts allowed by its threshold have failed."
        ),
        msg("An agent crash would take down a group whose storage is healthy."),
        "docs/model/failures.md; S5",
        StepKind.ENABLER_RESTARTED,
    )


def explain_service_back(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} is unaffected: the Cluster Enabler service on {node} is running again", vm=vm, node=node),
        msg("The service recovered before its resource ran out of restart attempts."),
        msg("The resource would have failed and the group gone down."),
        "docs/model/failover.md; S5",
        StepKind.ENABLER_RECOVERED,
    )


def explain_boot(vm: str, node: str, *, is_vm: bool = True) -> Narration:
    if is_vm:
        what = msg("{vm} boots on {node}", vm=vm, node=node)
        why = msg("Its memory state is lost; the disk is crash-consistent, or as the shutdown left it.")
    else:
        what = msg("The service of {vm} starts on {node}", vm=vm, node=node)
        why = msg("All its dependencies are online. Its start time is an assumption.")
    otherwise = msg("{vm} would stay down until started manually.", vm=vm)
    return Narration(what, why, otherwise, "docs/model/migration.md, docs/model/timings.md", StepKind.VM_BOOTING)


def explain_running_after_unconverged(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} is running on {node} after a downtime that cannot be estimated", vm=vm, node=node),
        msg("The memory copy did not converge, and no such migration has been measured."),
        msg("A shorter blackout would have been transparent to clients."),
        "docs/model/migration.md",
        StepKind.VM_RUNNING,
    )


def explain_running(vm: str, node: str, outage_us: int, *, kept_us: int | None = None) -> Narration:
    """Explain that a VM is running again. ``kept_us`` is the TCP tolerance, or None if the guest booted."""
    time = seconds_text(outage_us / 1_000_000)
    if kept_us is not None and outage_us > kept_us:
        return Narration(
            msg(
                "{vm} is running on {node} after {time} of downtime: its TCP sessions are dropped",
                vm=vm,
                node=node,
                time=time,
            ),
            msg(
                "Sessions survive {tolerance}; clients must reconnect, although the guest has kept its memory.",
                tolerance=seconds_text(kept_us / 1_000_000, 0),
            ),
            msg("A shorter blackout would have been transparent to clients."),
            "docs/model/migration.md; S18",
            StepKind.VM_RUNNING,
        )
    return Narration(
        msg("{vm} is running on {node} after {time} of downtime", vm=vm, node=node, time=time),
        msg("All its dependencies are online on this server."),
        msg("The outage would continue."),
        "docs/model/timings.md",
        StepKind.VM_RUNNING,
    )


def explain_stop(vm: str, text: Message, why: Message, kind: StepKind = StepKind.VM_DOWN) -> Narration:
    return Narration(text, why, msg("{vm} would still be running.", vm=vm), "docs/model/failures.md", kind)
