"""The program in the menus of a Linux desktop: a valid entry whose command works, and project files tied to it."""

import os
import shlex
import shutil
import subprocess
import sys
from configparser import ConfigParser
from pathlib import Path

import pytest

from designer.assets.loader import PROJECT_SUFFIX

ROOT = Path(__file__).parents[2]
SCRIPT = ROOT / "packaging" / "linux" / "menu.py"
ENTRY = "applications/geocluster-designer.desktop"
pytestmark = pytest.mark.skipif(not sys.platform.startswith("linux"), reason="menus of Linux desktops")


def run(share: Path, *words: str) -> None:
    # Without the package's own command on the path the entry has to start the source tree.
    environment = {**os.environ, "XDG_DATA_HOME": str(share), "PATH": "/usr/bin:/bin"}
    subprocess.run([sys.executable, str(SCRIPT), *words], env=environment, check=True, capture_output=True)


@pytest.mark.every_case
def test_the_entry_is_written_and_taken_away_again(tmp_path: Path) -> None:
    run(tmp_path)
    entry = ConfigParser(interpolation=None, strict=True)
    entry.optionxform = str  # type: ignore[assignment,method-assign]  # keys of entries tell capitals apart
    entry.read(tmp_path / ENTRY, encoding="utf-8")
    python, program, *words = shlex.split(entry["Desktop Entry"]["Exec"])

    assert (Path(python).exists(), Path(program), words) == (True, ROOT / "run.py", ["open", "%F"])
    assert (tmp_path / "icons/hicolor/scalable/apps" / f"{entry['Desktop Entry']['Icon']}.svg").exists()
    kinds = (tmp_path / "mime/packages/geocluster-designer.xml").read_text("utf-8")
    assert f'pattern="*{PROJECT_SUFFIX}"' in kinds
    assert f'type="{entry["Desktop Entry"]["MimeType"].rstrip(";")}"' in kinds

    run(tmp_path, "--remove")
    assert not list(tmp_path.rglob("geocluster-designer.*"))


def test_the_entry_keeps_the_rules_of_the_desktops(tmp_path: Path) -> None:
    validator = shutil.which("desktop-file-validate")
    if validator is None:
        pytest.skip("desktop-file-validate is not installed")
    run(tmp_path)

    finished = subprocess.run([validator, str(tmp_path / ENTRY)], capture_output=True, encoding="utf-8", check=False)

    assert (finished.returncode, finished.stdout) == (0, "")
