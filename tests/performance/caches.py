"""What each cache saves: its hits times the mean processor time of a miss, over the commands and the window.

``python -m tests.performance.caches`` prints the table that ``caches.tsv`` holds.
"""

import contextlib
import functools
import io
import os
import runpy
import sys
import tempfile
from collections import defaultdict
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from time import thread_time

from tests.performance.commands import COMMANDS, generate
from tests.performance.earlier import ROOT

BENCHMARKS = (("window",), ("playback",), ("rules",), ("sharing",))
SAMPLES = ("article", "s2d-campus", "stretch-or-replicate")
SAMPLE_JOBS = (
    ("report", "--profile", "lld", "-o", "details.pdf"),
    ("report", "--profile", "lld", "-o", "details.xlsx"),
    ("animate", "--fail", "site:site-p", "-o", "film.html"),
    ("availability",),
    ("compare", "--json"),
)


@dataclass
class Usage:
    calls: int = 0
    misses: int = 0
    miss_s: float = 0

    @property
    def saved_ms(self):
        return 1000 * (self.calls - self.misses) * self.miss_s / (self.misses or 1)


USAGE = defaultdict(Usage)


def measured(decorate):
    """Return a caching decorator like ``decorate`` that also records the usage of the program's own caches."""

    def decorate_and_record(compute):
        module = sys._getframe(1).f_globals["__name__"]
        if not module.startswith("designer."):
            return decorate(compute)
        name = getattr(compute, "func", compute).__qualname__.replace("<locals>.", "")
        usage = USAGE[f"{module.removeprefix('designer.')}:{name}"]

        @functools.wraps(compute, updated=())
        def miss(*arguments, **named):
            start = thread_time()
            try:
                return compute(*arguments, **named)
            finally:
                usage.misses += 1
                usage.miss_s += thread_time() - start

        cached = decorate(miss)

        @functools.wraps(cached)
        def call(*arguments, **named):
            usage.calls += 1
            return cached(*arguments, **named)

        call.cache_clear = getattr(cached, "cache_clear", None)
        return call

    return decorate_and_record


def record_caches():
    """Replace the caching decorators. The modules that use them must be imported afterwards."""
    from designer.base import memoize  # noqa: PLC0415

    lru_cache, plain = functools.lru_cache, memoize.memoize
    functools.cache = measured(lru_cache(None))
    functools.lru_cache = lambda *size, **named: (
        lru_cache(*size) if size and callable(size[0]) else measured(lru_cache(*size, **named))
    )
    memoize.memoize = lambda *key, **named: measured(plain(*key, **named))


def usage_in(folder, module, *arguments):
    """Run a module as a program, in a process that does nothing else, and return the usage of the caches."""
    record_caches()
    os.chdir(folder)
    sys.argv = [module, *arguments]
    with contextlib.suppress(SystemExit), contextlib.redirect_stdout(io.TextIOWrapper(io.BytesIO(), "utf-8")):
        runpy.run_module(module, run_name="__main__")
    return dict(USAGE)


def workload(folder):
    for name, *arguments in BENCHMARKS:
        yield f"tests.performance.{name}", *arguments
    for design in ("imported", "sample"):
        project = generate(design, folder)
        yield from (("designer", command, project, *options.split()) for command, options in COMMANDS.items())
    yield "designer", "import", "inventory.csv", "-o", "again.geocluster"
    yield "designer", "runbook", generate("large", folder), "-o", "runbook.md"
    for sample in SAMPLES:
        project = str(ROOT / "samples" / f"{sample}.geocluster")
        yield from (("designer", command, project, *options) for command, *options in SAMPLE_JOBS)


def main():
    """Run the workload, and print the caches by the most that they save in one of its jobs."""
    os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
    best = defaultdict(Usage)
    with tempfile.TemporaryDirectory() as folder, ProcessPoolExecutor(max_tasks_per_child=1) as pool:
        for job in [pool.submit(usage_in, folder, *job) for job in workload(Path(folder))]:
            for name, usage in job.result().items():
                best[name] = max(best[name], usage, key=lambda each: (each.saved_ms, each.calls))
    print("saved_ms\thits\tmisses\tcache")
    for name, usage in sorted(best.items(), key=lambda item: -item[1].saved_ms):
        print(f"{usage.saved_ms:.0f}\t{usage.calls - usage.misses}\t{usage.misses}\t{name}")


if __name__ == "__main__":
    main()
