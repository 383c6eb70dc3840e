"""The compliance table: each target beside the design's result, as met, not met or not assessed."""

from collections.abc import Iterator

from designer.analysis.availability.outages import Minutes
from designer.analysis.availability.texts import nines_text
from designer.analysis.figures.replication_link import write_budget
from designer.analysis.finding import Severity
from designer.analysis.rules.products import figures_note
from designer.assessment.downtime import downtime_of
from designer.base.record import record
from designer.base.texts import Decimal, Message, msg, msg_in, sentences
from designer.base.units import duration_text, exact_duration_text, microseconds, milliseconds_text, percent_text
from designer.comparison.compare import Comparison
from designer.comparison.criterion import HEADROOM, Criterion, figure_text
from designer.comparison.metrics import of_kind, slowest
from designer.comparison.summary.key_rows import site_data_loss
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.policy import Targets
from designer.model.products import product_of
from designer.model.reference.limits import Standing
from designer.report.content import Align, Cell, Column, Origin, Table, Text, Tone
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.sections.inventory.products import explained_products
from designer.report.sections.planned_tests import MIGRATION, planned_tests
from designer.report.terms import OUTCOME
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.cluster.outcome import MANUAL, Outcome

_TIMES = ("rto-node-s", "rto-site-s", "blackout-s")
_NOTHING = "–"
_Cells = tuple[Cell | Text, ...]


@record
class RecoveryPoint:
    """The RPO of a site failure, its target, and whether it is met; both None without a target."""

    text: Message
    target: Message | None
    is_met: bool | None


def recovery_point(studied: AnalysedDesign) -> RecoveryPoint | None:
    """Return the data loss of the worst site failure; None if no site can fail."""
    design = studied.design
    sites = of_kind(design, studied.failures, LossKind.SITE)
    if not sites:
        return None
    text, lost_s = site_data_loss(design, sites)
    text = text if lost_s else duration_text(0)
    limit = design.cluster.targets.data_loss_s
    if limit is None:
        return RecoveryPoint(text, None, None)
    return RecoveryPoint(text, exact_duration_text(microseconds(limit)), lost_s <= limit)


def annual_downtime(evidence: Evidence) -> Minutes | None:
    """Return the chosen design's annual downtime per VM; None if no VM runs."""
    if not evidence.chosen.design.vms:
        return None
    found = downtime_of(evidence.chosen.design, evidence.project.reliability)
    return found.solution.minutes if found.study.structure.judge.vms else None


def availability_target(design: Design, minutes: Minutes) -> tuple[Message | None, bool | None]:
    """Return the availability target and whether it is met; both None without a target."""
    target = design.cluster.targets.availability_percent
    if target is None:
        return None, None
    text = msg("{value}\u00a0%", value=Decimal(target, 6, keep_zeros=False))
    return text, 100 * (1 - minutes.unavailability) >= target


def availability_caveat(evidence: Evidence) -> Message | None:
    """Warn that open errors undermine the availability and recovery figures; None without such errors."""
    chosen = evidence.chosen
    errors = (finding for finding in chosen.findings if finding.severity is Severity.ERROR and not finding.waived)
    rules = tuple(dict.fromkeys(finding.rule for finding in errors))
    note = figures_note(chosen.design)
    if not rules:
        return note
    return sentences(
        msg("These figures cannot be relied on until the design errors ({rules}) are corrected.", rules=rules), note
    )


def requirements_table(evidence: Evidence) -> Table | None:
    """One row per possible target, with the test that verifies it; None if the design has no failure matrix."""
    studied, comparison = evidence.chosen, evidence.comparison
    if not studied.failures:
        return None
    place = [column.design.id for column in comparison.columns].index(studied.design.id)
    columns = (
        Column(msg("Requirement"), share=4),
        Column(msg("Target value"), Align.RIGHT, share=2),
        Column(msg("Design result"), share=4),
        Column(msg_in("requirement", "Test"), share=0.2, least=34),
        Column(msg_in("requirement", "Status"), least=68),
    )
    tests = _tests(studied)
    untested = (
        *_availability(evidence),
        *_writes(studied.design),
        *_latency_limits(studied.design),
        _headroom(comparison.criterion(HEADROOM), place),
    )
    tested = (
        *_automatic_recovery(studied.design, comparison, place),
        *((name, _time(comparison.criterion(name), place)) for name in _TIMES),
        *(("rto-site-s", row) for row in _data_loss(studied)),
    )
    named = (*tested, *(("", row) for row in untested))
    rows = tuple((*cells, tests.get(name, _NOTHING), status) for name, (*cells, status) in named)
    note = sentences(
        msg("Not assessed: no target is set, or the model cannot evaluate it."),
        _blackout_note(studied, comparison.criterion("blackout-s").cells[place].value),
        availability_caveat(evidence),
    )
    return Table(
        msg("Compliance of variant {label} with the requirements", label=studied.design.label), columns, rows, note
    )


def _blackout_note(studied: AnalysedDesign, longest_s: object) -> Message | None:
    """Explain why the table's blackout differs from that of the migration chapter and the test plan."""
    if studied.migration is None or not isinstance(longest_s, int | float):
        return None
    tested = duration_text(studied.migration.blackout_us)
    if str(tested) == str(duration_text(microseconds(longest_s))):
        return None
    return msg("The blackout is the longest of all VMs; that of the VM in the test plan is {time}.", time=tested)


def _tests(studied: AnalysedDesign) -> dict[str, Cell]:
    """Map criteria to the tests of their worst case."""
    ids = {test.event: Cell(test.id, mono=True) for test in planned_tests(studied) if not test.repeats}
    node, site = (
        slowest([row for row in of_kind(studied.design, studied.failures, kind) if row.event in ids])
        for kind in (LossKind.NODE, LossKind.SITE)
    )
    found = {"blackout-s": ids[MIGRATION]} if MIGRATION in ids else {}
    for row, names in ((node, ("node-loss", "rto-node-s")), (site, ("site-loss", "rto-site-s"))):
        if row is not None:
            found |= dict.fromkeys(names, ids[row.event])
    return found


def _availability(evidence: Evidence) -> Iterator[_Cells]:
    minutes = annual_downtime(evidence)
    if minutes is not None:
        target, is_met = availability_target(evidence.chosen.design, minutes)
        figure = Cell(nines_text(minutes.unavailability), origin=Origin.ASSUMED)
        yield _row(msg("Availability"), target or _NOTHING, figure, is_met)


def _automatic_recovery(design: Design, comparison: Comparison, place: int) -> Iterator[tuple[str, _Cells]]:
    """Whether VMs recover automatically after a node failure and, if required, after a site failure."""
    wanted = {
        "node-loss": (msg("Automatic VM recovery after a single-node failure"), True),
        "site-loss": (
            msg("Automatic VM recovery after a site failure"),
            design.cluster.quorum.automatic_failover_wanted,
        ),
    }
    for name, (title, is_wanted) in wanted.items():
        cell = comparison.criterion(name).cells[place]
        if isinstance(cell.value, str):
            outcome = Outcome(cell.value)
            is_met = outcome not in MANUAL | {Outcome.O, Outcome.R} if is_wanted else None
            target = msg_in("requirement", "required") if is_wanted else _NOTHING
            yield name, _row(title, target, cell.told or OUTCOME[outcome], is_met)


def _time(criterion: Criterion, place: int) -> _Cells:
    cell = criterion.cells[place]
    target = _NOTHING if cell.target is None else exact_duration_text(microseconds(cell.target))
    if not isinstance(cell.value, int | float):
        return _row(criterion.title, target, cell.reason, cell.is_met)
    time = duration_text(microseconds(cell.value))
    shown = msg("{value}, but VMs stay off", value=time) if cell.met is False else time
    figure = Cell(shown, origin=Origin.ASSUMED if cell.value else Origin.COMPUTED)
    return _row(criterion.title, target, figure, cell.is_met)


def _headroom(criterion: Criterion, place: int) -> _Cells:
    cell = criterion.cells[place]
    target = _NOTHING if cell.target is None else msg("at least {share}", share=percent_text(cell.target))
    origin = Origin.ASSUMED if cell.target == Targets().headroom_percent else Origin.COMPUTED
    return _row(criterion.title, Cell(target, origin=origin), figure_text(criterion, cell), cell.is_met)


def _data_loss(studied: AnalysedDesign) -> Iterator[_Cells]:
    if point := recovery_point(studied):
        yield _row(msg("Data loss after a site failure (RPO)"), point.target or _NOTHING, point.text, point.is_met)


def _writes(design: Design) -> Iterator[_Cells]:
    for link in design.replication_links:
        budget, limit = write_budget(design, link), design.cluster.targets.write_ms
        yield _row(
            msg("Mirrored write latency over {link}", link=link.name),
            _NOTHING if limit is None else _milliseconds(limit),
            Cell(_milliseconds(budget.total_ms), origin=Origin.ASSUMED),
            None if limit is None else budget.left_ms >= 0,
        )


def _latency_limits(design: Design) -> Iterator[_Cells]:
    """Compare the slowest link that carries the copies with the limit of each product that needs no Cluster Enabler."""
    for product in explained_products(design):
        links = design.network_links if product.protocol is None else design.replication_links
        limit = product.max_rtt_us
        modes = {
            lun.mode for lun in design.luns if product_of(design, lun) is product and (lun.r2 or design.is_pooled(lun))
        }
        if links and limit is not None and ReplicationMode.SYNC in modes:
            rtt_us = max(link.rtt_us for link in links)
            origin = Origin.COMPUTED if limit.standing is Standing.PUBLISHED else Origin.ASSUMED
            yield _row(
                msg("Latency (RTT) that {product} supports", product=product.label),
                Cell(milliseconds_text(limit.value), origin=origin),
                milliseconds_text(rtt_us),
                rtt_us <= limit.value,
            )


def _milliseconds(value: float) -> Message:
    return msg("{value}\u00a0ms", value=Decimal(value, 2, keep_zeros=False))


def _row(title: Message, target: Cell | Text, figure: Cell | Text, is_met: bool | None) -> _Cells:  # noqa: FBT001 - a result, not a switch
    statuses = {
        None: Cell(msg("not assessed"), Tone.FAINT),
        True: Cell(msg_in("requirement", "met"), Tone.GOOD, strong=True),
        False: Cell(msg_in("requirement", "not met"), Tone.BAD, strong=True),
    }
    return (title, target, figure, statuses[is_met])
