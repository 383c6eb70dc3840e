"""Write the runbook as a PowerShell script that shows each step and asks for confirmation before running it."""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby

from designer.base.texts import Language, Message, Translator, msg, sentences, with_full_stop, with_label
from designer.base.units import US_PER_S, duration_text
from designer.infrastructure.two_clusters.clusters import is_plain_host
from designer.runbook.cmdlets import patterns_in
from designer.runbook.loops import array_of
from designer.runbook.procedures.branch import Branch
from designer.runbook.procedures.maintenance import NODE
from designer.runbook.provisioning.host_commands import computer_name
from designer.runbook.quoting import comment, is_pattern, listed, quoted
from designer.runbook.steps import (
    WHERE,
    Runbook,
    RunbookCommand,
    RunbookProcedure,
    RunbookStep,
    own_clusters,
    source_of,
    where_text,
)
from designer.runbook.writers.sources import publications_of

_YES: dict[Language, tuple[str, ...]] = {"en": ("y", "yes"), "cs": ("a", "ano")}
"""The only answers that confirm, in upper or lower case."""
_NO: dict[Language, tuple[str, ...]] = {"en": ("n", "no"), "cs": ("n", "ne")}
"""The answers that skip an optional step. Any other answer stops the script."""

_POLL_S = 10
_ASSIGNMENT = re.compile(r"\$\w+ = ")

# ShouldProcess serves -WhatIf only: PowerShell's own prompt takes a bare Enter as yes.
_STEP = """
function Read-Answer([string] $Question) {{
    ([string] (Read-Host $Question)).Trim()
}}

function Wait-State([scriptblock] $Until, [int] $Limit, [string] $Exceeded) {{
    for ($Waited = 0; -not (& $Until); $Waited += {poll_s}) {{
        if ($Waited -ge $Limit) {{ throw $Exceeded }}
        Start-Sleep -Seconds {poll_s}
    }}
}}

function Invoke-Step {{
    [CmdletBinding(SupportsShouldProcess = $true, ConfirmImpact = 'High')]
    param(
        [int] $Number, [string] $Title, [string[]] $Told = @(), [string[]] $ByHand = @(),
        [scriptblock] $Commands, [string] $Seen, [switch] $IsCondition,
        [scriptblock] $Until, [int] $Limit, [string] $Otherwise, [scriptblock] $Looks
    )
    if ($Number -lt $From) {{ return }}
    Write-Host ''
    Write-Host ([string] $Number + '. ' + $Title) -ForegroundColor Cyan
    foreach ($Line in $Told) {{ Write-Host $Line }}
    if ($ByHand.Count -gt 0) {{ Write-Host {by_hand} -ForegroundColor Yellow }}
    foreach ($Line in $ByHand) {{ Write-Host ('    ' + $Line) }}
    if ($Commands) {{ Write-Host $Commands.ToString() }}
    foreach ($Block in $Until, $Looks) {{ if ($Block) {{ Write-Host $Block.ToString() }} }}
    if ($WhatIfPreference) {{
        [void] $PSCmdlet.ShouldProcess({cluster}, $Title)
        return
    }}
    if ($ConfirmPreference -ne 'None') {{
        $Answer = Read-Answer {consent}
        if (@({yes}) -notcontains $Answer) {{
            if ($IsCondition) {{ throw {condition} }}
            if (@({no}) -contains $Answer) {{ return }}
            throw ({stopped} + ' -From ' + $Number)
        }}
    }}
    if ($Commands -or $Until -or $Looks) {{ Import-Module {module} }}
    if ($Commands) {{ & $Commands | Out-Host }}
    if ($Until) {{ Wait-State $Until $Limit ({exceeded} + ' -From ' + $Number + '. ' + $Otherwise) }}
    if ($Looks) {{ & $Looks | Out-Host }}
    if ($Seen) {{
        Write-Host $Seen -ForegroundColor Yellow
        if (@({yes}) -notcontains (Read-Answer {question})) {{ throw ($Seen + ' ' + $Otherwise).Trim() }}
    }}
}}

function Select-Branch([int] $Number, [int] $Length, [string] $Question) {{
    if ($Number -lt $From -or $WhatIfPreference) {{ return }}
    $Answer = Read-Answer $Question
    if (@({no}) -contains $Answer) {{ $script:From = $Number + $Length + 1 }}
    elseif (@({yes}) -notcontains $Answer) {{ throw ({stopped} + ' -From ' + $Number) }}
}}
"""


def script(runbook: Runbook, translator: Translator) -> str:
    """Return the script with CRLF line endings."""
    return "\r\n".join(_Writer(runbook, translator).lines()) + "\r\n"


class _Writer:
    """Writes comments and prompts in one language. Names reach commands only as quoted strings."""

    def __init__(self, runbook: Runbook, translator: Translator) -> None:
        self._runbook = runbook
        self._translator = translator
        self._patterns = [quoted(name) for name in patterns_in(runbook.design)]
        if any(is_pattern(node.name) for node in runbook.design.nodes):
            self._patterns.append(f"${NODE.name}")  # the parameter may hold that name

    def lines(self) -> Iterator[str]:
        runbook = self._runbook
        yield f"#Requires -Version {runbook.dialect.least_powershell}"
        yield self._comment(msg("Runbook for {cluster}", cluster=runbook.subject))
        for name, value in runbook.facts:
            yield self._comment(with_label(name, value))
        yield self._comment(
            msg(
                "-Procedure selects the procedure, -From resumes at a step, and -WhatIf previews without making "
                "changes."
            )
        )
        yield self._comment(WHERE)
        yield from self._parameters()
        yield "Set-StrictMode -Version 2.0"
        yield "$ErrorActionPreference = 'Stop'"
        yield from self._edition_guard()
        yield from self._remoting_guard()
        yield from self._helpers()
        for procedure in runbook.procedures:
            yield from self._procedure(procedure)
        yield from self._dispatch()
        yield ""
        yield from (comment(line) for line in publications_of(runbook))

    def _parameters(self) -> Iterator[str]:
        words = ", ".join(quoted(procedure.word) for procedure in self._runbook.procedures)
        declared = [f"    [ValidateSet({words})] [string] $Procedure", "    [int] $From = 1"]
        for blank in self._runbook.blanks:
            kind = "string[]" if blank.is_list else "string"
            variable = blank.assignment if blank.default else f"${blank.name}"
            declared.append(f"    {self._comment(blank.about)}\n    [{kind}] {variable}")
        for_tests = self._comment(msg("Only for tests against mock cmdlets."))
        declared.append(f"    {for_tests}\n    [switch] $AllowPowerShell7")
        yield "[CmdletBinding(SupportsShouldProcess = $true, ConfirmImpact = 'High')]"
        yield "param("
        yield from ",\n".join(declared).split("\n")
        yield ")"

    def _edition_guard(self) -> Iterator[str]:
        """PowerShell 7 gets copies of the cluster's objects, so a setting would change nothing and raise no error."""
        refusal = msg(
            "Run this script in Windows PowerShell (powershell.exe). In PowerShell 7, cluster settings may be lost "
            "without an error."
        )
        yield "if ($PSVersionTable['PSEdition'] -eq 'Core' -and -not $AllowPowerShell7) {"
        yield f"    throw {self._quoted(refusal)}"
        yield "}"

    def _remoting_guard(self) -> Iterator[str]:
        """Yield the lines that stop the script in a remote session.

        ``New-Cluster`` and others cannot pass on the credentials of a remote session (S60).
        """
        refusal = msg("Run this script at the console or by Remote Desktop, not in a remote PowerShell session.")
        yield "if (Get-Variable -Name PSSenderInfo -ErrorAction SilentlyContinue) {"
        yield f"    throw {self._quoted(refusal)}"
        yield "}"

    def _helpers(self) -> Iterator[str]:
        text = _STEP.format(
            cluster=quoted(self._runbook.subject),
            module="Hyper-V" if self._has_plain_host() else "FailoverClusters",
            by_hand=self._quoted(msg("Run manually:")),
            condition=self._quoted(msg("This step is mandatory and cannot be skipped.")),
            question=self._quoted(msg("Is this confirmed? (y/n)")),
            yes=listed(_YES[self._translator.language]),
            no=listed(_NO[self._translator.language]),
            consent=self._quoted(msg("Carry out this step on {cluster}? (y/n)", cluster=self._runbook.subject)),
            poll_s=_POLL_S,
            exceeded=self._quoted(msg("The time limit is exceeded. To resume at this step, add:")),
            stopped=self._quoted(msg("Stopped. To resume at this step, add:")),
        )
        yield from text.split("\n")

    def _has_plain_host(self) -> bool:
        """Such a host lacks the cluster cmdlets. Where they exist, PowerShell 3.0 and later load them on demand."""
        runbook = self._runbook
        return runbook.dialect.knows_hyper_v_cmdlets and any(map(is_plain_host, own_clusters(runbook.design)))

    def _procedure(self, procedure: RunbookProcedure) -> Iterator[str]:
        yield self._comment(procedure.title)
        yield f"function Invoke-{procedure.word} {{"
        for about in procedure.about:
            yield f"    Write-Host {self._quoted(about)}"
        for number, step in enumerate(procedure.steps, start=1):
            yield ""
            yield from (f"    {line}".rstrip() for line in self._step(number, step, procedure.computers))
        yield "}"
        yield ""

    def _step(self, number: int, step: RunbookStep, computers: tuple[str, ...]) -> Iterator[str]:
        if step.every_reference:
            yield self._comment(source_of(tuple(dict.fromkeys(step.every_reference))))
        commands = [(command, "") for command in step.commands if not self._is_by_hand(command)]
        checks = [(check, " | Out-Host") for check in step.checks if not self._is_by_hand(check)]
        if computers and (commands or checks):
            commands.insert(0, (self._computer_guard(computers), ""))
        words = [f"Invoke-Step {number} {self._quoted(step.title)}"]
        if step.is_condition:
            words.append("-IsCondition")
        if step.seen is not None:
            words.append(f"-Seen {self._quoted(step.seen)}")
        words += self._listed("-Told", [self._quoted(line) for line in _briefing(step)])
        words += self._listed("-ByHand", [quoted(line) for line in self._by_hand(step)])
        if step.wait is not None:
            words.append(f"-Otherwise {self._quoted(step.wait.otherwise)}")
        if step.wait is not None and step.wait.until and not self._has_pattern(step.wait.until):
            words += self._block("-Commands", commands)
            words.append(f"-Limit {step.wait.limit_us // US_PER_S} -Until {{\n    {step.wait.until}\n}}")
            words += self._block("-Looks", checks)
        else:
            words += self._block("-Commands", commands + checks)
        yield from " ".join(words).split("\n")
        if isinstance(step, Branch) and step.question is not None:
            question = msg("{question} (y/n)", question=step.question)
            yield f"Select-Branch {number} {step.length} {self._quoted(question)}"

    def _computer_guard(self, computers: tuple[str, ...]) -> RunbookCommand:
        """Cluster cmdlets act on the local cluster, which may be the wrong one of two."""
        refusal = self._quoted(msg("Run this procedure on one of these: {nodes}.", nodes=computers))
        names = array_of(map(computer_name, computers))
        return RunbookCommand(f"if ({names} -notcontains $env:COMPUTERNAME) {{ throw {refusal} }}")

    def _is_by_hand(self, command: RunbookCommand) -> bool:
        return command.by_hand or self._has_pattern(command.text)

    def _has_pattern(self, text: str) -> bool:
        return any(name in text for name in self._patterns)

    def _by_hand(self, step: RunbookStep) -> Iterator[str]:
        """Yield the lines that the script only displays; a comment says where they run if the step has a choice."""
        for place, commands in groupby(filter(self._is_by_hand, (*step.commands, *step.checks)), key=step.place_of):
            if len(step.places) > 1:
                yield self._comment(where_text(place))
            yield from (line for command in commands for line in command.text.split("\n"))

    def _block(self, option: str, run: list[tuple[RunbookCommand, str]]) -> Iterator[str]:
        if run:
            each = ((line, shown) for command, shown in run for line in command.text.split("\n"))
            lines = [f"    {line}{'' if _ASSIGNMENT.match(line) else shown}" for line, shown in each]
            yield "\n".join((f"{option} {{", *self._parameter_guards(run), *lines, "}"))

    def _parameter_guards(self, run: Iterable[tuple[RunbookCommand, str]]) -> Iterator[str]:
        """Yield guards that throw if a required script parameter is missing."""
        for blank in self._runbook.blanks:
            if any(blank.is_used(command) for command, _ in run):
                missing = msg("Specify -{name}: {about}.", name=blank.name, about=blank.about)
                yield f"    if (-not ${blank.name}) {{ throw {self._quoted(missing)} }}"

    def _listed(self, option: str, values: list[str]) -> Iterator[str]:
        if values:
            yield "\n".join((f"{option} @(", *(f"    {value}" for value in values), ")"))

    def _dispatch(self) -> Iterator[str]:
        for error in self._runbook.errors:
            warning = msg("Resolve first: {error}", error=error)
            yield f"Write-Host {self._quoted(warning)} -ForegroundColor Red"
        yield "if (-not $Procedure) {"
        for procedure in self._runbook.procedures:
            usage = msg("-Procedure {word}: {title}", word=procedure.word, title=procedure.title)
            yield f"    Write-Host {self._quoted(usage)}"
        yield f"    Write-Host {self._quoted(WHERE)}"
        yield "    return"
        yield "}"
        yield "& ('Invoke-' + $Procedure)"

    def _comment(self, text: Message) -> str:
        return comment(self._translator.render(text))

    def _quoted(self, text: Message) -> str:
        return quoted(self._translator.render(text))


def _briefing(step: RunbookStep) -> Iterator[Message]:
    """Yield the text shown before the prompt: role, place, expected time, notes, checklist and time limit."""
    time = None if step.time_us is None else msg("Expected: {time}.", time=duration_text(step.time_us))
    yield sentences(with_full_stop(step.owner.label), where_text(step.places[0]) if step.places else None, time)
    yield from step.notes
    yield from (msg("[ ] {point}", point=point) for point in step.points)
    if step.wait is not None:
        yield step.wait.text
