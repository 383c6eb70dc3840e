"""The passages of the previewed document, with the architect's wording as it is now.

A document takes a moment to arrive after an edit. Its generated texts are what the architect sees, so they are kept,
but their states are worked out again from the project. The panel therefore never shows a decision as still open.
"""

from collections.abc import Sequence

from designer.app.modes.document.chapter_marks import ChapterMark
from designer.assets.translations import translator
from designer.base.texts import msg, msg_n
from designer.drawing.graphics.ink import Role
from designer.model.project_data.register import DocumentDetails
from designer.report.languages import document_translators
from designer.report.wording.names import SLIDES, chapter_of, chapter_of_text
from designer.report.wording.states import OwnWording, PassageState

_ABBREVIATIONS = "abbreviations"
"""These passages explain a term in whichever chapter first uses it."""


class ShownPassages:
    """Holds them in reading order, in which a slide's shorter form follows its long form."""

    def __init__(self, states: Sequence[PassageState] = ()) -> None:
        self._states = {state.name: state for state in states}
        self._chapters: dict[str, str] = {}
        self._short_forms: dict[str, list[str]] = {}
        chapter = ""
        for state in states:
            if chapter_of(state.name) != _ABBREVIATIONS:
                chapter = chapter_of(state.name)
            place = self.place_of(state.name)
            self._chapters[state.name] = self._chapters.get(place, chapter)
            if place != state.name:
                self._short_forms.setdefault(place, []).append(state.name)

    def follow(self, details: DocumentDetails) -> None:
        """Apply the project's present wording to the generated texts."""
        first = next(iter(self._states.values()), None)
        if first is not None:
            words = document_translators(details, translator(first.language))[0]
            passages = [state.passage for state in self._states.values()]
            self._states = OwnWording(details, words, first.design, first.facts).states(passages)

    def get(self, name: str) -> PassageState | None:
        return self._states.get(name)

    def place_of(self, name: str) -> str:
        """Return the name under which the panel shows a passage: for a slide's, its long form's or else ``SLIDES``."""
        state = self._states.get(name)
        if state is None or chapter_of(name) != SLIDES:
            return name
        long_form = self._states.get(state.passage.short_for)
        return SLIDES if long_form is None or long_form.passage.is_optional else long_form.name

    def chapter_of(self, name: str) -> str:
        """Return the key of the chapter in which a passage, its long form or a chapter's text stands."""
        return chapter_of_text(name) or self._chapters.get(name) or chapter_of(name)

    def short_forms(self, place: str) -> list[PassageState]:
        return [self._states[name] for name in self._short_forms.get(place, ())]

    def in_reading_order(self) -> list[PassageState]:
        ordered = []
        for name, state in self._states.items():
            if chapter_of(name) != SLIDES:
                ordered += [state, *self.short_forms(name)]
        return ordered + self.short_forms(SLIDES)

    def to_check(self) -> list[PassageState]:
        return [state for state in self.in_reading_order() if state.is_to_check]

    def hidden_in(self, chapter: str) -> list[PassageState]:
        """Return those that the architect has hidden, without the slides' forms that went with them."""
        hidden = [state for state in self.in_reading_order() if state.is_hidden and not state.is_hidden_with_long]
        return [state for state in hidden if self.chapter_of(state.name) == chapter]

    def chapter_marks(self, details: DocumentDetails) -> dict[str, ChapterMark]:
        """Return the marks by the key of their chapter."""
        worded = {text.chapter for text in details.chapters if text.markdown}
        to_check: dict[str, int] = {}
        for state in self.in_reading_order():
            chapter = self.chapter_of(state.name)
            if state.is_to_check:
                to_check[chapter] = to_check.get(chapter, 0) + 1
            elif state.own is not None:
                worded.add(chapter)
        marks = dict.fromkeys(worded, ChapterMark(Role.PRIMARY, msg("Has your own wording")))
        for chapter, count in to_check.items():
            marks[chapter] = ChapterMark(Role.PENDING, msg_n("{n} passage to check", "{n} passages to check", count))
        return marks

    def next_of(self, wanted: Sequence[PassageState], after: str) -> PassageState:
        """Return the first of the ``wanted`` that follows this name; at the end, begin again."""
        positions = {state.name: position for position, state in enumerate(self.in_reading_order())}
        start = positions.get(after, -1)
        return next((state for state in wanted if positions[state.name] > start), wanted[0])
