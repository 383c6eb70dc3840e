"""Reword the passages of a project's documents, and read what is printed."""

from functools import cache

from designer.assets.translations import translator
from designer.report.content import texts_in
from designer.report.document import DocumentWriter
from designer.report.evidence import evidence_for
from designer.report.profile import Profile
from designer.report.slides.deck import SlideTextBox
from designer.report.subject import find_subject
from designer.report.wording.edits import rewording
from tests.support.documents import assemble


def writer_of(project, language="en"):
    subject = find_subject(project, with_comparison=len(project.designs) > 1)
    return DocumentWriter(subject, translator(language), reproducible=True)


@cache
def states_of(project, language="en"):
    """Return the passages of the high-level design and the slides, by name."""
    writer = writer_of(project, language)
    return {state.name: state for state in (*writer.passages(Profile.HLD), *writer.slide_passages())}


def reworded(project, texts, language="en"):
    states = states_of(project, language)
    for name, text in texts.items():
        project = rewording(states[name], text).apply(project)
    return project


def to_check(project, language="en"):
    return {name for name, state in states_of(project, language).items() if state.is_to_check}


@cache
def printed(project, language="en"):
    writer = writer_of(project, language)
    tree = assemble(evidence_for(writer.subject, writer.translator, writer.ruler), Profile.HLD, "")
    return "\n".join(map(writer.translator.render, texts_in(tree.blocks)))


def slide_texts(deck):
    """Return each slide's title, paragraphs and notes, by its topic."""
    texts = {}
    for slide in deck.slides:
        boxes = [part for part in (slide.title, *slide.parts) if isinstance(part, SlideTextBox)]
        lines = [*(paragraph.text for box in boxes for paragraph in box.paragraphs), *slide.notes]
        texts[slide.topic.value] = "\n".join(lines).replace("\u00a0", " ")
    return texts
