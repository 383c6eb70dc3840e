"""Leave automatic what a fix need not set.

A fix is built from ordinary commands, which mark what they write as set. Where generating gives the same value, that
mark would only stop it from following later edits.
"""

from designer.base.errors import DesignerError
from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.quick_fixes.builder import FixBuilder
from designer.model.design import Design
from designer.model.set_values import ValueKey, generated_elements, value_of
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate


def release_needless_values(steps: FixBuilder) -> None:
    """Make the values that the fix has set automatic again, if that changes none of them."""
    fixed = steps.design
    newly_set = _set_values(fixed) - _set_values(steps.before.design(steps.design_id))
    if not newly_set or not fixed.vms:
        return
    release = MakeAutomatic(steps.design_id, tuple(sorted(newly_set)))
    # The guide asks for a fix of the votes after every edit, and those need no placement.
    are_votes = all(kind is ValueKind.VOTE for _, kind in newly_set)
    try:
        released = release.apply(steps.project).design(steps.design_id)
        generated = released if are_votes else generate(released)
    except DesignerError:
        return
    if _contents(fixed, newly_set) == _contents(released, newly_set) == _contents(generated, newly_set):
        steps.do(release)


def _set_values(design: Design) -> set[ValueKey]:
    return {(element.id, kind) for element in generated_elements(design) for kind in element.set_values}


def _contents(design: Design, values: set[ValueKey]) -> dict[ValueKey, object]:
    elements = {element.id: element for element in generated_elements(design)}
    return {(key, kind): value_of(elements[key], kind) for key, kind in values if key in elements}
