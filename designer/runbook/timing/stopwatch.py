"""Time the migrations and the resync of a run as its steps pass, without keeping their states in memory."""

from collections.abc import Iterable, Sequence

from designer.base.texts import Message
from designer.engine.kernel.state import MOVEMENTS, Moved, Procedure, VmState
from designer.engine.kernel.timeline import Step
from designer.engine.kernel.tracking.differences import changed_places, exchanged
from designer.model.array import PairState


class Stopwatch:
    """Each VM's migration start and total blackout, and each migration's end with its time and text.

    ``resync_us`` runs from ``resumed_us`` until all pairs in ``behind`` are synchronised; 0 if they never are.
    """

    def __init__(self, steps: Iterable[Step], behind: frozenset[str] = frozenset(), resumed_us: int = 0) -> None:
        self.begun_us: dict[str, int] = {}
        self.blackout_us: dict[str, int] = {}
        self.ended: list[tuple[Moved, int, Message]] = []
        self.resync_us = 0
        self._stopped_us: dict[str, int] = {}
        self._vms: Sequence[VmState] = ()
        self._procedures: Sequence[Procedure] = ()
        for step in steps:
            self._time_migrations(step)
            if (
                not self.resync_us
                and step.time_us > resumed_us
                and all(pair.state is PairState.SYNCHRONIZED for pair in step.state.pairs if pair.id in behind)
            ):
                self.resync_us = step.time_us - resumed_us

    def _time_migrations(self, step: Step) -> None:
        state, begun, stopped = step.state, self.begun_us, self._stopped_us
        begun_before = len(begun)
        _, advanced = exchanged(self._procedures, state.procedures)
        self._procedures = state.procedures
        for procedure in advanced:
            if procedure.kind in MOVEMENTS:
                begun.setdefault(procedure.subject, step.time_us)
        if len(begun) > begun_before:
            vms = state.vms  # a VM may be down already when its move begins
        else:
            vms = [state.vms[place] for place in changed_places(self._vms, state.vms)]
        self._vms = state.vms
        for vm in vms:
            if vm.down_since_us is not None and vm.id in begun:
                stopped[vm.id] = vm.down_since_us
            elif vm.id in stopped:
                self.blackout_us[vm.id] = self.blackout_us.get(vm.id, 0) + step.time_us - stopped.pop(vm.id)
        self.ended += [(moved, step.time_us, step.text) for moved in state.moved[len(self.ended) :]]
