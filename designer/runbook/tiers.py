"""What recovery tiers add to the procedures: their order, and the VMs that are restored from backup."""

from collections.abc import Iterable, Iterator, Sequence

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, with_aside
from designer.model.design import Design
from designer.model.tiers import backup_names, tier_groups, tier_title
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.resilience.cluster.admission import in_start_order
from designer.runbook.steps import RunbookStep


def in_tier_order(design: Design, groups: Sequence[ResourceGroup]) -> Sequence[ResourceGroup]:
    """Without tiers, the given order stays."""
    by_vm = {group.vm: group for group in groups}
    return [by_vm[vm.id] for vm in in_start_order(design, map(design.vm, by_vm))] if tier_groups(design) else groups


def tier_count(name: str, count: int) -> Message:
    return with_aside(tier_title(name), msg_n("{n} VM", "{n} VMs", count))


def order_note(design: Design, vms: Iterable[VirtualMachine]) -> Iterator[Message]:
    if tier_groups(design) and len(tiers := group_by(in_start_order(design, vms), lambda vm: vm.tier)) > 1:
        yield msg("Start order: {vms}.", vms=tuple(tier_count(name, len(own)) for name, own in tiers.items()))


def staying_note(design: Design, staying: Iterable[VirtualMachine]) -> Iterator[Message]:
    if names := backup_names(design, staying):
        yield msg("Not moved, as planned: {vms}. Shut each down before its host or storage.", vms=", ".join(names))


def originals_note(design: Design, stopped: Iterable[VirtualMachine]) -> Iterator[Message]:
    if backup_names(design, stopped):
        yield msg("If a VM was restored from backup, keep its original off and away from the network.")


def restart_note(design: Design, stayed: Iterable[VirtualMachine]) -> Iterator[Message]:
    """The script cannot know which of them now run elsewhere."""
    if names := backup_names(design, stayed):
        yield msg(
            "Bring their volumes online, and start those that were not restored elsewhere: {vms}.", vms=", ".join(names)
        )


def restart_step(design: Design, stayed: Iterable[VirtualMachine]) -> Iterator[RunbookStep]:
    return (RunbookStep(msg("Start the VMs that stayed behind"), points=(it,)) for it in restart_note(design, stayed))
