"""Whether the options of a document leave it with the content that was issued.

An unedited project can still be printed in many ways, such as without its summary or with a further chapter. Only the
way in which it was issued is Final. The paper, a Word template and a slide master are the firm's stationery, and
change nothing that the document says about the design.
"""

from collections.abc import Collection

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.model.project import Project
from designer.model.project_data.baseline import IssuedDocument
from designer.model.project_data.register import DocumentDetails
from designer.report.chapter import SHEET_CHAPTERS, Chapter
from designer.report.issued import next_version, unedited_version
from designer.report.outline import printed_chapters
from designer.report.profile import Profile

ISSUED_PROFILES = (Profile.HLD, Profile.LLD)
"""The documents of a version, beside its slides and tables. The as-built document is written later."""


class ContentOptions(Struct, frozen=True):
    """What decides the content of the files, apart from the project and the variant.

    ``profiles`` are the documents that are written, and ``has_tables`` stands for the workbook.
    """

    language: str
    without: Collection[Chapter] = ()
    also: Collection[Chapter] = ()
    profiles: tuple[Profile, ...] = ISSUED_PROFILES
    has_tables: bool = True

    def give_content_of(self, issued: IssuedDocument, details: DocumentDetails) -> bool:
        """Whether files with these options hold what was issued. ``details`` are those of the unedited project."""
        if self.language in issued.draft_languages:
            return False
        omitted = [chapter for chapter in Chapter if chapter in issued.omitted_chapters]
        for profile in self.profiles:
            chapters = printed_chapters(details, profile, self.without, self.also)
            if profile not in ISSUED_PROFILES or chapters != printed_chapters(details, profile, omitted):
                return False
        return not self.has_tables or SHEET_CHAPTERS.intersection(self.without) == SHEET_CHAPTERS.intersection(omitted)


def other_content_notice(project: Project) -> Message | None:
    """Explain why a document is a draft although the project was not edited; None if it was."""
    version = unedited_version(project)
    if version is None:
        return None
    return msg(
        "This is a draft of version {next}, because its content differs from that of the issued version {version}.",
        next=next_version(project),
        version=version.name,
    )
