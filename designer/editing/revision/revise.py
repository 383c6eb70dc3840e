"""Run an edit, and bring the rest of the project in line with it (docs/requirements.md).

A command does only what was asked for, usually to one variant; :func:`revise` does the rest, as the
command's ``sharing`` declares.

For example, the architect adds a VM to the variant 2+2. The command adds it there, and ``revise`` adds it to 3+3 as
well. The result also holds the project without that second change, so that the window can offer
"Change only this variant".

The project passes through these stages, which have the same names in ``RevisedProject``:

1. ``before``: as it was when the undo step began.
2. ``before_sharing``: the command is applied. The 2+2 has the VM.
3. ``before_following``: the facts are shared. The 3+3 has the VM too.
4. ``project``: the automatic values have followed. Both may have larger servers.
"""

from collections.abc import Callable, Sequence
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.costs.listed_sizes import with_listed_sizes
from designer.editing.layout.settling import kept_apart
from designer.editing.requirements.inheritance import (
    as_new_variant,
    as_variant_with_own_facts,
    with_inherited_facts,
    with_inherited_names,
    with_kept_equipment,
)
from designer.editing.requirements.out_of_date import brought_up_to_date
from designer.editing.requirements.surroundings import without_unseen_surroundings
from designer.editing.requirements.tiers import with_settled_tiers
from designer.editing.requirements.update import without_deleted_ids
from designer.editing.revision.following import FollowedProject, follow
from designer.editing.revision.proposals import with_adopted_proposals, with_changed_proposals_adopted
from designer.editing.revision.repositories import (
    refuse_edited_repositories,
    with_drawn_repositories,
    with_shown_drawing_kept_still,
)
from designer.editing.revision.repository_prices import with_kept_repository_prices
from designer.editing.revision.sharing import SharedFacts, share_facts
from designer.editing.revision.sufficient_quotations import with_sufficient_quotations
from designer.editing.revision.typed_distance import with_distance_from_link
from designer.editing.support.variant_labels import with_distinct_labels
from designer.editing.today.record import with_one_today, with_settled_today
from designer.editing.undo.command import Command, refusing
from designer.editing.undo.command_sharing import Sharing
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.kept_values import with_kept_values
from designer.planning.sizing.distance import known_distance_km, with_link_distances
from designer.planning.sizing.votes import automatic_votes, with_votes
from designer.planning.structure.era_change import with_servers_of


class RevisedProject(Struct, frozen=True):
    """The result of an edit, with the stages that led to it.

    ``reached`` are the ids of the other variants that sharing changed, and ``facts`` the titles of what changed in
    them. ``stale_ids`` and ``up_to_date_ids`` are those of ``FollowedProject``. ``shown`` is the id of the variant
    on the screen.
    """

    before: Project
    before_sharing: Project
    before_following: Project
    project: Project
    reached: tuple[str, ...] = ()
    facts: tuple[Message, ...] = ()
    stale_ids: tuple[str, ...] = ()
    up_to_date_ids: frozenset[str] = frozenset()
    shown: str = ""

    def with_each_stage(self, change: Callable[[Project], Project]) -> RevisedProject:
        """Make a further change in the result, and in the stages from which the other results are made."""
        return replace(
            self,
            before_sharing=change(self.before_sharing),
            before_following=change(self.before_following),
            project=change(self.project),
        )

    def unshared(self) -> Project:
        """Return the project for "Change only this variant"."""
        project = with_changed_proposals_adopted(self.before, self.before_sharing)
        return _finished(self.before, project, follow(self.before, project).project, self.shown)

    def with_sizes_kept(self) -> Project:
        """Return the project for "Keep previous sizes": the edit, with the sizes that would have changed set."""
        project = follow(self.before, self.before_following, keeps_sizes=True).project
        project = _finished(self.before, self.before_following, project, self.shown)
        return with_changed_proposals_adopted(self.project, project)

    def with_stale_values_updated(self) -> Project:
        """Return the project in which the stale values have followed too, instead of being set."""
        project = follow(self.before, self.before_following, self.up_to_date_ids).project
        return _finished(self.before, self.before_following, project, self.shown)


@refusing
def revise(
    project: Project,
    command: Command,
    shown: str = "",
    continued: RevisedProject | None = None,
    *,
    follows: bool = True,
    up_to_date_before: frozenset[str] = frozenset(),
) -> RevisedProject:
    """Apply the command, share the facts that it changes and generate what follows. Raises ``EditRefused``.

    ``shown`` is the id of the variant on the screen: where the variants differ, new elements take its facts.
    ``continued`` is the previous revision, if this command is part of the same undo step. Without ``follows``, only the
    votes are generated, as ``update`` has it. ``up_to_date_before`` are the ``up_to_date_ids`` of the revision that
    gave this project, if known.
    """
    if continued:
        # Typing 40 over 20 sends 4 and then 40. The second command is applied where the first one was, but both are
        # shared as a change from 20, so that a variant whose own value is 4 does not follow.
        before = continued.before
        before_command = continued.before_sharing
        up_to_date_before = up_to_date_before.difference(continued.stale_ids)
    else:
        before = before_command = project

    # 1. Apply the command.
    edited = command.apply(before_command)
    if edited is before_command:
        return continued or RevisedProject(project, project, project, project, up_to_date_ids=up_to_date_before)
    refuse_edited_repositories(before_command, edited)

    # 2. Bring the edit to the other variants.
    sharing = command.sharing
    if sharing.swapped_id:
        edited, shared = _split_swap(before, edited, sharing.swapped_id)
    elif sharing.is_complete:
        shared = SharedFacts(edited)
    else:
        # Proposals are adopted and variants completed first, so that a command's side effects are not shared.
        edited = with_one_today(before_command, with_adopted_proposals(before_command, edited, sharing))
        edited = _with_completed_designs(before_command, edited, sharing, shown)
        edited = with_distance_from_link(before, edited)
        edited = with_settled_today(before_command, edited)
        shared = share_facts(before, edited, shares_rates=sharing.shares_rates)
    before_sharing = _ready_to_follow(before_command, edited)
    before_following = _ready_to_follow(before_command, _without_leftovers(shared.project))

    # 3. Generate last, since a shared fact can change a size in any variant.
    followed = follow(before, before_following, up_to_date_before) if follows else FollowedProject(before_following)
    return RevisedProject(
        before=before,
        before_sharing=before_sharing,
        before_following=before_following,
        project=_finished(before, before_following, followed.project, shown),
        reached=shared.reached,
        facts=shared.titles,
        stale_ids=followed.stale_ids,
        up_to_date_ids=followed.up_to_date_ids,
        shown=shown,
    )


def _ready_to_follow(before: Project, after: Project) -> Project:
    """Update Today's parts, the votes, and the sizes that the price list offers. Generating reads the last two."""
    return with_listed_sizes(_with_updated_votes(before, with_settled_today(before, after)))


def _split_swap(before: Project, after: Project, design_id: str) -> tuple[Project, SharedFacts]:
    """Return the project in which only one variant has swapped its sites, and the result in which all have.

    The command has changed the other variants itself, so this takes the place of sharing.
    """
    reached = tuple(design.id for design in after.designs if design.id != design_id and design not in before.designs)
    before_sharing = before.with_design(after.design(design_id))
    # "Change only this variant" makes sense only if something changed in this variant.
    can_be_unshared = bool(reached) and before_sharing != before
    return before_sharing, SharedFacts(after, reached, (msg("Primary site"),) if can_be_unshared else ())


def _finished(before: Project, edited: Project, followed: Project, shown: str) -> Project:
    """Draw the repositories, keep labels apart, and leave each price with its part."""
    project = with_drawn_repositories(with_shown_drawing_kept_still(edited, followed, shown))
    project = with_kept_repository_prices(before, project)
    project = with_distinct_labels(before, project)
    return with_sufficient_quotations(before, project)


def _without_leftovers(project: Project) -> Project:
    """Drop the import's references to deleted VMs, and the boxes and arrows that no variant shows any more."""
    return without_unseen_surroundings(without_deleted_ids(project))


def _with_completed_designs(before: Project, after: Project, sharing: Sharing, shown: str) -> Project:
    """Give each design that the command added or changed what it inherits from the others."""
    old_by_id = {design.id: design for design in before.designs}

    # The variants to inherit from are those that existed before the edit, in their latest state, the shown one first
    # and Today last.
    latest_by_id = old_by_id | {design.id: design for design in after.designs if design.id in old_by_id}
    sources = sorted(latest_by_id.values(), key=lambda design: (design.is_today, design.id != shown))

    project = after
    for design in after.designs:
        old = old_by_id.get(design.id)
        if design is old:
            continue
        # What is drawn in Today is as it is, whatever the plans call it.
        others = [] if design.is_today and old is not None else [source for source in sources if source.id != design.id]
        if old is None and design.changes_today:
            continue
        if old is None:
            completed = _complete_new_design(design, others, sharing)
        else:
            completed = _complete_edited_design(old, design, others)
        if completed is not design:
            project = project.with_design(kept_apart(design, completed))
    return project


def _complete_new_design(design: Design, others: Sequence[Design], sharing: Sharing) -> Design:
    if sharing.is_import and brought_up_to_date(design) is not design:
        # One of our own diagrams holds its design as it was exported, or as it was edited since.
        design = with_kept_values(design)
    if others and sharing.brings_facts:
        design = as_variant_with_own_facts(design, others)
    elif others:
        design = as_new_variant(_with_common_servers(design, others), others)
    return with_settled_tiers(None, design, others)


def _complete_edited_design(before: Design, design: Design, others: Sequence[Design]) -> Design:
    if others:
        design = with_inherited_facts(before, design, others)
    if not before.nodes:
        design = _with_common_servers(design, others)
    design = with_inherited_names(before, design, others)
    if not design.is_today:
        design = with_kept_equipment(before, design)
    design = with_settled_tiers(before, design, others)
    if known_distance_km(before) != known_distance_km(design):
        design = with_link_distances(design)
    return design


def _with_common_servers(design: Design, others: Sequence[Design]) -> Design:
    """Give a variant's first servers the generation of the others', so that their costs can be compared."""
    eras = [node.hardware_era for other in others if not other.is_in_service for node in other.nodes]
    if not eras or all(node.hardware_era in eras for node in design.nodes):
        return design
    return with_servers_of(design, eras[0])


def _with_updated_votes(before: Project, after: Project) -> Project:
    """Generate the automatic votes of the changed designs, which follow even where the sizes do not."""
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
