"""Assign unique menu mnemonics (access keys), preferring letters that every keyboard has."""

from collections.abc import Sequence

from PySide6.QtCore import QEvent
from PySide6.QtGui import QAction, QHelpEvent
from PySide6.QtWidgets import QMenu, QToolTip, QWidget


class MnemonicMenu(QMenu):
    """A menu that assigns mnemonics on opening, because entries are shared between menus and can change."""

    def __init__(self, title: str, parent: QWidget) -> None:
        super().__init__(title, parent)
        self.aboutToShow.connect(self._assign_mnemonics)

    def event(self, event: QEvent) -> bool:
        """Show why the entry under the pointer is disabled."""
        if isinstance(event, QHelpEvent):
            action: QAction | None = self.actionAt(event.pos())
            if action is not None and action.whatsThis():
                QToolTip.showText(event.globalPos(), action.whatsThis(), self, self.actionGeometry(action))
                return True
        return super().event(event)

    def _assign_mnemonics(self) -> None:
        with_mnemonics(self.actions())


def with_mnemonics(actions: Sequence[QAction]) -> None:
    """Assign mnemonics to the entries of one menu."""
    named = [action for action in actions if action.text()]
    parts = [read(action.text()).partition("\t") for action in named]
    places = chosen_letters([text for text, _, _ in parts])
    for action, (text, tab, keys), at in zip(named, parts, places, strict=True):
        whole = marked(text, at) + tab + keys
        if action.text() != whole:
            action.setText(whole)


def shown(text: str) -> str:
    """Escape ampersands so that Qt displays them literally."""
    return text.replace("&", "&&")


def marked(text: str, at: int | None) -> str:
    """Escape the text and mark the letter at index ``at`` as its mnemonic."""
    return shown(text) if at is None else f"{shown(text[:at])}&{shown(text[at:])}"


def read(text: str) -> str:
    """Strip mnemonic marks and unescape ampersands."""
    return "&".join(part.replace("&", "") for part in text.split("&&"))


def chosen_letters(texts: Sequence[str]) -> list[int | None]:
    """Return the index of each text's mnemonic, by bipartite matching with augmenting paths.

    Initial letters are preferred; accented letters come last because not every keyboard has them.
    """
    offered = [_letters(text) for text in texts]
    owners: dict[str, int] = {}

    def is_poor_choice(letter: str) -> tuple[bool, bool]:
        """Whether the letter is accented, and whether it would be taken from a text that begins with it."""
        return not letter.isascii(), letter in owners and offered[owners[letter]][letter] == 0

    def seat(number: int, tried: set[str]) -> bool:
        for letter in sorted(offered[number], key=is_poor_choice):
            if letter not in tried:
                tried.add(letter)
                if letter not in owners or seat(owners[letter], tried):
                    owners[letter] = number
                    return True
        return False

    for number in range(len(texts)):
        free = next((letter for letter in offered[number] if letter not in owners), None)
        if free is not None and free.isascii():
            owners[free] = number
        else:
            seat(number, set())
    letters = {number: letter for letter, number in owners.items()}
    return [offered[number][letters[number]] if number in letters else None for number in range(len(texts))]


def _letters(text: str) -> dict[str, int]:
    """Map the candidate letters of a text, best first, to their indexes."""
    at = [place for place, sign in enumerate(text) if sign.isalnum()]
    at.sort(key=lambda place: (not text[place].isascii(), place > 0 and text[place - 1].isalnum()))
    letters: dict[str, int] = {}
    for place in at:
        letters.setdefault(text[place].lower(), place)
    return letters
