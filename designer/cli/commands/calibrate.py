"""``geocluster calibrate``: compare the pre-copy model with measured migrations."""

import csv
import io
import re
import stat
from argparse import Namespace
from pathlib import Path

from designer.base.errors import DesignerError
from designer.base.texts import Decimal, Language, Message, as_message, msg, msg_in, msg_n
from designer.cli.console import Console, rounded
from designer.cli.usage import Options, shortened
from designer.engine.verify.calibration import (
    Calibration,
    Figures,
    Measurement,
    MeasurementGroup,
    Prediction,
    calibrate,
)
from designer.importing.parsing.contents import Contents
from designer.persistence.files import reason_of
from designer.persistence.windows_files import check_name

FORMAT = "geocluster/calibration/1"
MOST_BYTES = 16 * 1024 * 1024
_REQUIRED_COLUMNS = ("id", "hypervisor", "mem_gib", "total_s")
_NUMBER = re.compile(r"(\d{1,12}(\.\d{0,17})?|\.\d{1,17})([eE][+-]?\d{1,2})?", re.ASCII)
_LEAST, _MOST = 1e-6, 1e9


class MeasurementsUnreadable(DesignerError):
    """A file that is not a table of measured migrations."""


def add_options(options: Options) -> None:
    options.option("file", metavar="CSV", about=msg("file of measured migrations"))
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    contents = read_file(arguments.file, console.translator.language)
    if note := contents.guess_note():
        console.note(note)
    calibration = calibrate(measurements_in(contents))
    if arguments.json:
        console.json(_document(calibration, console))
    else:
        _print_result(calibration, console)
    return 0


def measurements_in(contents: Contents) -> list[Measurement]:
    """Read the measurements in file order. Raises ``MeasurementsUnreadable`` for an invalid file."""
    name, text = contents.name, contents.text
    if text is None:
        message = msg("{name} is not a text file. Export the measurements as CSV.", name=name)
        raise MeasurementsUnreadable("measurements-not-text", message)
    separator = _separator(text)
    # In a comma-separated file a comma in a number groups thousands; otherwise it is the decimal mark.
    mark = "." if separator == "," else ","
    return [_measurement(row, name, line, mark) for line, row in _rows(text, name, separator)]


def read_file(path: str, language: Language) -> Contents:
    place = Path(path)
    name = place.name or str(place)
    try:
        check_name(place)
        status = place.stat()
        if not stat.S_ISREG(status.st_mode):
            message = msg("{name} is not a regular file. Choose a CSV file of measured migrations.", name=name)
            raise MeasurementsUnreadable("measurements-not-regular", message)
        with place.open("rb") as file:
            # Read one byte past the limit rather than trust stat(): the file may have grown since.
            data = file.read(MOST_BYTES + 1)
    except FileNotFoundError as error:
        message = msg("There is no file {name}. Check the name and the folder.", name=name)
        raise MeasurementsUnreadable("file-missing", message) from error
    except (OSError, ValueError) as error:
        reason = reason_of(error)
        message = msg("The file {name} cannot be read: {reason}.", name=name, reason=reason)
        raise MeasurementsUnreadable("file-unreadable", message) from error
    if len(data) > MOST_BYTES:
        message = msg("{name} is larger than {most}\u00a0MiB. Split it.", name=name, most=MOST_BYTES // 2**20)
        raise MeasurementsUnreadable("measurements-too-large", message)
    return Contents(name, data, language=language)


def _rows(text: str, name: str, separator: str) -> list[tuple[int, dict[str, str]]]:
    """Return (last line number, cells by column name) for each non-empty row."""
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=separator, strict=True)
    try:
        table = [(reader.line_num, cells) for cells in reader if cells]
    except csv.Error as error:
        message = msg("Line {line} of {name} is not valid CSV. Check its quotes.", line=reader.line_num, name=name)
        raise MeasurementsUnreadable("measurements-not-csv", message) from error
    heads = [head.strip().casefold() for head in table[0][1]] if table else []
    for needed in _REQUIRED_COLUMNS:
        if heads.count(needed) != 1:
            message = msg("{name} must have exactly one column “{column}” in its header row.", name=name, column=needed)
            raise MeasurementsUnreadable("measurements-column", message)
    if len(table) < 2:
        message = msg("{name} has no measurements below its header row. Add some.", name=name)
        raise MeasurementsUnreadable("measurements-none", message)
    for line, cells in table[1:]:
        if len(cells) != len(heads):
            message = msg(
                "Line {line} of {name} has {cells} cells instead of {heads}. Correct or remove it.",
                line=line,
                name=name,
                cells=len(cells),
                heads=len(heads),
            )
            raise MeasurementsUnreadable("measurements-cells", message)
    return [(line, dict(zip(heads, (cell.strip() for cell in cells), strict=True))) for line, cells in table[1:]]


def _separator(text: str) -> str:
    """Detect the delimiter: comma, tab, or semicolon (used in locales with a decimal comma)."""
    head = text.lstrip().partition("\n")[0]
    return max(",;\t", key=head.count)


def _measurement(row: dict[str, str], name: str, line: int, mark: str) -> Measurement:
    def number(column: str, least: float = _LEAST) -> float | None:
        text = row.get(column, "")
        if not text:
            return None
        plain = text.replace(mark, ".")
        if _NUMBER.fullmatch(plain) and least <= float(plain) <= _MOST:
            return float(plain)
        raise _invalid_value(column, text)

    def _invalid_value(column: str, text: str) -> MeasurementsUnreadable:
        message = msg(
            "Line {line} of {name}: “{text}” is not a valid value for {column}. Enter a plain number or leave it "
            "empty.",
            line=line,
            name=name,
            text=shortened(_printable(text)),
            column=column,
        )
        return MeasurementsUnreadable("measurements-number", message)

    vms = number("n_vms", 1.0) or 1.0
    if not vms.is_integer():
        raise _invalid_value("n_vms", row["n_vms"])
    if not row["id"]:
        raise _invalid_value("id", "")
    return Measurement(
        id=row["id"],
        hypervisor=row["hypervisor"],
        workload=row.get("workload", ""),
        storage=row.get("storage", ""),
        memory_gib=number("mem_gib"),
        line_gbps=number("link_gbps"),
        dirty_mib_s=number("dirty_mb_s", 0.0),
        total_s=number("total_s"),
        vms=int(vms),
        rate_limit_mib_s=number("rate_limit_mib_s"),
        hot_set_gib=number("wws_gib", 0.0),
        sent_gib=number("data_sent_gib", 0.0),
        throughput_mbit_s=number("throughput_mbit_s"),
        rtt_ms=number("rtt_ms", 0.0),
    )


def _document(calibration: Calibration, console: Console) -> dict[str, object]:
    groups = {}
    for group, figures in calibration.groups:
        targets = {"target_mean_pct": group.target_mean_pct, "target_median_pct": group.target_median_pct}
        groups[group.id] = {**_facts(figures), **targets}
    not_predicted = [
        {"id": prediction.measurement.id, "reason": console.text(prediction.reason)}
        for prediction in calibration.predictions
        if prediction.predicted_s is None
    ]
    return {
        "format": FORMAT,
        "rows": [_row(prediction) for prediction in calibration.predictions],
        "mean_pct": rounded(calibration.overall.mean_pct),
        "median_pct": rounded(calibration.overall.median_pct),
        "groups": groups,
        "not_predicted": not_predicted,
    }


def _row(prediction: Prediction) -> dict[str, object]:
    return {
        "id": prediction.measurement.id,
        "measured_s": prediction.measurement.total_s,
        "predicted_s": rounded(prediction.predicted_s),
        "error_pct": rounded(prediction.error_pct),
    }


def _facts(figures: Figures) -> dict[str, object]:
    return {
        "rows": figures.rows,
        "predicted": figures.predicted,
        "mean_pct": rounded(figures.mean_pct),
        "median_pct": rounded(figures.median_pct),
        "worst_pct": rounded(figures.worst_pct),
    }


def _print_result(calibration: Calibration, console: Console) -> None:
    heads = (msg("measurement"), "λ", msg("measured s"), msg("predicted s"), msg("error %"), msg("notes"))
    rows = [_prediction_cells(prediction) for prediction in calibration.predictions]
    console.table(heads, rows, right=(1, 2, 3, 4))
    console.line("")
    groups = [_summary_cells(figures, _target_text(group), group.title) for group, figures in calibration.groups]
    overall = _summary_cells(calibration.overall, "–", msg("overall"))
    percentages = (msg("mean %"), msg("median %"), msg("worst %"), msg("target %"))
    summary_heads = (msg_in("calibration", "predicted"), *percentages, msg_in("calibration", "group"))
    console.table(summary_heads, [*groups, overall], right=(0, 1, 2, 3))
    console.section(
        msg(
            "{predicted} of {rows} predicted; errors refer to total migration time and are positive for overestimates.",
            predicted=sum(prediction.predicted_s is not None for prediction in calibration.predictions),
            rows=msg_n("{n} measurement", "{n} measurements", len(calibration.predictions)),
        )
    )


def _prediction_cells(prediction: Prediction) -> tuple[Message | str, ...]:
    return (
        shortened(_printable(prediction.measurement.id)),
        _figure(prediction.load, 2),
        _figure(prediction.measurement.total_s, 2),
        _figure(prediction.predicted_s, 2),
        _figure(prediction.error_pct, 1),
        prediction.reason,
    )


def _summary_cells(figures: Figures, target: Message | str, title: Message) -> tuple[Message | str, ...]:
    errors = (_figure(value, 1) for value in (figures.mean_pct, figures.median_pct, figures.worst_pct))
    return (f"{figures.predicted}/{figures.rows}", *errors, target, title)


def _target_text(group: MeasurementGroup) -> Message | str:
    if group.target_mean_pct is None:
        return "–"
    mean = Decimal(group.target_mean_pct, 0)
    if group.target_median_pct is None:
        return msg("≤ {mean}", mean=mean)
    return msg("≤ {mean}, median ≤ {median}", mean=mean, median=Decimal(group.target_median_pct, 0))


def _figure(value: float | None, digits: int) -> Message | str:
    return "–" if value is None else as_message(Decimal(value, digits))


def _printable(text: str) -> str:
    """Replace non-printable characters, which could control the terminal."""
    return "".join(sign if sign.isprintable() else "\N{REPLACEMENT CHARACTER}" for sign in text)
