"""The address plan chapter: IP addresses of the nodes, the cluster and the VMs."""

from collections.abc import Iterator, Sequence

from designer.base.texts import msg
from designer.help.role_texts import role_kind_name
from designer.model.design import Design
from designer.model.link import Network
from designer.model.node import Node
from designer.report.content import Block, Cell, Column, Row, Section, Table, Text
from designer.report.evidence import AnalysedDesign
from designer.topology.address_plan import claims_of

_NETWORKS_ABREAST = 4
_ROOM_TO_WRITE = 84.0
"""The width of a handwritten address, in points."""


def addresses_section(studied: AnalysedDesign, *, by_hand: bool = False) -> Section | None:
    """The address tables; None if no address was entered.

    ``by_hand`` leaves blank cells for missing addresses, for the as-built document.
    """
    design = studied.design
    if not design.nodes or (next(claims_of(design), None) is None and not by_hand):
        return None
    return Section(msg("Address plan"), tuple(_blocks(design, "" if by_hand else "–")))


def _blocks(design: Design, gap: str) -> Iterator[Block]:
    for start in range(0, len(design.networks), _NETWORKS_ABREAST):
        yield _on_networks(design, design.networks[start : start + _NETWORKS_ABREAST], gap)
    named = [(design.cluster.name, msg("Cluster"), design.cluster.access_point.address)]
    named += [(vm.name, msg("VM"), vm.address) for vm in design.vms if vm.is_vm]
    named += [(vm.network_name or vm.name, role_kind_name(vm.kind), vm.address) for vm in design.vms if not vm.is_vm]
    rows: tuple[Row, ...] = tuple(
        (Cell(name, strong=True), kind, own or gap) for name, kind, own in named if own or not gap
    )
    if rows:
        columns = Column(msg("Name")), Column(msg("Type")), Column(msg("IP address"), share=2, least=_ROOM_TO_WRITE)
        yield Table(msg("Client access addresses"), columns, rows)


def _on_networks(design: Design, networks: Sequence[Network], gap: str) -> Table:
    """One row per node and one column per network, with the subnets in the first row."""
    subnets: Row = (Cell(msg("Subnet")), *(network.subnet or gap for network in networks))
    rows = [_addresses(node, networks, gap) for node in design.nodes]
    columns = (Column(msg("Node")), *(Column(network.name, least=_ROOM_TO_WRITE) for network in networks))
    return Table(msg("Node addresses"), columns, (subnets, *rows))


def _addresses(node: Node, networks: Sequence[Network], gap: str) -> Row:
    """A dash means that the node has no adapter on that network."""
    given = {nic.network: nic.address or gap for nic in node.nics}
    cells: tuple[Text, ...] = tuple(given.get(network.id, "–") for network in networks)
    return (Cell(node.name, strong=True), *cells)
