"""Seeded stories: a design, and what a client might ask to happen to it.

Most actions come from the menus, and some are the suggested next action. A third begin while the one before is still
under way, and a few are refused.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from random import Random

from designer.engine.kernel.state import CLUSTER, ClusterState
from designer.engine.kernel.timeline import Timeline
from designer.engine.run import run
from designer.engine.simulation import Simulation
from designer.film.next_action import next_action
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.resilience.cluster.fault_syntax import valid_targets
from tests.support.ledger.designs import design_name, design_named
from tests.support.operating import do, sequence
from tests.support.two_cluster_runs import beginning

_WEIGHTS = {
    "fail node": 6,
    "fail site": 4,
    "fail link": 3,
    "fail array": 2,
    "fail ransomware": 6,
    "restore": 4,
    "repair": 4,
    "drain": 3,
    "resume": 5,
    "clear-quarantine": 12,
    "shutdown": 4,
    "start": 6,
    "migrate": 3,
    "evacuate": 2,
    "failback": 2,
    "wait": 3,
    "cancel": 3,
    "test-failover": 8,
    "end-test": 3,
    "planned-failover": 4,
    "failover": 6,
    "reverse": 6,
}
"""How often each sort of action is chosen where it is offered. Any other has the weight 1."""
_WAITS_S = (1, 60, 1200, 28_800)
_FAULTS_NOT_IN_MENUS = frozenset({"nodes", "path", "fabric", "nic", "drive", "enabler", "resource", "swap", "split"})


@dataclass(frozen=True)
class Story:
    """The ``lines`` are actions as ``tests.support.operating.do`` reads them."""

    design_name: str
    lines: tuple[str, ...]

    @property
    def design(self) -> Design:
        return design_named(self.design_name)

    @property
    def command(self) -> str:
        """The command that prints this story with its untrue statements."""
        return f"python -m tests.support.ledger --story {self.design_name} '{'; '.join(self.lines)}'"

    def play(self) -> Timeline:
        return run(self.design, sequence(*self.lines), checks_invariants=False)

    def simulation(self) -> Simulation:
        """Return a run that has played the story, and can be continued."""
        simulation = Simulation(self.design, checks_invariants=False)
        simulation.play(*map(do, self.lines))
        return simulation


def written_story(name: str, text: str) -> Story:
    """Return the story of a design's name and of actions that are separated by semicolons."""
    return Story(name, tuple(line.strip() for line in text.split(";")))


def seeded_story(seed: int) -> Story:
    chance, name = Random(seed), design_name(seed)
    simulation = Simulation(design_named(name), checks_invariants=False)
    length = chance.randint(1, 8)
    if chance.random() < 1 / 7:
        _begin_with_one_move(simulation, chance)
        length = 0
    elif simulation.design.replica is not None:
        simulation.play(*beginning(chance))
    for _ in range(length):
        simulation.play(*map(do, _next_lines(simulation, chance)))
    return Story(name, tuple(map(_line_of, simulation.actions)))


def shorter_stories(story: Story) -> Iterator[Story]:
    """Yield the story without each of its actions, and then without each of their start times."""
    lines = story.lines
    for place in reversed(range(len(lines)) if len(lines) > 1 else ()):
        yield Story(story.design_name, (*lines[:place], *lines[place + 1 :]))
    for place, line in enumerate(lines):
        if "@" in line:
            yield Story(story.design_name, (*lines[:place], line.partition("@")[0], *lines[place + 1 :]))


def _begin_with_one_move(simulation: Simulation, chance: Random) -> None:
    """Move one VM, which the film shows as a close-up, and perhaps disturb the move."""
    vm = chance.choice(simulation.design.vms)
    offered = simulation.rules.actions(simulation.state, vm.id)
    moves = [action for action in offered if action.to and simulation.refusal(action) is None]
    if not moves:
        simulation.play(do(f"shutdown {vm.id}"))
        return
    move = chance.choice(moves)
    (result,) = simulation.play(move.evolve(kind=ActionKind.MOVE) if chance.random() < 1 / 8 else move)
    if chance.random() < 1 / 2:
        faults = [action for action in _menu(simulation, simulation.state) if action.kind is ActionKind.FAIL]
        disturbance = chance.choice(["cancel", f"fail node:{vm.node}", _line_of(chance.choice(faults))])
        simulation.play(do(f"{disturbance}@{chance.randrange(result.end_us // 100_000 + 1) / 10}"))


def _next_lines(simulation: Simulation, chance: Random) -> list[str]:
    dice = chance.random()
    if dice > 0.86:
        return _lines_beyond_the_menus(simulation, chance)
    if simulation.results and dice < 0.35:
        state, after_s = _moment_in_last_action(simulation, chance)
        return [f"{_chosen_line(simulation, state, chance)}@{after_s}"]
    if simulation.results and dice < 0.6:
        scenario = sequence(*map(_line_of, simulation.actions))
        if suggested := next_action(simulation.design, scenario, simulation.timeline()):
            return [_line_of(action) for action in suggested.actions]
    return [_chosen_line(simulation, simulation.state, chance)]


def _moment_in_last_action(simulation: Simulation, chance: Random) -> tuple[ClusterState, float]:
    """Return a state on the way, and its time in seconds after the last action began."""
    last, timeline = simulation.results[-1], simulation.timeline()
    times_us = sorted({last.start_us, *(timeline.steps[index].time_us for index in last.steps)})
    time_us = chance.choice(times_us) + chance.choice((0, 700_000, 3_000_000))
    state = timeline.at(time_us).state if timeline.steps else timeline.start
    return state, (time_us - last.start_us) // 1000 / 1000


def _chosen_line(simulation: Simulation, state: ClusterState, chance: Random) -> str:
    may_be_refused = chance.random() < 1 / 10
    by_sort: dict[str, list[Action]] = {}
    for action in _menu(simulation, state):
        by_sort.setdefault(_sort_of(action), []).append(action)
    while True:
        (sort,) = chance.choices(list(by_sort), [_WEIGHTS.get(sort, 1) for sort in by_sort])
        if sort == "wait":
            return f"wait {chance.choice(_WAITS_S)}"
        actions = by_sort.pop(sort)
        chance.shuffle(actions)
        for action in actions:
            if may_be_refused or simulation.rules.refusal(state, action) is None:
                return _line_of(action)


def _lines_beyond_the_menus(simulation: Simulation, chance: Random) -> list[str]:
    """Return what takes the command line or several clicks, such as a fault of a small part, or two faults at once."""
    design = simulation.design
    targets = valid_targets(design)
    without_paths = {site.id for site in design.sites if not design.arrays_in(site.id)}
    small = [loss for loss in targets if loss.kind in _FAULTS_NOT_IN_MENUS and loss.id not in without_paths]
    kind = chance.choice(sorted({loss.kind for loss in small}))
    large = [str(loss) for loss in targets if loss.kind in {"node", "array", "link", "witness"}]
    lines = [f"fail {chance.choice([loss for loss in small if loss.kind is kind])}"] * 3
    lines.append(f"fail {'+'.join(chance.sample(large, min(len(large), 2)))}")
    part = chance.choice(large)
    lines.append(f"fail {part}; repair {part}@{chance.choice((2, 10, 25))}")
    flapping = f"node:{chance.choice(design.nodes).id}"
    lines.append("; ".join([f"fail {flapping}; repair {flapping}"] * 3))  # that ends in a quarantine
    lines.append(chance.choice(("test-failover", "end-test", f"clear-quarantine {flapping.removeprefix('node:')}")))
    stopping = chance.choice(design.vms)
    lines.append(f"shutdown {stopping.id}; fail node:{simulation.state.vm(stopping.id).node}@5")
    first, second = (vm.id for vm in chance.sample(design.vms * 2, 2))
    node = chance.choice(design.nodes)
    lines.append(
        chance.choice((f"shutdown {first}; shutdown {second}@0", f"move {first} {node.id}; move {second} {node.id}@0"))
    )
    if team := [f"switch:{port.switch}" for port in node.team if port.switch]:
        lines += [f"fail {team[0]}", f"fail {'+'.join(team)}"] * 3
    if design.witness is not None and design.replica is None:
        lines.append(f"move-witness {design.witness.id if simulation.state.temporary_share else node.site}")
    if design.network_links:
        lines += _degradations(simulation, chance)
    return chance.choice(lines).split("; ")


def _degradations(simulation: Simulation, chance: Random) -> list[str]:
    """Return a link that degrades: by itself, until its repair, before a migration, and during one."""
    design = simulation.design
    link = chance.choice((*design.network_links, *design.replication_links)).id
    quality = chance.choice(("loss=0.1", "loss=2", "loss=60", "latency=3", "latency=50", "loss=2,latency=50"))
    lines = [f"fail link:{link}~{quality}", f"fail link:{link}~{quality}; wait 60; repair link:{link}"]
    if design.replica is None:
        slow_lan = f"fail link:{design.network_links[0].id}~{chance.choice(('loss=2', 'loss=2,latency=50'))}"
        migration = f"migrate {chance.choice(design.vms).id} {design.nodes[-1].id}"
        lines += [f"{slow_lan}; {migration}", f"{migration}; {slow_lan}@{chance.choice((1, 5, 30))}"]
    return lines


def _menu(simulation: Simulation, state: ClusterState) -> Iterator[Action]:
    for element_id in (CLUSTER, *simulation.design.by_id):
        yield from simulation.rules.actions(state, element_id)


def _sort_of(action: Action) -> str:
    part = action.target.partition(":")[0]
    is_told_apart = action.kind is ActionKind.FAIL or part in {"quorum", "promote", "pair"}
    return f"{action.kind} {part}" if is_told_apart else str(action.kind)


def _line_of(action: Action) -> str:
    line = f"wait {action.wait_ms / 1000:.10g}" if action.kind is ActionKind.WAIT else action.command
    return line if action.after_ms is None else f"{line}@{action.after_ms / 1000:.10g}"
