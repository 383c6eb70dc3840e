"""The command that states the distance between the two sites."""

from designer.base.texts import Message, msg
from designer.editing.commands.properties import with_setting
from designer.editing.support.design_command import DesignCommand
from designer.model.design import Design
from designer.model.project import Project
from designer.model.requirements import USUAL_DISTANCE_KM
from designer.planning.sizing.distance import with_site_distance


class SetDistance(DesignCommand, frozen=True):
    """0 km is one location, and None is not stated. The links follow, except in a length or latency that is set."""

    distance_km: int | None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set the distance between the sites")

    def _edit(self, design: Design) -> Design:
        if self.distance_km == USUAL_DISTANCE_KM:
            confirmed = sorted({*design.cluster.requirements.confirmed, "distance"})
            design = with_setting(design, "requirements.confirmed", confirmed)
        return with_site_distance(design, self.distance_km)
