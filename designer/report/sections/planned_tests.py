"""The test plan: a live migration and every single failure, with the results that the design predicts."""

from collections.abc import Iterator

from designer.assessment.outcome_words import impact_of
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.base.units import duration_text
from designer.engine.kernel.timeline import Outcome as RunOutcome
from designer.model.design import Design
from designer.report.content import Cell, Column, Landscape, Paragraph, Row, Section, Table
from designer.report.evidence import AnalysedDesign, typical_migration
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import Row as FailureRow

MIGRATION = "migration"
"""The event of the live migration test."""
_BLANK = "\u00a0"


@record
class PlannedTest:
    """One test. ``event`` is :data:`MIGRATION` or a failure; ``repeats`` marks a further node of the same site."""

    id: str
    event: str
    step: Message
    expected: Message
    repeats: bool = False


def planned_tests(studied: AnalysedDesign) -> tuple[PlannedTest, ...]:
    """Number the tests. Repetitions come last, so that every document gives a test the same id."""
    single = [row for row in studied.failures if not any(part in row.event for part in (">", "+", "shared"))]
    repeated = set(_further_nodes(studied.design, single))
    failures = (
        (row.event, msg("Inject the failure: {event}", event=row.title), _expected(studied.design, row))
        for row in sorted(single, key=lambda row: row.event in repeated)
    )
    return tuple(
        PlannedTest(f"T-{number:02d}", event, step, expected, event in repeated)
        for number, (event, step, expected) in enumerate((*_migration(studied), *failures), start=1)
    )


def plan_section(studied: AnalysedDesign) -> Landscape:
    """All tests, with blank cells for the result."""
    rows: tuple[Row, ...] = tuple((*_cells(test), _BLANK, _BLANK) for test in planned_tests(studied))
    columns = (*_columns(), Column(msg("Result"), least=150), Column(msg("Tester, date"), least=90))
    return Landscape((Section(msg("Test plan"), (_intro(), Table(msg("Acceptance tests"), columns, rows))),))


def brief_plan_section(studied: AnalysedDesign) -> Section | None:
    """The tests without repetitions or cells for the result; None if there is nothing to test."""
    tests = planned_tests(studied)
    if not tests:
        return None
    rows: tuple[Row, ...] = tuple(_cells(test) for test in tests if not test.repeats)
    note = msg("The low-level design repeats the node test for every node.") if len(rows) < len(tests) else ""
    return Section(msg("Test plan"), (_intro(), Table(msg("Acceptance tests"), _columns(), rows, note)))


def _intro() -> Paragraph:
    return Paragraph(
        msg(
            "Before each test, all nodes are up, all copies are in sync and all VMs are on their home nodes. "
            "After each test, the failure is repaired and this state is restored. Expected results are calculated for "
            "this design."
        )
    )


def _columns() -> tuple[Column, ...]:
    return Column(msg("ID"), share=0.2, least=34), Column(msg("Step"), share=3), Column(msg("Expected"), share=4)


def _cells(test: PlannedTest) -> tuple[Cell, ...]:
    return Cell(test.id, mono=True), Cell(test.step), Cell(test.expected, capital=True)


def _further_nodes(design: Design, rows: list[FailureRow]) -> Iterator[str]:
    """Yield the node failures other than the one with the longest outage at each site."""
    tested: set[str] = set()
    nodes = (row for row in rows if row.event.startswith("node:"))
    for row in sorted(nodes, key=lambda row: (row.verdict.rto_us is not None, -(row.verdict.rto_us or 0))):
        site = design.node(row.event.removeprefix("node:")).site
        if site in tested:
            yield row.event
        tested.add(site)


def _migration(studied: AnalysedDesign) -> Iterator[tuple[str, Message, Message]]:
    design, run = studied.design, studied.migration
    scenario = typical_migration(design)
    if run is None or scenario is None or scenario.movement is None:
        return
    step = msg(
        "Live migrate {vm} to {node} under load, then back",
        vm=design.name_of(scenario.movement.vm or ""),
        node=design.name_of(scenario.movement.to or ""),
    )
    if run.outcome is not RunOutcome.COMPLETED or run.is_lasting:
        yield MIGRATION, step, msg("The migration does not complete")
        return
    expected = msg(
        "the VM moves without a restart in about {total}, with a blackout of about {blackout}",
        total=duration_text(run.total_us),
        blackout=duration_text(run.blackout_us),
    )
    yield MIGRATION, step, expected


def _expected(design: Design, row: FailureRow) -> Message:
    verdict = row.verdict
    meaning = impact_of(design, verdict).text
    if not verdict.rto_us:
        return meaning
    outage = duration_text(verdict.rto_us)
    if verdict.held_us:
        return msg(
            "{meaning}; outage {outage}, including {wait} of ResiliencyDefaultPeriod",
            meaning=meaning,
            outage=outage,
            wait=duration_text(verdict.held_us),
        )
    touched = [vm for vm in verdict.vms if vm.outcome is not Outcome.N]
    if touched and all(vm.paused for vm in touched):
        meaning = msg("the storage fails over, and the paused VMs continue")
    return msg("{meaning}; outage {outage}", meaning=meaning, outage=outage)
