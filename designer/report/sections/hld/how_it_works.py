"""The chapter How it works: four moments of a simulation, each with its explanation, its result and its picture."""

from collections import Counter
from collections.abc import Iterator

from designer.analysis.lookups import cluster_sites
from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.mechanisms import SiteQuorum, site_quorum
from designer.assessment.recovery import LostData, Means, Recovery
from designer.assessment.recovery_texts import recovery_clause
from designer.assessment.requirement_table.failure_rows import site_loss_row
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.worst_case_texts import event_name, lost_site_name
from designer.base.texts import Message, capitalised, msg, msg_n, sentence_of, sentences, with_full_stop
from designer.base.units import US_PER_S, duration_text
from designer.drawing.diagram.compose import PictureOptions, compose
from designer.drawing.diagram.legibility import PAPER_TEXT, fitting_scale, legible_scene
from designer.drawing.graphics.scene import Scene
from designer.drawing.overlays.overlay import condition_in, witness_moved_to
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import ActionResult
from designer.film.walkthrough import PlayedFailure, play_server_failure, play_site_loss
from designer.infrastructure.backup.restore import estimate_text
from designer.model.design import Design
from designer.report.chapter import Chapter
from designer.report.content import Block, Figure, Paragraph, Section
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.paper import PORTRAIT
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.story.explanations import (
    every_day_explanation,
    server_failure_explanation,
    site_loss_explanation,
)
from designer.report.sections.story.headlines import as_sentence, migration_headline
from designer.report.sections.story.key_figures import restored_tiers_text
from designer.report.wording.names import full_name

_PICTURE_HEIGHT = 165.0


def how_it_works_chapter(evidence: Evidence) -> Section | None:
    """Return None if the design's failures have no results. A design with one site has the first two moments."""
    variant = evidence.chosen
    if not variant.assessment.failure_classes or variant.assessment.idle_count:
        return None
    server_failure = play_server_failure(variant.assessment)
    if server_failure is None:
        return None

    moments = [_every_day(variant, server_failure.recovered.start), _server_fails(variant, server_failure)]
    if site_loss := play_site_loss(variant.assessment):
        moments.append(_site_is_lost(variant, site_loss))
        moments += _site_returns(variant, site_loss)
    opening = msg("The pictures show the design on a normal day, and then after each of the main failures.")
    return Section(Chapter.HOW_IT_WORKS.heading, (Paragraph(opening, name="introduction"), *moments))


def _every_day(variant: AnalysedDesign, state: ClusterState) -> Section:
    design = variant.design
    explanation = every_day_explanation(design) if not judged_table(variant.assessment).cannot_fail_over else None
    picture = _picture(variant, state, msg("Normal operation"))
    blocks = _moment(sentences(_placement(design), explanation), picture, None)
    return Section(msg("Every day"), blocks, name="every-day")


def _placement(design: Design) -> Message | None:
    counts = Counter(design.site_by_node[vm.node] for vm in design.vms)
    sites = [site for site in cluster_sites(design) if counts[site.id]]
    if len(sites) == 1:
        return msg_n("{n} VM runs at {site}.", "{n} VMs run at {site}.", len(design.vms), site=sites[0].name)
    if len(sites) != 2:
        return None
    first, second = sites
    return msg_n(
        "{n} VM runs at {site}, and {count} at {other}.",
        "{n} VMs run at {site}, and {count} at {other}.",
        counts[first.id],
        site=first.name,
        count=counts[second.id],
        other=second.name,
    )


def _server_fails(variant: AnalysedDesign, failure: PlayedFailure) -> Section:
    design, run = variant.design, failure.recovered
    caption = msg("After the failure of {event}", event=event_name(design, failure.effect))
    picture = _picture(variant, run.end, caption, run.planned_off)
    result = _result(variant.assessment, failure.effect, RowId.SERVER)
    blocks = _moment(server_failure_explanation(design, failure.effect), picture, result)
    return Section(msg("A server fails"), blocks, name="server-fails")


def _site_is_lost(variant: AnalysedDesign, loss: PlayedFailure) -> Section:
    assessment, run = variant.assessment, loss.recovered
    site = lost_site_name(variant.design, loss.effect)
    caption = msg("After the loss of {site}", site=site)
    if site_quorum(assessment, loss.effect) is SiteQuorum.WITH_WITNESS and not run.end.quorum.witness_votes:
        caption = msg(
            "After the loss of {site}. The witness kept the cluster running, and dynamic quorum then removed its vote",
            site=site,
        )
    picture = _picture(variant, run.end, caption, run.planned_off)
    result = sentences(
        _result(assessment, loss.effect, RowId.SITE),
        restored_tiers_text(assessment) if loss.effect.backup_off_count else None,
        *_other_site_results(assessment, loss.effect),
    )
    explanation = sentences(
        _moved_witness_text(variant.design, run.end), site_loss_explanation(assessment, loss.effect, run)
    )
    blocks = _moment(explanation, picture, result)
    return Section(capitalised(msg("{site} is lost", site=site)), blocks, name="site-is-lost")


def _moved_witness_text(design: Design, state: ClusterState) -> Message | None:
    site_id, host = witness_moved_to(design, state), design.witness_host
    if site_id is None or host is None:
        return None
    return msg(
        "The witness is down until its VM, {vm}, has restarted at {site}.", vm=host.name, site=design.name_of(site_id)
    )


def _other_site_results(variant: Assessment, shown: Effect) -> Iterator[Message]:
    """The loss of the other site can take longer, and the summary has the worse of the two."""
    for effect in variant.singles.of(FailureKind.SITE):
        recovery = _recovery(variant, effect, RowId.SITE)
        if effect.event == shown.event or judged_table(variant).limited_failover or recovery is None:
            continue
        site = lost_site_name(variant.design, effect)
        is_alike = recovery == _recovery(variant, shown, RowId.SITE)
        if recovery.means is Means.UNAFFECTED and not effect.is_felt:
            yield msg("If {site} is lost instead, the VMs keep running.", site=site)
        elif is_alike and not shown.left_out and not effect.left_out:
            yield msg("The same holds if {site} is lost.", site=site)
        elif recovery.means is not Means.UNAFFECTED:
            yield msg("If {site} is lost instead, {result}.", site=site, result=recovery_clause(recovery))


def _site_returns(variant: AnalysedDesign, loss: PlayedFailure) -> Iterator[Section]:
    """Yield nothing if no VM has left the site."""
    design = variant.design
    if loss.repaired is None:
        return
    site = lost_site_name(design, loss.effect)
    picture = _picture(variant, loss.repaired.end, msg("After the repair of {site}, before the failback", site=site))
    # The passage had this name in the chapter on failures, and projects store it.
    failback = Paragraph(writer_of(design).failback_after_loss(variant.assessment), name=full_name("outages/failback"))
    blocks = (failback, *_moment(None, picture, _failback_result(variant, loss.failback)))
    yield Section(capitalised(msg("{site} returns", site=site)), blocks, name="site-returns")


def _failback_result(variant: AnalysedDesign, failback: ActionResult | None) -> Message | None:
    """The volumes return with the VMs, which can pause these for longer than a live migration does."""
    if failback is None:
        return as_sentence(migration_headline(variant))
    is_live = failback.moved and not (failback.stayed or failback.restarted or failback.unconverged)
    if not is_live:
        return None
    pause_us = max(failback.protected_outage_us, failback.io_pause_us)
    if pause_us < US_PER_S:
        return msg("The failback pauses each VM for under a second.")
    pause = msg("The failback pauses a VM for up to {time}.", time=duration_text(pause_us))
    if pause_us <= failback.live_pause_us:
        return pause
    return sentences(
        pause,
        msg(
            "This pause is longer than in an ordinary live migration, because the storage also switches to the other "
            "site."
        ),
    )


def _recovery(variant: Assessment, failure: Effect, row_id: RowId) -> Recovery | None:
    """Return the recovery as the table of requirements has it. That of a site leaves out the tiers on backup."""
    row = site_loss_row(variant.design, failure) if row_id is RowId.SITE else judged_table(variant).overall(row_id)
    return row.figures.recovery if row and row.figures else None


def _result(variant: Assessment, failure: Effect, row_id: RowId) -> Message | None:
    """Quote the row instead where the link is too slow for its usual figures to hold."""
    row, recovery = judged_table(variant).overall(row_id), _recovery(variant, failure, row_id)
    if row is None or row.figures is None or recovery is None:
        return None
    if row.figures.is_limited:
        return sentence_of(row.whole_result)
    if recovery.means is Means.UNAFFECTED and not recovery.takeovers:
        outcome = msg("The protected VMs keep running.")
    else:
        outcome = sentence_of(recovery_clause(recovery))
    keeps_data = recovery.loss is LostData.NONE and recovery.means <= Means.MANUAL
    no_loss = msg("They lose no data.") if keeps_data and recovery.count > 1 else None
    unprotected_count = len(failure.left_out) - failure.planned_off_count
    left_out = msg_n(
        "{n} VM has no replica, and stays off.", "{n} VMs have no replica, and stay off.", unprotected_count
    )
    others = None
    if recovery.others_manual_s:
        time = estimate_text(recovery.others_manual_s)
        others = msg("The remaining VMs stop too, and an administrator restarts them in {time}.", time=time)
    return sentences(outcome, no_loss, others, left_out if unprotected_count else None)


def _moment(explanation: Message | None, picture: Figure | None, result: Message | None) -> tuple[Block, ...]:
    blocks: list[Block] = [Paragraph(explanation, name="explanation")] if explanation else []
    if result:
        blocks.append(Paragraph(result, label=with_full_stop(msg("Result")), name="result"))
    return (*blocks, picture) if picture else tuple(blocks)


def _picture(
    variant: AnalysedDesign, state: ClusterState, caption: Message, planned_off: frozenset[str] = frozenset()
) -> Figure | None:
    """Draw the design in this state, with text that is legible on paper.

    A run takes the replicas to be current. Where the link cannot keep them so, a picture of their failover would
    understate the lost data, and there is none.
    """
    if state.replica is not None and state.replica.unreversed and judged_table(variant.assessment).limited_failover:
        return None
    design, lettering = variant.design, variant.lettering
    condition = condition_in(design, state, planned_off=planned_off)

    def scene_with(least_text: float) -> Scene:
        options = PictureOptions(legend=False, notes=False, least_text=least_text)
        return compose(design, lettering.ruler, lettering.translator, options=options, condition=condition)

    room = PORTRAIT.room_width, _PICTURE_HEIGHT
    scene = legible_scene(scene_with, *room, PAPER_TEXT)
    return Figure(scene, caption, caption, min(1.0, fitting_scale(scene.bounds, *room)), name="picture")
