"""Find the variants whose stored automatic values are not those of today's requirements.

The window keeps every variant up to date. A file can still hold other values, for example if a script or ``update``
changed the requirements alone.
"""

from collections.abc import Sequence
from operator import is_

from designer.base.errors import DesignerError
from designer.base.memoize import memoize
from designer.base.texts import Message, msg
from designer.editing.unfinished import missing_steps
from designer.model.design import Design
from designer.model.project import Project
from designer.model.set_values import PLACEMENT
from designer.model.value_kind import ValueKind
from designer.planning.arithmetic.packing import memory_need_mib
from designer.planning.generate import generate
from designer.planning.kept_values import changed_values


def can_be_sized(design: Design) -> bool:
    """Whether it has VMs and, if it is being drawn, lacks at most its witness and its mediator."""
    return bool(design.vms) and all(step.is_optional for step in missing_steps(design))


def brought_up_to_date(design: Design) -> Design:
    """Generate the design. One that cannot be sized yet keeps its values, so that no error interrupts the drawing.

    So does Today, which is as it is.
    """
    if design.is_today or not can_be_sized(design):
        return design
    try:
        return generate(design)
    except DesignerError:
        return design


def has_stale_values(project: Project, design_id: str) -> bool:
    """Whether any automatic value would change, even the order of one VM's owners. An edit would set such values."""
    design = project.design(design_id)
    return bool(changed_values(design, brought_up_to_date(design)))


def is_out_of_date(project: Project, design_id: str) -> bool:
    """Whether its stale values bear on the advice: they do more than let equal VMs change places."""
    design = project.design(design_id)
    generated = brought_up_to_date(design)
    kinds = {kind for _, kind in changed_values(design, generated)}
    if kinds.difference(PLACEMENT) or ValueKind.SECOND_COPY in kinds:
        return True
    return ValueKind.NODE in kinds and _node_loads(design) != _node_loads(generated)


@memoize(same=is_)
def out_of_date_designs(project: Project, only_id: str | None) -> tuple[Design, ...]:
    """Return those of all its variants, or of the one with this id. A command and its documents share the answer."""
    designs = project.designs if only_id is None else (project.design(only_id),)
    return tuple(design for design in designs if is_out_of_date(project, design.id))


def out_of_date_text(designs: Sequence[Design]) -> Message:
    return msg("The automatic values of {variants} are out of date.", variants=quoted_labels(designs))


def quoted_labels(designs: Sequence[Design]) -> tuple[Message, ...]:
    return tuple(msg("“{title}”", title=design.label) for design in designs)


def _node_loads(design: Design) -> list[int]:
    return [sum(map(memory_need_mib, design.vms_on(node.id))) for node in design.nodes]
