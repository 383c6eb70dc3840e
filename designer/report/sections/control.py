"""Cover, document control and contents."""

import re

from designer.assets.translations import others_than
from designer.base.texts import Message, as_message, msg, msg_in, msg_n, sentences, with_commas, with_full_stop
from designer.drawing.diagram.legibility import fitting_scale
from designer.drawing.graphics.whole_names import with_shrunk_names
from designer.model.defaults.names import ENGLISH_NAMES, default_names_in
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.baseline import PrintedText
from designer.model.project_data.register import DocumentDetails, DocumentStatus
from designer.report.content import (
    Block,
    Callout,
    Column,
    Cover,
    PageBreak,
    Paragraph,
    Section,
    Table,
    TableOfContents,
    Text,
    Tone,
)
from designer.report.evidence import Evidence, cover_diagram
from designer.report.issued import issued_versions
from designer.report.profile import Profile, number_for
from designer.report.sections.by_architecture.base import ArchitectureWriter
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.single_rows import ended
from designer.report.terms import STATUS, date_text
from designer.report.versions.history import changed_recommendation
from designer.report.whole_figures import legible_at
from designer.resilience.evaluation.name_lists import abbreviated_list

_MOST_LINES = 2
_ROOM_TO_SIGN = "\u00a0\n\u00a0"

_COVER_PICTURE = (450.0, 250.0)
_PRINTED_PICTURE = (475.0, 300.0)
"""The room that the picture has on the cover, even below a long title."""
"""The least width and height of the picture on the cover, in points."""


def kind_of(evidence: Evidence, profile: Profile) -> Message:
    """Say what sort of document it is. The high-level design of Today designs nothing."""
    return msg("Review of the current state") if evidence.is_review and profile is Profile.HLD else profile.heading


def cover(evidence: Evidence, profile: Profile, date: Text) -> Cover:
    details = evidence.project.document
    chosen = evidence.chosen.design
    caption = (
        msg("Recommended variant: {label}", label=chosen.label)
        if evidence.project.recommended == chosen.id and evidence.is_comparison
        else msg("Variant {label}", label=chosen.label)
    )
    picture = with_shrunk_names(cover_diagram(evidence.chosen, *_COVER_PICTURE), evidence.ruler)
    picture = legible_at(picture, min(1.0, fitting_scale(picture.bounds, *_PRINTED_PICTURE)), evidence.ruler)
    return Cover(
        kind=kind_of(evidence, profile),
        title=title_of(evidence.project, evidence.chosen.design),
        customer=details.customer,
        picture=picture if picture.items else None,
        picture_caption=caption,
        facts=tuple((name, value) for name, value in _identity(details, profile, date) if value),
    )


def control_section(evidence: Evidence, date: Text, fingerprint: str) -> Section:
    """The revision history and the approvals; the cover has the document's identity."""
    approvals = (
        Column(msg("Review and approval"), share=2),
        Column(msg_in("person", "Name"), share=2, least=110),
        Column(msg("Date"), least=70),
        Column(msg("Signature"), least=130),
    )
    signatures = tuple((role, _ROOM_TO_SIGN, "", "") for role in (msg("Reviewed by"), msg("Approved by")))
    origin = msg(
        "The fingerprint {fingerprint} is a checksum of the design and the settings from which this document was "
        "written.",
        fingerprint=fingerprint,
    )
    blocks: tuple[Block, ...] = (
        *_sign_off_warning(evidence),
        _revision_history(evidence, date),
        Table(msg("Approval of this version"), approvals, signatures, origin if fingerprint else "", name="approval"),
    )
    return Section(msg("Document control"), blocks, plain=True)


def contents_section(profile: Profile) -> Section:
    """The chapters of the high-level design are short, so their sections are not listed."""
    return Section(msg("Contents"), (TableOfContents(1 if profile is Profile.HLD else 2), PageBreak()), plain=True)


def title_of(project: Project, subject: Design | None = None) -> Text:
    """Return the document title, falling back to the project title and then to a generic one.

    A new project's title says "cluster", so it gives way to one that is true of the ``subject``.
    """
    entered = project.document.title or project.title
    own = None if subject is None else writer_of(subject).phrases(subject).title
    if own is not None and (not entered or is_default_title(entered)):
        return own
    usual = {writer_of(design).usual_title for design in project.designs} or {msg("Two-site failover cluster")}
    return entered or (usual.pop() if len(usual) == 1 else ArchitectureWriter.usual_title)


def is_default_title(title: str) -> bool:
    """Whether it is the title that a new project has, in any language."""
    return any(title == names.document_title for names in (ENGLISH_NAMES, *map(default_names_in, others_than("en"))))


def watermark(details: DocumentDetails) -> Message | str:
    """Return the watermark text; a final document has none."""
    match details.status:
        case DocumentStatus.DRAFT:
            return msg("DRAFT")
        case DocumentStatus.FOR_REVIEW:
            return msg("FOR REVIEW")
        case DocumentStatus.FINAL:
            return ""


def _sign_off_warning(evidence: Evidence) -> tuple[Callout, ...]:
    """Warn if a final document still has errors without a waiver."""
    errors = [finding for finding in evidence.chosen.findings if finding.is_open_error]
    if evidence.project.document.status is not DocumentStatus.FINAL or not errors:
        return ()
    rules = tuple(dict.fromkeys(finding.rule for finding in errors))
    text = msg_n(
        "The design has {n} open error ({rules}). Resolve or formally accept it before signing.",
        "The design has {n} open errors ({rules}). Resolve or formally accept them before signing.",
        len(errors),
        rules=rules,
    )
    return (Callout(msg("Not ready for sign-off"), text, Tone.BAD, name="open-errors"),)


def _identity(details: DocumentDetails, profile: Profile, date: Text) -> tuple[tuple[Text, Text], ...]:
    return (
        (msg("Customer"), details.customer),
        (msg("Document"), number_for(profile, details.document_id)),
        (msg("Version"), details.version),
        (msg("Status"), STATUS[details.status]),
        (msg("Date"), date),
        (msg("Author"), details.author),
        (msg("Classification"), details.classification),
    )


def _revision_history(evidence: Evidence, date: Text) -> Table | Paragraph:
    title, rows = msg("Revision history"), _revisions(evidence, date)
    if len(rows) == 1:
        version, day, author, change = (None if text == "–" else text for text in rows[0])
        identity = with_commas(msg("Version {name}", name=version) if version else None, day, author)
        text = sentences(ended(identity) if version or day or author else None, ended(change) if change else None)
        return Paragraph(text, label=with_full_stop(title), name="revisions")
    columns = (
        Column(msg("Version")),
        Column(msg("Date")),
        Column(msg("Author")),
        Column(msg_in("column", "Change"), share=3),
    )
    return Table(title, columns, rows, name="revisions")


def _revisions(evidence: Evidence, date: Text) -> tuple[tuple[Text, ...], ...]:
    """List the entered revisions and the issued versions, and then this document if it is neither."""
    details = evidence.project.document
    versions = issued_versions(evidence.project)
    language = evidence.translator.language
    entered, names = {it.version: it.change for it in details.revisions}, {it.name for it in versions}
    rows: list[tuple[Text, ...]] = [
        (it.version, date_text(it.date), it.author, it.change) for it in details.revisions if it.version not in names
    ]
    for version in versions:
        if issued := version.issued:
            change = entered.get(version.name) or _brief(issued.changes_in(language)) or _first(version.name, rows)
            rows.append((version.name, date_text(version.date), issued.author, change))
    if not rows or details.version not in {"", *names, *entered}:
        change = changed_recommendation(evidence) or _first(details.version, rows) or STATUS[details.status]
        rows.append((details.version, date, details.author, change))
    return tuple(tuple(text or "–" for text in row) for row in rows)


def _first(version: str, earlier: list[tuple[Text, ...]]) -> Text:
    is_later = earlier or re.search(r"(?<![\d.])([1-9]\.0*[1-9]|[2-9]\b)", version)
    return "" if is_later else msg("Initial version")


def _brief(lines: tuple[PrintedText, ...]) -> Text:
    """Give a few changes in full, and of more the subjects. The client's requests come first among them."""
    if len(lines) <= _MOST_LINES:
        return " ".join(line.text for line in lines)
    opening = None if lines[0].cells else as_message(lines[0].text)
    if subjects := [line.cells[0] for line in lines if line.cells]:
        return sentences(opening, msg("Changed: {subjects}.", subjects=abbreviated_list(subjects)))
    return sentences(opening, msg("There are further changes."))
