"""Find the sentences of an earlier import that state a fact which no longer holds."""

import re
from collections.abc import Callable, Sequence

from designer.base.texts import Message, msg_n
from designer.editing.commands.variants import DescribeDesign, RemoveRegisterEntry
from designer.editing.support.sizing_sentences import SIZED_FOR, sizing_values
from designer.editing.undo.command import Command
from designer.model.design import Design
from designer.model.era import facts
from designer.model.products import products_of
from designer.model.project import Project
from designer.model.project_data.register import RegisterKind
from designer.model.write_load import USUAL_CHANGE_PERCENT, entered_change_percent

_TODAY: dict[str, Callable[[Design], Sequence[object]]] = {
    "growth": lambda design: [design.cluster.requirements.workload_growth_percent],
    "ratio": lambda design: [design.cluster.requirements.vcpus_per_core],
    "headroom": lambda design: [design.cluster.targets.headroom_percent or 0],
    "change": lambda design: [entered_change_percent(design) or USUAL_CHANGE_PERCENT],
    "vms": lambda design: [len(design.vms), sum(vm.is_vm for vm in design.vms)],
    "unmeasured": lambda design: [sum(vm.measured_write_mib_s is None for vm in design.vms)],
    "system": lambda design: [str(facts(node.os).label) for node in design.nodes],
    "product": lambda design: [str(product.label) for product in products_of(design)] or [""],
}
"""What a text may truly say of a design; None where the fact is not set."""

_SOURCES = (
    "", "CSV", "XLSX", "Nutanix Collector", "RVTools", "Live Optics", "Azure Migrate", "NetBox",
    "draw.io", "GraphML", "Visio", "Hyper-V",
)  # fmt: skip
_IMPORTED_FROM = re.compile(r"(?:Imported from|Importováno z) [^:]+: \d[^.]* VMs?\.")
_NUMBER = r"\d{1,3}(?:[,\s]\d{3})+|\d+(?:[.,]\d+)?"


def sizing_entries(project: Project) -> dict[str, dict[str, object]]:
    """Return what each sizing sentence of an import states, by entry id, unless the architect has worked on it."""
    stated = {
        entry.id: sizing_values(entry.text, project.document.translations)
        for entry in project.registers
        if entry.kind is RegisterKind.ASSUMPTION and not (entry.owner or entry.status) and is_source(entry.reason)
    }
    return {
        key: {name: _value(text) for name, text in values.items() if name in _TODAY}
        for key, values in stated.items()
        if values is not None
    }


def is_source(reason: str) -> bool:
    """Whether an entry's reason is only the name of an imported format."""
    return reason in _SOURCES


def outdated_entries(project: Project) -> tuple[str, ...]:
    """Return the ids of the sizing sentences that all variants, or a later import, contradict."""
    entries = sizing_entries(project)
    latest = {name: value for stated in entries.values() for name, value in stated.items()}
    return tuple(
        key
        for key, stated in entries.items()
        if any(value not in (_today(name, project.designs) or {latest[name]}) for name, value in stated.items())
    )


def current_description(design: Design) -> str:
    """Return the description without the import's count of VMs, once that is wrong."""
    generated = SIZED_FOR.match(design.description)
    count = re.search(_NUMBER, generated[0]) if generated else None
    is_wrong = count is not None and _value(count[0]) not in _today("vms", (design,))
    return SIZED_FOR.sub("", design.description) if is_wrong else design.description


def is_as_imported(design: Design) -> bool:
    """Whether the variant's description is only the sentence in which an import has counted what it read."""
    return _IMPORTED_FROM.fullmatch(design.description.strip()) is not None


def removals(project: Project) -> tuple[Command, ...]:
    """Return an edit for each generated sentence that no longer holds."""
    described = ((design, current_description(design)) for design in project.designs)
    return (
        *map(RemoveRegisterEntry, outdated_entries(project)),
        *(DescribeDesign(design.id, text) for design, text in described if text != design.description),
    )


def left_out_text(count: int) -> Message:
    return msg_n(
        "{n} sentence from an earlier import no longer holds, and is left out of the document.",
        "{n} sentences from an earlier import no longer hold, and are left out of the document.",
        count,
    )


def _today(name: str, designs: Sequence[Design]) -> set[object]:
    return {value for design in designs for value in _TODAY[name](design)} - {None}


def _value(text: str) -> object:
    """Read a number in the notation of either language; a name stays as it is."""
    if re.fullmatch(_NUMBER, text):
        number = float(re.sub(r"[,\s](?=\d{3})", "", text).replace(",", "."))
        return int(number) if number.is_integer() else number
    return text
