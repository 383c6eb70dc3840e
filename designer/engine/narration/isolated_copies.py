"""Step explanations for a test failover of Hyper-V Replica."""

from enum import Enum, auto

from designer.base.texts import Message, msg, msg_n
from designer.base.units import duration_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind

NO_TEST = msg("no test failover is running")
TEST_RUNS = msg("a test failover is running, and must be ended first")

_SOURCE = "S271"
_ASSUMED = "assumed"
_UNTESTED = msg("Nobody would know whether the replicas start.")


class CopyLoss(Enum):
    """What a test copy has lost, so that it cannot run."""

    NODE = auto()
    DISKS = auto()
    MEMORY = auto()


_WHY_LOST = {
    CopyLoss.NODE: msg("Test copies go down with their server. They are not clustered, so nothing restarts them."),
    CopyLoss.DISKS: msg("The test copies cannot reach their disks. They are not clustered, so nothing restarts them."),
    CopyLoss.MEMORY: msg("A real VM needs the memory. We assume that an administrator turns test copies off for it."),
}


def explain_test(count: int, site: str) -> Narration:
    what = msg_n(
        "An administrator tests the recovery of {n} VM at {site}",
        "An administrator tests the recovery of {n} VMs at {site}",
        count,
        site=site,
    )
    why = msg(
        "A test failover starts copies of the replicas in an isolated network. It interrupts neither production nor "
        "replication."
    )
    return Narration(what, why, _UNTESTED, _SOURCE, StepKind.TEST_STARTED)


def explain_unstarted_copies(count: int, reason: Message) -> Narration:
    return Narration(
        msg_n("{n} test copy does not start: {reason}", "{n} test copies do not start: {reason}", count, reason=reason),
        msg("The copies are placed as in a real failover, in order of priority."),
        msg("Hyper-V would refuse the start."),
        _ASSUMED,
        StepKind.TEST_COPIES_NOT_STARTED,
    )


def explain_copy_boot(vm: str, node: str) -> Narration:
    return Narration(
        msg("The test copy of {vm} boots on {node}", vm=vm, node=node),
        msg("The copy starts from the replica's latest recovery point, and uses this server's memory."),
        _UNTESTED,
        _SOURCE,
        StepKind.TEST_COPY_BOOTING,
    )


def explain_copy_running(vm: str, node: str) -> Narration:
    return Narration(
        msg("The test copy of {vm} runs on {node}", vm=vm, node=node),
        msg("The copy is not connected to the production network."),
        msg("Two VMs with the same name would answer the users."),
        _SOURCE,
        StepKind.TEST_COPY_RUNNING,
    )


def explain_test_ready(count: int, site: str, time_us: int) -> Narration:
    what = msg_n(
        "{n} test copy runs at {site} after {time}",
        "{n} test copies run at {site} after {time}",
        count,
        site=site,
        time=duration_text(time_us),
    )
    why = msg("The applications can now be checked. The copies are isolated, so no user reaches them.")
    return Narration(what, why, _UNTESTED, f"{_SOURCE}; {_ASSUMED}", StepKind.TEST_READY)


def explain_lost_copies(count: int, nodes: tuple[str, ...], loss: CopyLoss) -> Narration:
    what = msg_n("The test loses {n} copy on {nodes}", "The test loses {n} copies on {nodes}", count, nodes=nodes)
    otherwise = msg("The copies would run until the test ends.")
    return Narration(what, _WHY_LOST[loss], otherwise, _ASSUMED, StepKind.TEST_COPIES_LOST)


def explain_test_end() -> Narration:
    return Narration(
        msg("The test ends, and its copies are deleted"),
        msg("Stop-VMFailover discards all that the copies have written. The replicas are not affected."),
        msg("The copies would keep their memory and disk space."),
        "S60",
        StepKind.TEST_ENDED,
    )


def explain_test_broken_off() -> Narration:
    return Narration(
        msg("The test is broken off for the real failover"),
        msg("We assume that an administrator first deletes the test copies (Stop-VMFailover), which takes no time."),
        msg("The copies would keep the memory that the replicas need."),
        _ASSUMED,
        StepKind.TEST_ENDED,
    )
