"""The memory and the votes that are left after the failure of a node or a site."""

from msgspec import Struct

from designer.assessment.effect import Effect
from designer.assessment.effects import Evaluation, FailureKind, single_evaluations
from designer.assessment.memory_left import MemoryLeft, memory_left
from designer.model.design import Design
from designer.resilience.evaluation.summary import Verdict


class VotesLeft(Struct, frozen=True):
    """The strongest partition: its ``nodes``, and the votes that it holds ``left`` of ``total``."""

    nodes: tuple[str, ...]
    reaches_witness: bool
    left: int
    total: int
    need: int


class Survivors(Struct, frozen=True):
    """The cluster after a failure, once all VMs that can start have started, automatically or manually."""

    effect: Effect
    lost_nodes: frozenset[str]
    memory: MemoryLeft
    votes: VotesLeft


def survivors_after(design: Design, kind: FailureKind) -> tuple[Survivors, ...]:
    return tuple(survivors_of(design, evaluation) for of, evaluation in single_evaluations(design) if of is kind)


def survivors_of(design: Design, evaluation: Evaluation) -> Survivors:
    verdict = evaluation.verdict
    lost = frozenset(verdict.after.down.nodes)
    return Survivors(evaluation.effect, lost, memory_left(design, verdict), _votes_left(verdict))


def _votes_left(verdict: Verdict) -> VotesLeft:
    quorum = verdict.quorum
    partitions = (
        VotesLeft(part.nodes, part.reaches_witness, part.own + part.reaches_witness, quorum.total, quorum.need)
        for part in quorum.standings
    )
    return max(partitions, key=lambda votes: votes.left, default=VotesLeft((), False, 0, quorum.total, quorum.need))
