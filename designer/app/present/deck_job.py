"""The background job that builds the slides. It imports no widgets, so that it can run in a worker process."""

from collections.abc import Sequence
from copy import replace

from msgspec import Struct

from designer.app.modes.document.document_job import DocumentOrder, previewed_assessments
from designer.app.modes.simulate.presented_run import PresentedRun
from designer.app.runtime.worker import report_progress
from designer.assets.translations import translator
from designer.base.errors import ReportFailed
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.project import Project
from designer.persistence.clock import local_date
from designer.report.branding import logo_of
from designer.report.images import Bitmap
lazy from designer.assessment.assess import Assessment
lazy from designer.report.document import DocumentWriter, scaled_progress
lazy from designer.report.fonts.ruler import FallbackRuler
lazy from designer.report.slides.compose import overfull_warnings
lazy from designer.report.slides.deck import Deck, SlideTopic
lazy from designer.report.slides.films import run_slide
lazy from designer.report.slides.typesetter import SlideTypesetter
lazy from designer.report.subject import find_subject
lazy from designer.report.ticked_scenarios import SimulatedScenario

_SHARE_OF_SUBJECT = 0.6


class Presentation(Struct, frozen=True):
    """A deck with its template's logo, which has been checked. The ``warnings`` name the overfull slides.

    ``films`` gives the index of the slide that plays each ticked scenario, by the scenario's id.
    """

    deck: "Deck"  # noqa: UP037 - unquoted, it would load the lazy import
    logo: Bitmap | None
    warnings: tuple[Message, ...] = ()
    films: tuple[tuple[str, int], ...] = ()


def prepare_presentation(project: Project, order: DocumentOrder, known: Sequence[Assessment] = ()) -> Presentation:
    """Build the slides in the language, and about the variant, of the document that ``order`` gives.

    ``known`` are Compare's assessments, which take most of the time. Without them, the preview's serve.
    """
    compares = order.design_id is None and len(project.designs) > 1
    early = scaled_progress(report_progress, 0.0, _SHARE_OF_SUBJECT)
    known = (*known, *previewed_assessments(project))
    subject = find_subject(project, order.design_id, early, with_comparison=compares, known=known, today=local_date())
    if not has_cluster(subject.design):
        raise nothing_to_present()
    writer = DocumentWriter(
        subject, translator(order.language), reproducible=bool(project.document.date), only_file=(order.profile, "pptx")
    )
    deck = writer.deck(scaled_progress(report_progress, _SHARE_OF_SUBJECT, 1.0))
    presentation = Presentation(deck, logo_of(deck.template), tuple(overfull_warnings(deck)))
    return _with_ticked_films(presentation, subject.scenarios.simulated)


def _with_ticked_films(presentation: Presentation, ticked: Sequence[SimulatedScenario]) -> Presentation:
    """Put each ticked scenario's film before the slide with its results."""
    places = (place for place, slide in enumerate(presentation.deck.slides) if slide.topic is SlideTopic.SCENARIO)
    films: list[tuple[str, int]] = []
    for simulated, place in zip(ticked, list(places), strict=True):
        films.append((simulated.scenario.id, place + len(films)))
        run = PresentedRun(simulated.design, simulated.timeline, simulated.title, simulated.notes)
        presentation = with_film(presentation, run, films[-1][1])
    return replace(presentation, films=tuple(films))


def with_film(presentation: Presentation, run: PresentedRun, place: int) -> Presentation:
    """Return the presentation with the run's film as the slide at this index."""
    deck = presentation.deck
    typesetter = SlideTypesetter(translator(deck.language), FallbackRuler())
    slide = run_slide(run.design, run.timeline, run.title, typesetter, notes=run.notes)
    return replace(presentation, deck=replace(deck, slides=(*deck.slides[:place], slide, *deck.slides[place:])))


def has_cluster(design: Design) -> bool:
    return bool(design.nodes and design.vms)


def nothing_to_present() -> ReportFailed:
    return ReportFailed(
        "slides-empty",
        msg("There is nothing to present yet."),
        hint=msg("The slides describe the recommended variant, which needs servers and VMs."),
    )
