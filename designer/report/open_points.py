"""What to settle before a document is marked Final: open errors, placeholders and missing texts."""

import re
from collections.abc import Iterator

from designer.analysis.run import analyse
from designer.assessment.assess import assess
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.help.field_labels import field_label
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.register import RegisterKind
from designer.persistence.clock import local_date
from designer.report.chapter import Chapter
from designer.report.markdown import missing_images
from designer.report.outline import chapter_title, omitted_chapters, ordered_chapters
from designer.report.profile import Profile
from designer.report.subject import chosen_design, first_ranked_design, needs_ranking, unexplained_choice, waiver_day
from designer.report.user_texts import own_texts
from designer.report.wording.names import profile_of
from designer.report.wording.notices import outdated_text
from designer.report.wording.outdated import outdated_texts
from designer.report.wording.states import printed_fields

_PLACEHOLDER = re.compile(r"\b(?:TODO|TBD|TBC|FIXME|XXX+|DOPLNIT|(?i:lorem ipsum))\b|\?{3,}|\[(?:\.{3}|…)\]")
_CONTEXT = 30


@record
class OpenPoints:
    """The errors without a waiver, and the texts that are unfinished."""

    errors: tuple[Message, ...]
    placeholders: tuple[Message, ...]


def open_points(project: Project, profile: Profile, design_id: str | None = None, today: str = "") -> OpenPoints:
    """Check the document of all designs, or of ``design_id``. Waivers count on its date, or else ``today``."""
    first = _first(project, today) if design_id is None and needs_ranking(project) else None
    design = chosen_design(project, first) if design_id is None else project.design(design_id)
    errors: tuple[Message, ...] = ()
    if design is not None:
        day = waiver_day(project, today)
        errors = tuple(text for _, text in open_errors(design, day))
    unfinished = [*_missing(project), *placeholders_in(project, profile)]
    if design is not None:
        unfinished += map(outdated_text, outdated_texts(project, design.id))
    for passage in project.document.passages:
        if profile_of(passage.name) is profile:
            unfinished += placeholders_of(passage.text or "")
    if (unexplained := unexplained_choice(project, first)) is not None:
        unfinished.append(unexplained)
    return OpenPoints(errors, tuple(unfinished))


def open_errors(design: Design, date: str) -> Iterator[tuple[str, Message]]:
    """Yield the rule and the text of each error that has no waiver on that date."""
    for finding in analyse(design, date):
        if finding.is_open_error:
            yield finding.rule, msg("{rule}: {problem}", rule=finding.rule, problem=finding.message)


def favoured_instead(project: Project) -> Design | None:
    """Return the design that the comparison ranks first, if the architect recommends another one."""
    if project.recommended is None or len(project.designs) < 2:
        return None
    first = _first(project, local_date())
    return None if first is None or first.id == project.recommended else first


def _first(project: Project, today: str) -> Design | None:
    day = waiver_day(project, today)
    return first_ranked_design([assess(design, project, day) for design in project.designs])


def _missing(project: Project) -> Iterator[Message]:
    details = project.document
    for name in ("customer", "author"):  # the summary and the decision are generated if they are empty
        if not getattr(details, name).strip():
            yield msg("The field “{field}” is empty.", field=field_label(name))


def placeholders_in(project: Project, profile: Profile) -> Iterator[Message]:
    details = project.document
    omitted = omitted_chapters(details, profile)
    for key in ordered_chapters(details, profile):
        text, title = details.text_of(key), chapter_title(details, key)
        if key in omitted:
            continue
        if text.is_own and not text.markdown.strip():
            yield msg("The chapter “{title}” has no text and is left out.", title=title)
        for name in missing_images(text.markdown, details.images):
            yield msg("Missing image in the chapter “{title}”: {name}", title=title, name=name)
        for excerpt in _excerpts(f"{text.title}\n{text.markdown}"):
            yield msg("Placeholder in the chapter “{title}”: {excerpt}", title=title, excerpt=excerpt)
    for entry in project.registers:
        if entry.kind is RegisterKind.REQUIREMENT and not entry.reason and Chapter.REGISTERS not in omitted:
            yield msg("The requirement {id} has no design response.", id=entry.id)
    others = own_texts(project.evolve(document=details.evolve(chapters=(), summary="", decision_asked="")))
    for typed in (
        *printed_fields(details).values(),
        *others,
        details.document_id,
        details.version,
        details.template.company,
    ):
        yield from placeholders_of(typed)


def placeholders_of(typed: str) -> list[Message]:
    return [msg("Placeholder: {excerpt}", excerpt=excerpt) for excerpt in _excerpts(typed)]


def _excerpts(text: str) -> Iterator[str]:
    """Yield the surroundings of each line's first placeholder."""
    for line in text.splitlines():
        if match := _PLACEHOLDER.search(line):
            start, end = max(0, match.start() - _CONTEXT), match.end() + _CONTEXT
            yield ("…" if start else "") + line[start:end].strip() + ("…" if end < len(line) else "")
