"""The field for the node counts of one or more variants, such as "3+3, 4+2", and a variant's summary line."""

import re
from contextlib import suppress

from PySide6.QtCore import QSignalBlocker

from designer.app.cluster_setup.popup import SetupButton
from designer.app.services.context import AppContext
from designer.app.widgets.form import Form
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_n
from designer.base.units import memory_text
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.labels.role_texts import role_counts
from designer.model.products import on_pools
from designer.model.storage.catalogue import CHOICES
from designer.planning.labels import label_of
from designer.planning.storage_choice import Variant

MAX_VARIANTS = 6
_COUNTS = re.compile(r"([0-9]{1,4})\+([0-9]{1,4})([a-z]*)")
_BY_SUFFIX = {product.label_suffix.strip().casefold(): product for product in CHOICES if product.label_suffix}
COUNTS_HINT = msg("Primary + secondary site. 3+2 Replica is two clusters with Hyper-V Replica; 3+0 is one site.")


class CountsField:
    """Node counts for the choice of a popup. They are rewritten when its architecture changes."""

    def __init__(self, context: AppContext, form: Form, button: SetupButton) -> None:
        self._context, self._button = context, button
        self._setup = button.setup
        self.line = form.line(msg("Servers per site"))
        self.line.setToolTip(context.text(COUNTS_HINT))
        self._hint = form.note(button.setup.offer.counts_hint)

    def follow(self) -> None:
        offer = self._button.setup.offer
        if offer is not self._setup.offer:
            with suppress(DesignerError), QSignalBlocker(self.line):
                entries = (
                    label_of(primary, secondary, product) if product else offer.counts(primary, secondary)
                    for primary, secondary, product in self.variants()
                )
                self.line.setText(", ".join(dict.fromkeys(entries)))
        self._setup = self._button.setup
        self._hint.setText(self._context.text(offer.counts_hint))

    def variants(self) -> tuple[Variant, ...]:
        """Return the variants, with a product where they name another than the popup. Raises ``DesignerError``."""
        chosen = self._setup.product and on_pools(self._setup.product, ())
        typed = _parse_counts(self.line.text(), self._setup.offer.implied_counts)
        return tuple(dict.fromkeys(Variant(*each[:2]) if each.product == chosen else each for each in typed))


def _parse_counts(text: str, implied: str) -> tuple[Variant, ...]:
    parts = re.sub(r"\s*(\+)\s*|\s+(?=[a-z])", r"\1", text.casefold()).replace(",", " ").replace(";", " ").split()
    found = (_COUNTS.fullmatch(part + implied if part.isdigit() else part) for part in parts)
    matches = [match for match in found if match and match[3] in {"", *_BY_SUFFIX}]
    if not parts or len(matches) < len(parts):
        message = msg("Enter the servers at the primary and secondary site, such as 2+2, or a list: 3+3, 4+2, 2+2.")
        raise DesignerError("node-counts", message)
    counts = tuple(
        dict.fromkeys(
            Variant(int(match[1]), int(match[2]), _BY_SUFFIX.get(match[3]) if int(match[2]) else None)
            for match in matches
        )
    )
    if len(counts) > MAX_VARIANTS:
        raise DesignerError("node-counts", msg("Enter at most {most} variants at a time.", most=MAX_VARIANTS))
    return counts


def variant_facts(design: Design) -> tuple[Message | str, ...]:
    """Return the label, node memory and VM count of a design, and the votes of each cluster."""
    clusters = (cluster for cluster in each_cluster(design) if len(cluster.nodes) > 1)
    votes = [sum(node.votes for node in cluster.nodes) + bool(cluster.witness) for cluster in clusters]
    sizes = tuple(memory_text(size) for size in dict.fromkeys(node.memory_mib for node in design.nodes))
    return (
        design.label,
        msg_n("{n} server with {memory}", "{n} servers with {memory} each", len(design.nodes), memory=sizes),
        *([msg("quorum votes: {votes}", votes="+".join(map(str, votes)))] if votes else []),
        role_counts(design.vms),
    )
