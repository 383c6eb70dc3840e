"""Active-active arrays, which both present the volume (docs/storage/active-active.md).

There is no role swap: hosts use whichever side they reach. When the arrays lose contact, at most one side continues
(:mod:`designer.infrastructure.storage.arbitration`). The preferred side is the pair's writable one.
"""

from collections import Counter
from copy import replace

from designer.base.texts import msg
from designer.base.units import US_PER_MS, US_PER_S
from designer.infrastructure.storage.arbitration import arbitrate, arbitration_of
from designer.infrastructure.storage.failover_table import FailoverRequest, MetroSide, RoleDecision, Situation, decide
from designer.infrastructure.storage.kinds.replicated import Replicated
from designer.infrastructure.storage.pair import COPYING, R2_WRITABLE, PairStatus, healthy_pair
from designer.infrastructure.topology.down import Down
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.policy import FailoverPolicy


class ActiveActive(Replicated):
    has_one_source = False
    has_mediator = True

    def writable_stores(
        self, design: Design, down: Down, lun: LunPair, pair: PairStatus, *, replicating: bool
    ) -> tuple[str, ...]:
        """Return both arrays while they replicate, and otherwise the winner of the arbitration, if there is one."""
        if pair.halted and not lun.domino:
            return ()
        if pair.state is not PairState.SYNCHRONIZED:
            return (pair.writable,)
        if replicating:
            return pair.writable, lun.other_store(pair.writable)
        winner = arbitrate(design, down, lun, pair.writable).winner
        return () if winner is None else (winner,)

    def owner_site(self, design: Design, lun: LunPair) -> str:
        """Return the site that runs most of the volume's VMs, and in a tie that of the preferred array."""
        vms = Counter(design.site_by_node[vm.node] for vm in design.vms_using(lun.id))
        return max((design.site_of(lun.writable_array), *vms), key=lambda site_id: vms[site_id])

    def io_pause_us(self, design: Design, lun: LunPair) -> int:
        entered_ms = design.cluster.timings.io_pause_ms
        return arbitration_of(design, lun).io_pause_s.value * US_PER_S if entered_ms is None else entered_ms * US_PER_MS

    def decide_failover(
        self, design: Design, lun: LunPair, situation: Situation, policy: FailoverPolicy
    ) -> RoleDecision:
        """Decide whether the VM can start at this side: at once, after a resync, or only after a manual resume."""
        if situation.writable_here and situation.state is PairState.SYNCHRONIZED:
            side = MetroSide.BOTH if situation.replicating else MetroSide.WINNER
            return decide(replace(situation, metro=side), FailoverRequest.UNPLANNED, FailoverPolicy.AUTO)
        copied = situation.state is PairState.SYNC_IN_PROGRESS
        decision = decide(
            situation, FailoverRequest.UNPLANNED, FailoverPolicy.AUTO if copied else FailoverPolicy.RESTRICT
        )
        if decision.row != "D6":
            return decision
        why = msg(
            "This side suspended I/O when the arrays lost contact. An administrator must confirm that no host is "
            "writing to the other side, and then resume it."
        )
        return replace(decision, row="D16", why=why)

    def outlasts_site(self, design: Design, lun: LunPair, down: Down, policy: FailoverPolicy) -> bool:
        ruling = arbitrate(design, down, lun, lun.writable_array)
        return ruling.continues and ruling.winner not in down.arrays

    def after_failover(
        self, lun: LunPair, pair: PairStatus, *, replicating: bool, swaps: bool, split_brain: bool
    ) -> PairStatus:
        """Return a healthy pair: the VM has waited for the resync, after which both sides are writable."""
        return healthy_pair(lun, pair.writable)

    def settle(
        self, lun: LunPair, pair: PairStatus, stores: tuple[str, ...], *, replicating: bool, written: bool
    ) -> PairStatus:
        """Return the settled pair, in which the winner of an arbitration is the writable side.

        Without one, it halts.
        """
        if pair.state is PairState.SYNCHRONIZED and not (replicating or lun.domino):
            if not stores:
                return replace(pair, state=PairState.PARTITIONED, halted=True)
            pair = replace(pair, writable=stores[0])
        return super().settle(lun, pair, stores, replicating=replicating, written=written)

    def _entered_state(self, lun: LunPair) -> PairState:
        """Return the design's state as an active-active pair has it.

        Such a pair neither lags nor fails over to R2: one side is suspended instead.
        """
        if lun.state in R2_WRITABLE:
            return PairState.PARTITIONED
        return PairState.SYNCHRONIZED if lun.state is PairState.CONSISTENT else lun.state

    def _resumed_state(self, lun: LunPair, state: PairState) -> PairState | None:
        """Return the state that a working link leads to. With nothing to copy, both sides serve hosts at once."""
        resumed = super()._resumed_state(lun, state)
        return PairState.SYNCHRONIZED if resumed and not lun.stale_s and lun.state not in COPYING else resumed
