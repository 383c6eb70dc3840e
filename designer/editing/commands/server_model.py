"""The commands that give many nodes another server model."""

from enum import Enum, auto

from designer.base.texts import Message, msg
from designer.editing.support.design_command import DesignCommand
from designer.editing.undo.command import BaseCommand, refusing
from designer.model.design import Design
from designer.model.node import Node
from designer.model.project import Project
from designer.model.set_values import as_set
from designer.model.value_kind import ValueKind
from designer.planning.arithmetic.hardware import usual_hardware_era
from designer.planning.extent import oldest_era
from designer.planning.structure.era_change import with_servers_of

MODEL_FIELDS = ("sockets", "cores_per_socket", "threads_per_core", "memory_mib", "cpu_vendor", "cpu_family", "cpu_year")


class ServerScope(Enum):
    """The nodes that take a server model."""

    SITE = auto()
    VARIANT = auto()
    PROJECT = auto()


class UseServerModel(BaseCommand, frozen=True):
    """Copy a node's CPUs, memory, HBAs and preset. Ports and drives belong to a variant's cabling and storage."""

    design_id: str
    node_id: str
    scope: ServerScope

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set the server model")

    @refusing
    def apply(self, project: Project) -> Project:
        own = project.design(self.design_id)
        model = own.node(self.node_id)
        for design in project.designs if self.scope is ServerScope.PROJECT else (own,):
            if (nodes := tuple(self._like(model, node) for node in design.nodes)) != design.nodes:
                project = project.with_design(design.evolve(nodes=nodes))
        return project

    def _like(self, model: Node, node: Node) -> Node:
        if node.owned or (self.scope is ServerScope.SITE and node.site != model.site):
            return node
        of_hbas = ("hbas", "hba_rate_mbit") if model.hbas and node.hbas else ()
        node = node.with_fields_of(model, (*MODEL_FIELDS, "preset", *of_hbas))
        node = node.running(node.os, model.hardware_era)
        if ValueKind.CPU_FAMILY in model.set_values:
            node = as_set(node, ValueKind.CPU_FAMILY)
        return as_set(node, ValueKind.MEMORY, ValueKind.CPU)


class UseUsualServers(DesignCommand, frozen=True):
    """Replace the servers that are bought by those that a new design on this Windows version gets."""

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Use servers that suit the Windows version")

    def _edit(self, design: Design) -> Design:
        return with_servers_of(design, usual_hardware_era(oldest_era(design)))
