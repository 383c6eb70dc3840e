"""Step explanations for faults, repairs and the VMs that they take down."""

from designer.base.texts import Message, msg
from designer.base.units import duration_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.group import explain_stop


def explain_fault(what: Message, *, is_degradation: bool = False) -> Narration:
    return Narration(
        msg("Degraded: {what}", what=what) if is_degradation else msg("Failure: {what}", what=what),
        msg("Specified by the scenario."),
        msg("Everything would continue as before."),
        "–",
        StepKind.FAULT,
    )


def explain_node_crash(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} goes down with {node}", vm=vm, node=node),
        msg("Its memory state is lost with the server; acknowledged writes are on its disk."),
        msg("{vm} would keep its memory state.", vm=vm),
        "docs/model/migration.md, docs/model/failures.md",
        StepKind.VM_DOWN,
    )


def explain_repair(what: Message) -> Narration:
    return Narration(
        msg("Repaired: {what}", what=what),
        msg("Specified by the scenario."),
        msg("The fault would persist."),
        "–",
        StepKind.REPAIR,
    )


def explain_guest_crash(vm: str, *, is_vm: bool = True) -> Narration:
    return Narration(
        msg("The guest OS of {vm} crashes", vm=vm) if is_vm else msg("The service of {vm} crashes", vm=vm),
        msg("By default, a cluster first tries to restart a crashed role on the same server."),
        msg("{vm} would keep its memory state.", vm=vm),
        "docs/model/failover.md; S5, S8",
        StepKind.GUEST_CRASHED,
    )


def explain_stall(vm: str, node: str) -> Narration:
    text = msg("The disk of {vm} does not respond on {node}", vm=vm, node=node)
    why = msg("The server cannot access a writable copy; its I/O waits until the timeout.")
    return explain_stop(vm, text, why, StepKind.VM_STALLED)


def explain_disk_response(vm: str) -> Narration:
    return Narration(
        msg("The disk of {vm} responds again", vm=vm),
        msg("The storage recovered before the I/O timeout."),
        msg("The disk resource would have failed and the VM gone down."),
        "docs/model/timings.md",
        StepKind.DISK_RESPONDS,
    )


def explain_path_failover(nodes: tuple[str, ...], pause_us: int) -> Narration:
    return Narration(
        msg("I/O on {nodes} pauses for {time} (assumed)", nodes=nodes, time=duration_text(pause_us)),
        msg("The iSCSI initiator holds the requests of a lost path for LinkDownTime; then they take another path."),
        msg("Without another path, the servers would lose their disks."),
        "docs/networks.md#iscsi; S430; assumed",
        StepKind.PATH_FAILOVER,
    )
