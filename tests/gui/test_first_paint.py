"""The window paints the design before it loads the other modes, the panels and what judges a design."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
UNTIL_PAINTED = """
import json, os, sys
from PySide6.QtCore import QSettings
from PySide6.QtWidgets import QGraphicsView

def report(view, _event):
    drawn = [item.element_id for item in view.canvas.value.items]
    print(json.dumps([drawn, sorted(sys.modules)]), flush=True)
    os._exit(0)

QGraphicsView.paintEvent = report
QSettings.setPath(QSettings.Format.IniFormat, QSettings.Scope.UserScope, os.environ["HOME"])
from designer.__main__ import main
main(sys.argv[1:])
"""
LATER = (
    *("comparison", "engine", "film", "importing", "report", "runbook"),
    *("analysis.availability", "analysis.rule", "resilience.failover", "resilience.evaluation.verdict"),
    *("app.modes", "app.panels.guide", "app.panels.properties", "app.panels.tables", "app.search", "app.tour"),
    *("docx", "networkx", "numpy", "openpyxl", "pptx", "pypdfium2", "reportlab.platypus", "PySide6.QtNetwork"),
    *("chardet", "fontTools", "rich"),
)


@pytest.mark.every_case
def test_the_design_is_painted_before_the_rest_is_loaded(tmp_path: Path) -> None:
    project = shutil.copy(ROOT / "samples" / "article.geocluster", tmp_path)
    environment = os.environ | {"HOME": str(tmp_path), "QT_QPA_PLATFORM": "offscreen"}

    line = [sys.executable, "-c", UNTIL_PAINTED, project]
    drawn, modules = json.loads(subprocess.check_output(line, cwd=ROOT, env=environment, timeout=120))

    assert {"p1", "s1", "array-p", "array-s"} <= set(drawn)
    assert {name.removeprefix("designer.") for name in modules} & set(LATER) == set()
