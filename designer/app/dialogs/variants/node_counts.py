"""The field for the node counts of one or more variants, such as "3+3, 4+2", and a variant's summary line."""

import re

from PySide6.QtWidgets import QLineEdit

from designer.app.dialogs.variants.form import Form
from designer.app.services.context import AppContext
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_n
from designer.base.units import memory_text
from designer.help.role_texts import role_counts
from designer.model.design import Design
from designer.model.products import unstretched_product
from designer.planning.storage_choice import Variant

MAX_VARIANTS = 6
_COUNTS = re.compile(r"([0-9]{1,4})\+([0-9]{1,4})(replica)?")
COUNTS_HINT = msg("Primary + secondary site. 3+2 Replica is two clusters with Hyper-V Replica; 3+0 is one site.")


def add_counts_field(context: AppContext, form: Form) -> QLineEdit:
    field = QLineEdit()
    field.setPlaceholderText("3+3, 4+2, 2+2")
    field.setToolTip(context.text(COUNTS_HINT))
    field.textChanged.connect(form.changed)
    form.add(msg("Nodes per site"), field)
    form.note(msg("Several variants: 3+3, 3+2 Replica, 3+0"))
    return field


def parse_counts(text: str) -> tuple[Variant, ...]:
    """Return the distinct variants in the text, such as 3+3 and 3+2 Replica; raises ``DesignerError``."""
    parts = re.sub(r"\s*(\+)\s*|\s+(?=replica)", r"\1", text.casefold()).replace(",", " ").replace(";", " ").split()
    matches = [match for part in parts if (match := _COUNTS.fullmatch(part))]
    if not parts or len(matches) < len(parts):
        message = msg("Enter the nodes at the primary and secondary site, such as 2+2, or a list: 3+3, 4+2, 2+2.")
        raise DesignerError("node-counts", message)
    counts = tuple(
        dict.fromkeys(
            Variant(
                int(match[1]),
                int(match[2]),
                unstretched_product(has_standby=True) if match[3] and int(match[2]) else None,
            )
            for match in matches
        )
    )
    if len(counts) > MAX_VARIANTS:
        raise DesignerError("node-counts", msg("Enter at most {most} variants at a time.", most=MAX_VARIANTS))
    return counts


def variant_facts(design: Design) -> tuple[Message | str, ...]:
    """Return the label, node memory, votes and VM count of a design."""
    votes = sum(node.votes for node in design.nodes) + (1 if design.witness is not None else 0)
    sizes = tuple(memory_text(size) for size in dict.fromkeys(node.memory_mib for node in design.nodes))
    return (
        design.label,
        msg_n("{n} node with {memory}", "{n} nodes with {memory}", len(design.nodes), memory=sizes),
        *(
            []
            if design.replica or len(design.nodes) == 1
            else [msg_n("{n} vote configured", "{n} votes configured", votes)]
        ),
        role_counts(design.vms),
    )
