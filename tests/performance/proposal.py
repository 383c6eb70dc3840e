"""Processor time of a proposal against that of comparing its variants, each in a new process.

``python -m tests.performance.proposal`` exits with 1 if a proposal takes more than twice as long.
"""

import sys
import tempfile
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from time import process_time

from designer.comparison.compare import compare
from designer.comparison.proposal.propose import propose
from designer.model.project import Project
from designer.persistence.files import load, save
from tests.performance.commands import generate
from tests.support.tiers import ERP, STANDARD, TEST, tiered

AIM = 2
TIERS = ((STANDARD, slice(None)), (ERP, slice(0, None, 10)), (TEST, slice(1, None, 4)))


def proposal_s(source: Path, tiers: tuple, result: Path) -> float:
    project = load(source)
    project = project.evolve(designs=tuple(tiered(design, *tiers) for design in project.designs))
    start = process_time()
    proposal = propose(project)
    seconds = process_time() - start
    designs = tuple(it.design.evolve(id=it.product.id) for it in proposal if it.design)
    save(Project(designs=designs, prices=project.prices), result)
    return seconds


def comparison_s(path: Path) -> float:
    project, start = load(path), process_time()
    compare(project)
    return process_time() - start


def main() -> int:
    ratios = []
    with tempfile.TemporaryDirectory() as name, ProcessPoolExecutor(1, max_tasks_per_child=1) as pool:
        folder, result = Path(name), Path(name, "proposed.geocluster")
        for design in sys.argv[1:] or ("sample", "sized"):
            source = folder / generate(design, folder)
            for tiers in ((), TIERS):
                proposing = pool.submit(proposal_s, source, tiers, result).result()
                comparing = pool.submit(comparison_s, result).result()
                ratios.append(proposing / comparing)
                labels = "; ".join(variant.label for variant in load(result).designs)
                print(
                    f"{design}, {len(tiers)} tiers: {proposing:.1f} s / {comparing:.1f} s = {ratios[-1]:.1f} ({labels})"
                )
    return int(max(ratios) > AIM)


if __name__ == "__main__":
    sys.exit(main())
