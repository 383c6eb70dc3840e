"""What happened in a run, from its raw states and their times alone.

State 0 is the start, and state ``i`` follows the ``i``-th step. A *span* is a run of states in which a reading gives a
subject the same value, such as "VM-01 is paused from state 7 until state 12". Outages and moves are spans too.
"""

from collections.abc import Callable, Hashable, Iterator, Mapping
from copy import replace
from dataclasses import dataclass

from designer.base.lazy import cached_property
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Timeline
from designer.infrastructure.storage.lookup import kind_of
from designer.model.design import Design
from designer.model.scenario import Action
from tests.support.ledger import readings

Reading = Callable[[ClusterState], Mapping[str, Hashable]]
NEVER = 10**9
"""The end of a span that lasts beyond the run."""


@dataclass(frozen=True)
class Span:
    """It holds from the state ``first``, and no longer in the state ``end``."""

    subject: str
    value: Hashable
    first: int
    end: int
    start_us: int
    end_us: int

    @property
    def length_us(self) -> int:
        return self.end_us - self.start_us

    @property
    def is_over(self) -> bool:
        return self.end != NEVER

    def holds_in(self, index: int) -> bool:
        return self.first <= index < self.end

    def overlaps(self, other: Span) -> bool:
        return self.subject == other.subject and self.first < other.end and other.first < self.end


@dataclass(frozen=True)
class Turn:
    """An action with its place in the story. It begins after the state ``first``, and all has settled by ``last``."""

    number: int
    action: Action
    first: int
    last: int
    start_us: int


class Ledger:
    """Of the timeline it keeps the states, each step's time, kind and subject, and where each action lies."""

    def __init__(self, design: Design, timeline: Timeline) -> None:
        self.design = design
        steps = timeline.steps
        self.states = [timeline.start, *(step.state for step in steps)]
        self.times_us = [0, *(step.time_us for step in steps)]
        self.kinds = ["", *(step.kind.value for step in steps)]
        self.subjects = ["", *(step.subject for step in steps)]
        self.durations_us = [0, *(step.duration_us for step in steps)]
        self.last, self.end_us = len(steps), timeline.total_us
        self.turns = [
            Turn(number, result.action, result.steps.start, result.steps.stop, result.start_us)
            for number, result in enumerate(timeline.actions)
        ]
        self.homes = {vm.id: vm.node for vm in timeline.start.vms}
        self._spans: dict[Reading, list[Span]] = {}

    def spans(self, reading: Reading) -> list[Span]:
        if reading not in self._spans:
            self._spans[reading] = sorted(self._read(reading), key=lambda span: span.first)
        return self._spans[reading]

    def _read(self, reading: Reading) -> Iterator[Span]:
        lasting: dict[tuple[str, Hashable], int] = {}
        for index, state in enumerate(self.states):
            now = reading(state).items()
            for key in [key for key in lasting if key not in now]:
                first = lasting.pop(key)
                yield Span(*key, first, index, self.times_us[first], self.times_us[index])
            for key in now:
                lasting.setdefault(key, index)
        for key, first in lasting.items():
            yield Span(*key, first, NEVER, self.times_us[first], self.end_us)

    def steps_of_kind(self, *kinds: str, after: int = 0, until: int = NEVER) -> list[int]:
        """Return the states that follow such steps."""
        return [index for index in range(after + 1, min(until, self.last) + 1) if self.kinds[index] in kinds]

    def rest_of_instant(self, index: int) -> list[int]:
        """Return this state and the later ones of the same time. One change can take several steps to show."""
        return [later for later in range(index, self.last + 1) if self.times_us[later] == self.times_us[index]]

    def condition(self, vm_id: str, index: int) -> str:
        return readings.conditions(self.states[index])[vm_id]

    def host(self, vm_id: str, index: int) -> str:
        return self.states[index].vm(vm_id).node

    def serving(self, index: int) -> set[str]:
        return self.homes.keys() - readings.not_serving(self.states[index])

    def shut_down(self, index: int) -> set[str]:
        """Return the VMs that are off because an administrator has said so."""
        return {vm.id for vm in self.states[index].vms if vm.is_shut_down} - self.serving(index)

    def shut_down_cleanly(self, index: int) -> set[str]:
        return self.shut_down(index) - readings.crashed_in_shutdown(self.states[index]).keys()

    def never_ran(self, index: int) -> set[str]:
        """Return the VMs that have been off from the start, because the design has no room for them."""
        return {span.subject for span in self.spans(readings.not_serving) if not span.first and span.end > index}

    def away(self, index: int) -> set[str]:
        return {vm_id for vm_id in self.serving(index) if self.host(vm_id, index) != self.homes[vm_id]}

    def nodes_of(self, element_id: str) -> set[str]:
        """Return the node with this id, or the nodes of the site."""
        return {node.id for node in self.design.nodes if element_id in {node.id, node.site}}

    @cached_property
    def backup_vms(self) -> set[str]:
        """The VMs whose tier is restored from backup."""
        tiers = {tier.name for tier in self.design.cluster.requirements.tiers if tier.from_backup}
        return {vm.id for vm in self.design.vms if vm.tier in tiers}

    @cached_property
    def outages(self) -> list[Span]:
        """Each time in which a VM did not serve. Its value is the condition with which that began."""
        outages = []
        for span in self.spans(readings.not_serving):
            if not span.first:
                continue  # a VM that is off from the start is not interrupted
            # A VM whose writes were stuck since a cut has been of no use since then, which the state notes later.
            noted_us = (state.vm(span.subject).down_since_us for state in self.states[span.first : span.end])
            start_us = min([span.start_us, *(time_us for time_us in noted_us if time_us is not None)])
            outages.append(replace(span, value=self.condition(span.subject, span.first), start_us=start_us))
        return outages + list(self._long_io_pauses())

    def _long_io_pauses(self) -> Iterator[Span]:
        """Yield an outage for each VM that runs through a pause of its I/O which outlasts the disk timeout."""
        timeout_us = self.design.cluster.timings.disk_io_timeout_ms * 1000
        for pause in self.spans(readings.held_volumes):
            if pause.is_over and pause.length_us > timeout_us:
                users = {vm.id for vm in self.design.vms if pause.subject in vm.luns}
                running = users.intersection(*map(self.serving, range(pause.first, pause.end + 1)))
                yield from (replace(pause, subject=vm_id, value="held") for vm_id in sorted(running))

    @cached_property
    def boots(self) -> list[Span]:
        """Each start of a guest from its disk. A VM that is restored from its saved memory does not boot."""
        starts = (span for span in self.spans(readings.conditions) if span.value == "starting")
        return [span for span in starts if self.kinds[span.first] != "vm-restored"]

    @cached_property
    def crashes(self) -> list[Span]:
        """Each instant at which a VM loses its memory unasked, also one that was paused or starting."""
        lost = (span for span in self.spans(readings.conditions) if span.first and span.value in {"lost", "failed"})
        hit = (span for span in lost if self.condition(span.subject, span.first - 1) in readings.POWERED - {"stopping"})
        unasked = (span for span in hit if not self.states[span.first].vm(span.subject).is_shut_down)
        return [
            replace(span, end=span.first, end_us=span.start_us)
            for span in unasked
            if span.subject not in self.never_ran(span.first)
        ]

    def has_boot(self, outage: Span) -> bool:
        return any(outage.overlaps(boot) for boot in self.boots)

    @cached_property
    def active_active(self) -> set[str]:
        """The volumes that both arrays serve while they are in sync, whatever their state at the start."""
        return {lun.id for lun in self.design.luns if lun.r2 and not kind_of(self.design, lun).has_one_source}

    @cached_property
    def moves(self) -> list[Span]:
        """Each attempt to move or fail over a VM, and each move of a volume. A migration's value is its source."""
        moves = [replace(span, value=span.value[1]) for span in self.spans(readings.migrations)]
        moves += self.spans(readings.failovers_to_replicas)
        # The state does not keep a volume's owner, so only a step reports a new one.
        for index in self.steps_of_kind("volume-owner-changed"):
            time_us = self.times_us[index]
            moves.append(Span(self.subjects[index], None, index, index, time_us, time_us))
        return moves

    def has_arrived(self, move: Span) -> bool:
        """Whether the move has ended with its VM running on another node, or serving from the other cluster."""
        if not move.is_over or move.subject not in self.homes:
            return move.is_over
        source, target = (self.design.node(self.host(move.subject, index)) for index in (move.first - 1, move.end))
        if self.design.replica is not None and source.site != target.site:
            return self._serves_at(target.site, move)
        return source is not target and self.condition(move.subject, move.end) in {"running", "unreachable"}

    def _serves_at(self, site_id: str, move: Span) -> bool:
        """Whether the VM first serves again at this site, and does so before all has settled."""
        settled = max((turn.last for turn in self.turns if turn.first < move.end <= turn.last), default=move.end)
        for index in range(move.end, settled + 1):
            if self.design.node(self.host(move.subject, index)).site != site_id:
                return False
            if move.subject in self.serving(index):
                return True
        return False

    @cached_property
    def io_pauses(self) -> list[Span]:
        """Each time in which I/O waited while the VMs ran: for the arrays to arbitrate, or for another path."""
        pauses = list(self.spans(readings.held_volumes))
        for index in self.steps_of_kind("path-failover"):
            start_us = self.times_us[index]
            pauses.append(Span("", "path", index, index, start_us, start_us + self.durations_us[index]))
        return pauses

    @cached_property
    def losses(self) -> list[Span]:
        """Each loss of a volume's or a VM's changes. Its value is their time, or None if that has no bound."""
        losses = []
        for index in range(1, self.last + 1):
            before, after, time_us = self.states[index - 1], self.states[index], self.times_us[index]
            lost = list(after.replica_losses[len(before.replica_losses) :])
            lost += after.restore_losses[len(before.restore_losses) :]
            if before.writes is not after.writes:
                accounts = zip(before.writes, after.writes, strict=True)
                lost += [(new.pair, new.lost_us - old.lost_us) for old, new in accounts if new.lost_us > old.lost_us]
            losses += [Span(key, lost_us, index, index, time_us, time_us) for key, lost_us in lost if lost_us != 0]
        return losses

    @cached_property
    def lasting_losses(self) -> list[tuple[str, int | None]]:
        """What is lost in the end. A volume's losses add up, and are undone if the copy with the changes returns."""
        end = self.states[-1]
        losses = (
            *end.replica_losses,
            *end.restore_losses,
            *((account.pair, account.lost_us) for account in end.writes),
        )
        return [(subject, lost_us) for subject, lost_us in losses if lost_us != 0]

    def is_refused(self, turn: Turn) -> bool:
        """Whether the action's first step is a refusal."""
        refusals = {"action-refused", "drain-refused", "cancel-refused", "operation-rejected", "forced-quorum-refused"}
        return turn.first < turn.last and self.kinds[turn.first + 1] in refusals

    def is_unchanged_by(self, index: int) -> bool:
        """Whether a step leaves the VMs, the equipment and the volumes as they were."""
        if self.kinds[index - 1] == "fault" and self.times_us[index - 1] == self.times_us[index]:
            return True  # its state is the first to show what that fault has done
        seen = (
            readings.conditions,
            readings.migrations,
            readings.paused_nodes,
            readings.broken_parts,
            readings.writable_sides,
            readings.unreplicated,
        )
        return all(reading(self.states[index - 1]) == reading(self.states[index]) for reading in seen)

    def others_under_way(self, turn: Turn) -> list[Turn]:
        """Return the other actions that share steps with this one."""
        return [other for other in self.turns if other != turn and other.first < turn.last and turn.first < other.last]
