"""All wording of steps that differs by kind of storage. A step is worded by the kind of the volume that it concerns."""

from msgspec.structs import replace

from designer.base.texts import msg
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.state import PairCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.active_active import explain_separation
from designer.engine.narration.pair import (
    R1_R2_PROMOTION,
    explain_autolink,
    explain_automatic_resync,
    explain_r1_updated,
    explain_replica_resume,
)
from designer.engine.narration.transitions import (
    R1_R2_TRANSITIONS,
    REPLICA_TRANSITIONS,
    TRANSITIONS,
    explain_transition,
)
from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.kinds.active_active import ActiveActive
from designer.infrastructure.storage.kinds.cluster_enabler import ArrayPair
from designer.infrastructure.storage.kinds.pool import CampusPool
from designer.infrastructure.storage.kinds.storage_replica import StorageReplica
from designer.infrastructure.storage.lookup import kind_for, kind_of
from designer.infrastructure.topology.down import Down
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.products import product_of
from designer.model.workload import VirtualMachine


class VolumeWording:
    """Sentences that fit any volume. A kind overrides those for which it has better ones."""

    transitions = TRANSITIONS
    manual_page = ""
    """If set, transitions cite this page and the product's sources instead of the decision table."""
    check_why = msg("The target server needs a path to a writable copy of each disk.")
    check_source = "docs/model/migration.md; assumed"
    promotion_why = msg("This is a storage failover by hand. Replication is reversed when the other site is reachable.")
    disconnected = msg("The arrays have no connectivity to each other.")
    irreversible = msg("replication cannot be reversed")

    def explain_check(self, vm: str, target: str) -> Narration:
        """Explain the passed storage check of a migration or move."""
        return Narration(
            msg("Check: {target} can use the storage of {vm}", vm=vm, target=target),
            self.check_why,
            msg("{vm} would be interrupted and then find no disk, causing needless downtime.", vm=vm),
            self.check_source,
            StepKind.STORAGE_CHECKED,
        )

    def explain_change(self, design: Design, down: Down, before: PairCondition, trigger: PairTrigger) -> Narration:
        """Explain a transition of the pair from the condition ``before``."""
        pair, source, target = map(design.name_of, (before.id, before.source, before.target or before.source))
        if before.state is PairState.R1_UPDATING and trigger is PairTrigger.SYNCHRONIZED:
            return explain_r1_updated(pair, source, target)
        return explain_transition(pair, trigger, source, target, table=self.transitions)

    def explain_resume(self, design: Design, lun: LunPair) -> Narration:
        """Explain that replication resumes without an administrator."""
        if lun.autolink_recovery:
            return explain_autolink(lun.name)
        product = product_of(design, lun)
        return replace(explain_automatic_resync(lun.name, product.opening_name), source=", ".join(product.sources))

    def cite(self, design: Design, lun: LunPair, narration: Narration) -> Narration:
        if not self.manual_page:
            return narration
        return replace(narration, source=f"{self.manual_page}; {', '.join(product_of(design, lun).sources)}")


class ArrayPairWording(VolumeWording):
    transitions = R1_R2_TRANSITIONS
    promotion_why = R1_R2_PROMOTION
    irreversible = msg("the R1/R2 roles cannot be swapped")

    def explain_check(self, vm: str, target: str) -> Narration:
        return Narration(
            msg("Check: the storage of {vm} can move to {target}", vm=vm, target=target),
            msg(
                "Within a site the array does not change; between sites the link must be up and the other copy usable."
            ),
            msg("{vm} would be interrupted and the R1/R2 swap would fail, causing needless downtime.", vm=vm),
            "docs/model/migration.md, docs/model/storage.md#decision-table rows D1, D3; S21, S23",
            StepKind.STORAGE_CHECKED,
        )


class ReplicaWording(VolumeWording):
    transitions = REPLICA_TRANSITIONS
    manual_page = "docs/storage/storage-replica.md"
    check_why = msg(
        "A CSV stays at its site and is used through redirected access. Any other disk moves with its VM, and must be "
        "in sync to change sites."
    )
    check_source = "docs/storage/storage-replica.md; S56, S68"
    disconnected = msg("The servers cannot replicate between the sites.")

    def explain_resume(self, design: Design, lun: LunPair) -> Narration:
        return explain_replica_resume(lun.name)


class ActiveActiveWording(VolumeWording):
    manual_page = "docs/storage/active-active.md"
    check_why = msg(
        "The volume is active on both arrays, so the target server only needs access to one that serves it."
    )
    check_source = manual_page
    promotion_why = msg(
        "This overrides the arbitration, so the administrator must be sure that the other array serves no host."
    )

    def explain_change(self, design: Design, down: Down, before: PairCondition, trigger: PairTrigger) -> Narration:
        if trigger is PairTrigger.SEPARATE and before.state is PairState.SYNCHRONIZED:
            return explain_separation(design, down, design.lun(before.id), before.writable or before.source)
        return super().explain_change(design, down, before, trigger)


class PoolWording(VolumeWording):
    check_why = msg("Every server uses the same pool, so only memory is copied.")
    check_source = "S87"


_NEUTRAL = VolumeWording()
_WORDING: dict[type[StorageKind], VolumeWording] = {
    ArrayPair: ArrayPairWording(),
    StorageReplica: ReplicaWording(),
    ActiveActive: ActiveActiveWording(),
    CampusPool: PoolWording(),
}


def wording_of(design: Design, lun: LunPair) -> VolumeWording:
    kind = kind_of(design, lun)
    if kind.has_r1_and_r2 and not kind_for(product_of(design, lun)).has_r1_and_r2:
        return _NEUTRAL  # an active-active product in asynchronous mode behaves so, but has other words
    return next((wording for known, wording in _WORDING.items() if isinstance(kind, known)), _NEUTRAL)


def wording_for_move(design: Design, vm: VirtualMachine) -> VolumeWording:
    """Return the wording of the VM's volume that asks most of a move: one that must change sides, or has a copy."""

    def demand(lun: LunPair) -> tuple[bool, bool]:
        kind = kind_of(design, lun)
        return kind.is_protected, kind.has_one_source

    lun = max(map(design.lun, vm.luns), key=demand, default=None)
    return _NEUTRAL if lun is None else wording_of(design, lun)
