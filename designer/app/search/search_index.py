"""The entries of the command palette: actions, elements, variants, problems, scenarios, samples, settings."""

from collections.abc import Iterator
from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtGui import QIcon

from designer.analysis.finding import Finding, Severity
from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.commands.actions import ActionSet, ActionSpec, key_text
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.formatting.descriptions import icon_of, kind_of, place_of, title_of
from designer.app.formatting.requirement_fields import FIELDS, NETWORKS_TITLE, SIZING_CHOICES
from designer.app.search.command_palette import PaletteEntry, folded, matching
from designer.app.services.context import AppContext
from designer.app.widgets.severities import severity_pixmap
from designer.assets.samples import SAMPLES
from designer.assets.translations import translator
from designer.base.texts import LANGUAGES, Message, msg
from designer.drawing.graphics.ink import Role
from designer.editing.support.lookups import shown_elements
from designer.model.labels.field_labels import field_label
from designer.model.labels.glossary import TERMS
lazy from designer.resilience.cluster.fault_syntax import failing, format_target

_SWITCHES: tuple[tuple[str, Message], ...] = (
    ("reduced_motion", msg("Reduced motion")),
    ("reopens", msg("Reopen last projects")),
    ("writes_through", msg("Autosave every change")),
)
_FAILURE_WORDS = msg("fail, outage, what if")


def _words(spec: ActionSpec) -> tuple[Message, ...]:
    return (spec.text,) if spec.also is None else (spec.text, spec.also)


class SearchIndex(QObject):
    """Builds the entries on every request, so that they are never stale."""

    scenario_wanted = Signal(object)
    """A saved :class:`Scenario` to be run."""
    event_wanted = Signal(str, str)
    """The id of the variant and the failure to simulate in it."""
    sample_wanted = Signal(str)
    """The name of a sample to be opened."""
    term_wanted = Signal(str)
    """A glossary term to show."""
    requirement_wanted = Signal(str)
    """The name of a field of the Requirements page."""

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        actions: ActionSet,
        *,
        canvas: DesignCanvas,
        parent: QObject,
    ) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._actions = actions
        self._canvas = canvas

    def entries(self) -> tuple[PaletteEntry, ...]:
        """Return all entries, actions first."""
        return (
            *self._action_entries(),
            *self._element_entries(),
            *self._requirement_entries(),
            *self._failure_entries(),
            *self._palette_entries(),
            *self._variant_entries(),
            *self._elsewhere_entries(),
            *self._problem_entries(),
            *self._scenario_entries(),
            *self._sample_entries(),
            *self._setting_entries(),
            *self._term_entries(),
        )

    def find_next(self, typed: str, *, back: bool = False) -> bool:
        """Go to the next matching element, wrapping around; return False if there is none."""
        matches = matching(typed, self._element_entries()) if typed.strip() else []
        if not matches:
            return False
        here = next((at for at, entry in enumerate(matches) if (entry.element,) == self._controller.selection), None)
        following = (len(matches) - 1 if back else 0) if here is None else here + (-1 if back else 1)
        matches[following % len(matches)].run()
        return True

    def _action_entries(self) -> Iterator[PaletteEntry]:
        for action_id in self._actions.ids():
            spec, reason = self._actions.spec(action_id), self._actions.reason(action_id)
            text = self._context.text(spec.text)
            yield PaletteEntry(
                text,
                folded(
                    " · ".join(translator(language).render(word) for word in _words(spec) for language in LANGUAGES)
                ),
                partial(self._actions.trigger, action_id),
                note=key_text(spec),
                icon=self._context.icon(spec.icon or "command"),
                reason="" if reason is None else self._context.text(reason),
            )

    def _requirement_entries(self) -> Iterator[PaletteEntry]:
        designs, note = self._controller.project.designs, self._context.text(msg("Requirements"))
        titles: dict[str, Message | str] = {
            field.name: field.title for field in FIELDS if any(map(field.values, designs))
        }
        titles |= {"networks": NETWORKS_TITLE} if any(design.networks for design in designs) else {}
        titles |= {name: field_label(name) for name in SIZING_CHOICES}
        titles["tiers"] = msg("New tier")
        titles["backup"] = msg("Backup policy")
        for name, title in titles.items():
            words = " ".join(translator(language).render(title) for language in LANGUAGES)
            go = partial(self.requirement_wanted.emit, name)
            yield PaletteEntry(self._context.text(title), folded(words), go, note, self._context.icon("checklist"))

    def _palette_entries(self) -> Iterator[PaletteEntry]:
        """Yield the presets and the other palette entries that have no action."""
        for placeable in self._canvas.placer.offered:
            if not placeable.action and self._actions.reason(placeable.enabling_action) is None:
                text = self._context.text(msg("Add {what}", what=placeable.text))
                place = partial(self._canvas.use_place, placeable)
                yield PaletteEntry(
                    text, folded(f"{text} {placeable.id}"), place, icon=self._context.icon(placeable.icon)
                )

    def _element_entries(self) -> Iterator[PaletteEntry]:
        design = self._controller.design
        for element in () if design is None else shown_elements(design):
            assert design is not None
            name = self._context.text(title_of(design, element.id))
            kind, place = self._context.text(kind_of(element, design)), self._context.text(place_of(design, element))
            note = f"{kind} · {place}" if place else kind
            icon = self._context.icon(icon_of(element))
            item = self._canvas.picture.symbol_of(element.id)
            facts = "" if item is None or item.hint is None else self._context.text(item.hint)
            search = folded(f"{name} {element.id} {note} {kind_of(element, design).text} {facts}")
            yield PaletteEntry(name, search, partial(self._go_to, (element.id,)), note, icon, element=element.id)

    def _elsewhere_entries(self) -> Iterator[PaletteEntry]:
        """Yield the elements that exist only in other variants."""
        shown = self._controller.design
        known = set() if shown is None else {element.id for element in shown_elements(shown)}
        for design in self._controller.project.designs:
            if design is shown:
                continue
            place = self._context.text(msg("in variant {label}", label=design.label))
            for element in shown_elements(design):
                if element.id in known or not hasattr(element, "name"):
                    continue
                known.add(element.id)
                name, kind = (
                    self._context.text(title_of(design, element.id)),
                    self._context.text(kind_of(element, design)),
                )
                go = partial(self._go_to, (element.id,), design.id)
                icon = self._context.icon(icon_of(element))
                yield PaletteEntry(name, folded(f"{name} {element.id} {kind} {place}"), go, f"{kind} · {place}", icon)

    def _failure_entries(self) -> Iterator[PaletteEntry]:
        """Yield a "simulate failure" entry for each element, which works without selecting it."""
        design = self._controller.design
        if design is None:
            return
        icon = self._context.icon("circle-x")
        witness = () if design.witness is None else (design.witness,)
        for element in (*design.sites, *design.nodes, *design.arrays, *design.mediators, *witness, *design.links()):
            fault = failing((element,))
            if not fault:
                continue
            title = msg("Simulate failure of {name}", name=title_of(design, element.id))
            words = " ".join(
                translator(language).render(word) for word in (title, _FAILURE_WORDS) for language in LANGUAGES
            )
            play = partial(self.event_wanted.emit, design.id, format_target((fault,)))
            yield PaletteEntry(self._context.text(title), folded(words), play, icon=icon)

    def _variant_entries(self) -> Iterator[PaletteEntry]:
        for design in self._controller.project.designs:
            text = self._context.text(msg("Variant {label}", label=design.label))
            icon = self._context.icon("sitemap", Role.PRIMARY)
            show = partial(self._controller.show_design, design.id)
            yield PaletteEntry(text, folded(f"{text} {design.id}"), show, icon=icon)

    def _problem_entries(self) -> Iterator[PaletteEntry]:
        icons = {severity: QIcon(severity_pixmap(self._context, severity)) for severity in Severity}
        for finding in self._controller.judgement.findings:
            text = f"{finding.rule}  {self._context.text(finding.message)}"
            yield PaletteEntry(
                text, folded(f"! {text}"), partial(self._show_finding, finding), icon=icons[finding.severity]
            )

    def _scenario_entries(self) -> Iterator[PaletteEntry]:
        design = self._controller.design
        for scenario in self._controller.project.scenarios:
            if design is not None and scenario.design in {None, design.id}:
                note = self._context.text(msg("saved scenario"))
                search = folded(f"> {scenario.name} {scenario.note} {note}")
                icon = self._context.icon("history")
                yield PaletteEntry(scenario.name, search, partial(self.scenario_wanted.emit, scenario), note, icon)

    def _sample_entries(self) -> Iterator[PaletteEntry]:
        for sample in SAMPLES:
            text = self._context.text(sample.label)
            names = (msg("Samples"), sample.title, sample.heading)
            translated = (translator(language).render(name) for name in names for language in LANGUAGES)
            # A question mark at the start of a search asks for the glossary.
            search = folded(" ".join((text, sample.name, *translated))).replace("?", "")
            yield PaletteEntry(
                text, search, partial(self.sample_wanted.emit, sample.name), icon=self._context.icon("book")
            )

    def _setting_entries(self) -> Iterator[PaletteEntry]:
        """Yield the boolean settings; running one toggles it."""
        preferences = self._context.preferences
        for name, title in _SWITCHES:
            is_on = bool(getattr(preferences, name))
            state = self._context.text(msg("on") if is_on else msg("off"))
            words = " ".join(translator(language).render(title) for language in LANGUAGES)
            turn = partial(setattr, preferences, name, not is_on)
            yield PaletteEntry(self._context.text(title), folded(words), turn, state, self._context.icon("settings"))

    def _term_entries(self) -> Iterator[PaletteEntry]:
        icon = self._context.icon("book")
        for term in TERMS:
            title = msg("What is {term}?", term=term.name)
            words = " ".join(translator(language).render(title) for language in LANGUAGES)
            explain = partial(self.term_wanted.emit, term.name)
            yield PaletteEntry(
                self._context.text(title), folded(f"? {term.name} {words}"), explain, icon=icon, is_term=True
            )

    def _show_finding(self, finding: Finding) -> None:
        self._go_to(finding.subjects)

    def _go_to(self, element_ids: tuple[str, ...], design_id: str = "") -> None:
        self._controller.set_mode(Mode.DESIGN)
        if design_id:
            self._controller.show_design(design_id)
        self._controller.select(element_ids)
        self._canvas.reveal(element_ids)
