"""The course of a whole scenario in one variant. It is played as it stands, and ends on Simulate's headline."""

from collections.abc import Sequence
from copy import replace

from designer.assessment.outcome_words import Judgement
from designer.base.texts import Message, msg, sentences, with_full_stop
from designer.engine.kernel.timeline import Timeline
from designer.engine.narration.lines import Harm, ScenarioLine, lines_of
from designer.engine.run import PlayedScenario
from designer.engine.sequence.timed_form import as_sequence
from designer.engine.status.ending import ending_of
from designer.film.joint.counterparts import skipped_text
from designer.film.joint.run_counts import counts_of_run
from designer.film.joint.variant_course import VariantCourse
from designer.film.next_action import omitted_recovery
from designer.model.design import Design


def scenario_course(design: Design, played: PlayedScenario, skipped: Sequence[Message] = ()) -> VariantCourse:
    """Return the course of a played scenario: its counts of running VMs, its lines and its ending.

    ``skipped`` has the titles of the actions without a counterpart in this design.
    """
    timeline = played.timeline
    counts = counts_of_run(design, timeline, counts_pauses=False, has_status=True)
    if counts[-1].time_us < timeline.total_us:
        counts = (*counts, replace(counts[-1], time_us=timeline.total_us))
    lines = lines_of(design, timeline)
    title, detail = ending_of(design, timeline)
    return VariantCourse(
        design,
        title,
        note=detail,
        tone=_tone(timeline, lines),
        counts=counts,
        scenario=as_sequence(played.scenario, timeline.actions),
        lines=lines,
        remarks=played.notes or _omitted_recovery_remark(design, timeline),
        skipped=skipped_text(skipped),
    )


def as_spared(course: VariantCourse) -> VariantCourse:
    """Mark the course as not comparable, because the variant has skipped a failure.

    It must not look better than the others for that. A course that ends badly anyway stays as it is.
    """
    if course.tone is Judgement.BAD:
        return course
    note = sentences(with_full_stop(course.ending), course.note)
    return replace(course, ending=msg("Not comparable: a failure is skipped"), note=note, tone=None, is_spared=True)


def _omitted_recovery_remark(design: Design, timeline: Timeline) -> tuple[Message, ...]:
    """Return a remark if the scenario lacks an action with which this variant would recover sooner.

    A scenario that was written for a cluster which recovers automatically must not make another one look helpless.
    """
    if (recovery := omitted_recovery(design, timeline)) is None:
        return ()
    return (msg("The scenario lacks “{action}”, with which this variant would recover sooner.", action=recovery),)


def _tone(timeline: Timeline, lines: Sequence[ScenarioLine]) -> Judgement:
    if timeline.left_down:
        return Judgement.BAD
    return Judgement.GOOD if all(line.harm is Harm.NONE for line in lines) else Judgement.DOUBTFUL
