"""Processor time and peak memory of the commands on large designs, as ratios to a reference loop in the same run.

``python -m tests.performance.commands [DESIGN ...] [--only COMMAND ...]`` prints; it exits with 1 if an aim is missed.
It needs Linux or macOS. The method is described in docs/performance.md.
"""

import argparse
import csv
import os
import random
import signal
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from statistics import median_low

ROOT = Path(__file__).resolve().parents[2]
REFERENCE = ("-c", "sum(i * i for i in range(10**7))")
PROGRAM = ("-m", "designer")
MOST_MIB, MOST_GROWTH = (250, 600), 12
GIVE_UP_AT = 3
"""A command is stopped at this multiple of its aim."""
RUNS = 3
AIMS = {
    "check": (1.5, 2),
    "failures": (1.5, 5),
    "compare": (2.5, 7),
    "simulate": (1.5, 4),
    "availability": (2.5, 5),
    "report": (3.5, 9),
}
"""In reference loops: for about 120 VMs, and for large clusters."""
OPTIONS = {"simulate": ("--fail", "site:site-p"), "report": ("-o", "document.pdf")}
SEPARATE = (
    *(("report", "--profile", name, "-o", f"{name}.{kind}") for name in ("hld", "lld") for kind in ("pdf", "docx")),
    ("report", "-o", "tables.xlsx"),
    ("runbook", "-o", "runbook.md"),
    ("runbook", "-o", "runbook.ps1"),
    ("draw", "-o", "overview.svg"),
)
EXPORT_SHARE = 0.6
"""The aim of ``export``, as a share of the separate commands that write the same files."""
UNIFORM = {
    "iscsi": "--nodes 3+3 --vms 120 --witness third --storage active-active --san iscsi",
    "replica": "--nodes 3+3 --vms 120 --witness third --storage hyper-v-replica",
    "sparse": "--nodes 16+16 --vms 100 --witness cloud",
    "large": "--nodes 16+16 --vms 1000 --witness cloud",
}
"""The options of ``new`` for the designs with equal VMs."""
SMALL = ("sample", "iscsi", "replica")
IMPORTED = {"imported": (), "sized": ("--nodes", "10+10,14+14")}
DESIGNS = ("sample", *UNIFORM, *IMPORTED)


@dataclass(frozen=True)
class Cost:
    """What one process used."""

    seconds: float
    mib: float


def measure(arguments: tuple[str, ...], folder: Path, limit_s: float = 600) -> Cost | None:
    """Run Python with these arguments; None if it exceeds the limit of processor time."""
    import resource  # noqa: PLC0415 - not on Windows

    def limit() -> None:
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        resource.setrlimit(resource.RLIMIT_CPU, (int(limit_s) + 1, int(limit_s) + 2))

    with tempfile.TemporaryFile("w+", encoding="utf-8") as errors:
        child = subprocess.Popen(
            [sys.executable, *arguments],
            cwd=folder,
            env=os.environ | {"PYTHONPATH": str(ROOT)},
            stdout=subprocess.DEVNULL,
            stderr=errors,
            preexec_fn=limit,  # noqa: PLW1509 - the benchmark has no threads
        )
        _, status, used = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
        if child.returncode == -signal.SIGXCPU:
            return None
        if child.returncode not in {0, 1}:
            errors.seek(0)
            sys.exit(f"{' '.join(arguments)} ended with {child.returncode}: {errors.read()}")
    return Cost(used.ru_utime + used.ru_stime, used.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10))


def write_inventory(path: Path) -> None:
    """Write a list of 1,000 VMs of mixed sizes on 60 hosts at two sites, always the same."""
    chance = random.Random(1)
    with path.open("w", newline="", encoding="utf-8") as file:
        rows = csv.writer(file)
        rows.writerow(("Name", "Host", "Site", "vCPU", "Memory GiB", "Disk GiB"))
        for number in range(1000):
            host = chance.randrange(60)
            memory = chance.choices((2, 4, 8, 16, 32, 64), (2, 6, 6, 4, 2, 1))[0]
            site = "North" if host < 30 else "South"
            vcpus, disk = chance.choice((1, 2, 4, 8)), chance.randrange(40, 900)
            rows.writerow((f"vm-{number:04}", f"hv-{host:02}", site, vcpus, memory, disk))


def generate(design: str, folder: Path) -> str:
    """Create the project and return its file name."""
    if design == "sample":
        measure((*PROGRAM, "samples", "--copy", "active-active", "."), folder)
        return "active-active.geocluster"
    name = f"{design}.geocluster"
    if design in UNIFORM:
        measure((*PROGRAM, "new", name, "--era", "2022", *UNIFORM[design].split()), folder)
    else:
        write_inventory(folder / "inventory.csv")
        measure((*PROGRAM, "import", "inventory.csv", "-o", name, *IMPORTED[design]), folder)
    return name


def reference_s(folder: Path) -> float:
    cost = measure(REFERENCE, folder)
    assert cost is not None
    return cost.seconds


def in_loops(arguments: tuple[str, ...], folder: Path, aim: float) -> tuple[float, float] | None:
    """Return the time in reference loops and the peak MiB; None if the command is stopped.

    A shared machine changes its speed within seconds, so each run is divided by the loops just before and after it.
    The median of the runs counts, unless the first takes less than half of the aim.
    """
    before, runs = reference_s(folder), []
    while len(runs) < RUNS and (not runs or runs[0][0] >= aim / 2):
        cost, after = measure(arguments, folder, GIVE_UP_AT * aim * before), reference_s(folder)
        if cost is None:
            return None
        runs.append((2 * cost.seconds / (before + after), cost.mib))
        before = after
    return median_low(runs)


def export_share(name: str, folder: Path) -> float:
    """Run ``export`` before and after the separate commands, and divide its mean time by their sum."""
    export, seconds = ("export", "-o", "handover"), []
    for command, *options in (export, *SEPARATE, export):
        cost = measure((*PROGRAM, command, name, *options), folder)
        assert cost is not None
        seconds.append(cost.seconds)
    return (seconds[0] + seconds[-1]) / 2 / sum(seconds[1:-1])


def show(design: str, command: str, figures: str, *, is_met: bool) -> bool:
    print(f"{design:9} {command:13} {figures}{'' if is_met else '  MISSED'}", flush=True)
    return is_met


def main() -> int:
    """Measure the chosen commands on the chosen designs."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("designs", nargs="*", metavar="DESIGN", help=", ".join(DESIGNS))
    parser.add_argument("--only", nargs="+", choices=(*AIMS, "export"), default=(*AIMS, "export"))
    chosen = parser.parse_args()
    if unknown := set(chosen.designs) - set(DESIGNS):
        parser.error(f"unknown design: {', '.join(sorted(unknown))}")
    costs: dict[tuple[str, str], tuple[float, float] | None] = {}
    met = []
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        for design in dict.fromkeys(chosen.designs or DESIGNS):
            name = generate(design, folder)
            for command in chosen.only:
                if command == "export":
                    share = export_share(name, folder)
                    figures = f"{share:5.0%} of the separate commands  (aim {EXPORT_SHARE:.0%})"
                    met.append(show(design, command, figures, is_met=share <= EXPORT_SHARE))
                    continue
                aim, most_mib = AIMS[command][design not in SMALL], MOST_MIB[design not in SMALL]
                arguments = (*PROGRAM, command, name, *OPTIONS.get(command, ()))
                cost = costs[design, command] = in_loops(arguments, folder, aim)
                used = f"{cost[0]:5.1f} loops, {cost[1]:4.0f} MiB" if cost else "stopped"
                is_met = cost is not None and cost[0] <= aim and cost[1] <= most_mib
                met.append(show(design, command, f"{used}  (aim {aim:g} loops)", is_met=is_met))
    for command in chosen.only:
        if (few := costs.get(("sparse", command))) and (many := costs.get(("large", command))):
            time, memory = many[0] / few[0], many[1] / few[1]
            figures = f"{time:5.1f} times the time, {memory:.1f} times the memory  (aim {MOST_GROWTH})"
            met.append(show("10x VMs", command, figures, is_met=max(time, memory) <= MOST_GROWTH))
    return int(not all(met))


if __name__ == "__main__":
    sys.exit(main())
