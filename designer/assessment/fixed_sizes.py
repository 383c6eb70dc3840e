"""Name the set or owned sizes that are too small. They do not follow the requirements, so the architect must act."""

from designer.assessment.assess import Assessment
from designer.base.grouping import group_by
from designer.base.ids import replace_by_id
from designer.base.texts import Message, msg, with_aside
from designer.base.units import gib_text
from designer.editing.hardware.size_texts import SIZE_TITLES, size_text
from designer.editing.quick_fixes.capacity import KINDS_BY_PART, enlargements, overfull_arrays
from designer.model.design import Design
from designer.model.ownership import owned_ids, with_all_bought
from designer.model.set_values import generated_elements, is_fixed, with_automatic
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate
from designer.resilience.evaluation.name_lists import named


def is_better(variant: Assessment, other: Assessment) -> bool:
    """Whether it lacks a shortage of the other, or runs more VMs, or misses fewer targets."""
    if other.short_parts - variant.short_parts:
        return True
    return (variant.idle_count, len(variant.missed_targets)) < (other.idle_count, len(other.missed_targets))


def fixed_shortages(variant: Assessment) -> tuple[Message, ...]:
    """Return a line for the fixed sizes of a generated variant that would have to grow for it to meet more targets."""
    if variant.meets_targets:
        return ()
    design = variant.design
    released = with_automatic(with_all_bought(design))
    if released == design:
        return ()
    free = generate(released)
    elements = {element.id: element for element in generated_elements(design)}
    too_small = [(key, kind) for key, kind in enlargements(design, free) if is_fixed(elements[key], kind)]
    arrays = overfull_arrays(design)
    freed = variant.of_other_design(free)
    if not (too_small or arrays) or not is_better(freed, variant):
        return ()

    # Where the assessment names what is short, a size that is merely below the usual one is not to blame.
    short_kinds = {kind for part in variant.short_parts for kind in KINDS_BY_PART[part]}
    if variant.idle_count:
        short_kinds.add(ValueKind.MEMORY)
    too_small = [(key, kind) for key, kind in too_small if kind in short_kinds] or too_small

    # Nor are the servers of a site, if enlarging the rest does as well.
    for site in design.sites:
        nodes = design.nodes_in(site.id)
        elsewhere = [(key, kind) for key, kind in too_small if elements[key] not in nodes]
        if elsewhere and elsewhere != too_small:
            kept = generate(released.evolve(nodes=replace_by_id(released.nodes, *nodes)))
            if not is_better(freed, variant.of_other_design(kept)):
                too_small = elsewhere
                break

    needed = {element.id: element for element in generated_elements(free)}
    sizes = [
        (key, SIZE_TITLES[kind], size_text(design, elements[key], kind), size_text(design, needed[key], kind))
        for key, kind in too_small
    ]
    for key, needed_gib in arrays.items():
        sizes.append((key, msg("Array capacity"), gib_text(design.array(key).usable_gib or 0), gib_text(needed_gib)))
    return _lines(design, sizes)


def _lines(design: Design, sizes: list[tuple[str, Message, Message, Message]]) -> tuple[Message, ...]:
    """``sizes`` are the element, a title, its size and the size that it needs. Equal ones share a line."""
    owned, lines = owned_ids(design), []
    for (is_owned, title, size, needed), alike in group_by(sizes, lambda row: (row[0] in owned, *row[1:])).items():
        what = with_aside(title, named(design, [row[0] for row in alike]))
        if is_owned:
            line = msg(
                "{what}: the client owns {size}; a new one would have {needed}.", what=what, size=size, needed=needed
            )
        else:
            line = msg(
                "{what}: set manually to {size}. Automatic sizing would choose {needed}.",
                what=what,
                size=size,
                needed=needed,
            )
        lines.append(line)
    return tuple(lines)
