"""The facts on which variants differ. Requirements, Compare and the document all name these."""

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from enum import Enum
from operator import attrgetter
from typing import Any

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import (
    Message,
    as_message,
    msg,
    msg_n,
    with_aside,
    with_full_stop,
    with_label,
    with_semicolons,
    yes_or_no,
)
from designer.base.units import memory_text, with_unit
from designer.editing.requirements.backup_texts import policy_contrast
from designer.editing.requirements.fact import ClientFact
from designer.editing.requirements.followed_by_today import follows
from designer.editing.requirements.primary_site import PRIMARY_SITE, building_name, reversed_designs
from designer.editing.requirements.site_swap import aligned_with
from designer.editing.requirements.table import BACKUP, FACTS, HOST_NAME
from designer.editing.requirements.vms import VM_FACTS, VmKey, by_name, can_hold_vms, differs
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.field_labels import field_label
from designer.model.workload import VirtualMachine
from designer.model.write_load import throughput_text, write_load
from designer.planning.extent import main_sites

VMS, WRITES, PEAK_WRITES = "vms", "writes", "peak-writes"
"""Ids of the facts that the VMs hold."""
_SAME_WRITES = 1.02
_OF_WRITES = {"write_mib_s", "peak_write_mib_s", "measured_write_mib_s", "measured_peak_mib_s"}


class FactDifference(Struct, frozen=True):
    """``values`` and ``labels`` are by the id of each design to which the fact applies."""

    fact: str
    key: str
    title: Message
    values: Mapping[str, Message | str]
    labels: Mapping[str, str]

    @property
    def text(self) -> Message:
        """Such as: Distance: 30 km in “3+3”; 200 km in “3+2 Replica”."""
        return values_text(self.title, self.values, self.labels)


def values_text(title: Message, values: Mapping[str, Message | str], labels: Mapping[str, str]) -> Message:
    """Say which variants have which value. Both mappings are by the design's id."""
    parts = []
    for design_ids in group_by(values, lambda design_id: str(values[design_id])).values():
        variants = tuple(msg("“{title}”", title=labels[design_id]) for design_id in design_ids)
        parts.append(msg("{value} in {variants}", value=values[design_ids[0]], variants=variants))
    return with_full_stop(with_label(title, with_semicolons(*parts)))


def differences(designs: Sequence[Design]) -> tuple[FactDifference, ...]:
    """Return the workload's differences, then the others in the order of the table.

    Another primary site is one difference, and not one for every name that goes with the building.
    """
    planned = [design for design in designs if not design.is_today]
    loaded = [design for design in planned if can_hold_vms(design)]
    of_vms = (tuple(_of_vms(loaded)) or tuple(_of_writes(loaded))) if len(loaded) > 1 else ()
    of_primary: tuple[FactDifference, ...] = ()
    if disputed := next((design for design in designs if reversed_designs(design, designs)), None):
        of_primary = (_of_primary_site(planned),) if any(reversed_designs(one, planned) for one in planned) else ()
        designs = aligned_with(disputed, designs)
    return (*of_vms, *of_primary, *(each for fact in FACTS if fact.is_listed for each in _of_fact(fact, designs)))


def has_same_vms(design: Design, other: Design) -> bool:
    return not any(_of_vms((design, other)))


def _difference(
    fact: str, title: Message, designs: Sequence[Design], values: Sequence[Message | str], *, key: str = ""
) -> FactDifference:
    labels = {design.id: design.label for design in designs}
    values_by_id = {design.id: value for design, value in zip(designs, values, strict=True)}
    return FactDifference(fact, key, title, values_by_id, labels)


def _of_fact(fact: ClientFact, designs: Sequence[Design]) -> Iterator[FactDifference]:
    """Yield a difference for each value of the fact on which the designs disagree.

    Host names yield at most one for each site: if P1, P2 and P3 all have other names, only P1 is listed.
    """
    designs = [design for design in designs if follows(design, fact)]
    values_by_design = {design.id: fact.settled(design) for design in designs}
    keys = dict.fromkeys(key for values in values_by_design.values() for key in values)
    listed_subjects = set()
    for key in keys:
        having = [design for design in designs if key in values_by_design[design.id]]
        values = [values_by_design[design.id][key] for design in having]
        subject = having[0].node(key).site if fact is HOST_NAME else key
        if len(set(values)) > 1 and subject not in listed_subjects:
            listed_subjects.add(subject)
            texts: list[Message | str]
            if fact is BACKUP:
                # A policy has many settings, so each text names only those that differ.
                texts = [policy_contrast(policy, values) for policy in values]
            else:
                texts = [fact.text(value) for value in values]
            yield _difference(fact.id, fact.title_of(having[0], key), having, texts, key=key)


def _of_primary_site(designs: Sequence[Design]) -> FactDifference:
    having = [design for design in designs if main_sites(design)]
    names = [building_name(main_sites(design)[0]) or msg("not set") for design in having]
    return _difference(PRIMARY_SITE, msg("Primary site"), having, names)


def _of_vms(designs: Sequence[Design]) -> Iterator[FactDifference]:
    """Describe the number of VMs or one that some lack, and for each field the first VM that differs in it.

    VMs are matched by name. *Twins* are the VMs of one name, one from each design.
    """
    vms_by_design = [by_name(design.vms) for design in designs]
    twins_by_name = {}
    for name in vms_by_design[0]:
        if all(name in vms for vms in vms_by_design):
            twins_by_name[name] = [vms[name] for vms in vms_by_design]

    counts = [len(vms) for vms in vms_by_design]
    if len(set(counts)) > 1:
        yield _difference(VMS, msg("Workload"), designs, [msg_n("{n} VM", "{n} VMs", count) for count in counts])
    elif len(twins_by_name) < counts[0]:
        examples = [_first_without_twins(vms, twins_by_name) for vms in vms_by_design]
        yield _difference(VMS, msg("A VM that another variant lacks"), designs, examples)

    unequal = [twins for twins in twins_by_name.values() if any(differs(twins[0], twin) for twin in twins[1:])]
    for field in VM_FACTS:
        if field != "name" and field not in _OF_WRITES:
            yield from _of_vm_field(designs, unequal, field)


def _first_without_twins(vms: Mapping[VmKey, VirtualMachine], shared_names: Container[VmKey]) -> str:
    return next(vm.name for name, vm in vms.items() if name not in shared_names)


def _of_vm_field(
    designs: Sequence[Design], all_twins: Sequence[Sequence[VirtualMachine]], field: str
) -> Iterator[FactDifference]:
    """Describe the first twins that differ in the field. A value that is not set differs from none."""
    value_of: Callable[[VirtualMachine], Any] = _memory_mib if field == "memory" else attrgetter(field)
    differing = []
    for twins in all_twins:
        stated_values = set(map(value_of, twins)) - {None}
        if len(stated_values) > 1:
            differing.append(twins)
    if not differing:
        return
    example = differing[0]
    subject = example[0].name if len(differing) == 1 else _one_of(example[0].name, len(differing))
    title = with_aside(field_label(field), subject)
    yield _difference(VMS, title, designs, [_value_text(field, value_of(vm)) for vm in example], key=field)


def _of_writes(designs: Sequence[Design]) -> Iterator[FactDifference]:
    rates = [write_load(design).whole for design in designs]
    for fact, title, values in (
        (WRITES, msg("Average writes"), [rate.average_mib_s for rate in rates]),
        (PEAK_WRITES, msg("Peak writes"), [rate.peak_mib_s for rate in rates]),
    ):
        if max(values) > min(values) * _SAME_WRITES:
            yield _difference(fact, title, designs, [*map(throughput_text, values)])


def _memory_mib(vm: VirtualMachine) -> int:
    return vm.memory.used_mib


def _one_of(name: str, count: int) -> Message:
    return msg("{name}, one of {count} VMs that differ", name=name, count=count)


def _value_text(name: str, value: object) -> Message | str:
    match value:
        case None | "":
            return msg("not set")
        case bool():
            return yes_or_no(value)
        case Enum():
            return name_of_choice(value)
        case int() if name == "memory":
            return memory_text(value)
        case int() | float():
            return as_message(with_unit(name, value))
    return str(value)
