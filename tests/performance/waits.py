"""Time all that a user waits for, beside release 2.0.0: ``python -m tests.performance.waits [PART ...]``.

The parts are the window, the commands and Python, each with 120 and with 1,000 VMs, and the growth from 100 to 1,000
VMs. The benchmark exits with 1 if an aim is missed. It needs Linux, an idle machine and a clone with its history.
"""

import argparse
import csv
import json
import os
import random
import shlex
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from tests.performance.command_lines import COMMANDS, FURTHER_PROJECTS, NEW_COMMANDS
from tests.performance.earlier import RELEASE, ROOT, unpack

NODES = {120: "2+2,3+3", 1000: "10+10,14+14"}
"""The variants of the small and of the large project, by the number of VMs."""
NO_SLOWER = 1.2
"""Two runs of the same code differ by up to this factor."""
NOTICEABLE_S = 0.1
"""A wait below this meets its aim whatever its ratio, since the clock of a worker ticks every hundredth of a second."""
AIMS = dict.fromkeys(("Propose, its first variant", "Compare, its overview", "If this fails now"), 0.5)
"""The waits that must be shorter than in the release with 1,000 VMs."""
MOST_GROWTH = 11
_WITH_PEAK = """
import sys
from designer.__main__ import main
code = main()
status = open("/proc/self/status", encoding="utf-8").read()
print(status.partition("VmHWM:")[2].split()[0], file=sys.stderr)
sys.exit(code)
"""
"""The peak memory that a parent is told is never below its own, so the program reads its peak itself."""


@dataclass(frozen=True, order=True)
class Cost:
    """The processor time of a process with its children, and its own peak memory."""

    seconds: float
    mib: float


def write_inventory(path, count, seed):
    """Write a list of VMs of mixed sizes on 60 hosts at two sites."""
    chance = random.Random(seed)
    with path.open("w", newline="", encoding="utf-8") as file:
        rows = csv.writer(file)
        rows.writerow(("Name", "Host", "Site", "vCPU", "Memory GiB", "Disk GiB"))
        for number in range(count):
            host = chance.randrange(60)
            memory = chance.choices((2, 4, 8, 16, 32, 64), (2, 6, 6, 4, 2, 1))[0]
            site = "North" if host < 30 else "South"
            vcpus, disk = chance.choice((1, 2, 4, 8)), chance.randrange(40, 900)
            rows.writerow((f"vm-{number:04}", f"hv-{host:02}", site, vcpus, memory, disk))


def run_python(tree, words, inputs):
    """Run Python with the program in this tree, in a new home folder with a copy of the inputs."""
    with tempfile.TemporaryDirectory() as home:
        shutil.copytree(inputs, home, dirs_exist_ok=True)
        environment = {"PATH": os.environ["PATH"], "HOME": home, "XDG_RUNTIME_DIR": home}
        environment |= {"PYTHONPATH": str(tree), "QT_QPA_PLATFORM": "offscreen"}
        command = [sys.executable, "-P", *words]
        return subprocess.run(command, cwd=home, env=environment, capture_output=True, encoding="utf-8", check=False)


def run_command(tree, line, inputs):
    began = os.times()
    process = run_python(tree, ["-c", _WITH_PEAK, *shlex.split(line)], inputs)
    ended = os.times()
    if process.returncode not in {0, 1} or "Traceback" in process.stderr:
        sys.exit(f"{line[:80]} ended with {process.returncode}: {process.stderr}")
    seconds = ended.children_user + ended.children_system - began.children_user - began.children_system
    return Cost(seconds, int(process.stderr.split()[-1]) / 1024)


def growth_of(start, few, many):
    """Return by what factors time and memory grow from few to many VMs, without the start."""
    time = max(many.seconds - start.seconds, 0) / max(few.seconds - start.seconds, NOTICEABLE_S)
    return time, (many.mib - start.mib) / max(few.mib - start.mib, 1)


def time_command(name, tree, inputs):
    return {name: run_command(tree, COMMANDS[name], inputs).seconds}


def run_script(tree, script, project, inputs):
    """Run a script of this folder on a project, and return what it prints."""
    process = run_python(tree, [str(Path(__file__).with_name(script)), str(project)], inputs)
    if process.returncode:
        sys.exit(f"{script} ended with {process.returncode}: {process.stderr}")
    return process.stdout


def time_session(script, tree, inputs):
    return json.loads(run_script(tree, script, "project.geocluster", inputs))


class Benchmark:
    """Makes the projects, runs both programs in turn, and prints the rows."""

    def __init__(self, options, folder):
        self._options, self._folder = options, folder
        self._earlier = unpack(options.against, folder)
        self.miss_count = 0

    def window(self):
        self._compare(partial(time_session, "window_session.py"))

    def python(self):
        self._compare(partial(time_session, "python_session.py"))

    def commands(self):
        for name in self._selected(COMMANDS):
            self._compare(partial(time_command, name))
        for name in self._selected(NEW_COMMANDS):
            costs = (run_command(ROOT, NEW_COMMANDS[name], self._inputs(*size)) for size in NODES.items())
            self._show(name, "".join(f"{'–':>8}{cost.seconds:7.2f}{'–':>6}" for cost in costs), is_met=True)

    def growth(self):
        """Set 1,000 VMs against 100 on the same nodes. What a command needs for two VMs counts as its start."""
        for name, line in self._selected(COMMANDS | NEW_COMMANDS).items():
            costs = self._costs_by_size(line)
            if max(growth_of(*costs)) > MOST_GROWTH:
                costs = map(min, costs, self._costs_by_size(line), self._costs_by_size(line), strict=True)
            time, memory = growth_of(*costs)
            self._show(name, f"time ×{time:4.1f}   memory ×{memory:4.1f}", is_met=max(time, memory) <= MOST_GROWTH)

    def _costs_by_size(self, line):
        return [run_command(ROOT, line, self._inputs(count, NODES[1000])) for count in (2, 100, 1000)]

    def _selected(self, commands):
        return {name: line for name, line in commands.items() if any(word in name for word in self._options.only)}

    def _inputs(self, count, nodes):
        """Return a folder with an inventory and its projects. The earlier program writes them, for both to open."""
        folder = self._folder / f"{count} on {nodes}"
        if not folder.exists():
            folder.mkdir()
            write_inventory(folder / "inventory.csv", count, self._options.seed)
            project = shlex.quote(str(folder / "project.geocluster"))
            storage = f"--storage {self._options.storage}" if self._options.storage else ""
            run_command(self._earlier, f"import inventory.csv -o {project} --nodes {nodes} {storage}", folder)
            for name, line in FURTHER_PROJECTS.items():
                run_command(self._earlier, f"{line.format(nodes=nodes)} -o {shlex.quote(str(folder / name))}", folder)
            run_script(self._earlier, "today_projects.py", folder / "project.geocluster", folder)
        return folder

    def _compare(self, measure):
        """Print a row for each wait that ``measure`` times, with the seconds and the ratio for each size."""
        by_size = {count: self._shortest(measure, count) for count in NODES}
        for name in by_size[1000][1]:
            cells, is_met = [], True
            for count, (before, today) in by_size.items():
                cells.append(f"{before[name]:8.2f}{today[name]:7.2f}{today[name] / max(before[name], 0.001):6.2f}")
                is_met &= self._meets_aim(name, count, before, today)
            self._show(name, "".join(cells), is_met=is_met)

    def _shortest(self, measure, count):
        """Return the earlier program's seconds and today's. After a miss, each is the shortest of three runs."""
        inputs = self._inputs(count, NODES[count])
        before, today = measure(self._earlier, inputs), measure(ROOT, inputs)
        if not all(self._meets_aim(name, count, before, today) for name in today):
            for tree, shortest in 2 * [(self._earlier, before), (ROOT, today)]:
                shortest.update({name: min(seconds, shortest[name]) for name, seconds in measure(tree, inputs).items()})
        return before, today

    def _meets_aim(self, name, count, before, today):
        has_own_aim = count == 1000 and self._options.against == RELEASE
        aim = AIMS.get(name, NO_SLOWER) if has_own_aim else NO_SLOWER
        return today[name] <= max(aim * before[name], NOTICEABLE_S)

    def _show(self, name, figures, *, is_met):
        self.miss_count += not is_met
        print(f"  {name:34}{figures}{'' if is_met else '  MISSED'}", flush=True)


def main():
    parts = ("window", "commands", "python", "growth")
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parts", nargs="*", choices=parts)
    parser.add_argument("--only", nargs="+", default=[""], metavar="WORD", help="selects commands by their name")
    parser.add_argument("--against", default=RELEASE, metavar="COMMIT")
    parser.add_argument("--seed", type=int, default=2, help="makes other inventories")
    parser.add_argument("--storage", metavar="KIND", help="as for geocluster import")
    options = parser.parse_args()
    print(f"{'processor seconds':36}{'120 VMs':>21}{'1,000 VMs':>21}\n{'':36}{2 * '  before  today ratio'}")
    with tempfile.TemporaryDirectory() as folder:
        benchmark = Benchmark(options, Path(folder))
        for part in options.parts or parts:
            print(part)
            getattr(benchmark, part)()
    return int(benchmark.miss_count > 0)


if __name__ == "__main__":
    sys.exit(main())
