"""Compare the hardware of two designs, measure by measure.

Elements that change alike share one change. If all four nodes get more memory, that is "Memory per node", from 512 GiB
to 768 GiB. If only P1 does, it is "Memory per node (P1)".
"""

from collections.abc import Iterable, Iterator

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import Message, with_aside
from designer.editing.hardware.measures import WHOLE_DESIGN, HardwareMeasure, Values
from designer.model.design import Design
from designer.resilience.evaluation.name_lists import sorted_list


class HardwareChange(Struct, frozen=True):
    """One measure with its value before and after. An empty value means that there is no such thing.

    ``subjects`` are the ids of the elements that changed; a measure of the whole design has none. ``title`` is that of
    the measure, with the subjects' names where they are needed.
    """

    measure: HardwareMeasure
    subjects: tuple[str, ...]
    title: Message | str
    before: Values
    after: Values


def compare_hardware(before: Design, after: Design, measures: Iterable[HardwareMeasure]) -> list[HardwareChange]:
    """Return what differs in these measures, in their order."""
    return [change for measure in measures for change in _changes_in(measure, before, after)]


def _changes_in(measure: HardwareMeasure, before: Design, after: Design) -> Iterator[HardwareChange]:
    values_by_id = measure.read(before, after)
    ids_by_values = group_by(values_by_id, values_by_id.__getitem__)
    for (old, new), ids in ids_by_values.items():
        if old == new:
            continue
        subjects = tuple(key for key in ids if key != WHOLE_DESIGN)
        title = measure.title
        if measure.always_names or len(ids_by_values) > 1:
            title = with_aside(title, _names(subjects, before, after))
        yield HardwareChange(measure, subjects, title, old, new)


def _names(subjects: tuple[str, ...], before: Design, after: Design) -> Values:
    """Name the elements, or their site if they are all of its several nodes."""
    for site in after.sites:
        if len(subjects) > 1 and set(subjects) == {node.id for node in after.nodes_in(site.id)}:
            return (site.name,)
    kept = [after.name_of(key) for key in subjects if key in after.by_id]
    removed = [before.name_of(key) for key in subjects if key not in after.by_id]
    return sorted_list(kept + removed)
