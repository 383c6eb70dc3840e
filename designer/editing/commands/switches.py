"""The commands for the peer link and the speed of switches, and for the ports of a node."""

from designer.base.texts import Message, msg
from designer.editing.commands.properties import SetProperty
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import captions
from designer.editing.undo.command import BaseCommand, refusal
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.labels.field_labels import field_label
from designer.model.node import Node
from designer.model.project import Project
from designer.model.switch import Switch
from designer.planning.network.host_ports import next_port


class SetPeer(DesignCommand, frozen=True):
    """Set a switch's peer at both ends of the link; their former peers are left without one."""

    switch_id: str
    peer_id: str | None

    def label(self, project: Project) -> Message:
        what = self._captions(project, self.switch_id)
        return msg("Set {field} of {what}", field=field_label("peer"), what=what)

    def _edit(self, design: Design) -> Design:
        peers = {design.switch(self.switch_id).id: self.peer_id}
        if self.peer_id is not None:
            peers[design.switch(self.peer_id).id] = self.switch_id

        def linked(switch: Switch) -> Switch:
            return switch.evolve(peer=peers.get(switch.id, None if switch.peer in peers else switch.peer))

        return design.evolve(switches=tuple(map(linked, design.switches)))


def set_switch_speed(design: Design, switch: Switch, rate_mbit: object) -> MacroCommand:
    """Set the speed of the node ports on the switch and on its peer, since a team needs ports of one speed."""
    pair = {switch.id, switch.peer or switch.id}
    commands = tuple(
        SetProperty(design.id, node.id, f"ports.{at}.rate_mbit", rate_mbit)
        for node in design.nodes
        for at, port in enumerate(node.ports)
        if port.switch in pair
    )
    name = msg("Set {field} of {what}", field=msg("Port speed"), what=captions(design, (switch.id,)))
    return MacroCommand(commands, name, merge_key=("switch-speed", design.id, switch.id))


def recable(design: Design, node_ids: tuple[str, ...], path: str, switch_id: str) -> MacroCommand:
    """Plug the same port of each node into the switch; ``path`` is that of the port's switch."""
    commands = tuple(SetProperty(design.id, node_id, path, switch_id) for node_id in node_ids)
    return MacroCommand(commands, msg("Move the cable to {switch}", switch=design.name_of(switch_id)))


def add_port(design: Design, node: Node) -> MacroCommand:
    """Add a port to a node that has some."""
    ports = (*node.ports, next_port(node, design.switches_in(node.site)))
    return MacroCommand((SetProperty(design.id, node.id, "ports", ports),), msg("Add port"))


class RemovePort(BaseCommand, frozen=True):
    """Remove a port and its cable, unless an adapter has no other port. Adapters that preferred it stay on the team."""

    design_id: str
    node_id: str
    name: str

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Remove port")

    def apply(self, project: Project) -> Project:
        design = project.design(self.design_id)
        node = design.node(self.node_id)
        kept = tuple(port for port in node.ports if port.name != self.name)
        bound = [nic.network for nic in node.nics if [port.name for port in node.ports_of(nic)] == [self.name]]
        if bound:
            networks = tuple(map(design.name_of, bound))
            raise refusal(
                "port-in-use",
                msg("{port} is the only port for {networks}.", port=self.name, networks=networks),
                hint=msg("First choose another port for each adapter, or delete its network."),
            )
        if not kept:
            raise refusal("port-in-use", msg("A node's last port cannot be removed."))
        nics = tuple(nic.evolve(port="") if nic.port == self.name else nic for nic in node.nics)
        project = SetProperty(design.id, node.id, "nics", nics).apply(project)
        return SetProperty(design.id, node.id, "ports", kept).apply(project)
