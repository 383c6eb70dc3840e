"""The procedures of a state by subject, kind, pair and trigger."""

from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import chain
from operator import attrgetter

from designer.engine.kernel.state import Act, ClusterState, Procedure, ProcedureKind
from designer.engine.kernel.tracking.differences import exchanged
from designer.engine.kernel.tracking.rope import spliced

MOVING_NO_VM = frozenset(
    {
        ProcedureKind.RESYNC,
        ProcedureKind.POOL_REPAIR,
        ProcedureKind.MEMBERSHIP,
        ProcedureKind.RETRY,
        ProcedureKind.VOLUME,
    }
)
_course_of = attrgetter("kind", "subject", "source", "target")


class ProcedureIndex:
    """Looks up the procedures of any state, fastest if it differs little from the last one asked about.

    It files each procedure's serial number under its subject, its kind, its pairs and its stage's trigger.
    """

    def __init__(self) -> None:
        self._procedures: Sequence[Procedure] = ()
        self._serials: list[int] = []
        self._by_serial: dict[int, Procedure] = {}
        self._by_subject: dict[str, set[int]] = {}
        self._by_kind: defaultdict[ProcedureKind, set[int]] = defaultdict(set)
        self._by_pair: defaultdict[str, set[int]] = defaultdict(set)
        self._by_trigger: defaultdict[str | None, set[int]] = defaultdict(set)
        self._by_act: defaultdict[Act, set[int]] = defaultdict(set)
        self._changed_subjects: set[str] = set()

    def numbered(self, state: ClusterState, serial: int) -> Procedure | None:
        if state.procedures is not self._procedures:
            self._follow(state)
        return self._by_serial.get(serial)

    def of(self, state: ClusterState, subject: str) -> Procedure | None:
        """Return the subject's procedure; the oldest if it has several."""
        self._follow(state)
        serials = self._by_subject.get(subject)
        return self._by_serial[min(serials)] if serials else None

    def of_kind(self, state: ClusterState, *kinds: ProcedureKind) -> list[Procedure]:
        """Return the procedures of these kinds, in order."""
        self._follow(state)
        return self._in_order(chain.from_iterable(map(self._by_kind.__getitem__, kinds)))

    def waiting_with(self, state: ClusterState, trigger: str) -> list[Procedure]:
        """Return the procedures whose current stage has this trigger, in order."""
        self._follow(state)
        return self._in_order(self._by_trigger[trigger])

    def about(self, state: ClusterState, pair_id: str) -> list[Procedure]:
        """Return the procedures that have the pair as their subject or in one of their stages, in order."""
        self._follow(state)
        return self._in_order(self._by_pair[pair_id].union(self._by_subject.get(pair_id, ())))

    def destinations_of(self, state: ClusterState, vm_id: str) -> list[str]:
        """Return the nodes to which the VM is being migrated or on which it is being started, the latest last."""
        self._follow(state)
        running = self._in_order(self._by_subject.get(vm_id, ()))
        return [procedure.target for procedure in running if procedure.kind not in MOVING_NO_VM]

    def has_transfers(self, state: ClusterState) -> bool:
        """Whether any procedure may be using bandwidth."""
        self._follow(state)
        by_kind = self._by_kind
        return bool(by_kind[ProcedureKind.LIVE] or by_kind[ProcedureKind.RESYNC] or self._by_act[Act.DRAIN])

    def subjects(self, state: ClusterState) -> Collection[str]:
        """Return the subjects that have a procedure, as a view that holds until another state is asked about."""
        self._follow(state)
        return self._by_subject.keys()

    def take_changed_subjects(self, state: ClusterState) -> set[str]:
        """Return the subjects whose procedures have come, gone or changed their course since the last call."""
        self._follow(state)
        changed, self._changed_subjects = self._changed_subjects, set()
        return changed

    def edited(self, state: ClusterState, serial: int, new: Procedure | None) -> Sequence[Procedure]:
        """Return the state's procedures after adding, replacing or removing the one with this serial number."""
        old = self.numbered(state, serial)
        place = bisect_left(self._serials, serial)
        if old and new and old.stages is new.stages and _course_of(old) == _course_of(new):
            self._by_serial[serial] = new
            self._file_stage(old, set.discard)
            self._file_stage(new, set.add)
            self._procedures = spliced(state.procedures, place, 1, new)
        else:
            gone, come = [old] if old else [], [new] if new else []
            self._apply(spliced(state.procedures, place, len(gone), *come), gone, come)
        return self._procedures

    def _in_order(self, serials: Iterable[int]) -> list[Procedure]:
        return [self._by_serial[serial] for serial in sorted(serials)]

    def _follow(self, state: ClusterState) -> None:
        if state.procedures is not self._procedures:
            self._apply(state.procedures, *exchanged(self._procedures, state.procedures))

    def _apply(self, procedures: Sequence[Procedure], gone: list[Procedure], come: list[Procedure]) -> None:
        self._procedures = procedures
        for procedure in gone:
            del self._serials[bisect_left(self._serials, procedure.serial)], self._by_serial[procedure.serial]
            self._file(procedure, set.discard)
            if not self._by_subject[procedure.subject]:
                del self._by_subject[procedure.subject]
        for procedure in come:
            insort(self._serials, procedure.serial)
            self._by_serial[procedure.serial] = procedure
            self._file(procedure, set.add)

    def _file(self, procedure: Procedure, change: Callable[[set[int], int], None]) -> None:
        """Add the procedure's serial number to all that it is filed under, or discard it there."""
        for pair_id in {stage.pair for stage in procedure.stages if stage.pair}:
            change(self._by_pair[pair_id], procedure.serial)
        change(self._by_subject.setdefault(procedure.subject, set()), procedure.serial)
        change(self._by_kind[procedure.kind], procedure.serial)
        self._changed_subjects.add(procedure.subject)
        self._file_stage(procedure, change)

    def _file_stage(self, procedure: Procedure, change: Callable[[set[int], int], None]) -> None:
        if procedure.index >= 0:
            stage = procedure.stages[procedure.index]
            change(self._by_trigger[stage.trigger], procedure.serial)
            change(self._by_act[stage.act], procedure.serial)
