"""Storage Replica in a stretch cluster: the nodes replicate, and the direction follows the owner of the disk (S56).

Each site's nodes see only their own copy. Unpublished details are assumed to be as for arrays: the duration of a
reversal, and that only a fully synchronized copy comes online automatically.
"""

from designer.infrastructure.storage.failover_table import FailoverRequest, RoleDecision, Situation, decide
from designer.infrastructure.storage.kinds.replicated import Replicated
from designer.infrastructure.storage.pair import R2_WRITABLE
from designer.model.array import LunPair, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.policy import FailoverPolicy


class StorageReplica(Replicated):
    replicates_by_nodes = True

    def decide_failover(
        self, design: Design, lun: LunPair, situation: Situation, policy: FailoverPolicy
    ) -> RoleDecision:
        own = FailoverPolicy.AUTO if self.reverses_automatically(design, lun) else FailoverPolicy.RESTRICT
        return decide(situation, FailoverRequest.UNPLANNED, own)

    def reverses_automatically(self, design: Design, lun: LunPair) -> bool:
        """Whether the cluster reverses replication itself, which needs Storage Replica on every node.

        In 2016 an asynchronous disk must be reversed manually (S56).
        """
        is_available = all(facts(era).storage_replica for era in design.eras)
        return is_available and (lun.mode is ReplicationMode.SYNC or Era.W2016 not in design.eras)

    def stays_behind(self, lun: LunPair) -> bool:
        return lun.csv

    def _resumed_state(self, lun: LunPair, state: PairState) -> PairState | None:
        """Return the state that a working link leads to.

        There is no fixed R1: replication runs from whichever side is writable.
        """
        return PairState.SYNC_IN_PROGRESS if state in R2_WRITABLE else super()._resumed_state(lun, state)
