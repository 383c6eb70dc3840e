"""A design as it is before the Cluster Enabler is installed."""

from designer.model.design import Design


def unconfigured(design: Design) -> Design:
    """Return the design before the wizard: no service on any node and no resource in any group.

    The product stays selected, as the one to install.
    """
    bare = {"cluster_enabler_resource": False, "disk_depends_on_enabler": False}
    return design.evolve(
        nodes=tuple(node.evolve(cluster_enabler_installed=False) for node in design.nodes),
        groups=tuple(group.evolve(**bare) for group in design.groups),
    )
