"""Names the variants that differ in a fact, with links that end the difference."""

from collections.abc import Iterator, Sequence
from html import escape

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel

from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.app.widgets.parts import show_or_hide
from designer.assets.translations import all_default_names
from designer.base.texts import Message, msg, msg_n, with_aside, with_label
from designer.drawing.graphics.ink import Role
from designer.editing.requirements.commands import UseEverywhere
from designer.editing.requirements.differences import VMS, FactDifference, has_same_vms
from designer.editing.requirements.vms import by_name
from designer.model.design import Design


class DifferenceNote(QLabel):
    """Hidden while the variants agree. ``is_titled`` where no field above it names the fact."""

    def __init__(self, controller: DocumentController, context: AppContext, *, is_titled: bool = True) -> None:
        super().__init__()
        self._controller, self._context, self._is_titled = controller, context, is_titled
        self._offers: list[UseEverywhere] = []
        self.setWordWrap(True)
        self.setTextFormat(Qt.TextFormat.RichText)
        self.setTextInteractionFlags(Qt.TextInteractionFlag.TextBrowserInteraction)
        self.setProperty("role", "pending")
        self.linkActivated.connect(self._take_offer)

    def show_differences(self, found: Sequence[FactDifference], designs: Sequence[Design]) -> None:
        """Offer the value of the first design that has one, but the VMs of each."""
        self._offers = []
        if found and found[0].fact == VMS:
            having = [design for design in designs if design.id in found[0].values]
            lines = [*(self._html(difference.text) for difference in found), *self._workload_offers(having)]
        else:
            lines = [line for difference in found for line in self._lines(difference, designs)]
        show_or_hide(self, "<br>".join(lines))

    def _lines(self, difference: FactDifference, designs: Sequence[Design]) -> Iterator[str]:
        values, text = difference.values, self._context.text
        source = next(design.id for design in designs if design.id in values)
        offer = msg("Use “{value}” there too", value=values[source])
        others = tuple(
            with_label(difference.labels[key], value)
            for key, value in values.items()
            if text(value) != text(values[source])
        )
        titled = msg("{title} differs in {variants}", title=difference.title, variants=others)
        yield from map(self._html, (titled,) if self._is_titled else others)
        yield self._link(offer, UseEverywhere(source, difference.fact, difference.key, all_default_names()))

    def _workload_offers(self, designs: Sequence[Design]) -> Iterator[str]:
        names = [set(by_name(design.vms)) for design in designs]
        for place, (design, own) in enumerate(zip(designs, names, strict=True)):
            if not own or any(has_same_vms(design, earlier) for earlier in designs[:place]):
                continue
            added, deleted = len(own - own.intersection(*names)), len(own.union(*names) - own)
            effects = (msg_n("adds {n} VM", "adds {n} VMs", added),) * bool(added)
            effects += (msg_n("deletes {n} VM", "deletes {n} VMs", deleted),) * bool(deleted)
            offer = msg("Use the VMs of “{label}” in all variants", label=design.label)
            link_text = with_aside(offer, effects) if effects else offer
            yield self._link(link_text, UseEverywhere(design.id))

    def _link(self, text: Message, command: UseEverywhere) -> str:
        self._offers.append(command)
        style = f"color: #{self._context.ink[Role.PRIMARY]}; text-decoration: none"
        return f'<a href="{len(self._offers) - 1}" style="{style}">{self._html(text)}</a>'

    def _html(self, text: Message) -> str:
        return escape(self._context.text(text))

    def _take_offer(self, place: str) -> None:
        self._controller.run(self._offers[int(place)])
