"""The one place where an edit of a fact reaches every variant that agreed on it (docs/requirements.md)."""

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.costs.quotations import with_kept_quotations, with_sized_array_prices
from designer.editing.commands.importing import ImportDesign
from designer.editing.layout.spacing import kept_apart
from designer.editing.support.stale_scenarios import without_stale_scenarios
from designer.editing.undo.command import Command, refusing
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.sizing.distance import site_distance_km, with_link_distances
from designer.planning.sizing.votes import automatic_votes, with_votes
from designer.requirements.commands import AddOnOtherVersion, SwapSites
from designer.requirements.differences import VMS
from designer.requirements.fact import ClientFact
from designer.requirements.inheritance import as_new_variant, is_rebuilt, with_inherited_facts, with_kept_equipment
from designer.requirements.proposals import ReplaceProposals, with_adopted_proposals, with_changed_proposals_adopted
from designer.requirements.surroundings import with_edited_surroundings, without_unseen_surroundings
from designer.requirements.table import CONFIRMED, ERA, FACT_BY_ID, FACTS
from designer.requirements.tiers import with_settled_tiers
from designer.requirements.update import with_earlier_sizing, with_recorded_set_values, without_deleted_ids
from designer.requirements.vms import VM_FACTS, VmEdit, can_hold_vms


@record
class RevisedProject:
    """An edit from ``before`` to ``project``. Had it reached no other variant, it would have left ``alone``.

    ``reached`` are the ids of those other variants, and ``facts`` the titles of what changed in them.
    """

    before: Project
    alone: Project
    project: Project
    reached: tuple[str, ...] = ()
    facts: tuple[Message, ...] = ()

    def unshared(self) -> Project:
        return with_kept_quotations(self.before, with_changed_proposals_adopted(self.before, self.alone))


@refusing
def revise(
    project: Project, command: Command, shown: str = "", continued: RevisedProject | None = None
) -> RevisedProject:
    """Apply the command, share the facts that it changes, update the automatic votes and keep the prices.

    Raises ``EditRefused``. Where the variants differ, what is new follows the one ``shown``. A command that goes on
    with the revision ``continued``, as while a number is typed, reaches the variants that agreed before that one.
    """
    recorded = with_sized_array_prices(with_recorded_set_values(project))
    before, start = (continued.before, continued.alone) if continued else (recorded, recorded)
    alone = command.apply(start)
    if alone is recorded:
        return RevisedProject(project, project, project)
    if isinstance(command, SwapSites):
        return _swapped(before, alone, command.design_id)
    if isinstance(command, ReplaceProposals):  # a proposal brings the project's facts, and states none
        alone = without_unseen_surroundings(without_deleted_ids(alone))
        return RevisedProject(before, alone, with_kept_quotations(before, alone))
    if len(alone.designs) > len(start.designs) and (stated := with_earlier_sizing(start)) is not start:
        start, alone = stated, command.apply(stated)
    alone = with_adopted_proposals(start, alone, command)
    alone = _inheriting(start, alone, shown, keeps_stated=_brings_facts(command))
    sharing = _Sharing(before, alone)
    reached = tuple(design.id for design in sharing.project.designs if design is not alone.design(design.id))
    shared = without_stale_scenarios(alone, sharing.project) if reached else alone
    shared = without_unseen_surroundings(without_deleted_ids(shared))
    alone, shared = _with_following_votes(start, alone), _with_following_votes(start, shared)
    return RevisedProject(before, alone, with_kept_quotations(before, shared), reached, tuple(sharing.titles.values()))


def _swapped(before: Project, after: Project, design_id: str) -> RevisedProject:
    """A swap reaches the other variants itself, since each has its own names and addresses to exchange."""
    reached = tuple(design.id for design in after.designs if design.id != design_id and design not in before.designs)
    alone = before.with_design(after.design(design_id))
    # The choice to keep it to one variant needs a variant in which something changed.
    facts = (msg("Primary site"),) if reached and alone != before else ()
    return RevisedProject(before, alone, with_kept_quotations(before, after), reached, facts)


def _with_following_votes(before: Project, after: Project) -> Project:
    """Votes cost nothing, so the automatic ones follow an edit at once, where sizes wait for Resize."""
    old = {design.id: design for design in before.designs}
    for design in after.designs:
        earlier = old.get(design.id)
        if design is earlier or (voting := with_votes(design)) is design:
            continue
        # A script can store any automatic vote. An edit that has no bearing on the votes leaves it alone.
        if earlier is None or _votes_of(earlier) != _votes_of(design):
            after = after.with_design(voting)
    return after


def _votes_of(design: Design) -> tuple[object, ...]:
    return [node.votes for node in design.nodes], automatic_votes(design)


def _brings_facts(command: Command) -> bool:
    if isinstance(command, MacroCommand):
        return any(map(_brings_facts, command.commands))
    return isinstance(command, ImportDesign | AddOnOtherVersion)


def _inheriting(before: Project, after: Project, shown: str, *, keeps_stated: bool) -> Project:
    old = {design.id: design for design in before.designs}
    latest = old | {design.id: design for design in after.designs if design.id in old}
    known = sorted(latest.values(), key=lambda design: design.id != shown)
    for design in after.designs:
        others = [other for other in known if other.id != design.id]
        if design is old.get(design.id):
            continue
        if design.id in old:
            changed = with_inherited_facts(old[design.id], design, others) if others else design
            changed = with_kept_equipment(old[design.id], changed)
        else:
            changed = as_new_variant(design, others, keeps_stated=keeps_stated) if others else design
        changed = with_settled_tiers(old.get(design.id), changed, others)
        if design.id in old and site_distance_km(old[design.id]) != site_distance_km(changed):
            changed = with_link_distances(changed)
        if changed is not design:
            after = after.with_design(kept_apart(design, changed))
    return after


class _Sharing:
    """Repeats each design's changes of facts in the others."""

    def __init__(self, before: Project, after: Project) -> None:
        self.project = after
        self.titles: dict[str, Message] = {}
        # An inventory reaches every variant itself, and tells namesakes apart, which sharing by name cannot.
        self._is_from_inventory = after.estate != before.estate
        old = {design.id: design for design in before.designs}
        for design in after.designs if len(after.designs) > 1 else ():
            if old.get(design.id, design) is not design and not _swaps_sites(old[design.id], design):
                self._share(old[design.id], design, [other.id for other in after.designs if other.id in old])

    def _share(self, before: Design, after: Design, design_ids: list[str]) -> None:
        changes = [(fact, old, new) for fact in FACTS if (old := fact.read(before)) != (new := fact.read(after))]
        was_rebuilt, has_vms = is_rebuilt(before, after), can_hold_vms(before) and can_hold_vms(after)
        if was_rebuilt:
            changes = [change for change in changes if change[0] is ERA]
        vms = VmEdit(before, after if has_vms else before, () if was_rebuilt else VM_FACTS)
        for other in (self.project.design(key) for key in design_ids if key != after.id):
            design = other if self._is_from_inventory else vms.applied_to(other)
            if design is not other:
                self.titles[VMS] = msg("Workload")
            if (surrounded := with_edited_surroundings(design, before, after)) is not design:
                design, self.titles["surroundings"] = surrounded, msg("Boxes and arrows")
            for fact, old, new in changes:
                own = fact.read(other)
                agreed = {
                    key: new[key] for key in new if key in old and key in own and own[key] == old[key] != new[key]
                }
                if fact is CONFIRMED:
                    agreed = {key: agreed[key] for key in agreed if _agree(FACT_BY_ID[key], design, after)}
                elif agreed:
                    self.titles[fact.id] = fact.title
                design = fact.write(design, agreed) if agreed else design
            if design is not other:
                self.project = self.project.with_design(kept_apart(other, with_settled_tiers(other, design, (after,))))


def _agree(fact: ClientFact, design: Design, other: Design) -> bool:
    return fact.read(design) == fact.read(other)


def _swaps_sites(before: Design, after: Design) -> bool:
    """Giving a site another role, as scripts can, renames no other variant's sites."""
    roles = {site.id: site.role for site in before.sites}
    return any(roles.get(site.id, site.role) is not site.role for site in after.sites)
