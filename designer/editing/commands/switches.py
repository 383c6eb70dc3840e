"""The commands that add, move and cable switches, and those for the ports of a node."""

from designer.base.texts import Message, msg
from designer.editing.commands.connections import Connect
from designer.editing.commands.properties import SetProperty
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import captions, with_new
from designer.editing.undo.command import BaseCommand, refusal
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.labels.field_labels import field_label
from designer.model.link import NetworkLink
from designer.model.node import Node
from designer.model.project import Project
from designer.model.switch import Switch
from designer.planning.network.host_ports import next_port
from designer.planning.network.switching import further_switch, switch_row


class AddSwitch(DesignCommand, frozen=True):
    """Add a switch without cables at the right end of the site's row. The design must have a network layout."""

    site_id: str

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add a switch")

    def new_id(self, project: Project) -> str:
        return self._switch(project.design(self.design_id)).id

    def _edit(self, design: Design) -> Design:
        return with_new(design, [self._switch(design)])

    def _switch(self, design: Design) -> Switch:
        if design.network_layout is None:
            raise refusal("no-network-layout", msg("Choose a network layout first."))
        if not (design.nodes_in(self.site_id) or design.switches_in(self.site_id)):
            raise refusal("cannot-stand-there", msg("A switch needs a site with servers."))
        return further_switch(design, design.site(self.site_id))


class MoveSwitch(DesignCommand, frozen=True):
    """Draw the switch at this position of its site's row, counted from 0 at the left. No cable changes."""

    switch_id: str
    position: int

    def label(self, project: Project) -> Message:
        return msg("Move {what}", what=self._captions(project, self.switch_id))

    def _edit(self, design: Design) -> Design:
        before = [switch.id for switch in switch_row(design, design.switch(self.switch_id).site)]
        row = [key for key in before if key != self.switch_id]
        row.insert(self.position, self.switch_id)
        if row == before:
            return design
        elsewhere = [key for key in design.layout.switch_order if key not in row]
        return design.evolve(layout=design.layout.evolve(switch_order=(*elsewhere, *row)))


class ConnectSwitches(BaseCommand, frozen=True):
    """Join two switches: by a peer link within a site, and by a route between two sites."""

    design_id: str
    a: str
    b: str

    def label(self, project: Project) -> Message:
        design = project.design(self.design_id)
        return msg("Connect {a} and {b}", a=design.name_of(self.a), b=design.name_of(self.b))

    def apply(self, project: Project) -> Project:
        design = project.design(self.design_id)
        first, second = design.switch(self.a), design.switch(self.b)
        if first.site == second.site:
            _check_free_for_peer(design, first, second)
            return SetPeer(design.id, first.id, second.id).apply(project)
        link_id = self.new_id(project)
        project = Connect(design.id, first.site, second.site).apply(project)
        link = project.design(design.id).by_id[link_id]
        assert isinstance(link, NetworkLink)
        ends = (first.id, second.id) if link.a == first.site else (second.id, first.id)
        return SetProperty(design.id, link_id, "switches", ends).apply(project)

    def new_id(self, project: Project) -> str:
        """Return the id that the route will get; for a peer link, which has none, that of the second switch."""
        design = project.design(self.design_id)
        near, far = design.switch(self.a).site, design.switch(self.b).site
        return self.b if near == far else Connect(design.id, near, far).new_id(project)


def _check_free_for_peer(design: Design, first: Switch, second: Switch) -> None:
    for switch in (first, second):
        if switch.peer not in {None, first.id, second.id}:
            peer = design.name_of(switch.peer or "")
            raise refusal(
                "peer-twice",
                msg("{switch} already has a peer link to {peer}.", switch=switch.name, peer=peer),
                hint=msg("A switch can have only one peer. You can choose another peer in the switch's properties."),
            )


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


def cable_nodes(design: Design, node_ids: tuple[str, ...], switch_id: str) -> MacroCommand:
    """Plug each node's first free port into the switch. A node without a free port gets another one."""
    commands = []
    for node in map(design.node, node_ids):
        ports = list(node.ports)
        if all(port.switch for port in ports):
            ports.append(next_port(node, ()))
        free = next(at for at, port in enumerate(ports) if port.switch is None)
        ports[free] = ports[free].evolve(switch=switch_id)
        commands.append(SetProperty(design.id, node.id, "ports", tuple(ports)))
    name = msg("Connect {a} and {b}", a=captions(design, node_ids), b=design.name_of(switch_id))
    return MacroCommand(tuple(commands), name)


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
            raise refusal("port-in-use", msg("A server's last port cannot be removed."))
        nics = tuple(nic.evolve(port="") if nic.port == self.name else nic for nic in node.nics)
        project = SetProperty(design.id, node.id, "nics", nics).apply(project)
        return SetProperty(design.id, node.id, "ports", kept).apply(project)
