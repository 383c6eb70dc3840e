"""Generate a scenario from the design's procedures, and play it."""

from collections.abc import Iterable, Sequence
from copy import replace

from designer.base.errors import SimulationRefused
from designer.base.texts import msg
from designer.engine.run import PlayedScenario, play_actions
from designer.model.design import Design
from designer.model.scenario import USUAL_START_MIN, Action, ActionKind, Addition, Scenario, ScenarioName
from designer.model.site import Site
from designer.resilience.failover.durations import AWAY_MS, NODE_OFF_MS
from designer.resilience.failover.failback import switched_manually
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.by_architecture.procedures import DesignProcedures
from designer.runbook.dialect import dialect_of
from designer.runbook.procedures.branch import Branch
from designer.runbook.scenarios.administrator import Administrator
from designer.runbook.step_actions import repair_site
from designer.runbook.steps import RunbookProcedure


def names_for(design: Design) -> tuple[ScenarioName, ...]:
    """Return the scenarios that the design has, without a simulation."""
    if not design.vms:
        return ()
    has_second_site = bool(procedures_of(design, dialect_of(design)).replaceable_sites())
    return tuple(ScenarioName) if has_second_site else (ScenarioName.PATCH_NIGHT,)


def play_scenario(design: Design, scenario: Scenario) -> PlayedScenario:
    """Play a scenario of any form. The result holds a generated one as the sequence that this design gives."""
    if scenario.from_runbook is None:
        return play_actions(design, scenario)
    return GeneratedRun(design, scenario).played()


def generate(
    design: Design,
    name: ScenarioName,
    *,
    begins_at_min: int = USUAL_START_MIN,
    site: str | None = None,
    additions: Sequence[Addition] = (),
) -> PlayedScenario:
    """Play a scenario. ``site`` is the id of the site that is emptied or lost, by default the primary.

    Raises :class:`SimulationRefused` if the design lacks the scenario, or if that would have too many actions.
    """
    name = ScenarioName(name)
    scenario = Scenario(
        id=name.value,
        name=str(name.title),
        design=design.id,
        begins_at_min=begins_at_min,
        from_runbook=name,
        site=site,
        additions=tuple(additions),
    )
    return replace(play_scenario(design, scenario), title=name.title)


class GeneratedRun:
    """Plays a scenario from the runbook, and keeps its ``simulation`` so that it can go on."""

    def __init__(self, design: Design, scenario: Scenario) -> None:
        name = scenario.from_runbook
        assert name is not None
        _check_name(design, name)
        # The run gives its own times. A rehearsed move matters only if its refusal leads to a return offline.
        may_return_offline = any(switched_manually(design, vm) for vm in design.vms)
        procedures = procedures_of(design, dialect_of(design), times_moves=may_return_offline)
        administrator = Administrator(design, scenario.begins_at_min, scenario.additions)
        if name is ScenarioName.PATCH_NIGHT:
            _patch_night(procedures, administrator)
        elif name is ScenarioName.SITE_OUTAGE:
            _site_outage(procedures, administrator, _chosen_site(procedures, scenario.site))
        else:
            _disaster_and_return(procedures, administrator, _chosen_site(procedures, scenario.site))
        administrator.finish()
        self._scenario, self._administrator = scenario, administrator
        self.simulation = administrator.player.simulation

    def continue_as(self, scenario: Scenario) -> None:
        """Play the rest of a scenario that differs only by further additions to its end."""
        self._administrator.player.add_to_end(*scenario.additions[len(self._scenario.additions) :])
        self._scenario = scenario

    def played(self) -> PlayedScenario:
        """Return the run so far, with the scenario as the sequence of its actions."""
        player, notes = self._administrator.player, self._administrator.final_notes()
        sequence = self._scenario.evolve(from_runbook=None, site=None, additions=(), sequence=self.simulation.actions)
        timeline = self.simulation.timeline()
        return PlayedScenario(sequence.name, sequence, timeline, notes, tuple(player.origins), tuple(player.unplayed))


def _check_name(design: Design, name: ScenarioName) -> None:
    if name in names_for(design):
        return
    if design.vms:
        text = msg(
            "“{scenario}” needs servers and a copy of the VMs at a second site, which {design} does not have.",
            scenario=name.title,
            design=design.label,
        )
    else:
        text = msg("“{scenario}” needs VMs, and {design} has none.", scenario=name.title, design=design.label)
    raise SimulationRefused("scenario-not-generated", text)


def _chosen_site(procedures: DesignProcedures, site_id: str | None) -> Site:
    sites = procedures.replaceable_sites()
    for site in sites:
        if site_id in {None, site.id}:
            return site
    known = tuple(site.id for site in sites)
    text = msg("“{id}” is not a site that can be emptied or lost. Use one of {known}.", id=site_id or "", known=known)
    raise SimulationRefused("scenario-site-unknown", text)


def _patch_night(procedures: DesignProcedures, administrator: Administrator) -> None:
    """Follow Maintain for each node. After a refusal, the remaining nodes are left alone."""
    maintain = procedures.maintenance()
    for node in procedures.design.nodes:
        actions = [action for step in maintain.steps for action in step.actions_for(node.id)]
        shutdown = actions.index(Action(kind=ActionKind.SHUTDOWN, target=node.id))
        if not administrator.switch_off_and_on(node.id, NODE_OFF_MS, actions[:shutdown], actions[shutdown + 1 :]):
            return


def _site_outage(procedures: DesignProcedures, administrator: Administrator, site: Site) -> None:
    administrator.notes += procedures.outage_notes(site)
    before = _actions(procedures.before_outage(site), is_after_failure=False)
    after = _actions(procedures.after_outage(site), is_after_failure=False)
    administrator.switch_off_and_on(site.id, AWAY_MS, before, after)


def _disaster_and_return(procedures: DesignProcedures, administrator: Administrator, site: Site) -> None:
    """Play the loss of the site, the recovery, a wait, and then the repair and the return."""
    actions = _actions(procedures.after_disaster(site), is_after_failure=True)
    repair = actions.index(repair_site(site))
    administrator.lose_and_repair(site, AWAY_MS, actions[:repair], actions[repair:])


def _actions(procedures: Iterable[RunbookProcedure], *, is_after_failure: bool) -> list[Action]:
    """Return the actions of the steps in their order, without those of the branches that do not apply."""
    actions: list[Action] = []
    to_skip = 0
    for step in (step for procedure in procedures for step in procedure.steps):
        if to_skip:
            to_skip -= 1
        elif isinstance(step, Branch) and not (is_after_failure and step.follows_failure):
            to_skip = step.length
        else:
            actions += step.actions
    return actions
