"""Whether the options of a document leave it with the content that was issued.

An unedited project can still be printed in many ways: without its summary, with a further chapter, or between the pages
of another Word template. Only the way in which it was issued is Final. The paper, the styles and the slide master
change the look alone.
"""

import hashlib
from collections.abc import Collection

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.model.project import Project
from designer.model.project_data.baseline import IssuedDocument
from designer.model.project_data.register import DocumentDetails
from designer.report.chapter import Chapter
from designer.report.issued import next_version, unedited_version
from designer.report.outline import printed_chapters
from designer.report.profile import Profile
lazy from designer.report.office.word.stored_styles import kept_pages_text
lazy from designer.report.office.worksheets import SHEET_CHAPTERS

ISSUED_PROFILES = (Profile.HLD, Profile.LLD)
"""The documents of a version, beside its slides and tables. The as-built document is written later."""


class ContentOptions(Struct, frozen=True):
    """What decides the content of the files, apart from the project and the variant.

    ``profiles`` are the documents that are written, and ``has_tables`` stands for the workbook.
    """

    language: str
    without: Collection[Chapter] = ()
    also: Collection[Chapter] = ()
    word_template: bytes | None = None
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
        if self.has_tables and SHEET_CHAPTERS.intersection(self.without) != SHEET_CHAPTERS.intersection(omitted):
            return False
        return self._has_issued_word_pages(issued, details.template.word_file)

    def _has_issued_word_pages(self, issued: IssuedDocument, own_template: bytes | None) -> bool:
        if self.word_template is None or template_checksum(self.word_template) == issued.word_template:
            return True
        issued_pages = "" if own_template is None else kept_pages_text(own_template)
        return kept_pages_text(self.word_template) == issued_pages


def template_checksum(word_template: bytes | None) -> str:
    return "" if word_template is None else hashlib.sha256(word_template).hexdigest()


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
