"""How a design is put into service: the phases from ordering to hand-over.

The work of Build and of the move, and their exit criteria, are those of the runbook's key steps. The tests are those of
the test plan. So a product that adds a step or a test changes the plan too, and nothing is written twice.
"""

from collections.abc import Sequence

from msgspec import Struct

from designer.analysis.rules.products import fitting_product, is_wrong_enabler_accepted
from designer.base.texts import Message, msg, msg_in, sentences, with_full_stop
from designer.engine.kernel.timeline import Timeline
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.storage.copies import has_second_copy
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import LossKind, parse_target
from designer.resilience.evaluation.matrix import events_of
from designer.runbook.acceptance.plan import MIGRATION, plan_tests, tested_events
from designer.runbook.acceptance.site_move import site_move_method
from designer.runbook.acceptance.timed_restore import timed_restores
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.dialect import dialect_of
from designer.runbook.products.storage import in_sync
from designer.runbook.steps import KeyStep, RunbookProcedure

_ORDER = msg_in("phase", "Order")
_BUILD = msg_in("phase", "Build")
_TEST = msg_in("phase", "Test")
_MOVE = msg_in("phase", "Move the VMs")
_HAND_OVER = msg_in("phase", "Hand over")

_LOST_PARTS: dict[LossKind, Message | SiteText] = {
    LossKind.NODE: msg_in("failure of", "a server"),
    LossKind.DRIVE: msg_in("failure of", "a drive"),
    LossKind.ARRAY: msg_in("failure of", "an array"),
    LossKind.SWITCH: msg_in("failure of", "a switch"),
    LossKind.LINK: msg_in("failure of", "a link"),
    LossKind.WITNESS: msg_in("failure of", "the witness"),
    LossKind.SITE: SiteText(msg_in("failure of", "a whole site"), msg_in("failure of", "a whole rack")),
}
"""The tested failures that the plan names, from the smallest to the largest."""


class ImplementationPhase(Struct, frozen=True):
    """A phase: its short name, what is done, and what must be true before the next begins."""

    name: Message
    work: Message
    exit_criteria: Message


def phases(design: Design, migration: Timeline | None) -> tuple[ImplementationPhase, ...]:
    """Return the phases with their content, which takes the time of writing the runbook's Build.

    ``migration`` is the run of the document's typical live migration, if there is one.
    """
    names = _phase_names(design)
    if not names:
        return ()
    building = tuple(procedures_of(design, dialect_of(design)).building())
    every = (_order(design), _build(design, building), _test(design, migration), _move(design, building), _hand_over())
    return tuple(phase for phase in every if phase.name in names)


def reuses_equipment(design: Design) -> bool:
    """Whether the client already owns a server or an array of the design, which may run VMs today."""
    return any(node.owned for node in design.nodes) or any(array.owned for array in design.arrays)


def _phase_names(design: Design) -> tuple[Message, ...]:
    """Return the names in their order. A design without nodes has no phases, and one without VMs has no move."""
    if not design.nodes:
        return ()
    if any(vm.is_vm for vm in design.vms):
        return _ORDER, _BUILD, _TEST, _MOVE, _HAND_OVER
    return _ORDER, _BUILD, _TEST, _HAND_OVER


def _order(design: Design) -> ImplementationPhase:
    work = [msg("Order the parts and licences, and prepare what you provide.")]
    exit_criteria = [msg("Everything is delivered and ready for use.")]
    fitting = fitting_product(design)
    if fitting and not is_wrong_enabler_accepted(design):
        work.append(msg("Have the vendor confirm {product}.", product=fitting))
    if reuses_equipment(design):
        work.append(msg("Make room on the equipment that is reused."))
        exit_criteria.append(msg("No production VM depends on a server or volume that will be set up anew."))
    return ImplementationPhase(_ORDER, sentences(*work), sentences(*exit_criteria))


def _build(design: Design, building: Sequence[RunbookProcedure]) -> ImplementationPhase:
    """A second cluster repeats the steps of the first, so the title of its procedure stands for them."""
    titles: list[Message] = []
    for procedure in building:
        own = _titles((procedure,), KeyStep.BUILD, KeyStep.BUILD_CHECK)
        repeats_steps = any(title in titles for title in own)
        titles += [procedure.title] if repeats_steps else own
    exit_criteria = sentences(*_checks(building, KeyStep.BUILD_CHECK), _copies_in_sync(design))
    return ImplementationPhase(_BUILD, _as_sentences(titles), exit_criteria)


def _test(design: Design, migration: Timeline | None) -> ImplementationPhase:
    # Without rows of failures, the plan has only the planned moves, and no failure needs to be evaluated.
    moves = plan_tests(design, (), migration)
    failures = tuple(tested_events(design, events_of(design)))
    restores = tuple(timed_restores(design))
    has_site_move = site_move_method(design) is not None
    work = [msg("Set up test VMs.")]
    if any(test.event == MIGRATION for test in moves):
        work.append(msg("Live migrate a VM under load."))
    if any(test.event != MIGRATION for test in moves):
        work.append(msg("Fail over to the standby site and back."))
    if parts := _lost_parts(design, failures):
        work.append(msg("Cause the failure of {parts}, one at a time.", parts=parts))
    if restores:
        work.append(msg("Time a restore from the backup."))
    if has_site_move:
        work.append(msg("Rehearse the planned move and the failback."))
    exit_criteria = msg("Every test is within its limit for outage and data loss, or you have accepted the deviation.")
    return ImplementationPhase(_TEST, sentences(*work), exit_criteria)


def _move(design: Design, building: Sequence[RunbookProcedure]) -> ImplementationPhase:
    exit_criteria = sentences(
        *_checks(building, KeyStep.MOVE_CHECK),
        _copies_in_sync(design),
        msg("Every VM has been backed up.") if backup_plan(design) else None,
        msg("The owners of the applications confirm that they work."),
    )
    work = _as_sentences(_titles(building, KeyStep.MOVE, KeyStep.MOVE_CHECK))
    return ImplementationPhase(_MOVE, work, exit_criteria)


def _hand_over() -> ImplementationPhase:
    return ImplementationPhase(
        _HAND_OVER,
        msg("Record the installed state, and take your administrators through the runbook."),
        msg("The as-built documentation is signed."),
    )


def _titles(procedures: Sequence[RunbookProcedure], *marks: KeyStep) -> list[Message]:
    """Return the titles of the steps with these marks, each once."""
    titles = []
    for procedure in procedures:
        titles += [step.title for step in procedure.steps if step.key_step in marks]
    return list(dict.fromkeys(titles))


def _checks(procedures: Sequence[RunbookProcedure], mark: KeyStep) -> list[Message]:
    """Return the exit criteria of the steps with this mark. Of a step that both clusters have, those of the first."""
    by_title: dict[Message, Message] = {}
    for procedure in procedures:
        for step in procedure.steps:
            if step.key_step is mark:
                by_title.setdefault(step.title, step.exit_criteria)
    return list(by_title.values())


def _copies_in_sync(design: Design) -> Message | None:
    """Return the runbook's health check of the volumes that have a second copy."""
    copied = tuple(lun for lun in design.luns if has_second_copy(design, lun))
    return in_sync(design, copied) if copied else None


def _lost_parts(design: Design, failures: Sequence[str]) -> tuple[Message, ...]:
    tested: set[LossKind] = set()
    for event in failures:
        losses = parse_target(event, design)[0]
        tested.update(loss.kind for loss in losses)
    return tuple(worded_for(part, design) for kind, part in _LOST_PARTS.items() if kind in tested)


def _as_sentences(titles: Sequence[Message]) -> Message:
    return sentences(*(with_full_stop(title) for title in titles))
