"""Commands for the architect's part of the document: chapter texts, their order, and the recommendation's reason."""

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.undo.command import BaseCommand, MergeKey
from designer.model.project import Project
from designer.model.project_data.authoring import ChapterText, Outline, StoredImage


@record
class SetChapterText(BaseCommand):
    """Set the Markdown of a chapter. Those of ``images`` that it names are stored, and unused ones dropped."""

    chapter: str
    markdown: str
    images: tuple[StoredImage, ...] = ()

    @property
    def merge_key(self) -> MergeKey:
        return ("chapter", self.chapter)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Edit the chapter's text")

    def apply(self, project: Project) -> Project:
        details = project.document
        text = details.text_of(self.chapter).evolve(markdown=self.markdown)
        return project.evolve(document=details.with_text(text).with_used_images(self.images))


@record
class ArrangeChapters(BaseCommand):
    """Replace the chapters and outlines, after one was added, removed, renamed, moved or switched off."""

    chapters: tuple[ChapterText, ...]
    outlines: tuple[Outline, ...]

    def label(self, project: Project) -> Message:
        more = sum(text.is_own for text in self.chapters) - sum(text.is_own for text in project.document.chapters)
        if more:
            return msg("Add chapter") if more > 0 else msg("Remove chapter")
        return msg("Arrange chapters") if self.chapters == project.document.chapters else msg("Rename chapter")

    def apply(self, project: Project) -> Project:
        details = project.document.evolve(chapters=self.chapters, outlines=self.outlines)
        return project.evolve(document=details.with_used_images())


@record
class ExplainRecommendation(BaseCommand):
    """Set the architect's reason for the recommended design."""

    reason: str

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Explain the recommendation")

    def apply(self, project: Project) -> Project:
        return project.evolve(recommendation_reason=self.reason)
