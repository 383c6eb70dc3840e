"""What every further failure would do after a line of a scenario, and whether protection is then as designed.

Protection is *reduced* where the worst failure of a kind ends worse than the healthy design's worst of that kind:
manual instead of automatic, with more VMs interrupted or left down, or with data lost where none was or from an
outdated copy. While one node of a 1+1 is drained, for example, the failure of the other needs an administrator, which
no failure of a node did before.
"""

from collections.abc import Callable, Iterator, Sequence
from copy import replace

from msgspec import Struct

from designer.assessment.effects import CONNECTION_KINDS, FailureKind, single_losses
from designer.base.lazy import cached_property
from designer.engine.simulation import Simulation
from designer.engine.status.run_status import RunStatus, status_of
from designer.film.failed_parts import FailedParts
from designer.film.if_fails.trial import TrialResult, aftermath_without_failure, try_failure
from designer.model.design import Design
from designer.model.scenario import USUAL_START_MIN, Action
from designer.resilience.cluster.fault_syntax import Loss, LossKind

KINDS = (FailureKind.NODE, FailureKind.SITE, FailureKind.LINK, FailureKind.ARRAY)
"""The kinds of failure that have a card."""
_ON_CARD = dict.fromkeys(CONNECTION_KINDS, FailureKind.LINK)
"""The card of the links also stands for the witness, and for the paths to it and to the storage."""
MOST_VMS_UNASKED = 200
"""In a larger design, the protection of a whole scenario is computed only on request."""
_FEW_VMS_SHARE = 0.1
"""So many of the VMs, or a single one, may be moved to where a failure that was harmless interrupts them."""


class Outlook(Struct, frozen=True):
    """The result and the own effect of each failure that can still happen. ``worse`` effects reduce protection."""

    results: tuple[TrialResult, ...]
    effects: tuple[TrialResult, ...]
    worse: tuple[TrialResult, ...] = ()
    are_vms_down: bool = False
    """Whether VMs are down already, other than by hand."""
    has_outage: bool = False
    """Whether some of them should run, as their tier does not plan for them to stay off."""
    is_any_running: bool = True

    @property
    def reduced_kinds(self) -> tuple[FailureKind, ...]:
        """The kinds of failure against which protection is reduced; none if it is as designed."""
        kinds = {FailureKind.LINK if result.kind is FailureKind.PATH else result.kind for result in self.worse}
        return tuple(kind for kind in (*KINDS, FailureKind.ARBITER) if kind in kinds)

    def worst(self, kind: FailureKind) -> TrialResult | None:
        """Return the gravest effect of a kind, preferring one that reduces protection; None if nothing can fail."""
        of_kind = [result for result in self.worse if kind in {result.kind, _ON_CARD.get(result.kind)}]
        of_kind = of_kind or [result for result in self.effects if result.kind is kind]
        return max(of_kind, key=lambda result: result.gravity, default=None)

    def on_card(self, kind: FailureKind) -> TrialResult | None:
        """Return the effect that the card of this kind shows. No failure that the card stands for is graver.

        As in Design, a storage path whose failure only redirects the I/O does not displace the links.
        """
        worst = self.worst(kind)
        others = [result for result in self.effects if result.kind is not kind and _ON_CARD.get(result.kind) is kind]
        shown = filter(None, (worst, *others))
        return max(shown, key=lambda result: replace(result, redirects_io=False).gravity, default=None)


class Lookout:
    """Computes the outlook after any number of a scenario's actions. It is fastest when asked in their order.

    Use an instance in one thread only. ``on_trial`` is called before each failure is played, and may raise to cancel.
    The instance stays usable after any interruption.
    """

    def __init__(
        self, design: Design, begins_at_min: int = USUAL_START_MIN, on_trial: Callable[[], None] = lambda: None
    ) -> None:
        self.design, self.begins_at_min, self._on_trial = design, begins_at_min, on_trial
        self._simulation: Simulation | None = None

    def _new_simulation(self) -> Simulation:
        return Simulation(self.design, self.begins_at_min, checks_invariants=False)

    @cached_property
    def designed(self) -> Outlook:
        """The outlook before the first action."""
        results = self._try_all(self._new_simulation())
        return Outlook(results, results)

    def after(self, actions: Sequence[Action]) -> Outlook:
        """Return the outlook once the cluster has settled after these actions."""
        if not actions:
            return self.designed
        simulation, self._simulation = self._simulation, None  # so none is left half played
        if simulation is None or tuple(actions[: len(simulation.results)]) != simulation.actions:
            simulation = self._new_simulation()
        if further := actions[len(simulation.results) :]:
            simulation.play(*further)
        outlook = self.at_end_of(simulation)
        self._simulation = simulation
        return outlook

    def at_end_of(self, simulation: Simulation) -> Outlook:
        """Return the outlook after a run of the design, which stays as it is."""
        results = self._try_all(simulation)
        anyway = aftermath_without_failure(simulation)
        effects = tuple(result.own_effect(anyway) for result in results)
        status = status_of(self.design, simulation.state)
        worse = [effect for effect in effects if self._is_worse(effect, status)]
        if not worse:
            # Where things end badly without a further failure, they do so with any, and that is not as designed.
            worse = [effect for effect, result in zip(effects, results, strict=True) if self._is_worse(result, status)]
        are_vms_down = bool(anyway.down or anyway.revived)
        has_outage = are_vms_down and bool(simulation.timeline().left_down)
        return Outlook(results, effects, tuple(worse), are_vms_down, has_outage, status.running_count > 0)

    @cached_property
    def _designed_unprotected(self) -> frozenset[str]:
        return frozenset(status_of(self.design, self._new_simulation().state).unprotected)

    def _try_all(self, simulation: Simulation) -> tuple[TrialResult, ...]:
        results: list[TrialResult] = []
        for loss, kind in _working_parts(simulation):
            self._on_trial()
            results += try_failure(simulation, loss, kind)
        return tuple(results)

    def _is_worse(self, result: TrialResult, status: RunStatus) -> bool:
        designed = [other for other in self.designed.results if other.kind is result.kind]
        is_newly_manual = result.needs_administrator and not any(other.needs_administrator for other in designed)
        is_newly_lossy = result.loses_data and not any(other.loses_data for other in designed)
        is_behind = result.loses_changes and not self._designed_unprotected.issuperset(status.unprotected)
        if is_newly_lossy or is_behind or self._interrupts_more(result, designed, status):
            return True
        most_down = max((other.down_count for other in designed), default=0)
        # An administrator who brings back VMs that the design leaves down has made nothing worse.
        return result.down_count > most_down or (is_newly_manual and result.down_count == most_down)

    def _interrupts_more(self, result: TrialResult, designed: Sequence[TrialResult], status: RunStatus) -> bool:
        """Whether it stops or restarts noticeably more VMs than any of the ``designed`` failures.

        A VM that has moved shares the fate of its new node, so it counts only if many have moved into harm's way.
        """
        most_stopped = max((len(other.stopped) for other in designed), default=0)
        if not most_stopped and len(result.stopped) > max(1, _FEW_VMS_SHARE * status.vm_count):
            return True
        stopped_at_home = result.stopped.difference(status.away)
        restarted_at_home = result.restarted.difference(status.away)
        is_newly_restarting = bool(restarted_at_home) and not any(
            other.restarted or other.down_count for other in designed
        )
        return len(stopped_at_home) > most_stopped or is_newly_restarting


def _working_parts(simulation: Simulation) -> Iterator[tuple[Loss, FailureKind]]:
    """Yield the single failures that can still happen. The site of the witness counts as a site."""
    failed = FailedParts(simulation.design, simulation.state)
    for loss, designed_kind in single_losses(simulation.design).items():
        if failed.can_fail(loss):
            yield loss, FailureKind.SITE if loss.kind is LossKind.SITE else designed_kind
