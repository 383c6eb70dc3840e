"""Define once the long lists of names and the search for VMs that commands repeat, to shorten the printed runbook."""

import re
from collections import Counter
from collections.abc import Callable
from dataclasses import replace

from designer.runbook.loops import MOST_LINES
from designer.runbook.steps import Runbook, RunbookCommand, RunbookStep
from designer.runbook.two_clusters.commands import CLUSTER_HOSTS, LISTED_VMS, SHOW_VMS

_STRING = r"'(?:[^']|'')*'"
_STRINGS = re.compile(rf"{_STRING}(?:,\s*{_STRING})*")
_ARRAY = re.compile(r"^((?:\$\w+ = )?@\()\n((?:    .*,\n)*    .*)\n\)$", re.MULTILINE)
_LONGEST_JOINED = 200
_LINE_LENGTH = 100
_SEARCH = re.compile(
    re.escape(CLUSTER_HOSTS).replace(r"\$Of", f"({_STRING})") + rf"\n(\$\w+) = @\({re.escape(LISTED_VMS)}\)"
)
_FUNCTION = f"function Find-VM($Of) {{\n    {CLUSTER_HOSTS}\n    {LISTED_VMS}\n}}"
"""It is dot-sourced, because later commands use ``$Hosts``."""
_SHOW = re.compile(rf"\$VMs = @\(\. Find-VM ({_STRING})\)\n{re.escape(SHOW_VMS)}")
_SHOW_FUNCTION = f"function Show-VM($Of) {{ $VMs = @(. Find-VM $Of); {SHOW_VMS} }}"


def with_named_lists(runbook: Runbook) -> tuple[Runbook, str]:
    """Return the runbook with variables in its commands, and the commands that set them; empty if none is needed."""
    uses: Counter[str] = Counter()

    def counted(names: str) -> None:
        uses[names] += 1

    steps = (step for procedure in runbook.procedures for step in procedure.steps)
    every = [command for step in steps for command in (*step.commands, *step.looks)]
    for command in every:
        _substituted(command, counted)
    repeated = (names for names, count in uses.items() if count > 1)
    variables = {names: f"$List{number}" for number, names in enumerate(repeated, start=1)}

    def shortened(step: RunbookStep) -> RunbookStep:
        commands, looks = (
            tuple(_substituted(it, variables.get) for it in some) for some in (step.commands, step.looks)
        )
        return replace(step, commands=commands, looks=looks)

    procedures = tuple(replace(it, steps=tuple(map(shortened, it.steps))) for it in runbook.procedures)
    blanks = tuple(
        replace(it, default=_substituted(RunbookCommand(it.default), variables.get).text) for it in runbook.blanks
    )
    definitions = [f"{variable} = {names}" for names, variable in variables.items()]
    if any(_SEARCH.search(command.text) for command in every):
        definitions += (_FUNCTION, _SHOW_FUNCTION)
    return replace(runbook, procedures=procedures, blanks=blanks), "\n".join(definitions)


def _substituted(command: RunbookCommand, variable_for: Callable[[str], str | None]) -> RunbookCommand:
    """Offer each long list to ``variable_for``, unless it is part of a longer list or runs on another computer."""
    text = command.text
    if "Invoke-Command" in text:
        return command

    def substitute(match: re.Match[str]) -> str:
        names = re.findall(_STRING, match[0])
        is_part = text[: match.start()].rstrip().endswith(",") or text[match.end() :].lstrip().startswith(",")
        return match[0] if is_part or len(names) <= MOST_LINES else variable_for(", ".join(names)) or match[0]

    shorter = _SEARCH.sub(r"\2 = @(. Find-VM \1)", _STRINGS.sub(substitute, text))
    if shorter != text:
        shorter = _ARRAY.sub(_on_one_line, _SHOW.sub(r". Show-VM \1", shorter))
    return replace(command, text=_ARRAY.sub(_with_full_lines, shorter))


def _on_one_line(array: re.Match[str]) -> str:
    line = f"{array[1]}{' '.join(row.strip() for row in array[2].splitlines())})"
    return line if len(line) <= _LONGEST_JOINED else array[0]


def _with_full_lines(array: re.Match[str]) -> str:
    """Put as many names, or whole rows of a table, on a line as the page holds."""
    is_list = _STRINGS.fullmatch(array[2].strip())
    lines: list[str] = []
    for item in re.findall(f"{_STRING},?", array[2]) if is_list else map(str.strip, array[2].split("\n")):
        if lines and len(lines[-1]) + len(item) < _LINE_LENGTH:
            lines[-1] += f" {item}"
        else:
            lines.append(f"    {item}")
    return "\n".join((array[1], *lines, ")"))
