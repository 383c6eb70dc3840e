"""The test plan as a chapter."""

from collections import defaultdict
from copy import replace

from designer.base.texts import msg
from designer.report.content import Cell, Column, Landscape, Paragraph, Row, Section, Table
from designer.report.evidence import AnalysedDesign
lazy from designer.runbook.acceptance.plan import PlannedTest, rules_of

_BLANK = "\u00a0"
_RESULT = Column(msg("Result"), share=0.2, least=60)


def plan_section(studied: AnalysedDesign) -> Landscape:
    """All tests, with blank cells for the result."""
    return Landscape((_section(studied, plan_table(studied)),))


def plan_table(variant: AnalysedDesign) -> Table:
    rows: tuple[Row, ...] = tuple((*_cells(test), _BLANK, _BLANK) for test in variant.planned_tests)
    columns = (*_columns(), _RESULT, Column(msg("Tester, date"), share=0.2, least=70))
    return Table(msg("Acceptance tests"), columns, rows, name="tests")


def merged_plan_section(variant: AnalysedDesign) -> Section:
    """All tests; those of nodes, or of switches, that differ only in the device share a row."""
    alike: defaultdict[object, list[PlannedTest]] = defaultdict(list)
    for test in variant.planned_tests:
        is_shared = test.event.startswith(("node:", "switch:"))
        alike[(test.method, test.expected, test.limit) if is_shared else test.id].append(test)
    rows: tuple[Row, ...] = tuple((*_cells(_joined(variant, tests)), _BLANK) for tests in alike.values())
    return _section(variant, Table(msg("Acceptance tests"), (*_columns(), _RESULT), rows, name="tests"))


def _joined(variant: AnalysedDesign, tests: list[PlannedTest]) -> PlannedTest:
    first = tests[0]
    if len(tests) == 1 or first.method is None:
        return first
    names = (variant.design.name_of(test.event.partition(":")[2]) for test in tests)
    devices = ", ".join(f"{name} ({test.id})" for name, test in zip(names, tests, strict=True))
    step = msg("{base}\n{range}", base=msg("One at a time: {devices}", devices=devices), range=first.method)
    return replace(first, id=f"{first.id} …", step=step)


def brief_plan_section(variant: AnalysedDesign) -> Section | None:
    """The tests without repetitions or cells for the result; None if there is nothing to test."""
    tests = variant.planned_tests
    if not tests:
        return None
    rows: tuple[Row, ...] = tuple(_cells(test) for test in tests if not test.repeats)
    note = (
        msg("The low-level design adds the tests that repeat these on further servers.")
        if len(rows) < len(tests)
        else ""
    )
    return _section(variant, Table(msg("Acceptance tests"), _columns(), rows, note, name="tests"))


def _section(variant: AnalysedDesign, table: Table) -> Section:
    return Section(msg("Test plan"), (Paragraph(rules_of(variant.design), name="rules"), table))


def _columns() -> tuple[Column, ...]:
    return (
        Column(msg("ID"), share=0.2, least=34),
        Column(msg("Step"), share=7),
        Column(msg("Expected"), share=3),
        Column(msg("Pass limit"), share=3),
    )


def _cells(test: PlannedTest) -> tuple[Cell, ...]:
    return Cell(test.id, mono=True), Cell(test.step, capital=True), Cell(test.expected, capital=True), Cell(test.limit)
