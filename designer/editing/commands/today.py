"""The commands that mark Today, and that link a variant to it."""

from designer.base.texts import Message, msg, sentences
from designer.editing.commands.variants import RecommendDesign
from designer.editing.support.variant_labels import free_label, is_named_by_shape
from designer.editing.today.record import as_change_of, as_today, as_unmarked, has_equipment_of
from designer.editing.undo.command import BaseCommand, refusal
from designer.editing.undo.command_sharing import Sharing
from designer.model.ownership import as_new_cluster
from designer.model.project import Project
lazy from designer.analysis.rules.resiliency import assumes_default_period

TODAY = msg("Today")
NOT_RECOMMENDABLE = msg("The variant marked as Today describes the existing cluster, so it cannot be recommended.")
NO_TODAY = msg("Mark another variant as Today first.")


class MarkToday(BaseCommand, frozen=True):
    """Mark a variant as Today, or none, and link the variants that have its storage product and its servers.

    Today loses its star, and takes ``label_text`` in place of an automatic label. The documents get the indicative
    budget, since an added cost can only be given in money.
    """

    design_id: str | None
    label_text: str = ""

    sharing = Sharing(is_complete=True)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change {what}", what=TODAY)

    def apply(self, project: Project) -> Project:
        if self.design_id == (project.today.id if project.today else None):
            return project
        project = project.evolve(designs=tuple(map(as_unmarked, project.designs)))
        if self.design_id is None:
            return project

        today = as_today(project.design(self.design_id))
        if self.label_text and is_named_by_shape(today):
            today = today.evolve(label=free_label(project, self.label_text))
        for design in project.designs:
            if design.id != today.id and has_equipment_of(design, today):
                project = project.with_design(as_change_of(design, today))
        if project.recommended == today.id:
            project = RecommendDesign(None).apply(project)
        return project.with_design(today).evolve(document=project.document.evolve(indicative_budget=True))


class LinkToToday(BaseCommand, frozen=True):
    """Let a variant change Today, or make it a new cluster that buys its equipment."""

    design_id: str
    changes_today: bool = True

    sharing = Sharing(is_complete=True)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change {what}", what=TODAY)

    def apply(self, project: Project) -> Project:
        """Refuse Today itself, and a project without Today."""
        design, today = project.design(self.design_id), project.today
        if today is None or design.is_today:
            raise refusal("today-missing", NO_TODAY, design.id)
        if design.changes_today == self.changes_today:
            return project
        return project.with_design(as_change_of(design, today) if self.changes_today else as_new_cluster(design))


def today_text(project: Project) -> Message:
    """Say what marking has done, since it also takes back the settings that the program had advised."""
    if project.today is None:
        return msg("No variant is marked as Today.")
    marked = msg(
        "{label} is the record of today. Settings that nobody entered are Windows' defaults.", label=project.today.label
    )
    linked = tuple(design.label for design in project.designs if design.changes_today)
    period = None
    if assumes_default_period(project.today):
        period = msg("The resiliency period is {period}\u00a0s.", period=project.today.cluster.resiliency.period_s)
    return sentences(marked, period, msg("Changes of it: {labels}.", labels=linked) if linked else None)
