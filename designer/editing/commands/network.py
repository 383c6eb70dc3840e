"""The commands that choose a design's network layout, its SAN, and what carries its replication."""

from collections.abc import Callable
from functools import partial

from designer.base.texts import Message, msg
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.layout_effects import with_carried_scenarios
from designer.editing.support.lookups import in_design
from designer.editing.support.replication_carrier import with_carrier
from designer.editing.undo.command import BaseCommand, refusal
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.link import SanProtocol
from designer.model.project import Project
from designer.model.switch import NetworkLayout
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate_values
from designer.planning.network.layouts import with_network, with_san, without_network
from designer.planning.network.san import iscsi_misfit
from designer.planning.platforms import platform_of


class SetNetworkLayout(BaseCommand, frozen=True):
    """Cable every node by the layout. None removes the switches and ports, and keeps the networks and links."""

    design_id: str
    layout: NetworkLayout | None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Remove network layout") if self.layout is None else msg("Set network layout")

    def apply(self, project: Project) -> Project:
        return _recabled(project, self.design_id, partial(with_chosen_layout, layout=self.layout))


class SetSan(BaseCommand, frozen=True):
    """Let the nodes reach the arrays over Fibre Channel or iSCSI. A design without switches gets them for iSCSI."""

    design_id: str
    protocol: SanProtocol

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change the SAN to {protocol}", protocol=name_of_choice(self.protocol))

    def apply(self, project: Project) -> Project:
        """Refuse iSCSI for a product that does not have it."""
        reason = iscsi_misfit(platform_of(project.design(self.design_id)).product)
        if self.protocol is SanProtocol.ISCSI and reason is not None:
            raise refusal("storage-misfit", reason, self.design_id)
        return _recabled(project, self.design_id, partial(with_chosen_san, protocol=self.protocol))


class SetReplicationCarrier(DesignCommand, frozen=True):
    """Put a replication link on the routes between the sites, or give it circuits of its own."""

    link_id: str
    on_routes: bool

    def label(self, project: Project) -> Message:
        what = self._captions(project, self.link_id)
        if self.on_routes:
            return msg("Carry {what} over the routes", what=what)
        return msg("Give {what} dedicated circuits", what=what)

    def _edit(self, design: Design) -> Design:
        if (after := with_carrier(design, self.link_id, on_routes=self.on_routes)) is None:
            reason = msg(
                "To share the routes between the sites, this link must use an IP protocol. It also needs a "
                "replication network, and switches at both sites."
            )
            raise refusal("carrier-fixed", reason, self.link_id)
        return after


def with_chosen_layout(design: Design, layout: NetworkLayout | None) -> Design:
    return _with_new_circuits(design, without_network(design) if layout is None else with_network(design, layout))


def with_chosen_san(design: Design, protocol: SanProtocol) -> Design:
    if design.san is not protocol:
        design = design.evolve(has_chosen_fibre_channel=protocol is SanProtocol.FC)
    return _with_new_circuits(design, with_san(design, protocol))


def _recabled(project: Project, design_id: str, change: Callable[[Design], Design]) -> Project:
    return with_carried_scenarios(in_design(project, design_id, change), project.design(design_id))


def _with_new_circuits(before: Design, changed: Design) -> Design:
    """Size the automatic replication links whose protocol has changed."""
    protocols = {link.id: link.protocol for link in before.replication_links}
    links = [link for link in changed.replication_links if protocols.get(link.id) is not link.protocol]
    return generate_values(changed, [(link.id, ValueKind.BANDWIDTH) for link in links])
