"""The command that makes or removes the peer link of two switches."""

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.support.lookups import captions, design_for_label, in_design
from designer.editing.undo.command import MergeKey, refusing
from designer.help.field_labels import field_label
from designer.model.design import Design
from designer.model.project import Project
from designer.model.switch import Switch


@record
class SetPeer:
    """Set a switch's peer at both ends of the link; their former peers are left without one."""

    design_id: str
    switch_id: str
    peer_id: str | None

    @property
    def merge_key(self) -> MergeKey:
        return None

    def label(self, project: Project) -> Message:
        what = captions(design_for_label(project, self.design_id), (self.switch_id,))
        return msg("Set {field} of {what}", field=field_label("peer"), what=what)

    @refusing
    def apply(self, project: Project) -> Project:
        return in_design(project, self.design_id, self._changed)

    def _changed(self, design: Design) -> Design:
        peers = {design.switch(self.switch_id).id: self.peer_id}
        if self.peer_id is not None:
            peers[design.switch(self.peer_id).id] = self.switch_id

        def linked(switch: Switch) -> Switch:
            return switch.evolve(peer=peers.get(switch.id, None if switch.peer in peers else switch.peer))

        return design.evolve(switches=tuple(map(linked, design.switches)))
