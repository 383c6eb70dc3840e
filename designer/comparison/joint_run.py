"""Run one scenario on several variants for display on a shared timeline."""

from collections.abc import Sequence

from designer.base.errors import DesignerError, UnknownElement
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.engine.kernel.state import VmState
from designer.engine.kernel.timeline import Timeline
from designer.engine.kernel.tracking.differences import GroupIndex
from designer.engine.run import run
from designer.engine.scripted_failover import with_failover
from designer.engine.status.ending import ending_of
from designer.model.design import Design
from designer.model.scenario import Scenario


@record
class JointRun:
    """One variant's run, or the reason it has none, such as a missing element or migration target."""

    design: Design
    timeline: Timeline | None = None
    refusal: Message | None = None

    def outages_us(self, until_us: int) -> tuple[tuple[int, int], ...]:
        """Return the intervals, in order, in which some VM is down; an open one ends at ``until_us``."""
        if self.timeline is None:
            return ()
        spans: list[tuple[int, int]] = []
        since: int | None = None
        down = GroupIndex[VmState](self._is_down)
        for step in self.timeline.steps:
            is_down = down.count(step.state.vms, key=True) > 0
            if is_down and since is None:
                since = step.time_us
            elif not is_down and since is not None:
                spans.append((since, step.time_us))
                since = None
        if since is not None:
            spans.append((since, until_us))
        return tuple(span for span in spans if span[1] > span[0])

    def _is_down(self, vm: VmState) -> bool:
        return vm.down_since_us is not None and not vm.is_shut_down and vm.id not in self._excused

    @property
    def _excused(self) -> frozenset[str]:
        """The VMs that stay off as planned, unless theirs is the only outage."""
        return self.timeline.planned_off if self.timeline and self.timeline.blackout_us else frozenset()

    @property
    def runs_again_us(self) -> int | None:
        """End of the last outage: 0 if there was none, None if it persists or there is no run."""
        if self.timeline is None or any(map(self._is_down, self.timeline.end.vms)):
            return None
        return max((end for _, end in self.outages_us(self.timeline.total_us)), default=0)

    @property
    def ending(self) -> Message:
        """The run's ending, or the reason the run did not start."""
        if self.timeline is None:
            return self.refusal or msg("This event does not apply to this variant.")
        return ending_of(self.design, self.timeline).text


def run_jointly(designs: Sequence[Design], scenario: Scenario) -> tuple[JointRun, ...]:
    """Run the scenario on each design in order; a design to which it does not apply gets a refusal."""
    return tuple(_run_one(design, scenario, designs) for design in designs)


def refusal_text(error: DesignerError, designs: Sequence[Design]) -> Message:
    """Say why a variant has no run."""
    if isinstance(error, UnknownElement) and error.subjects:
        return msg("This variant has no {names}.", names=tuple(_name_elsewhere(it, designs) for it in error.subjects))
    return error.message


def _run_one(design: Design, scenario: Scenario, designs: Sequence[Design]) -> JointRun:
    try:
        return JointRun(design, run(design, with_failover(design, scenario)))
    except DesignerError as error:
        return JointRun(design, refusal=refusal_text(error, designs))


def _name_elsewhere(element: str, designs: Sequence[Design]) -> str:
    """Look up the name of a missing element in the other variants."""
    return next((design.name_of(element) for design in designs if element in design.by_id), element)
