"""The notes of a generated scenario: each names an outage or a refusal, and its cause."""

from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg, msg_n, sentences, with_full_stop
from designer.base.units import US_PER_MS, duration_text
from designer.engine.kernel.state import ClusterState, PartHealth
from designer.engine.kernel.timeline import ActionResult, Step
from designer.engine.narration.actions import action_title
from designer.model.design import Design
from designer.model.scenario import Addition
from designer.model.site import Site
from designer.model.tiers import is_from_backup
from designer.resilience.evaluation.name_lists import named

_AS_PLANNED = msg("This is as planned for a tier that relies on backup.")


def refused(design: Design, results: Sequence[ActionResult]) -> Iterator[Message]:
    for result in results:
        if result.refusal is not None:
            yield msg(
                "“{action}” is refused: {reason}.", action=action_title(design, result.action), reason=result.refusal
            )


def unplayed(design: Design, addition: Addition) -> Message:
    assert addition.step is not None
    return msg(
        "“{action}” is not played, because this variant's procedure has no step “{step}”.",
        action=action_title(design, addition.action),
        step=action_title(design, addition.step),
    )


def called_off(design: Design, element_id: str) -> Message:
    return msg("VMs are down, so the work on {element} is called off.", element=design.name_of(element_id))


def turned_back(design: Design, element_id: str, refusal: Message) -> Message:
    name = design.name_of(element_id)
    return sentences(refusal, msg("So {element} stays on, and everything returns to its place.", element=name))


def cannot_leave(design: Design, vm_ids: Sequence[str], element_id: str, results: Sequence[ActionResult]) -> Message:
    name = design.name_of(element_id)
    outage = msg_n(
        "{vms} cannot leave {element}, and is shut down until that is back.",
        "{vms} cannot leave {element}, and are shut down until that is back.",
        len(vm_ids),
        vms=named(design, vm_ids),
        element=name,
    )
    is_site = element_id not in design.node_ids
    unplanned = [vm_id for vm_id in vm_ids if not (is_site and is_from_backup(design, design.vm(vm_id)))]
    if not unplanned:
        return sentences(outage, _AS_PLANNED)
    nowhere = msg("No other server or replica takes over from {element}.", element=name)
    return sentences(outage, *(_reasons(design, unplanned, results) or (nowhere,)))


def without_storage(design: Design, vm_ids: Sequence[str], element_id: str) -> Message:
    return msg_n(
        "{vms} has no storage without {element}, and is shut down until that is back.",
        "{vms} have no storage without {element}, and are shut down until that is back.",
        len(vm_ids),
        vms=named(design, vm_ids),
        element=design.name_of(element_id),
    )


def without_quorum(design: Design, element_id: str, state: ClusterState) -> Message:
    name = design.name_of(element_id)
    lost = msg("Without {element}, the cluster loses quorum whichever servers vote, and every VM stops.", element=name)
    if state.witness is None or state.witness.health is PartHealth.UP:
        return lost
    return sentences(lost, msg("The witness is switched off too; move it elsewhere beforehand."))


def manual_recovery(waited_ms: int) -> Message:
    time = duration_text(waited_ms * US_PER_MS)
    return msg("The recovery is manual. The design allows {time} for its decisions.", time=time)


def off_until_repair(design: Design, vm_ids: Sequence[str], site: Site, steps: Sequence[Step]) -> Message:
    outage = msg_n(
        "{vms} was down until {site} was repaired.",
        "{vms} were down until {site} was repaired.",
        len(vm_ids),
        vms=named(design, vm_ids),
        site=site.name,
    )
    unplanned = [vm_id for vm_id in vm_ids if not is_from_backup(design, design.vm(vm_id))]
    if not unplanned:
        return sentences(outage, _AS_PLANNED)
    last_word = next((step.text for step in reversed(steps) if step.subject == unplanned[0]), None)
    return sentences(outage, last_word and with_full_stop(last_word))


def offline_failback(design: Design, vm_ids: Sequence[str]) -> Message:
    return msg(
        "The storage of {vms} cannot be switched back while in use, so the failback needs a shutdown.",
        vms=named(design, vm_ids),
    )


def offline_moves(design: Design, results: Sequence[ActionResult]) -> Iterator[Message]:
    """Name the roles that have moved and are no VMs."""
    moved = {key for result in results for key in result.moved}
    if roles := [vm.id for vm in design.vms if vm.id in moved and not vm.is_vm]:
        yield msg("These roles are offline while they move: {roles}.", roles=named(design, roles))


def not_back(design: Design, vm_ids: Sequence[str], results: Sequence[ActionResult]) -> Message:
    away = msg_n("{vms} has not returned.", "{vms} have not returned.", len(vm_ids), vms=named(design, vm_ids))
    return sentences(away, *_reasons(design, vm_ids, results))


def _reasons(design: Design, vm_ids: Sequence[str], results: Sequence[ActionResult]) -> tuple[Message, ...]:
    """Return why the VMs or their volumes last stayed where they were, with one example of each kind of reason."""
    wanted = {*vm_ids, *(lun_id for vm_id in vm_ids for lun_id in design.vm(vm_id).luns)}
    for result in reversed(results):
        by_wording: dict[str, Message] = {}
        for key, reason in zip(result.stayed, result.why_stayed, strict=True):
            if key in wanted:
                by_wording.setdefault(reason.text, with_full_stop(reason))
        if by_wording:
            return tuple(by_wording.values())
    return ()
