"""The changes since the previous version: a line for each decision, and the full list."""

from designer.base.texts import Message, msg
from designer.comparison.diff.change_texts import altered_texts, element_text
from designer.comparison.diff.difference import Difference, difference
from designer.model.design import Design
from designer.model.project_data.baseline import Baseline
from designer.report.chapter import Chapter
from designer.report.content import Bullets, Paragraph, Section, Text
from designer.report.evidence import Evidence
from designer.report.subject import DocumentSubject
from designer.report.versions.change_lines import change_lines, earlier_design
from designer.report.versions.history import current_version, history


def changes_section(evidence: Evidence) -> Section | None:
    """An issued version prints the lines that were stored with it. None for a first version."""
    subject = _subject(evidence)
    version, previous = _versions(subject)
    if previous is None:
        return None
    if version is None or version.issued is None:
        return _section(Chapter.CHANGES, previous, change_lines(subject))
    lines = tuple(line.text for line in version.issued.changes if line.language == evidence.translator.language)
    return _section(Chapter.CHANGES, previous, lines) if lines else None


def all_changes_section(evidence: Evidence) -> Section | None:
    _, previous = _versions(_subject(evidence))
    if previous is None:
        return None
    after = evidence.chosen.design
    before = earlier_design(previous, after)
    return _section(Chapter.ALL_CHANGES, previous, _changes(difference(before, after), before, after))


def _subject(evidence: Evidence) -> DocumentSubject:
    variants = tuple(variant.assessment for variant in evidence.designs)
    return DocumentSubject(evidence.project, evidence.chosen.design, variants, None, None)


def _versions(subject: DocumentSubject) -> tuple[Baseline | None, Baseline | None]:
    """Return the version that the document is, unless it is a draft, and the one before."""
    version, earlier = current_version(subject), history(subject.project)
    earlier = earlier[: earlier.index(version)] if version else earlier
    return version, earlier[-1] if earlier else None


def _section(chapter: Chapter, previous: Baseline, lines: tuple[Text, ...]) -> Section:
    if not lines:
        same = msg("The elements and settings of the design are the same as in “{name}”.", name=previous.name)
        return Section(chapter.heading, (Paragraph(same),))
    return Section(chapter.heading, (Paragraph(_since(previous)), Bullets(lines)))


def _since(baseline: Baseline) -> Message:
    if baseline.issued:
        return msg("Changes since version {name}:", name=baseline.name)
    if not baseline.date:
        return msg("Changes since the baseline “{name}”:", name=baseline.name)
    return msg("Changes since the baseline “{name}” of {date}:", name=baseline.name, date=baseline.date)


def _changes(diff: Difference, before: Design, after: Design) -> tuple[Text, ...]:
    texts: list[Text] = []
    if diff.added:
        texts.append(msg("Added: {names}", names=_names(after, diff.added)))
    if diff.removed:
        texts.append(msg("Removed: {names}", names=_names(before, diff.removed)))
    return (*texts, *altered_texts(diff, before, after))


def _names(design: Design, elements: tuple[str, ...]) -> tuple[Text, ...]:
    """Return distinct names; a VM, its group and its LUN often share one."""
    return tuple(dict.fromkeys(element_text(design, element_id) for element_id in elements))
