"""The moves and events that differ between the architectures."""

from collections.abc import Iterable

from designer.base.texts import Message, msg
from designer.engine.standard_scenarios.offer import AD_HOC_ID
from designer.infrastructure.topology.down import Down
from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.cluster.votes import count_votes, initial_votes
from designer.resilience.failover.options import choose_node_apart, designed_neighbours


class OneSiteScenarios:
    links_title = msg("The LAN")
    impossible_losses = frozenset({LossKind.FAILOVER, LossKind.RACE, LossKind.FABRIC_SHARED})

    def racing_sites(self, _design: Design) -> list[str]:
        """Return the sites that race for the witness when the LAN fails, the usual winner first."""
        return []

    def usual_targets(self, design: Design, home: str, nodes: Iterable[str]) -> list[str]:
        """Return those of the nodes that a move from ``home`` usually goes to."""
        return [node for node in nodes if node != home and design.node(node).site == design.node(home).site]

    def target_for(self, design: Design, role: VirtualMachine, nodes: Iterable[str]) -> str | None:
        """Return the first of the role's usual targets, honouring anti-affinity."""
        targets = self.usual_targets(design, role.node, nodes)
        return choose_node_apart(design, role, targets, designed_neighbours(design))

    def move_of(self, design: Design, role: VirtualMachine) -> Scenario | Message:
        """Return the role's usual move, live for a VM, or why it has none."""
        group, nodes = design.group_of(role.id), (node.id for node in design.nodes)
        owners = () if group is None else group.hosts_among((*group.preferred_owners, *nodes))
        if (target := self.target_for(design, role, owners)) is None:
            return self._no_target(role)
        move = Action(kind=ActionKind.MIGRATE if role.is_vm else ActionKind.MOVE, target=role.id, to=target)
        return Scenario(id=AD_HOC_ID, name=role.name, sequence=(move,))

    def _no_target(self, role: VirtualMachine) -> Message:
        return msg("{name} has no other possible owner.", name=role.name)


class StretchedScenarios(OneSiteScenarios):
    impossible_losses = frozenset({LossKind.FAILOVER})

    def racing_sites(self, design: Design) -> list[str]:
        without_lan = Down(links=frozenset(link.id for link in design.network_links))
        quorum = count_votes(design, initial_votes(design), without_lan)
        return [design.node(nodes[0]).site for nodes in quorum.winners] if quorum.is_race else []

    def usual_targets(self, design: Design, home: str, nodes: Iterable[str]) -> list[str]:
        return [node for node in nodes if design.node(node).site != design.node(home).site]

    def _no_target(self, role: VirtualMachine) -> Message:
        return msg("{name} has no possible owner at another site.", name=role.name)


class TwoClustersScenarios(OneSiteScenarios):
    links_title = msg("The link between the sites")
    impossible_losses = frozenset({LossKind.RACE, LossKind.FABRIC_SHARED})

    def move_of(self, design: Design, _role: VirtualMachine) -> Scenario:
        return Scenario(id=AD_HOC_ID, name=design.label, sequence=(Action(kind=ActionKind.PLANNED_FAILOVER),))


_SCENARIOS = {
    Architecture.ONE_SITE: OneSiteScenarios(),
    Architecture.STRETCHED: StretchedScenarios(),
    Architecture.TWO_CLUSTERS: TwoClustersScenarios(),
}


def scenarios_of(design: Design) -> OneSiteScenarios:
    return _SCENARIOS[design.architecture]
