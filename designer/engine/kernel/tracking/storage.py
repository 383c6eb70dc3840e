"""What the resilience layer says about each VM's storage, asked again only when something it depends on changes."""

from collections.abc import Callable, Hashable, Iterable, Sequence
from typing import Any

from designer.engine.kernel.state import ClusterState, PairCondition, QuorumState, VmState
from designer.engine.kernel.tracking.differences import changed_places
from designer.infrastructure.storage.access import replication_up
from designer.infrastructure.storage.pair import PairStatus
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.resilience.cluster.condition import Case, Condition, lun_state
from designer.resilience.cluster.votes import Votes
from designer.resilience.failover.storage_plan import moved_together


def judged(pair: PairCondition) -> PairStatus:
    """Convert a pair to the resilience layer's form."""
    halted = pair.target is not None and not pair.arrays_writable
    return PairStatus(pair.id, pair.state, pair.writable or pair.source, pair.copy, halted)


class StorageAnswers:
    """Answers questions about the storage of any state, and keeps the answers that the next state cannot change.

    An answer about a VM may depend on the failed components, the quorum, that VM's own state and the pairs that fail
    over with it. It must not depend on anything else, such as other VMs or procedures.
    """

    def __init__(self, design: Design, down_of: Callable[[ClusterState], Down]) -> None:
        self._design = design
        self._down_of = down_of
        self._users: dict[str, list[int]] = {lun.id: [] for lun in design.luns}
        for place, vm in enumerate(design.vms):
            for lun_id in moved_together(design, vm):
                self._users[lun_id].append(place)
        self._storage_of_vm = [(design.group_of(vm.id) is not None, vm.luns) for vm in design.vms]
        self._lun_states: dict[str, Hashable] = {}
        self._down: Down | None = None
        self._quorum: QuorumState | None = None
        self._pairs: Sequence[PairCondition] = ()
        self._vms: Sequence[VmState] = ()
        self._judged: list[PairStatus] = []
        self._case: Case | None = None
        self._placed: Case | None = None
        self._replicating: frozenset[str] | None = None
        self._answers: dict[int, dict[Hashable, Any]] = {}
        self._surveys: dict[Hashable, dict[Hashable, Any]] = {}
        """The answers to each question, by situation."""
        self._situations: dict[int, Hashable] = {}
        self._places_by_situation: dict[Hashable, set[int]] = {}
        self._unfiled = set(range(len(design.vms)))
        """The VMs whose situation may have changed since the last survey."""

    def case(self, state: ClusterState) -> Case:
        """Return the case without the placement of the VMs. It outlasts their moves, and so do its caches."""
        self._follow(state)
        if self._case is None:
            down, quorum = self._down_of(state), state.quorum
            votes = Votes(quorum.votes, quorum.witness_votes, quorum.members)
            self._case, self._placed = Case(self._design, Condition(down, votes, tuple(self._judged), ()), down), None
        return self._case

    def case_with(self, state: ClusterState, placement: tuple[tuple[str, str | None], ...]) -> Case:
        """Return the case with this placement of the VMs."""
        bare = self.case(state).before
        if self._placed is None or self._placed.before.vms is not placement:
            self._placed = Case(self._design, Condition(bare.down, bare.votes, bare.pairs, placement), bare.down)
        return self._placed

    def replicating(self, state: ClusterState) -> frozenset[str]:
        """Return the LUNs whose arrays are both up and connected."""
        self._follow(state)
        if self._replicating is None:
            design, down = self._design, self._down_of(state)
            self._replicating = frozenset(lun.id for lun in design.luns if replication_up(design, down, lun))
        return self._replicating

    def recall[Answer](
        self, state: ClusterState, place: int, question: Hashable, answer: Callable[[], Answer]
    ) -> Answer:
        """Return the remembered answer to a question about the VM at this position, or else call ``answer``."""
        self._follow(state)
        known = self._answers.setdefault(place, {})
        if question not in known:
            known[question] = answer()
        cached: Answer = known[question]
        return cached

    def survey[Answer](
        self, state: ClusterState, question: Hashable, ask: Callable[[VmState], Answer | None]
    ) -> dict[str, Answer]:
        """Ask about every VM, and return the answers other than None by VM id, in design order.

        VMs that are in the same condition on one node, and whose LUNs are alike, are in the same *situation*. Only one
        of them is asked about.
        """
        self._follow(state)
        self._file_situations(state)
        known = self._surveys.setdefault(question, {})
        answers: dict[int, Answer] = {}
        for situation, places in self._places_by_situation.items():
            if situation not in known:
                known[situation] = ask(state.vms[min(places)])
            if known[situation] is not None:
                answers |= dict.fromkeys(places, known[situation])
        return {state.vms[place].id: answers[place] for place in sorted(answers)}

    def _file_situations(self, state: ClusterState) -> None:
        for place in self._unfiled:
            if (former := self._situations.get(place)) is not None:
                self._places_by_situation[former].remove(place)
                if not self._places_by_situation[former]:
                    del self._places_by_situation[former]
            vm = state.vms[place]
            is_clustered, lun_ids = self._storage_of_vm[place]
            situation = vm.node, vm.condition, vm.through, is_clustered, *map(self._lun_states.get, lun_ids)
            self._situations[place] = situation
            self._places_by_situation.setdefault(situation, set()).add(place)
        self._unfiled.clear()

    def _follow(self, state: ClusterState) -> None:
        """Forget the answers that this state may change."""
        down = self._down_of(state)
        if down is not self._down or state.quorum is not self._quorum:
            if down != self._down:
                self._replicating = None
            if (down, state.quorum) != (self._down, self._quorum):
                self._case = None
                self._answers.clear()
                self._surveys.clear()
            self._down, self._quorum = down, state.quorum
        if state.pairs is not self._pairs:
            self._follow_pairs(state.pairs)
        if state.vms is not self._vms:
            self._forget(changed_places(self._vms, state.vms))
            self._vms = state.vms

    def _follow_pairs(self, pairs: Sequence[PairCondition]) -> None:
        if not self._pairs:
            self._judged, self._case = list(map(judged, pairs)), None
            self._lun_states = {pair.lun: lun_state(self._design.lun(pair.lun), pair) for pair in self._judged}
        for place in changed_places(self._pairs, pairs):
            pair = judged(pairs[place])
            if pair != self._judged[place]:
                self._judged[place], self._case = pair, None
                self._lun_states[pair.lun] = lun_state(self._design.lun(pair.lun), pair)
                self._forget(self._users[pair.lun])
        self._pairs = pairs

    def _forget(self, places: Iterable[int]) -> None:
        for place in places:
            self._answers.pop(place, None)
            self._unfiled.add(place)
