"""Ten times the actions against the time and memory that they take: ``python -m tests.performance.sequences``.

The goal is at most twelve times both. Times are those of this process on the processor, and each is the least of three
tries. Memory is the peak that Python allocates during one run.
"""

import gc
import sys
import time
import tracemalloc

from designer.engine.run import run
from designer.model.storage.catalogue import ACTIVECLUSTER, S2D_CAMPUS, STORAGE_REPLICA
from tests.support.operating import sequence
from tests.support.product_designs import design_on
from tests.support.unstretched import replicated

GOAL = 12
FEW, MANY = 50, 500
PATCH = ("drain p1", "shutdown p1", "wait 600", "start p1", "resume p1")
WEEKEND = ("evacuate site-p", "shutdown site-p", "wait 28800", "start site-p", "resume site-p")
CRASH = ("fail node:p1", "wait 600", "repair node:p1", "failback", "wait 28800")
DISASTER = ("fail site:site-p", "failover", "repair site:site-p", "reverse", "planned-failover")
CASES = {
    "Patching, campus pool": (design_on(S2D_CAMPUS), PATCH),
    "Site outages, Storage Replica": (design_on(STORAGE_REPLICA), WEEKEND),
    "Crashes, active-active arrays": (design_on(ACTIVECLUSTER), CRASH),
    "Disasters, Hyper-V Replica": (replicated(2, 2, vms=6), DISASTER),
}


def seconds_of(design, scenario):
    gc.collect()
    began = time.process_time()
    run(design, scenario)
    return time.process_time() - began


def mib_of(design, scenario):
    tracemalloc.start()
    run(design, scenario)
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    return peak / 2**20


def main():
    is_met = True
    print(f"{'':32}{FEW:>8} {MANY:>8}  ratio")
    for name, (design, cycle) in CASES.items():
        scenarios = [sequence(*cycle * (count // len(cycle))) for count in (FEW, MANY)]
        times_s = [min(seconds_of(design, scenario) for _ in range(3)) for scenario in scenarios]
        memories_mib = [mib_of(design, scenario) for scenario in scenarios]
        for label, (few, many), unit in ((name, times_s, "s"), ("", memories_mib, "MiB")):
            print(f"{label:32}{few:8.2f} {many:8.2f}  {many / few:5.1f}  {unit}", flush=True)
            is_met = is_met and many <= GOAL * few
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
