"""What the client asks for differently than in an earlier version."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from designer.base.texts import Message, msg, msg_n, with_aside
from designer.editing.requirements import table
from designer.editing.requirements.backup_texts import differing_settings, setting_text
from designer.editing.requirements.equipment_texts import equipment_text, owned_items
from designer.editing.requirements.fact import ClientFact
from designer.editing.requirements.update import counts_text
from designer.editing.requirements.vms import by_name, differs
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.labels.field_labels import field_label
from designer.model.tiers import tier_groups
from designer.model.write_load import throughput_text, write_load
from designer.report.versions.change_rows import change_row
from designer.resilience.evaluation.name_lists import abbreviated_list

_SIZING = (*table.SIZING, *table.ARRAY_SIZING, table.CHANGE_RATE, table.HOST_PEAK, table.EVACUATION, table.VM_TRAFFIC)
_SITES = (table.SITE_NAME, table.SITE_PLACE)
_WITH_OWN_LINE = (
    *_SIZING, *table.TARGETS, table.TIERS, *table.TIER_TARGETS, *_SITES, table.DISTANCE, table.MAX_LINK, table.ERA,
    table.ACCEPTED_STORAGE, table.OWNED, table.BACKUP, table.CONFIRMED,
)  # fmt: skip
_WRITES = {"write_mib_s": msg("Average writes"), "peak_write_mib_s": msg("Peak writes")}


def requirement_changes(before: Design, after: Design, others: Sequence[Design] = ()) -> Iterator[Message]:
    """The two designs must have the same primary site. ``others`` name the site that they lack."""
    yield from _workload(before, after)
    yield from _facts(_SIZING, before, after)
    yield from _writes(before, after)
    yield from _facts(table.TARGETS, before, after)
    yield from _tiers(before, after)
    yield from _backup(before, after)
    yield from _facts((*_SITES, table.DISTANCE, table.ERA, table.ACCEPTED_STORAGE), before, after)
    yield from _max_link(before, after)
    yield from _owned(before, after, others)
    yield from _names(before, after)


def _changed_keys(fact: ClientFact, before: Design, after: Design) -> list[str]:
    """A site, node or network that only one design has is a change of the design."""
    old = fact.in_force(before)
    return [key for key, value in fact.in_force(after).items() if old.get(key, value) != value]


def _facts(facts: Iterable[ClientFact], before: Design, after: Design) -> Iterator[Message]:
    for fact in facts:
        for key in _changed_keys(fact, before, after):
            old, new = (fact.text(fact.in_force(design)[key]) for design in (before, after))
            yield change_row(fact.title_of(after, key), old, new)


def _backup(before: Design, after: Design) -> Iterator[Message]:
    old = before.cluster.requirements.backup
    new = after.cluster.requirements.backup
    if old is None or new is None:
        yield from _facts((table.BACKUP,), before, after)
    else:
        for name in differing_settings((old, new)):
            title = msg("{name} – {facts}", name=table.BACKUP.title, facts=field_label(name))
            yield change_row(title, setting_text(old, name), setting_text(new, name))


def _max_link(before: Design, after: Design) -> Iterator[Message]:
    old, new = (design.cluster.requirements.max_link_mbit for design in (before, after))
    if old != new:
        was, now = (msg("no limit") if rate is None else table.MAX_LINK.text(rate) for rate in (old, new))
        yield change_row(table.MAX_LINK.title, was, now)


def _owned(before: Design, after: Design, others: Sequence[Design]) -> Iterator[Message]:
    if owned_items(before) != owned_items(after):
        old, new = (equipment_text(owned_items(design), (after, *others)) for design in (before, after))
        if old != new:
            yield change_row(table.OWNED.title, old, new)
        else:
            yield msg("Details of the owned equipment changed.")


def _workload(before: Design, after: Design) -> Iterator[Message]:
    old = by_name(each_cluster(before)[0].vms)
    new = by_name(each_cluster(after)[0].vms)
    kept = [(old[key], vm) for key, vm in new.items() if key in old]
    changed = sum(differs(was, vm) and differs(was.with_fields_of(vm, ("tier", *_WRITES)), vm) for was, vm in kept)
    counts = counts_text(len(new) - len(kept), len(old) - len(kept), changed)
    if changed or old.keys() != new.keys():
        yield change_row(msg("VMs"), len(old), with_aside(len(new), counts))
    if added := [vm.name for key, vm in new.items() if key not in old]:
        yield msg("New in the scope: {names}.", names=abbreviated_list(added))


def _writes(before: Design, after: Design) -> Iterator[Message]:
    """A rate that is stated for all VMs is stored as a share in each."""
    known, rates = by_name(before.vms), [write_load(design).whole for design in (before, after)]
    for (field, title), rate in zip(_WRITES.items(), ("average_mib_s", "peak_mib_s"), strict=True):
        old, new = (throughput_text(getattr(it, rate)) for it in rates)
        edited = (getattr(known.get(key, vm), field) != getattr(vm, field) for key, vm in by_name(after.vms).items())
        if old != new and any(edited):
            yield change_row(title, old, new)


def _tiers(before: Design, after: Design) -> Iterator[Message]:
    old, new = (design.cluster.requirements.tier_by_name for design in (before, after))
    for group in (group for group in tier_groups(after) if group.tier and group.name not in old):
        count = msg_n("{n} VM", "{n} VMs", len(group.vms))
        yield change_row(msg("New tier {name}", name=group.name), "", count)
        for fact in table.TIER_TARGETS:
            if any(value := fact.read(after)[group.name]):
                yield change_row(fact.title_of(after, group.name), "", fact.text(value))
    if old.keys() == new.keys() or old.keys() - new.keys():
        yield from _facts((table.TIERS,), before, after)
    yield from _facts(table.TIER_TARGETS, before, after)
    yield from _tier_moves(before, after, {"", *(old.keys() & new.keys())})


def _tier_moves(before: Design, after: Design, lasting_tiers: set[str]) -> Iterator[Message]:
    """Name the VMs that went from one of these tiers to another. The VMs of a new tier are counted with it."""
    known = by_name(before.vms)
    names_by_move = defaultdict[tuple[str, str], list[str]](list)
    for key, vm in by_name(after.vms).items():
        former_tier = known.get(key, vm).tier
        if former_tier != vm.tier and {former_tier, vm.tier} <= lasting_tiers:
            names_by_move[former_tier, vm.tier].append(vm.name)
    for (former_tier, tier), names in names_by_move.items():
        yield change_row(msg("Tier of {vms}", vms=abbreviated_list(names)), former_tier, tier)


def _names(before: Design, after: Design) -> Iterator[Message]:
    if titles := tuple(
        fact.title for fact in table.FACTS if fact not in _WITH_OWN_LINE and _changed_keys(fact, before, after)
    ):
        yield msg("Names and addresses were updated: {what}.", what=titles)
