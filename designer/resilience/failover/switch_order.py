"""The order in which VMs change clusters in a planned failover: in turn, or together."""

from collections.abc import Collection, Iterator, Sequence

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS, duration_text, microseconds
from designer.infrastructure.two_clusters.clusters import Clusters
from designer.infrastructure.two_clusters.sizing import ReplicaLoad, replica_writes, schedule_of
from designer.model.replica import ReplicaProduct
from designer.model.workload import VirtualMachine
from designer.model.write_load import write_load
from designer.resilience.failover.durations import start_ms, stop_us


class PlannedFailover(Struct, frozen=True):
    """The stages of one VM's planned failover, in their order. It is down for all of them, and loses no data (S271).

    ``turn_us`` is when its shutdown begins. ``readdress_us`` lasts from its boot until clients reach it.
    """

    shutdown_us: int
    last_changes_us: int
    reversal_us: int
    boot_us: int
    readdress_us: int
    turn_us: int = 0

    @property
    def downtime_us(self) -> int:
        return self.shutdown_us + self.last_changes_us + self.reversal_us + self.boot_us + self.readdress_us

    @property
    def end_us(self) -> int:
        return self.turn_us + self.downtime_us


_Stages = Iterator[tuple[str, PlannedFailover]]


class InTurn:
    """Hyper-V Replica: each VM boots while the next shuts down. Its last log covers one interval."""

    principle = msg("Each VM in turn shuts down, sends its last changes and boots at the other site.")
    pace = msg("The VMs move one after another.")
    shutdown = msg("Each VM shuts down in turn")
    sending = msg("Its last changes are sent")
    whole_switch = msg("Total time to move the VMs, one after another")

    def booting(self, _clusters: Clusters) -> Message:
        return msg("The VMs are failed over one after another, in order of priority.")

    def stages(
        self, clusters: Clusters, load: ReplicaLoad, vms: Sequence[VirtualMachine], off_ids: Collection[str] = ()
    ) -> _Stages:
        design, settings = clusters.design, clusters.settings
        writes, total_mib_s, turn_us = write_load(design), replica_writes(design).average_mib_s, 0
        for vm in vms:
            sending_s = load.catch_up_s(schedule_of(settings, vm).interval_s)
            move = PlannedFailover(
                0 if vm.id in off_ids else stop_us(design, vm),
                microseconds(sending_s * writes.of_vms((vm.id,)).average_mib_s / (total_mib_s or 1)),
                settings.failover_ms * US_PER_MS,
                start_ms(design, vm) * US_PER_MS,
                readdress_us=0,
                turn_us=turn_us,
            )
            yield vm.id, move
            turn_us = move.end_us - move.boot_us


class Together(InTurn):
    """Another product, which may replicate whole volumes. What is written during one more run is sent last.

    All VMs stop at once, and each is down until its own wave has been failed over.
    """

    principle = msg("After one more replication, all VMs shut down together, send their last changes and fail over.")
    pace = msg("The VMs go together, just after a replication.")
    shutdown = msg("All VMs shut down")
    sending = msg("The last changes of all VMs are sent")
    whole_switch = msg("The whole switch, with all VMs together")

    def booting(self, clusters: Clusters) -> Message:
        settings = clusters.settings
        if settings.waves_text is not None:
            return settings.waves_text
        time = duration_text(settings.failover_time_ms(len(clusters.replicated)) * US_PER_MS)
        return msg("{product} is assumed to take {time} to fail over all VMs.", product=settings.title, time=time)

    def stages(
        self, clusters: Clusters, load: ReplicaLoad, vms: Sequence[VirtualMachine], off_ids: Collection[str] = ()
    ) -> _Stages:
        design, busy = clusters.design, load.mean_mbit / load.usable_mbit
        last_run_s = load.interval_s * busy
        shutdown_us = {vm.id: 0 if vm.id in off_ids else stop_us(design, vm) for vm in vms}
        sent_us = max(shutdown_us.values()) + microseconds(last_run_s * busy)
        for position, vm in enumerate(vms, start=1):
            failover_us = clusters.settings.failover_time_ms(position) * US_PER_MS
            off_us, boot_us = shutdown_us[vm.id], start_ms(design, vm) * US_PER_MS
            yield vm.id, PlannedFailover(off_us, sent_us - off_us, failover_us, boot_us, readdress_us=0)


_ORDERS = {ReplicaProduct.HYPER_V: InTurn(), ReplicaProduct.OTHER: Together()}


def switch_order(clusters: Clusters) -> InTurn:
    return _ORDERS[clusters.settings.product]
