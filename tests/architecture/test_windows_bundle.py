"""What the Windows bundle relies on, as far as it can be checked without Wine."""

import ast
import re
import runpy
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
WINDOWS = ROOT / "packaging/windows"
USER_PATH = runpy.run_path(str(WINDOWS / "bundled/user_path.py"))
FOLDER = r"C:\Geocluster Designer\bin"


@pytest.mark.every_case
def test_every_qt_module_that_the_program_imports_is_bundled():
    listed = re.search(r"^_QT_MODULES = (\(.*?\))", (WINDOWS / "runtime.py").read_text("utf-8"), re.MULTILINE)
    sources = "\n".join(path.read_text("utf-8") for path in (ROOT / "designer").rglob("*.py"))
    imported = set(re.findall(r"(?:from|import) PySide6(?:\.| import )Qt(\w+)", sources))
    assert "Widgets" in imported
    assert imported <= set(ast.literal_eval(listed[1]))


def test_the_shortcut_has_the_taskbar_id_of_the_window():
    source = (ROOT / "designer/app/runtime/desktop.py").read_text("utf-8")
    taskbar_id = re.search(r'^APP_USER_MODEL_ID\b.*= (".+")', source, re.MULTILINE)[1]
    assert f'SetTaskbarId "${{SHORTCUT}}" {taskbar_id}' in (WINDOWS / "installer.nsi").read_text("utf-8")


@pytest.mark.parametrize("path", ["", r"C:\a", r"%USERPROFILE%\a;;C:\b;", rf"{FOLDER}2"])
def test_adding_and_removing_the_folder_restores_the_path(path):
    added = USER_PATH["with_folder"](path, FOLDER)
    assert added.split(";")[-1] == FOLDER
    assert USER_PATH["without"](added, FOLDER) == path


@pytest.mark.parametrize("entry", [FOLDER, FOLDER.upper(), f"{FOLDER}\\", f'"{FOLDER}"'])
def test_the_folder_is_recognised_in_any_spelling(entry):
    path = rf"C:\a;{entry};C:\b"
    assert USER_PATH["with_folder"](path, FOLDER) == path
    assert USER_PATH["without"](path, FOLDER) == r"C:\a;C:\b"
