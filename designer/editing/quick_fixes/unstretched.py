"""Quick fixes for a single site and for two clusters, in place of those that would stretch the cluster."""

from designer.base.texts import Message, msg
from designer.editing.commands.drawing import WireStorage
from designer.editing.quick_fixes import missing_parts
from designer.editing.quick_fixes.builder import FixBuilder, MakeFix, first_of, set_all
from designer.editing.quick_fixes.clustering import cluster_vms, move_to_volumes
from designer.editing.quick_fixes.half_drawn import add_lan, add_local_paths, add_missing_nodes
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.workload import VirtualMachine


def _complete_storage(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:  # noqa: ARG001 - fix signature
    arrays = missing_parts.arrays(steps.design, steps.words)
    for adding in arrays:
        steps.do(adding)
    steps.do(WireStorage(steps.design_id, steps.words))
    return msg("Set up the volumes") if not arrays else msg("Add an array") if len(arrays) == 1 else msg("Add arrays")


def _add_witness(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:  # noqa: ARG001 - fix signature
    for adding in missing_parts.witness(steps.design, steps.words):
        steps.do(adding)
    return msg("Add a witness")


_set_replicated = set_all(VirtualMachine, "replicated", True, lambda what: msg("Replicate {what}", what=what))


def _replicate(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    """A VM with a partner at the standby site is protected by its application, which a replica can break."""
    clusters = clusters_of(steps.design)
    if any(clusters.standby_partners(vm) for vm in steps.design.vms if vm.id in subjects):
        return None
    return _set_replicated(steps, subjects)


UNSTRETCHED_FIXES: dict[str, MakeFix | None] = {
    **dict.fromkeys(("CL08", "CL10", "NE19", "QU03", "QU04", "QU05", "QU18", "ST17", "ST29", "ST45")),
    **dict.fromkeys(("QU02", "QU06", "QU08", "QU10", "MG03")),
    "QU01": _add_witness,
    "QU21": add_missing_nodes,
    "ST05": first_of(move_to_volumes, _complete_storage),
    "CL34": first_of(move_to_volumes, _complete_storage),
    "ST35": first_of(add_local_paths, _complete_storage),
    "SF01": first_of(cluster_vms, _complete_storage, _add_witness),
    "HR01": first_of(add_missing_nodes, add_lan),
    "HR05": _complete_storage,
    "HR07": _replicate,
    "HR08": _complete_storage,
}
"""By rule. None withdraws a remedy that only suits a stretched cluster."""
