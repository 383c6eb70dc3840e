"""The slide on what the client needs: three figures, or a table of the tiers."""

from collections.abc import Iterator, Sequence
from copy import replace
from math import ceil

from designer.assessment.target_texts import targets_text
from designer.base.texts import Message, as_message, msg, msg_in
from designer.base.units import US_PER_S, exact_duration_text, percent_text
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.model.policy import RecoveryTargets
from designer.model.tiers import TierGroup, tier_groups, tier_targets
from designer.report.content import Cell, Tone
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.need import needed_case
from designer.report.slides.deck import BODY_BOX, Slide, SlidePart, SlideTable, SlideText, SlideTopic
from designer.report.slides.frame import BODY_SIZE
from designer.report.slides.need_texts import MOST_TIERS
from designer.report.slides.typesetter import SlideTypesetter, below
from designer.report.slides.wording import SlideWording

_FIGURES = Rect(BODY_BOX.x, 150, BODY_BOX.width, 190)
_TIERS = Rect(BODY_BOX.x, 120, BODY_BOX.width, 270)
_FIGURE_SIZE, _GAP = 42.0, 20.0
_REMARKS_GAP = 30.0
_LEAST_SHARE = 0.6
"""The share of their room that the figures keep, however long the remarks are."""
_MOST_FIGURES = 3


def need_slide(advice: ClientAdvice, wording: SlideWording, typesetter: SlideTypesetter) -> Slide | None:
    design = advice.chosen.design
    headline = wording.title(SlideTopic.NEED)
    if headline is None:
        return None
    case, groups = needed_case(design), tier_groups(design)
    own_text = advice.own_text(advice.evidence.project.document.summary)
    remarks = wording.as_in_document("summary/notices", advice.sizing_caveat)
    remarks += wording.as_in_document("summary/need", own_text)  # the title says the generated need
    remarks += wording.lines("need/restored-tiers")
    remarks += wording.lines("need/remark")
    remarks += wording.lines("need/changes")
    paragraphs = [typesetter.aside(remark, BODY_SIZE) for remark in remarks]
    parts: list[SlidePart] = []
    if groups:
        parts.append(_tiers_table(design, groups, _room_above(paragraphs, _TIERS, typesetter), typesetter))
    else:
        figures = list(_figures(design, design.cluster.recovery_targets(case)))
        if len(figures) < _MOST_FIGURES and design.requires_restart_on_site:
            figures.append((msg("On site"), msg("restart of a failed server's VMs")))
        tiles = [_tile(value, meaning, typesetter) for value, meaning in figures]
        parts += typesetter.panels(_room_above(paragraphs, _FIGURES, typesetter), _GAP, tiles)
    if paragraphs:
        parts.append(typesetter.area(below(parts[0].box, typesetter.frame.body, _REMARKS_GAP), paragraphs))
    notes = (
        *wording.as_in_document("summary/need", advice.need),
        msg("Targets: {targets}.", targets=targets_text(design)),
    )
    return typesetter.slide(SlideTopic.NEED, headline, parts, notes)


def _figures(design: Design, targets: RecoveryTargets) -> Iterator[tuple[Message, Message]]:
    """Yield each figure with the words that continue it."""
    if targets.rto_s is not None:
        by_themselves = msg("to restart automatically")
        yield _time(targets.rto_s), by_themselves if targets.is_automatic else msg("to run again")
    elif targets.is_automatic:
        yield msg_in("recovery is, as a heading", "Automatic"), msg("recovery, without an administrator")
    else:
        yield msg_in("recovery is, as a heading", "Manual"), msg("recovery is accepted")
    if targets.rpo_s == 0:
        yield msg_in("before 'may be lost'", "No data"), msg("may be lost")
    elif targets.rpo_s is not None:
        yield _time(targets.rpo_s), msg("of data may be lost")
    if growth := design.planned_growth_percent:
        yield percent_text(growth), msg("growth is allowed for")


def _room_above(remarks: Sequence[SlideText], wanted: Rect, typesetter: SlideTypesetter) -> Rect:
    """Return the box of the figures, which gives up as much as the remarks need to stay readable."""
    box, body = typesetter.frame.placed(wanted), typesetter.frame.body
    if not remarks:
        return box
    left_over = body.bottom - box.y - _REMARKS_GAP - ceil(typesetter.least_height(remarks, body.width))
    return replace(box, height=min(box.height, max(left_over, _LEAST_SHARE * box.height)))


def _tile(value: Message, meaning: Message, typesetter: SlideTypesetter) -> tuple[SlideText, SlideText]:
    return typesetter.heading(value, _FIGURE_SIZE, Role.PRIMARY), typesetter.aside(meaning)


def _tiers_table(design: Design, groups: tuple[TierGroup, ...], box: Rect, typesetter: SlideTypesetter) -> SlideTable:
    case = needed_case(design)
    titles = (msg("Tier"), msg("VMs"), msg("Running again within"), msg("Data that may be lost"))
    rows = [tuple(Cell(title, Tone.FAINT) for title in titles)]
    for group in groups[:MOST_TIERS]:
        texts = (as_message(len(group.vms)), *_limits(group, tier_targets(design, group.tier, case)))
        rows.append((Cell(group.title, strong=True), *map(Cell, texts)))
    widths = [share * box.width for share in (0.22, 0.12, 0.33, 0.33)]
    return typesetter.table(box, widths, rows, msg("The targets of each tier"), size=BODY_SIZE, most_height=box.height)


def _limits(group: TierGroup, targets: RecoveryTargets | None) -> tuple[Message, Message]:
    if targets is None and group.is_from_backup:
        return msg("restored from backup"), msg("since the last backup")
    if targets is None:
        return msg("no target"), msg("no target")
    if targets.rto_s is None:
        outage = msg("automatic, no time limit") if targets.is_automatic else msg("no target")
    else:
        time = _time(targets.rto_s)
        outage = msg("{time}, automatic", time=time) if targets.is_automatic else time
    if targets.rpo_s is None:
        return outage, msg("no target")
    return outage, _time(targets.rpo_s) if targets.rpo_s else msg_in("data that may be lost", "none")


def _time(time_s: int) -> Message:
    return exact_duration_text(time_s * US_PER_S)
