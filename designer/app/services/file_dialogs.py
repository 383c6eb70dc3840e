"""File dialogs that do not block; each passes the chosen path to a callback."""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QFileDialog, QWidget

from designer.app.services.dialog_opening import open_once


def ask_open_path(
    parent: QWidget, title: str, folder: str, filters: Sequence[str], *, chosen: Callable[[str], object]
) -> None:
    """Ask for an existing file."""
    dialog = QFileDialog(parent, title, folder)
    dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
    dialog.setNameFilters(filters)
    dialog.fileSelected.connect(chosen)
    open_once(dialog)


def ask_save_path(
    parent: QWidget, title: str, suggested: Path, filters: Sequence[str], *, chosen: Callable[[str], object]
) -> QFileDialog:
    """Ask where to save. The filters end like ``(*.png)``, and the extension follows the selected one."""
    dialog = QFileDialog(parent, title, str(suggested))
    dialog.setAcceptMode(QFileDialog.AcceptMode.AcceptSave)
    dialog.setNameFilters(filters)
    dialog.setDefaultSuffix(_extension_of(filters[0]))
    if len(filters) > 1:
        dialog.filterSelected.connect(partial(_follow_filter, dialog))
    dialog.fileSelected.connect(chosen)
    open_once(dialog)
    return dialog


def _follow_filter(dialog: QFileDialog, name_filter: str) -> None:
    extension = _extension_of(name_filter)
    dialog.setDefaultSuffix(extension)
    dialog.selectFile(f"{Path(dialog.selectedFiles()[0]).stem}.{extension}")


def _extension_of(name_filter: str) -> str:
    return name_filter.rpartition("*.")[2].removesuffix(")")
