"""Rules about what is wrong right now (docs/today.md).

These are the only rules that see a node that is down, a failed witness or Today's stopped replication. All others judge
the cluster as it will be after the repair, so that one fault gives one finding.
"""

from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule
from designer.base.texts import msg, msg_n, sentences
from designer.base.units import gib_text
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.health import is_copy_behind
from designer.model.labels.role_texts import role_counts
from designer.model.node import NodeCondition
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.resilience.evaluation.name_lists import named

_CATCHING_UP = frozenset({PairState.SYNC_IN_PROGRESS, PairState.R1_UPDATING})


def nodes_down(design: Design) -> Iterator[Observation]:
    """CL48: a node that is down has no vote and takes no VMs."""
    nodes = [node for node in design.nodes if node.condition is NodeCondition.DOWN]
    if not nodes:
        return
    names = named(design, ids(nodes))
    text = msg_n(
        "{nodes} is down. It does not vote, and cannot take over VMs.",
        "{nodes} are down. They do not vote, and cannot take over VMs.",
        len(nodes),
        nodes=names,
    )
    if vms := [vm for node in nodes for vm in design.vms_on(node.id)]:
        off = msg("We count what is recorded there as stopped: {vms}.", vms=role_counts(vms))
        text = sentences(text, off)
    yield Observation(ids(nodes), text, msg("Find the fault, and bring {nodes} back into the cluster.", nodes=names))


def nodes_paused(design: Design) -> Iterator[Observation]:
    """CL49: a paused node votes, but the cluster moves no VM to it."""
    node_ids = ids(node for node in design.nodes if node.condition is NodeCondition.PAUSED)
    if node_ids:
        names = named(design, node_ids)
        text = msg_n(
            "{nodes} is paused, so it takes over no VMs after a failure.",
            "{nodes} are paused, so they take over no VMs after a failure.",
            len(node_ids),
            nodes=names,
        )
        yield Observation(node_ids, text, msg("Finish the maintenance, and resume {nodes}.", nodes=names))


def witness_failed(design: Design) -> Iterator[Observation]:
    """QU22: a witness that has failed cannot break a tie."""
    if design.witness is not None and design.witness.is_failed:
        text = msg("The witness is not working. The cluster lacks its vote, and so survives fewer failures.")
        yield Observation((design.witness.id,), text, msg("Bring the witness back online, or replace it."))


def replication_stopped(design: Design) -> Iterator[Observation]:
    """ST61: a copy of Today that is not up to date. In a design that is still to be built, ST28 remarks on it."""
    behind = [lun for lun in design.luns if design.is_today and is_copy_behind(lun)]
    if stopped := ids(lun for lun in behind if lun.state not in _CATCHING_UP):
        text = msg(
            "Replication has stopped for {volumes}. A failover needs an administrator, and loses all that has been "
            "written since it stopped.",
            volumes=named(design, stopped),
        )
        remedy = msg("Find out why it stopped, resume it, and wait until the copies are up to date.")
        yield Observation(stopped, text, remedy)
    if copying := ids(lun for lun in behind if lun.state in _CATCHING_UP):
        text = msg(
            "Replication is still catching up for {volumes}. Until it has finished, the second copy cannot be used.",
            volumes=named(design, copying),
        )
        yield Observation(copying, text, msg("Let the copy finish before any other work."), Severity.WARNING)


def volumes_nearly_full(design: Design) -> Iterator[Observation]:
    """ST62: Hyper-V pauses a VM whose disk cannot grow."""
    luns = [lun for lun in design.luns if is_nearly_full(lun)]
    if not luns:
        return
    fullest = min(luns, key=lambda lun: (lun.free_gib or 0) / lun.r1.size_gib)
    others = ids(lun for lun in luns if lun is not fullest)
    text = sentences(
        msg(
            "{volume} has only {free} of {size} free.",
            volume=fullest.name,
            free=gib_text(fullest.free_gib or 0),
            size=gib_text(fullest.r1.size_gib),
        ),
        msg("Little space is also left on {volumes}.", volumes=named(design, others)) if others else None,
        msg("When a volume fills up, the VMs whose disks have to grow are paused."),
    )
    remedy = msg("Free some space on {volumes}, or add capacity.", volumes=named(design, ids(luns)))
    yield Observation(ids(luns), text, remedy, limit=limits.LEAST_FREE_VOLUME_PERCENT)


def is_nearly_full(lun: LunPair) -> bool:
    return lun.free_gib is not None and 100 * lun.free_gib < limits.LEAST_FREE_VOLUME_PERCENT.value * lun.r1.size_gib


RULES: tuple[Rule, ...] = (
    Rule("ST61", Severity.ERROR, msg("Replication is not up to date"), replication_stopped, (), Standing.JUDGEMENT),
    Rule("CL48", Severity.ERROR, msg("A server is down"), nodes_down, ("S42",)),
    Rule("QU22", Severity.ERROR, msg("The witness has failed"), witness_failed, ("S42",)),
    Rule("ST62", Severity.WARNING, msg("A volume is nearly full"), volumes_nearly_full, (), Standing.JUDGEMENT),
    Rule("CL49", Severity.WARNING, msg("A server is paused"), nodes_paused, (), Standing.JUDGEMENT),
)
"""The most urgent comes first."""
