"""The seven rows that answer a client's first questions about each variant, in words."""

from collections.abc import Callable
from enum import StrEnum
from math import inf

from designer.analysis.availability.logic.assumptions import MINUTES_PER_YEAR
from designer.analysis.availability.texts import nines_text
from designer.analysis.bom.costs import costs
from designer.analysis.rules.products import figures_note
from designer.assessment.outcome_words import Judgement, impact_of, joined
from designer.base.record import record
from designer.base.texts import Decimal, Message, msg, msg_n, sentences
from designer.base.units import duration_text, microseconds, percent_text
from designer.comparison import metrics
from designer.comparison.compare import Column, Comparison, node_loss, site_loss
from designer.comparison.criterion import HEADROOM, Cell, with_its_unit
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.reference import limits
from designer.resilience.cluster.fault_syntax import LossKind, parse_target
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import Row
from designer.resilience.storage.failover_table import LOSS_RANK, DataLoss


class Topic(StrEnum):
    """The key rows, in display order."""

    NODE = "node"
    SITE = "site"
    LINK = "link"
    RECOVERY = "recovery"
    DOWNTIME = "downtime"
    HEADROOM = "headroom"
    COST = "cost"


@record
class Answer:
    """One variant's cell: a few words, a lower-case second line, and the explanation in full sentences.

    ``tone`` is None for a figure without a target. ``event`` is the failure that the cell describes, if any.
    """

    text: Message
    reason: Message
    note: Message | None = None
    tone: Judgement | None = None
    event: str = ""


@record
class KeyRow:
    """``scope`` says in lower case what exactly is measured; ``answers`` are in column order."""

    topic: Topic
    title: Message
    scope: Message
    answers: tuple[Answer, ...]


def key_rows(comparison: Comparison) -> tuple[KeyRow, ...]:
    """Summarise a comparison of any number of designs; nothing is evaluated again."""
    cells = [
        {criterion.id: criterion.cells[place] for criterion in comparison.criteria}
        for place in range(len(comparison.columns))
    ]
    return tuple(
        KeyRow(topic, title, scope, tuple(map(answer, comparison.columns, cells)))
        for topic, title, scope, answer in _ROWS
    )


def key_caveats(comparison: Comparison) -> tuple[Message, ...]:
    """Return the sentences that must stand below the rows: design errors that the figures assume to be corrected."""
    notes = (figures_note(column.design) for column in comparison.columns)
    return tuple(dict.fromkeys(note for note in notes if note is not None))


def link_cut(column: Column) -> Row | None:
    """Return the worst failure of inter-site links alone; of equal ones, that of the most links."""
    cuts = []
    for row in column.rows:
        first, *later = parse_target(row.event, column.design)
        if not later and all(loss.kind is LossKind.LINK for loss in first):
            cuts.append(row)
    return metrics.worst(cuts[::-1])


def _failure(column: Column, row: Row | None) -> Answer:
    reason = metrics.outcome_cell(row).reason
    if row is None:
        return _blank(reason)
    impact, time = impact_of(column.design, row.verdict), metrics.longest_outage_us(row.verdict)
    outage = msg("{time} of downtime", time=duration_text(time)) if time else None
    if row.verdict.outcome is Outcome.O:
        outage = msg("until repair")
    loses_more = any(side.not_started or side.data_loss is not DataLoss.NONE for _, side in row.verdict.branches)
    notes = impact.notes[: 2 if loses_more else 1]  # the first note of a race only names its worse ending
    return Answer(impact.label, reason, joined(*notes, outage), impact.tone, row.event)


def _recovery(column: Column, cells: dict[str, Cell]) -> Answer:
    """The longer RTO of a node and a site failure, and the RPO of a site failure, against their targets."""
    sites = metrics.of_kind(column.design, column.rows, LossKind.SITE)
    times = (cells["rto-site-s"], cells["rto-node-s"])
    if not sites:
        return _blank(times[0].reason)
    slower = max(times, key=lambda cell: inf if cell.weight is None else cell.weight)
    rto = msg("until repair") if slower.weight is None else duration_text(microseconds(slower.weight))
    rpo, lost_s = site_data_loss(column.design, sites)
    targets = column.design.cluster.targets
    misses_rto = any(cell.is_met is False for cell in times)
    misses_rpo = targets.data_loss_s is not None and lost_s > targets.data_loss_s
    note, tone = _target_note(
        rto_met=None if targets.recovery_s is None else not misses_rto,
        rpo_met=None if targets.data_loss_s is None else not misses_rpo,
    )
    if tone is not Judgement.BAD and any(cell.judged is Judgement.BAD for cell in times):
        note, tone = msg("not all VMs restart"), Judgement.BAD
    return Answer(msg("RTO {rto}, RPO {rpo}", rto=rto, rpo=rpo), slower.reason, note, tone)


def _target_note(*, rto_met: bool | None, rpo_met: bool | None) -> tuple[Message, Judgement | None]:
    """None stands for a target that is not set."""
    return {
        (None, None): (msg("no targets set"), None),
        (True, True): (msg("both targets met"), Judgement.GOOD),
        (True, None): (msg("RTO target met"), Judgement.GOOD),
        (None, True): (msg("RPO target met"), Judgement.GOOD),
        (False, False): (msg("both targets missed"), Judgement.BAD),
    }.get(
        (rto_met, rpo_met), (msg("RTO target missed") if rto_met is False else msg("RPO target missed"), Judgement.BAD)
    )


def site_data_loss(design: Design, sites: list[Row]) -> tuple[Message, float]:
    """Return the RPO in words and in seconds; it has no bound unless the replica is current or lags by its cycles."""
    verdicts = [verdict for row in sites for verdict in (row.verdict, *(side for _, side in row.verdict.branches))]
    loss = max((verdict.data_loss for verdict in verdicts), key=LOSS_RANK.__getitem__)
    cycles = [lun.cycle_s for lun in design.luns if lun.mode is ReplicationMode.ASYNC]
    lag_s = limits.ASYNC_CYCLES.value * max(cycles, default=0)
    if loss is DataLoss.NONE and all(verdict.outcome is not Outcome.O for verdict in verdicts):
        return msg("{value}", value=0), 0
    if loss is DataLoss.SECONDS and lag_s:
        return duration_text(microseconds(lag_s)), lag_s
    return msg("not guaranteed"), inf


def _downtime(_column: Column, cells: dict[str, Cell]) -> Answer:
    cell = cells.get("minutes-per-year", Cell(None, msg("Not compared")))
    if cell.weight is None:
        return _blank(cell.reason)
    available = nines_text(cell.weight / MINUTES_PER_YEAR)
    return Answer(with_its_unit(cell.weight, "min"), cell.reason, msg("{percent} available", percent=available))


def _headroom(_column: Column, cells: dict[str, Cell]) -> Answer:
    cell = cells[HEADROOM]
    if not isinstance(cell.value, int | float):
        return _blank(cell.reason)
    text = msg("{percent} free", percent=percent_text(cell.value, 1)) if cell.value > 0 else msg("No free memory")
    note = None
    if cell.target is not None:
        target = percent_text(cell.target)
        note = (
            msg("target of {target} met", target=target)
            if cell.is_met
            else msg("target of {target} missed", target=target)
        )
    return Answer(text, cell.reason, note, cell.judgement)


def _cost(column: Column, cells: dict[str, Cell]) -> Answer:
    servers = msg_n("{n} server", "{n} servers", len(column.design.nodes))
    reason = sentences(cells["cost"].reason, cells["nodes"].reason)
    figure = costs(column.design)
    if figure is None:
        return Answer(servers, reason, msg("no prices entered"))
    total = msg("{value}\u00a0{unit}", value=Decimal(figure.total, 0), unit=figure.currency)
    period = msg_n("over {n} year", "over {n} years", figure.years)
    return Answer(total, reason, joined(servers, msg("some prices missing") if figure.unpriced else period))


def _blank(reason: Message) -> Answer:
    return Answer(msg("{value}", value="–"), reason)


_ROWS: tuple[tuple[Topic, Message, Message, Callable[[Column, dict[str, Cell]], Answer]], ...] = (
    (Topic.NODE, msg("A node fails"), msg("worst case"), lambda column, _: _failure(column, node_loss(column))),
    (Topic.SITE, msg("A site fails"), msg("worst case"), lambda column, _: _failure(column, site_loss(column))),
    (
        Topic.LINK,
        msg("The link is cut"),
        msg("LAN, replication or both"),
        lambda column, _: _failure(column, link_cut(column)),
    ),
    (Topic.RECOVERY, msg("RTO and RPO"), msg("node or site failure"), _recovery),
    (Topic.DOWNTIME, msg("Annual downtime"), msg("per VM, estimated"), _downtime),
    (Topic.HEADROOM, msg("Memory headroom"), msg("after the worst failure"), _headroom),
    (Topic.COST, msg("Cost"), msg("as entered"), _cost),
)
