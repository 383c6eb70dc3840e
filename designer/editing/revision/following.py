"""Let the automatic values follow an edit, as the formulas of a spreadsheet do (docs/sizing.md).

Each variant that the edit changed is generated again: more growth gives larger servers, and a new node gets VMs. There
are three exceptions. An edit of names, typed prices or the drawing generates nothing. A half-drawn variant waits until
it can be sized. And values that were out of date before the edit do not follow from it: they become set.

Such values are *stale*. Say that a script has stored 512 GiB as a server's automatic memory, where 384 GiB would be
generated. If the architect then adds a VM, the server keeps its 512 GiB: an edit changes only what follows from it.
"""

from collections.abc import Collection

from msgspec import Struct

from designer.analysis.design_cache import is_equal_but_for
from designer.costs.listed_sizes import with_listed_sizes
from designer.editing.layout.settling import kept_apart
from designer.editing.requirements.out_of_date import brought_up_to_date
from designer.editing.revision.held_vms import with_held_vms
from designer.model.design import ANNOTATIONS, COLLECTIONS, Design
from designer.model.project import Project
from designer.model.set_values import SIZES, ValueKey, with_set
from designer.model.value_kind import ValueKind
from designer.planning.kept_values import values_to_keep, with_kept_values, with_kept_volumes
from designer.planning.sizing.csv_packing import has_generated_name

_UNREAD_FIELDS = frozenset({"name", "sort_name", "costs"})
_UNREAD_OF_DESIGN = frozenset(
    {"id", "label", "typed_label", "description", "layout", "waivers", "is_proposal", *ANNOTATIONS}
)
_READ_COLLECTIONS = tuple(name for name in COLLECTIONS if name not in ANNOTATIONS)


class FollowedProject(Struct, frozen=True):
    """The ``project`` with its values generated. The other fields hold ids of its variants."""

    project: Project
    stale_ids: tuple[str, ...] = ()
    """The variants that were out of date before the edit. The values concerned have become set."""
    up_to_date_ids: frozenset[str] = frozenset()
    """The variants that are known to be up to date after the edit."""


def follow(
    before: Project, after: Project, up_to_date_before: Collection[str] = (), *, keeps_sizes: bool = False
) -> FollowedProject:
    """Generate the automatic values again in each variant whose inputs the edit has changed.

    With ``keeps_sizes``, a size or interval that would change becomes set instead. ``up_to_date_before`` are the ids of
    variants that need no check for stale values.
    """
    old_by_id = {design.id: design for design in before.designs}
    project = after
    stale_ids = []
    up_to_date_ids = set(up_to_date_before).intersection(old_by_id)
    for edited in after.designs:
        old = old_by_id.get(edited.id)
        # A copy of a variant, or of an issued one, stays like its original unless it has inherited other facts.
        originals = _stored_designs(before) if old is None else [old]
        if any(has_same_inputs(original, edited) for original in originals):
            continue
        up_to_date_ids.add(edited.id)
        design = edited if old is None else with_held_vms(old, edited)
        generated = brought_up_to_date(design)
        if generated is design:
            project = project if design is edited else project.with_design(design)
            continue

        followed = generated
        if old is not None:
            stale = set() if old.id in up_to_date_before else _stale_values(old)
            if stale:
                stale_ids.append(design.id)
            followed = _around_values_that_stay(old, design, stale, keeps_sizes=keeps_sizes) or generated
        # A site may have grown into its neighbour on the canvas.
        project = project.with_design(kept_apart(design, followed))
    return FollowedProject(project, tuple(stale_ids), frozenset(up_to_date_ids))


def _around_values_that_stay(old: Design, design: Design, stale: set[ValueKey], *, keeps_sizes: bool) -> Design | None:
    """Set the values that must not follow the edit, and generate the others around them. None if all may follow."""
    if _reserves_other_volumes(old, design):
        # The remaining CSVs would be packed anew, but a name must move no disk and change no size.
        return with_kept_volumes(design)
    if keeps_sizes:
        return with_kept_values(with_set(design, stale), (*SIZES, ValueKind.INTERVAL))
    if stale:
        return brought_up_to_date(with_set(design, stale))
    return None


def sized_from_price_list(project: Project) -> Project:
    """Let the automatic sizes follow a price list that the project was given outside an edit, as a new one is."""
    return follow(project, with_listed_sizes(project)).project


def has_same_inputs(before: Design, after: Design) -> bool:
    """Whether the designs differ at most in what generating does not read: names, prices and the drawing."""
    if before is after:
        return True
    if not is_equal_but_for((before,), (after,), _UNREAD_OF_DESIGN | {"cluster", *_READ_COLLECTIONS}):
        return False
    if not is_equal_but_for((before.cluster,), (after.cluster,), _UNREAD_FIELDS):
        return False
    for name in _READ_COLLECTIONS:
        if not is_equal_but_for(getattr(before, name), getattr(after, name), _UNREAD_FIELDS):
            return False

    # Two kinds of name do count: a domain controller's, and one that reserves a CSV for its VMs.
    vms = zip(before.vms, after.vms, strict=True)
    if any(old is not new and old.is_domain_controller != new.is_domain_controller for old, new in vms):
        return False
    return not _reserves_other_volumes(before, after)


def _reserves_other_volumes(before: Design, after: Design) -> bool:
    """Whether the volumes are the same, except that one has got or lost a name of the architect's."""
    if not is_equal_but_for(before.luns, after.luns, _UNREAD_FIELDS):
        return False
    volumes = zip(before.luns, after.luns, strict=True)
    return any(old is not new and has_generated_name(old) != has_generated_name(new) for old, new in volumes)


def _stale_values(design: Design) -> set[ValueKey]:
    return set() if brought_up_to_date(design) is design else values_to_keep(design)


def _stored_designs(project: Project) -> list[Design]:
    return [*project.designs, *(design for baseline in project.kept_baselines for design in baseline.designs)]
