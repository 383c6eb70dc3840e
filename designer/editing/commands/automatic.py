"""The command that makes single values automatic."""

from collections.abc import Collection

from designer.base.texts import Message, msg
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import element_of
from designer.model.design import Design
from designer.model.node import CpuVendor, Node
from designer.model.project import Project
from designer.model.set_values import REPLICA_INTERVAL, Generated, ValueKey, as_automatic, with_each
from designer.model.value_kind import ValueKind
from designer.planning.arithmetic.hardware import hardware_of
from designer.planning.generate import generate_values


class MakeAutomatic(DesignCommand, frozen=True):
    """Give these values the numbers that are generated for them, and let them follow later edits."""

    values: tuple[ValueKey, ...]

    def label(self, project: Project) -> Message:
        if self.values == (REPLICA_INTERVAL,):
            return msg("Use an automatic replication interval")
        element_ids = dict.fromkeys(element_id for element_id, _ in self.values)
        return msg("Use automatic values for {what}", what=self._captions(project, *element_ids))

    def _edit(self, design: Design) -> Design:
        """Refuse unknown elements."""
        wanted = set(self.values)
        for element_id, kind in self.values:
            if (element_id, kind) != REPLICA_INTERVAL:
                element_of(design, element_id)

        def released(element: Generated) -> Generated:
            kinds = [kind for kind in element.set_values if (element.id, kind) in wanted]
            if isinstance(element, Node):
                element = _with_usual_cpu_settings(element, kinds)
            return as_automatic(element, *kinds)

        return generate_values(with_each(design, released), wanted)


def _with_usual_cpu_settings(node: Node, kinds: Collection[ValueKind]) -> Node:
    """Generating replaces no unusual CPU family, since an import may state it. Compatibility starts from off."""
    if ValueKind.CPU_FAMILY in kinds and not node.owned:
        family = hardware_of(node.hardware_era).cpu_family
        node = node.evolve(cpu_vendor=CpuVendor.INTEL, cpu_family=family, cpu_year=None, preset="")
    if ValueKind.COMPATIBILITY in kinds:
        node = node.evolve(processor_compatibility=False)
    return node
