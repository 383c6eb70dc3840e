"""Add a backup by putting its repository into a site."""

from designer.base.texts import Message, msg
from designer.editing.layout.repository_places import with_repositories_placed
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import BACKUP
from designer.editing.support.lookups import in_design
from designer.editing.undo.command import BaseCommand
from designer.editing.undo.command_sharing import Sharing
from designer.infrastructure.backup.plan import Repository
from designer.model.backup import SOUND_POLICY, RepositoryPlace
from designer.model.design import Design
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.planning.repository_boxes import with_repository_boxes


class AddBackup(BaseCommand, frozen=True):
    """State the usual backup policy, with its first repository in this site, or else in the primary site.

    ``corner`` is where the repository is dropped. A design that has a policy already stays as it is.
    """

    design_id: str
    site_id: str | None = None
    corner: tuple[int, int] | None = None

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add backup")

    def new_id(self, project: Project) -> str:  # noqa: ARG002 - Command interface
        return Repository(self.site_id, is_copy=False).id

    def apply(self, project: Project) -> Project:
        design = project.design(self.design_id)
        if design.cluster.requirements.backup is not None:
            return project
        policy = SOUND_POLICY
        if self.site_id is not None and design.site(self.site_id).role is SiteRole.SECONDARY:
            policy = policy.evolve(repository_place=RepositoryPlace.SECONDARY)
        project = SetFact(self.design_id, BACKUP.id, policy).apply(project)
        return in_design(project, self.design_id, self._with_repositories)

    def _with_repositories(self, design: Design) -> Design:
        dropped = {self.site_id: self.corner} if self.site_id and self.corner else {}
        return with_repositories_placed(design, with_repository_boxes(design), dropped)
