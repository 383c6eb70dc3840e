"""The facts on which variants differ. Requirements, Compare and the document all name these."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from enum import Enum
from operator import attrgetter
from typing import Any

from designer.base.grouping import group_by
from designer.base.record import record
from designer.base.texts import Message, msg, msg_n, with_semicolons, yes_or_no
from designer.base.units import memory_text, with_unit
from designer.help.choice_labels import name_of_choice
from designer.help.field_labels import field_label
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.model.write_load import throughput_text, write_load
from designer.planning.extent import main_sites
from designer.planning.owned_equipment import with_known_equipment
from designer.requirements.backup_texts import policy_contrast
from designer.requirements.fact import ClientFact
from designer.requirements.primary_site import PRIMARY_SITE, building_name, reversed_designs
from designer.requirements.site_swap import aligned_with
from designer.requirements.table import BACKUP, FACTS, HOST_NAME
from designer.requirements.vms import VM_FACTS, by_name, can_hold_vms, differs, memory_size_mib

VMS, WRITES, PEAK_WRITES = "vms", "writes", "peak-writes"
"""Ids of the facts that the VMs hold."""
_SAME_WRITES = 1.02
_OF_WRITES = {"write_mib_s", "peak_write_mib_s", "measured_write_mib_s", "measured_peak_mib_s"}


@record
class FactDifference:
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
    return msg("{title}: {values}.", title=title, values=with_semicolons(*parts))


def differences(designs: Sequence[Design]) -> tuple[FactDifference, ...]:
    """Return the workload's differences, then the others in the order of the table.

    Another primary site is one difference, and not one for every name that goes with the building.
    """
    loaded = [design for design in designs if can_hold_vms(design)]
    of_vms = (tuple(_of_vms(loaded)) or tuple(_of_writes(loaded))) if len(loaded) > 1 else ()
    designs = with_known_equipment(designs)
    of_primary: tuple[FactDifference, ...] = ()
    if disputed := next((design for design in designs if reversed_designs(design, designs)), None):
        of_primary = (_of_primary_site(designs),)
        designs = aligned_with(disputed, designs)
    return (*of_vms, *of_primary, *(each for fact in FACTS if fact.is_listed for each in _of_fact(fact, designs)))


def has_same_vms(design: Design, other: Design) -> bool:
    return not any(_of_vms((design, other)))


def _difference(
    fact: str, title: Message, designs: Sequence[Design], values: Sequence[Message | str], *, key: str = ""
) -> FactDifference:
    labels = {design.id: design.label for design in designs}
    return FactDifference(fact, key, title, dict(zip(labels, values, strict=True)), labels)


def _of_fact(fact: ClientFact, designs: Sequence[Design]) -> Iterator[FactDifference]:
    """Yield a difference for each value of the fact on which the designs disagree.

    Host names yield at most one for each site: if P1, P2 and P3 all have other names, only P1 is listed.
    """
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
    """Tell the number of VMs or one that some lack, and for each field the first VM that differs in it."""
    keyed = [by_name(design.vms) for design in designs]
    common = {key: [vms[key] for vms in keyed] for key in keyed[0] if all(key in vms for vms in keyed)}
    if len({len(vms) for vms in keyed}) > 1:
        yield _difference(VMS, msg("Workload"), designs, [msg_n("{n} VM", "{n} VMs", len(vms)) for vms in keyed])
    elif len(common) < len(keyed[0]):
        odd = [next(vm.name for key, vm in vms.items() if key not in common) for vms in keyed]
        yield _difference(VMS, msg("A VM that another variant lacks"), designs, odd)
    unequal = [twins for twins in common.values() if any(differs(twins[0], twin) for twin in twins[1:])]
    for name in (name for name in VM_FACTS if name not in {"name", *_OF_WRITES}):
        value_of: Callable[[VirtualMachine], Any] = _memory_mib if name == "memory" else attrgetter(name)
        if off := [twins for twins in unequal if len(set(map(value_of, twins)) - {None}) > 1]:
            first, field = off[0], field_label(name)
            subject = first[0].name if len(off) == 1 else _one_of(first[0].name, len(off))
            title = msg("{title} ({subject})", title=field, subject=subject)
            yield _difference(VMS, title, designs, [_value_text(name, value_of(vm)) for vm in first], key=name)


def _of_writes(designs: Sequence[Design]) -> Iterator[FactDifference]:
    rates = [write_load(design).whole for design in designs]
    for fact, title, values in (
        (WRITES, msg("Average writes"), [rate.average_mib_s for rate in rates]),
        (PEAK_WRITES, msg("Peak writes"), [rate.peak_mib_s for rate in rates]),
    ):
        if max(values) > min(values) * _SAME_WRITES:
            yield _difference(fact, title, designs, [*map(throughput_text, values)])


def _memory_mib(vm: VirtualMachine) -> int:
    return memory_size_mib(vm.memory)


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
            return msg("{value}", value=with_unit(name, value))
    return str(value)
