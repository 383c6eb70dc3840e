"""The sum of what the VMs write to replicating pairs, which every round of every migration needs."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence

from designer.engine.kernel.state import ClusterState, PairCondition, VmState
from designer.engine.kernel.tracking.differences import changed_places
from designer.infrastructure.storage.pair import REPLICATING_STATES
from designer.infrastructure.topology.down import Down
from designer.model.design import Design

_Arrays = frozenset[str]


class ReplicatedWrites:
    """A running total of the write rates to replicating pairs, which recounts only what changed since the last call.

    The rate of a replicating pair may depend on the failed components, that pair and its VMs, and on nothing else.
    """

    def __init__(self, design: Design) -> None:
        place_of_lun = {lun.id: place for place, lun in enumerate(design.luns)}
        self._pairs_of_vm = [[place_of_lun[lun_id] for lun_id in vm.luns] for vm in design.vms]
        self._down: Down | None = None
        self._pairs: Sequence[PairCondition] = ()
        self._vms: Sequence[VmState] = ()
        self._counted: dict[int, tuple[_Arrays, int]] = {}
        self._sums = Counter[_Arrays]()

    def by_arrays(self, state: ClusterState, down: Down, rate_of: Callable[[PairCondition], int]) -> Counter[_Arrays]:
        """Return the sum of the replicating pairs' rates, for each two arrays between which anything is written."""
        for place in self._outdated_places(state, down):
            if place in self._counted:
                arrays, rate = self._counted.pop(place)
                self._sums[arrays] -= rate
            pair = state.pairs[place]
            if pair.state in REPLICATING_STATES:
                arrays = frozenset({pair.source, pair.target or pair.source})
                rate = rate_of(pair)
                self._counted[place] = arrays, rate
                self._sums[arrays] += rate
        self._down = down
        self._pairs = state.pairs
        self._vms = state.vms
        return +self._sums

    def _outdated_places(self, state: ClusterState, down: Down) -> Iterable[int]:
        if down != self._down:
            return range(len(state.pairs))
        places = set(changed_places(self._pairs, state.pairs))
        for vm_place in changed_places(self._vms, state.vms):
            places.update(self._pairs_of_vm[vm_place])
        return places
