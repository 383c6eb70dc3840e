"""Run an edit, and bring the rest of the project in line with it (docs/requirements.md).

Every edit in the window goes through :func:`revise`, whether it changes a fact or not. A command does only what was
asked for, usually to one variant. ``revise`` then completes that variant (``inheritance``), repeats the changed facts
in the other variants (``sharing``), and updates the automatic votes and the stored prices.

For example, the architect adds a VM to the variant 2+2. The command adds it there, and ``revise`` adds it to 3+3 as
well. The result also holds the project without that second change, so that the window can offer "Only in this variant".
"""

from collections.abc import Sequence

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
from designer.requirements.inheritance import (
    as_new_variant,
    as_variant_with_own_facts,
    with_inherited_facts,
    with_kept_equipment,
)
from designer.requirements.proposals import ReplaceProposals, with_adopted_proposals, with_changed_proposals_adopted
from designer.requirements.sharing import share_facts
from designer.requirements.surroundings import without_unseen_surroundings
from designer.requirements.tiers import with_settled_tiers
from designer.requirements.update import with_earlier_sizing, with_recorded_set_values, without_deleted_ids


@record
class RevisedProject:
    """The result of an edit.

    ``before`` is the project before the edit, and ``project`` the project after it. ``before_sharing`` has the edit,
    but only in the variant in which it was made. ``reached`` are the ids of the other variants that sharing changed,
    and ``facts`` the titles of what changed in them.
    """

    before: Project
    before_sharing: Project
    project: Project
    reached: tuple[str, ...] = ()
    facts: tuple[Message, ...] = ()

    def unshared(self) -> Project:
        """Return the project for "Only in this variant"."""
        project = with_changed_proposals_adopted(self.before, self.before_sharing)
        return with_kept_quotations(self.before, project)


@refusing
def revise(
    project: Project, command: Command, shown: str = "", continued: RevisedProject | None = None
) -> RevisedProject:
    """Apply the command, share the facts that it changes, update the automatic votes and keep the prices.

    ``shown`` is the id of the variant on the screen: where the variants differ, new elements take its facts.
    ``continued`` is the previous revision, if this command is part of the same undo step. Raises ``EditRefused``.
    """
    # 1. Record what a file of an earlier release does not say. After the edit, that could no longer be worked out.
    upgraded = with_sized_array_prices(with_recorded_set_values(project))

    # 2. Apply the command to ``start``. Sharing will compare the result with ``before``.
    if continued:
        # Typing 40 over 20 sends 4 and then 40. Both are shared as a change from 20, so that a variant whose own value
        # is 4 does not follow.
        before = continued.before
        start = continued.before_sharing
    else:
        before = start = upgraded
    edited = command.apply(start)
    if edited is upgraded:
        return RevisedProject(project, project, project)
    if isinstance(command, SwapSites):
        return _revision_of_swap(before, edited, command.design_id)
    if isinstance(command, ReplaceProposals):
        return _revision_of_proposals(before, edited)

    # A new variant must be sized for the growth and the vCPU ratio that an older import stored only as sentences.
    # Only its result shows that a command adds a variant, so in such a file the command runs a second time.
    if len(edited.designs) > len(start.designs):
        start_with_sizing = with_earlier_sizing(start)
        if start_with_sizing is not start:
            start = start_with_sizing
            edited = command.apply(start)

    # 3. Note which proposals the architect has made their own, while the command's changes are still the only ones.
    edited = with_adopted_proposals(start, edited, command)

    # 4. Complete the edited variants. This comes before sharing, so that a command's side effects are not shared.
    edited = _with_completed_designs(start, edited, command, shown)

    # 5. Repeat the changed facts in the other variants, and drop what refers to elements that are now gone.
    sharing = share_facts(before, edited)
    shared = without_stale_scenarios(edited, sharing.project) if sharing.reached else edited
    shared = _without_leftovers(shared)

    # 6. Votes and prices come last, since a shared fact can change a vote or a specification in any variant.
    shared = _with_updated_votes(start, shared)
    shared = with_kept_quotations(before, shared)
    return RevisedProject(
        before=before,
        before_sharing=_with_updated_votes(start, edited),
        project=shared,
        reached=sharing.reached,
        facts=sharing.titles,
    )


def _revision_of_swap(before: Project, after: Project, design_id: str) -> RevisedProject:
    """``SwapSites`` changes the other variants itself, since each has its own names and addresses to exchange."""
    reached = tuple(design.id for design in after.designs if design.id != design_id and design not in before.designs)
    before_sharing = before.with_design(after.design(design_id))
    # "Only in this variant" makes sense only if something changed in this variant.
    can_be_unshared = bool(reached) and before_sharing != before
    facts = (msg("Primary site"),) if can_be_unshared else ()
    return RevisedProject(before, before_sharing, with_kept_quotations(before, after), reached, facts)


def _revision_of_proposals(before: Project, after: Project) -> RevisedProject:
    """Proposals are made from the project's facts, so they have nothing to inherit and nothing to share."""
    after = _without_leftovers(after)
    return RevisedProject(before, after, with_kept_quotations(before, after))


def _without_leftovers(project: Project) -> Project:
    """Drop the import's references to deleted VMs, and the boxes and arrows that no variant shows any more."""
    return without_unseen_surroundings(without_deleted_ids(project))


def _with_completed_designs(before: Project, after: Project, command: Command, shown: str) -> Project:
    """Give each design that the command added or changed what it inherits from the others."""
    old_by_id = {design.id: design for design in before.designs}

    # The variants to inherit from are those that existed before the edit, in their latest state, the shown one first.
    latest_by_id = old_by_id | {design.id: design for design in after.designs if design.id in old_by_id}
    sources = sorted(latest_by_id.values(), key=lambda design: design.id != shown)

    project = after
    for design in after.designs:
        old = old_by_id.get(design.id)
        if design is old:
            continue
        others = [source for source in sources if source.id != design.id]
        if old is None:
            completed = _complete_new_design(design, others, command)
        else:
            completed = _complete_edited_design(old, design, others)
        if completed is not design:
            project = project.with_design(kept_apart(design, completed))
    return project


def _complete_new_design(design: Design, others: Sequence[Design], command: Command) -> Design:
    if others and _brings_facts(command):
        design = as_variant_with_own_facts(design, others)
    elif others:
        design = as_new_variant(design, others)
    return with_settled_tiers(None, design, others)


def _complete_edited_design(before: Design, design: Design, others: Sequence[Design]) -> Design:
    if others:
        design = with_inherited_facts(before, design, others)
    design = with_kept_equipment(before, design)
    design = with_settled_tiers(before, design, others)
    if site_distance_km(before) != site_distance_km(design):
        design = with_link_distances(design)
    return design


def _brings_facts(command: Command) -> bool:
    """Whether a variant that the command adds is meant to have facts of its own."""
    if isinstance(command, MacroCommand):
        return any(map(_brings_facts, command.commands))
    return isinstance(command, ImportDesign | AddOnOtherVersion)


def _with_updated_votes(before: Project, after: Project) -> Project:
    """Generate the automatic votes of the changed designs.

    An automatic size waits for Resize, because it changes what is bought. A vote does not, so it is updated at once.
    """
    old_by_id = {design.id: design for design in before.designs}
    project = after
    for design in after.designs:
        old = old_by_id.get(design.id)
        if design is old:
            continue
        updated = with_votes(design)
        if updated is design:
            continue
        # A script can store any automatic vote. An edit that has no bearing on the votes leaves it alone.
        if old is None or _affects_votes(old, design):
            project = project.with_design(updated)
    return project


def _affects_votes(before: Design, after: Design) -> bool:
    """Whether an edit changed the nodes' votes, or the votes that would be generated for them."""
    if [node.votes for node in before.nodes] != [node.votes for node in after.nodes]:
        return True
    return automatic_votes(before) != automatic_votes(after)
