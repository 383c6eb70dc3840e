"""Name below a printed diagram the VMs that its cards only count, since paper has no zoom and no tooltips."""

from designer.drawing.graphics.ruler import TextRuler, printable
from designer.drawing.graphics.scene import Scene
from designer.drawing.graphics.whole_names import key_item, smallest_text_size
from designer.model.design import Design

_MOST_VMS = 12
"""A longer list belongs in a table."""


def with_vm_key(scene: Scene, design: Design, ruler: TextRuler) -> Scene:
    """Add "LDS-HV01: EPR-SQL01, EPR-SQL02" for each node that does not name all its VMs. The scene gets no wider."""
    if len(design.vms) > _MOST_VMS:
        return scene
    entries = []
    for node in design.nodes:
        vms = design.vms_on(node.id)
        if any(vm.id not in scene.by_key for vm in vms):
            names = ", ".join(vm.name for vm in vms)
            entries.append(printable(ruler, f"{node.name}: {names}"))
    if not entries:
        return scene
    return scene.with_items((key_item("vms:key", entries, scene.bounds, smallest_text_size(scene), ruler=ruler),))
