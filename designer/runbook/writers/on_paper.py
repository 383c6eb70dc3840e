"""Shorten the commands of the printed runbook. The script and the checklist keep them whole.

A long list of data gives way to :data:`LEFT_OUT`. The search for replicated VMs, which many commands repeat, becomes a
function that is defined once.
"""

import re

from designer.runbook.steps import Runbook
from designer.runbook.two_clusters.commands import CLUSTER_HOSTS, LISTED_VMS, SHOW_VMS

LEFT_OUT = "[...]"
"""PowerShell cannot parse this in parentheses, so it refuses a command that is copied without its data."""
_GAP = f"@({LEFT_OUT})"
_ASSIGNED_GAP = re.compile(rf"^(\$\w+) = {re.escape(_GAP)}$", re.MULTILINE)

_LINE_LENGTH = 100
_LONGEST_LIST = 3 * _LINE_LENGTH
_STRING = r"'(?:[^']|'')*'"
_STRINGS = re.compile(rf"{_STRING}(?:,\s*{_STRING})*")
_ARRAY = re.compile(r"^((?:\$\w+ = )?@\()\n((?:    .*,\n)*    .*)\n\)$", re.MULTILINE)
_SEARCH = re.compile(
    re.escape(CLUSTER_HOSTS).replace(r"\$Of", f"({_STRING})") + rf"\n(\$\w+) = @\({re.escape(LISTED_VMS)}\)"
)
_FUNCTION = f"function Find-VM($Of) {{\n    {CLUSTER_HOSTS}\n    {LISTED_VMS}\n}}"
"""It is dot-sourced, because later commands use ``$Hosts``."""
_SHOW = re.compile(rf"\$VMs = @\(\. Find-VM ({_STRING})\)\n{re.escape(SHOW_VMS)}")
_SHOW_FUNCTION = f"function Show-VM($Of) {{ $VMs = @(. Find-VM $Of); {SHOW_VMS} }}"


def shortened(commands: str) -> str:
    """Return the commands as they are printed. They are complete unless they contain :data:`LEFT_OUT`."""
    commands = _ARRAY.sub(_printed_array, commands)
    commands = _STRINGS.sub(lambda names: _GAP if _is_long(names[0]) else names[0], commands)
    commands = commands.replace(f"@({_GAP})", _GAP)
    # A console may run pasted lines one by one. The next must then not find an earlier step's data in the variable.
    commands = _ASSIGNED_GAP.sub(rf"\1 = @()\n\1 += {_GAP}", commands)
    if "Invoke-Command" in commands:  # another computer does not know the session's functions
        return commands
    commands = _SEARCH.sub(r"\2 = @(. Find-VM \1)", commands)
    return _SHOW.sub(r". Show-VM \1", commands)


def function_definitions(runbook: Runbook) -> str:
    """Return the functions that the shortened commands call; empty if they call none."""
    for procedure in runbook.procedures:
        for step in procedure.steps:
            if any(_SEARCH.search(command.text) for command in (*step.commands, *step.checks)):
                return f"{_FUNCTION}\n{_SHOW_FUNCTION}"
    return ""


def _is_long(data: str) -> bool:
    """Whether a list fills over three lines. One with placeholders, such as '<LUN>', is edited by hand and stays."""
    values = re.findall(_STRING, data)
    has_placeholders = any(value.startswith("'<") for value in values)
    return len(values) > 1 and not has_placeholders and len(" ".join(data.split())) > _LONGEST_LIST


def _printed_array(array: re.Match[str]) -> str:
    """Leave out a long array. Of a short one, put as many names, or whole rows, on a line as the page holds."""
    opening, data = array.groups()
    if _is_long(data):
        return f"{opening}{LEFT_OUT})"
    is_list = _STRINGS.fullmatch(data.strip())
    lines: list[str] = []
    for item in re.findall(f"{_STRING},?", data) if is_list else map(str.strip, data.split("\n")):
        if lines and len(lines[-1]) + len(item) < _LINE_LENGTH:
            lines[-1] += f" {item}"
        else:
            lines.append(f"    {item}")
    return "\n".join((opening, *lines, ")"))
