"""Find the services that miss a target only as long as nobody has said that they protect themselves."""

from collections.abc import Sequence

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.shortages import vms_without_copy
from designer.base.grouping import group_by
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.services import partnered_ids, spans_sites
from designer.model.workload import VirtualMachine
from designer.resilience.evaluation.name_lists import named


class UnmarkedService(Struct, frozen=True):
    """A service with VMs at both sites of the variant ``design_id``. The ``text`` suggests marking it."""

    design_id: str
    name: str
    vm_ids: tuple[str, ...]
    text: Message


def unmarked_services(variants: Sequence[Assessment]) -> list[UnmarkedService]:
    found: dict[str, UnmarkedService] = {}
    for variant in variants:
        design = variant.design
        for name, members in unmarked_at_both_sites(design).items():
            if name not in found and _misses_target(variant, members):
                vm_ids = tuple(vm.id for vm in members)
                text = msg(
                    "{vms} provide {service} at both sites, but are judged as separate VMs, and so miss a target in "
                    "{variant}. If one takes over from the other, mark the service.",
                    vms=named(design, vm_ids),
                    service=name,
                    variant=design.label,
                )
                found[name] = UnmarkedService(design.id, name, vm_ids, text)
    return list(found.values())


def unmarked_at_both_sites(design: Design) -> dict[str, list[VirtualMachine]]:
    marked_ids = partnered_ids(design)
    unmarked = (vm for vm in design.vms if vm.is_vm and vm.service.strip() and vm.id not in marked_ids)
    by_name = group_by(unmarked, lambda vm: vm.service.strip())
    return {name: members for name, members in by_name.items() if spans_sites(design, tuple(members))}


def _misses_target(variant: Assessment, members: Sequence[VirtualMachine]) -> bool:
    """Whether the variant misses a target because of these VMs.

    That is so if one of them stays off or has no copy, or if they are in a tier that misses a target and holds only
    services.
    """
    design = variant.design
    member_ids = {vm.id for vm in members}
    for check in variant.missed_targets:
        if check.id == "copies" and member_ids.intersection(vm.id for vm in vms_without_copy(design)):
            return True
        if check.case is None or check.effect is None:
            continue
        judged = [vm for vm in design.vms if check.tier in {None, vm.tier}]
        has_only_services = all(vm.service.strip() for vm in judged) and any(vm.id in member_ids for vm in judged)
        if has_only_services or member_ids.intersection(check.effect.left_off):
            return True
    return False
