"""Ask for the sizes that single VMs lack, and stop an import that has an unanswered question.

A list that gives the memory of every VM but one, where it says “256-512” or nothing, does not mean 4 GiB. The user
gives that size, leaves the VM out, or takes the default. A size that no VM has raises no question: it stays assumed.

Only the VMs that are imported matter, so these questions are not the reader's, and follow the user's selection.
"""

import re
from collections.abc import Iterator, Sequence
from copy import replace

from designer.base.errors import DesignerError
from designer.base.grouping import multimap
from designer.base.texts import Message, msg, msg_n, with_label
from designer.base.units import MIB_PER_GIB, memory_text
from designer.importing.column_mapping import ColumnChoices, GivenSize, RowChoice
from designer.importing.inventory import Inventory, Machine, UnreadSize
from designer.importing.memory import USUAL_MIB
from designer.importing.parsing.table import size_in
from designer.importing.questions import Answer, Question, row_key
from designer.importing.selection import matching
from designer.importing.workload import DEFAULT_DISK_GIB, DEFAULT_VCPUS
from designer.model.labels.choice_labels import name_of_choice
from designer.model.workload import SizeKind

_FIELDS = {SizeKind.VCPUS: "processors", SizeKind.MEMORY: "memory_mib", SizeKind.DISK: "disk_mib"}
_DEFAULTS = {SizeKind.VCPUS: DEFAULT_VCPUS, SizeKind.MEMORY: USUAL_MIB, SizeKind.DISK: DEFAULT_DISK_GIB * MIB_PER_GIB}
_MOST_APART, _MOST_WITH_OFFERS = 5, 50
"""More VMs that lack the same size share one question; those with a size to offer only beyond the second number."""


class AnswersNeeded(DesignerError):
    """An import that would have to guess. ``questions`` say where, and how to settle it."""

    def __init__(self, questions: Sequence[Question]) -> None:
        count = len(questions)
        message = msg_n("{n} question needs an answer.", "{n} questions need an answer.", count)
        super().__init__("inventory-unanswered", message)
        self.questions = tuple(questions)


def with_given_sizes(estate: Inventory, choices: ColumnChoices, *, is_list: bool) -> Inventory:
    """Withhold the sizes that are struck through, and fill the gaps for which the user has an answer.

    Raises ``DesignerError`` for an answer that names no VM.
    """
    machines = [_without_struck_sizes(vm, choices) for vm in estate.machines]
    # The question about a missing size replaces the reader's warning about its cell.
    asked = {row for vm in machines if any(cell.size in vm.missing_sizes for cell in vm.unread) for row in vm.rows}
    questions = [own for question in estate.questions if (own := _without_rows(question, asked))]

    hosts = estate.hosts
    names = {vm.name for vm in machines} | {host.name for host in hosts if host.as_machine}
    for given in sorted(choices.sizes, key=lambda given: given.vms not in names):  # a name counts before a pattern
        matched, _ = matching(names, (given.vms,))
        if not matched and not matching((entry.name for entry in estate.skipped), (given.vms,))[0]:
            raise DesignerError("inventory-vm-unknown", msg("No VM matches “{pattern}”.", pattern=given.vms))
        machines = [_filled(vm, given) if vm.name in matched else vm for vm in machines]
        hosts = tuple(
            replace(host, as_machine=_filled(host.as_machine, given))
            if host.as_machine and host.name in matched
            else host
            for host in hosts
        )
    return replace(estate, hosts=hosts, machines=tuple(machines), questions=tuple(questions), is_list=is_list)


def require_answers(estate: Inventory, taken: Sequence[Machine]) -> None:
    """Raise ``AnswersNeeded`` unless the ``taken`` VMs of the inventory can be imported without a guess."""
    if questions := unanswered(estate, taken):
        raise AnswersNeeded(questions)


def unanswered(estate: Inventory, taken: Sequence[Machine]) -> tuple[Question, ...]:
    """Return the questions that need an answer before the ``taken`` VMs of the inventory are imported."""
    rows = {row for vm in taken for row in vm.rows}
    questions = []
    for question in (question for question in estate.questions if question.is_required):
        taken_rows = tuple(row for row in question.rows if (question.sheet, row) in rows)
        if taken_rows:
            questions.append(replace(question, rows=taken_rows))
    for size in SizeKind:
        lacking = [vm for vm in taken if size in vm.missing_sizes and size not in vm.answered]
        if lacking and any(size not in vm.missing_sizes and size not in vm.answered for vm in estate.machines):
            questions += _size_questions(size, lacking, is_list=estate.is_list)
    return tuple(questions)


def amount_from(text: str, size: SizeKind) -> float | None:
    """Read a size that the user has typed, as vCPUs or in MiB; a bare number is in GiB. None if it is no size."""
    if size is SizeKind.VCPUS:
        return (int(text) or None) if re.fullmatch(r"[0-9]{1,4}", text.strip()) else None
    size_mib = size_in(text, "gib")
    return size_mib if size_mib is not None and size_mib >= 1 else None


def amount_text(amount: float, size: SizeKind) -> Message:
    return msg_n("{n} vCPU", "{n} vCPUs", round(amount)) if size is SizeKind.VCPUS else memory_text(round(amount))


def _without_struck_sizes(vm: Machine, choices: ColumnChoices) -> Machine:
    """Offer the size as it is written instead, and the disks without the struck ones."""
    if choices.takes_struck:
        return replace(vm, unread=tuple(cell for cell in vm.unread if not cell.is_struck)) if vm.unread else vm
    for size, cells in multimap((cell.size, cell) for cell in vm.unread if cell.is_struck).items():
        written = getattr(vm, _FIELDS[size]) or 0
        rest = written - sum(sum(cell.offers) for cell in cells) if size is SizeKind.DISK else 0
        struck = replace(cells[0], offers=tuple(amount for amount in (written, rest) if amount >= 1))
        unread = (*(cell for cell in vm.unread if cell.size is not size), struck)
        vm = _with_amount(replace(vm, unread=unread), size, None)
    return vm


def _without_rows(question: Question, asked: set[tuple[str, int]]) -> Question | None:
    if not question.is_about_unread_cell:
        return question
    rows = tuple(row for row in question.rows if (question.sheet, row) not in asked)
    return replace(question, rows=rows) if rows else None


def _filled(vm: Machine, given: GivenSize) -> Machine:
    if given.size not in vm.missing_sizes or given.size in vm.answered:
        return vm
    return _with_amount(replace(vm, answered=(*vm.answered, given.size)), given.size, given.amount)


def _with_amount(vm: Machine, size: SizeKind, amount: float | None) -> Machine:
    if size is SizeKind.DISK:
        return replace(vm, disk_mib=amount)
    whole = None if amount is None else round(amount)
    return replace(vm, processors=whole) if size is SizeKind.VCPUS else replace(vm, memory_mib=whole)


def _size_questions(size: SizeKind, lacking: Sequence[Machine], *, is_list: bool) -> Iterator[Question]:
    """Ask once for each row, which may stand for several VMs, or else once for each sheet."""
    by_row = list(multimap((vm.rows or vm.name, vm) for vm in lacking).values())
    apart: list[list[Machine]] = []
    shared: list[list[Machine]] = []
    for vms in by_row:
        cell = _cell_of(vms[0], size)
        is_apart = cell is not None and bool(cell.offers) and len(apart) < _MOST_WITH_OFFERS
        (apart if is_apart else shared).append(vms)
    if len(shared) <= _MOST_APART:
        apart, shared = by_row, []

    for vms in apart:
        cell = _cell_of(vms[0], size)
        yield _question(size, vms, _problem(cell), cell.offers if cell else (), is_list=is_list)
    by_sheet = multimap((vm.rows[0][0] if vm.rows else "", vm) for vms in shared for vm in vms)
    for vms in by_sheet.values():
        problem = msg_n("{n} VM has none that can be read.", "{n} VMs have none that can be read.", len(vms))
        are_all = len(vms) == len(lacking) > 1
        yield _question(size, vms, problem, (), is_list=is_list, pattern="*" if are_all else "")


def _cell_of(vm: Machine, size: SizeKind) -> UnreadSize | None:
    return next((cell for cell in vm.unread if cell.size is size), None)


def _problem(cell: UnreadSize | None) -> Message:
    if cell is None:
        return msg("The inventory gives none for this VM, but does for others.")
    if cell.is_struck:
        return msg("“{text}” is struck through.", text=cell.text)
    return msg("“{text}” is not understood as one size.", text=cell.text)


def _question(
    size: SizeKind,
    vms: Sequence[Machine],
    problem: Message,
    offers: Sequence[float],
    *,
    is_list: bool,
    pattern: str = "",
) -> Question:
    names = tuple(dict.fromkeys(vm.name for vm in vms))
    entry = tuple(GivenSize(name, size, None) for name in ((pattern,) if pattern else names))
    answers = []
    for amount in offers:
        sizes = tuple(replace(given, amount=amount) for given in entry)
        answers.append(Answer(msg("Take {size}", size=amount_text(amount, size)), ColumnChoices(sizes=sizes)))

    rows = dict.fromkeys(row for vm in vms for row in vm.rows)
    skipped = tuple((row_key(*row), RowChoice.SKIP) for row in rows)
    answers.append(Answer(msg("Leave out"), ColumnChoices(rows=skipped) if is_list else ColumnChoices(excluded=names)))

    default = msg("Assume {size}", size=amount_text(_DEFAULTS[size], size))
    is_in_project = all(vm.listed_at is not None for vm in vms)
    answers.append(Answer(msg("Keep the project's size") if is_in_project else default, ColumnChoices(sizes=entry)))

    first_rows = dict.fromkeys(vm.rows[0] for vm in vms if vm.rows)
    return Question(
        with_label(name_of_choice(size), problem),
        tuple(answers),
        sheet=next((sheet for sheet, _ in first_rows), ""),
        rows=tuple(number for _, number in first_rows),
        name=", ".join(names[:_MOST_APART]) + ("…" if names[_MOST_APART:] else ""),
        is_required=True,
        entry=entry,
    )
