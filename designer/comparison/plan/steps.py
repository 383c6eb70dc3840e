"""The steps from Today to a variant, as the documents and the runbook print them."""

from collections.abc import Iterator, Sequence
from enum import StrEnum
from operator import is_

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.memoize import memoize
from designer.base.texts import Message, msg
from designer.base.units import gib_text
from designer.comparison.plan import wording
from designer.comparison.plan.dependencies import buys, other_parts, too_small_arrays, with_dependencies
from designer.comparison.plan.details import details_of, item_text, proof_details
from designer.comparison.plan.edits import PlanEdit, without_drawing
from designer.comparison.plan.order import DoneTask, in_safe_order
from designer.comparison.plan.outages import StepOutage
from designer.comparison.plan.tasks import PlanTask, WorkStage, tasks_between
from designer.comparison.plan.work import Work
from designer.costs.pricing import PartCost
from designer.model.design import Design

_NEVER_JOINED = frozenset({Work.WINDOWS, Work.REINSTALL})


class StepGroup(StrEnum):
    """When a step is carried out."""

    NOW = "now"
    AFTER_DELIVERY = "after-delivery"
    PROOF = "proof"

    @property
    def label(self) -> Message:
        return _GROUP_TITLES[self]


_GROUP_TITLES = {
    StepGroup.NOW: msg("Now, with the equipment that you have"),
    StepGroup.AFTER_DELIVERY: msg("After the purchases are delivered"),
    StepGroup.PROOF: msg("Final test"),
}


class PlanStep(Struct, frozen=True):
    """One step. Its ``stages`` turn the design ``before`` into the design ``after``, one server at a time."""

    work: Work
    group: StepGroup
    stages: tuple[WorkStage, ...]
    before: Design
    after: Design
    outage: StepOutage
    title: Message
    details: tuple[Message, ...]
    check: Message
    way_back: Message

    @property
    def ids(self) -> tuple[str, ...]:
        """The elements that it adds, changes or removes."""
        return tuple(dict.fromkeys(edit.element for stage in self.stages for edit in stage.edits))

    @property
    def outage_text(self) -> Message | None:
        return wording.outage_text(self.before, self.after, self.outage)


class ChangePlan(Struct, frozen=True):
    """The steps in their order. The ``facts`` are the remaining differences, for which nobody has to do anything."""

    steps: tuple[PlanStep, ...]
    facts: tuple[PlanEdit, ...]

    def costs_by_step(self, costs: Sequence[PartCost]) -> list[list[PartCost]]:
        """Divide the variant's costs among the steps. What no step installs belongs to the step that orders it."""
        buyers = [(step.work, step.ids) for step in self.steps]
        ordering = next((at for at, step in enumerate(self.steps) if step.work is Work.ORDER), 0)

        def position_of(cost: PartCost) -> int:
            return next((at for at, (work, ids) in enumerate(buyers) if buys(work, ids, cost.part)), ordering)

        costs_by_position = group_by(costs, position_of)
        return [costs_by_position.get(at, []) for at in range(len(self.steps))]


@memoize(lambda _, today: today, same=is_)
def plan_of(design: Design, today: Design) -> ChangePlan:
    """Return the plan that leads from Today to the design. It has no steps if there is nothing to do."""
    tasks, facts = tasks_between(today, design)
    tasks = with_dependencies(today, design, tasks)
    done = in_safe_order(without_drawing(today), tasks, facts)
    steps = [_step(alike, design, tasks) for alike in _runs_of_similar(done)]
    if any(step.work is not Work.ORDER for step in steps):
        steps.append(_proof(steps[-1].after))
    return ChangePlan(tuple(steps), facts)


def work_subjects(today: Design, design: Design) -> tuple[Message, ...]:
    """Name the work in a few words each, such as "more memory". This is quick, since it needs no order."""
    tasks, _ = tasks_between(today, design)
    return wording.subjects_of(today, design, sorted(tasks, key=lambda task: task.rank))


def _runs_of_similar(done: Sequence[DoneTask]) -> list[list[DoneTask]]:
    """Join neighbours of one kind, unless only some of them need an outage."""
    runs: list[list[DoneTask]] = []
    last_kind = None
    for result in done:
        kind = result.task.work, result.is_after_delivery, bool(result.outage)
        if kind == last_kind and result.task.work not in _NEVER_JOINED:
            runs[-1].append(result)
        else:
            runs.append([result])
        last_kind = kind
    return runs


def _step(alike: Sequence[DoneTask], design: Design, all_tasks: Sequence[PlanTask]) -> PlanStep:
    work, before, after = alike[0].task.work, alike[0].before, alike[-1].after
    stages = tuple(stage for result in alike for stage in result.task.stages)
    task = PlanTask(work, stages, work)
    outage = StepOutage()
    for result in alike:
        outage |= result.outage
    if work is Work.ORDER:
        details = tuple(map(item_text, other_parts(design, all_tasks)))
    else:
        details = (*_lacking_space(design, task), *details_of(task, before, after, design))
    group = StepGroup.AFTER_DELIVERY if alike[0].is_after_delivery else StepGroup.NOW
    title, check, way_back = wording.texts_of(task, before, after, design)
    return PlanStep(work, group, stages, before, after, outage, title, details, check, way_back)


def _lacking_space(design: Design, task: PlanTask) -> Iterator[Message]:
    for array_id, gib in too_small_arrays(design, task).items():
        yield msg(
            "First extend {array} to at least {size}, which the bill does not include",
            array=design.name_of(array_id),
            size=gib_text(gib),
        )


def _proof(state: Design) -> PlanStep:
    title, check, way_back = wording.texts_of(PlanTask(Work.PROOF, (), Work.PROOF), state, state, state)
    return PlanStep(
        Work.PROOF, StepGroup.PROOF, (), state, state, StepOutage(), title, proof_details(state), check, way_back
    )
