"""``geocluster compare``: the designs of a project side by side."""

from argparse import Namespace
from collections.abc import Sequence

from designer.assessment.outcome_words import Judgement
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.cli.baseline_changes import print_changes
from designer.cli.commands.failures import outcome_text
from designer.cli.console import Console, rounded
from designer.cli.projects import add_project_options, find_design
from designer.cli.usage import Options
from designer.comparison.compare import Comparison, compare
from designer.comparison.criterion import Cell, Criterion, Value, with_its_unit
from designer.comparison.recommend import outcome_words
from designer.persistence.files import load
from designer.resilience.cluster.outcome import Outcome

FORMAT = "geocluster/comparison/1"


def add_options(options: Options) -> None:
    add_project_options(options, design=False)
    options.option("--designs", metavar="ID,ID,...", about=msg("designs to compare, in this order (default: all)"))
    options.option("--since", metavar="BASELINE", about=msg("show changes since this baseline (id or name)"))
    options.option("--json", action="store_true", about=msg("print the result as JSON"))


def run(arguments: Namespace, console: Console) -> int:
    project = load(arguments.file, name=arguments.file)
    wanted = None
    if arguments.designs is not None:
        wanted = list(dict.fromkeys(find_design(project, name.strip()).id for name in arguments.designs.split(",")))
    if not project.designs:
        raise DesignerError("project-empty", msg("The project {name} has no design yet.", name=arguments.file))
    if arguments.since is not None:
        print_changes(project, arguments.since, console, as_json=arguments.json, design_ids=wanted)
        return 0
    evaluating, counting = msg("Evaluating failures:"), msg("Calculating availability:")
    comparison = compare(
        project,
        wanted,
        progress=lambda share: console.progress(evaluating, share),
        counting=lambda share: console.progress(counting, share),
    )
    if arguments.json:
        console.json(_document(comparison, console))
    else:
        _print_comparison(comparison, console)
    return 0


def _document(comparison: Comparison, console: Console) -> dict[str, object]:
    ids = [column.design.id for column in comparison.columns]
    recommended = comparison.recommendation
    return {
        "format": FORMAT,
        "designs": [
            {
                "id": column.design.id,
                "label": column.design.label,
                "nodes": len(column.design.nodes),
                "vms": len(column.design.vms),
                "witness": None if column.design.witness is None else column.design.witness.kind.value,
            }
            for column in comparison.columns
        ],
        "criteria": [_criterion(criterion, ids, console) for criterion in comparison.criteria],
        "failures": {
            line.event: {
                design_id: None if verdict is None else verdict.outcome.value
                for design_id, verdict in zip(ids, line.verdicts, strict=True)
            }
            for line in comparison.failures
        },
        "recommendation": None
        if recommended is None
        else {
            "design": recommended.design,
            "reasons": [console.text(reason) for reason in recommended.reasons],
            "price": [console.text(price) for price in recommended.price],
            "instead": {
                ground.question.value: ground.instead for ground in recommended.grounds if ground.instead is not None
            },
            "not_accepted": [question.value for question in recommended.dismissed],
        },
    }


def _criterion(criterion: Criterion, ids: list[str], console: Console) -> dict[str, object]:
    return {
        "id": criterion.id,
        "title": console.text(criterion.title),
        "unit": criterion.unit,
        "values": {design_id: _plain(cell.value) for design_id, cell in zip(ids, criterion.cells, strict=True)},
        "better": criterion.better,
        "target": _by_design(ids, [cell.target for cell in criterion.cells]),
        "met": _by_design(ids, [cell.is_met for cell in criterion.cells]),
        "told": {
            design_id: cell.told and console.text(cell.told)
            for design_id, cell in zip(ids, criterion.cells, strict=True)
        },
        "reason": {design_id: console.text(cell.reason) for design_id, cell in zip(ids, criterion.cells, strict=True)},
    }


def _by_design(ids: list[str], values: Sequence[object]) -> dict[str, object] | None:
    """Map design ids to values; None if no design has a value."""
    return None if all(value is None for value in values) else dict(zip(ids, values, strict=True))


def _plain(value: Value) -> Value:
    return rounded(value) if isinstance(value, float) else value


def _print_comparison(comparison: Comparison, console: Console) -> None:
    labels = [column.design.label for column in comparison.columns]
    right = tuple(range(1, len(labels) + 1))
    rows: list[tuple[Message | str, ...]] = [
        (criterion.title, *(_cell_text(cell, criterion.unit) for cell in criterion.cells))
        for criterion in comparison.criteria
    ]
    console.table((msg("criterion"), *labels), rows, right=right)
    console.line("")
    console.table(
        (msg("event"), *labels),
        [
            (line.event, *("–" if verdict is None else outcome_text(verdict) for verdict in line.verdicts))
            for line in comparison.failures
        ],
        right=right,
    )
    console.line("")
    _print_legend(comparison, console)
    found = comparison.recommendation
    if found is not None:
        label = next(column.design.label for column in comparison.columns if column.design.id == found.design)
        console.line("")
        console.say(msg("{label} ranks first:", label=label))
        _print_list(found.reasons, console)
        if found.price:
            console.line("")
            console.say(msg("Trade-offs:"))
            _print_list(found.price, console)


def _print_legend(comparison: Comparison, console: Console) -> None:
    """Print a legend of the outcome codes used in the table."""
    verdicts = [verdict for line in comparison.failures for verdict in line.verdicts if verdict is not None]
    shown = {verdict.outcome for verdict in verdicts} | {
        side.outcome for verdict in verdicts for _, side in verdict.branches
    }
    rows: list[tuple[Message | str, ...]] = [
        (outcome.value, outcome_words(outcome)) for outcome in Outcome if outcome in shown
    ]
    if any(verdict.unprotected for verdict in verdicts):
        rows.append(("u", msg("replication is down afterwards")))
    if rows:
        console.table((msg("outcome"), msg("impact on the VMs")), rows)


def _print_list(texts: tuple[Message, ...], console: Console) -> None:
    for text in texts:
        console.item(text)


def _cell_text(cell: Cell, unit: str) -> Message | str:
    """Format a value with its unit; mark an insufficient value or a missed target with a cross."""
    if cell.value is None:
        return "–"
    if isinstance(cell.value, str):
        return cell.value if cell.told is None else msg("{label} ({note})", label=cell.value, note=cell.told)
    text = cell.told or with_its_unit(cell.value, unit)
    return msg("× {value}", value=text) if cell.judgement is Judgement.BAD else text
