"""The command that sets, changes or removes a design's network layout."""

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.support.layout_effects import with_carried_prices, with_carried_scenarios
from designer.editing.support.lookups import in_design
from designer.editing.support.stale_scenarios import without_stale_scenarios
from designer.editing.undo.command import MergeKey, refusing
from designer.model.design import Design
from designer.model.project import Project
from designer.model.switch import NetworkLayout
from designer.planning.network.layouts import with_network, without_network


@record
class SetNetworkLayout:
    """Cable every node by the layout. None removes the switches and ports, and keeps the networks and links."""

    design_id: str
    layout: NetworkLayout | None

    @property
    def merge_key(self) -> MergeKey:
        return None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Remove network layout") if self.layout is None else msg("Set network layout")

    @refusing
    def apply(self, project: Project) -> Project:
        changed = without_stale_scenarios(project, in_design(project, self.design_id, self._changed))
        before = project.design(self.design_id)
        return with_carried_scenarios(with_carried_prices(changed, before), before)

    def _changed(self, design: Design) -> Design:
        return without_network(design) if self.layout is None else with_network(design, self.layout)
