"""``geocluster check``: findings of the design rules, their figures, and the effect of another Windows version."""

from argparse import Namespace
from collections.abc import Sequence

from designer.analysis.finding import Finding, Severity
from designer.analysis.run import analyse
from designer.analysis.severity_names import SEVERITY_NAMES
from designer.analysis.version_change import Pack, VersionChange, pack_of, version_change_effects
from designer.base.texts import Message, msg, msg_n
from designer.cli.console import Console
from designer.cli.figures import figure_facts, print_figures
from designer.cli.out_of_date import note_out_of_date, print_out_of_date
from designer.cli.projects import add_project_options, open_design
from designer.cli.usage import Options, one_of
from designer.editing.requirements.out_of_date import out_of_date_designs
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.note import Waiver
from designer.persistence.clock import local_date

FORMAT = "geocluster/findings/1"


def add_options(options: Options) -> None:
    add_project_options(options)
    options.option(
        "--if-era",
        metavar="ERA",
        read=one_of("--if-era", *(era.value for era in Era)),
        about=msg("also show which findings would appear or disappear on this Windows version"),
    )
    options.flag("--figures", about=msg("also show memory, links, CPUs, licences and costs"))
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    """Print the findings. Return 1 if any error has no waiver; ``--if-era`` does not affect the exit code."""
    project, design = open_design(arguments.file, arguments.design, console)
    today = local_date()
    findings = analyse(design, today)
    other = None if arguments.if_era is None else version_change_effects(design, Era(arguments.if_era), today)
    out_of_date = out_of_date_designs(project, design.id)
    if arguments.json:
        note_out_of_date(out_of_date, console)
        pack = pack_of(design)
        answer: dict[str, object] = {
            "format": FORMAT,
            "design": design.id,
            "pack": None if pack is None else _pack_facts(pack, console),
            "findings": [_facts(finding, console) for finding in findings],
        }
        if arguments.figures:
            answer["figures"] = figure_facts(design, console, project.prices)
        if other is not None:
            answer["flips"] = _flip_facts(other, console)
        console.json(answer)
    else:
        print_out_of_date(out_of_date, console)
        _print_findings(design, findings, console)
        if arguments.figures:
            print_figures(design, console, project.prices)
        if other is not None:
            _print_flips(other, console)
    return int(any(finding.is_open_error for finding in findings))


def _facts(finding: Finding, console: Console) -> dict[str, object]:
    return {
        "rule": finding.rule,
        "severity": finding.severity.value,
        "subjects": list(finding.subjects),
        "message": console.text(finding.message),
        "remedy": console.text(finding.remedy),
        "source": console.text(finding.source_text),
        "grade": finding.standing.value,
        "waived": finding.waived,
        "waiver": None if finding.waiver is None else _waiver_facts(finding.waiver),
    }


def _waiver_facts(waiver: Waiver) -> dict[str, object]:
    return {"reason": waiver.reason, "owner": waiver.owner, "expires": waiver.expires or None}


def _pack_facts(pack: Pack, console: Console) -> dict[str, object]:
    return {"id": pack.id, "title": console.text(pack.title), "rules": [rule.id for rule in pack.rules]}


def _flip_facts(flip: VersionChange, console: Console) -> dict[str, object]:
    return {
        "era": flip.era.value,
        "pack": None if flip.pack is None else _pack_facts(flip.pack, console),
        "taken_along": [console.text(change) for change in flip.taken_along],
        "appear": [_facts(finding, console) for finding in flip.appear],
        "disappear": [_facts(finding, console) for finding in flip.disappear],
    }


def _print_findings(design: Design, findings: tuple[Finding, ...], console: Console) -> None:
    if not findings:
        console.say(msg("No findings for {design}.", design=design.label))
        return
    _print_table(findings, console)
    console.line("")
    counts = tuple(
        sum(finding.severity is severity and not finding.waived for finding in findings) for severity in Severity
    )
    console.say(
        msg(
            "{design}: {errors}, {warnings}, {remarks}.",
            design=design.label,
            errors=msg_n("{n} error", "{n} errors", counts[0]),
            warnings=msg_n("{n} warning", "{n} warnings", counts[1]),
            remarks=msg_n("{n} remark", "{n} remarks", counts[2]),
        )
    )


def _print_flips(change: VersionChange, console: Console) -> None:
    console.line("")
    if change.taken_along:
        console.say(msg("On {os}, with {changes}:", os=facts(change.era).label, changes=change.taken_along))
    if not change.appear and not change.disappear:
        console.say(msg("No finding would appear or disappear on {os}.", os=facts(change.era).label))
    for title, findings in ((msg("Would appear:"), change.appear), (msg("Would disappear:"), change.disappear)):
        if findings:
            console.section(title)
            _print_table(findings, console)


def _print_table(findings: Sequence[Finding], console: Console) -> None:
    rows = [
        (finding.rule, _severity(finding), ", ".join(finding.subjects) or "–", _finding_text(finding, console))
        for finding in findings
    ]
    console.table((msg("rule"), msg("severity"), msg("applies to"), msg("finding, remedy, source")), rows)


def _severity(finding: Finding) -> Message:
    severity = SEVERITY_NAMES[finding.severity]
    if finding.waived:
        return msg("{severity}, accepted", severity=severity)
    if finding.waiver is not None:
        return msg("{severity}, accepted until {date}", severity=severity, date=finding.waiver.expires)
    return severity


def _finding_text(finding: Finding, console: Console) -> str:
    parts = [
        console.text(finding.message),
        f"→ {console.text(finding.remedy)}",
        f"[{console.text(finding.source_text)}]",
    ]
    if finding.waiver is not None:
        accepted = msg("Accepted by {owner}: {reason}", owner=finding.waiver.owner or "–", reason=finding.waiver.reason)
        parts.append(console.text(accepted))
    return "\n".join(parts)
