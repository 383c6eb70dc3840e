"""How a design gets each architecture, and the targets that it is usually built for."""

from collections.abc import Callable, Sequence

from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.infrastructure.two_clusters.sizing import production_vms
from designer.model.architecture import Architecture
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.policy import ClusterSettings, Targets
from designer.model.site import Site, SiteRole
from designer.model.storage.product import StorageProduct
from designer.model.tiers import is_from_backup, tier_groups
from designer.model.workload import VirtualMachine
from designer.planning.extent import main_sites, oldest_era
from designer.planning.storage_choice import StorageChoice, is_unstretched
from designer.planning.structure import unstretched
from designer.planning.structure.local_vms import unmarked, with_confined

_OnStorage = Callable[[Design], Design]
_Vms = Callable[[Design], set[str]]


class StretchedStructure:
    """The defaults are those of a stretched cluster, from which the others are derived."""

    def with_sites(self, design: Design, words: DefaultNames) -> Design:
        """Give a single site a second one like itself. Raises ``DesignerError`` if a site is still missing."""
        if is_unstretched(design) and design.is_single_site and main_sites(design):
            design = unstretched.with_second_site(unstretched.with_roles(design), words)
        return _require_sites(design, SiteRole.PRIMARY, SiteRole.SECONDARY)

    def converted(self, before: Design, design: Design, choice: StorageChoice, on_storage: _OnStorage) -> Design:
        """Give ``design``, which is ``before`` with its sites, this architecture. ``on_storage`` changes its stores."""
        if not is_unstretched(before):
            return on_storage(design)
        changed = on_storage(unstretched.as_one_cluster(design))
        return _on_platform(changed, before, choice) if before.platform else changed

    def rival_sites(self, design: Design) -> tuple[Site, ...]:
        """Return the sites whose nodes vote in one quorum, so that either can outvote the other."""
        return tuple(main_sites(design))

    def with_copies(self, design: Design, confinable: _Vms, _separable: _Vms) -> Design:
        """Give the second site to the VMs that must survive, and take it from the others where that is possible."""
        return with_confined(design, confinable(design))

    def left_out_vms(self, design: Design) -> list[VirtualMachine]:
        """Return the VMs that lack the second site, and would get it from ``with_copies`` if they must survive."""
        return [vm for vm in design.vms if vm.kept_local]

    def released(self, design: Design) -> Design:
        """Give it back to all from which it was taken."""
        return with_confined(design, set())

    def with_usual_targets(self, cluster: ClusterSettings, *, has_cluster: bool = True) -> ClusterSettings:
        del has_cluster
        return cluster.evolve(targets=Targets(), quorum=cluster.quorum.evolve(automatic_failover_wanted=True))


class TwoClusterStructure(StretchedStructure):
    def rival_sites(self, _design: Design) -> tuple[Site, ...]:
        return ()

    def with_copies(self, design: Design, _confinable: _Vms, separable: _Vms) -> Design:
        if not tier_groups(design):
            return self.released(design)
        local = {vm.id for vm in production_vms(design) if vm.is_vm and is_from_backup(design, vm)}
        local = local & separable(design) if clusters_of(design).copies_volumes else local
        vms = (vm.evolve(kept_local=vm.id in local, replicated=vm.id not in local) for vm in design.vms)
        return design.evolve(vms=tuple(vms))

    def left_out_vms(self, design: Design) -> list[VirtualMachine]:
        """Without tiers, a VM that is not replicated is the architect's choice."""
        if not tier_groups(design):
            return super().left_out_vms(design)
        return [vm for vm in production_vms(design) if vm.is_vm and not vm.replicated]

    def released(self, design: Design) -> Design:
        return design.evolve(vms=tuple(map(unmarked, design.vms)))

    def converted(self, before: Design, design: Design, choice: StorageChoice, on_storage: _OnStorage) -> Design:
        """If it has two clusters already, its VMs and arrays stay."""
        changed = on_storage(design if design.replica else unstretched.with_vms_at(design, main_sites(design)[0]))
        changed = unstretched.with_replica(changed, unstretched.replica_settings(design, choice))
        changed = unstretched.with_own_disks(changed, frozenset(design.by_id if design.replica else ()))
        return _on_platform(changed, before, choice) if before.platform else changed

    def with_usual_targets(self, cluster: ClusterSettings, *, has_cluster: bool = True) -> ClusterSettings:
        targets = Targets(automatic_recovery=has_cluster, restart_on_site=has_cluster)
        return cluster.evolve(targets=targets, quorum=cluster.quorum.evolve(automatic_failover_wanted=False))


class OneSiteStructure(StretchedStructure):
    def rival_sites(self, _design: Design) -> tuple[Site, ...]:
        return ()

    def left_out_vms(self, design: Design) -> list[VirtualMachine]:
        del design
        return []

    def with_sites(self, design: Design, _words: DefaultNames) -> Design:
        return _require_sites(design, SiteRole.PRIMARY)

    def converted(self, before: Design, design: Design, choice: StorageChoice, on_storage: _OnStorage) -> Design:
        """The secondary site goes. If there is none, the VMs and arrays stay."""
        home, stays = main_sites(design)[0], design.is_single_site
        design = design if stays else unstretched.with_vms_at(design, home)
        if any(design.node(vm.node).site != home.id for vm in design.vms):
            message = msg("{site} has no server for the VMs.", site=home.name)
            raise DesignerError("storage-sites", message, subjects=(home.id,))
        changed = on_storage(design) if stays else unstretched.at_one_site(on_storage(design))
        changed = unstretched.with_own_disks(changed, frozenset(design.by_id if stays else ()))
        return _on_platform(changed, before, choice)

    def with_usual_targets(self, cluster: ClusterSettings, *, has_cluster: bool = True) -> ClusterSettings:
        targets = Targets(automatic_recovery=has_cluster, restart_on_site=has_cluster, covers_site_loss=False)
        return super().with_usual_targets(cluster).evolve(targets=targets)


_STRUCTURES = {
    Architecture.STRETCHED: StretchedStructure(),
    Architecture.TWO_CLUSTERS: TwoClusterStructure(),
    Architecture.ONE_SITE: OneSiteStructure(),
}
"""The one with the strictest targets first."""


def structure_of(subject: Design | StorageProduct) -> StretchedStructure:
    return _STRUCTURES[subject.architecture]


def with_reachable_targets(designs: Sequence[Design]) -> Sequence[Design]:
    """Drop from default targets what none of the variants of a new project is built for."""
    if not designs or any(design.is_stretched for design in designs):
        return designs
    strictest = min(map(structure_of, designs), key=list(_STRUCTURES.values()).index)
    has_cluster = any(len(each_cluster(design)[0].nodes) > 1 for design in designs)
    return [
        design.evolve(cluster=strictest.with_usual_targets(design.cluster, has_cluster=has_cluster))
        if design.cluster.has_default_targets
        else design
        for design in designs
    ]


def with_following_targets(design: Design, old: StorageProduct, new: StorageProduct) -> Design:
    """Give a design that has the usual targets of the ``old`` product those of the ``new`` one."""
    before, after = (structure_of(product).with_usual_targets(design.cluster) for product in (old, new))
    return design.evolve(cluster=after) if design.cluster == before != after else design


def _require_sites(design: Design, *roles: SiteRole) -> Design:
    if not all(map(design.site_with_role, roles)):
        message = msg(
            "To choose a storage product, {design} needs a primary and a secondary site.", design=design.label
        )
        raise DesignerError("storage-sites", message, subjects=(design.id,))
    return design


def _on_platform(design: Design, before: Design, choice: StorageChoice) -> Design:
    return design.evolve(platform=Platform(era=oldest_era(before), storage=choice.product.id))
