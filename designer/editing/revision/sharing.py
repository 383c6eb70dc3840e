"""Repeat a change of the client's facts in every variant that agreed on them (docs/requirements.md).

Each variant stores its own copy of the facts, so sharing is a three-way merge. It compares a value before the edit,
after the edit, and in another variant. The other variant takes the new value only if it had the old one.

For example, A and B plan for 20 % growth and C for 50 %. If the architect types 30 % in A, B gets 30 % too, and C keeps
its 50 %. VMs (``vms``) and boxes and arrows (``surroundings``) are merged by the same rule, field by field.
So are the rates that are typed on links (``link_rates``). Today takes only a part of this, and an edit of Today
reaches further; see ``editing.today``.
"""

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.editing.layout.settling import kept_apart
from designer.editing.requirements.differences import VMS
from designer.editing.requirements.fact import ClientFact, Values
from designer.editing.requirements.followed_by_today import FOLLOWED_VM_FIELDS, follows
from designer.editing.requirements.inheritance import is_rebuilt
from designer.editing.requirements.surroundings import with_edited_surroundings
from designer.editing.requirements.table import CONFIRMED, ERA, FACT_BY_ID, FACTS
from designer.editing.requirements.tiers import with_settled_tiers
from designer.editing.requirements.vms import VM_FACTS, VmEdit, can_hold_vms
from designer.editing.revision.link_rates import with_edited_rates
from designer.editing.today.corrections import with_corrections
from designer.model.design import Design
from designer.model.project import Project


class SharedFacts(Struct, frozen=True):
    """The ``project`` after sharing, the ids of the variants that it ``reached``, and the ``titles`` of the facts."""

    project: Project
    reached: tuple[str, ...] = ()
    titles: tuple[Message, ...] = ()


def share_facts(before: Project, after: Project, *, shares_rates: bool = True) -> SharedFacts:
    """Repeat each design's changes of facts in the other designs. A design that the edit added takes no part."""
    old_by_id = {design.id: design for design in before.designs}
    existing = [design for design in after.designs if design.id in old_by_id]
    if len(existing) < 2:
        return SharedFacts(after)

    # An inventory updates every variant itself, and tells VMs of one name apart, which sharing by name cannot.
    is_from_inventory = after.estate != before.estate

    project = after if is_from_inventory else with_corrections(before, after)
    titles: dict[str, Message] = {} if project is after else {"today": msg("Correction")}
    for design in existing:
        old = old_by_id[design.id]
        if design is old or _changes_site_roles(old, design):
            continue
        edit = _VariantEdit(old, design, shares_vms=not is_from_inventory, shares_rates=shares_rates)
        for other in project.designs:
            if other.id == design.id or other.id not in old_by_id:
                continue
            merged = edit.merge_into(other)
            if merged is not other:
                project = project.with_design(merged)
        titles |= edit.shared_titles

    reached = tuple(design.id for design in project.designs if design is not after.design(design.id))
    return SharedFacts(project, reached, tuple(titles.values()))


class _FactChange(Struct, frozen=True):
    """The values of one fact in the edited variant, before and after the edit."""

    fact: ClientFact
    old: Values
    new: Values

    def values_for(self, other: Design) -> Values:
        """Return the new values that another variant takes: those that changed, where it has the old value."""
        present = self.fact.read(other)
        taken = {}
        for key, new_value in self.new.items():
            if key not in self.old or key not in present:
                continue
            has_changed = new_value != self.old[key]
            had_agreed = present[key] == self.old[key]
            if has_changed and had_agreed:
                taken[key] = new_value
        return taken


class _VariantEdit:
    """What an edit did to the facts of one variant. ``shared_titles`` names what has been merged into others so far."""

    def __init__(self, before: Design, after: Design, *, shares_vms: bool, shares_rates: bool) -> None:
        self._before = before
        self._after = after
        self.shared_titles: dict[str, Message] = {}

        # Of a rebuild, only the Windows version and added or removed VMs are shared. The rest is a side effect.
        was_rebuilt = is_rebuilt(before, after)
        facts = (ERA,) if was_rebuilt else FACTS
        vm_fields = () if was_rebuilt else VM_FACTS
        self._shares_rates = shares_rates and not was_rebuilt

        self._changes: list[_FactChange] = []
        for fact in facts:
            change = _FactChange(fact, old=fact.read(before), new=fact.read(after))
            if change.old != change.new:
                self._changes.append(change)

        # VMs that come with a variant's first node, or go with its last, are no change of the client's workload.
        self._vm_edit: VmEdit | None = None
        if shares_vms and can_hold_vms(before) and can_hold_vms(after):
            self._vm_edit = VmEdit(before, after, vm_fields)

    def merge_into(self, other: Design) -> Design:
        """Return the other variant with the changes, or the very same design if it takes none."""
        merged = self._merge_vms(other)
        if not other.is_today:
            merged = self._merge_rates(self._merge_surroundings(merged))
        for change in self._changes:
            # The version that a new cluster is to get has nothing to do with the one that runs today.
            if follows(other, change.fact) and not (change.fact is ERA and self._after.is_today):
                merged = self._merge_fact(merged, change.fact, change.values_for(other))
        if merged is other:
            return other
        merged = with_settled_tiers(other, merged, (self._after,))
        return kept_apart(other, merged)

    def _merge_vms(self, design: Design) -> Design:
        if self._vm_edit is None:
            return design
        edit = self._vm_edit.limited_to(FOLLOWED_VM_FIELDS) if design.is_today else self._vm_edit
        merged = edit.applied_to(design)
        if merged is not design:
            self.shared_titles[VMS] = msg("Workload")
        return merged

    def _merge_surroundings(self, design: Design) -> Design:
        merged = with_edited_surroundings(design, self._before, self._after)
        if merged is not design:
            self.shared_titles["surroundings"] = msg("Boxes and arrows")
        return merged

    def _merge_rates(self, design: Design) -> Design:
        if not self._shares_rates:
            return design
        merged = with_edited_rates(design, self._before, self._after)
        if merged is not design:
            self.shared_titles["rates"] = msg("Bandwidth")
        return merged

    def _merge_fact(self, design: Design, fact: ClientFact, values: Values) -> Design:
        if fact is CONFIRMED:
            # A confirmation holds for one value, so it reaches only a variant that has this value by now.
            values = {fact_id: mark for fact_id, mark in values.items() if self._agrees_on(fact_id, design)}
        elif values:
            self.shared_titles[fact.id] = fact.title
        return fact.write(design, values) if values else design

    def _agrees_on(self, fact_id: str, design: Design) -> bool:
        fact = FACT_BY_ID.get(fact_id)
        return fact is None or fact.read(design) == fact.read(self._after)


def _changes_site_roles(before: Design, after: Design) -> bool:
    """Whether a site got another role, as a script can give it. Sites are keyed by role, so it would seem renamed."""
    old_roles = {site.id: site.role for site in before.sites}
    return any(old_roles.get(site.id, site.role) is not site.role for site in after.sites)
