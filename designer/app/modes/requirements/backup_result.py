"""Words what a backup policy comes to: the size of its repositories, and the time of a restore."""

from designer.base.quantities import SPACE
from designer.base.texts import Message, Translator, msg, sentences
from designer.base.units import GIB_PER_TIB
from designer.infrastructure.backup.mirrors import mirrors_of
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.backup.restore import RestorePath, estimate_text, largest_vm_restore, restore_of
from designer.model.design import Design


def backup_result(design: Design, words: Translator) -> Message:
    """The VMs are restored in their places, from the first repository."""
    plan = backup_plan(design)
    if plan is None:
        return msg("The size and the restore time follow once there are VMs.")
    sizes = [SPACE.rounded(plan.ordered_tib(repository) * GIB_PER_TIB, words) for repository in plan.repositories]
    size = msg("The repository needs {size}.", size=sizes[0])
    if plan.copy is not None:
        size = msg("The repository needs {size}, and its copy {copy}.", size=sizes[0], copy=sizes[1])

    far_vms = {vm.id for vm in design.vms if design.node(vm.node).site != plan.repository.site}
    path = RestorePath(plan.repository, far_vms, mirrors_of(design))
    all_vms = restore_of(design, plan, path, {vm.id for vm in design.vms}).last
    times = msg(
        "In {variant}, restoring the largest VM takes about {largest}, and all VMs about {all}.",
        variant=design.label,
        largest=estimate_text(largest_vm_restore(design, plan).work_s),
        all=estimate_text(all_vms.work_s),
    )
    return sentences(size, times)
