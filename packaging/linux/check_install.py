"""Install the program as users do, run its main job, open the window offscreen, and remove it.

The .deb goes into a clean Debian 12 root, which needs root rights and debootstrap. pipx installs the wheel, and the
last commit from a git URL. Everything happens in a temporary folder.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

from build_deb import HOME, build_deb, build_wheel, unmet_requirement
from menu import FILES, HERE, NAME, ROOT

Runner = Callable[..., str]
_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
_PROJECT = "trial.geocluster"
_PROBE = HERE / "window_probe.py"
_TIMEOUT_S = 1200


class CheckFailed(Exception):
    """A step gave the wrong result."""


def expect(holds: object, otherwise: str) -> None:
    """Fail with the message unless the condition holds."""
    if not holds:
        raise CheckFailed(otherwise)


def run(*words: str | Path, env: dict[str, str] | None = None, cwd: Path | None = None) -> str:
    """Run a program and return its output, which is shown only if it fails."""
    done = subprocess.run(
        words,
        env=env,
        cwd=cwd,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        encoding="utf-8",
        timeout=_TIMEOUT_S,
        check=False,
    )
    output = done.stdout + done.stderr
    expect(done.returncode == 0 and "Traceback" not in output, f"{' '.join(map(str, words))}\n{output[-3000:]}")
    return output


def main_job(inside: Runner, folder: Path) -> None:
    """Create, check and simulate a cluster, and write its documents; ``inside`` runs commands in ``folder``."""
    geocluster = partial(inside, "geocluster")
    geocluster("doctor")
    geocluster("new", _PROJECT, "--nodes", "2+2", "--witness", "third", "--vms", "4")
    geocluster("check", _PROJECT)
    expect('"completed"' in geocluster("simulate", _PROJECT, "--migrate", "VM-01", "--to", "S1", "--json"), "no move")
    geocluster("export", _PROJECT, "-o", "out", "--language", "cs")
    geocluster("draw", _PROJECT, "-o", "trial.png")
    geocluster("report", _PROJECT, "-o", "slides.pptx")
    starts = {"out/hld.pdf": b"%PDF", "out/lld.docx": b"PK", "trial.png": b"\x89PNG", "slides.pptx": b"PK"}
    for name, start in starts.items():
        expect((folder / name).read_bytes().startswith(start), f"{name} is not of its type")


def check_deb(package: Path, work: Path, options: argparse.Namespace) -> None:
    """Install the package with its dependencies alone, use it as root, and look for what its removal leaves."""
    root = work / "root"
    if options.base:
        run("cp", "-a", options.base, root)
    else:
        run("debootstrap", "--variant=minbase", "bookworm", root, *filter(None, [options.mirror]))
    settings = (f"PATH={_PATH}", "HOME=/root", "LANG=C.UTF-8", "DEBIAN_FRONTEND=noninteractive")
    inside = partial(run, "chroot", root, "env", "-i", "--chdir=/root", *settings)
    shutil.copy(package, root / "root")
    shutil.copy(_PROBE, root / "root")
    inside("apt-get", "update")
    inside("apt-get", "install", "-y", "--no-install-recommends", f"./{package.name}")
    before = set((root / HOME).rglob("*"))
    # A wheel's private libraries find each other only through the module that loads them.
    binaries = [f"/{path.relative_to(root)}" for path in before if path.suffix == ".so" and ".libs" not in str(path)]
    missing = {line.strip() for line in inside("ldd", *binaries).splitlines() if "not found" in line}
    expect(not missing, f"Depends lacks the packages of {sorted(missing)}")
    main_job(inside, root / "root")
    inside(f"/{HOME}/bin/python", "-I", _PROBE.name, f"/usr/bin/{NAME}", _PROJECT)
    expect(set((root / HOME).rglob("*")) == before, f"the program wrote to /{HOME}")
    inside("apt-get", "install", "-y", "--no-install-recommends", "desktop-file-utils", "shared-mime-info")
    inside("desktop-file-validate", f"/usr/share/applications/{NAME}.desktop")
    expect(all((root / "usr/share" / place).is_file() for place in FILES.values()), "a desktop file is missing")
    caches = (root / "usr/share/mime/globs2", root / "usr/share/applications/mimeinfo.cache")
    expect(all("geocluster" in path.read_text("utf-8") for path in caches), "the file type is not registered")
    inside("apt-get", "purge", "-y", NAME)
    left = inside("find", "/etc", "/opt", "/usr", "/var", "-ipath", "*geocluster*")
    expect(not left, f"removal left\n{left}")
    expect(not any("geocluster" in path.read_text("utf-8") for path in caches), "the file type is still registered")


def check_pipx(requirement: str, work: Path, *, has_window: bool) -> None:
    """Install with pipx into ``work``, use the program, and uninstall it."""
    work.mkdir()
    commands, home = work / "bin", work / "pipx"
    places = {"PIPX_HOME": str(home), "PIPX_BIN_DIR": str(commands), "PIPX_MAN_DIR": str(work / "man")}
    pipx = partial(run, "pipx", env=os.environ | places, cwd=work)
    pipx("install", "--python", sys.executable, requirement)
    inside = partial(run, env={"PATH": str(commands), "HOME": str(work), "LANG": "C.UTF-8"}, cwd=work)
    main_job(inside, work)
    if has_window:
        inside(home / "venvs" / NAME / "bin/python", "-I", _PROBE, commands / NAME, _PROJECT)
    pipx("uninstall", NAME)
    expect(not list(commands.glob("*")), "pipx left a command")


def check_wheel(wheel: Path, work: Path) -> None:
    """Check the manual in the wheel, and install the wheel with its window."""
    with zipfile.ZipFile(wheel) as archive:
        names = archive.namelist()
    expect("designer/_docs/rules.md" in names, "the wheel lacks the manual")
    expect(not any("_docs/examples/" in name for name in names), "the wheel holds docs/examples")
    check_pipx(f"{wheel}[gui]", work / "wheel", has_window=True)


def check_git(work: Path) -> None:
    """Install the command line alone from a clone's URL."""
    run("git", "clone", "-q", ROOT, work / "clone")
    url = (work / "clone").as_uri().replace("file://", "git+file://localhost")  # pipx 1.1 refuses a URL without a host
    check_pipx(url, work / "git", has_window=False)


def _options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=("deb", "pipx"))
    parser.add_argument("--package", type=Path, help="test this .deb instead of building one")
    parser.add_argument("--base", type=Path, help="copy this root, made by debootstrap, instead of making one")
    parser.add_argument("--mirror", help="the Debian mirror for debootstrap")
    options = parser.parse_args()
    if missing := [str(path) for path in (options.package, options.base) if path and not path.exists()]:
        parser.error(f"not found: {', '.join(missing)}")
    needed = [] if options.only == "deb" else ["git", "pipx"]
    if options.only != "pipx":
        if os.geteuid() != 0:
            parser.error("the clean root needs root rights; --only pipx does not")
        if not options.package and (problem := unmet_requirement()):
            parser.error(problem)
        needed += [] if options.base else ["debootstrap"]
    if missing := [program for program in needed if shutil.which(program) is None]:
        parser.error(f"not installed: {', '.join(missing)}")
    return options


def main() -> int | str:
    """Run the checks; return the exit code or an error message."""
    options = _options()
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        try:
            if options.only != "pipx":
                check_deb(options.package or build_deb(build_wheel()), work, options)
                print("passed: the .deb in a clean root", flush=True)
            if options.only != "deb":
                check_wheel(build_wheel(), work)
                print("passed: pipx, the wheel with the gui extra", flush=True)
                check_git(work)
                print("passed: pipx, a git URL")
        except (CheckFailed, OSError, subprocess.SubprocessError) as failure:
            return f"failed: {failure}"
    return 0


if __name__ == "__main__":
    sys.exit(main())
