"""Answer for all planned stretched variants whether the client has a third site.

A stretched cluster recovers from a lost site automatically only if its witness is outside both sites. Variants are
comparable only if all of them have such a witness or none has, so the question is answered once for the project.
"""

from designer.base.texts import Message, msg
from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetProperty
from designer.editing.fixes import remove_surplus_votes, share_at_third_site
from designer.editing.quick_fixes.builder import FixBuilder
from designer.editing.quick_fixes.storage import place_mediator_at_third_site
from designer.editing.requirements.table import CONFIRMED, THIRD_SITE
from designer.editing.support.lookups import in_design
from designer.editing.undo.command import BaseCommand
from designer.editing.undo.command_sharing import Sharing
from designer.infrastructure.storage.lookup import kinds_of
from designer.infrastructure.topology.witness_paths import is_remote, live_witness_paths
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.products import mediator_of
from designer.model.project import Project
from designer.model.site import Site, SiteRole
from designer.model.value_kind import ValueKind
from designer.model.witness import WitnessKind
from designer.planning.advice import usual_witness
from designer.planning.blueprint import WitnessPlace
from designer.planning.extent import main_sites, node_counts, oldest_era
from designer.planning.reshape import is_site_used
from designer.planning.sizing.votes import with_votes
from designer.planning.storage_choice import MediatorPlace, mediator_without_third_site, storage_choice_of
from designer.resilience.cluster.votes import initial_votes, uses_dynamic_votes


class SetThirdSite(BaseCommand, frozen=True):
    """State whether a third site exists, and move the witnesses and mediators of the planned variants accordingly.

    Today keeps what it has. ``wording`` names a third site that is added.
    """

    exists: bool
    wording: DefaultNames = ENGLISH_NAMES

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Use a third site") if self.exists else msg("Do without a third site")

    def apply(self, project: Project) -> Project:
        for design in project.designs:
            if _is_planned_over_two_sites(design):
                steps = FixBuilder(project, design.id, self.wording)
                if self.exists:
                    _use_third_site(steps)
                else:
                    _leave_third_site(steps)
                project = steps.project
            project = in_design(project, design.id, _with_answer_recorded)
        return project


def _is_planned_over_two_sites(design: Design) -> bool:
    """Whether the design is a stretched cluster other than Today, and is drawn far enough to have a quorum."""
    has_nodes_at_both = len(main_sites(design)) == 2 and all(node_counts(design))
    return design.is_stretched and not design.is_today and has_nodes_at_both


def _with_answer_recorded(design: Design) -> Design:
    if THIRD_SITE in design.cluster.requirements.confirmed:
        return design
    return CONFIRMED.write(design, {THIRD_SITE: True})


def _use_third_site(steps: FixBuilder) -> None:
    """Put the mediator and the witness outside the two sites, and let the votes follow."""
    design, mediator = steps.design, steps.design.mediator
    if any(kind.has_mediator for kind in kinds_of(design)):
        if mediator is not None and (mediator.hosted_by or not is_remote(design, mediator.site)):
            place_mediator_at_third_site(steps, (mediator.id,))
        elif mediator_of(design) is None:
            place_mediator_at_third_site(steps, ())

    if _has_outside_witness(design):
        return
    share_at_third_site(steps)
    _release_votes(steps)

    # Where the storage needs an administrator anyway, no automatic vote is removed. A witness whose vote is fixed
    # would then make the total even, which is worse than no witness.
    voted = steps.design
    if not uses_dynamic_votes(voted) and initial_votes(voted).total % 2 == 0:
        remove_surplus_votes(steps)


def _has_outside_witness(design: Design) -> bool:
    witness = design.witness
    if witness is None or witness.kind is WitnessKind.DISK or witness.hosted_by is not None:
        return False
    return is_remote(design, witness.site)


def _leave_third_site(steps: FixBuilder) -> None:
    """Move the witness and the mediator away from the third site, and delete the site unless something else uses it."""
    third = steps.design.site_with_role(SiteRole.THIRD)
    if third is None:
        return
    _move_mediator_from(steps, third)
    _move_witness_from(steps, third)

    design = steps.design
    unused_ids = [path.id for path in design.witness_paths if path not in live_witness_paths(design)]
    if not is_site_used(design, third):
        unused_ids.append(third.id)
    if unused_ids:
        steps.do(RemoveElements(steps.design_id, tuple(unused_ids)))


def _move_mediator_from(steps: FixBuilder, third: Site) -> None:
    design, choice = steps.design, storage_choice_of(steps.design)
    if design.mediator is None or design.mediator.site != third.id:
        return
    goes_to_cloud = choice is not None and mediator_without_third_site(choice.product) is MediatorPlace.CLOUD
    site_id = None if goes_to_cloud else main_sites(design)[0].id
    steps.do(SetProperty(steps.design_id, design.mediator.id, "site", site_id))


def _move_witness_from(steps: FixBuilder, third: Site) -> None:
    """Move the witness to the primary site, or delete it where its fixed vote would make the total even."""
    design = steps.design
    if design.witness is None or design.witness.site != third.id:
        return
    if usual_witness(oldest_era(design), len(design.nodes)) is WitnessPlace.NONE:
        steps.do(RemoveElements(steps.design_id, (design.witness.id,)))
    else:
        steps.do(SetProperty(steps.design_id, design.witness.id, "site", main_sites(design)[0].id))
    _release_votes(steps)


def _release_votes(steps: FixBuilder) -> None:
    """Make the votes automatic and generate them, since any that were set were meant for the previous witness."""
    set_votes = tuple((node.id, ValueKind.VOTE) for node in steps.design.nodes if ValueKind.VOTE in node.set_values)
    if set_votes:
        steps.do(MakeAutomatic(steps.design_id, set_votes))
    steps.after = in_design(steps.project, steps.design_id, with_votes)
