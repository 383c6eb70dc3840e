"""Take a volume's second copy away, and give it back (docs/storage/README.md#a-volume-without-a-second-copy)."""

from collections import Counter

from designer.base.texts import Message, msg
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import with_licences_for
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import with_element
from designer.editing.undo.command import Command, refusal
from designer.infrastructure.storage.follow_vms import reversed_pair
from designer.infrastructure.storage.lookup import kind_of
from designer.model.array import LunCopy, LunPair, PairState
from designer.model.design import Design
from designer.model.project import Project
from designer.model.set_values import as_automatic
from designer.model.value_kind import ValueKind
from designer.planning.platforms import platform_of
from designer.planning.sizing.csv_packing import with_fitting_logs
from designer.resilience.evaluation.name_lists import named


class SetSecondCopy(DesignCommand, frozen=True):
    """Replicate the volumes with the design's product, or leave each with one copy. Their VMs stay on them.

    ``lost_store`` is the array or pool whose copy goes. Without it, the copy stays that the VMs use.
    """

    lun_ids: tuple[str, ...]
    is_wanted: bool
    lost_store: str = ""

    def label(self, project: Project) -> Message:
        what = self._captions(project, *self.lun_ids)
        if self.is_wanted:
            return msg("Replicate {what} to the other site", what=what)
        return msg("Remove the second copy of {what}", what=what)

    def _edit(self, design: Design) -> Design:
        """Refuse unknown volumes, and a copy for one whose store replicates with no other."""
        after = design
        for lun in map(design.lun, self.lun_ids):
            if self.is_wanted and lun.r2 is None:
                mirrored = _mirrored(after, lun)
                after = with_licences_for(with_element(after, mirrored), mirrored)
            elif not self.is_wanted and lun.r2 is not None:
                lost_store = self.lost_store or lun.other_store(_used_store(design, lun))
                after = with_element(after, _without_copy(lun, lost_store))
        return design if after is design else with_fitting_logs(after)


class RemoveUnusedVolumes(RemoveElements, frozen=True):
    """Remove volumes, but refuse while VMs have their disks on them."""

    def _edit(self, design: Design) -> Design:
        for lun in map(design.lun, self.element_ids):
            if user_ids := [vm.id for vm in design.vms_using(lun.id)]:
                reason = msg(
                    "{lun} holds the disks of {vms}. Move them to another volume first.",
                    lun=lun.name,
                    vms=named(design, user_ids),
                )
                raise refusal("volume-in-use", reason, lun.id)
        return super()._edit(design)


def delete_command(design: Design, element_ids: tuple[str, ...], clicked_store: str = "") -> Command:
    """Return what Delete does. Of replicated volumes that were clicked on one store, only that copy goes."""
    luns = [lun for lun in design.luns if lun.id in element_ids]
    if len(luns) < len(element_ids):
        return RemoveElements(design.id, element_ids)
    if all(lun.r2 is not None and clicked_store in lun.arrays for lun in luns):
        return SetSecondCopy(design.id, element_ids, is_wanted=False, lost_store=clicked_store)
    return RemoveUnusedVolumes(design.id, element_ids)


def partner_store(design: Design, lun: LunPair) -> str | None:
    """Return the array or pool with which that of the volume's first copy replicates."""
    for link in design.replication_links:
        if lun.r1.array in {link.a, link.b}:
            return link.b if link.a == lun.r1.array else link.a
    return None


def _mirrored(design: Design, lun: LunPair) -> LunPair:
    partner = partner_store(design, lun)
    if partner is None or not design.is_stretched:
        raise refusal("no-partner", msg("Draw a replication link between the arrays."), lun.id)
    second = LunCopy(array=partner, size_gib=lun.r1.size_gib)
    pair = lun.evolve(r2=second, technology=platform_of(design).product.technology)

    # Active-active arrays must prefer the same side for all volumes (ST39).
    model = next((other for other in design.luns if other.arrays == pair.arrays), pair)
    if not kind_of(design, pair).has_one_source and model.writable_array == partner:
        return reversed_pair(pair)
    return pair


def _used_store(design: Design, lun: LunPair) -> str:
    """Return the store that is written to. Where both are, it is the one at the site with more of the volume's VMs."""
    if kind_of(design, lun).has_one_source:
        return lun.writable_array
    vms_by_site = Counter(design.node(vm.node).site for vm in design.vms_using(lun.id))
    stores = (lun.writable_array, lun.other_store(lun.writable_array))
    return max(stores, key=lambda store_id: vms_by_site[design.array(store_id).site])


def _without_copy(lun: LunPair, store_id: str) -> LunPair:
    kept = next(copy for copy in lun.copies if copy.array != store_id)
    single = lun.evolve(
        r1=kept, r2=None, writable=None, state=PairState.SYNCHRONIZED, stale_s=0, consistency_group=None
    )
    return as_automatic(single, ValueKind.DIRECTION)
