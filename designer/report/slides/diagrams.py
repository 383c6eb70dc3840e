"""The two slides that show the design's diagram: the title slide, and the design itself."""

from collections.abc import Sequence
from copy import replace
from functools import partial

from designer.base.texts import msg, sentences, with_full_stop, with_label
from designer.drawing.diagram.legibility import legible_scene
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.scene import Scene
from designer.drawing.graphics.whole_names import with_shrunk_names, with_whole_names
from designer.model.design import Design
from designer.report.content import Text
from designer.report.evidence import AnalysedDesign, cover_diagram
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.control import title_of
from designer.report.sections.hld.decisions import design_decisions
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.headlines import as_sentence
from designer.report.sections.story.overview_texts import structure_text
from designer.report.sections.variants import alt_text
from designer.report.slides.deck import (
    Slide,
    SlidePart,
    SlidePicture,
    SlideTextBox,
    SlideTopic,
    VerticalAnchor,
)
from designer.report.slides.fitting import fitted_box, fitted_in
from designer.report.slides.frame import BODY_SIZE
from designer.report.slides.typesetter import SlideTypesetter
from designer.report.slides.wording import SlideWording
from designer.report.terms import date_text

READABLE_TEXT = 12.0
"""The smallest text of a diagram that fills a slide, in the slide's points."""
_COVER_TEXT = 8.0
_LEAST_NAME = 8.0
"""A slide cannot grow, so a long name shrinks this far before it moves into a key."""


def title_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide:
    evidence = advice.evidence
    details, design = evidence.project.document, advice.chosen.design
    frame = typesetter.frame
    title = typesetter.title(frame.cover_title, title_of(evidence.project, design), VerticalAnchor.BOTTOM)
    facts = (details.customer, details.author or details.template.company, date_text(evidence.date))
    parts: list[SlidePart] = []
    if any(facts):
        parts.append(_subtitle([fact for fact in facts if fact], typesetter))
    if design.nodes and frame.cover_picture is not None:
        room = frame.cover_picture
        scene = cover_diagram(evidence.chosen, room.width, room.height, _COVER_TEXT)
        # The picture only illustrates the cover, so a long name shrinks and there is no key.
        parts.append(_picture(with_shrunk_names(scene, typesetter.ruler), design, room, typesetter))
    notes = wording.as_in_document("summary/recommendation", as_sentence(advice.headline))
    return Slide(SlideTopic.TITLE, title, tuple(parts), typesetter.notes(notes))


def design_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide | None:
    chosen, writer = advice.chosen, writer_of(advice.chosen.design)
    headline = wording.title(SlideTopic.DESIGN)
    if headline is None:
        return None
    diagram = _diagram(advice.evidence.chosen, typesetter.frame.picture_room, typesetter)
    topics = ((msg("Servers"), chosen.hardware.size_text), *writer.operation(chosen))
    facts = (with_label(title, value) for title, value in topics)
    introduction = wording.as_in_document("architecture/conclusion", structure_text(chosen.design))
    notes = [*introduction, *facts]
    for decision in design_decisions(advice.evidence):
        generated = sentences(with_full_stop(decision.choice), *(ground.text for ground in decision.grounds))
        notes += wording.as_in_document(f"architecture/decisions/{decision.key}", generated)
    return typesetter.slide(SlideTopic.DESIGN, headline, (diagram,), notes)


def _subtitle(facts: Sequence[Text], typesetter: SlideTypesetter) -> SlideTextBox:
    """Give each fact a line, unless the master has room for fewer."""
    place = typesetter.frame.cover_subtitle
    size = min(place.size, BODY_SIZE)
    lines = [replace(typesetter.aside(fact, size), is_bold=place.is_bold) for fact in facts]
    if typesetter.least_height(lines, place.box.width) > place.box.height:
        lines = [replace(lines[0], text=" · ".join(line.text for line in lines))]
    return fitted_in(place, lines, typesetter.ruler)


def _diagram(variant: AnalysedDesign, room: Rect, typesetter: SlideTypesetter) -> SlidePicture:
    scene = legible_scene(partial(variant.diagram, notes=False), room.width, room.height, READABLE_TEXT)
    scene = with_whole_names(scene, typesetter.ruler, _LEAST_NAME / READABLE_TEXT)
    return _picture(scene, variant.design, room, typesetter)


def _picture(scene: Scene, design: Design, room: Rect, typesetter: SlideTypesetter) -> SlidePicture:
    return SlidePicture(fitted_box(scene.bounds, room), scene, typesetter.line(alt_text(design)))
