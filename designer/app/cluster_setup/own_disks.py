"""Find the sites without shared storage. A single host uses its own disks, whatever SAN or pool was chosen."""

from designer.drawing.by_architecture import architecture_look
from designer.model.design import Design
from designer.model.site import SiteRole


def own_disk_sites(design: Design) -> frozenset[SiteRole]:
    """Return the roles of the sites whose host the diagram shows on its own disks."""
    return frozenset(design.site(host.site).role for host in architecture_look(design).hosts_on_own_disks())


def has_only_own_disks(design: Design) -> bool:
    hosts = architecture_look(design).hosts_on_own_disks()
    return bool(hosts) and len(hosts) == len(design.nodes)
