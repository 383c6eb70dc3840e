"""Classify the failure evaluator's outcome for each VM into downtime levels.

Votes count as configured, regardless of past membership. A failed replication link is taken to have failed first, so
later failures find a stale copy. A failed array or fabric takes its links down at the same instant.
"""

from collections.abc import Hashable, Iterable, Mapping
from enum import IntEnum

from designer.analysis.availability.logic.survivors import known_verdicts, shared_key
from designer.model.design import Design
from designer.model.policy import QuorumMode
from designer.model.tiers import is_from_backup
from designer.resilience.cluster.condition import Case, at_start
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, down_by
from designer.resilience.cluster.outcome import AUTOMATIC, MANUAL, Outcome, VmVerdict
from designer.resilience.cluster.storage_affinity import storage_affinity_of
from designer.resilience.cluster.votes import Quorum, initial_votes, uses_dynamic_votes, witness_vote_configured
from designer.resilience.evaluation.summary import Verdict
from designer.resilience.evaluation.verdict import apply_instant, evaluate, recover_vms


class Level(IntEnum):
    """Outcome of a VM; the values are the terminals of its level function.

    In order: unaffected; restarted on the same array; restarted on the other array; down until manual intervention;
    down until repair; off for lack of memory until repair. A manual start that finds no memory is down until repair.
    """

    RUNS = 0
    LOCAL = 1
    AWAY = 2
    MANUAL = 3
    OUT = 4
    OFF = 5


_LEVELS = dict.fromkeys(Outcome, Level.MANUAL) | {
    Outcome.N: Level.RUNS,
    Outcome.L: Level.LOCAL,
    Outcome.X: Level.AWAY,
    Outcome.T: Level.AWAY,
    Outcome.T_SPLIT: Level.AWAY,
    Outcome.O: Level.OUT,
}
_LEVELS_IF_OFF = _LEVELS | dict.fromkeys(AUTOMATIC, Level.OFF) | dict.fromkeys(MANUAL, Level.OUT)

STOPPED = frozenset({Level.MANUAL, Level.OUT})
"""Levels at which a VM needs a repair or manual intervention, regardless of memory."""
UNTIL_REPAIR = frozenset({Level.OUT, Level.OFF})

_FEWEST_VMS_TO_REDUCE = 24


def instants_of(design: Design, losses: Iterable[Loss]) -> tuple[Instant, ...]:
    """Order the losses: failed replication links first, then all others at once."""
    standing = tuple(losses)
    lines = {link.id for link in design.replication_links}
    cut = down_by(design, tuple(loss for loss in standing if loss.kind is LossKind.LINK)).links & lines
    first = tuple(Loss(LossKind.LINK, link.id) for link in design.replication_links if link.id in cut)
    rest = tuple(loss for loss in standing if loss not in first)
    return tuple(instant for instant in (first, rest) if instant) or ((),)


def level_of(vm: VmVerdict) -> Level:
    return (_LEVELS if vm.started else _LEVELS_IF_OFF)[vm.outcome]


class StateEvaluator:
    """Runs the failure evaluator on one design with static votes.

    VMs that cannot run as designed are excluded: they are down whatever fails. Results are shared with the
    evaluator ``like``, whose design may differ in its votes only.
    """

    def __init__(self, design: Design, like: StateEvaluator | None = None) -> None:
        self.design = _with_static_votes(design)
        self._start = at_start(self.design)
        self.vms = tuple(vm for vm in self.design.vms if vm.id not in self._start.idle)
        self._counted = frozenset(vm.id for vm in self.vms)
        self.from_backup = frozenset(vm.id for vm in self.vms if is_from_backup(design, vm))
        self.known: dict[Hashable, tuple[VmVerdict, ...]] = like.known if like else known_verdicts(design)
        self._after_links: dict[Instant, Verdict] = {}

    def verdict(self, losses: Iterable[Loss]) -> Verdict:
        """Evaluate concurrent losses; a race for the witness goes to the default side."""
        return evaluate(self.design, instants_of(self.design, losses), self._start)

    def outcomes(self, losses: Iterable[Loss]) -> tuple[VmVerdict, ...]:
        """Return verdicts with the levels and times of :meth:`verdict`."""
        return self._recovered(*self._applied(losses))

    def _applied(self, losses: Iterable[Loss]) -> tuple[Case, Quorum, Instant]:
        """Return the last case, its votes, and the replication links that failed before."""
        *earlier, last = instants_of(self.design, losses)
        if not earlier:
            return *apply_instant(self.design, self._start, last), ()
        return *apply_instant(self.design, self.after_links(earlier[0]).after, last), earlier[0]

    def after_links(self, links: Instant) -> Verdict:
        """Return the verdict after these replication links have failed, from which later failures start."""
        if links not in self._after_links:
            self._after_links[links] = evaluate(self.design, (links,), self._start)
        return self._after_links[links]

    def _recovered(self, case: Case, quorum: Quorum, links: Instant) -> tuple[VmVerdict, ...]:
        first = self._after_links.get(links)
        earlier = first.vms if first and first.outcome is not Outcome.N else ()
        key = shared_key(case, quorum, earlier)
        if key not in self.known:
            self.known[key] = recover_vms(case, quorum, earlier)
        return self.known[key]

    def adopt(self, design: Design, verdicts: Mapping[Instant, Verdict]) -> None:
        """Take over the verdicts of first failures in a design that differs in its votes only."""
        start = at_start(design)
        for instant, verdict in verdicts.items():
            self.known[shared_key(*apply_instant(design, start, instant))] = verdict.vms

    def levels(self, verdict: Verdict) -> dict[str, Level]:
        """Return the level of every included VM, in design order."""
        return self.levels_of(verdict.vms)

    def levels_of(self, vms: Iterable[VmVerdict]) -> dict[str, Level]:
        return {vm.vm: level_of(vm) for vm in vms if vm.vm in self._counted}

    def is_stopped(self, losses: Iterable[Loss]) -> bool:
        """Whether the top event holds: some VM needs a repair or manual intervention."""
        case, quorum, links = self._applied(losses)
        if not quorum.active_members and any(self.design.group_of(vm.id) for vm in self.vms):
            return True
        return not STOPPED.isdisjoint(self.levels_of(self._recovered(case, quorum, links)).values())


def skeleton_of(design: Design) -> Design:
    """Return one VM of each class, for questions that do not depend on memory or start queues.

    A design with few VMs, or whose VMs tie each other to their storage, is returned unchanged.
    """
    return design if len(design.vms) < _FEWEST_VMS_TO_REDUCE or storage_affinity_of(design).users else design.reduced


def placeless_skeleton_of(design: Design) -> Design:
    """Return :func:`skeleton_of` for questions that do not depend on which node of a site takes a VM.

    The VMs of a node that prefer the same sites in the same order then fall into fewer classes.
    """
    skeleton = skeleton_of(design)
    if len(skeleton.vms) < _FEWEST_VMS_TO_REDUCE:
        return skeleton
    site_of = {node.id: node.site for node in design.nodes}
    orders: dict[object, tuple[str, ...]] = {}
    groups = []
    for group in skeleton.groups:
        owners = group.preferred_owners
        order = orders.setdefault((design.vm(group.vm).node, frozenset(owners), *map(site_of.get, owners)), owners)
        groups.append(group if order == owners else group.evolve(preferred_owners=order))
    if tuple(groups) == skeleton.groups or storage_affinity_of(design).users:
        return skeleton
    return skeleton.evolve(groups=tuple(groups)).reduced


def with_current_votes(design: Design) -> Design:
    """Return the design with the current votes of its healthy cluster as static votes.

    Under dynamic quorum these are the votes at the first failure. A design with static votes is returned unchanged.
    """
    if not uses_dynamic_votes(design):
        return _with_static_votes(design)
    votes, quorum = initial_votes(design), design.cluster.quorum
    counts_witness = bool(votes.witness) or not witness_vote_configured(design)
    mode = quorum.mode if counts_witness else QuorumMode.NODE_MAJORITY
    return design.evolve(
        nodes=tuple(node.evolve(votes=votes.of((node.id,))) for node in design.nodes),
        cluster=design.cluster.evolve(quorum=quorum.evolve(dynamic=False, mode=mode)),
    )


def _with_static_votes(design: Design) -> Design:
    if not design.cluster.quorum.dynamic:
        return design
    return design.evolve(cluster=design.cluster.evolve(quorum=design.cluster.quorum.evolve(dynamic=False)))
