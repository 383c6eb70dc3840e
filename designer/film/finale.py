"""The last frame of a live migration to the other site: its times beside those of a migration within the site."""

from collections.abc import Iterator, Sequence
from copy import replace

from msgspec import Struct

from designer.base.texts import Decimal, Message, msg, msg_in, sentences
from designer.base.units import US_PER_S, duration_text, memory_text, seconds_text
from designer.drawing.graphics.geometry import Point, Rect, polyline, rectangle, scaling, translation
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, area, card, line
from designer.drawing.graphics.scene import SYMBOL_Z, Scene, SceneItem
from designer.engine.kernel.state import Phase
from designer.engine.kernel.timeline import SentRound, Timeline
from designer.engine.status.ending import Ending
from designer.film.lateral import MigrationComparison, phase_times

_WIDTH, _HEIGHT = 880.0, 384.0
_LEFT, _RIGHT = 22.0, 858.0
_BAR_LEFT, _BAR_WIDTH, _BAR_HEIGHT = 240.0, 546.0, 20.0
_LOWER, _ROW = 194.0, 20.0
_COLUMNS = (358.0, 442.0, 522.0)
_WIDE_COLUMNS = (578.0, 718.0, _RIGHT)
"""The right edges of the table's columns, beside the chart of rounds and without it."""
_CHART = Rect(570.0, 224.0, 288.0, 112.0)
_ROUNDS_LABELLED = 6
_NUMBERED_FROM = 11.0
"""The narrowest segment that has room for its number."""
_TENS_OF_SECONDS_US = 10 * US_PER_S
_NOTICEABLE_US = 5_000
_VISIBLE_US = 100_000
"""The bars give their times to a tenth of a second."""

_HEADING = Style(13, Face.SEMIBOLD)
_TEXT = Style(12)
_SMALL = Style(10, role=Role.DIM)
_NUMBER = Style(10, Face.SEMIBOLD, Role.ON_SOLID)


class _Part(Struct, frozen=True):
    """A part of a migration: a numbered segment of the bars and a row of the table."""

    number: int
    name: Message
    phases: tuple[Phase, ...]
    role: Role

    def time_us(self, timeline: Timeline) -> int:
        spent = phase_times(timeline)
        return sum(spent[phase] for phase in self.phases)


_PARTS = (
    _Part(1, msg("Checks and setup"), (Phase.PRE_CHECK, Phase.SETUP), Role.OFFLINE),
    _Part(2, msg_in("phase", "Memory copy"), (Phase.MEMORY,), Role.PRIMARY),
    _Part(3, msg("Pause, resources offline"), (Phase.STOP_AND_COPY, Phase.OFFLINE), Role.THIRD),
    _Part(4, msg_in("phase", "Storage switchover"), (Phase.ROLE_CHANGE,), Role.REPLICATION),
    _Part(5, msg("Resources online, resume"), (Phase.ONLINE, Phase.RESUME), Role.SECONDARY),
    _Part(6, msg_in("phase", "Cleanup"), (Phase.CLEAN_UP,), Role.OFFLINE),
)
_BLACKOUT = frozenset(_PARTS[2:5])


def _parts(comparison: MigrationComparison, *, in_blackout: bool = False) -> list[_Part]:
    """Return the parts, numbered in order; the role swap only if one of the runs has it."""
    swaps = any(step.phase is Phase.ROLE_CHANGE for run in (comparison.across, comparison.within) for step in run.steps)
    used = [part for part in _PARTS if swaps or Phase.ROLE_CHANGE not in part.phases]
    return [replace(part, number=n) for n, part in enumerate(used, 1) if part in _BLACKOUT or not in_blackout]


def has_visible_difference(comparison: MigrationComparison) -> bool:
    """Whether some part takes a different time across sites; otherwise the last frame would have nothing to show."""
    differences = (part.time_us(comparison.across) - part.time_us(comparison.within) for part in _PARTS)
    return any(abs(difference) >= _VISIBLE_US for difference in differences)


def finale_caption(comparison: MigrationComparison) -> Ending:
    """Say what crossing sites costs; only a difference below ten seconds is called small."""
    across, within = comparison.across, comparison.within
    extra, extra_blackout = across.total_us - within.total_us, across.blackout_us - within.blackout_us
    if extra < _NOTICEABLE_US:
        title = msg("Migrating to the other site takes no longer")
    elif max(extra, extra_blackout) < _TENS_OF_SECONDS_US:
        title = msg("Migrating to the other site takes only {time} longer", time=duration_text(extra))
    else:
        title = msg("Migrating to the other site takes {time} longer", time=duration_text(extra))
    blackout, local_blackout = duration_text(across.blackout_us), duration_text(within.blackout_us)
    if str(blackout) == str(local_blackout):
        detail = msg(
            "{vm} runs on {node} after a pause of {time}, the same as within the site.",
            vm=comparison.vm,
            node=comparison.target,
            time=blackout,
        )
        return Ending(title, detail)
    if abs(extra_blackout) < _VISIBLE_US:
        text = msg(
            "{vm} runs on {node} after a pause of {time}.", vm=comparison.vm, node=comparison.target, time=blackout
        )
        return Ending(title, text)
    detail = msg(
        "{vm} runs on {node} after a pause of {across}; within the site it would be {within}.",
        vm=comparison.vm,
        node=comparison.target,
        across=blackout,
        within=local_blackout,
    )
    return Ending(title, detail)


def finale_scene(
    comparison: MigrationComparison, bounds: Rect, lettering: Lettering, *, is_copy_assumed: bool
) -> Scene:
    """Draw the comparison as large as fits ``bounds``. ``is_copy_assumed`` marks the memory copy as assumed too."""
    rounds = comparison.across.rounds
    has_chart = len(rounds) > 1
    columns = _COLUMNS if has_chart else _WIDE_COLUMNS
    twin = msg("No other server of the site can take the VM, so a twin of {node} is assumed.", node=comparison.source)
    footnote = sentences(msg("* Rests on assumed durations."), twin if comparison.neighbour is None else None)
    marks = (
        card(Rect(1, 1, _WIDTH - 2, _HEIGHT - 2), 10, Role.PANEL, Stroke(Role.LINE)),
        *_bars(comparison, lettering, msg("Whole migration of {vm}", vm=comparison.vm), _parts(comparison), top=28),
        *_bars(comparison, lettering, msg("The pause, magnified"), _parts(comparison, in_blackout=True), top=108),
        *_table(comparison, lettering, columns, is_copy_assumed=is_copy_assumed),
        *(_rounds(rounds, lettering) if has_chart else ()),
        lettering.line(footnote, Point(_LEFT, _HEIGHT - 13), _SMALL, room=_RIGHT - _LEFT),
    )
    scale = min(bounds.width / _WIDTH, bounds.height / _HEIGHT)
    width, height = _WIDTH * scale, _HEIGHT * scale
    place = Rect(bounds.centre.x - width / 2, bounds.centre.y - height / 2, width, height)
    group = Group(marks, translation(place.x, place.y).after(scaling(scale)))
    return Scene((SceneItem("finale", "", SYMBOL_Z, (group,), rectangle(place), place),))


def _seconds(time_us: int, digits: int = 2) -> Message:
    return seconds_text(time_us / US_PER_S, digits)


def _bars(
    comparison: MigrationComparison, lettering: Lettering, heading: Message, parts: Sequence[_Part], *, top: float
) -> Iterator[Mark]:
    """Draw both runs on one time scale."""
    yield lettering.line(heading, Point(_LEFT, top), _HEADING, room=_RIGHT - _LEFT)
    neighbour = comparison.neighbour or msg("twin of {node}", node=comparison.source)
    rows = (
        (msg("Same site: {node}", node=neighbour), [part.time_us(comparison.within) for part in parts]),
        (msg("Other site: {node}", node=comparison.target), [part.time_us(comparison.across) for part in parts]),
    )
    longest = max(1, *(sum(times) for _, times in rows))
    for row, (label, times) in enumerate(rows):
        x, y = _BAR_LEFT, top + 11 + row * (_BAR_HEIGHT + 7)
        text_y = baseline(y + _BAR_HEIGHT / 2, _TEXT.size)
        yield from lettering.name(label, Rect(_LEFT, y - 3.5, _BAR_LEFT - _LEFT - 8, _BAR_HEIGHT + 7), _TEXT)
        for part, time_us in zip(parts, times, strict=True):
            width = _BAR_WIDTH * time_us / longest
            yield from _segment(part, Rect(x, y, width, _BAR_HEIGHT), lettering)
            x += width
        yield lettering.line(_seconds(sum(times), 1), Point(x + 7, text_y), _HEADING, room=_WIDTH - x - 12)


def _segment(part: _Part, rect: Rect, lettering: Lettering) -> Iterator[Mark]:
    if rect.width > 0:
        yield area(rectangle(rect), part.role)
    if rect.width >= _NUMBERED_FROM:
        at = Point(rect.centre.x, baseline(rect.centre.y, _NUMBER.size))
        yield lettering.line(str(part.number), at, _NUMBER, anchor="middle")


def _table(
    comparison: MigrationComparison, lettering: Lettering, columns: Sequence[float], *, is_copy_assumed: bool
) -> Iterator[Mark]:
    """List the parts with both times; the one that differs most is emphasized."""
    yield lettering.line(msg("Where the difference arises"), Point(_LEFT, _LOWER), _HEADING)
    y = _LOWER + _ROW
    for x, head in zip(columns, (msg("Same site"), msg("Other site"), msg("Difference")), strict=True):
        yield lettering.line(head, Point(x, y), _SMALL, anchor="end", room=70)
    yield line(polyline((Point(_LEFT, y + 6), Point(columns[-1], y + 6))), Role.LINE)
    parts = _parts(comparison)
    times = [(part.time_us(comparison.within), part.time_us(comparison.across)) for part in parts]
    largest = max(_NOTICEABLE_US, *(across - within for within, across in times))
    y += 3
    for part, (within, across) in zip(parts, times, strict=True):
        y += _ROW + 2
        style = Style(_TEXT.size, Face.SEMIBOLD) if across - within == largest else _TEXT
        is_assumed = is_copy_assumed or Phase.MEMORY not in part.phases
        name = lettering.shown(part.name) + (" *" if is_assumed else "")
        yield from _segment(part, Rect(_LEFT, y - 11.5, 14, 14), lettering)
        yield lettering.line(name, Point(_LEFT + 21, y), style, room=columns[0] - _LEFT - 84)
        for x, cell in zip(columns, (_seconds(within), _seconds(across), _difference(across - within)), strict=True):
            yield lettering.line(cell, Point(x, y), style, anchor="end")


def _difference(time_us: int) -> Message | str:
    if abs(time_us) < _NOTICEABLE_US:
        return "–"
    return msg("+{value}\u00a0s", value=Decimal(time_us / US_PER_S, 2)) if time_us > 0 else _seconds(time_us)


def _rounds(rounds: Sequence[SentRound], lettering: Lettering) -> Iterator[Mark]:
    """Draw a column for each memory round; of many rounds, only the first and the last are labelled."""
    yield lettering.line(msg("Memory sent per round"), Point(_CHART.x, _LOWER), _HEADING, room=_CHART.width)
    pitch = _CHART.width / max(len(rounds), _ROUNDS_LABELLED)
    largest = max(1, *(sent.volume_kib for sent in rounds))
    is_crowded = len(rounds) > _ROUNDS_LABELLED
    for place, sent in enumerate(rounds):
        height = max(1.0, _CHART.height * sent.volume_kib / largest)
        column = Rect(_CHART.x + pitch * (place + 0.15), _CHART.bottom - height, pitch * 0.7, height)
        yield area(rectangle(column), Role.PRIMARY)
        if not is_crowded or place in {0, len(rounds) - 1}:
            x, volume = column.centre.x, memory_text(max(1, round(sent.sent_mib)))
            yield lettering.line(volume, Point(x, column.y - 4), Style(8.5, role=Role.DIM), anchor="middle")
            yield lettering.line(str(sent.n), Point(x, _CHART.bottom + 13), _SMALL, anchor="middle")
    yield line(polyline((Point(_CHART.x, _CHART.bottom), Point(_CHART.right, _CHART.bottom))), Role.LINE)
