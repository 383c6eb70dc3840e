"""The command line: ``python -m tests.mutation SUBJECT``. It prints each mutant that no test kills, and the counts."""

import sys
from argparse import ArgumentParser
from collections import Counter
from pathlib import Path
from typing import NamedTuple

import pytest

from tests.mutation.mutants import Mutant, MutatedModules
from tests.mutation.trial import Fate, Trial


class Subject(NamedTuple):
    """The modules of ``designer`` that decide something, and the files or folders of ``tests`` that check it."""

    modules: str
    tests: str


_RUNS = "unit/engine unit/film golden/test_engine.py property/test_true_statements.py"
SUBJECTS = {
    "quorum": Subject("resilience/cluster/votes engine/cluster/membership", f"unit/resilience {_RUNS}"),
    "actions": Subject("engine/sequence/settled engine/sequence/schedule engine/sequence/results", _RUNS),
    "status": Subject(
        "engine/kernel/guest_status engine/status/facts engine/status/run_status engine/status/run_kind "
        "engine/status/ending engine/status/unfinished film/captions/episodes",
        _RUNS,
    ),
    "ranking": Subject(
        "comparison/ranking/order comparison/ranking/measures comparison/ranking/common_targets",
        "unit/comparison property/test_ranking.py",
    ),
    "price": Subject(
        "costs/pricing costs/total costs/estimates costs/difference", "unit/costs unit/comparison/test_ties.py"
    ),
}
_PYTEST_OPTIONS = ("-qq", "--tb=no", "--assert=plain", "--timeout=0", "--capture=sys", "-p", "no:cacheprovider")


def main() -> int:
    parser = ArgumentParser(prog="python -m tests.mutation", epilog="Further arguments choose the tests, as in pytest.")
    parser.add_argument("subject", help=f"{', '.join(SUBJECTS)}, or a source file")
    parser.add_argument("--again", type=Path, metavar="FILE", help="try only the mutants that this output lists")
    parser.add_argument("--limit", type=float, default=10, metavar="SECONDS", help="processor time for each mutant")
    options, tests = parser.parse_known_args()

    paths = [options.subject]
    if subject := SUBJECTS.get(options.subject):
        paths = [f"designer/{module}.py" for module in subject.modules.split()]
        tests = tests or ["-m", "not release", *(f"tests/{path}" for path in subject.tests.split())]
    modules = MutatedModules(paths)
    mutants = modules.mutants
    if options.again:
        listed = options.again.read_text(encoding="utf-8")
        mutants = [mutant for mutant in mutants if f" {mutant.name}\n" in listed]

    counts = Counter[Fate]()

    def report(mutant: Mutant, fate: Fate) -> None:
        counts[fate] += 1
        if fate is not Fate.KILLED:
            _write(f"{fate} {mutant.path}:{mutant.line} {mutant.name}")

    exit_code = pytest.main([*_PYTEST_OPTIONS, *tests], plugins=[Trial(mutants, modules.switch, options.limit, report)])
    _write(f"{len(mutants)} mutants: " + ", ".join(f"{counts[fate]} {fate}" for fate in Fate))
    return exit_code


def _write(line: str) -> None:
    sys.stdout.write(line + "\n")
    sys.stdout.flush()


if __name__ == "__main__":
    sys.exit(main())
