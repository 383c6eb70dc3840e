"""Whether a variant still fits the requirements, by its assessment, and what Resize would change.

The variant is assessed as it is and, if it misses a target, as Resize would leave it. It is *too small* if Resize
helps, or would but for a value that is set or owned. Otherwise its fault lies in its choices, such as the node count.
"""

from enum import Enum, auto

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import shortage_sentences
from designer.assessment.drawbacks import drawbacks, tier_miss
from designer.assessment.shortages import vms_without_copy
from designer.base.record import record
from designer.base.texts import Message, msg, msg_n
from designer.editing.quick_fixes.capacity import enlargements
from designer.editing.unfinished import missing_steps
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.reliability import TypedReliability
from designer.model.tiers import is_from_backup
from designer.planning.generate import generate
from designer.planning.sizing.primary_room import primary_outlasts_components
from designer.requirements.changes import moves, size_changes
from designer.requirements.equipment_texts import unused_equipment_text
from designer.requirements.fixed_sizes import fixed_shortages, is_better
from designer.requirements.resize import unused_nodes_text
from designer.requirements.update import with_earlier_sizing
from designer.storage.selection import protected_volumes


class FitState(Enum):
    UNFINISHED = auto()
    FITS = auto()
    FITS_WITH_ERRORS = auto()
    TOO_SMALL = auto()
    MISSES = auto()


@record
class VariantFit:
    """``lines`` are the text of the variant's card, and ``changes`` all that Resize would do.

    ``kept`` names the set or owned sizes that are too small, which Resize leaves as they are. The variant
    ``is_out_of_date`` if Resize would do more than move VMs between nodes that all have work.
    """

    state: FitState
    lines: tuple[Message, ...]
    changes: tuple[Message, ...] = ()
    kept: tuple[Message, ...] = ()
    is_out_of_date: bool = False
    meets_targets: bool = False
    errors: tuple[Message, ...] = ()


def fits_of(project: Project) -> dict[str, VariantFit]:
    pairs = zip(project.designs, with_earlier_sizing(project).designs, strict=True)
    return {design.id: fit_of(design, project.reliability, basis) for design, basis in pairs}


def fit_of(design: Design, reliability: TypedReliability, basis: Design | None = None) -> VariantFit:
    """Resize starts from ``basis``, the design with what an older import was sized for."""
    if not _is_finished(design):
        return VariantFit(FitState.UNFINISHED, (msg("The design is not finished."),))
    variant = Assessment(design, reliability)
    resized = generate(basis or design)
    new_sizes, moved = size_changes(design, resized), moves(design, resized)

    after, does_resize_help, kept = variant, False, tuple[Message, ...]()
    if not variant.meets_targets:
        after = Assessment(resized, reliability) if new_sizes or moved else variant
        does_resize_help = is_better(after, variant)
        kept = fixed_shortages(after)

    would_grow = any(enlargements(design, resized)) or bool(vms_without_copy(design))
    if kept or (does_resize_help and would_grow):
        state, lines = FitState.TOO_SMALL, [msg("Too small."), *new_sizes, *kept]
        if not does_resize_help:
            lines += [*shortage_sentences(variant), *_errors(variant)]
        lines += _remaining_miss(after, is_explained=bool(kept))
    else:
        state, lines = _verdict(variant, does_resize_help=does_resize_help)
        if new_sizes:
            lines += [msg("Its automatic sizes are out of date:"), *new_sizes]

    unused_nodes = unused_nodes_text(design)
    lines += filter(None, (_unconfined_text(resized), unused_nodes, unused_equipment_text(design)))
    return VariantFit(
        state,
        tuple(lines),
        changes=(*new_sizes, *moved),
        kept=kept,
        is_out_of_date=bool(new_sizes or unused_nodes or does_resize_help),
        meets_targets=variant.meets_targets,
        errors=variant.errors,
    )


def outdated_sizes(project: Project, design_id: str) -> tuple[Message, ...]:
    """Return the sizes that Resize would change, without assessing the variant."""
    design = project.design(design_id)
    if not _is_finished(design):
        return ()
    return size_changes(design, generate(with_earlier_sizing(project).design(design_id)))


def _is_finished(design: Design) -> bool:
    return bool(design.vms) and all(step.id == "witness" for step in missing_steps(design))


def _remaining_miss(resized: Assessment, *, is_explained: bool) -> list[Message]:
    """Say what a variant still misses once it is resized. A fixed size that is too small explains most misses."""
    if miss := tier_miss(resized):
        return [msg("Even after Resize, {miss}.", miss=miss)]
    if resized.meets_targets or is_explained:
        return []
    return [msg("Even after Resize, it misses a target.")]


def _verdict(variant: Assessment, *, does_resize_help: bool) -> tuple[FitState, list[Message]]:
    """Return the state and the lines of a variant that larger parts would not improve."""
    errors = _errors(variant)
    if variant.meets_targets:
        return FitState.FITS_WITH_ERRORS if errors else FitState.FITS, [msg("Meets every target."), *errors]
    if does_resize_help:
        head = msg("Large enough, but misses a target until it is resized.")
        return FitState.MISSES, [head, *drawbacks(variant), *errors]
    if variant.short_parts or variant.idle_count:
        return FitState.MISSES, [msg("Larger parts alone do not help."), *drawbacks(variant), *errors]
    miss = tier_miss(variant)
    if miss is None:
        return FitState.MISSES, [msg("Large enough, but misses a target."), *drawbacks(variant), *errors]
    is_only_tier = len({check.tier for check in variant.missed_targets}) == 1
    others = () if is_only_tier else drawbacks(variant)
    return FitState.MISSES, [msg("Large enough, but {miss}.", miss=miss), *others, *errors]


def _unconfined_text(design: Design) -> Message | None:
    """Say why a sized cluster still has room at both sites for VMs that are restored from backup."""
    mirrored = {lun.id for lun in protected_volumes(design)}
    count = sum(is_from_backup(design, vm) and not (vm.kept_local or mirrored.isdisjoint(vm.luns)) for vm in design.vms)
    why = (
        msg("no room at the primary site with a node down, or a fixed placement")
        if count and primary_outlasts_components(design)
        else msg("the primary site depends on a single node, switch or route")
    )
    text = msg_n(
        "{n} VM that is restored from backup keeps both sites: {why}.",
        "{n} VMs that are restored from backup keep both sites: {why}.",
        count,
        why=why,
    )
    return text if count else None


def _errors(variant: Assessment) -> list[Message]:
    return [msg("Error: {title}.", title=title) for title in variant.errors]
