"""Ask where the words of a column, or a sheet's name, suggest that rows do not count."""

import re
from collections.abc import Iterable, Iterator, Sequence

from designer.base.texts import Message, msg, msg_n
from designer.importing.column_mapping import ColumnChoices, RowCondition, ScopeColumn
from designer.importing.inventory import Machine
from designer.importing.parsing.heading_words import words_of
from designer.importing.questions import Answer, Question
from designer.importing.scope.conditions import CellRows, values_under

_OUT = (
    r"physical|phys|bare ?metal|retir(e|ed|ing)|decom\w*|disposed|obsolete|deleted?|removed?|excluded?|skip"
    r"|(out of|not in) scope|(not|no|don t)( to| be)* (migrat|mov|need|use|in use)\w*"
    r"|fyzick\w+|vyra[dz]\w+|z?rus(it|en\w*)|smaz\w+|vynech\w+|ne(migr|pren[ae]s|pouziv)\w+|mimo (rozsah|provoz)"
)
_OUT_SHEET = rf"{_OUT}|old|archiv\w*|unused|inactive|star[eay]|neaktivni"
_IN = (
    r"migr(?!ation enabled)\w+|^hyper v$|move|scope|keep|included?|needed|active|in use|^(is )?(virtual\w*|vm)$"
    r"|pren[aeo]s\w*|presun\w*|preve\w+|ponech\w+|zachov\w+|zahrn\w+|rozsah\w*|aktivni"
)
_PROPERTY = (
    r"back(up|ed)\w*|zaloh\w*|repli\w+|monitor\w*|[ck]riti\w+|ha|dr|dmz|sql|licen\w+|antivir\w*|av|tools|agent|patch\w*"
    r"|encrypt\w*|sifrov\w*|dom[ae]i?n\w*|snapshots?|enabled|boot|protect\w*|cluster\w*|internet|public|compat\w+"
    r"|consolidation|owner|vlastnik|os|support\w*|podpor\w*"
)
_REMARKS = (
    r"notes?|comments?|remarks?|annotation|description|status|state|action|plan\w*|decision|lifecycle|type|folder"
    r"|poznamk\w+|komentar\w*|popis|stav|akce|typ|slozka|bemerkung\w*|kommentar\w*|beschreibung"
)
_MOST_QUOTED = 5
_NO, _YES = r"^(no|n$|ne|nein|false|nepravda|0$)", r"^(yes|y$|ano|a$|ja|true|pravda|1$|x$)"


def says(text: str, pattern: str) -> bool:
    """Search whole words, without case and accents."""
    return re.search(rf"\b(?:{pattern})\b", " ".join(words_of(text).words)) is not None


def names_property(heading: str) -> bool:
    """Return whether the heading is about a VM's backup, agent or the like, so that a no or an off excludes nothing."""
    return says(heading, _PROPERTY) and not says(heading, "migrate|migrovat|move|scope")


def scope_questions(rows: CellRows, columns: Iterable[ScopeColumn]) -> Iterator[Question]:
    """Question the columns that speak against some of the ``rows``, unless an earlier question covers those."""
    asked: set[int] = set()
    for column in columns:
        heading, known = column.heading, [value for value, _ in column.counts]
        out = _excluding(heading, known)
        hits = {at for at, value in enumerate(values_under(rows, heading) if out else ()) if value in out}
        if hits <= asked or len(hits) == len(rows):
            continue
        asked |= hits
        problem = _problem(len(hits), out)
        kept = {msg("Leave out"): tuple(value for value in known if value not in out), msg("Take all rows"): ("*",)}
        answers = (Answer(label, ColumnChoices(where=(RowCondition(heading, own),))) for label, own in kept.items())
        yield Question(problem, tuple(answers), column=heading)


def remark_questions(machines: Sequence[Machine], headings: Iterable[str]) -> Iterator[Question]:
    """Question the remarks that speak against some VMs, in columns with too many values to choose among.

    The answer names the VMs. Columns whose headings suggest no remark, such as paths and ids, are not searched.
    """
    rows = [vm.cells for vm in machines]
    for heading in headings:
        if words_of(heading).resource or not says(heading, f"{_REMARKS}|{_IN}|{_OUT}"):
            continue
        values = values_under(rows, heading)
        out = dict.fromkeys(_excluding(heading, list(dict.fromkeys(values))))
        names = tuple(vm.name for vm, value in zip(machines, values, strict=True) if value in out)
        if 0 < len(names) < len(machines):
            answers = (
                Answer(msg("Leave out"), ColumnChoices(excluded=names)),
                Answer(msg("Ignore the column"), ColumnChoices(((heading, None),))),
            )
            yield Question(_problem(len(names), list(out)), answers, column=heading)


def sheet_name_questions(sheets: tuple[str, ...], with_vms: Sequence[str]) -> Iterator[Question]:
    """Ask once for all such sheets, because one choice of sheets settles them all."""
    out = tuple(sheet for sheet in sheets if sheet in with_vms and says(sheet, _OUT_SHEET))
    if 0 < len(out) < len(set(with_vms)):
        without = Answer(msg("Leave out"), ColumnChoices(sheets=tuple(sheet for sheet in sheets if sheet not in out)))
        problem = msg("The VMs under {sheets} may not belong in the design, but are read.", sheets=out)
        yield Question(problem, (without, Answer(msg("Take all rows"), ColumnChoices(sheets=sheets))), out[0])


def _problem(vm_count: int, values: Sequence[str]) -> Message:
    quoted = [value[:40] or msg("(empty)") for value in values[:_MOST_QUOTED]]
    if len(values) > _MOST_QUOTED:
        quoted.append(msg("{count} more", count=len(values) - _MOST_QUOTED))
    return msg_n(
        "{n} VM may not belong in the design ({values}), but is read.",
        "{n} VMs may not belong in the design ({values}), but are read.",
        vm_count,
        values=tuple(quoted),
    )


def _excluding(heading: str, values: Sequence[str]) -> list[str]:
    if names_property(heading):
        return []
    # Each value is split into words only once, since a column of remarks can have thousands.
    words = {value: " ".join(words_of(value).words) for value in values}
    patterns = (re.compile(rf"\b(?:{pattern})\b") for pattern in (_YES, _NO, _OUT))
    yes, no, out = ([value for value in values if pattern.search(words[value])] for pattern in patterns)
    out = [value for value in out if not says(value, rf"(not|never|don t) ({_OUT})")]
    if any(len(value) == 1 and value.isalnum() for value in set(values).difference(yes, no)):  # A, B, C or 0, 1, 2
        yes = no = []
    if says(heading, f"{_OUT}|(powered|switched) off"):
        return yes or out or [value for value in values if value.casefold() == "p"]
    if says(heading, _IN):
        return list(dict.fromkeys(no + out)) or ([""] if yes else [])
    return out
