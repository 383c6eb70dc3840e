"""Issue a version: keep the variants, the prices and the results as they are printed."""

from collections.abc import Collection, Iterable, Sequence

from designer import __version__
from designer.assets.translations import others_than, translator
from designer.base.texts import Message, Translator, msg
from designer.editing.commands.comparison import KeepBaseline
from designer.editing.commands.variants import RecommendDesign
from designer.editing.undo.command import refusal
from designer.model.project_data.baseline import MAX_PRINTED, IssuedDocument, PrintedText
from designer.report.chapter import Chapter
from designer.report.issued import content_fingerprint, issued_versions, next_version
from designer.report.languages import document_translators
from designer.report.subject import DocumentSubject
from designer.report.versions.change_rows import cells_of, group_of
from designer.report.versions.history import printed_budget, printed_cost, printed_estimates
from designer.report.versions.results import printed_results, result_values

_LONGEST_VERSION = 30


def issue_command(
    subject: DocumentSubject,
    version: str,
    date: str,
    changes: Sequence[Message | str],
    *,
    without: Collection[Chapter] = (),
    draft_languages: tuple[str, ...] = (),
) -> KeepBaseline:
    """Return the command that stars the subject's variant and records the version, with the options of its files.

    Raises ``EditRefused`` for a version that is empty, too long or was issued before.
    """
    # The star is part of what is printed, and so of the fingerprint.
    project = RecommendDesign(subject.design.id).apply(subject.project)
    version = " ".join(version.split())
    if not 0 < len(version) <= _LONGEST_VERSION:
        text = msg("Enter a version of at most {most} characters, such as 1.0.", most=_LONGEST_VERSION)
        raise refusal("version-invalid", text)
    if version.casefold() in (it.name.casefold() for it in issued_versions(project)):
        text = msg(
            "Version {version} has already been issued. The next is {next}.",
            version=version,
            next=next_version(project),
        )
        raise refusal("version-issued", text)
    plain = translator("en"), *others_than("en")
    knowing = document_translators(project.document, translator("en"))
    issued = IssuedDocument(
        design=subject.design.id,
        customer=project.document.customer,
        author=project.document.author,
        fingerprint=content_fingerprint(project),
        prices=project.prices,
        reliability=project.reliability,
        cost=printed_cost(subject.assessment, with_rest=not project.document.indicative_budget),
        budget=printed_budget(subject.assessment, with_budget=project.document.indicative_budget),
        estimates=printed_estimates(project),
        results=_rendered(plain, printed_results(subject.assessment).items()),
        result_values=result_values(subject.assessment),
        release=__version__,
        changes=_rendered(knowing, ((group_of(line), line) for line in changes)),
        is_alone=subject.is_alone,
        omitted_chapters=tuple(sorted(chapter.value for chapter in without)),
        draft_languages=draft_languages,
    )
    return KeepBaseline(version, date, issued=issued)


def _rendered(languages: Sequence[Translator], texts: Iterable[tuple[str, Message | str]]) -> tuple[PrintedText, ...]:
    return tuple(_printed(key, text, words) for key, text in texts for words in languages)


def _printed(key: str, line: Message | str, words: Translator) -> PrintedText:
    text = words.render(line)
    if len(text) > MAX_PRINTED:
        raise refusal(
            "value-refused", msg("A line of the changes can have at most {most} characters.", most=MAX_PRINTED)
        )
    printed = PrintedText(key=key, language=words.language, text=text)
    cells = tuple(map(words.render, cells_of(line)))
    return printed.evolve(cells=cells) if cells else printed
