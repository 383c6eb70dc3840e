"""Processor time and peak memory of the commands, as ratios to an earlier commit in the same run.

``python -m tests.performance.commands [DESIGN ...] [--only COMMAND ...] [--against COMMIT]`` prints the ratios, and
exits with 1 if an aim is missed. It needs Linux or macOS, and a clone with its history.
"""

import argparse
import csv
import os
import random
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from statistics import median_low

from tests.performance.earlier import BASELINE, NO_SLOWER, ROOT, unpack

NO_LARGER = 1.1
MOST_GROWTH = 10
"""Ten times the VMs on the same nodes may take this many times as long."""
PAIRS = 3
COMMANDS = {
    "check": "",
    "failures": "",
    "compare": "",
    "simulate": "--fail site:site-p",
    "availability": "",
    "report": "-o document.pdf",
}
"""With their options."""
PROPOSE = "import part.csv -o proposed.geocluster --nodes auto --storage activecluster,hyper-v-replica,none"
DESIGNS = {
    "sample": "samples --copy active-active . --force",
    "iscsi": "new iscsi.geocluster --nodes 3+3 --vms 120 --witness cloud --storage activecluster --san iscsi",
    "replica": "new replica.geocluster --nodes 3+3 --vms 120 --era 2022 --witness third --storage hyper-v-replica",
    "sparse": "new sparse.geocluster --nodes 16+16 --vms 100 --era 2022 --witness cloud",
    "large": "new large.geocluster --nodes 16+16 --vms 1000 --era 2022 --witness cloud",
    "imported": "import inventory.csv -o imported.geocluster",
    "sized": "import inventory.csv -o sized.geocluster --nodes 10+10,14+14",
    "proposal": "",
    "export": f"{PROPOSE} --network converged",
    "slides": "samples --copy active-active . --force",
}
"""The command that makes each. The earlier commit runs it, so that both programs can open the file."""
AIMS = {"export": {"export": 0.6}, "slides": {"report": 0.6}, "imported": {"report": 0.8}}
"""Against the baseline. Everything else, and everything against another commit, must be no slower."""


@dataclass(frozen=True, order=True)
class Cost:
    """What one process used, with its children."""

    seconds: float
    mib: float


@dataclass(frozen=True, order=True)
class Pair:
    """One run of each program: the ratios of today's to the earlier one, and today's cost."""

    time: float
    memory: float
    today: Cost


def measure(tree: Path, command: str, folder: Path) -> Cost:
    """Run the program that is in this tree."""
    with tempfile.TemporaryFile("w+", encoding="utf-8") as errors:
        child = subprocess.Popen(
            [sys.executable, "-m", "designer", *command.split()],
            cwd=folder,
            env=os.environ | {"PYTHONPATH": str(tree)},
            stdout=subprocess.DEVNULL,
            stderr=errors,
        )
        _, status, used = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
        if child.returncode not in {0, 1}:
            errors.seek(0)
            sys.exit(f"{command} ended with {child.returncode}: {errors.read()}")
    return Cost(used.ru_utime + used.ru_stime, used.ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10))


def median_pair(earlier: Path, command: str, folder: Path, aim: float) -> Pair:
    """Run the two programs in turn. One pair is enough if it is well within the aim."""
    pairs: list[Pair] = []
    while len(pairs) < PAIRS:
        before, today = measure(earlier, command, folder), measure(ROOT, command, folder)
        pairs.append(Pair(today.seconds / before.seconds, today.mib / before.mib, today))
        if pairs[0].time < 0.9 * aim:
            break
    return median_low(pairs)


def write_inventory(path: Path, count: int) -> None:
    """Write a list of VMs of mixed sizes on 60 hosts at two sites, always the same."""
    chance = random.Random(1)
    with path.open("w", newline="", encoding="utf-8") as file:
        rows = csv.writer(file)
        rows.writerow(("Name", "Host", "Site", "vCPU", "Memory GiB", "Disk GiB"))
        for number in range(count):
            host = chance.randrange(60)
            memory = chance.choices((2, 4, 8, 16, 32, 64), (2, 6, 6, 4, 2, 1))[0]
            site = "North" if host < 30 else "South"
            vcpus, disk = chance.choice((1, 2, 4, 8)), chance.randrange(40, 900)
            rows.writerow((f"vm-{number:04}", f"hv-{host:02}", site, vcpus, memory, disk))


def generate(design: str, folder: Path, tree: Path = ROOT) -> str:
    """Create the project with the program in this tree, and return its file name."""
    write_inventory(folder / "inventory.csv", 1000)
    measure(tree, DESIGNS[design], folder)
    return "active-active.geocluster" if design == "sample" else f"{design}.geocluster"


def jobs(design: str, only: list[str], folder: Path, earlier: Path) -> dict[str, str]:
    """Create the input, and return each command line by the command's name."""
    if design == "proposal":
        write_inventory(folder / "part.csv", 250)
        return {"import": PROPOSE}
    if design == "export":
        write_inventory(folder / "part.csv", 500)
        generate(design, folder, earlier)
        return {"export": "export proposed.geocluster -o handover"}
    if design == "slides":
        generate(design, folder, earlier)
        return {"report": "report active-active.geocluster -o slides.pptx"}
    project = generate(design, folder, earlier)
    return {name: f"{name} {project} {COMMANDS[name]}" for name in only}


def show(design: str, command: str, figures: str, *, is_met: bool) -> bool:
    print(f"{design:9} {command:13} {figures}{'' if is_met else '  MISSED'}", flush=True)
    return is_met


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("designs", nargs="*", metavar="DESIGN", help=", ".join(DESIGNS))
    parser.add_argument("--only", nargs="+", choices=COMMANDS, default=list(COMMANDS))
    parser.add_argument("--against", metavar="COMMIT", default=BASELINE)
    chosen = parser.parse_args()
    if unknown := set(chosen.designs) - set(DESIGNS):
        parser.error(f"unknown design: {', '.join(sorted(unknown))}")
    return chosen


def main() -> int:
    chosen = parse_arguments()
    aims = AIMS if chosen.against == BASELINE else {}
    seconds: dict[tuple[str, str], float] = {}
    met = []
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        earlier = unpack(chosen.against, folder)
        for design in dict.fromkeys(chosen.designs or DESIGNS):
            for name, command in jobs(design, chosen.only, folder, earlier).items():
                aim = aims.get(design, {}).get(name, NO_SLOWER)
                pair = median_pair(earlier, command, folder, aim)
                seconds[design, name] = pair.today.seconds
                figures = f"time {pair.time:4.2f} (aim {aim:g}), memory {pair.memory:4.2f}, {pair.today.seconds:5.1f} s"
                met.append(show(design, name, figures, is_met=pair.time <= aim and pair.memory <= NO_LARGER))
    for name in chosen.only:
        if ("sparse", name) in seconds and ("large", name) in seconds:
            growth = seconds["large", name] / seconds["sparse", name]
            figures = f"{growth:4.1f} times as long (aim {MOST_GROWTH})"
            met.append(show("10x VMs", name, figures, is_met=growth <= MOST_GROWTH))
    return int(not all(met))


if __name__ == "__main__":
    sys.exit(main())
