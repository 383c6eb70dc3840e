"""File dialogs and confirmations for opening, overwriting and closing projects. None of them blocks."""

import os
from collections.abc import Callable
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QWidget

from designer.app.services.context import AppContext
from designer.app.services.file_dialogs import ask_open_path, ask_save_path
from designer.app.widgets.message_box import Answer, QuestionBox
from designer.assets.loader import PROJECT_SUFFIX
from designer.base.texts import Message, msg, msg_in

_KEEPS_BACKUP = msg("Saving replaces the file and keeps its current contents as a backup.")


class FileQuestions:
    """Opens dialogs over ``window`` and runs the callback for the user's answer."""

    def __init__(self, context: AppContext, window: QWidget) -> None:
        self._context = context
        self._window = window

    def ask_open_path(self, chosen: Callable[[str], None]) -> None:
        """Ask for an existing project file."""
        filters = [self._filter(), self._text(msg("All files (*)"))]
        folder = self._context.preferences.last_folder
        ask_open_path(self._window, self._text(msg("Open project")), folder, filters, chosen=chosen)

    def ask_save_path(
        self, title: Message, suggested: Path, chosen: Callable[[str], None], *, given_up: Callable[[], None]
    ) -> None:
        """Ask for a path with the project extension; overwriting needs confirmation."""
        typed = partial(self._add_extension, chosen, given_up)
        dialog = ask_save_path(self._window, self._text(title), suggested, [self._filter()], chosen=typed)
        dialog.rejected.connect(given_up)

    def _add_extension(self, chosen: Callable[[str], None], given_up: Callable[[], None], typed: str) -> None:
        """Append the project extension and confirm overwriting.

        Qt takes the end of ``plan-v1.2`` for an extension, so its own prompt checked a different file.
        """
        path = typed if typed.lower().endswith(PROJECT_SUFFIX) else typed + PROJECT_SUFFIX
        if path == typed or not os.path.lexists(path):
            chosen(path)
            return
        box = QuestionBox(self._window, self._context, "exists", msg("Save project as"))
        box.set_texts(msg("{name} already exists.", name=Path(path).name), _KEEPS_BACKUP)
        box.ask({Answer.Save: (msg("Overwrite"), partial(chosen, path))}, given_up)

    def ask_overwrite(
        self, name: str, *, over: Callable[[], None], elsewhere: Callable[[], None], given_up: Callable[[], None]
    ) -> None:
        """Ask what to do about a file that another program has changed."""
        box = QuestionBox(self._window, self._context, "changed-outside", msg("File changed on disk"))
        box.set_texts(msg("Another program has changed {name}.", name=name), _KEEPS_BACKUP)
        answers = {Answer.Save: (msg("Overwrite"), over), Answer.Retry: (msg("Save as…"), elsewhere)}
        box.ask(answers, given_up, default=Answer.Retry)

    def ask_save_changes(
        self,
        name: str,
        *,
        has_scenario: bool,
        save: Callable[[], None],
        discard: Callable[[], None],
        given_up: Callable[[], None],
    ) -> None:
        """Ask whether to save changes that would otherwise be lost."""
        box = QuestionBox(self._window, self._context, "unsaved", msg("Unsaved changes"))
        question = msg("Save them before continuing?")
        if has_scenario:
            question = msg("They include the scenario in Simulate. Save them before continuing?")
        box.set_texts(msg("{name} has unsaved changes.", name=name), question)
        box.setIcon(QuestionBox.Icon.Question)
        answers = {Answer.Save: (msg_in("action", "Save"), save), Answer.Discard: (msg("Do not save"), discard)}
        box.ask(answers, given_up, default=Answer.Save)

    def _filter(self) -> str:
        return self._text(msg("Geocluster projects (*{suffix})", suffix=PROJECT_SUFFIX))

    def _text(self, message: Message) -> str:
        return self._context.text(message)
