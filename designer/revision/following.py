"""Let the automatic values follow an edit, as the formulas of a spreadsheet do (docs/sizing.md).

Each variant that the edit changed is generated again: more growth gives larger servers, and a new node gets VMs. There
are three exceptions. An edit of names, typed prices or the drawing generates nothing. A half-drawn variant waits until
it can be sized. And values that were out of date before the edit do not follow from it: they become set.
"""

from collections.abc import Collection

from designer.analysis.design_cache import is_equal_but_for
from designer.base.record import record
from designer.costs.listed_sizes import with_listed_sizes
from designer.editing.layout.spacing import kept_apart
from designer.model.design import ANNOTATIONS, COLLECTIONS, Design
from designer.model.project import Project
from designer.model.set_values import SIZES, ValueKey, automatic_values, with_set
from designer.model.stored_prices import STORED_PRICE_FIELDS
from designer.model.value_kind import ValueKind
from designer.planning.kept_values import values_to_keep, with_kept_values
from designer.planning.sizing.csv_packing import has_generated_name
from designer.requirements.out_of_date import brought_up_to_date

_UNREAD_FIELDS = STORED_PRICE_FIELDS | {"name", "sort_name", "costs"}
_UNREAD_OF_DESIGN = frozenset({"id", "label", "description", "layout", "waivers", "is_proposal", *ANNOTATIONS})
_READ_COLLECTIONS = tuple(name for name in COLLECTIONS if name not in ANNOTATIONS)


@record
class FollowedProject:
    """The ``project`` with its values generated. The other fields hold ids of its variants.

    Those in ``kept`` were out of date, and have had those values set. Those in ``up_to_date`` are known to be so.
    """

    project: Project
    kept: tuple[str, ...] = ()
    up_to_date: frozenset[str] = frozenset()


def follow(
    before: Project, after: Project, up_to_date: Collection[str] = (), *, keeps_sizes: bool = False
) -> FollowedProject:
    """Generate the variants whose inputs differ. With ``keeps_sizes``, a size or interval is set, not changed.

    ``up_to_date`` names variants that are known to have been so before the edit, which saves checking them.
    """
    old_by_id = {design.id: design for design in before.designs}
    project = after
    kept = []
    current = set(up_to_date).intersection(old_by_id)
    for design in after.designs:
        old = old_by_id.get(design.id)
        # A copy of a variant, or of an issued one, stays like its original unless it has inherited other facts.
        originals = _stored_designs(before) if old is None else [old]
        if any(has_same_inputs(original, design) for original in originals):
            continue
        current.add(design.id)
        generated = brought_up_to_date(design)
        if generated is design:
            continue

        # Values would change. Any that must stay are set, and the others are generated around them.
        stale = set() if old is None or old.id in up_to_date else _stale_values(old)
        if stale:
            kept.append(design.id)
        if old is not None and _reserves_other_volumes(old, design):
            # The remaining CSVs would be packed anew, but a name must move no disk and change no size.
            followed = with_kept_values(with_set(design, automatic_values(design, [ValueKind.VOLUMES])))
        elif old is not None and keeps_sizes:
            followed = with_kept_values(with_set(design, stale), (*SIZES, ValueKind.INTERVAL))
        elif stale:
            followed = brought_up_to_date(with_set(design, stale))
        else:
            followed = generated
        project = project.with_design(kept_apart(design, followed))
    return FollowedProject(project, tuple(kept), frozenset(current))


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
