"""``geocluster sweep``: evaluate every m+n × witness × votes configuration and list the Pareto front."""

import re
from argparse import Namespace
from functools import partial

from designer.base.texts import Decimal, Message, as_message, msg, msg_n
from designer.cli.console import Console, rounded
from designer.cli.exchange_rate import note_missing_exchange_rate
from designer.cli.executors import add_executor_option, parallel_map
from designer.cli.projects import add_project_options, open_design
from designer.cli.usage import Options, UsageError, one_of
from designer.comparison.criteria import ESTIMATED_COST
from designer.comparison.sweep import Sweep, SweepPoint, evaluate_shape, sweep_of
from designer.comparison.trade_off import DOWNTIME, SERVERS
from designer.model.design import Design
from designer.model.products import product_named, products_of
from designer.model.storage.catalogue import OFFERED
from designer.planning.blueprint import MAX_NODES_PER_SITE
from designer.planning.reshape import shapes
from designer.report.terms import WITNESS_PLACE

FORMAT = "geocluster/sweep/1"


def add_options(options: Options) -> None:
    add_project_options(options)
    options.option(
        "--max",
        metavar="P+S",
        required=True,
        read=_parse_max_nodes,
        about=msg("maximum number of servers at the primary and secondary sites, such as 4+4"),
    )
    options.option(
        "--storage",
        metavar="KIND,KIND",
        default=(),
        read=_parse_products,
        about=msg("storage products to evaluate instead of the design's own"),
    )
    add_executor_option(options)
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    project, design = open_design(arguments.file, arguments.design, console)
    note_missing_exchange_rate(project, console)
    primary, secondary = arguments.max
    wanted = shapes(design, primary, secondary, arguments.storage)
    points: list[SweepPoint] = []
    for number, point in enumerate(
        parallel_map(
            partial(evaluate_shape, design, typed=project.reliability, prices=project.prices),
            wanted,
            arguments.executor,
        ),
        start=1,
    ):
        points.append(point)
        console.progress(msg("Evaluating {n} variants:", n=len(wanted)), number / len(wanted))
    sweep = sweep_of(points)
    if arguments.json:
        console.json(_document(design, arguments.max, sweep, console))
    else:
        _print_front(design, sweep, console)
    return 0


def _parse_products(text: str) -> tuple[str, ...]:
    read = one_of("--storage", *(product.id for product in OFFERED))
    return tuple(dict.fromkeys(read(part.strip()) for part in text.split(",")))


def _parse_max_nodes(text: str) -> tuple[int, int]:
    match = re.fullmatch(r"(\d{1,3})\+(\d{1,3})", text.strip(), re.ASCII)
    pair = tuple(int(part) for part in match.groups()) if match else (0, 0)
    if all(1 <= count <= MAX_NODES_PER_SITE for count in pair):
        return pair[0], pair[1]
    raise UsageError(
        "usage",
        msg(
            "{option} must be two numbers from 1 to {most} joined by a plus, such as 4+4, not “{text}”.",
            option="--max",
            most=MAX_NODES_PER_SITE,
            text=text,
        ),
    )


def _document(design: Design, most: tuple[int, int], sweep: Sweep, console: Console) -> dict[str, object]:
    front = set(sweep.front)
    own = next((product.id for product in products_of(design)), None)
    return {
        "format": FORMAT,
        "design": design.id,
        "max": f"{most[0]}+{most[1]}",
        "price": sweep.price,
        "downtime": DOWNTIME,
        "points": [
            _point(number, point, number in front, console) | {"storage": point.shape.storage or own}
            for number, point in enumerate(sweep.points)
        ],
        "front": list(sweep.front),
    }


def _point(number: int, point: SweepPoint, in_front: bool, console: Console) -> dict[str, object]:  # noqa: FBT001 - a field
    shape = point.shape
    return {
        "n": number,
        "id": point.design,
        "label": shape.label,
        "primary": shape.primary,
        "secondary": shape.secondary,
        "witness": shape.witness.value,
        "no_votes": list(point.silent),
        "errors": point.errors,
        "values": {
            figure.id: rounded(value) if isinstance(value := figure.cells[0].value, float) else value
            for figure in point.figures
        },
        "reason": {figure.id: console.text(figure.cells[0].reason) for figure in point.figures},
        "front": in_front,
    }


def _print_front(design: Design, sweep: Sweep, console: Console) -> None:
    console.say(
        msg_n(
            "{design}: {n} variant evaluated; {front} Pareto-optimal for downtime and cost:",
            "{design}: {n} variants evaluated; {front} Pareto-optimal for downtime and cost:",
            len(sweep.points),
            design=design.label,
            front=len(sweep.front),
        )
    )
    console.line("")
    head = (
        msg("variant"),
        msg("witness"),
        msg("non-voting"),
        msg("servers"),
        msg("cost"),
        msg("downtime min/year"),
        msg("server failure"),
        msg("site failure"),
        msg("LAN failure"),
        msg("errors"),
    )
    console.table(head, [_row(sweep.points[index]) for index in sweep.front], right=(3, 4, 5, 9))
    console.section(sweep.price_reason)


def _row(point: SweepPoint) -> tuple[Message | str, ...]:
    shape = point.shape
    label = f"{shape.label}, {product_named(shape.storage).label}" if shape.storage else shape.label
    return (
        label,
        WITNESS_PLACE[shape.witness],
        ", ".join(point.silent) or "–",
        _cell_text(point, SERVERS),
        point.figure(ESTIMATED_COST).cells[0].display_text or "–",
        _cell_text(point, DOWNTIME),
        _cell_text(point, "node-loss"),
        _cell_text(point, "site-loss"),
        _cell_text(point, "lan-cut"),
        str(point.errors),
    )


def _cell_text(point: SweepPoint, measure: str) -> Message | str:
    value = point.value(measure)
    if value is None:
        return "–"
    return value if isinstance(value, str) else as_message(Decimal(value, 1, keep_zeros=False))
