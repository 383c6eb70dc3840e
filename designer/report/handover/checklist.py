"""What the architect should look at before an export, and where.

The design's open points are printed for the client. The checklist is for the architect alone: missing prices,
placeholders, texts to check and the like.
"""

from collections.abc import Iterator, Sequence
from enum import Enum, auto

from msgspec import Struct

from designer.assessment.requirement_table.row import RowId
from designer.assessment.review.causes import review_causes
from designer.base.texts import Message, msg, sentences, with_full_stop, with_label
from designer.comparison.requirements import requirements_of
from designer.costs.bill import excluded_text
from designer.costs.lost_prices import quoted_in_other_size
from designer.costs.price_rows import price_rows
from designer.costs.total import exchange_rate_warning
from designer.editing.requirements.differences import differences
from designer.editing.requirements.like_for_like.unequal import unequal_equipment
from designer.editing.requirements.out_of_date import out_of_date_text
from designer.model.project_data.register import DocumentDetails
from designer.report.handover.concealments import concealments
from designer.report.issued import history, other_release_notice
from designer.report.placeholders import placeholders_in, placeholders_of
from designer.report.profile import Profile
from designer.report.stated_cost import stated_budget, stated_cost
from designer.report.subject import DocumentSubject, missing_reason_notice
from designer.report.word_only_pages import missing_pages_notice
from designer.report.wording.notices import check_text, outdated_text
from designer.report.wording.outdated import outdated_texts
from designer.report.wording.states import CheckReason, PassageState, printed_fields
lazy from designer.report.office.word.package import unknown_fields_notice


class CheckPlace(Enum):
    PROBLEMS = auto()
    PRICES = auto()
    REQUIREMENTS = auto()
    COMPARE = auto()
    SIMULATE = auto()
    DOCUMENT = auto()
    REASON = auto()
    VERSIONS = auto()
    PASSAGE = auto()
    TEXTS = auto()  # the list of all that were written for other requirements or another bill


class ChecklistItem(Struct, frozen=True):
    """``key`` is the kind of part, the fact or the passage to show at that place."""

    text: Message
    place: CheckPlace
    key: str = ""
    offers_budget: bool = False


def open_point_items(subject: DocumentSubject) -> tuple[ChecklistItem, ...]:
    """Quote each open point of the variant: its action, and the rows that ask for it. Today has its causes."""
    items = []
    if subject.design.is_today:
        for cause in review_causes(subject.assessment):
            place = CheckPlace.PROBLEMS if cause.findings else CheckPlace.REQUIREMENTS
            items.append(ChecklistItem(sentences(with_full_stop(cause.title), cause.remedy), place))
        return tuple(items)
    for point in requirements_of(subject.assessment).open_points:
        results = [with_full_stop(with_label(row.title, row.whole_result)) for row in point.rows]
        is_error = point.rows[0].id not in tuple(RowId)
        place = CheckPlace.PROBLEMS if is_error else CheckPlace.REQUIREMENTS
        items.append(ChecklistItem(sentences(with_full_stop(point.action), *results), place))
    return tuple(items)


def checklist(subject: DocumentSubject, passages: Sequence[PassageState] = ()) -> tuple[ChecklistItem, ...]:
    """List what to check. The ``passages`` and other texts come first, and then stale values."""
    items = [_check_item(state) for state in passages if state.is_to_check]
    outdated = outdated_texts(subject.project, subject.design.id)
    items += [ChecklistItem(outdated_text(typed), CheckPlace.TEXTS, typed.name) for typed in outdated]
    if notice := other_release_notice(subject.project):
        items.append(ChecklistItem(notice, CheckPlace.VERSIONS))
    items += _items(subject)
    for state in passages:
        items += [
            ChecklistItem(text, CheckPlace.PASSAGE, state.name) for text in placeholders_of(state.printed_own or "")
        ]
    for name, text in concealments(subject.project, subject.assessment, passages):
        items.append(ChecklistItem(text, CheckPlace.PASSAGE, name))
    return tuple(dict.fromkeys(items))  # equal parts, such as two routes, give equal items


def _check_item(state: PassageState) -> ChecklistItem:
    place = CheckPlace.TEXTS if state.check_reason is CheckReason.FACTS_CHANGED else CheckPlace.PASSAGE
    return ChecklistItem(check_text(state), place, state.name)


def _items(subject: DocumentSubject) -> Iterator[ChecklistItem]:
    project, designs = subject.project, [variant.design for variant in subject.variants]
    if subject.out_of_date:
        yield ChecklistItem(out_of_date_text(subject.out_of_date), CheckPlace.REQUIREMENTS)
    yield from _price_items(subject)
    for difference in differences(designs):
        text = msg("The variants differ. {difference}", difference=difference.text)
        yield ChecklistItem(text, CheckPlace.REQUIREMENTS, difference.fact)
    for unequal in unequal_equipment(designs):
        yield ChecklistItem(msg("The variants differ. {difference}", difference=unequal.text), CheckPlace.COMPARE)
    if notice := missing_reason_notice(subject):
        yield ChecklistItem(notice, CheckPlace.REASON)
    for warning in subject.scenarios.warnings:
        yield ChecklistItem(warning, CheckPlace.SIMULATE)
    yield from _text_items(subject)
    yield from _empty_field_items(project.document)
    yield from _template_items(project.document)
    own = {baseline.id for baseline in history(project)}
    if names := tuple(baseline.name for baseline in project.kept_baselines if baseline.id not in own):
        text = msg(
            "The project file holds versions of another design or customer, which are not printed: {names}.",
            names=names,
        )
        yield ChecklistItem(text, CheckPlace.VERSIONS)


def _text_items(subject: DocumentSubject) -> Iterator[ChecklistItem]:
    """A placeholder in a passage leads to that, and any other warning to the document."""
    project = subject.project
    names: dict[Message, str] = {}
    for name, typed in printed_fields(project.document).items():
        names |= dict.fromkeys(placeholders_of(typed), name)
    for text in placeholders_in(project, Profile.HLD):
        place = CheckPlace.PASSAGE if text in names else CheckPlace.DOCUMENT
        yield ChecklistItem(text, place, names.get(text, ""))


def _empty_field_items(details: DocumentDetails) -> Iterator[ChecklistItem]:
    """Our cover leaves an empty field out, but a firm's page keeps the words around it, such as "prepared by"."""
    if not details.template.word_styles:
        return
    for label, value in ((msg("Customer"), details.customer), (msg("Author"), details.author)):
        if not value.strip():
            text = msg("The field {field} is empty, which leaves a gap if your Word template prints it.", field=label)
            yield ChecklistItem(text, CheckPlace.DOCUMENT)


def _template_items(details: DocumentDetails) -> Iterator[ChecklistItem]:
    word_file = details.template.word_file
    if notice := missing_pages_notice(word_file, details.template.stationery):
        yield ChecklistItem(notice, CheckPlace.DOCUMENT)
    if word_file and (notice := unknown_fields_notice(word_file)):
        yield ChecklistItem(notice, CheckPlace.DOCUMENT)


def _price_items(subject: DocumentSubject) -> Iterator[ChecklistItem]:
    project = subject.project
    has_prices = bool(project.prices.items) or subject.assessment.cost is not None
    if has_prices and not project.document.indicative_budget and stated_budget(subject.assessment, with_budget=True):
        text = msg("Some prices are missing, so the documents give no amount for the whole design.")
        if quoted := stated_cost(subject.assessment, with_budget=False):
            text = msg(
                "Some parts have no price yet, so the documents give the cost as “{amount}”.", amount=quoted.text
            )
        yield ChecklistItem(text, CheckPlace.PRICES, offers_budget=True)
    if warning := exchange_rate_warning(project):
        yield ChecklistItem(warning, CheckPlace.PRICES)
    for row in price_rows(project):
        if row.not_counted:
            yield ChecklistItem(row.not_counted, CheckPlace.PRICES, row.kind)
    if excluded := excluded_text(subject.assessment.cost):
        yield ChecklistItem(excluded, CheckPlace.PRICES)
    for part in quoted_in_other_size(project, subject.design):
        text = msg(
            "The bill of materials has no price for the following item, because your price was for a different "
            "specification: {title}.",
            title=part.title,
        )
        yield ChecklistItem(text, CheckPlace.PRICES, part.kind)
