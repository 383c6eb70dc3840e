"""Install and configure the Cluster Enabler in a design, as one command."""

from designer.base.texts import Message, msg
from designer.editing.cluster_enabler.services import EnablerChoices, default_choices
from designer.editing.cluster_enabler.suitability import is_managed
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.naming import free_id
from designer.editing.support.new_elements import new_group
from designer.model.array import MIRRORVIEW_FAMILIES, SRDF_FAMILIES, Array
from designer.model.design import Design
from designer.model.policy import EnablerProduct, EnablerSettings
from designer.model.project import Project
from designer.model.reference import limits
from designer.model.set_values import as_set
from designer.model.value_kind import ValueKind


class ConfigureEnabler(DesignCommand, frozen=True):
    """Install the service on all nodes and configure the selected groups; ``choices`` None takes the defaults.

    Applying it again changes only what is new. It does not look for obstacles: ask ``discover`` first.
    """

    choices: EnablerChoices | None = None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Configure Cluster Enabler")

    def _edit(self, design: Design) -> Design:
        """Refuse choices that name unknown services, LUNs or nodes."""
        return configured(design, self.choices)


def configured(design: Design, choices: EnablerChoices | None = None) -> Design:
    """Return the design as the wizard leaves it. A selected service that is not clustered gets a group."""
    choices = choices or default_choices(design)
    vms = {vm.id: vm for vm in design.vms}
    groups = {group.vm: group for group in design.groups}
    taken = set(design.by_id)
    for choice in (choice for choice in choices.groups if choice.selected):
        vm = design.vm(choice.vm)
        if vm.luns != choice.luns:
            vms[vm.id] = as_set(vm.evolve(luns=choice.luns), ValueKind.VOLUMES)
        if vm.id not in groups:
            groups[vm.id] = new_group(design, vm, free_id(f"group-{vm.id.removeprefix('vm-')}", taken))
            taken.add(groups[vm.id].id)
        if choice.preferred_owners != groups[vm.id].preferred_owners:
            groups[vm.id] = as_set(groups[vm.id], ValueKind.PREFERRED_OWNERS)
        groups[vm.id] = groups[vm.id].evolve(
            cluster_enabler_resource=True,
            disk_depends_on_enabler=True,
            policy=choice.policy,
            preferred_owners=choice.preferred_owners,
        )
    enabler = enabler_to_install(design)
    return design.evolve(
        nodes=tuple(node.evolve(cluster_enabler_installed=True) for node in design.nodes),
        vms=tuple(vms.values()),
        groups=tuple(groups.values()),
        cluster=design.cluster.evolve(enabler=enabler.evolve(policy=choices.policy or enabler.policy)),
    )


def enabler_to_install(design: Design) -> EnablerSettings:
    """Return the design's product; if it has none, the one for its arrays, in a release for its Windows version."""
    enabler = design.cluster.enabler
    if enabler.product is not EnablerProduct.NONE:
        return enabler
    families = {array.family for array in managed_arrays(design)}
    if not families or not (families <= MIRRORVIEW_FAMILIES or families <= SRDF_FAMILIES):
        return enabler
    product = EnablerProduct.SRDF_CE if families <= SRDF_FAMILIES else EnablerProduct.MIRRORVIEW_CE
    fitting = releases_for(design)
    keeps = not fitting or limits.enabler_release(enabler.version) in fitting
    return enabler.evolve(product=product, version=enabler.version if keeps else fitting[0].text)


def releases_for(design: Design) -> tuple[limits.EnablerRelease, ...]:
    """Return the releases that support the Windows version of every node, oldest first."""
    eras = {node.os for node in design.nodes}
    return tuple(release for release in limits.ENABLER_RELEASES if eras <= release.eras)


def managed_arrays(design: Design) -> tuple[Array, ...]:
    """Return the arrays that the product must drive: those with a pair to manage or a replication link."""
    held = {array for lun in design.luns if is_managed(lun) for array in lun.arrays}
    held |= {end for link in design.replication_links for end in (link.a, link.b)}
    return tuple(array for array in design.arrays if array.id in held)
