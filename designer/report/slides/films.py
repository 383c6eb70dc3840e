"""The two slides that are films: a planned move to the other site, and the loss of a site."""

from collections.abc import Sequence

from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.event_result import failure_result
from designer.assessment.main_failures import presented_failure
from designer.assessment.requirement_table.table import judged_table
from designer.base.errors import SimulationRefused
from designer.base.texts import Message, as_message, msg, sentences
from designer.engine.kernel.timeline import RunOutcome, Timeline
from designer.engine.typical_migration import try_migration
from designer.film.beat import BeatKind
from designer.film.film import Film
from designer.film.replay import replay
from designer.film.walkthrough import FinishedRun, explained_site_loss
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Scenario
from designer.report.content import Text
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.explanations import server_failure_explanation, site_loss_explanation
from designer.report.sections.story.headlines import as_sentence
from designer.report.slides.deck import BODY_BOX, Slide, SlideFilm, SlideTopic
from designer.report.slides.diagrams import READABLE_TEXT
from designer.report.slides.fitting import fitted_box
from designer.report.slides.typesetter import SlideTypesetter
from designer.report.slides.wording import SlideWording

_CAPTION_ROOM = 70.0
_PLANNED_FAILOVER = Scenario(id="planned", name="planned", sequence=(Action(kind=ActionKind.PLANNED_FAILOVER),))


def migration_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide | None:
    variant, switch = advice.evidence.chosen, advice.chosen.site_switch
    headline = wording.title(SlideTopic.MIGRATION)
    if headline is None or switch is None or advice.chosen.idle_count or judged_table(advice.chosen).cannot_fail_over:
        return None
    timeline = variant.longest_pause_run if switch.is_live else try_migration(variant.design, _PLANNED_FAILOVER)[0]
    if timeline is None or timeline.outcome is not RunOutcome.COMPLETED:
        return None
    film = _film(variant.design, timeline, typesetter)
    explanation = _moved_text(variant.design, timeline) if switch.is_live else switch.reason
    return _film_slide(SlideTopic.MIGRATION, headline, film, typesetter, explanation=explanation)


def failure_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide | None:
    """Play the failure to the end of its recovery, with whatever an administrator must do.

    A run assumes that the copies are up to date, so there is no film where the link cannot keep them so.
    """
    if judged_table(advice.chosen).cannot_fail_over or judged_table(advice.chosen).has_lagging_replicas:
        return None
    design = advice.chosen.design
    headline, effect = wording.title(SlideTopic.FAILURE), presented_failure(advice.chosen)
    if headline is None or effect is None:
        return None
    try:
        timeline = replay(design, failure_result(design, effect))
    except SimulationRefused:
        return None
    explanation = sentences(
        _failure_explanation(advice, wording, effect, timeline), writer_of(design).phrases(design).times_note
    )
    film = _film(design, timeline, typesetter)
    return _film_slide(SlideTopic.FAILURE, headline, film, typesetter, explanation=explanation)


def _failure_explanation(advice: ClientAdvice, wording: SlideWording, failure: Effect, run: Timeline) -> Message:
    """Quote the chapter How it works, if that explains this failure."""
    variant = advice.chosen
    lines: list[Text] = []
    if failure == explained_site_loss(variant):
        generated = site_loss_explanation(variant, failure, FinishedRun.of(run))
        lines = wording.as_in_document("how-it-works/site-is-lost/explanation", generated)
    elif failure in variant.singles.of(FailureKind.NODE):
        generated = server_failure_explanation(variant.design, failure)
        lines = wording.as_in_document("how-it-works/server-fails/explanation", generated)
    return sentences(*map(as_message, lines)) if lines else failure.reason


def run_slide(
    design: Design, timeline: Timeline, title: Text, typesetter: SlideTypesetter, *, notes: Sequence[Message] = ()
) -> Slide:
    """Return the film of any run. Only a presentation has it, since a file would grow by minutes of video."""
    film = _film(design, timeline, typesetter, notes)
    return _film_slide(SlideTopic.SCENARIO, title, film, typesetter, explanation=film.beats[-1].title)


def _moved_text(design: Design, timeline: Timeline) -> Message:
    move = timeline.actions[0].action
    return msg(
        "The film moves {vm}, the VM that pauses longest, to {node}.",
        vm=design.name_of(move.target or ""),
        node=design.name_of(move.to or ""),
    )


def _film(design: Design, timeline: Timeline, typesetter: SlideTypesetter, notes: Sequence[Message] = ()) -> Film:
    """Return the film of a run, fitted to a slide.

    A firm's master gets the same film, scaled to its room. Larger text would crowd out the picture.
    """
    film = Film(design, timeline, typesetter.ruler, typesetter.translator, with_finale=False, notes=notes)
    return film.fitted(BODY_BOX.width, BODY_BOX.height - _CAPTION_ROOM, READABLE_TEXT)


def _film_slide(
    topic: SlideTopic, headline: Text, film: Film, typesetter: SlideTypesetter, *, explanation: Message
) -> Slide:
    """Build the slide that plays a film. The speaker's notes follow the film, caption by caption."""
    alt = msg("Film: {what}", what=headline)
    ending = film.cue_at(film.length_s)
    part = SlideFilm(
        fitted_box(film.captioned_bounds, typesetter.frame.picture_room), film, ending, typesetter.line(alt)
    )
    captions = (as_sentence(beat.title) for beat in film.beats if beat.kind is BeatKind.ACTION)
    return typesetter.slide(topic, headline, (part,), (explanation, *captions))
