"""The last slide: what the client is asked to approve.

Two panels give the reason and the price. Below them, what the client gets stands beside the open points and the
assumptions. The request closes the slide. The speaker's notes have the results of the open points, and all assumptions.
"""

from collections.abc import Iterator, Sequence
from copy import replace
from math import ceil

from designer.assessment.review.causes import review_causes
from designer.base.texts import msg, msg_n, sentences, sentences_in, with_full_stop, with_label
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.report.content import Text
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.headlines import as_sentence
from designer.report.sections.story.key_figures import cost_figure
from designer.report.sections.story.open_points import OPEN_POINTS, all_points
from designer.report.sections.story.price import price_sentence, printed_price
from designer.report.sections.story.questions import PLEASE_CONFIRM
from designer.report.slides.deck import PANEL_PADDING, Slide, SlideText, SlideTextBox, SlideTopic
from designer.report.slides.fitting import READABLE_SIZE
from designer.report.slides.frame import DETAIL_SIZE, NOTE_SIZE
from designer.report.slides.order_texts import equipment_texts
from designer.report.slides.typesetter import SlideTypesetter, below, side_by_side
from designer.report.slides.wording import SlideWording

_REASON_SIZE, _PRICE_SIZE = 20.0, 30.0
_GAP = 20.0
_PANELS_SHARE, _CLOSING_SHARE = 0.24, 0.3
"""The share of the slide's body that the panels take, and the most that the closing lines may take."""


def decision_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide | None:
    title = wording.title(SlideTopic.DECISION)
    if title is None:
        return None
    body = typesetter.frame.body
    if advice.evidence.is_review:  # it asks for nothing
        lists = _columns(body, wording, typesetter)
        return typesetter.slide(SlideTopic.DECISION, title, lists, _point_notes(advice, wording))
    request = wording.as_in_document("summary/decision", advice.request)
    closing = _closing(request, wording, typesetter)
    most_closing_height = _CLOSING_SHARE * body.height
    is_too_long = typesetter.least_height(closing, body.width) > most_closing_height
    if is_too_long:
        # Half a decision can mean its opposite, so it is given whole or not at all.
        pointer = msg("The summary of the design document has the decision and its conditions.")
        closing = _closing([pointer], wording, typesetter)
    closing_height = min(ceil(typesetter.height(closing, body.width)), most_closing_height)

    top = replace(body, height=_PANELS_SHARE * body.height)
    middle = below(top, body, _GAP)
    if closing:
        middle = replace(middle, height=middle.height - closing_height - PANEL_PADDING)
    parts = _panels(top, (_reason(advice, wording, typesetter), _price(advice, wording, typesetter)), typesetter)
    parts += _columns(middle, wording, typesetter)
    if closing:
        parts.append(typesetter.area(below(middle, body, PANEL_PADDING), closing))
    slide = typesetter.slide(SlideTopic.DECISION, title, parts, _notes(advice, wording, request))
    return replace(slide, is_overfull=slide.is_overfull or is_too_long)


def _reason(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> list[SlideText]:
    """The panel is small, so of a generated reason it has only the conclusion. The equipment is listed below it.

    A reason that names a missed target is given whole, since its conclusion speaks of every other target.
    """
    conclusion = advice.reason
    if conclusion and not advice.is_reason_qualified:
        conclusion = sentences_in(conclusion)[-1]
    return [typesetter.heading(line, _REASON_SIZE) for line in wording.as_in_document("summary/reasons", conclusion)]


def _price(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> list[SlideText]:
    price = printed_price(advice.evidence)
    if price is None or wording.has_own_text("summary/price"):
        lines = wording.as_in_document("summary/price", price_sentence(advice.evidence))
        return [typesetter.body(line, _REASON_SIZE) for line in lines]
    cost = cost_figure(price)
    meaning = replace(typesetter.aside(cost.meaning, NOTE_SIZE), space_before=4)
    return [typesetter.heading(cost.figure, _PRICE_SIZE, Role.PRIMARY), meaning]


def _panels(row: Rect, contents: Sequence[list[SlideText]], typesetter: SlideTypesetter) -> list[SlideTextBox]:
    """A panel whose text is hidden leaves its room to the other."""
    shown = [paragraphs for paragraphs in contents if paragraphs]
    if not shown:
        return []
    boxes = side_by_side(row, len(shown), _GAP)
    return [typesetter.panel(box, paragraphs) for box, paragraphs in zip(boxes, shown, strict=True)]


def _columns(room: Rect, wording: SlideWording, typesetter: SlideTypesetter) -> list[SlideTextBox]:
    """Leave out the last assumptions until the lists are readable. A list in the architect's words stays whole."""
    count = len(wording.lines("decision/assumed"))
    least_count = count if count and wording.is_reworded("decision/assumed") else 0
    for shown_count in range(count, least_count - 1, -1):
        columns = typesetter.columns(room, _GAP, _lists(wording, typesetter, shown_count))
        if all(paragraph.size >= READABLE_SIZE for column in columns for paragraph in column.paragraphs):
            break
    return columns


def _lists(wording: SlideWording, typesetter: SlideTypesetter, assumed_count: int) -> list[list[SlideText]]:
    equipment = [typesetter.bullet(line) for line in wording.lines("decision/equipment")]
    equipment += [typesetter.aside(line, NOTE_SIZE) for line in wording.lines("decision/left-out")]
    points = [typesetter.bullet(line) for line in wording.lines("decision/open-points")]
    assumptions = wording.lines("decision/assumed")
    assumed = [typesetter.bullet(line) for line in assumptions[:assumed_count]]
    omitted_count = len(assumptions) - assumed_count
    if omitted_count and assumed:
        more = msg_n("The design document lists {n} more.", "The design document lists {n} more.", omitted_count)
        assumed.append(typesetter.aside(more, NOTE_SIZE))
    elif omitted_count:  # the other lists need the whole width
        pointer = msg("Please also confirm the assumptions in the summary of the design document.")
        (points or equipment).append(typesetter.aside(pointer, NOTE_SIZE))

    lists = []
    for heading, paragraphs in (
        (msg("Equipment"), equipment),
        (OPEN_POINTS, points),
        (PLEASE_CONFIRM, assumed),
    ):
        if paragraphs:
            lists.append([typesetter.heading(heading, _REASON_SIZE, Role.PRIMARY), *paragraphs])
    return lists


def _closing(request: Sequence[Text], wording: SlideWording, typesetter: SlideTypesetter) -> list[SlideText]:
    paragraphs = [replace(typesetter.heading(line, DETAIL_SIZE), space_before=4) for line in request]
    return paragraphs + [replace(typesetter.aside(line), space_before=4) for line in wording.lines("decision/remarks")]


def _notes(advice: ClientAdvice, wording: SlideWording, request: Sequence[Text]) -> list[Text]:
    notes = [*wording.as_in_document("summary/recommendation", as_sentence(advice.headline)), *request]
    notes += wording.as_in_document("summary/price", price_sentence(advice.evidence))
    if not wording.has_own_text("slides/decision/equipment"):
        notes += equipment_texts(advice.chosen)
    return notes + _point_notes(advice, wording)


def _open_point_texts(advice: ClientAdvice) -> Iterator[Text]:
    if advice.evidence.is_review:
        for cause in review_causes(advice.chosen):
            yield sentences(with_full_stop(cause.title), cause.explanation, cause.remedy)
        return
    for point in all_points(advice.requirements):
        yield from (with_full_stop(with_label(line.subject, line.result)) for line in point.lines)
        yield with_full_stop(point.action)


def _point_notes(advice: ClientAdvice, wording: SlideWording) -> list[Text]:
    notes: list[Text] = []
    if not wording.has_own_text("summary/open-points") and not wording.has_own_text("slides/decision/open-points"):
        notes += _open_point_texts(advice)
    has_own_assumptions = wording.has_own_text("summary/assumed") or wording.has_own_text("slides/decision/assumed")
    if advice.evidence.assumptions and not has_own_assumptions:
        notes.append(msg("Please confirm or correct what we have assumed."))
        notes += (sentences(asked.question, asked.assumed) for asked in advice.questions)
    return notes
