"""What each architecture needs and allows, and what it keeps true after every edit."""

from dataclasses import dataclass
from typing import ClassVar

from designer.base.texts import Message, msg
from designer.editing.support.naming import free_id
from designer.editing.support.site_pools import with_following_drives
from designer.infrastructure.topology.carriers import management_network
from designer.model.architecture import Architecture
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.site import Site, SiteRole
from designer.model.workload import ResourceGroup
from designer.planning.arithmetic.packing import owners_by_turn
from designer.planning.extent import main_sites
from designer.planning.storage_choice import is_unstretched


@dataclass(frozen=True)
class StretchedEditing:
    """One cluster over two sites. The other architectures override what differs."""

    design: Design
    site_roles: ClassVar[tuple[SiteRole, ...]] = (SiteRole.PRIMARY, SiteRole.SECONDARY)
    wiring_label: ClassVar[Message] = msg("Set up the volumes and their replication")

    def settled(self, _before: Design) -> Design:
        """Return the design with what follows from the edit that made it."""
        return self.design

    def storage_sites(self) -> tuple[Site, ...]:
        """Return the sites that need an array or a pool."""
        return main_sites(self.design)

    def sites_using(self, _lun: LunPair) -> tuple[str, ...]:
        """Return the sites whose VMs can have a disk on the volume."""
        return tuple(site.id for site in self.design.sites)

    def replication_link_refusal(self) -> Message | None:
        return None

    def networks_beside(self, _twin: NetworkLink) -> tuple[str, ...]:
        """Return the networks of a further link between the same sites."""
        return tuple(network.id for network in self.design.networks)

    def routes_drawn_as(self, link: NetworkLink) -> list[NetworkLink]:
        """Return the other routes that the first one stands for. A later route stands only for itself."""
        first, *others = (route for route in self.design.network_links if {route.a, route.b} == {link.a, link.b})
        return others if first.id == link.id and all(route.rate_mbit == link.rate_mbit for route in others) else []


class _LocalEditing(StretchedEditing):
    """Each cluster keeps to its site. A single host is no cluster, and may use its own drives."""

    wiring_label = msg("Set up the volumes")

    def settled(self, before: Design) -> Design:
        is_new_cluster = len(before.nodes) == 1 < len(self.design.nodes) and not before.groups
        return with_following_drives(before, _with_roles(self.design) if is_new_cluster else self.design)

    def storage_sites(self) -> tuple[Site, ...]:
        return tuple(site for site in main_sites(self.design) if len(self.design.nodes_in(site.id)) > 1)


class OneSiteEditing(_LocalEditing):
    site_roles = (SiteRole.PRIMARY,)


class TwoClustersEditing(_LocalEditing):
    def settled(self, before: Design) -> Design:
        """Keep the owners, LUNs and host networks that were added or moved within their site."""
        design = super().settled(before)
        if (before.nodes, before.vms, before.groups) != (design.nodes, design.vms, design.groups):
            design = design.evolve(groups=tuple(_local(before, design, *entry) for entry in enumerate(design.groups)))
        if any(lun.r2 and lun.id not in before.by_id for lun in design.luns):
            design = design.evolve(luns=tuple(lun.evolve(r2=None, writable=None) for lun in design.luns))
        known = before.by_id.keys() if before.networks else set()
        if all(net.id in known for net in design.networks) and all(link.id in known for link in design.network_links):
            return design
        carried = (management.id,) if (management := management_network(design)) else ()
        return design.evolve(
            networks=tuple(net if net.id in known else net.evolve(stretched=False) for net in design.networks),
            network_links=tuple(
                link if link.id in known else link.evolve(networks=carried) for link in design.network_links
            ),
        )

    def sites_using(self, lun: LunPair) -> tuple[str, ...]:
        return (self.design.site_of(lun.r1.array),)

    def replication_link_refusal(self) -> Message:
        return msg(
            "In this variant, the two clusters replicate over the link between their sites. Connect the two sites "
            "instead."
        )

    def networks_beside(self, twin: NetworkLink) -> tuple[str, ...]:
        return twin.networks

    def routes_drawn_as(self, _link: NetworkLink) -> list[NetworkLink]:
        return []


_EDITING = {
    Architecture.ONE_SITE: OneSiteEditing,
    Architecture.STRETCHED: StretchedEditing,
    Architecture.TWO_CLUSTERS: TwoClustersEditing,
}


def editing_of(design: Design) -> StretchedEditing:
    return _EDITING[intended_architecture(design)](design)


def intended_architecture(design: Design) -> Architecture:
    """A stretched design counts as such before its second site is drawn."""
    return design.architecture if is_unstretched(design) else Architecture.STRETCHED


def _with_roles(design: Design) -> Design:
    """Make the VMs of a single host highly available when it becomes a cluster."""
    groups = list(design.groups)
    for turn, vm in enumerate(vm for vm in design.vms if design.group_of(vm.id) is None):
        owners = owners_by_turn([node.id for node in design.nodes], vm.node, turn)
        group = ResourceGroup(id=free_id(f"group-{vm.id}"[:64], design.by_id), name=vm.name, vm=vm.id)
        groups.append(group.evolve(preferred_owners=owners, possible_owners=owners))
    return design.evolve(groups=tuple(groups))


def _local(before: Design, design: Design, turn: int, group: ResourceGroup) -> ResourceGroup:
    """Drop the other site's owners. A list that named all of the VM's site, or is left behind there, gets all again."""
    home = design.node(design.vm(group.vm).node)
    nodes = [node.id for node in design.nodes_in(home.site)]
    former = {node.id for node in before.nodes if node.site == home.site}
    if not group.possible_owners:  # they were all removed
        group = group.evolve(preferred_owners=owners_by_turn(nodes, home.id, turn), possible_owners=tuple(nodes))
    if former == set(nodes) and group.named_owners <= former:
        return group

    def local(owners: tuple[str, ...]) -> tuple[str, ...]:
        kept = tuple(owner for owner in owners if owner in nodes)
        is_left_behind = home.id not in former or (len(kept) <= 1 and kept != owners)
        if not owners or not (is_left_behind or former.intersection(nodes).issubset(kept)):
            return kept
        return tuple(dict.fromkeys((*kept, *owners_by_turn(nodes, home.id, turn))))

    return group.with_hosts(local).evolve(
        preferred_owners=local(group.preferred_owners), possible_owners=local(group.possible_owners)
    )
