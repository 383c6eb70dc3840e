"""The runbook's data model: roles, commands, steps and procedures."""

from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message, msg, sentences
from designer.base.units import duration_text
from designer.infrastructure.two_clusters.clusters import each_cluster, name_of
from designer.model.design import Design
from designer.model.reference.limits import Standing
from designer.model.scenario import Action
from designer.runbook.dialect import Dialect


class StaffRole(StrEnum):
    """The role responsible for a step."""

    LEAD = "lead"
    CLUSTER = "cluster"
    STORAGE = "storage"
    NETWORK = "network"
    USERS = "users"
    APPLICATION = "application"

    @property
    def label(self) -> Message:
        return _ROLES[self]


_ROLES = {
    StaffRole.LEAD: msg("Incident lead"),
    StaffRole.CLUSTER: msg("Cluster administrator"),
    StaffRole.STORAGE: msg("Storage administrator"),
    StaffRole.NETWORK: msg("Network administrator"),
    StaffRole.USERS: msg("User liaison"),
    StaffRole.APPLICATION: msg("Application owner"),
}


class DesignSchedule(StrEnum):
    """A table of the low-level design that a step carries out."""

    ADDRESSES = "addresses"
    CABLES = "cables"
    ZONES = "zones"


class RunbookCommand(Struct, frozen=True):
    """One or more related command lines, with their source numbers.

    The script displays a ``by_hand`` command but never runs it: it belongs in another console (each node, the array
    CLI) or cannot be checked in advance. ``runs_on`` names the machine or array; None means the step's.
    """

    text: str
    references: tuple[str, ...] = ("S60",)
    standing: Standing = Standing.PUBLISHED
    by_hand: bool = False
    runs_on: Message | None = None

    @property
    def is_confirmed(self) -> bool:
        """Whether a publication confirms the exact syntax, as it does for every command of a runbook."""
        return self.standing is Standing.PUBLISHED

    @property
    def source(self) -> Message:
        """The command's sources."""
        return source_of(self.references)


class Wait(Struct, frozen=True):
    """How long to wait for a step's exit criteria, and what to do if they are not met by then.

    ``until`` is a PowerShell condition that the script polls, where a cmdlet can observe the state.
    """

    limit_us: int
    otherwise: Message
    until: str = ""

    @property
    def text(self) -> Message:
        """The limit and its consequence."""
        limit = msg("Time limit: {time} (estimate). If it is exceeded:", time=duration_text(self.limit_us))
        return sentences(limit, self.otherwise)


NodeActions = tuple[tuple[str, tuple[Action, ...]], ...]
"""The actions of a step of Maintain, by the id of the node that is maintained."""


class RunbookStep(Struct, frozen=True):
    """One step: ``commands`` that make changes, read-only ``checks``, and the exit criteria in ``seen``.

    ``time_us`` is the simulated duration, or None if unknown. ``points`` are checklist items, and ``references`` the
    sources of anything that is not a command. A step with ``is_condition`` cannot be skipped. Consecutive steps of one
    ``series`` may share a heading. ``runs_on`` names the machine or array, such as "Array S"; None means any node of
    the cluster. A step with a ``wait`` waits for the state in ``seen``. ``scheduled`` are the points that
    only repeat the ``schedule``.

    ``actions`` are what the step does in a simulation, and ``node_actions`` those that depend on the maintained node.
    Several steps can stand for one action, as the moves of all VMs do for a failback.
    """

    title: Message
    commands: tuple[RunbookCommand, ...] = ()
    checks: tuple[RunbookCommand, ...] = ()
    seen: Message | None = None
    time_us: int | None = None
    points: tuple[Message, ...] = ()
    notes: tuple[Message, ...] = ()
    references: tuple[str, ...] = ()
    owner: StaffRole = StaffRole.CLUSTER
    is_condition: bool = False
    series: Message | None = None
    runs_on: Message | None = None
    wait: Wait | None = None
    schedule: DesignSchedule | None = None
    scheduled: tuple[Message, ...] = ()
    actions: tuple[Action, ...] = ()
    node_actions: NodeActions = ()

    def actions_for(self, node_id: str) -> tuple[Action, ...]:
        """Return all actions of the step while this node is maintained."""
        return *dict(self.node_actions).get(node_id, ()), *self.actions

    def place_of(self, command: RunbookCommand) -> Message:
        """Return the machine or array on which one of the step's commands runs."""
        return command.runs_on or self.runs_on or ANY_NODE

    @property
    def places(self) -> tuple[Message, ...]:
        """Every machine or array that the step involves, from where it starts; none for an announcement."""
        of_commands = (self.place_of(command) for command in (*self.commands, *self.checks))
        return tuple(dict.fromkeys((*filter(None, (self.runs_on,)), *of_commands)))

    @property
    def every_reference(self) -> tuple[str, ...]:
        """The sources of the step and of its commands."""
        commands = (*self.commands, *self.checks)
        return (*self.references, *(reference for command in commands for reference in command.references))

    @property
    def exit_criteria(self) -> Message:
        """What must be true before the next step."""
        return self.seen or (msg("All items are complete.") if self.points else msg("No command reports an error."))

    @property
    def is_done(self) -> bool:
        """Whether the step has anything to perform or verify, as opposed to being informational."""
        return bool(self.commands or self.checks or self.points or self.seen)


class RunbookProcedure(Struct, frozen=True):
    """An ordered list of steps. ``word`` is its name in the script; ``about`` says when to use it or why it is empty.

    ``time_us`` is the total simulated duration, or None if unknown. The script runs the commands only on one of the
    ``computers``, if any are named.
    """

    word: str
    title: Message
    about: tuple[Message, ...]
    steps: tuple[RunbookStep, ...] = ()
    time_us: int | None = None
    computers: tuple[str, ...] = ()


class ScriptParameter(Struct, frozen=True):
    """A script parameter for a value that commands need and the design does not hold.

    ``default`` is a PowerShell expression; without one, the administrator must supply the value.
    """

    name: str
    about: Message
    is_list: bool = False
    default: str = ""

    @property
    def assignment(self) -> str:
        """The line that sets the variable in a session."""
        return f"${self.name} = " + (self.default or "''")

    def is_used(self, command: RunbookCommand) -> bool:
        return f"${self.name}" in command.text

    def is_used_by(self, procedure: RunbookProcedure) -> bool:
        return any(self.is_used(command) for step in procedure.steps for command in (*step.commands, *step.checks))


class AcceptanceTest(Struct, frozen=True):
    """An acceptance test and its expected result. ``id`` and ``limit`` are those of the documents' test plan."""

    title: Message
    expected: Message
    id: str = "–"
    limit: Message | str = "–"


class Runbook(Struct, frozen=True):
    """The content of both the checklist and the script. ``errors`` must be resolved before it is run."""

    design: Design
    dialect: Dialect
    facts: tuple[tuple[Message, Message | str], ...]
    errors: tuple[Message, ...]
    blanks: tuple[ScriptParameter, ...]
    procedures: tuple[RunbookProcedure, ...]
    trials: tuple[AcceptanceTest, ...]

    @property
    def subject(self) -> str:
        """The name of the cluster, or those of both."""
        return " + ".join(map(name_of, own_clusters(self.design)))

    def blanks_of(self, procedure: RunbookProcedure) -> tuple[ScriptParameter, ...]:
        """Return the variables that this procedure is the first to use."""
        blanks = []
        for blank in self.blanks:
            first_user = next(filter(blank.is_used_by, self.procedures), None)
            if first_user is procedure:
                blanks.append(blank)
        return tuple(blanks)


def own_clusters(design: Design) -> tuple[Design, ...]:
    """Return each cluster that has nodes."""
    return tuple(cluster for cluster in each_cluster(design) if cluster.nodes)


ANY_NODE = msg("any running server")
EVERY_NODE = msg("every server")
EVERY_ARRAY = msg("every array")
EVERY_CONSOLE = msg("the console of every server")
NETWORK_DEVICES = msg("the switches, routers and firewalls")

FORCE_QUORUM = msg("Force quorum")
FORCE_STORAGE = msg("Recover storage and VMs manually")
RESTORE = msg("Restore from backup")
UNPLANNED, PARTIAL = msg("Unplanned failover"), msg("Partial failover")
"""Titles of the procedures that others refer to."""

SESSION = msg(
    "On a server, use an elevated Windows PowerShell session at the console or by Remote Desktop. Several cluster "
    "cmdlets fail in a remote PowerShell session and in PowerShell 7."
)
WHERE = sentences(msg("Each step says where it runs."), SESSION)

PREAMBLE = msg("Once failover clustering is installed, start every session with:")
"""Introduces :attr:`Dialect.preamble`."""


def where_text(*places: Message) -> Message:
    """Say on which machines or arrays something runs."""
    return msg("Where: {places}.", places=places)


def source_of(references: tuple[str, ...]) -> Message:
    """Cite sources by number; the checklist lists them at its end."""
    return msg("Source: {numbers}", numbers=tuple(f"[{reference}]" for reference in references))
