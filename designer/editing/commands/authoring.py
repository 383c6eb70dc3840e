"""Commands for the architect's part of the document: own wording, chapter texts and their order, risks, reasons."""

from designer.base.texts import Message, msg
from designer.editing.support.text_bases import can_become_outdated, passage_text_key
from designer.editing.undo.command import BaseCommand, MergeKey
from designer.model.project import Project
from designer.model.project_data.authoring import ChapterText, Outline, OwnPassage, StoredImage


class SetChapterText(BaseCommand, frozen=True):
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


class SetPassage(BaseCommand, frozen=True):
    """Store the wording of a generated passage in one language, or with None delete it.

    ``images`` are as above. ``basis`` is what the text is written for, if that is known.
    """

    name: str
    language: str
    passage: OwnPassage | None
    images: tuple[StoredImage, ...] = ()
    basis: str = ""

    @property
    def merge_key(self) -> MergeKey:
        return ("passage", self.name, self.language)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        if self.passage is None or self.passage.text is None:
            return msg("Use the generated text")
        return msg("Reword a passage") if self.passage.text else msg("Hide a passage")

    def apply(self, project: Project) -> Project:
        details = project.document.with_passage(self.name, self.language, self.passage).with_used_images(self.images)
        replaced_keys = {
            passage_text_key(old)
            for old in project.document.passages
            if (old.name, old.language) == (self.name, self.language)
        }
        details = details.evolve(text_bases=tuple(old for old in details.text_bases if old.key not in replaced_keys))
        if self.passage and self.basis and can_become_outdated(self.name, self.passage.text or "", project):
            details = details.with_bases({passage_text_key(self.passage): self.basis})
        return project if details == project.document else project.evolve(document=details)


class SetLeadingRisks(BaseCommand, frozen=True):
    """Choose the risks of the summary and the slide, by their keys and in order. None restores the program's choice.

    ``declined`` are those of the program's choice that are not to be printed.
    """

    keys: tuple[str, ...] | None
    declined: tuple[str, ...] = ()

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Choose the leading risks")

    def apply(self, project: Project) -> Project:
        details = project.document.evolve(leading_risks=self.keys, declined_risks=self.declined)
        return project if details == project.document else project.evolve(document=details)


class ArrangeChapters(BaseCommand, frozen=True):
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


class ExplainRecommendation(BaseCommand, frozen=True):
    """Set the architect's reason for the recommended design."""

    reason: str

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Explain the recommendation")

    def apply(self, project: Project) -> Project:
        return project.evolve(recommendation_reason=self.reason)
