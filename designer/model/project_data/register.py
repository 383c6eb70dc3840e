"""Registers of the document: requirements, constraints, assumptions, risks, decisions."""

from collections.abc import Iterable, Mapping
from enum import StrEnum
from typing import Self

from pydantic import Field, model_validator

from designer.base.frozen import Frozen
from designer.base.ids import IdText, check_unique
from designer.base.texts import Message, Translator, msg, msg_in
from designer.model.project_data.authoring import (
    MAX_MARKDOWN,
    ChapterText,
    Outline,
    OwnPassage,
    StoredImage,
    Template,
    check_images_fit,
)
from designer.model.project_data.text_basis import TextBasis


class RegisterKind(StrEnum):
    """Which register an entry belongs to."""

    REQUIREMENT = "requirement"
    CONSTRAINT = "constraint"
    ASSUMPTION = "assumption"
    RISK = "risk"
    DECISION = "decision"


KIND_TITLES: dict[RegisterKind, Message] = {
    RegisterKind.REQUIREMENT: msg("Requirement"),
    RegisterKind.CONSTRAINT: msg("Constraint"),
    RegisterKind.ASSUMPTION: msg("Assumption"),
    RegisterKind.RISK: msg("Risk"),
    RegisterKind.DECISION: msg("Decision"),
}
REQUIREMENT_ANSWER = msg_in("requirement", "Design response")
"""Label for a requirement's ``reason`` field: how the design meets it."""


class RegisterEntry(Frozen):
    """A register entry. Fields that its kind does not use stay empty.

    Decisions use ``date`` (YYYY-MM-DD or empty). The ``reason`` of a requirement is how it is met, and ``verified_by``
    names the test that shows it.
    """

    id: IdText
    kind: RegisterKind
    text: str = Field(min_length=1, max_length=4000)
    reason: str = Field(default="", max_length=4000)
    owner: str = Field(default="", max_length=120)
    priority: str = Field(default="", max_length=40)
    status: str = Field(default="", max_length=40)
    mitigation: str = Field(default="", max_length=4000)
    date: str = Field(default="", pattern=r"^(\d{4}-\d{2}-\d{2})?$")
    verified_by: str = Field(default="", max_length=400)


class DocumentStatus(StrEnum):
    """Approval status of the document. Only an issued version is printed as ``FINAL``; nobody enters that."""

    DRAFT = "draft"
    FOR_REVIEW = "for-review"
    FINAL = "final"


class Revision(Frozen):
    """An entry of the revision history; ``date`` as YYYY-MM-DD."""

    version: str = Field(max_length=40)
    date: str = Field(pattern=r"^\d{4}-\d{2}-\d{2}$")
    author: str = Field(default="", max_length=120)
    change: str = Field(default="", max_length=4000)


class Translation(Frozen):
    """A project text and its translation (``said``) into one language."""

    text: str = Field(min_length=1, max_length=MAX_MARKDOWN)
    language: str = Field(min_length=1, max_length=20)
    said: str = Field(min_length=1, max_length=MAX_MARKDOWN)


def translations_of(
    texts: Iterable[Message | str], written: Translator, others: Iterable[Translator]
) -> tuple[Translation, ...]:
    """Translate generated project texts from the language ``written`` into the others."""
    translations = []
    for text in texts:
        here = written.render(text)
        for other in others:
            translated = other.render(text)
            if translated != here:
                translations.append(Translation(text=here, language=other.language, said=translated))
    return tuple(translations)


class DocumentDetails(Frozen):
    """Cover page and document control data; ``date`` as YYYY-MM-DD or empty.

    ``translations`` let one project produce the document in several languages. They are keyed by source text, so
    editing a text drops its translations. ``summary`` states the need, and ``decision_asked`` what the client is asked
    to decide. ``chapters`` are shared by all document types; ``outlines`` arrange them for each. ``images``
    are those that the chapters show. With ``indicative_budget``, the client sees an estimated cost as a range.

    ``passages`` hold the architect's wording of generated text, which also comes before ``summary`` and
    ``decision_asked``. ``leading_risks`` are the keys of the risks for the summary and the slide; None leaves the
    choice to the program. The program's own choice follows them, except for the ``declined_risks``, so that a change
    of the design can still bring up a grave risk. ``text_bases`` show which of the architect's texts are to check.
    """

    title: str = Field(default="", max_length=200)
    customer: str = Field(default="", max_length=200)
    author: str = Field(default="", max_length=120)
    document_id: str = Field(default="", max_length=80)
    version: str = Field(default="0.1", max_length=40)
    date: str = Field(default="", pattern=r"^(\d{4}-\d{2}-\d{2})?$")
    status: DocumentStatus = DocumentStatus.DRAFT
    classification: str = Field(default="", max_length=80)
    summary: str = Field(default="", max_length=8000)
    revisions: tuple[Revision, ...] = ()
    translations: tuple[Translation, ...] = ()
    decision_asked: str = Field(default="", max_length=4000)
    chapters: tuple[ChapterText, ...] = ()
    outlines: tuple[Outline, ...] = ()
    template: Template = Template()
    images: tuple[StoredImage, ...] = ()
    indicative_budget: bool = False
    passages: tuple[OwnPassage, ...] = ()
    leading_risks: tuple[str, ...] | None = None
    declined_risks: tuple[str, ...] = ()
    text_bases: tuple[TextBasis, ...] = ()

    @model_validator(mode="after")
    def _check_unique(self) -> Self:
        check_unique(text.chapter for text in self.chapters)
        check_unique(outline.profile for outline in self.outlines)
        check_unique(f"{passage.name} ({passage.language})" for passage in self.passages)
        check_unique(image.name for image in self.images)
        return self

    @model_validator(mode="after")
    def _check_images_fit(self) -> Self:
        check_images_fit(self.images)
        return self

    def text_of(self, chapter: str) -> ChapterText:
        """Return the architect's text for a chapter; it is empty if there is none."""
        return next((text for text in self.chapters if text.chapter == chapter), None) or ChapterText(
            chapter=str(chapter)
        )

    def with_text(self, text: ChapterText) -> DocumentDetails:
        """Add or replace a chapter's text. An empty one is kept only for an own chapter."""
        by_chapter = {known.chapter: known for known in (*self.chapters, text)}
        return self.evolve(
            chapters=tuple(
                chapter for chapter in by_chapter.values() if chapter.is_own or chapter.title or chapter.markdown
            )
        )

    def with_passage(self, name: str, language: str, passage: OwnPassage | None) -> DocumentDetails:
        """Replace the wording of this passage in this language, or with None delete it."""
        passages = [known for known in self.passages if (known.name, known.language) != (name, language)]
        if passage is not None:
            passages.append(passage)
        return self.evolve(passages=tuple(sorted(passages, key=lambda known: (known.name, known.language))))

    @property
    def basis_by_key(self) -> dict[str, str]:
        return {text.key: text.basis for text in self.text_bases}

    def with_bases(self, basis_by_key: Mapping[str, str]) -> DocumentDetails:
        """Add or replace the bases of these texts."""
        bases = {**self.basis_by_key, **basis_by_key}
        return self.evolve(text_bases=tuple(TextBasis(key=key, basis=bases[key]) for key in sorted(bases)))

    def with_used_images(self, offered: Iterable[StoredImage] = ()) -> DocumentDetails:
        """Keep the images that a chapter, its translation or a passage names, of those stored and those offered."""
        known = {image.name: image for image in (*self.images, *offered)}
        texts = [text.markdown for text in self.chapters]
        texts += [translation.said for translation in self.translations if translation.text in texts]
        texts += [passage.text or "" for passage in self.passages]
        used = (image for name, image in known.items() if any(name in text for text in texts))
        return self.evolve(images=tuple(used))

    def own_words(self, language: str) -> dict[str, str]:
        """Return the translations into one language, by source text."""
        return {entry.text: entry.said for entry in self.translations if entry.language == language}

    def with_new_translations(self, added: Iterable[Translation]) -> DocumentDetails:
        """Add translations for texts that have none; existing ones are kept."""
        known = {(entry.text, entry.language) for entry in self.translations}
        return self.with_translations(entry for entry in added if (entry.text, entry.language) not in known)

    def with_translations(self, added: Iterable[Translation]) -> DocumentDetails:
        """Add translations, replacing those of the same text and language."""
        by_text = {(entry.text, entry.language): entry for entry in (*self.translations, *added)}
        return self.evolve(translations=tuple(by_text.values()))
