"""The procedures of a state by subject, kind, pair and trigger."""

from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Collection, Sequence
from operator import attrgetter

from designer.engine.kernel.state import Act, ClusterState, Procedure, ProcedureKind
from designer.engine.kernel.tracking.differences import exchanged
from designer.engine.kernel.tracking.rope import spliced

serial_of = attrgetter("serial")
"""The sort key of a state's procedures: they are listed in the order in which they started."""

MOVING_NO_VM = frozenset(
    {
        ProcedureKind.RESYNC,
        ProcedureKind.POOL_REPAIR,
        ProcedureKind.MEMBERSHIP,
        ProcedureKind.RETRY,
        ProcedureKind.VOLUME,
    }
)
_Table = dict[int, Procedure]


class ProcedureIndex:
    """Looks up the procedures of any state, fastest if it differs little from the last one asked about."""

    def __init__(self) -> None:
        self._procedures: Sequence[Procedure] = ()
        self._serials: list[int] = []
        self._by_serial: _Table = {}
        self._by_subject: dict[str, _Table] = {}
        self._by_kind: defaultdict[ProcedureKind, _Table] = defaultdict(dict)
        self._by_pair: defaultdict[str, _Table] = defaultdict(dict)
        self._by_trigger: defaultdict[str, _Table] = defaultdict(dict)
        self._transfers: _Table = {}

    def numbered(self, state: ClusterState, serial: int) -> Procedure | None:
        self._follow(state)
        return self._by_serial.get(serial)

    def of(self, state: ClusterState, subject: str) -> Procedure | None:
        """Return the subject's procedure; the oldest if it has several."""
        self._follow(state)
        by_serial = self._by_subject.get(subject)
        return by_serial[min(by_serial)] if by_serial else None

    def of_kind(self, state: ClusterState, *kinds: ProcedureKind) -> list[Procedure]:
        """Return the procedures of these kinds, in order."""
        self._follow(state)
        return sorted((procedure for kind in kinds for procedure in self._by_kind[kind].values()), key=serial_of)

    def waiting_with(self, state: ClusterState, trigger: str) -> list[Procedure]:
        """Return the procedures whose current stage has this trigger, in order."""
        self._follow(state)
        return sorted(self._by_trigger[trigger].values(), key=serial_of)

    def about(self, state: ClusterState, pair_id: str) -> list[Procedure]:
        """Return the procedures that have the pair as their subject or in one of their stages, in order."""
        self._follow(state)
        return sorted((self._by_pair[pair_id] | self._by_subject.get(pair_id, {})).values(), key=serial_of)

    def destinations_of(self, state: ClusterState, vm_id: str) -> list[str]:
        """Return the nodes to which the VM is being migrated or on which it is being started, the latest last."""
        self._follow(state)
        running = self._by_subject.get(vm_id, {})
        return [running[serial].target for serial in sorted(running) if running[serial].kind not in MOVING_NO_VM]

    def has_transfers(self, state: ClusterState) -> bool:
        """Whether any procedure may be using bandwidth."""
        self._follow(state)
        return bool(self._transfers)

    def subjects(self, state: ClusterState) -> Collection[str]:
        """Return the subjects that have a procedure, as a view that holds until another state is asked about."""
        self._follow(state)
        return self._by_subject.keys()

    def edited(self, state: ClusterState, serial: int, new: Procedure | None) -> Sequence[Procedure]:
        """Return the state's procedures after adding, replacing or removing the one with this serial number."""
        old = self.numbered(state, serial)
        gone, come = [old] if old else [], [new] if new else []
        place = bisect_left(self._serials, serial)
        self._apply(spliced(state.procedures, place, len(gone), *come), gone, come)
        return self._procedures

    def _follow(self, state: ClusterState) -> None:
        if state.procedures is not self._procedures:
            self._apply(state.procedures, *exchanged(self._procedures, state.procedures))

    def _apply(self, procedures: Sequence[Procedure], gone: list[Procedure], come: list[Procedure]) -> None:
        self._procedures = procedures
        for procedure in gone:
            del self._serials[bisect_left(self._serials, procedure.serial)]
            for table in self._tables(procedure):
                table.pop(procedure.serial, None)
            if not self._by_subject[procedure.subject]:
                del self._by_subject[procedure.subject]
        for procedure in come:
            insort(self._serials, procedure.serial)
            for table in self._tables(procedure):
                table[procedure.serial] = procedure

    def _tables(self, procedure: Procedure) -> list[_Table]:
        tables = [self._by_pair[pair_id] for pair_id in {stage.pair for stage in procedure.stages} if pair_id]
        tables += (
            self._by_serial,
            self._by_subject.setdefault(procedure.subject, {}),
            self._by_kind[procedure.kind],
        )
        stage = procedure.stage
        if stage is not None and stage.trigger is not None:
            tables.append(self._by_trigger[stage.trigger])
        if procedure.kind in _TRANSFERS or (stage is not None and stage.act is Act.DRAIN):
            tables.append(self._transfers)
        return tables


_TRANSFERS = frozenset({ProcedureKind.RESYNC, ProcedureKind.LIVE})
