"""The test plan: a live migration and every single failure, with the results that the design predicts."""

from collections.abc import Iterator, Mapping
from math import inf

from designer.assessment.effects import Effect, effect_of, is_single_failure
from designer.base.record import record
from designer.base.texts import Decimal, Message, msg, sentences
from designer.base.units import US_PER_MS, duration_text, microseconds
from designer.engine.kernel.timeline import Outcome as RunOutcome
from designer.model.design import Design
from designer.model.witness import WitnessKind
from designer.report.content import Cell, Column, Landscape, Paragraph, Row, Section, Table
from designer.report.evidence import AnalysedDesign, typical_migration
from designer.resilience.cluster.fault_syntax import LossKind, parse_target
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import Row as FailureRow
from designer.storage.selection import has_racks

MIGRATION = "migration"
"""The event of the live migration test."""
_BLANK = "\u00a0"
_TOLERANCE = 1.5
"""Without a target, a test passes within this multiple of the estimate. It is an assumption."""
_METHODS: Mapping[LossKind, Message] = {
    LossKind.NODE: msg("Power the server off through its management controller, without a shutdown."),
    LossKind.NODES: msg("Power these servers off at once through their management controllers."),
    LossKind.ARRAY: msg("Disable all host, replication and management ports of the array at once, on the switches."),
    LossKind.PATH: msg("Disable the host ports of one fabric at this site."),
    LossKind.FABRIC: msg("Disable the host ports of all fabrics at this site; leave replication connected."),
    LossKind.SITE: msg("Cut the power to all of its equipment at once."),
    LossKind.LINK: msg("Disable the switch ports of all its paths at one end, at once."),
    LossKind.SWITCH: msg("Cut the power to the switch."),
    LossKind.MEDIATOR: msg("Block the traffic from both arrays to the mediator at the firewall."),
    LossKind.DRIVE: msg("Pull one capacity drive from the running server."),
}
_WITNESS_METHODS: Mapping[WitnessKind, Message] = {
    WitnessKind.DISK: msg("Unmap the witness disk from all nodes."),
    WitnessKind.CLOUD: msg("Block HTTPS from all nodes to the storage account at the firewall."),
}


@record
class PlannedTest:
    """One test. ``event`` is :data:`MIGRATION` or a failure; ``repeats`` marks one that is like an earlier test."""

    id: str
    event: str
    step: Message
    expected: Message
    limit: Message
    repeats: bool = False


def planned_tests(studied: AnalysedDesign) -> tuple[PlannedTest, ...]:
    """Number the tests. Repetitions come last, so that every document gives a test the same id."""
    design = studied.design
    single = [row for row in studied.failures if not any(part in row.event for part in (">", "+", "shared"))]
    repeated = set(_repetitions(design, single))
    failures = (_failure(design, row) for row in sorted(single, key=lambda row: row.event in repeated))
    return tuple(
        PlannedTest(f"T-{number:02d}", event, step, expected, limit, event in repeated)
        for number, (event, step, expected, limit) in enumerate((*_migration(studied), *failures), start=1)
    )


def plan_section(studied: AnalysedDesign) -> Landscape:
    """All tests, with blank cells for the result."""
    rows: tuple[Row, ...] = tuple((*_cells(test), _BLANK, _BLANK) for test in planned_tests(studied))
    columns = (*_columns(), Column(msg("Result"), least=90), Column(msg("Tester, date"), least=70))
    return Landscape((Section(msg("Test plan"), (_intro(), Table(msg("Acceptance tests"), columns, rows))),))


def brief_plan_section(studied: AnalysedDesign) -> Section | None:
    """The tests without repetitions or cells for the result; None if there is nothing to test."""
    tests = planned_tests(studied)
    if not tests:
        return None
    rows: tuple[Row, ...] = tuple(_cells(test) for test in tests if not test.repeats)
    note = (
        msg("The low-level design adds the tests that repeat these on further nodes.") if len(rows) < len(tests) else ""
    )
    return Section(msg("Test plan"), (_intro(), Table(msg("Acceptance tests"), _columns(), rows, note)))


def _intro() -> Paragraph:
    return Paragraph(
        msg(
            "Before each test, all nodes are up, all copies are in sync and all VMs are on their home nodes. "
            "After each test, the failure is repaired and this state is restored. During a test, a client writes "
            "numbered records to a VM at each site, which shows the outage and any lost write. The pass limit is the "
            "target; where none applies, it is {factor} times the estimate.",
            factor=Decimal(_TOLERANCE, 1),
        )
    )


def _columns() -> tuple[Column, ...]:
    return (
        Column(msg("ID"), share=0.2, least=34),
        Column(msg("Step"), share=4),
        Column(msg("Expected"), share=3),
        Column(msg("Pass limit"), share=3),
    )


def _cells(test: PlannedTest) -> tuple[Cell, ...]:
    return Cell(test.id, mono=True), Cell(test.step, capital=True), Cell(test.expected, capital=True), Cell(test.limit)


def _repetitions(design: Design, rows: list[FailureRow]) -> Iterator[str]:
    """Yield further nodes and drives, and the nodes of a rack, which holds nothing else."""
    yield from _further_nodes(design, rows)
    yield from [row.event for row in rows if row.event.startswith("drive:")][1:]
    if has_racks(design):
        yield from (row.event for row in rows if row.event.startswith("nodes:"))


def _further_nodes(design: Design, rows: list[FailureRow]) -> Iterator[str]:
    """Yield the node failures other than the one with the longest outage at each site."""
    tested: set[str] = set()
    nodes = (row for row in rows if row.event.startswith("node:"))
    for row in sorted(nodes, key=lambda row: (row.verdict.rto_us is not None, -(row.verdict.rto_us or 0))):
        site = design.node(row.event.removeprefix("node:")).site
        if site in tested:
            yield row.event
        tested.add(site)


def _migration(studied: AnalysedDesign) -> Iterator[tuple[str, Message, Message, Message]]:
    design, run = studied.design, studied.migration
    scenario = typical_migration(design)
    if run is None or scenario is None or scenario.movement is None:
        return
    step = msg(
        "Live migrate {vm} to {node} under load, then back",
        vm=design.name_of(scenario.movement.vm or ""),
        node=design.name_of(scenario.movement.to or ""),
    )
    target_ms = design.cluster.targets.blackout_ms
    limit_us = round(run.blackout_us * _TOLERANCE) if target_ms is None else target_ms * US_PER_MS
    if run.outcome is not RunOutcome.COMPLETED or run.is_lasting:
        yield MIGRATION, step, msg("The migration does not complete"), msg("No VM restarts.")
        return
    expected = msg(
        "the VM moves without a restart in about {total}, with a blackout of about {blackout}",
        total=duration_text(run.total_us),
        blackout=duration_text(run.blackout_us),
    )
    yield MIGRATION, step, expected, msg("No restart; blackout at most {time}.", time=duration_text(limit_us))


def _failure(design: Design, row: FailureRow) -> tuple[str, Message, Message, Message]:
    instants = parse_target(row.event, design)
    effect = effect_of(design, instants, row.verdict)
    step = msg("{base}\n{range}", base=row.title, range=_method(design, instants[0][0].kind))
    return row.event, step, _expected(effect), _pass_limit(design, effect)


def _method(design: Design, kind: LossKind) -> Message:
    if kind is LossKind.WITNESS and design.witness is not None:
        return _WITNESS_METHODS.get(design.witness.kind, msg("Stop sharing the witness folder."))
    return _METHODS[kind]


def _expected(effect: Effect) -> Message:
    verdict, meaning = effect.verdict, effect.impact.text
    touched = [vm for vm in verdict.vms if vm.outcome is not Outcome.N]
    if verdict.rto_us and touched and all(vm.paused for vm in touched):
        meaning = msg("the storage fails over, and the paused VMs continue")
    if verdict.rto_us:
        meaning = msg("{meaning}; outage {outage}", meaning=meaning, outage=duration_text(verdict.rto_us))
    return msg("at worst: {outcome}", outcome=meaning) if effect.is_race else meaning


def _pass_limit(design: Design, effect: Effect) -> Message:
    """The targets apply to the failure of one element; other tests are held to their estimate."""
    is_covered = is_single_failure(design, parse_target(effect.event, design))
    targets = design.cluster.targets
    rto_s = targets.recovery_s if is_covered and targets.recovery_s is not None else effect.rto_s * _TOLERANCE
    rpo_s = targets.data_loss_s if is_covered and targets.data_loss_s is not None else effect.rpo_s
    return sentences(
        _outage_limit(rto_s if effect.rto_s else 0),
        _loss_limit(rpo_s),
        msg("The design is expected to miss this limit.") if effect.rto_s > rto_s or effect.rpo_s > rpo_s else None,
    )


def _outage_limit(limit_s: float) -> Message:
    if limit_s == inf:
        return msg("All VMs run again after the repair.")
    if not limit_s:
        return msg("No VM restarts.")
    return msg("All VMs run within {time}.", time=duration_text(microseconds(limit_s)))


def _loss_limit(limit_s: float) -> Message:
    if limit_s == inf:
        return msg("Any lost writes are recorded.")
    if not limit_s:
        return msg("No write is lost.")
    return msg("At most {time} of writes are lost.", time=duration_text(microseconds(limit_s)))
