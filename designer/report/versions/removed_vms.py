"""The VMs that an earlier version covered, and that have left the scope."""

from collections.abc import Iterable

from designer.editing.requirements.vms import by_name, differs
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.project_data.baseline import Baseline
from designer.report.versions.history import earlier_design


def removed_vm_names(versions: Iterable[Baseline], design: Design) -> set[str]:
    """Return the name of every VM that one of the versions had and the design has not."""
    names: set[str] = set()
    for version in versions:
        names.update(_removed_names(earlier_design(version, design), design))
    return names


def _removed_names(before: Design, after: Design) -> list[str]:
    """A VM that only served a standby site was never the client's, and one that was renamed is still there."""
    old = by_name(each_cluster(before)[0].vms)
    new = by_name(after.vms)
    newly_named = {vm.id: vm for key, vm in new.items() if key not in old}
    names = []
    for key, vm in old.items():
        successor = newly_named.get(vm.id)
        is_renamed = successor is not None and not differs(vm.evolve(name=successor.name), successor)
        if key not in new and not is_renamed:
            names.append(vm.name)
    return names
