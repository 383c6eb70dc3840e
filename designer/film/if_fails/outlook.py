"""What every further failure would do after a line of a scenario, and whether protection is then as designed.

Protection is *reduced* where the worst failure of a kind ends worse than the healthy design's worst of that kind:
manual instead of automatic, with more VMs interrupted or left down, or with data lost where none was or from an
outdated copy. While one node of a 1+1 is drained, for example, the failure of the other needs an administrator, which
no failure of a node did before.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from copy import replace

from msgspec import Struct

from designer.assessment.effects import CONNECTION_KINDS, FailureKind
from designer.base.lazy import cached_property
from designer.engine.simulation import Simulation
from designer.engine.status.run_status import RunStatus, status_of
from designer.film.if_fails.healthy_trials import HealthyTrials
from designer.film.if_fails.trial import TrialResult, aftermath_without_failure, try_failure, working_parts
from designer.model.design import Design
from designer.model.scenario import USUAL_START_MIN, Action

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
        self._healthy: HealthyTrials | None = None

    def _new_simulation(self) -> Simulation:
        return Simulation(self.design, self.begins_at_min, checks_invariants=False)

    @property
    def designed(self) -> Outlook:
        """The outlook before the first action."""
        return self._designed_for(tuple(FailureKind))

    def designed_on_card(self, kind: FailureKind) -> TrialResult | None:
        """Return what this kind's card shows before the first action, without playing the other cards' failures."""
        return self._designed_for([other for other in FailureKind if _ON_CARD.get(other, other) is kind]).on_card(kind)

    def _designed_for(self, kinds: Sequence[FailureKind]) -> Outlook:
        with self._healthy_trials() as healthy:
            results = healthy.results(kinds)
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
        # Where things end badly without a further failure, they do so with any, and that is not as designed.
        places = self._worse_among(effects, status) or self._worse_among(results, status)
        worse = tuple(effects[place] for place in places)
        are_vms_down = bool(anyway.down or anyway.revived)
        has_outage = are_vms_down and bool(simulation.timeline().left_down)
        return Outlook(results, effects, worse, are_vms_down, has_outage, status.running_count > 0)

    @cached_property
    def _designed_unprotected(self) -> frozenset[str]:
        return frozenset(status_of(self.design, self._new_simulation().state).unprotected)

    def _try_all(self, simulation: Simulation) -> tuple[TrialResult, ...]:
        results: list[TrialResult] = []
        for loss, kind in working_parts(simulation):
            self._on_trial()
            results += try_failure(simulation, loss, kind)
        return tuple(results)

    @contextmanager
    def _healthy_trials(self) -> Iterator[HealthyTrials]:
        """Lend the trials of the healthy design. They are kept only if nothing has interrupted them."""
        healthy, self._healthy = self._healthy, None
        healthy = healthy or HealthyTrials(self._new_simulation(), self._on_trial)
        yield healthy
        self._healthy = healthy

    def _worse_among(self, results: Sequence[TrialResult], status: RunStatus) -> list[int]:
        """Return the positions of the results that are worse than the healthy design's."""
        # The gravest come first: the healthy failure that matches one of them usually matches the milder ones too.
        places = sorted(range(len(results)), key=lambda place: results[place].gravity, reverse=True)
        with self._healthy_trials() as healthy:
            return sorted(place for place in places if self._is_worse(results[place], healthy, status))

    def _is_worse(self, result: TrialResult, healthy: HealthyTrials, status: RunStatus) -> bool:
        if result.loses_data and not any(other.loses_data for other in healthy.like(result)):
            return True
        is_behind = result.loses_changes and not self._designed_unprotected.issuperset(status.unprotected)
        if is_behind or _interrupts_more(result, healthy, status):
            return True
        if result.down_count and all(other.down_count < result.down_count for other in healthy.like(result)):
            return True
        # An administrator who brings back VMs that the design leaves down has made nothing worse.
        return result.needs_administrator and not any(
            other.needs_administrator or other.down_count > result.down_count for other in healthy.like(result)
        )


def _interrupts_more(result: TrialResult, healthy: HealthyTrials, status: RunStatus) -> bool:
    """Whether it stops or restarts noticeably more VMs than any failure of its kind in the healthy design.

    A VM that has moved shares the fate of its new node, so it counts only if many have moved into harm's way.
    """
    stopped_at_home = result.stopped.difference(status.away)
    if not result.stopped or healthy.has_example(result, len(stopped_at_home) or 1):
        return False
    stops_many = len(result.stopped) > max(1, _FEW_VMS_SHARE * status.vm_count)
    if stops_many and not any(other.stopped for other in healthy.like(result)):
        return True
    if stopped_at_home and all(len(other.stopped) < len(stopped_at_home) for other in healthy.like(result)):
        return True
    restarted_at_home = result.restarted.difference(status.away)
    return bool(restarted_at_home) and not any(other.restarted or other.down_count for other in healthy.like(result))
