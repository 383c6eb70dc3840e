"""The last two slides: the risks that the client accepts, and what the client is asked to approve."""

from dataclasses import replace

from designer.base.texts import msg
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.report.content import Text
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.implementation import phase_names
from designer.report.sections.story.price import price_sentence
from designer.report.sections.story.told_risks import (
    ATTACK_KEY,
    displaced_risks,
    leading_risks,
    offered_risks,
    other_risks_text,
)
from designer.report.slides.deck import BODY_BOX, Slide, SlideText, SlideTopic
from designer.report.slides.frame import DETAIL_SIZE
from designer.report.slides.order_texts import decision_caveats
from designer.report.slides.typesetter import SlideTypesetter
from designer.report.slides.wording import SlideWording

_RISKS = Rect(BODY_BOX.x, 116, BODY_BOX.width, 380)
_ORDER = Rect(BODY_BOX.x, 116, BODY_BOX.width, 304)
_PHASES = Rect(BODY_BOX.x, 432, BODY_BOX.width, 56)
_WIDE_SPACE, _PHASE_GAP = 24.0, 10.0


def risks_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide | None:
    """The remedies and the lesser risks are left to the speaker's notes."""
    project, chosen = advice.evidence.project, advice.chosen
    paragraphs: list[SlideText] = []
    reworded = [risk for risk in displaced_risks(project, chosen) if wording.is_reworded(f"risks/{risk.key}")]
    for risk in (*leading_risks(project, chosen), *reworded):
        lines = wording.lines(f"risks/{risk.key}")
        paragraphs += [
            replace(typesetter.heading(line), has_bullet=True, space_before=_WIDE_SPACE) for line in lines[:1]
        ]
        paragraphs += [replace(typesetter.aside(line), is_indented=True, space_before=4) for line in lines[1:]]
    title = wording.title(SlideTopic.RISKS)
    if title is None or not paragraphs:
        return None
    for line in wording.lines("risks/other-tiers"):
        paragraphs.append(replace(typesetter.aside(line), space_before=_WIDE_SPACE))
    risks = typesetter.area(typesetter.frame.placed(_RISKS), paragraphs)
    return typesetter.slide(SlideTopic.RISKS, title, (risks,), _risk_notes(advice, wording))


def _risk_notes(advice: ClientAdvice, wording: SlideWording) -> list[Text]:
    project, chosen = advice.evidence.project, advice.chosen
    passage_by_key = {risk.key: f"summary/{risk.passage}" for risk in offered_risks(project, chosen)}
    notes: list[Text] = []
    for offered in leading_risks(project, chosen):
        if offered.is_own:
            notes += [offered.label, *wording.as_in_document(passage_by_key[offered.key], offered.text)]
    for risk in chosen.risks:
        if not risk.is_repetition:
            notes += wording.as_in_document(passage_by_key[risk.key], risk.sentence)
    if chosen.attack:
        notes += wording.as_in_document(passage_by_key[ATTACK_KEY], chosen.attack.explanation)
    elif chosen.link_need:
        notes.append(msg("Replication is not a backup: a deletion or ransomware reaches every copy."))
    remarks = other_risks_text(project, chosen)
    return notes + wording.as_in_document("summary/other-risks", remarks)


def decision_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide | None:
    title = wording.title(SlideTopic.DECISION)
    if title is None:
        return None
    request = wording.as_in_document("summary/decision", advice.request)
    paragraphs = _decision_paragraphs(advice, wording, request, typesetter)
    room = typesetter.frame.placed(_ORDER)
    is_too_long = typesetter.least_height(paragraphs, room.width) > room.height
    if is_too_long:
        # Half a decision can mean its opposite, so it is given whole or not at all.
        pointer = msg("The summary of the design document has the decision and its conditions.")
        paragraphs = _decision_paragraphs(advice, wording, [pointer], typesetter)
    names = phase_names(advice.chosen.design)
    phases = [(typesetter.heading(name, DETAIL_SIZE, Role.PRIMARY),) for name in names]
    steps = typesetter.panels(typesetter.frame.placed(_PHASES), _PHASE_GAP, phases)
    notes = [*wording.as_in_document("summary/recommendation", advice.recommendation), *request]
    for question in advice.to_confirm:
        notes += wording.as_in_document(f"summary/question-{question.name}", question.client_paragraph)
    for caveat in decision_caveats(advice):
        notes += wording.as_in_document("summary/reasons", caveat)
    slide = typesetter.slide(SlideTopic.DECISION, title, (typesetter.area(room, paragraphs), *steps), notes)
    return replace(slide, is_overfull=slide.is_overfull or is_too_long)


def _decision_paragraphs(
    advice: ClientAdvice, wording: SlideWording, request: list[Text], typesetter: SlideTypesetter
) -> list[SlideText]:
    """Say what is bought, what else the design depends on, what it costs, and what is asked."""
    order = [
        *wording.lines("decision/equipment"),
        *wording.lines("decision/conditions"),
        *wording.lines("decision/vendor-support"),
        *wording.as_in_document("summary/price", price_sentence(advice.evidence)),
        *wording.lines("decision/left-out"),
        *wording.lines("decision/to-confirm"),
    ]
    paragraphs = [typesetter.bullet(text) for text in order]
    if request != [advice.plain_approval]:  # which the title says
        for number, line in enumerate(request):
            paragraphs.append(
                replace(typesetter.heading(line, DETAIL_SIZE + 2), space_before=4 if number else _WIDE_SPACE)
            )
    return paragraphs + [
        replace(typesetter.aside(line), role=Role.FAILED) for line in wording.lines("decision/caveats")
    ]
