"""Scenarios: what an administrator does to a design and what happens to it, as one ordered list of actions."""

from enum import StrEnum
from typing import Literal, Self

from pydantic import Field, model_validator

from designer.base.errors import IntegrityBroken, UnknownElement
from designer.base.frozen import Frozen
from designer.base.ids import IdText
from designer.base.texts import Message, msg

MOST_ACTIONS = 2000
USUAL_START_MIN = 9 * 60
LONGEST_MS = 31_536_000_000
"""A year: the longest wait, and the latest start of an action after the one before."""


class MovementKind(StrEnum):
    """A planned operation that an administrator starts."""

    LIVE = "live-migration"
    QUICK = "quick-migration"
    MOVE = "planned-move"
    DRAIN = "drain"
    FAILBACK = "failback"
    MOVE_VOLUME = "move-volume"
    PLANNED_FAILOVER = "planned-failover"


class Movement(Frozen):
    """A migration or move of ``vm`` to the node ``to``. A drain uses ``node``; a failback needs no argument.

    A volume move makes ``to`` the owner of the Cluster Shared Volume ``lun``. A planned failover needs no argument: it
    takes every VM with a Hyper-V replica to the standby site.
    """

    kind: MovementKind
    vm: IdText | None = None
    to: IdText | None = None
    node: IdText | None = None
    lun: IdText | None = None


class ActionKind(StrEnum):
    """The values are the verbs of ``geocluster simulate --do``. Only generated scenarios move the witness."""

    FAIL = "fail"
    REPAIR = "repair"
    CANCEL = "cancel"
    MIGRATE = "migrate"
    QUICK = "quick"
    MOVE = "move"
    MOVE_VOLUME = "move-volume"
    PREFER = "prefer"
    DRAIN = "drain"
    EVACUATE = "evacuate"
    VOTE = "vote"
    RESUME = "resume"
    CLEAR_QUARANTINE = "clear-quarantine"
    SHUTDOWN = "shutdown"
    START = "start"
    RESTORE = "restore"
    FAILBACK = "failback"
    TEST_FAILOVER = "test-failover"
    END_TEST = "end-test"
    PLANNED_FAILOVER = "planned-failover"
    FAILOVER = "failover"
    REVERSE = "reverse"
    WAIT = "wait"
    MOVE_WITNESS = "move-witness"


EVERY_MOVEMENT = "movement"
"""Cancel target that means all running and queued migrations."""
EVERY_VM = "all"
"""Restore target that means all VMs that are encrypted or have lost their disks."""

FAULT_KINDS = frozenset({ActionKind.FAIL, ActionKind.REPAIR})
"""The kinds whose target is a fault expression, not an id."""
RECOVERIES = frozenset(
    {
        ActionKind.REPAIR,
        ActionKind.START,
        ActionKind.FAILOVER,
        ActionKind.RESUME,
        ActionKind.CLEAR_QUARANTINE,
        ActionKind.RESTORE,
    }
)
"""The kinds that can end an outage which another action has caused."""
KINDS_WITH_DESTINATION = frozenset({ActionKind.MIGRATE, ActionKind.QUICK, ActionKind.MOVE, ActionKind.MOVE_VOLUME})
KINDS_WITHOUT_TARGET = frozenset(
    {
        ActionKind.FAILBACK,
        ActionKind.TEST_FAILOVER,
        ActionKind.END_TEST,
        ActionKind.PLANNED_FAILOVER,
        ActionKind.FAILOVER,
        ActionKind.REVERSE,
        ActionKind.WAIT,
    }
)
MOVEMENT_KINDS = {
    ActionKind.MIGRATE: MovementKind.LIVE,
    ActionKind.QUICK: MovementKind.QUICK,
    ActionKind.MOVE: MovementKind.MOVE,
    ActionKind.MOVE_VOLUME: MovementKind.MOVE_VOLUME,
    ActionKind.DRAIN: MovementKind.DRAIN,
    ActionKind.FAILBACK: MovementKind.FAILBACK,
    ActionKind.PLANNED_FAILOVER: MovementKind.PLANNED_FAILOVER,
}
_ACTION_KINDS = {movement_kind: kind for kind, movement_kind in MOVEMENT_KINDS.items()}


class Action(Frozen):
    """One line of a scenario.

    ``target`` is the id of the VM, LUN, array, node or site, or for a failure or repair an expression such as
    ``link:link-lan+witness``. The target of a cancel is a VM id, or ``movement`` for all migrations. ``to`` is the
    destination node of a move, ``vote`` a node's new weight, and ``wait_ms`` the length of a wait. A move of the
    witness names the site of a temporary file share, or else the designed witness to which the cluster returns.

    The action starts once the cluster has settled, or else ``after_ms`` after the one before began. One that was
    ``injected`` during playback comes after all other steps of its instant. ``at_ms`` is the time since the start of
    the run, and belongs to the timed form of a :class:`Scenario`.
    """

    kind: ActionKind
    target: str = Field(default="", max_length=400)
    at_ms: int = Field(default=0, ge=0, le=LONGEST_MS)
    injected: bool = False
    to: IdText | None = None
    vote: Literal[0, 1] | None = None
    wait_ms: int | None = Field(default=None, ge=0, le=LONGEST_MS)
    after_ms: int | None = Field(default=None, ge=0, le=LONGEST_MS)

    @model_validator(mode="after")
    def _check_arguments(self) -> Self:
        is_wanted_and_given = {
            "target": (self.kind not in KINDS_WITHOUT_TARGET, bool(self.target)),
            "to": (self.kind in KINDS_WITH_DESTINATION, self.to is not None),
            "vote": (self.kind is ActionKind.VOTE, self.vote is not None),
            "wait_ms": (self.kind is ActionKind.WAIT, self.wait_ms is not None),
        }
        for name, (is_wanted, is_given) in is_wanted_and_given.items():
            if is_wanted and not is_given:
                text = msg("The action {kind} in a scenario needs “{field}”.", kind=self.kind.value, field=name)
                raise IntegrityBroken("action-incomplete", text)
            if is_given and not is_wanted:
                text = msg("The action {kind} in a scenario takes no “{field}”.", kind=self.kind.value, field=name)
                raise IntegrityBroken("action-overspecified", text)
        return self

    @property
    def command(self) -> str:
        """The action as ``--do`` takes it, without its start: ``migrate vm-01 s1``."""
        words = [self.kind.value]
        if self.target and (self.kind, self.target) != (ActionKind.CANCEL, EVERY_MOVEMENT):
            words.append(self.target)
        if self.to is not None:
            words.append(self.to)
        if self.vote is not None:
            words.append(str(self.vote))
        if self.wait_ms is not None:
            words.append(_duration_word(self.wait_ms))
        return " ".join(words)

    @property
    def timed_command(self) -> str:
        """The action as ``--do`` takes it, with its start if it has one: ``repair quorum:s1@1795``."""
        if self.after_ms is None:
            return self.command
        seconds = f"{self.after_ms / 1000:.3f}".rstrip("0").removesuffix(".")
        return f"{self.command}@{seconds}"


def _duration_word(time_ms: int) -> str:
    for unit, unit_ms in (("h", 3_600_000), ("min", 60_000), ("s", 1000)):
        if time_ms >= unit_ms and time_ms % unit_ms == 0:
            return f"{time_ms // unit_ms}{unit}"
    return f"{time_ms}ms"


def action_of(movement: Movement) -> Action:
    """Return the action that equals a movement of the timed form.

    Raises ``UnknownElement`` if the movement lacks an element that its kind needs.
    """
    kind = _ACTION_KINDS[movement.kind]
    match movement.kind:
        case MovementKind.FAILBACK | MovementKind.PLANNED_FAILOVER:
            return Action(kind=kind)
        case MovementKind.DRAIN if movement.node:
            return Action(kind=kind, target=movement.node)
        case MovementKind.MOVE_VOLUME if movement.lun and movement.to:
            return Action(kind=kind, target=movement.lun, to=movement.to)
        case MovementKind.LIVE | MovementKind.QUICK | MovementKind.MOVE if movement.vm and movement.to:
            return Action(kind=kind, target=movement.vm, to=movement.to)
    raise UnknownElement("movement-incomplete", msg("The scenario does not say what moves, or where to."))


class ScenarioName(StrEnum):
    """The scenarios that are read from the runbook. The values are the names that ``--scenario`` takes."""

    PATCH_NIGHT = "patch-night"
    SITE_OUTAGE = "site-outage"
    DISASTER_AND_RETURN = "disaster-and-return"

    @property
    def title(self) -> Message:  # type: ignore[override]  # a name is never wanted in title case
        return _TITLES[self]


_TITLES = {
    ScenarioName.PATCH_NIGHT: msg("Patch night"),
    ScenarioName.SITE_OUTAGE: msg("Planned site outage"),
    ScenarioName.DISASTER_AND_RETURN: msg("Disaster and return"),
}


class Addition(Frozen):
    """An ``action`` that the architect has added to a scenario from the runbook.

    It follows the runbook's ``step``, once that has already been played ``repeat`` times; without a step, it follows
    the last one. With ``in_wait_ms``, it comes so long after the start of the wait that belongs to that step.
    """

    action: Action
    step: Action | None = None
    repeat: int = Field(default=0, ge=0, le=MOST_ACTIONS)
    in_wait_ms: int | None = Field(default=None, ge=0, le=LONGEST_MS)


class Scenario(Frozen):
    """A ``sequence`` of actions in order, for one design or (None) for any.

    The timed form has instead one ``movement``, and faults, repairs and cancellations at absolute times in
    ``actions``. Only :mod:`designer.engine.sequence.timed_form` interprets it.

    One that is ``from_runbook`` has no actions of its own: they are generated, so it follows every edit. ``site``
    is the site that it empties or loses, by default the primary, and ``additions`` are played among its steps. One that
    ``is_in_document`` is described in the high-level design and on a slide.

    ``begins_at_min`` is the start time in minutes after midnight, which matters for failback windows.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    design: IdText | None = None
    movement: Movement | None = None
    actions: tuple[Action, ...] = ()
    note: str = Field(default="", max_length=4000)
    begins_at_min: int = Field(default=USUAL_START_MIN, ge=0, le=24 * 60 - 1)
    sequence: tuple[Action, ...] = Field(default=(), max_length=MOST_ACTIONS, fail_fast=True)
    from_runbook: ScenarioName | None = None
    site: IdText | None = None
    is_in_document: bool = False
    additions: tuple[Addition, ...] = Field(default=(), max_length=MOST_ACTIONS, fail_fast=True)

    @model_validator(mode="after")
    def _check_form(self) -> Self:
        has_both_forms = self.sequence and (self.movement or self.actions)
        has_absolute_time = any(action.at_ms for action in self.sequence)
        if has_both_forms or has_absolute_time or not all(map(_fits_timed_form, self.actions)):
            text = msg(
                "The scenario {name} mixes two forms. List all its actions in “sequence”, without “at_ms”.",
                name=self.name,
            )
            raise IntegrityBroken("scenario-two-forms", text)
        if self.from_runbook is not None and (self.sequence or self.movement or self.actions):
            text = msg("The scenario {name} is generated, so it cannot list actions of its own.", name=self.name)
            raise IntegrityBroken("scenario-two-forms", text)
        if self.additions and self.from_runbook is None:
            text = msg("The scenario {name} is not generated, so it cannot have additions.", name=self.name)
            raise IntegrityBroken("scenario-two-forms", text)
        return self

    def every_action(self) -> tuple[Action, ...]:
        """Return the actions of either form, for what they name. In the timed form, this is not their order in time."""
        move = () if self.movement is None else (action_of(self.movement),)
        return (*move, *self.actions, *self.sequence)


def _fits_timed_form(action: Action) -> bool:
    return action.after_ms is None and (action.kind in FAULT_KINDS or action.kind is ActionKind.CANCEL)
