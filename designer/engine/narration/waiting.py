"""Step explanations for groups that cannot be placed."""

from designer.base.texts import Message, msg, sentences
from designer.base.units import memory_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.state import Waiting
from designer.engine.kernel.step_kind import StepKind
from designer.infrastructure.storage.failover_table import NO_COPY, NO_COPY_ROW
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.misfit_texts import LACKS


def explain_restart_in_place(vm: str, node: str) -> Narration:
    return Narration(
        msg("The group of {vm} comes online on {node} again", vm=vm, node=node),
        msg("No other server can start the VM, and it does not depend on the failed resource."),
        msg("The VM would stay off because of a resource that it does not need."),
        "docs/model/failover.md; S5",
        StepKind.GROUP_RESTARTED,
    )


def explain_storage_claim(vm: str, other: str, storage: str) -> Narration:
    return Narration(
        msg(
            "{vm} stays off: {other} holds {storage} on a side where no server can host it",
            vm=vm,
            other=other,
            storage=storage,
        ),
        msg("Both VMs use that storage, which is writable on one side only. It is assumed that the first VM keeps it."),
        msg("With dedicated storage it could start on the other side."),
        "ST06, ST10; assumed",
        StepKind.VM_STAYS_OFF,
    )


def explain_unreachable_disk(vm: str) -> Narration:
    """Explain why a VM stays off in a cluster whose disks have no second copy."""
    return Narration(
        msg("{vm} stays off: no available server can access its disk", vm=vm),
        msg("A VM needs a running array, and a path to it from its server."),
        msg("It would restart on a server with access."),
        "docs/model/failures.md",
        StepKind.VM_STAYS_OFF,
    )


def explain_missing_copy(vm: str) -> Narration:
    return Narration(
        msg("{vm} stays off: the other site has no copy of its disk", vm=vm),
        NO_COPY,
        msg("If the surviving servers had a usable copy, it would restart there."),
        f"docs/model/storage.md#decision-table row {NO_COPY_ROW}",
        StepKind.VM_STAYS_OFF,
    )


def explain_local_disks(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} stays off: its disks are local to {node}", vm=vm, node=node),
        msg("It has no LUN, so no other server has its data."),
        msg("With a LUN of its own it would restart on another server."),
        "docs/model/migration.md; S8",
        StepKind.VM_STAYS_OFF,
    )


def explain_memory_shortage(
    vm: str, memory: Message, rooms: tuple[Message | str, ...], *, barred: tuple[str, ...] = ()
) -> Narration:
    """Explain that a VM stays off because no node has the memory for it.

    ``barred`` names the running nodes that could not take the VM even with the memory.
    """
    text = msg("{vm} stays off: no surviving server has {memory} for it ({rooms})", vm=vm, memory=memory, rooms=rooms)
    why = msg("A VM starts only on a server that has its startup memory plus overhead free and is below its VM limit.")
    if barred:
        text = msg(
            "{vm} stays off: no server that can run it has {memory} for it ({rooms})", vm=vm, memory=memory, rooms=rooms
        )
        others = msg("It cannot run on {nodes}: it needs a possible owner with access to its disk.", nodes=barred)
        why = sentences(others, why)
    return Narration(
        text,
        why,
        msg("With more memory on a surviving server, or less startup memory, it would start."),
        "docs/model/memory.md; S51",
        StepKind.VM_STAYS_OFF,
    )


def explain_preemption(vm: str, node: str, other: str, memory_mib: int) -> Narration:
    return Narration(
        msg(
            "{vm} is preempted: its {memory} of memory on {node} are saved to disk to make room for {other}",
            vm=vm,
            memory=memory_text(memory_mib),
            node=node,
            other=other,
        ),
        msg(
            "Where memory is short, the cluster saves VMs of lower priority. They are restored when a server has room."
        ),
        msg("With the same priority, {vm} would keep running and {other} would not start there.", vm=vm, other=other),
        "docs/model/memory.md; S520, S521, S522",
        StepKind.VM_PREEMPTED,
    )


def explain_incompatible_hosts(vm: str, misfit: Misfit, reason: Message) -> Narration:
    return Narration(
        msg("{vm} stays off: {reason}", vm=vm, reason=reason),
        LACKS[misfit],
        msg("Hyper-V would refuse the start."),
        "docs/model/memory.md; S420, S421",
        StepKind.VM_STAYS_OFF,
    )


def explain_decision(vm: str, node: str, *, why: Message, source: str) -> Narration:
    what = msg("An administrator must decide whether to bring {vm} online on {node}", vm=vm, node=node)
    otherwise = msg("An automatic start could bring a stale copy online or violate the group's policy.")
    return Narration(what, why, otherwise, source, StepKind.DECISION_NEEDED)


def explain_resync_wait(vm: str, why: Message, source: str) -> Narration:
    return Narration(
        msg("{vm} waits for the resync of its disk", vm=vm),
        why,
        msg("It would start on incomplete data."),
        source,
        StepKind.VM_AWAITS_RESYNC,
    )


def explain_failover_threshold(vm: str) -> Narration:
    return Narration(
        msg("{vm} stays off: its group has reached its failover threshold", vm=vm),
        msg("The threshold limits how often a group can fail over within its failover period."),
        msg("A group that fails on every server would fail over endlessly."),
        "docs/model/failover.md; S5, S6",
        StepKind.VM_STAYS_OFF,
    )


def explain_planned_off(text: Message) -> Narration:
    return Narration(
        text,
        msg("VMs that are protected only by backup do not fail over. They must be restored."),
        msg("Recovery would need memory and a copy of the disks at another site."),
        "docs/tiers.md",
        StepKind.VM_STAYS_OFF,
    )


STAYS_OFF = {
    Waiting.ENABLER: Narration(
        msg("{vm} stays off: no surviving server with access to its storage runs the Cluster Enabler service"),
        msg("Its disk depends on the Cluster Enabler resource, which needs the service on the server."),
        msg("With the service started the VM would come online."),
        "docs/model/storage.md; S1",
        StepKind.VM_STAYS_OFF,
    ),
    Waiting.OWNERS: Narration(
        msg("{vm} stays off: none of its possible owners is currently a cluster member"),
        msg("A group comes online only on a server that is a possible owner of all its resources."),
        msg("It would start if one of them rejoined, or with more possible owners."),
        "docs/model/failover.md; S8, S60",
        StepKind.VM_STAYS_OFF,
    ),
    Waiting.STORAGE: Narration(
        msg("{vm} stays off: no surviving server can access a usable copy of its disk"),
        msg("Each server either has no path to a copy or can access only an unusable one."),
        msg("If the surviving servers had a usable copy, it would restart there."),
        "docs/model/failures.md",
        StepKind.VM_STAYS_OFF,
    ),
    Waiting.START: Narration(
        msg("{vm} stays off: it is set not to start automatically"),
        msg("A surviving server now owns its group, but it must be brought online manually."),
        msg("With a start priority, it would start after the VMs of higher priority."),
        "docs/model/failover.md; S7, S67",
        StepKind.VM_STAYS_OFF,
    ),
}
"""The reasons for waiting whose sentences name only the VM."""
