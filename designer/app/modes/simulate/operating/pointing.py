"""Find the element, VM or node under the pointer in a frame of the film."""

from collections.abc import Iterable

from designer.app.canvas.rendering.canvas_scene import CanvasScene
from designer.app.modes.simulate.operating.choices import StateChoices
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.scene import Scene
from designer.model.workload import VirtualMachine
from designer.resilience.failover.dependencies import VM


def elements_at(canvas: CanvasScene, choices: StateChoices, point: Point) -> tuple[str, ...]:
    """Return the element at the point, and after it any that share its line; nothing on empty canvas."""
    item = canvas.pickable_at(point)
    if item is None:
        return ()
    sharing = (member for part in canvas.value.items_of(item.element_id) if part.is_line for member in part.members)
    element_ids = dict.fromkeys((item.element_id, *sharing))
    return tuple(element_id for element_id in element_ids if element_id in choices.design.by_id)


def vms_to_drag(canvas: CanvasScene, choices: StateChoices, point: Point) -> tuple[str, ...]:
    """Return the VM at the point, or those that a count on a node's card stands for.

    In a close-up, the memory in a node's card is that of its one VM.
    """
    element_id = next(iter(elements_at(canvas, choices, point)), "")
    if isinstance(choices.design.find(element_id), VirtualMachine):
        return (element_id,)
    drawn = canvas.value.by_key
    stack = drawn.get(f"resource:{VM}")
    if stack is not None and choices.state.vm(stack.element_id).node == element_id:
        return (stack.element_id,)
    count = drawn.get(f"{element_id}:more")
    if count is not None and count.bounds.holds(point):
        return tuple(vm_id for vm_id in choices.vms_on(element_id) if vm_id not in drawn)
    return ()


def node_at(scene: Scene, node_ids: Iterable[str], point: Point) -> str | None:
    """Return the node whose card holds the point, whatever is drawn on it."""
    cards = ((node_id, scene.symbol_of(node_id)) for node_id in node_ids)
    return next((node_id for node_id, card in cards if card is not None and card.outline.bounds().holds(point)), None)
