"""Compare designs side by side: failure outcomes, criteria with explanations, and a recommendation."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from designer.analysis.single_verdicts import shared_matrix
from designer.assessment.assess import Assessment, assess, assess_without_downtime, with_downtime
from designer.assessment.downtime import SHIPPED
from designer.assessment.effects import site_then_node
from designer.assessment.rack_words import SiteText, worded_for
from designer.base.record import record
from designer.base.texts import Message, msg, sentences
from designer.comparison import metrics
from designer.comparison.automatic_failover import failover_advice
from designer.comparison.criterion import HEADROOM, Better, Cell, Criterion
from designer.comparison.ranking.scorecard import Scorecard, scorecards
from designer.comparison.recommend import Recommendation, recommendation_of
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.prices import NO_PRICES, PriceList
from designer.model.project_data.priorities import Priorities
from designer.model.project_data.reliability import TypedReliability
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.evaluation.matrix import Row, events_of
from designer.resilience.evaluation.verdict import Verdict


@record
class Column:
    """A compared design with its failure matrix and the user's MTTF and MTTR overrides."""

    design: Design
    rows: tuple[Row, ...]
    typed: TypedReliability = SHIPPED
    assessed: Assessment | None = None
    prices: PriceList = NO_PRICES

    @property
    def assessment(self) -> Assessment:
        """The design's assessment. A column that :func:`compare` did not make is assessed on demand."""
        return self.assessed or assess(
            self.design, Project(designs=(self.design,), reliability=self.typed, prices=self.prices), self.rows
        )


@record
class FailureLine:
    """One event across all designs; None where it does not apply."""

    event: str
    title: Message
    verdicts: tuple[Verdict | None, ...]


@record
class Comparison:
    """One or more designs evaluated by the same criteria."""

    columns: tuple[Column, ...]
    criteria: tuple[Criterion, ...]
    failures: tuple[FailureLine, ...]
    recommendation: Recommendation | None
    scorecards: tuple[Scorecard, ...] = ()

    def criterion(self, criterion_id: str) -> Criterion:
        """The criterion with this id; raises ``KeyError``."""
        for criterion in self.criteria:
            if criterion.id == criterion_id:
                return criterion
        raise KeyError(criterion_id)


def compare(
    project: Project,
    design_ids: Sequence[str] | None = None,
    *,
    progress: Callable[[float], None] | None = None,
    counting: Callable[[float], None] | None = None,
    early: Callable[[tuple[Scorecard, ...]], None] | None = None,
) -> Comparison:
    """Compare the given designs in order, by default all of them.

    ``progress`` receives the fraction of failures evaluated (above 0, up to 1); then ``counting`` receives the fraction
    of designs that are assessed (0 to 1). Before both, ``early`` receives the scorecards, whose assessments still lack
    the annual downtime. Raises ``UnknownElement`` for an unknown id.
    """
    designs = project.designs if design_ids is None else tuple(project.design(design_id) for design_id in design_ids)
    cards = scorecards([assess_without_downtime(design, project) for design in designs])
    if early is not None:
        early(cards)
    columns = _columns(designs, project.reliability, project.prices, progress)
    columns = _assessed(columns, cards, project, counting or (lambda _share: None))
    criteria = tuple(_with_advice(_criterion(measure, columns), columns) for measure in _MEASURES)
    cards = tuple(replace(card, assessment=column.assessment) for card, column in zip(cards, columns, strict=True))
    return with_priorities(Comparison(columns, criteria, _failures(columns), None, cards), project.priorities)


def with_priorities(comparison: Comparison, priorities: Priorities) -> Comparison:
    """Recompute the recommendation for other priorities without re-evaluating the designs."""
    places = [place for place, column in enumerate(comparison.columns) if column.rows]
    places.sort(key=lambda place: [criterion.shortfall(place) for criterion in comparison.criteria])  # breaks ties
    cards = [comparison.scorecards[place] for place in places]
    return replace(comparison, recommendation=recommendation_of(cards, priorities.dismissed))


def criterion_title(criterion_id: str) -> Message:
    """Return a criterion's title, or its id if unknown."""
    titles = {measure[0]: worded_for(measure[1]) for measure in _MEASURES}
    return titles.get(criterion_id, msg("{id}", id=criterion_id))


def figures(
    design: Design, measures: Sequence[str], typed: TypedReliability = SHIPPED, prices: PriceList = NO_PRICES
) -> tuple[Criterion, ...]:
    """Evaluate the given criteria for one design, in order; raises ``KeyError`` for an unknown one."""
    known = {measure[0]: measure for measure in _MEASURES}
    columns = _columns((design,), typed, prices, None)
    return tuple(_criterion(known[name], columns) for name in measures)


def _columns(
    designs: Sequence[Design], typed: TypedReliability, prices: PriceList, progress: Callable[[float], None] | None
) -> tuple[Column, ...]:
    sizes = [0 if progress is None else len(events_of(design)) for design in designs]
    columns = []
    for place, design in enumerate(designs):
        part = None if progress is None else _ProgressSlice(progress, sum(sizes[:place]), sizes[place], sum(sizes)).tell
        columns.append(Column(design, shared_matrix(design, part), typed, prices=prices))
    return tuple(columns)


def _assessed(
    columns: tuple[Column, ...], cards: Sequence[Scorecard], project: Project, progress: Callable[[float], None]
) -> tuple[Column, ...]:
    progress(0.0)
    done = []
    for column, card in zip(columns, cards, strict=True):
        done.append(replace(column, assessed=with_downtime(card.assessment, project, column.rows)))
        progress(len(done) / len(columns))
    return tuple(done)


@record
class _ProgressSlice:
    """One design's slice of the overall progress."""

    progress: Callable[[float], None]
    before: int
    own: int
    whole: int

    def tell(self, share: float) -> None:
        """Report overall progress, given the progress within this slice."""
        self.progress((self.before + share * self.own) / self.whole)


_Measure = tuple[str, Message | SiteText, str, Better, Callable[[Column], Cell]]


def _criterion(measure: _Measure, columns: tuple[Column, ...]) -> Criterion:
    identifier, title, unit, better, figure = measure
    designs = (column.design for column in columns)
    return Criterion(identifier, worded_for(title, *designs), unit, better, tuple(figure(column) for column in columns))


def _with_advice(criterion: Criterion, columns: tuple[Column, ...]) -> Criterion:
    """Add advice on automatic failover to the site-loss criterion; other criteria are unchanged."""
    if criterion.id != "site-loss":
        return criterion
    cells = []
    for column, cell in zip(columns, criterion.cells, strict=True):
        takeover = failover_advice(column.design) if column.rows else None
        cells.append(cell if takeover is None else replace(cell, reason=sentences(cell.reason, takeover.sentence)))
    return replace(criterion, cells=tuple(cells))


def _failures(columns: tuple[Column, ...]) -> tuple[FailureLine, ...]:
    """Merge the events of all designs in matrix order, starting with the design that has the most."""
    order: list[str] = []
    for column in sorted(columns, key=lambda compared: -len(compared.rows)):
        _merge(order, [row.event for row in column.rows])
    tables = [{row.event: row for row in column.rows} for column in columns]
    lines = []
    for event in order:
        title = next(table[event].title for table in tables if event in table)
        lines.append(
            FailureLine(event, title, tuple(table[event].verdict if event in table else None for table in tables))
        )
    return tuple(lines)


def _merge(order: list[str], events: list[str]) -> None:
    """Insert each event that ``order`` lacks after its predecessor."""
    position = 0
    for event in events:
        if event in order:
            position = order.index(event) + 1
        else:
            order.insert(position, event)
            position += 1


def node_loss(column: Column) -> Row | None:
    """Return the worst single-node failure."""
    return metrics.worst(_node_losses(column))


def site_loss(column: Column) -> Row | None:
    """Return the worse site failure; the primary site on a tie."""
    return metrics.worst(_site_losses(column))


def _node_losses(column: Column) -> list[Row]:
    return metrics.of_kind(column.design, column.rows, LossKind.NODE)


def _site_losses(column: Column) -> list[Row]:
    return metrics.of_kind(column.design, column.rows, LossKind.SITE)


def lan_cut(column: Column) -> Row | None:
    """Return the failure of all inter-site IP links and nothing else."""
    event = "+".join(f"link:{link.id}" for link in column.design.network_links)
    return next((row for row in column.rows if row.event == event), None)


_MEASURES: tuple[_Measure, ...] = (
    (
        "node-loss",
        msg("Single-node failure (worst case)"),
        "",
        "lower",
        lambda column: metrics.outcome_cell(node_loss(column), column.design),
    ),
    (
        "site-loss",
        SiteText(msg("Site failure (worst case)"), msg("Rack failure (worst case)")),
        "",
        "lower",
        lambda column: metrics.outcome_cell(site_loss(column), column.design),
    ),
    (
        "lan-cut",
        SiteText(msg("Inter-site LAN failure"), msg("Inter-rack LAN failure")),
        "",
        "lower",
        lambda column: metrics.outcome_cell(lan_cut(column), column.design),
    ),
    (
        "votes-left-after-site-loss",
        SiteText(msg("Votes left after site failure"), msg("Votes left after rack failure")),
        "",
        "higher",
        lambda column: metrics.votes_left(column.design, metrics.fewest_votes(_site_losses(column))),
    ),
    (
        "memory-after-site-loss",
        SiteText(msg("Memory needed after site failure"), msg("Memory needed after rack failure")),
        "%",
        "lower",
        lambda column: metrics.worst_pressure(column.design, _site_losses(column)),
    ),
    (
        "not-started-after-site-loss",
        SiteText(msg("VMs not placed after site failure"), msg("VMs not placed after rack failure")),
        "",
        "lower",
        lambda column: metrics.not_started(column.design, metrics.least_memory(column.design, _site_losses(column))),
    ),
    (
        "not-started-after-site-and-node",
        SiteText(msg("VMs off after a site and then a node"), msg("VMs off after a rack and then a node")),
        "",
        "lower",
        lambda column: metrics.left_off(site_then_node(column.design)),
    ),
    (
        HEADROOM,
        msg("Memory headroom after worst failure"),
        "%",
        "higher",
        lambda column: metrics.headroom(column.design),
    ),
    (
        "blackout-s",
        SiteText(msg("Cross-site live migration blackout"), msg("Cross-rack live migration blackout")),
        "s",
        "lower",
        lambda column: metrics.with_target(metrics.blackout(column.design), metrics.blackout_target_s(column.design)),
    ),
    (
        "rto-node-s",
        msg("RTO after node failure"),
        "s",
        "lower",
        lambda column: metrics.worst_recovery(
            column.design, _node_losses(column), msg("This figure covers node failures only.")
        ),
    ),
    (
        "rto-site-s",
        SiteText(msg("RTO after site failure"), msg("RTO after rack failure")),
        "s",
        "lower",
        lambda column: metrics.worst_recovery(
            column.design, _site_losses(column), msg("This figure covers site failures only.")
        ),
    ),
    (
        "minutes-per-year",
        msg("Annual downtime per VM"),
        "min",
        "lower",
        lambda column: metrics.minutes_per_year(column.design, column.typed),
    ),
    (
        "single-points",
        msg("Single points of failure"),
        "",
        "lower",
        lambda column: metrics.single_points(column.design, column.typed),
    ),
    ("nodes", msg("Servers"), "", "lower", lambda column: metrics.node_count(column.design)),
    ("cores", msg("Cores"), "", "lower", lambda column: metrics.cores(column.design)),
    ("memory-gib", msg("Installed memory"), "GiB", "lower", lambda column: metrics.memory_gib(column.design)),
    ("licences", msg("Windows Server licences"), "", "lower", lambda column: metrics.licences(column.design)),
    ("cost", msg("Cost"), "", "lower", lambda column: metrics.cost(column.design, column.prices)),
)
