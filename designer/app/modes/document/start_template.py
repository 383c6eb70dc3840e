"""The field for the template that new projects start from."""

from pathlib import Path

from designer.app.modes.document.file_choice import FileChoice
from designer.app.services.context import AppContext
from designer.base.texts import msg

TEMPLATES, FOR_NEW_PROJECTS = msg("Document templates (*.json)"), msg("Template for new projects")


class StartTemplateChoice(FileChoice):
    def __init__(self, context: AppContext) -> None:
        super().__init__(context, FOR_NEW_PROJECTS, TEMPLATES)
        tip = msg("Your logo, Word styles, standard texts and prices. Save them with Template… in the Document mode.")
        self.choose.setToolTip(context.text(tip))
        self.setMinimumWidth(200)
        self.chosen.connect(self._remember)
        context.preferences.changed.connect(self._show)
        self._show()

    def _remember(self, path: Path | None) -> None:
        self._context.preferences.start_template = str(path or "")

    def _show(self) -> None:
        self.show_name(Path(self._context.preferences.start_template).name)
