"""The slide on the risks that the client accepts."""

from dataclasses import replace

from designer.base.texts import msg
from designer.drawing.graphics.geometry import Rect
from designer.report.content import Text
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.told_risks import (
    ATTACK_KEY,
    displaced_risks,
    leading_risks,
    offered_risks,
    other_risks_text,
)
from designer.report.slides.deck import BODY_BOX, Slide, SlideText, SlideTopic
from designer.report.slides.typesetter import SlideTypesetter
from designer.report.slides.wording import SlideWording

_RISKS = Rect(BODY_BOX.x, 116, BODY_BOX.width, 380)
_WIDE_SPACE = 24.0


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
