"""A script's session for the benchmark ``waits``: ``python_session.py PROJECT`` prints its processor seconds as JSON.

It calls the names of ``docs/python.md``. Each call gets a freshly loaded project, so that none finds another's results.
"""

import gc
import json
import sys
from pathlib import Path
from time import process_time

from designer.analysis.run import analyse
from designer.assets.translations import translator
from designer.comparison.compare import compare
from designer.engine.run import run
from designer.model.scenario import Action, ActionKind, Scenario
from designer.persistence.files import load, save
from designer.planning.network.graph import physical_graph
from designer.report.document import report
from designer.resilience.evaluation.matrix import matrix

_SITE_LOSS = Scenario(id="loss", name="Loss", sequence=(Action(kind=ActionKind.FAIL, target="site:site-p"),))


def main(path):
    calls = {
        "load": lambda _: load(path),
        "save": lambda project: save(project, Path("saved.geocluster")),
        "physical_graph": lambda project: physical_graph(project.designs[0]),
        "analyse": lambda project: analyse(project.designs[0]),
        "matrix": lambda project: matrix(project.designs[0]),
        "run a site's loss": lambda project: run(project.designs[0], _SITE_LOSS),
        "compare": compare,
        "report": lambda project: report(project, translator=translator("en")),
    }
    seconds = {}
    for name, call in calls.items():
        project = load(path)
        gc.collect()
        began_s = process_time()
        call(project)
        seconds[name] = process_time() - began_s
    print(json.dumps(seconds))


if __name__ == "__main__":
    main(*sys.argv[1:])
