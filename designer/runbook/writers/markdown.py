"""Write the runbook as a Markdown checklist."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from designer.base.texts import Message, Translator, msg, msg_in
from designer.base.units import duration_text
from designer.infrastructure.two_clusters.clusters import local_pools
from designer.runbook.acceptance.plan import rules_of
from designer.runbook.steps import (
    PREAMBLE,
    WHERE,
    Runbook,
    RunbookProcedure,
    RunbookStep,
    StaffRole,
    source_of,
    where_text,
)
from designer.runbook.writers.sources import publications_of

_SPECIAL = re.compile(r"([\\`*\[\]<>|~]|(?<![^\W_])_|_(?![^\W_])|&|^[#+-])")
_NUMBERED = re.compile(r"^(\d+)([.)])(?= |$)")


def markdown(runbook: Runbook, translator: Translator) -> str:
    return "\n\n".join(_Writer(runbook, translator).blocks())


class _Writer:
    """Writes in one language. User-entered text is escaped, so it never acts as markup."""

    def __init__(self, runbook: Runbook, translator: Translator) -> None:
        self._runbook = runbook
        self._translator = translator

    def blocks(self) -> Iterator[str]:
        """Yield the headings, paragraphs, lists, tables and code blocks."""
        runbook = self._runbook
        yield f"# {self._text(msg('Runbook for {cluster}', cluster=runbook.subject))}"
        head, *facts = runbook.facts
        yield self._table(head, facts)
        yield self._text(msg("Times come from the simulation of this design. They are estimates, not guarantees."))
        yield self._text(WHERE)
        if runbook.dialect.preamble:
            yield self._text(PREAMBLE)
            yield _code(runbook.dialect.preamble)
        if runbook.errors:
            yield self._heading(msg("Prerequisites"))
            yield from self._points(runbook.errors)
        yield self._heading(msg("Procedures"))
        yield self._table((msg("Procedure"), msg("Steps"), msg("Expected time")), self._procedures())
        yield self._heading(msg("Roles and contacts"))
        columns = (msg("Role"), msg_in("person", "Name"), msg("Telephone"), msg("Alternate contact"))
        yield self._table(columns, ((role.label, "", "", "") for role in StaffRole))
        yield from self._vms()
        built = sum(procedure.word.startswith("Build") for procedure in runbook.procedures)
        for number, procedure in enumerate(runbook.procedures, start=1):
            yield from self._procedure(number, procedure)
            if number == built and runbook.trials:
                yield from self._acceptance_tests()
        yield from self._log()
        yield from self._sources()

    def _procedures(self) -> Iterator[tuple[Message | str, ...]]:
        for number, procedure in enumerate(self._runbook.procedures, start=1):
            title = msg("{number} {title}", number=str(number), title=procedure.title)
            time = "–" if procedure.time_us is None else duration_text(procedure.time_us)
            yield title, str(len(procedure.steps)), time

    def _procedure(self, number: int, procedure: RunbookProcedure) -> Iterator[str]:
        yield f"## {number} {self._text(procedure.title)}"
        yield from map(self._text, procedure.about)
        if needed := self._runbook.blanks_of(procedure):
            yield self._text(msg("Set these variables in every new session:"))
            blanks = (f"{blank.assignment}  # {self._translator.render(blank.about)}" for blank in needed)
            yield _code("\n".join(blanks))
        for place, step in enumerate(procedure.steps, start=1):
            yield from self._step(f"{number}.{place}", step)

    def _step(self, number: str, step: RunbookStep) -> Iterator[str]:
        yield f"### {number} {self._text(step.title)}"
        here = next(iter(step.places), None)
        if here is not None:
            yield self._text(where_text(here))
        yield from map(self._text, step.notes)
        yield from self._points(step.points)
        kinds = groupby((*step.commands, *step.checks), key=lambda it: (it.source, it.by_hand, step.place_of(it)))
        for (source, by_hand, place), commands in kinds:
            if place != here:
                here = place
                yield self._text(where_text(place))
            if by_hand:
                yield self._text(msg("Run manually; the script only displays this:"))
            yield _code("\n".join(command.text for command in commands))
            yield f"*{self._text(source)}*"
        cited = {reference for command in (*step.commands, *step.checks) for reference in command.references}
        if further := tuple(reference for reference in step.references if reference not in cited):
            yield f"*{self._text(source_of(further))}*"
        if step.is_done:
            time = "" if step.time_us is None else duration_text(step.time_us)
            columns = (msg("Exit criteria"), msg("Expected time"), msg("Performed by"), msg("Completed at"))
            yield self._table(columns, ((step.exit_criteria, time, step.owner.label, ""),))
        if step.wait is not None:
            yield self._text(step.wait.text)

    def _vms(self) -> Iterator[str]:
        design = self._runbook.design
        if not design.vms:
            return
        only_vms = all(vm.is_vm for vm in design.vms)
        yield self._heading(msg("VMs and their storage") if only_vms else msg("Roles and their storage"))
        rows = []
        for vm in design.vms:
            luns = [design.lun(lun_id) for lun_id in vm.luns]
            groups = dict.fromkeys(design.name_of(lun.consistency_group) for lun in luns if lun.consistency_group)
            cells = (", ".join(lun.name for lun in luns), ", ".join(groups))
            rows.append((vm.name, design.name_of(vm.node), *(cell or "–" for cell in cells)))
        storage = msg("Volumes") if local_pools(design) else msg("LUNs")
        columns = (msg("VM") if only_vms else msg("Role"), msg("Runs on"), storage, msg("Consistency group"))
        width = len(columns) if any(lun.r2 for lun in design.luns) else len(columns) - 1
        yield self._table(columns[:width], (row[:width] for row in rows))

    def _acceptance_tests(self) -> Iterator[str]:
        yield self._heading(msg("Acceptance tests"))
        yield self._text(rules_of(self._runbook.design))
        columns = (msg("ID"), msg("Step"), msg("Expected"), msg("Pass limit"), msg("Result"), msg("Tester, date"))
        rows = ((test.id, test.title, test.expected, test.limit) for test in self._runbook.trials)
        yield self._table(columns, ((*map(self._sentence, row), "", "") for row in rows))

    def _sentence(self, text: Message | str) -> str:
        words = self._translator.render(text).replace("\n", ". ")
        return words[:1].upper() + words[1:]

    def _log(self) -> Iterator[str]:
        yield self._heading(msg("Drills"))
        columns = (msg("Date"), msg("Procedure"), msg("Expected time"), msg("Measured time"), msg("Follow-up actions"))
        yield self._table(columns, (("", "", "", "", "") for _ in range(3)))

    def _sources(self) -> Iterator[str]:
        yield self._heading(msg_in("publications", "Sources"))
        yield "".join(f"- {plain(line)}\n" for line in publications_of(self._runbook))

    def _heading(self, text: Message) -> str:
        return f"## {self._text(text)}"

    def _points(self, points: Sequence[Message]) -> Iterator[str]:
        if points:
            yield "\n".join(f"- [ ] {self._text(point)}" for point in points)

    def _table(self, columns: Sequence[Message | str], rows: Iterable[tuple[Message | str, ...]]) -> str:
        head, *body = (f"| {' | '.join(map(self._text, row))} |" for row in (columns, *rows))
        return "\n".join((head, f"|{'---|' * len(columns)}", *body))

    def _text(self, text: Message | str) -> str:
        return plain(self._translator.render(text))


def plain(text: str) -> str:
    """Collapse the text to one line and escape all Markdown syntax."""
    return _NUMBERED.sub(r"\1\\\2", _SPECIAL.sub(r"\\\1", " ".join(text.split())))


def _code(text: str) -> str:
    """Return a code block whose fence is longer than any run of backticks inside it."""
    longest = max((len(run) for run in re.findall("`+", text)), default=0)
    fence = "`" * max(3, longest + 1)
    return f"{fence}powershell\n{text}\n{fence}"
