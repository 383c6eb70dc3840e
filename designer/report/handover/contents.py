"""The files of an export: their names, and how each is generated."""

from collections.abc import Callable, Iterator
from functools import partial

from designer.assets import translations
from designer.base.texts import Translator
from designer.drawing.graphics.ink import PALETTES
from designer.drawing.views.view import exported_view
from designer.engine.run import run
from designer.film.film import Film
from designer.film.joint.courses import joint_courses
from designer.film.joint.events import joint_events
from designer.film.joint.film import JointFilm
from designer.film.playable import Playable
from designer.model.project import Project
from designer.model.view import View
from designer.report.animation.export import KINDS as ANIMATION_KINDS
from designer.report.animation.export import AnimationKind, animation
from designer.report.diagram.files import DIAGRAM_KINDS, diagram
from designer.report.document import DOCUMENT_KINDS, DocumentWriter, Progress
from designer.report.handover.order import Deliverable, HandoverOrder, offered_formats
from designer.report.picture import KINDS as PICTURE_KINDS
from designer.report.picture import PictureKind, picture, variant_caption
from designer.report.profile import Profile
lazy from designer.runbook.dialect import dialect_of
lazy from designer.runbook.writers.document import runbook, runbook_file

_PALETTE = PALETTES["light"]


def planned_files(
    project: Project, order: HandoverOrder, documents: DocumentWriter, translator: Translator
) -> Iterator[tuple[str, Callable[[Progress], bytes]]]:
    """Yield each file's name and the function that generates it."""
    design = documents.subject.design
    ticks = {item: [it for it in offered_formats(item) if it in order.ticks.get(item, ())] for item in Deliverable}

    def procedures(kind: str, _progress: Progress) -> bytes:
        words = translations.translator(order.runbook_language or order.language)
        if order.dialect in {None, dialect_of(design)}:
            return runbook_file(documents.runbook(project.document.date), kind, words)
        return runbook(design, kind, words, dialect=order.dialect, on=project.document.date, today=project.today)

    def editable(kind: str, _progress: Progress) -> bytes:
        return diagram(design, kind, View.OVERVIEW, translator, with_design=order.with_design)

    def drawn(view: View, kind: PictureKind, _progress: Progress) -> bytes:
        scene = exported_view(design, view, documents.ruler, translator)
        return picture(scene, _PALETTE, kind, title=design.label, caption=variant_caption(project, design, translator))

    def filmed(film: Playable, title: str, kind: AnimationKind, progress: Progress) -> bytes:
        return animation(film, kind, _PALETTE, title=title, reproducible=order.reproducible, progress=progress)

    for item in (Deliverable.HLD, Deliverable.LLD, Deliverable.TABLES):
        write = partial(documents.write, Profile.LLD if item is Deliverable.LLD else Profile.HLD)
        yield from ((f"{item}.{kind}", partial(write, kind)) for kind in DOCUMENT_KINDS if kind in ticks[item])
    if "pptx" in ticks[Deliverable.SLIDES]:
        yield "slides.pptx", documents.slides
    yield from ((f"runbook.{kind}", partial(procedures, kind)) for kind in ticks[Deliverable.RUNBOOK])
    pictures = [kind for kind in PICTURE_KINDS if kind in ticks[Deliverable.DIAGRAMS]]
    yield from ((f"{view}.{kind}", partial(drawn, view, kind)) for view in order.views for kind in pictures)
    drawings = [kind for kind in DIAGRAM_KINDS if kind in ticks[Deliverable.DIAGRAMS]]
    yield from ((f"overview.{kind}", partial(editable, kind)) for kind in drawings)
    if kinds := [kind for kind in ANIMATION_KINDS if kind in ticks[Deliverable.ANIMATIONS]]:
        for name, film, title in _films(documents, translator):
            yield from ((f"{name}.{kind}", partial(filmed, film, title, kind)) for kind in kinds)


def _films(documents: DocumentWriter, translator: Translator) -> Iterator[tuple[str, Playable, str]]:
    """Play the loss of the primary site, or of a node where all nodes are at one site, to its recovery."""
    design, designs = documents.subject.design, [variant.design for variant in documents.subject.variants]
    events = joint_events((design,))
    for event in events[1:2] if len({node.site for node in design.nodes}) == 1 else events[:1]:
        courses = joint_courses(designs, event)
        if scenario := courses.courses[designs.index(design)].scenario:
            yield "failover", Film(design, run(design, scenario), documents.ruler, translator), design.label
        if len(designs) > 1 and courses.is_playable:
            title = " · ".join(variant.label for variant in designs)
            yield "variants", JointFilm(courses, documents.ruler, translator), title
