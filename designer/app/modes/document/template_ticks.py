"""Asks which texts and prices go into a template, or come out of one."""

from collections.abc import Sequence

from PySide6.QtWidgets import QPlainTextEdit, QWidget

from designer.app.layouts import column, grows
from designer.app.services.context import AppContext
from designer.app.widgets.check_list import CheckList
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import named, plain_label
from designer.base.texts import Message, msg
from designer.report.templates.contents import TemplateEntry


class TemplateTicks(Dialog):
    """Lists the entries, and shows the current one in full."""

    def __init__(
        self, parent: QWidget, context: AppContext, title: Message, lead: Message, *, entries: Sequence[TemplateEntry]
    ) -> None:
        super().__init__(parent, "templateTicks", context.text(title), size=(920, 560))
        self.ticked = {entry.key for entry in entries if entry.doubt is None}
        texts = [[*map(context.text, (entry.title, entry.content, entry.doubt or ""))] for entry in entries]
        rows = [
            FactRow(
                key=entry.key, cells=tuple(FactCell(" ".join(text[:200].split()), hint=text[:200]) for text in cells)
            )
            for entry, cells in zip(entries, texts, strict=True)
        ]
        self.list = CheckList(context, title, ((msg("Item"), 0), (msg("In the template"), 0), (msg("Note"), 0)))
        self.list.show_rows(rows, {entry.key for entry in entries} - self.ticked)
        self.list.ticked.connect(lambda key, is_on: self.ticked.add(key) if is_on else self.ticked.discard(key))
        whole = named(QPlainTextEdit(readOnly=True, tabChangesFocus=True), "whole", context.text(msg("Text")))
        self.list.selectionModel().currentChanged.connect(lambda at: whole.setPlainText("\n\n".join(texts[at.row()])))
        self.list.setCurrentIndex(self.list.model().index(0, 0))
        parts = plain_label(context, lead, wrap=True), grows(self.list, 2), grows(whole)
        self.setLayout(column(*parts, ButtonBox(self, context, title), margins=16, spacing=12))
