"""The initial replication after an unplanned failover, which gives the VMs a replica again.

The whole disks are assumed to be sent, as the runbook assumes. A copy that is interrupted goes on where it stopped.
"""

from collections.abc import Callable, Collection

from msgspec.structs import replace

from designer.base.units import microseconds
from designer.engine.kernel.copying import with_own_collections
from designer.engine.kernel.state import REPLICA, Act, Phase, Procedure, ProcedureKind, Stage, VmCondition
from designer.engine.narration import replica as narration
from designer.engine.replica.joined import JoinedRun, Story
from designer.infrastructure.two_clusters.sizing import GB_PER_GIB, disks_gib, replica_load

_SERIAL = -1
"""Distinguishes the copy from the transfer of a backlog, which has the same subject."""


class InitialCopy:
    """The progress of the initial replication during one run.

    The VMs that can send share the link and finish together. ``on_end`` is then called with their ids.
    """

    def __init__(self, run: JoinedRun, on_end: Callable[[Collection[str]], None]) -> None:
        self._run, self._on_end = run, on_end
        self._left_gb: dict[str, float] = {}
        self._sending: list[str] = []
        self._link_mbit = 0.0
        self._action: int | None = None
        self._stories: list[Story] = []

    def branch(self, run: JoinedRun, on_end: Callable[[Collection[str]], None]) -> InitialCopy:
        """Return a copy for a branch of the run, in which nothing is being sent."""
        twin: InitialCopy = with_own_collections(self)
        twin._run, twin._on_end = run, on_end
        return twin

    def add(self, vm_ids: Collection[str]) -> None:
        """Register VMs whose whole disks must be sent. The copy begins with the next call of :meth:`follow`."""
        run, sizes_gib = self._run, disks_gib(self._run.design)
        self._left_gb |= {vm_id: sizes_gib[vm_id] * GB_PER_GIB for vm_id in vm_ids}
        run.replication = replace(run.replication, copying=run.in_order(self._left_gb))

    def follow(self, reachable: Collection[str], link_mbit: float) -> None:
        """Adapt the copy to the VMs that can now reach the other cluster, and to the link's rate.

        If either has changed, the copy restarts with the data that is left, or pauses if it cannot continue.
        """
        run = self._run
        able = (vm_id for vm_id in self._left_gb if run.vm(vm_id).condition is not VmCondition.FAILED)
        sending = [vm_id for vm_id in able if vm_id in reachable]
        if sending == self._sending and (link_mbit == self._link_mbit or not sending):
            return
        was_running = bool(run.initial_copy)
        self._interrupt()
        self._sending, self._link_mbit = sending, link_mbit
        load = replace(replica_load(run.design, sending), link_mbit=link_mbit)
        if sending and load.keeps_up:
            gb = sum(self._left_gb[vm_id] for vm_id in sending)
            self._stories = [self._copy(gb, microseconds(load.first_copy_s * gb / load.data_gb))]
            # A copy that only changes its rate or its VMs still belongs to the action that began it.
            self._action = self._action if was_running else run.action
            present_action, run.action = run.action, self._action
            run.start(self._stories[0])
            run.action = present_action
        elif was_running:
            run.narrate(narration.explain_initial_copy_pauses(sum(self._left_gb.values())), Phase.REPLICATION)

    def _interrupt(self) -> None:
        """Stop the running copy, and deduct what it has sent from the data that is left."""
        run = self._run
        for copy in run.initial_copy:
            share_done = (run.now_us - copy.since_us) / max(copy.stages[0].duration_us, 1)
            for vm_id in self._sending:
                self._left_gb[vm_id] *= 1 - share_done
        run.cancel(self._stories)
        run.initial_copy = ()

    def _copy(self, gb: float, time_us: int) -> Story:
        run, stages = self._run, (Stage(Phase.REPLICATION, Act.WAIT, time_us),)
        copy = Procedure(_SERIAL, ProcedureKind.RESYNC, REPLICA, "", "", stages, index=0, since_us=run.now_us)
        run.initial_copy = (replace(copy, action=run.action),)
        words = narration.explain_initial_copy(len(self._sending), gb, time_us)
        run.narrate(words, Phase.REPLICATION, duration_us=time_us)
        yield time_us
        copied, self._sending, run.initial_copy = self._sending, [], ()
        for vm_id in copied:
            del self._left_gb[vm_id]
        run.replication = replace(run.replication, copying=run.in_order(self._left_gb))
        self._on_end(copied)
        run.narrate(narration.explain_initial_copy_done(len(copied)), Phase.REPLICATION)
