"""Formats and parses the table cells of nodes, VMs, LUNs, networks, adapters and ports."""

import re
from collections.abc import Collection, Iterable
from copy import replace
from enum import Enum
from functools import cache, partial

from designer.app.panels.fields.by_architecture import fields_of
from designer.app.panels.fields.field_spec import EditorKind, FieldSpec
from designer.app.panels.fields.field_table import TIER_FIELD, command_for, sections_of, value_at
from designer.app.panels.fields.network_fields import (
    TEAM_FIELDS,
    adapter_columns,
    adapter_field,
    port_fields,
    switch_options,
)
from designer.app.panels.fields.product_fields import has_r1_and_r2, state_entries, storage_labels
from designer.app.panels.fields.replica_fields import VM_FIELDS, VM_PATHS
from designer.app.search.command_palette import folded
from designer.assets.translations import translator
from designer.base.texts import LANGUAGES, Language, Message, Translator, msg, with_label
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.model.array import LunPair, PairState
from designer.model.design import Design, Element
from designer.model.labels.choice_labels import name_of_choice
from designer.model.link import Network
from designer.model.node import Node
from designer.model.products import product_of, products_of, words_of
from designer.model.tiers import start_priority
from designer.model.workload import MemoryKind, VirtualMachine, WorkloadKind
from designer.planning.blueprint import Blueprint, build

YES, NO = ("yes", "ano", "true", "1", "x", "✓"), ("no", "ne", "false", "0", "-", "")
_FORMULA = re.compile(r"'*\s*(?!-[\d.,]*$)[=+\-@]")
"""Text that a spreadsheet would evaluate, or such text behind apostrophes; a negative number is a number."""


class Rows(Enum):
    """Which elements a table shows."""

    NODES = ElementKind.NODE
    VMS = ElementKind.VM
    LUNS = ElementKind.LUN
    NETWORKS = ElementKind.NETWORK
    ADAPTERS = "adapters"
    """A row for each node, with columns for each network."""
    PORTS = "ports"
    """A row for each node, with columns for each of its ports."""

    @property
    def kind(self) -> ElementKind:
        """What a new row adds."""
        return ElementKind.NODE if self in {Rows.ADAPTERS, Rows.PORTS} else ElementKind(self.value)


_MOST_PORTS = 32
_PORT_COLUMNS = tuple(port_fields(at, msg("Port {n}", n=at + 1)) for at in range(_MOST_PORTS))


_PATHS: dict[Rows, tuple[str, ...]] = {
    Rows.NODES: (
        "name",
        "site",
        "os",
        "edition",
        "memory_mib",
        "reserve_mib",
        "sockets",
        "cores_per_socket",
        "threads_per_core",
        "cpu_vendor",
        "cpu_family",
        "votes",
        "hbas",
    ),
    Rows.VMS: (
        "name",
        "tier",
        "vcpus",
        "memory.startup_mib",
        "disk_gib",
        "node",
        "priority",
        "guest_os",
        "memory.kind",
        "memory.minimum_mib",
        "memory.maximum_mib",
        "memory.demand_mib",
        "dirty_mib_s",
        "luns",
        "address",
        "kind",
        "network_name",
        *VM_PATHS,
    ),
    Rows.LUNS: ("name", "r1.array", "r1.size_gib", "r2.array", "r2.size_gib", "mode", "state", "disk_type", "csv"),
    Rows.NETWORKS: (
        "name",
        "vlan",
        "subnet",
        "mtu",
        "rdma",
        "roles",
        "gateway",
        "stretched",
        "secondary_subnet",
        "gateway_address",
    ),
    Rows.ADAPTERS: ("name", *(spec.path for spec in TEAM_FIELDS)),
    Rows.PORTS: ("name", *(spec.path for port in _PORT_COLUMNS for spec in port)),
}
_DYNAMIC_MEMORY = ("memory.minimum_mib", "memory.maximum_mib", "memory.demand_mib")
_VM_ONLY = frozenset({"dirty_mib_s", "guest_os", "vcpus", *VM_PATHS})
"""Columns that stay empty for other roles."""


def elements_of(design: Design, rows: Rows) -> tuple[Element, ...]:
    match rows:
        case Rows.NODES | Rows.ADAPTERS | Rows.PORTS:
            return design.nodes
        case Rows.VMS:
            return design.vms
        case Rows.LUNS:
            return design.luns
        case Rows.NETWORKS:
            return design.networks


def columns_of(rows: Rows) -> tuple[FieldSpec, ...]:
    """Return a table's columns. They reuse the inspector's field specs, so both format and parse alike."""
    return tuple(spec_of(rows, path) for path in _PATHS[rows])


def used_columns(design: Design, rows: Rows) -> tuple[FieldSpec, ...]:
    """Return a table's columns without those of ports that no node has, and those that mean nothing in the design."""
    if rows is Rows.ADAPTERS:
        return spec_of(rows, "name"), *adapter_columns(design)
    if rows is not Rows.PORTS:
        unused = (*fields_of(design).unused_columns, *("hbas",) * design.uses_iscsi)
        if not any(vm.memory.kind is MemoryKind.DYNAMIC for vm in design.vms):
            unused += _DYNAMIC_MEMORY
        return tuple(fields_of(design).vm_field(design, spec) for spec in columns_of(rows) if spec.path not in unused)
    count = max((len(node.ports) for node in design.nodes), default=0)
    return spec_of(rows, "name"), *(spec for port in _PORT_COLUMNS[:count] for spec in port)


def narrowed(element: Element, spec: FieldSpec) -> FieldSpec:
    """Return the column as it applies to the element: a port is cabled to a switch of its node's site."""
    if isinstance(element, Node) and spec.options is switch_options:
        return replace(spec, options=partial(switch_options, site_id=element.site))
    if isinstance(element, Node) and spec.path.startswith("nics."):
        return adapter_field(element, spec)
    return spec


def heading(spec: FieldSpec, design: Design | None = None) -> Message | str:
    """Return a column's heading. A copy's fields are prefixed with R1 or R2, or its number if the product has none."""
    if not spec.path.startswith(("r1.", "r2.")) or (design and "r2.array" in fields_of(design).unused_columns):
        return storage_labels(design).get(spec.path, spec.text) if design else spec.text
    if design is None or has_r1_and_r2(design):
        return with_label(spec.path[:2].upper(), spec.text)
    return msg("Copy {number}: {field}", number=spec.path[1], field=spec.text)


def state_names(design: Design) -> tuple[str, ...]:
    """Return the pair states in the words of the design's products; nothing if any uses SRDF's names."""
    named = [state_entries(product, PairState.SYNCHRONIZED) for product in products_of(design)]
    return tuple(dict.fromkeys(name for entries in named for _, name in entries)) if all(named) else ()


def shown(design: Design, element: Element, spec: FieldSpec, words: Translator) -> str:
    """Format a cell's value."""
    spec = narrowed(element, spec)
    value = value_in(element, spec.path)
    if value is None or (isinstance(element, VirtualMachine) and not element.is_vm and spec.path in _VM_ONLY):
        return ""
    if isinstance(element, VirtualMachine) and spec.path == "priority":
        value = start_priority(design, element)
    if isinstance(element, LunPair) and isinstance(value, PairState):
        return words.render(dict(words_of(design, element).states).get(value) or name_of_choice(value))
    if spec.look is EditorKind.CHOICE and (isinstance(value, Enum) or value in dict(spec.entries)):
        return words.render(name_of_choice(value) if isinstance(value, Enum) else dict(spec.entries)[value])
    if spec.look is EditorKind.SEVERAL and isinstance(value, tuple):
        return ", ".join(words.render(name_of_choice(member)) for member in value)
    if spec.look in {EditorKind.REFERENCE, EditorKind.SEVERAL_REFERENCES}:
        ids = value if isinstance(value, tuple) else (value,)
        return ", ".join(design.name_of(str(element_id)) for element_id in ids)
    if spec.look is EditorKind.YES_NO:
        return words.render(msg("yes") if value else msg("no"))
    if spec.look in {EditorKind.QUANTITY, EditorKind.CHOICE} and isinstance(value, int | float):
        return spec.quantity.shown(value, words)
    return str(value)


def table_text(design: Design, ids: Collection[str], words: Translator) -> str:
    """Return the nodes, VMs and LUNs among ``ids`` as tab-separated text: one table per type, with headings."""
    tables = []
    for rows in (Rows.NODES, Rows.VMS, Rows.LUNS):
        chosen = [element for element in elements_of(design, rows) if element.id in ids]
        columns = used_columns(design, rows)
        if chosen:
            lines = ([shown(design, element, spec, words) for spec in columns] for element in chosen)
            tables.append(clipboard_text(([words.render(heading(spec)) for spec in columns], *lines)))
    return "\n".join(tables)


def clipboard_text(lines: Iterable[Iterable[str]]) -> str:
    """Return tab-separated text. An apostrophe keeps a cell that begins like a formula as text in a spreadsheet."""
    return "".join("\t".join(map(_copied, cells)) + "\n" for cells in lines)


def _copied(cell: str) -> str:
    text = f"'{cell}" if _FORMULA.match(cell) else cell
    return '"' + text.replace('"', '""') + '"' if re.search(r'["\t\r\n]', text) else text


def without_apostrophe(cell: str) -> str:
    """Remove the apostrophe that :func:`clipboard_text` adds."""
    return cell.removeprefix("'") if _FORMULA.match(cell) else cell


def parsed(design: Design, spec: FieldSpec, text: str, language: Language = "en", *, over: str = "") -> object:
    """Parse a cell's text. Raises ``ValueError`` with a :class:`Message` as its argument."""
    typed, spec = text.strip(), fields_of(design).vm_field(design, spec)
    if spec.check and (reason := spec.check(typed)):
        raise ValueError(reason)
    if spec.look is EditorKind.QUANTITY:
        if not typed and spec.is_optional:
            return None
        try:
            return spec.quantity.parse(typed, language, over=over)
        except ValueError:
            raise ValueError(spec.quantity.refusal()) from None
    if spec.look is EditorKind.CHOICE:
        return _entry(spec, typed) if spec.choices is None else _member(spec.choices, typed)
    if spec.look is EditorKind.YES_NO:
        return _yes_or_no(typed)
    if spec.look is EditorKind.REFERENCE:
        return None if not typed and spec.is_optional else reference_in(design, spec, typed)
    if spec.look in {EditorKind.SEVERAL, EditorKind.SEVERAL_REFERENCES}:
        parts = filter(None, (part.strip() for part in typed.replace(";", ",").split(",")))
        choices = spec.choices
        return tuple(_member(choices, part) if choices else reference_in(design, spec, part) for part in parts)
    return text.strip()


def edit(
    design: Design, element: Element, spec: FieldSpec, text: str, *, language: Language = "en", over: str = ""
) -> Command:
    """Return the command for text typed ``over`` a cell's. Raises ``ValueError`` like :func:`parsed`."""
    if isinstance(element, LunPair) and spec.choices is PairState:
        entries = state_entries(product_of(design, element), element.state)
        text = next((str(state) for state, name in entries if folded(name) == folded(text.strip())), text)
    spec = narrowed(element, spec)
    if is_missing(element, spec):
        raise ValueError(msg("the server has no such adapter or port"))
    value = parsed(design, spec, text, language, over=over)
    vm = element.evolve(priority=value) if spec.path == "priority" else None
    if isinstance(vm, VirtualMachine) and start_priority(design, vm) is not value:
        raise ValueError(msg("the VM's tier sets its priority"))
    return command_for(design, element, spec.path, value)


def is_missing(element: Element, spec: FieldSpec) -> bool:
    """Return whether the column is of an adapter or a port that this node does not have."""
    path = narrowed(element, spec).path
    return path.startswith(("nics.", "ports.")) and value_in(element, path.rpartition(".")[0]) is None


def value_in(element: Element, path: str) -> object:
    """Return the value at a column's path; None if the nested object is missing."""
    head, dot, rest = path.partition(".")
    inner = value_at(element, head)
    if dot and isinstance(inner, tuple) and int(rest.partition(".")[0]) >= len(inner):
        return None
    return value_at(inner, rest) if dot and inner is not None else inner


def spec_of(rows: Rows, path: str) -> FieldSpec:
    return _specs(rows)[path]


@cache
def _specs(rows: Rows) -> dict[str, FieldSpec]:
    """Return the field specs of an element type, including both LUN copies, Dynamic Memory and other roles."""
    if rows is Rows.ADAPTERS:
        return {"name": spec_of(Rows.NODES, "name")} | {spec.path: spec for spec in TEAM_FIELDS}
    if rows is Rows.PORTS:
        return {"name": spec_of(Rows.NODES, "name")} | {spec.path: spec for port in _PORT_COLUMNS for spec in port}
    design = build(Blueprint(1, 1, vms=1))
    element = elements_of(design, rows)[0]
    samples: tuple[Element, ...] = (element,)
    if isinstance(element, VirtualMachine):
        dynamic = element.evolve(memory=element.memory.evolve(kind=MemoryKind.DYNAMIC))
        samples = (element.evolve(kind=WorkloadKind.FILE_SERVER), dynamic)
    elif isinstance(element, Network):
        samples = (element.evolve(stretched=False),)
    sections = (section for sample in samples for section in sections_of(design, sample))
    return {
        spec.path: spec
        for fields in (*(section.fields for section in sections), VM_FIELDS, (TIER_FIELD,))
        for spec in fields
    }


def _entry(spec: FieldSpec, text: str) -> object:
    """Return the value of the entry that is typed by its name or its number; None for an empty cell."""
    wanted = "".join(folded(text).split())
    for value, name in ((None, ""), (None, spec.unset or ""), *spec.entries):
        names = (str(value), *(translator(language).render(name) for language in LANGUAGES))
        if wanted in {"".join(folded(each).split()) for each in names}:
            return value
    raise ValueError(msg("choose one of {names}", names=tuple(name for _, name in spec.entries)))


def _member(choices: type[Enum], text: str) -> Enum:
    wanted = folded(text)
    for member in choices:
        names = {folded(translator(language).render(name_of_choice(member))) for language in LANGUAGES}
        if wanted in {folded(str(member.value)), folded(member.name), *names}:
            return member
    known = tuple(name_of_choice(choice) for choice in choices)
    raise ValueError(msg("choose one of {names}", names=known))


def _yes_or_no(text: str) -> bool:
    if text.casefold() in YES:
        return True
    if text.casefold() in NO:
        return False
    raise ValueError(msg("enter yes or no"))


def reference_in(design: Design, spec: FieldSpec, text: str) -> str:
    """Resolve a cell's text to an element id. Raises ``ValueError`` like :func:`parsed`."""
    options = spec.options(design) if spec.options is not None else ()
    wanted = folded(text)
    keys = [key for key, name in options if wanted in {folded(name), folded(key)}]
    if not keys:  # inventories often name a site by its town
        keys = [site.id for site in design.sites if wanted == folded(site.place) and site.id in dict(options)]
    if not keys and "." in wanted:  # a host's FQDN, as in exports
        keys = [key for key, name in options if folded(name) == wanted.partition(".")[0]]
    if len(keys) == 1:
        return keys[0]
    names = tuple(name for _, name in options)
    if not names:
        raise ValueError(msg("the variant has no element of that type yet"))
    raise ValueError(msg("choose one of {names}", names=names[:12]))
