"""Step explanations for migrations: prechecks, memory transfer, waits, cancellation and failure."""

from msgspec.structs import replace

from designer.base.texts import Decimal, Message, msg, msg_n
from designer.base.units import memory_text, percent_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.state import VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import MigrationTransport
from designer.model.workload import VirtualMachine
from designer.resilience.network.migration_path import MigrationPath

_DRAIN_RULE = msg("A paused server accepts no new groups. A drain moves only running VMs that another server can take.")


def explain_state_check(vm: str, source: str, target: str) -> Narration:
    return Narration(
        msg(
            "Check: {vm} is online on {source}, and {target} is a cluster member and a possible owner",
            vm=vm,
            source=source,
            target=target,
        ),
        msg("Both servers must be in the cluster, and the destination server must be listed as a possible owner."),
        msg("The cluster would refuse the request as invalid in this state."),
        "docs/model/migration.md; S9",
        StepKind.STATE_CHECKED,
    )


def explain_host_check(source: str, target: str, network: Message | str) -> Narration:
    return Narration(
        msg(
            "Check: the CPUs of {source} and {target} are compatible, and {network} connects the servers",
            source=source,
            target=target,
            network=network,
        ),
        msg("A running guest cannot move to a CPU from another vendor, and its memory transfer needs a network."),
        msg("The guest would use instructions that the target CPU does not support."),
        "docs/model/migration.md; S14, S16",
        StepKind.HOSTS_CHECKED,
    )


def explain_memory_check(vm: str, target: str, memory: Message | str, *, is_vm: bool = True) -> Narration:
    return Narration(
        msg("Check: {target} can provide the {memory} currently assigned to {vm}", target=target, vm=vm, memory=memory),
        msg(
            "A planned migration needs the currently assigned memory, not the startup memory. If not enough is "
            "free, memory is reclaimed from Dynamic Memory VMs on the target."
        )
        if is_vm
        else msg("The service takes its memory from the host, next to the other groups there."),
        msg("The migration would be refused, although a failover, which boots with startup memory, may fit.")
        if is_vm
        else msg("The target would run out of memory."),
        "docs/model/memory.md; assumed",
        StepKind.MEMORY_CHECKED,
    )


def explain_setup(vm: str, source: str, target: str, memory_mib: int, *, way: MigrationPath) -> Narration:
    passed = tuple(network.name for network in way.passed_over)
    network = way.network.name
    if passed:
        why = msg(
            "Memory is reserved before the transfer starts. {network} is the first network in the VM's preference "
            "order that currently connects the servers; skipped: {passed}.",
            network=network,
            passed=passed,
        )
    else:
        why = msg(
            "Memory is reserved at the destination first. The VM's memory is then copied over the network “{network}”.",
            network=network,
        )
    return Narration(
        msg(
            "{target} creates a planned VM for {vm} and reserves {memory}; {source} connects over {network}",
            target=target,
            vm=vm,
            memory=memory_text(memory_mib),
            source=source,
            network=network,
        ),
        why,
        msg("The target could run out of memory during the transfer."),
        "docs/model/migration.md; S14",
        StepKind.MIGRATION_SET_UP,
    )


def explain_round(  # noqa: PLR0913 - the facts of one round
    vm: str,
    source: str,
    target: str,
    *,
    number: int,
    volume_kib: int,
    transport: MigrationTransport = MigrationTransport.TCP,
    saving_percent: int = 0,
) -> Narration:
    """Explain one pre-copy round; the first also states the time its transport is assumed to save."""
    volume = _mib_text(volume_kib)
    if number == 1:
        text = msg(
            "Round {n}: all memory of {vm}, {volume}, is copied from {source} to {target}",
            n=number,
            vm=vm,
            volume=volume,
            source=source,
            target=target,
        )
        if saving_percent:
            text = msg(
                "{round} ({transport}: assumed to save {saving} of the time)",
                round=text,
                transport=name_of_choice(transport),
                saving=percent_text(saving_percent),
            )
        return Narration(
            text,
            msg("The guest keeps running; pages that it modifies are tracked and sent again."),
            msg("The guest would be paused for the whole transfer, as in a quick migration."),
            "docs/model/migration.md; S10, S12",
            StepKind.FIRST_ROUND,
        )
    return Narration(
        msg("Round {n}: {volume} of dirty pages of {vm} are sent again", n=number, volume=volume, vm=vm),
        msg("Rounds repeat until the remainder fits into a short pause, stops shrinking, or a limit is reached."),
        msg("All of it would have to be sent during the blackout."),
        "docs/model/migration.md; S10",
        StepKind.LATER_ROUND,
    )


def explain_bandwidth_share(subject: str, left_kib: int, rate: Message, why: Message) -> Narration:
    """Explain that the bandwidth share of a running transfer has changed."""
    left = _mib_text(left_kib)
    what = msg("{subject}: transfer of the remaining {left} continues at {rate}", subject=subject, left=left, rate=rate)
    otherwise = msg(
        "The transfer would keep its original duration, and the links would be oversubscribed or underused."
    )
    return Narration(what, why, otherwise, "docs/model/migration.md; assumed", StepKind.BANDWIDTH_CHANGED)


def explain_pause(vm: str, target: str, volume_kib: int) -> Narration:
    volume = _mib_text(volume_kib)
    what = msg("{vm} is paused, and its last {volume} are sent to {target}", vm=vm, volume=volume, target=target)
    why = msg("Memory must not change during the final transfer. The pause is also called the blackout.")
    otherwise = msg("The copy would never finish, because the guest would keep modifying memory.")
    return Narration(what, why, otherwise, "docs/model/migration.md; S12", StepKind.FINAL_COPY)


def explain_state_transfer(vm: str, target: str) -> Narration:
    what = msg("The configuration and the CPU and device state of {vm} are sent to {target}", vm=vm, target=target)
    why = msg("With this state, the VM can continue at the very instruction at which it paused.")
    otherwise = msg("The target would have the memory of the VM, but could not resume it.")
    return Narration(what, why, otherwise, "docs/model/migration.md; S12", StepKind.STATE_SENT)


def explain_save(vm: str, memory_mib: int) -> Narration:
    return Narration(
        msg("{vm} is stopped and its {memory} of memory are saved to its disk", vm=vm, memory=memory_text(memory_mib)),
        msg("A quick migration passes the memory through the VM's disk."),
        msg("The guest would have to be shut down and booted."),
        "docs/model/migration.md; S11, S17",
        StepKind.VM_SAVED,
    )


def explain_restore(vm: str, node: str, memory_mib: int) -> Narration:
    return Narration(
        msg(
            "The saved state of {vm} ({memory}) is restored on {node}", memory=memory_text(memory_mib), vm=vm, node=node
        ),
        msg("The guest resumes exactly where it was stopped."),
        msg("The guest would boot and lose its memory state."),
        "docs/model/migration.md; S11",
        StepKind.VM_RESTORED,
    )


def explain_shutdown(vm: str, *, is_vm: bool = True) -> Narration:
    if is_vm:
        what = msg("The guest OS of {vm} shuts down", vm=vm)
        why = msg("A planned move is a normal shutdown and start: no memory is transferred.")
        otherwise = msg("Turning the VM off without a shutdown would leave its file system in need of a check.")
    else:
        what = msg("The service of {vm} stops", vm=vm)
        why = msg("The service closes its files and disconnects its clients. The downtime begins here.")
        otherwise = msg("Its disk would go offline with files still open.")
    return Narration(what, why, otherwise, "docs/model/migration.md; S9", StepKind.VM_SHUT_DOWN)


def explain_resume(vm: str, target: str) -> Narration:
    return Narration(
        msg("{vm} resumes on {target} and sends a gratuitous ARP", vm=vm, target=target),
        msg("The gratuitous ARP updates the MAC address tables of the switches."),
        msg("The guest would run but be unreachable until the old switch entries age out."),
        "docs/model/migration.md; S10",
        StepKind.VM_RESUMED,
    )


def explain_cleanup(vm: str, source: str, *, heard: bool = True, is_vm: bool = True) -> Narration:
    """Explain the cleanup on the source node; ``heard`` is whether that node is reachable."""
    if not heard:
        what = msg("{source} is unreachable and cannot clean up after {vm}", source=source, vm=vm)
        if is_vm:
            why = msg("The servers cannot communicate; an orphaned configuration stays on the source until it is back.")
            otherwise = msg("Its memory and configuration would be removed now.")
        else:
            why = msg("The servers cannot communicate.")
            otherwise = msg("Its memory would be freed now.")
        return Narration(what, why, otherwise, "docs/model/migration.md; S10", StepKind.CLEAN_UP_SKIPPED)
    if is_vm:
        what = msg("{source} frees the memory and removes the configuration of {vm}", source=source, vm=vm)
        why = msg("The VM runs on another server, so the source no longer needs them.")
        otherwise = msg("An orphaned configuration would stay on the source, which causes only a warning.")
    else:
        what = msg("{source} frees the memory of {vm}", source=source, vm=vm)
        why = msg("The service runs on another server now.")
        otherwise = msg("The memory would not be available to other groups.")
    return Narration(what, why, otherwise, "docs/model/migration.md; S10", StepKind.CLEANED_UP)


def explain_update_first(vm: str, source: str, target: str) -> Narration:
    """Explain that a failback waits for the R1 update."""
    return Narration(
        msg(
            "{vm} stays on {source} while its changes are copied to the array of {target}",
            vm=vm,
            source=source,
            target=target,
        ),
        msg("After the earlier storage failover, only the current array has the latest writes."),
        msg("The VM would be down until everything is copied."),
        "docs/model/storage.md#decision-table rows D10 and D11, docs/model/links.md; S30, S34",
        StepKind.MOVE_AWAITS_RESYNC,
    )


def explain_unreachable(vm: str, source: str, target: str, *, is_vm: bool = True) -> Narration:
    return Narration(
        msg(
            "{source} and {target} cannot communicate: the migration of {vm} waits",
            source=source,
            target=target,
            vm=vm,
        )
        if is_vm
        else msg(
            "{source} and {target} cannot communicate: the move of {vm} waits", source=source, target=target, vm=vm
        ),
        msg(
            "This step needs both servers; regroup decides which stays in the cluster, and the group stays on its "
            "current server."
        ),
        msg("Both servers could claim the group, and {vm} would run twice (split brain).", vm=vm),
        "docs/model/migration.md, docs/model/quorum.md; S12, S42",
        StepKind.MOVE_AWAITS_NODES,
    )


def explain_completion(vm: str, target: str, *, is_vm: bool = True) -> Narration:
    if is_vm:
        what = msg("The migration of {vm} to {target} is complete", vm=vm, target=target)
    else:
        what = msg("The move of {vm} to {target} is complete", vm=vm, target=target)
    why = msg("All phases have finished.")
    otherwise = msg("The next group in the queue could not move.")
    return Narration(
        what, why, otherwise, "docs/model/migration.md, docs/model/timings.md; S11", StepKind.MOVE_COMPLETED
    )


def explain_refusal(vm: str, reason: Message, *, is_vm: bool = True) -> Narration:
    if is_vm:
        what = msg("The migration of {vm} is refused: {reason}", vm=vm, reason=reason)
    else:
        what = msg("The move of {vm} is refused: {reason}", vm=vm, reason=reason)
    why = msg("The cluster cannot do this in its current state, so nothing changes.")
    otherwise = msg("The cluster would report an error and change nothing.")
    return Narration(what, why, otherwise, "docs/model/migration.md; S9", StepKind.MOVE_REFUSED)


def explain_queued(vm: str, limit: int) -> Narration:
    what = msg("The migration of {vm} waits for its turn", vm=vm)
    why = msg_n(
        "A server takes part in {n} live migration at a time.",
        "A server takes part in {n} live migrations at a time.",
        limit,
    )
    otherwise = msg("The migrations would share the server's bandwidth.")
    return Narration(what, why, otherwise, "docs/model/migration.md; S71", StepKind.MOVE_QUEUED)


def explain_nothing_to_drain(node: str) -> Narration:
    return Narration(
        msg("{node} is paused, and no move is requested", node=node),
        _DRAIN_RULE,
        msg("The next failover could place a VM on it."),
        "docs/model/migration.md; S11, S60",
        StepKind.NODE_DRAINED,
    )


def explain_not_drained(node: str, reason: Message) -> Narration:
    return Narration(
        msg("{node} is not drained: {reason}", node=node, reason=reason),
        msg("Only a cluster member can be paused or run clustered VMs."),
        msg("The cluster would report an error and change nothing."),
        "docs/model/migration.md; S60",
        StepKind.DRAIN_REFUSED,
    )


def explain_not_moved_along(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} stays on {node}: it is not clustered", vm=vm, node=node),
        msg("The cluster moves only its own groups; this VM must be moved or shut down manually."),
        msg("It would go down when the server is restarted."),
        "docs/model/migration.md; S60",
        StepKind.VM_LEFT_BEHIND,
    )


def explain_all_home() -> Narration:
    return Narration(
        msg("Failback: no running VM is away from its home server"),
        msg("A VM's home server is its first preferred owner, or the server it is placed on in the design."),
        msg("A VM running elsewhere would be moved to its home server."),
        "docs/model/failover.md; S6",
        StepKind.NOTHING_TO_FAIL_BACK,
    )


def explain_cancellation(vm: str, source: str, reason: Message, *, is_vm: bool = True) -> Narration:
    if is_vm:
        what = msg("The migration of {vm} is cancelled: {reason}", vm=vm, reason=reason)
    else:
        what = msg("The move of {vm} is cancelled: {reason}", vm=vm, reason=reason)
    why = msg("Nothing has been handed over, so {vm} stays on {source}.", vm=vm, source=source)
    otherwise = msg("{vm} would be stopped needlessly.", vm=vm)
    return Narration(what, why, otherwise, "docs/model/migration.md; S21, S23", StepKind.MOVE_CANCELLED)


def explain_rollback(vm: str, source: str, reason: Message, *, is_vm: bool = True) -> Narration:
    """Explain a rollback during the blackout: the group comes online on the source again."""
    if is_vm:
        what = msg("The migration of {vm} is rolled back: {reason}", vm=vm, reason=reason)
    else:
        what = msg("The move of {vm} is rolled back: {reason}", vm=vm, reason=reason)
    why = msg("{source} still has the writable copy, so the group can come online there again.", source=source)
    otherwise = msg("{vm} would stay down until an administrator intervenes.", vm=vm)
    return Narration(what, why, otherwise, "docs/model/migration.md", StepKind.ROLLBACK_STARTED)


def explain_service_stopped(vm: str, source: str, reason: Message, *, is_vm: bool = True) -> Narration:
    """Explain a cancellation because the Cluster Enabler service has stopped on the source."""
    return replace(
        explain_cancellation(vm, source, reason, is_vm=is_vm),
        why=msg(
            "{vm} stays on {source}. Its Cluster Enabler resource fails unless the service recovers within its "
            "restart attempts.",
            vm=vm,
            source=source,
        ),
        otherwise=msg("Replication could not be reversed, and {vm} would be interrupted needlessly.", vm=vm),
        source="docs/model/migration.md, docs/model/failures.md; S5",
    )


def explain_not_cancelled(what: str, reason: Message) -> Narration:
    return Narration(
        msg("Cancelling {what} is refused: {reason}", what=what, reason=reason),
        msg("A live migration can be cancelled only between its setup and the pause of the VM."),
        msg("The handover would be left half finished."),
        "docs/model/migration.md; S9",
        StepKind.CANCEL_REFUSED,
    )


def explain_failed_move(
    vm: str, reason: Message, condition: VmCondition = VmCondition.FAILED, *, is_vm: bool = True
) -> Narration:
    """Explain a failed migration that took the VM down; ``condition`` is the state it left the VM in."""
    if not is_vm:
        why = msg("The service is down; it starts on the server where the group comes online.")
        otherwise = msg("The service would have come online on the target.")
    elif condition is VmCondition.SAVED:
        why = msg("Its state is saved on its disk and is restored on the server where the group comes online.")
        otherwise = msg("The VM would resume on the target.")
    elif condition is VmCondition.OFF:
        why = msg("The guest was shut down; it boots on the server where the group comes online.")
        otherwise = msg("The VM would boot on the target.")
    else:
        why = msg("The memory state is lost at this point, so the guest must boot again.")
        otherwise = msg("{vm} would keep its memory state.", vm=vm)
    if is_vm:
        what = msg("The migration of {vm} has failed: {reason}", vm=vm, reason=reason)
    else:
        what = msg("The move of {vm} has failed: {reason}", vm=vm, reason=reason)
    return Narration(what, why, otherwise, "docs/model/migration.md", StepKind.MOVE_FAILED)


def explain_rollback_end(vm: str, node: str, *, is_vm: bool = True) -> Narration:
    if is_vm:
        what = msg("{vm} is running on {node} again; the migration has been rolled back", vm=vm, node=node)
    else:
        what = msg("{vm} is running on {node} again; the move has been rolled back", vm=vm, node=node)
    why = msg("The source still had the writable copy, so it could take the group back.")
    otherwise = msg("{vm} would stay down until an administrator intervenes.", vm=vm)
    return Narration(what, why, otherwise, "docs/model/migration.md", StepKind.MOVE_ROLLED_BACK)


def explain_drain(node: str, vms: tuple[str, ...]) -> Narration:
    return Narration(
        msg("{node} is paused, and a move is requested for {vms}", node=node, vms=vms),
        _DRAIN_RULE,
        msg("A VM that has just been moved off could return at the next failover."),
        "docs/model/migration.md; S11, S60",
        StepKind.NODE_DRAINED,
    )


def explain_not_a_vm(role: VirtualMachine, *, is_live: bool) -> Narration:
    """Explain why a live or quick migration of the role is refused, and what to do instead."""
    if is_live:
        text = msg(
            "{role} cannot be live-migrated: it is not a VM, so it has no memory state to carry over. Use a planned "
            "move instead",
            role=role.name,
        )
    else:
        text = msg(
            "{role} cannot be quick-migrated: it is not a VM, so it has no memory state to save. Use a planned move "
            "instead",
            role=role.name,
        )
    return Narration(
        text,
        msg("A planned move stops the service and starts it on the other server; its clients reconnect."),
        msg("The cluster would report an error and change nothing."),
        "docs/model/roles.md; S9",
        StepKind.MOVE_REFUSED,
    )


def _mib_text(volume_kib: int) -> Message:
    return msg("{value}\u00a0MiB", value=Decimal(volume_kib / 1024, 1))
