"""What the documents say about arrays that are sized by used space, or with data reduction."""

from designer.base.texts import Message, msg, sentences
from designer.editing.requirements.table import DATA_REDUCTION
from designer.model.design import Design
from designer.model.workload import VOLUME_FILL_PERCENT


def thin_sizing_text(design: Design) -> Message | None:
    """Explain why the arrays may be smaller than their volumes; None if they are sized for the whole volumes."""
    if not design.has_thin_volumes:
        return None
    requirements = design.cluster.requirements
    lines = [msg("The volumes on the arrays are thin.")]
    if requirements.sizes_by_use:
        lines.append(
            msg(
                "The capacity needed is that of the used space after growth, at most {fill}\u00a0% full.",
                fill=VOLUME_FILL_PERCENT,
            )
        )
        if any(vm.used_disk_gib is None for vm in design.vms):
            lines.append(msg("A VM whose use is unknown counts in full."))
    if requirements.data_reduction > 1:
        ratio = DATA_REDUCTION.text(requirements.data_reduction)
        lines.append(msg("A data reduction of {ratio} is assumed, and snapshots are not counted.", ratio=ratio))
    else:
        lines.append(msg("The capacity includes no space for snapshots, and assumes no data reduction."))
    return sentences(*lines)
