"""Issue a version: keep the variants, the prices and the results as they are printed."""

from collections.abc import Iterable, Sequence

from designer.assets.translations import others_than, translator
from designer.base.texts import Message, msg
from designer.editing.commands.comparison import KeepBaseline
from designer.editing.undo.command import refusal
from designer.model.project_data.baseline import MAX_PRINTED, IssuedDocument, PrintedText
from designer.report.subject import DocumentSubject
from designer.report.versions.history import (
    content_fingerprint,
    issued_versions,
    next_version,
    printed_cost,
    printed_results,
)

_LONGEST_VERSION = 30


def issue_command(subject: DocumentSubject, version: str, date: str, changes: Sequence[Message | str]) -> KeepBaseline:
    """Raises ``EditRefused`` for a version that is empty, too long or was issued before."""
    project, version = subject.project, " ".join(version.split())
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
    issued = IssuedDocument(
        design=subject.design.id,
        customer=project.document.customer,
        author=project.document.author,
        fingerprint=content_fingerprint(project),
        prices=project.prices,
        cost=printed_cost(subject.assessment),
        results=_in_each_language(printed_results(subject.assessment).items()),
        changes=_in_each_language(("", line) for line in changes),
    )
    return KeepBaseline(version, date, issued=issued)


def _in_each_language(texts: Iterable[tuple[str, Message | str]]) -> tuple[PrintedText, ...]:
    languages = translator("en"), *others_than("en")
    rendered = [(key, it.language, it.render(text)) for key, text in texts for it in languages]
    if any(len(text) > MAX_PRINTED for _, _, text in rendered):
        raise refusal(
            "value-refused", msg("A line of the changes can have at most {most} characters.", most=MAX_PRINTED)
        )
    return tuple(PrintedText(key=key, language=language, text=text) for key, language, text in rendered)
