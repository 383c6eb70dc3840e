"""A scenario that was written for one variant, as another variant plays it.

An element that the variant lacks is replaced by its own one in the same position, such as the first node of the
secondary site. Where there is none, the action is skipped: 1+1 has no second node to drain. The other actions keep
their times. One that was to begin 30 s after a skipped one begins 30 s after the skipped one would have begun.
"""

from collections.abc import Iterable, Iterator, Sequence
from copy import replace

from msgspec import Struct

from designer.base.errors import SimulationRefused, UnknownElement
from designer.base.texts import Message, as_message, msg
from designer.comparison.by_architecture import contender_of
from designer.engine.narration.actions import action_title
from designer.engine.sequence.entries import movement_of
from designer.model.design import Design, Element
from designer.model.scenario import FAULT_KINDS, LONGEST_MS, Action, ActionKind, Scenario, action_of
from designer.resilience.cluster.action_targets import check_targets
from designer.resilience.cluster.fault_syntax import Instant, format_target, parse_target
from designer.resilience.evaluation.name_lists import abbreviated_list

_MOST_NAMED = 5


class ScenarioCounterpart(Struct, frozen=True):
    """A scenario as another variant plays it, with what had to change.

    ``skipped`` has the titles of the actions that are left out, and ``is_spared`` says that one of them is a failure.
    ``substitutions`` has a sentence for each failure that hits an element of another name here, and for nodes that the
    scenario does not know.
    """

    scenario: Scenario
    skipped: tuple[Message, ...] = ()
    is_spared: bool = False
    substitutions: tuple[Message, ...] = ()


def scenario_counterpart(scenario: Scenario, design: Design, designs: Sequence[Design]) -> ScenarioCounterpart:
    """Return the scenario for this design. ``designs`` are the variants in which to look up what it names.

    A generated scenario stays generated, for the site with the same role. Raises ``UnknownElement`` if nothing but
    waits would be left, and ``SimulationRefused`` if the design has no such site.
    """
    sources = sorted(designs, key=lambda source: source.id != scenario.design)
    if scenario.from_runbook is not None:
        return _generated_counterpart(scenario, design, sources)

    contender = contender_of(design)
    scenario = scenario.evolve(sequence=contender.with_own_way_home(scenario.sequence))
    own: dict[Action, Action] = {}
    errors: dict[Action, UnknownElement] = {}
    for action in dict.fromkeys(scenario.every_action()):
        try:
            own[action] = _own_action(action, design, sources)
        except UnknownElement as error:
            errors[action] = error
    if errors and all(action.kind is ActionKind.WAIT for action in own):
        raise next(iter(errors.values()))

    move = None if scenario.movement is None else own.get(action_of(scenario.movement))
    played = scenario.evolve(
        design=design.id,
        movement=None if move is None else movement_of(move),
        actions=tuple(own[action] for action in scenario.actions if action in own),
        sequence=_own_sequence(scenario.sequence, own),
    )
    missed = [action for action in errors if action.kind not in contender.needless_actions]
    skipped = dict.fromkeys(_title(action, sources) for action in missed)
    is_spared = any(action.kind is ActionKind.FAIL for action in missed)
    remarks = *_substitutions(own, design, sources), *_left_out_nodes(scenario, design, sources[0])
    return ScenarioCounterpart(played, tuple(skipped), is_spared, remarks)


def _generated_counterpart(scenario: Scenario, design: Design, sources: Sequence[Design]) -> ScenarioCounterpart:
    """Adapt a scenario from the runbook to the design.

    The design plays its own steps, with each addition whose action and step it has.
    """
    own: dict[Action, Action] = {}
    additions, missed = [], []
    for addition in scenario.additions:
        try:
            step = addition.step and _own_action(addition.step, design, sources)
            own[addition.action] = _own_action(addition.action, design, sources)
            additions.append(addition.evolve(action=own[addition.action], step=step))
        except UnknownElement:
            missed.append(addition.action)
    site_id = _own_site(scenario.site, design, sources)
    return ScenarioCounterpart(
        scenario.evolve(design=design.id, site=site_id, additions=tuple(additions)),
        tuple(dict.fromkeys(_title(action, sources) for action in missed)),
        any(action.kind is ActionKind.FAIL for action in missed),
        tuple(_substitutions(own, design, sources)),
    )


def _left_out_nodes(scenario: Scenario, design: Design, source: Design) -> Iterator[Message]:
    """Say so if a scenario that switches off every node of its own variant spares some of this one."""
    off = {action.target for action in scenario.sequence if action.kind is ActionKind.SHUTDOWN}
    if source.node_ids and source.node_ids <= off and len(design.nodes) > len(source.nodes):
        played = {_own_ids(source, design).get(node_id, node_id) for node_id in off}
        spared = tuple(node for node in design.nodes if node.id not in played)
        yield msg(
            "The scenario was written for {variant}, and leaves out {nodes}.",
            variant=source.label,
            nodes=tuple(node.name for node in spared),
        )


def _substitutions(own: dict[Action, Action], design: Design, sources: Sequence[Design]) -> Iterator[Message]:
    failures = {action.command: action for action in own if action.kind is ActionKind.FAIL}
    for action in failures.values():
        written, played = _title(action, sources), action_title(design, own[action])
        if written != played:
            yield msg("“{written}” is played as “{played}”.", written=written, played=played)


def skipped_text(titles: Sequence[Message]) -> Message | None:
    """Name the skipped actions in a sentence; None if there are none."""
    if not titles:
        return None
    named = [msg("“{name}”", name=title) for title in titles]
    listed = abbreviated_list(named, listed=_MOST_NAMED)
    return msg("Skipped, with no counterpart in this variant: {actions}.", actions=listed)


def counterpart(target: str, design: Design, designs: Sequence[Design]) -> str:
    """Rewrite a fault expression for this design, replacing elements that it lacks by its own in the same position."""
    if (found := parsed_fault((design, *designs), target)) is None:
        return target
    source, instants = found
    ids = _own_ids(source, design)
    return format_target(
        tuple(tuple(replace(loss, id=ids.get(loss.id, loss.id)) for loss in instant) for instant in instants)
    )


def parsed_fault(designs: Sequence[Design], target: str) -> tuple[Design, tuple[Instant, ...]] | None:
    """Parse a fault in the first design that has its elements."""
    for design in designs:
        try:
            return design, parse_target(target, design)
        except UnknownElement:
            continue
    return None


def design_with_targets(designs: Iterable[Design], actions: Sequence[Action]) -> Design | None:
    """Return the first design that has everything that the actions name."""
    for design in designs:
        try:
            for action in actions:
                check_targets(design, action)
        except UnknownElement:
            continue
        return design
    return None


def _own_site(site_id: str | None, design: Design, sources: Sequence[Design]) -> str | None:
    named = next((site for source in sources for site in source.sites if site.id == site_id), None)
    if named is None:
        return site_id
    if (own := design.site_with_role(named.role)) is None:
        raise SimulationRefused("scenario-site-unknown", msg("This variant has no {names}.", names=(named.name,)))
    return own.id


def _own_action(action: Action, design: Design, sources: Sequence[Design]) -> Action:
    """Return the action with this design's elements in it. Raises ``UnknownElement`` if it has no counterpart."""
    if action.kind in FAULT_KINDS:
        action = action.evolve(target=counterpart(action.target, design, sources))
        if action.kind is ActionKind.REPAIR:
            action = _repair_of_own_parts(action, design, sources)
    elif source := design_with_targets((design, *sources), (action,)):
        ids = _own_ids(source, design)
        action = action.evolve(target=ids.get(action.target, action.target), to=ids.get(action.to or "", action.to))
    check_targets(design, action)
    return action


def _repair_of_own_parts(repair: Action, design: Design, sources: Sequence[Design]) -> Action:
    """Return the repair without the parts that the design lacks.

    Those cannot have failed, and the others still need their repair.
    """
    if parsed_fault((design,), repair.target) or (found := parsed_fault(sources, repair.target)) is None:
        return repair
    _, instants = found
    own = [tuple(loss for loss in instant if parsed_fault((design,), str(loss))) for instant in instants]
    return repair.evolve(target=format_target(tuple(filter(None, own)))) if any(own) else repair


def _own_sequence(sequence: Sequence[Action], own: dict[Action, Action]) -> tuple[Action, ...]:
    """Leave out the actions that are not in ``own``, and hand their start times on to the next one."""
    kept: list[Action] = []
    skipped_ms = 0
    counts_from_settled = False
    for place, action in enumerate(sequence):
        if _is_wait_for_skipped(sequence, place, own):
            continue
        if action.after_ms is None:
            skipped_ms, counts_from_settled = 0, True
        delay_ms = min(skipped_ms + (action.after_ms or 0), LONGEST_MS)
        if action not in own:
            skipped_ms = delay_ms
            continue
        if counts_from_settled and delay_ms and kept:
            # Only a wait can count from the moment at which the cluster has settled.
            kept.append(Action(kind=ActionKind.WAIT, wait_ms=delay_ms))
        is_timed = delay_ms > 0 or not counts_from_settled
        kept.append(own[action].evolve(after_ms=delay_ms if is_timed else None))
        skipped_ms, counts_from_settled = 0, False
    return tuple(kept)


def _is_wait_for_skipped(sequence: Sequence[Action], place: int, own: dict[Action, Action]) -> bool:
    """Whether the action only waits while a node is off that this variant lacks."""
    if sequence[place].kind is not ActionKind.WAIT or not 0 < place < len(sequence) - 1:
        return False
    before, after = sequence[place - 1], sequence[place + 1]
    return (
        (before.kind, after.kind) == (ActionKind.SHUTDOWN, ActionKind.START) and before not in own and after not in own
    )


def _title(action: Action, sources: Sequence[Design]) -> Message:
    source = design_with_targets(sources, (action,))
    return as_message(action.command) if source is None else action_title(source, action)


def _own_ids(source: Design, design: Design) -> dict[str, str]:
    """Map each element that only the source has to the design's one in the same position.

    That must not be an element which both designs have: a variant that has only LAN B does not lose it for LAN A.
    """
    own = _positions(design)
    ids = {}
    for position, key in _positions(source).items():
        if key not in design.by_id and position in own and own[position] not in source.by_id:
            ids[key] = own[position]
    return ids


def _positions(design: Design) -> dict[tuple[str, int], str]:
    """Return the elements' ids by their list and their number in it."""
    lists: dict[str, Sequence[Element]] = {
        "links": design.network_links,
        "replication": design.replication_links,
        "volumes": design.luns,
    }
    for site in design.sites:
        lists[f"{site.role} site"] = (site,)
        lists[f"{site.role} nodes"] = design.nodes_in(site.id)
        lists[f"{site.role} arrays"] = design.arrays_in(site.id)
        lists[f"{site.role} switches"] = design.switches_in(site.id)
    return {(name, number): element.id for name, elements in lists.items() for number, element in enumerate(elements)}
